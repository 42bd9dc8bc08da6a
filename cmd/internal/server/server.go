package server

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/signal"
	"slices"
	"sync"
	"syscall"
	"time"

	"vigie/cluster/member/address"
	"vigie/cluster/member/rpc"
	"vigie/cluster/replica/repair"
	"vigie/internal/backend"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"vigie/api"
	"vigie/cluster"
	"vigie/cluster/fsm"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/index/biographic"
	"vigie/index/document"
	"vigie/index/listing"
	"vigie/index/text"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/node"
	"vigie/node/audit/incident"
	"vigie/node/config"
	"vigie/node/feed/feedserve"
	"vigie/node/search"
	"vigie/node/search/engine"
	"vigie/node/stop/outbox"
	"vigie/node/stop/webhook"
	"vigie/node/upkeep/backup"
)

// The limits on client connections, in total and per address. Many screens may share one address.
const (
	maxClients        = 8192
	maxClientsPerHost = 1024
)

// server holds the components of a running node, in the order in which they start.
type server struct {
	conf    *config.Config
	version string
	log     *slog.Logger
	clock   Clock
	ownCert *ownCertificate
	metrics *prometheus.Registry
	// closers stop the components that have started, and run in reverse order.
	closers []func() error

	contract *api.Contract
	faces    engine.Engine
	second   *engine.Second // second is nil without a second encoder.
	examiner search.Examiner

	key         *seal.Key // key is the node key, which also seals the indexes' files.
	kernel      string
	galleries   search.Galleries
	names       nameIndex
	documents   *document.Index
	biographics *biographic.Index
	texts       *text.Index
	listing     listing.Index

	node      *node.Node
	policy    searchPolicy
	backups   *backup.Server
	partners  *feedserve.Server
	detector  *incident.Detector
	auditor   backend.Auditor
	reencoder *search.Reencoder // reencoder is nil on a node that re-encodes nothing.
	api       *api.Server
	listener  net.Listener
	thefts    *incident.TheftResponder
}

// errRebuild ends a run of a node that rebuilds its registry in the next run.
var errRebuild = errors.New("the registry is made anew")

// Run runs a node until ctx ends. When the node repairs its registry, Run starts all components again, because the
// indexes must keep nothing of the damaged state.
func Run(ctx context.Context, conf *config.Config, version string, log *slog.Logger) error {
	return RunWithClock(ctx, conf, version, log, Clock{})
}

// Clock stands in for the machine's clocks, so that the demonstration can live through a month. The zero Clock is the machine's.
type Clock struct {
	Now func() time.Time
	// Uptime must advance with Now, or the node distrusts the time.
	Uptime func() time.Duration
}

// RunWithClock is Run with another clock.
func RunWithClock(ctx context.Context, conf *config.Config, version string, log *slog.Logger, clock Clock) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	defer signal.Stop(hangups)
	own := &ownCertificate{conf: conf}
	if err := own.load(time.Now()); err != nil {
		log.Error("the node shows the cluster's certificate until its own is mended and reloaded", "error", err)
	}
	go own.reloadOn(ctx, hangups, log)
	for {
		s := &server{conf: conf, version: version, log: log, clock: clock, ownCert: own, metrics: prometheus.NewRegistry()}
		err := s.run(ctx)
		if !errors.Is(err, repair.ErrSetAside) && err != errRebuild { // A failed stop ends the node.
			return err
		}
		if ctx.Err() != nil {
			return nil
		}
	}
}

// run starts the components, serves until ctx ends, and stops the components in reverse order.
//
// The face engine starts first, so that a missing model stops the node before anything is touched. The cluster node
// fills the indexes from the registry and starts raft. The API serves last, so that no request arrives before it can be
// answered, and it finishes its requests while everything that they need still runs.
func (s *server) run(ctx context.Context) (err error) {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	defer func() {
		for _, stop := range slices.Backward(s.closers) {
			err = errors.Join(err, stop())
		}
		if err == nil {
			s.log.Info("stopped")
			if errors.Is(context.Cause(ctx), errRebuild) {
				err = errRebuild
			}
		}
	}()
	s.metrics.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	tuneGC(ctx)
	s.contract = api.ReadContract()
	for _, open := range []func(context.Context) error{
		s.openEngine, s.openIndexes, s.openNode, s.openFeeds, s.openMatcher, s.openAuditor, s.openReencoder,
		s.openBackups, s.openPasswordReset, s.openThefts, s.openTwoFactors, s.openAPI, s.openMetrics, s.openPartners,
	} {
		if err := open(ctx); err != nil {
			return err
		}
	}
	listener := address.WithLoopback(s.listener)
	s.texts.StartOnDemand(s.node.Cluster.Registry())
	s.log.Info("ready", "api", s.listener.Addr().String(), "cluster", s.node.Cluster.Addr(), "node", string(s.node.Cluster.ID()),
		"version", s.version, "console", "https://"+s.conf.Advertise.API+"/")
	// Status takes every lock that the node's loops hold, so a stuck node stops feeding the watchdog.
	notifyStopping := notifyReady(ctx, func() bool { return s.node.Cluster.Status().State != "" }, s.log)
	go func() {
		select {
		case <-s.node.Cluster.RebuildRequested():
			end(errRebuild)
		case <-ctx.Done():
			notifyStopping()
		}
	}()
	return s.api.Serve(ctx, feedserve.Cap(listener, maxClients, maxClientsPerHost))
}

// onStop registers a function that stops a component.
func (s *server) onStop(stop func() error) { s.closers = append(s.closers, stop) }

