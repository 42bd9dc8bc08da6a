package node

import (
	"cmp"
	"context"
	"math"
	"path/filepath"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/feed/upstream"
	"vigie/node/list"
	"vigie/node/stop"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// This file wires the services on top of the cluster. Each service gets the cluster and the services that it uses, never the Node.

// openLogs reads the node's time, so Upstream must be wired by now.
func (n *Node) openLogs() (err error) {
	c := n.Cluster
	if err := c.Losses.Load(); err != nil {
		return err
	}
	if n.Provisional, err = list.OpenProvisional(c.Dir.Provisional(), c.Identity.NodeKey, c.Log); err != nil {
		return err
	}
	for _, name := range n.Provisional.ListDamaged() {
		c.Losses.Report(watchlist.Loss{Kind: watchlist.LostProvisional, Place: name})
	}
	n.Audit, err = audit.Open(c.Dir.Audit(), audit.Options{
		Sealer: c.Identity.NodeKey, Node: c.ID(), Logger: c.Log, Now: c.Now, Behind: c.Clock.IsBehind,
		Watch: c.Disk.Begin, Ready: c.Disk.Answers, OnHit: func() { n.Trails.NoteHit() }, PassesDamage: true,
	})
	return err
}

func (n *Node) wireEvidence() {
	c := n.Cluster
	earlier := audit.OpenEarlierLogs(c.Dir, c.Config.NodeKeyFile)
	n.Trails = n.newTrails(earlier)
	n.Evidence = &evidence.Service{Cluster: c, Log: c.Log, Audit: n.Audit, Post: n.options.Post, Earlier: earlier, Trails: n.Trails}
	n.Evidence.Register(c.MemberRoutes)
}

func (n *Node) wireUpstream() {
	c := n.Cluster
	n.Upstream = &upstream.Service{
		BeforeHandIn: func(ctx context.Context) { n.Records.Follower.ReturnFirst(ctx) },
		Cluster:      c,
		Country:      c.Identity.Setup.Origin.Country,
		Log:          c.Log,
		Dir:          c.Dir,
		Wall:         c.Clock.EstimateTime,
		Now:          c.Now,
		Uptime:       c.Config.DescribeMachine().Uptime,
		KeepsCopies:  !n.options.NoPhotoCopies,
		Hosts:        n.options.Hosts,
	}
	n.Upstream.PhotoCopies = &upstream.PhotoKeeper{
		Store:      &upstream.PhotoStore{Dir: c.Dir.PhotoCopies(), Sealer: c.Identity.NodeKey},
		Registry:   c.Replica.Registry,
		Country:    c.Identity.Setup.Origin.Country,
		MayFetch:   func() bool { return n.countSpareBytes() >= 0 && n.Upstream.MayFetchCopies() },
		Connect:    n.Upstream.ConnectForCopies,
		ListAtPost: n.listAtPost,
	}
	n.Upstream.Init()
	n.Upstream.Register(c.MemberRoutes)
}

// countSpareBytes returns the free space beyond a gibibyte, or a quarter of a small disk. Copies leave that to the list and the logs.
func (n *Node) countSpareBytes() int64 {
	c := n.Cluster
	st := c.Disk.Status()
	return int64(st.Free) - int64(min(1<<30, st.Size/4))
}

// listAtPost returns the records whose travellers are still at this edge post, or false while they are not known. A stolen post
// holds nobody.
func (n *Node) listAtPost() ([]watchlist.Adjudication, bool) {
	c := n.Cluster
	if h := c.Replica.FSM.Home(); h == nil || h.Stolen {
		return nil, true
	}
	isLoaded := n.Records.Backlog.IsLoaded()
	records, err := n.Records.Adjudications(watchlist.AdjudicationQuery{Unfinished: true, Limit: math.MaxInt32})
	return slices.DeleteFunc(records, func(a watchlist.Adjudication) bool { return !lifecycle.IsAtPost(&a) }), isLoaded && err == nil
}

func (n *Node) wireRetention() {
	c := n.Cluster
	n.Retention = &upkeep.Retention{
		Cluster:     c,
		Log:         c.Log,
		Audit:       n.Audit,
		AuditCopies: n.Trails.TrailStore,
		Provisional: n.Provisional,
		Periods:     n.options.Retention,
		IsInDoubt:   n.options.IsRetentionInDoubt,
		EraseEvery:  cmp.Or(n.options.EraseEvery, 24*time.Hour),
		Forget:      n.options.Forget,
	}
}

func (n *Node) wireReferrals() error {
	c := n.Cluster
	store, err := stop.OpenStore(c.Dir.Referrals(), c.Identity.NodeKey)
	if err != nil {
		return err
	}
	local := stop.LocalConfig{
		Log: c.Log, Country: c.Identity.Setup.Origin.Country, Registry: c.Replica.Registry,
		Copies:      stop.OpenRecordCopies(filepath.Join(c.Dir.Referrals(), "records"), c.Identity.NodeKey, c.Log),
		PlacesFile:  c.Dir.IdentityFile(datadir.LastPlaceFile),
		Provisional: n.Provisional.All, Home: c.Replica.FSM.Home, Stamp: c.Stamp, Now: c.Now, Losses: c.Losses.List, Pace: c.Disk.Pace(),
	}
	store.OnDamage = func(id watchlist.AdjudicationID) {
		c.Losses.Report(watchlist.Loss{Kind: watchlist.LostTraveller, Place: "record " + string(id)})
	}
	if local.Copies.WereLost {
		c.Losses.Report(watchlist.Loss{Kind: watchlist.LostRecords, Place: "the records on " + c.Now().UTC().Format(time.DateOnly)})
	}
	n.Records = stop.NewLocalRecords(local)
	n.Records.Follower = &stop.Follower{LocalConfig: local, Announced: n.Upstream.Puller().RecordsMark, Fetch: n.Upstream.AskRecords}
	n.Records.Follower.Return = n.Upstream.ReturnCopies
	n.Referrals = &stop.Referrals{
		Log:        c.Log,
		Store:      store,
		Records:    n.Records,
		Replicated: c.Replica.Registry,
		OnLoss: func(id watchlist.AdjudicationID) {
			c.Losses.Report(watchlist.Loss{Kind: watchlist.LostEvidence, Place: "record " + string(id)})
		},
		Pace:        local.Pace,
		Leads:       c.Leads,
		Copies:      local.Copies,
		IsLoaded:    n.Records.Backlog.IsLoaded,
		LastChange:  n.Records.FindLastChange,
		Registry:    stop.NewLocalList(local),
		Net:         c.Net,
		Others:      c.Directory.Others,
		Reachable:   n.isReachable,
		Provisional: n.Provisional.All,
		Home:        n.Upstream,
		Propose:     c.Propose,
		IsEdgePost:  func() bool { return c.Replica.FSM.Home() != nil },
		Stamp:       c.Stamp,
		Now:         c.Now,
	}
	n.Referrals.Register(c.MemberRoutes)
	return nil
}

func (n *Node) wireRemovals() {
	c := n.Cluster
	n.Removals = &stop.Removals{
		Referrals:    n.Referrals,
		Self:         c.Identity.Node,
		FormerLogs:   func() ([]command.FormerLog, error) { return registry.FormerLogs.Get(c.Replica.Registry) },
		Connected:    c.IsConnected,
		Linearizable: c.Linearizable,
		ElectionWait: c.ElectionWait(),
	}
	if c.TLS != nil {
		n.Removals.PinnedClient = c.TLS.PinnedClient
	}
	n.Removals.Register(c.MemberRoutes, c.JoinRoutes)
}

func (n *Node) newRecordWatcher() *stop.Watcher {
	c := n.Cluster
	return &stop.Watcher{Log: c.Log, Registry: c.Replica.Registry, Leads: c.Leads, Propose: c.Propose, Now: c.Now}
}

func (n *Node) wireRotation() {
	c := n.Cluster
	n.Rotation = &upkeep.Rotation{
		Cluster:      c,
		Log:          c.Log,
		ID:           c.Identity,
		Retention:    n.Retention,
		Audit:        n.Audit,
		AuditCopies:  n.Trails.TrailStore,
		Provisional:  n.Provisional,
		Attachments:  n.Referrals.Store,
		PhotoCopies:  n.Upstream.PhotoCopies.Store,
		RecordCopies: n.Records.Copies,
		Resealed:     n.options.Resealed,
	}
	n.Rotation.Register(c.MemberRoutes, c.JoinRoutes)
}

func (n *Node) newTrails(earlier []audit.Earlier) *evidence.Trails {
	c := n.Cluster
	s := &evidence.Trails{
		TrailStore: &evidence.TrailStore{Dir: c.Dir.AuditCopies(), Key: c.Identity.NodeKey, Log: c.Log, ReportLoss: c.Losses.Report},
		Self:       c.Identity.Node,
		Own:        []evidence.OwnLog{{Node: c.Identity.Node, Log: n.Audit}},
		Uplink:     &n.Upstream.Trail,
		Net:        c.Net,
		Others:     c.Directory.Others,
		Now:        c.Now,
		Reachable:  n.isReachable,
		NameMember: func(id watchlist.NodeID) string {
			m, _ := c.Replica.Registry.Member(id) // A former member goes by its id.
			return cmp.Or(m.Name, string(id))
		},
		SpareBytes: n.countSpareBytes,
		OpenCase:   c.Losses.OpenCase,
		ScrubEvery: c.Config.ScrubEvery,
	}
	for _, e := range earlier {
		if e.Log != nil {
			s.Own = append(s.Own, evidence.OwnLog{Node: e.Node, Log: e.Log})
		}
	}
	s.Register(c.MemberRoutes)
	return s
}

func (n *Node) isReachable(id watchlist.NodeID) bool { return n.Cluster.FindPeer(id).IsReachable }
