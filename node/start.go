package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica/repair"
	"vigie/watchlist"

	"vigie/cluster"
	"vigie/cluster/fsm"
	"vigie/cluster/store/datadir"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/node/account"
	"vigie/node/audit"
	"vigie/node/audit/incident"
	"vigie/node/config"
	"vigie/node/list"
	"vigie/node/search"
	"vigie/node/stop"
	"vigie/node/stop/dossier"
	"vigie/node/stop/webhook"
	"vigie/node/upkeep"
)

// Clock stands in for the machine's clocks, so that the demonstration can live through a month. The zero Clock is the machine's.
type Clock struct {
	Now func() time.Time
	// Uptime must advance with Now, or the node distrusts the time.
	Uptime func() time.Duration
}

// Start starts a node from its configuration. Whatever it returns, end with Stop.
//
// The face engine starts first, so that a missing model stops the node before anything is touched. The cluster then fills the
// indexes from the registry, and starts raft. Partners and posts are served last.
func (n *Node) Start(ctx context.Context) error {
	if err := n.Config.ReadProviderFiles(); err != nil {
		return err
	}
	for _, open := range []func(context.Context) error{
		n.openEngine, n.openIndexes, n.openNode, n.openFeeds, n.openMatcher, n.openAuditor, n.openReencoder,
		n.openBackups, n.openPasswordReset, n.openThefts, n.openSettings, n.openReports, n.openReleases, n.openSessions,
		n.openImports, n.openPartners, n.openTasks,
	} {
		if err := open(ctx); err != nil {
			return err
		}
	}
	n.Texts.StartOnDemand(n.Registry)
	return nil
}

// Stop stops what Start has started, in reverse order.
func (n *Node) Stop() (err error) {
	for _, stop := range slices.Backward(n.closers) {
		err = errors.Join(err, stop())
	}
	return err
}

// openReports makes the services that only read what the others hold.
func (n *Node) openReports(context.Context) error {
	c := n.Cluster
	n.Accounts = account.Directory{Store: c.Registry(), FindHome: c.Replica.FSM.Home}
	n.Calibrations = search.Reports{Galleries: n.Galleries, TargetFPIR: n.TargetFPIR}
	n.Papers = dossier.Writer{
		Cluster: c, Evidence: n.Evidence, Records: n.Records, Referrals: n.Referrals, Upstream: n.Upstream,
		Calibrations: n.Calibrations, Faces: n.Faces, Spellings: n.Names.Table,
	}
	n.Deadlines = list.NewDeadlineCounter(&n.Listing, c.Origin().Country, n.nowMillis, n.Log)
	n.Deadlines.RegisterMetrics(n.Metrics)
	n.AlertCounts = search.NewAlertCounter(c, &n.Listing, n.Galleries.First)
	n.AlertCounts.RegisterMetrics(n.Metrics)
	n.Calendar = upkeep.Calendar{
		Cluster: c, Rotation: n.Rotation, Upstream: n.Upstream,
		Settings: n.Settings, OwnCertificate: n.ownCertificate,
	}
	n.Calendar.RegisterMetrics(n.Metrics)
	n.inspectSetup()
	return nil
}

// onStop registers a function that stops a component.
func (n *Node) onStop(stop func() error) { n.closers = append(n.closers, stop) }

func (n *Node) openEngine(context.Context) (err error) {
	if n.Second, err = search.LoadSecond(n.Config.Faces.Second); err != nil {
		return err
	}
	if n.Faces == nil {
		if n.Faces, err = search.StartWorker(n.Config.Faces, n.Config.Log, models.DlibModel, n.Log); err != nil {
			return err
		}
	}
	n.onStop(n.Faces.Close)
	n.Metrics.MustRegister(search.WorkerCollector(n.Faces))
	n.Examiner = search.Examiner{Engine: n.Faces, Traffic: new(search.Traffic)}
	n.Faces = foregroundEngine{n.Faces, n.Examiner.Traffic}
	return nil
}

func (n *Node) openNode(ctx context.Context) error {
	c, begin := n.Config, time.Now()
	indexes := []fsm.Index{n.Galleries.First, n.names.fsmIndex(), n.Documents, n.biographics, n.Texts, &n.Listing}
	if n.Galleries.Second != nil {
		indexes = append(indexes, n.Galleries.Second)
	}
	settings := cluster.Config{
		Name:             c.Node.Name,
		Version:          n.Version,
		DataDir:          c.Node.DataDir,
		NodeKey:          n.key,
		NodeKeyFile:      c.Node.NodeKeyFile,
		ClusterKeyFile:   c.Node.ClusterKeyFile,
		ClusterListen:    c.Listen.Cluster,
		ClusterAdvertise: c.Advertise.Cluster,
		APIAdvertise:     c.Advertise.API,
		Profile:          cluster.Profile(c.Link.Profile),
		Moved:            c.Link.Moved,
		MaxDowntime:      c.Node.MaxDowntime.Std(),
		MaxClockJump:     c.Node.MaxClockJump.Std(),
		Calibration:      n.Galleries.First.Used,
		OnBlobs:          n.setCalibrationFiles,
		Logger:           n.Log,
		Registerer:       n.Metrics,
		Now:              n.clock.Now,
	}
	settings.Seams.Uptime = n.clock.Uptime
	options := Options{
		Post: c.Node.Post, NoPhotoCopies: !c.Faces.PostCopies, Forget: n.forgetFaces, Resealed: n.resealIndexes,
		Hosts:     listOwnHosts(c.Advertise),
		Retention: func() config.Retention { return n.Settings().Retention }, IsRetentionInDoubt: n.isRetentionInDoubt,
	}
	if err := n.openCluster(ctx, settings, options, indexes); err != nil {
		return explainOpenError(err)
	}
	n.onStop(n.stopNode)
	n.adoptOrigin()
	n.Log.Info("state is loaded", "entries", n.Registry.Count(), "templates", n.Galleries.Templates(),
		"took", time.Since(begin).Round(time.Millisecond).String())
	return nil
}