func (s *server) openEngine(context.Context) error {
	shipped, err := models.DefaultCalibration()
	if err != nil {
		return fmt.Errorf("the built-in calibration: %w", err)
	}
	if s.second, err = engine.LoadSecond(s.conf.Faces.Second); err != nil {
		return err
	}
	if s.faces, err = engine.StartWorker(s.conf.Faces, s.conf.Log, shipped.Model(), s.log); err != nil {
		return err
	}
	s.onStop(s.faces.Close)
	s.metrics.MustRegister(engine.WorkerCollector(s.faces))
	s.examiner = search.Examiner{Engine: s.faces, Traffic: new(search.Traffic)}
	s.faces = foregroundEngine{s.faces, s.examiner.Traffic}
	return nil
}

func (s *server) openNode(ctx context.Context) (err error) {
	c, begin := s.conf, time.Now()
	indexes := []fsm.Index{s.galleries.First, s.names.fsmIndex(), s.documents, s.biographics, s.texts, &s.listing}
	if s.galleries.Second != nil {
		indexes = append(indexes, s.galleries.Second)
	}
	settings := cluster.Config{
		Name:             c.Node.Name,
		Version:          s.version,
		DataDir:          c.Node.DataDir,
		NodeKey:          s.key,
		NodeKeyFile:      c.Node.NodeKeyFile,
		ClusterKeyFile:   c.Node.ClusterKeyFile,
		ClusterListen:    c.Listen.Cluster,
		ClusterAdvertise: c.Advertise.Cluster,
		APIAdvertise:     c.Advertise.API,
		Profile:          cluster.Profile(c.Link.Profile),
		Moved:            c.Link.Moved,
		MaxDowntime:      c.Node.MaxDowntime.Std(),
		MaxClockJump:     c.Node.MaxClockJump.Std(),
		Calibration:      s.galleries.First.Used,
		OnBlobs:          s.setCalibrationFiles,
		Logger:           s.log,
		Registerer:       s.metrics,
		Now:              s.clock.Now,
	}
	settings.Seams.Uptime = s.clock.Uptime
	options := node.Options{
		Post: c.Node.Post, NoPhotoCopies: !c.Faces.PostCopies, Forget: s.forgetFaces, Resealed: s.resealIndexes,
		Retention: c.Retention.Ended.Std(), Traces: c.Retention.Traces.Std(), AuditKept: c.Retention.Audit.Std(),
	}
	if s.node, err = node.Open(ctx, settings, options, indexes); err != nil {
		return explainOpenError(err)
	}
	s.onStop(s.stopNode)
	s.policy = searchPolicy{s.node, c.Match.TargetFPIR}
	s.adoptOrigin()
	s.log.Info("state is loaded", "entries", s.node.Cluster.Registry().Count(), "templates", s.galleries.Templates(),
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
	case errors.Is(err, rpc.ErrOlderRelease):
		return hint.Wrap(err,
			"'vigie cluster members' on another node shows the versions. There is no way back to an older one but a backup from before "+
				"the upgrade.")
	case errors.Is(err, datadir.ErrRecovering):
		return hint.Wrap(err, "'vigie recover' finishes it, or says why it must not.")
	}
	return hint.Wrap(fmt.Errorf("start the node: %w", err), "%s", repair.RejoinAdvice(err))
}

// stopNode closes the text index, which reads the registry, and then the node, which closes the registry.
func (s *server) stopNode() error {
	err := s.texts.Close()
	ctx, cancel := context.WithTimeout(context.Background(), s.conf.Node.StopGrace.Std()+5*time.Second)
	defer cancel()
	return errors.Join(err, s.node.Cluster.Shutdown(ctx))
}

// openAuditor builds the chain through which the API writes audit events: the optional buffer, the abuse detector, the
// outbox and the audit log. Their loops and the webhook dispatcher run until the API has stopped.
func (s *server) openAuditor(ctx context.Context) error {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var loops sync.WaitGroup
	s.onStop(func() error { cancel(); loops.Wait(); return nil })

	out, err := outbox.New(s.node.Cluster, s.node.Audit, s.node.Records, s.node.Upstream)
	if err != nil {
		return err
	}
	s.detector = incident.NewDetector(s.node.Cluster, s.node.Audit, out, s.conf.Watch, s.log, s.metrics)
	s.auditor = s.detector
	loops.Go(func() { out.Run(ctx) })
	loops.Go(func() { s.detector.Run(ctx) })

	unrecorded := newUnrecordedGauge()
	s.metrics.MustRegister(unrecorded)
	if s.conf.Match.Unrecorded {
		buffer := newBufferedAuditor(s.detector, s.node.Cluster.ID(), s.node.Cluster.Now, s.log, unrecorded)
		s.auditor = buffer
		loops.Go(func() { buffer.run(ctx) })
	}

	webhooks := webhook.NewDispatcher(s.node.Cluster.Registry(), s.node.Cluster, s.log, s.metrics)
	loops.Go(func() { webhooks.Run(ctx) })
	return nil
}

// openThefts starts the follow-up of stolen machines.
func (s *server) openThefts(ctx context.Context) error {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var running sync.WaitGroup
	s.onStop(func() error { cancel(); running.Wait(); return nil })
	s.thefts = &incident.TheftResponder{
		Node: s.node.Cluster, Rotation: s.node.Rotation, Audit: s.node.Audit, Federation: s.newFederation(), Log: s.log,
	}
	running.Go(func() { s.thefts.Run(ctx) })
	return nil
}