// explainOpenError adds a hint to an error of cluster.Open.
func explainOpenError(err error) error {
	switch {
	case errors.Is(err, repair.ErrSetAside):
		return err
	case errors.Is(err, datadir.ErrNoIdentity):
		return hint.Wrap(err, "Begin with 'vigie init' (new cluster) or 'vigie join' (one more node).")
	case errors.Is(err, transport.ErrOlderRelease):
		return hint.Wrap(err,
			"'vigie cluster members' on another node shows the versions. There is no way back to an older one but a backup from before "+
				"the upgrade.")
	case errors.Is(err, datadir.ErrRecovering):
		return hint.Wrap(err, "'vigie recover' finishes it, or says why it must not.")
	}
	return hint.Wrap(fmt.Errorf("start the node: %w", err), "%s", repair.RejoinAdvice(err))
}

// stopNode closes the text index, which reads the registry, and then the node, which closes the registry.
func (n *Node) stopNode() error {
	err := n.Texts.Close()
	ctx, cancel := context.WithTimeout(context.Background(), n.Config.Node.StopGrace.Std()+5*time.Second)
	defer cancel()
	return errors.Join(err, n.Cluster.Shutdown(ctx))
}

// openAuditor builds the chain through which the API writes audit events: the buffer, the abuse detector, the
// outbox and the audit log. Their loops and the webhook dispatcher run until the API has stopped.
func (n *Node) openAuditor(ctx context.Context) error {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var loops sync.WaitGroup
	n.onStop(func() error { cancel(); loops.Wait(); return nil })

	out, err := stop.NewOutbox(n.Cluster, n.Audit, n.Records, n.Upstream)
	if err != nil {
		return err
	}
	n.Detector = incident.NewDetector(n.Cluster, n.Audit, out, n.Settings, n.Log, n.Metrics)
	loops.Go(func() { out.Run(ctx) })
	loops.Go(func() { n.Detector.Run(ctx) })
	loops.Go(func() { n.Detector.Follow(ctx, n.Trails.List) })

	unrecorded := audit.NewUnrecordedGauge()
	n.Metrics.MustRegister(unrecorded)
	mayBuffer := func() bool { return n.Settings().Match.Unrecorded }
	buffer := audit.NewBuffer(n.Detector, mayBuffer, n.Cluster.ID(), n.Cluster.Now, n.Log, unrecorded)
	n.Auditor = buffer
	loops.Go(func() { buffer.Run(ctx) })

	webhooks := webhook.NewDispatcher(n.Registry, n.Cluster, n.Log, n.Metrics)
	loops.Go(func() { webhooks.Run(ctx) })
	return nil
}

// openThefts starts the follow-up of stolen machines.
func (n *Node) openThefts(ctx context.Context) error {
	n.Thefts = &incident.TheftResponder{
		Node: n.Cluster, Rotation: n.Rotation, Audit: n.Audit, Federation: n.Partners, Log: n.Log,
	}
	n.runUntilStop(ctx, n.Thefts.Run)
	return nil
}

func (n *Node) openImports(context.Context) error {
	n.Imports = &list.Imports{Cluster: n.Cluster, Registry: n.Registry, Listing: &n.Listing}
	return nil
}

// openReleases has the travellers who are held searched again.
func (n *Node) openReleases(ctx context.Context) error {
	n.Releases = &stop.ReleaseSearcher{
		Records: n.Records, Referrals: n.Referrals, Audit: n.Auditor, Post: n.NamePost(), Match: n.Galleries.First.Match,
		ListWarrants: n.Listing.ListWarrants, WaitIndex: n.Cluster.WaitIndex,
	}
	n.runUntilStop(ctx, n.Releases.Run)
	return nil
}

// openSessions takes up the logouts that the node's last run could not tell the cluster of.
func (n *Node) openSessions(ctx context.Context) error {
	n.Sessions = account.NewSessions(n.Settings, &n.Accounts, n.Consensus, n.Cluster.Now, n.Log)
	n.Sessions.Handover.ResumeLogouts(datadir.Layout(n.Config.Node.DataDir).IdentityFile("logouts.json"))
	n.runUntilStop(ctx, n.Sessions.Handover.Run)
	return nil
}

// runUntilStop runs a loop in the background. It outlasts ctx, since the last requests may need it, and Stop waits for it.
func (n *Node) runUntilStop(ctx context.Context, loop func(context.Context)) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var running sync.WaitGroup
	running.Go(func() { loop(ctx) })
	n.onStop(func() error { cancel(); running.Wait(); return nil })
}

// DescribeMissingAddress says what to do if the machine lacks an address that the node listens at. Otherwise the advice is empty.
func (n *Node) DescribeMissingAddress() watchlist.Advice {
	if host := n.Config.Listen.FindMissing(); host != "" {
		return transport.AdviseOnAddress(host, n.Config.Path())
	}
	return watchlist.Advice{}
}
