package cluster

import (
	"context"
	"math"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/member"
	"vigie/cluster/replica/repair"
	"vigie/cluster/store/datadir"
	"vigie/node/audit/evidence"
	"vigie/node/feed/upstream"
	"vigie/node/stop/localrecords"
	"vigie/node/stop/referral"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// This file wires the node's services. Each service gets the parts that it uses, never the Node.

func (n *Node) wireClock() error {
	n.clock = &clock.Service{
		Self:        n.id.Node,
		Log:         n.log,
		Dir:         n.dir,
		Machine:     n.cfg.describeMachine(),
		Founded:     n.id.Authorities().Current.NotBefore,
		LastCommand: n.rep.Registry.Clock,
		LastStamp:   func() (int64, error) { return n.upstream.LastStamp() }, // upstream is wired later
		Home:        n.rep.FSM.Home,
		Voters:      n.rep.Voters,
		PollNow:     n.pollNow,
		PollEvery:   n.timing.poll,
		AskTimeout:  n.askTimeout(),
		Renew:       n.renew,
		Stopping:    n.stopping,
		Peer: func(id watchlist.NodeID) clock.Peer {
			p := n.progress.get(id)
			return clock.Peer{Clock: p.Clock, ClockDistrusted: p.ClockDistrusted, Doubt: p.Doubt, HeardAt: p.up}
		},
		HandOver: func(ctx context.Context, fit func(clock int64) bool) error {
			if !n.leads() {
				return nil
			}
			ctx, cancel := context.WithTimeout(ctx, n.electionWait())
			defer cancel()
			return n.handOver(ctx, "", func(p progressReply) bool { return fit(p.Clock) })
		},
	}
	return n.clock.Open()
}

func (n *Node) wireMembership(control, join *http.ServeMux) {
	n.members = &member.Service{
		Log:           n.log,
		ID:            n.id,
		Replica:       n.rep,
		Directory:     n.directory,
		Net:           n.net,
		ClusterAddr:   n.cfg.ClusterAdvertise,
		APIAddr:       n.cfg.APIAdvertise,
		Heartbeat:     n.timing.heartbeat,
		Election:      n.timing.election,
		ElectionWait:  n.electionWait(),
		AskTimeout:    n.askTimeout(),
		Now:           n.cfg.Now,
		LatestTime:    n.latestTime,
		Propose:       n.Propose,
		ApplyAsLeader: n.applyAsLeader,
		Linearizable:  n.Linearizable,
		SettleTerm:    n.settleTerm,
		HandOver:      func(ctx context.Context, to watchlist.NodeID) error { return n.handOver(ctx, to, nil) },
		Connected:     n.connected,
		Stopping:      n.stopping,
		AskProgress: func(ctx context.Context, id watchlist.NodeID) (member.Progress, error) {
			p, err := n.askProgress(ctx, id)
			return member.Progress{Received: p.Received, ClusterAddr: p.ClusterAddr}, err
		},
	}
	if n.tls != nil {
		n.members.FindAuthority = func(ctx context.Context) error { return n.rotation.FindAuthority(ctx) } // rotation is wired later
	}
	n.members.Register(control, join)
}

func (n *Node) wireTransfers(control *http.ServeMux) error {
	n.transfers = &repair.Transfers{
		Log:          n.log,
		Dir:          n.dir,
		ID:           n.id,
		Replica:      n.rep,
		Transport:    n.trans,
		Disk:         n.disk,
		Quarantine:   n.quarantine,
		Net:          n.net,
		Heartbeat:    n.timing.heartbeat,
		ElectionWait: n.electionWait(),
		AskTimeout:   n.askTimeout(),
		TrailingLogs: n.cfg.TrailingLogs,
		Fast:         n.cfg.Profile == ProfileLAN || n.cfg.Profile == "",
		Others:       n.directory.Others,
		Sources:      func() []watchlist.NodeID { return slices.DeleteFunc(blobPeers{n}.Sources(), n.knownWrong) },
		Forward:      n.forward,
		CheckState: func() error {
			if n.diverged() {
				return errDiverged
			}
			return nil
		},
	}
	n.transfers.Register(control)
	return n.transfers.Open()
}

func (n *Node) wireScrubber() {
	n.scrubber = &repair.Scrubber{
		Log:          n.log,
		Dir:          n.dir,
		Replica:      n.rep,
		Blobs:        n.blobs,
		Disk:         n.disk,
		Quarantine:   n.quarantine,
		ScrubEvery:   n.cfg.ScrubEvery,
		Heartbeat:    n.timing.heartbeat,
		Propose:      n.Propose,
		Linearizable: n.Linearizable,
		CompactLog:   n.retention.CompactLog,
	}
	n.scrubber.Init()
}

func (n *Node) wireEvidence(control *http.ServeMux) {
	n.evidence = &evidence.Service{
		Post:         n.cfg.Post,
		Self:         n.id.Node,
		Log:          n.log,
		Replica:      n.rep,
		Audit:        n.audit,
		Net:          n.net,
		Others:       n.directory.Others,
		Certificate:  n.vouched,
		Propose:      n.Propose,
		Linearizable: n.Linearizable,
	}
	n.evidence.Earlier = OpenEarlierLogs(n.cfg.DataDir, n.cfg.NodeKeyFile)
	n.trails = wireTrails(n, control, n.evidence.Earlier)
	n.evidence.Trails = n.trails
	n.evidence.Register(control)
}

func (n *Node) wireUpstream(control *http.ServeMux) {
	n.upstream = &upstream.Service{
		BeforeHandIn: func(ctx context.Context) { n.records.Follower.ReturnFirst(ctx) },
		Self:         n.id.Node,
		Country:      n.id.Setup.Origin.Country,
		Log:          n.log,
		Dir:          n.dir,
		Replica:      n.rep,
		Blobs:        n.blobs,
		Net:          n.net,
		Cluster:      feeds{n},
		Others:       n.directory.Others,
		Reachable:    func(id watchlist.NodeID) bool { return n.progress.get(id).ok },
		Leads:        func() bool { return n.leads() && n.barrier.Load() == n.rep.Raft.CurrentTerm() },
		Wall:         n.clock.EstimateTime,
		Now:          n.Now,
		Uptime:       n.cfg.uptime,
		OnHomeTime:   n.clock.HearHome,
		Clock:        n.clock.Trusted(),
	}
	n.upstream.KeepsCopies = !n.cfg.NoPhotoCopies
	n.upstream.PhotoCopies = &upstream.PhotoKeeper{
		Store:      &upstream.PhotoStore{Dir: n.dir.PhotoCopies(), Sealer: n.id.NodeKey},
		Registry:   n.rep.Registry,
		Country:    n.id.Setup.Origin.Country,
		MayFetch:   func() bool { return n.countSpareBytes() >= 0 && n.upstream.MayFetchCopies() },
		Connect:    n.upstream.ConnectForCopies,
		ListAtPost: n.listAtPost,
	}
	n.upstream.Init()
	n.upstream.Register(control)
}

// countSpareBytes returns the free space beyond a gibibyte, or a quarter of a small disk. Copies leave that to the list and the logs.
func (n *Node) countSpareBytes() int64 {
	st := n.disk.Status()
	return int64(st.Free) - int64(min(1<<30, st.Size/4))
}

// listAtPost returns the records whose travellers are still at this edge post, or false while they are not known. A stolen post
// holds nobody.
func (n *Node) listAtPost() ([]watchlist.Adjudication, bool) {
	if h := n.Home(); h == nil || h.Stolen {
		return nil, true
	}
	isLoaded := n.records.Backlog.IsLoaded()
	records, err := n.records.Adjudications(watchlist.AdjudicationQuery{Unfinished: true, Limit: math.MaxInt32})
	return slices.DeleteFunc(records, func(a watchlist.Adjudication) bool { return !lifecycle.IsAtPost(&a) }), isLoaded && err == nil
}

func (n *Node) wireRetention() {
	n.retention = &upkeep.Retention{
		Self:        n.id.Node,
		Country:     n.id.Setup.Origin.Country,
		Log:         n.log,
		Dir:         n.dir,
		Replica:     n.rep,
		Blobs:       n.blobs,
		Audit:       n.audit,
		AuditCopies: n.trails.Store,
		Provisional: n.provisional,
		Propose:     n.Propose,
		Stamp:       n.Stamp,
		Now:         n.Now,
		Retention:   n.cfg.Retention,
		Traces:      n.cfg.Traces,
		EraseEvery:  n.cfg.EraseEvery,
		AuditKept:   n.cfg.AuditKept,
		Forget:      n.cfg.Forget,
	}
}

func (n *Node) wireReferrals(control *http.ServeMux) error {
	store, err := referral.OpenStore(n.dir.Referrals(), n.id.NodeKey)
	if err != nil {
		return err
	}
	local := localrecords.Config{
		Log: n.log, Country: n.id.Setup.Origin.Country, Registry: n.rep.Registry,
		Copies:      localrecords.OpenCopies(filepath.Join(n.dir.Referrals(), "records"), n.id.NodeKey, n.log),
		PlacesFile:  n.dir.IdentityFile(datadir.LastPlaceFile),
		Provisional: n.provisional.All, Home: n.Home, Stamp: n.Stamp, Now: n.Now, Losses: n.losses.List,
	}
	store.OnDamage = func(id watchlist.AdjudicationID) {
		n.losses.Report(watchlist.Loss{Kind: watchlist.LostTraveller, Place: "record " + string(id)})
	}
	if local.Copies.WereLost {
		n.losses.Report(watchlist.Loss{Kind: watchlist.LostRecords, Place: "the records on " + n.Now().UTC().Format(time.DateOnly)})
	}
	n.records = localrecords.NewView(local)
	n.records.Follower = &localrecords.Follower{Config: local, Announced: n.upstream.Puller().RecordsMark, Fetch: n.upstream.AskRecords}
	n.records.Follower.Return = n.upstream.ReturnCopies
	n.referrals = &referral.Service{
		Log:        n.log,
		Store:      store,
		Records:    n.records,
		Replicated: n.rep.Registry,
		OnLoss: func(id watchlist.AdjudicationID) {
			n.losses.Report(watchlist.Loss{Kind: watchlist.LostEvidence, Place: "record " + string(id)})
		},
		Leads:       n.leads,
		Copies:      local.Copies,
		IsLoaded:    n.records.Backlog.IsLoaded,
		LastChange:  n.records.FindLastChange,
		Registry:    localrecords.NewList(local),
		Net:         n.net,
		Others:      n.directory.Others,
		Reachable:   func(id watchlist.NodeID) bool { return n.progress.get(id).ok },
		Provisional: n.provisional.All,
		Home:        n.upstream,
		Propose:     n.Propose,
		IsEdgePost:  func() bool { return n.Home() != nil },
		Stamp:       n.Stamp,
		Now:         n.Now,
	}
	n.referrals.Register(control)
	return nil
}

func (n *Node) wireRemovals(control, join *http.ServeMux) {
	n.removals = &referral.Removals{
		Service:      n.referrals,
		Self:         n.id.Node,
		FormerLogs:   n.rep.Registry.FormerLogs,
		Connected:    n.connected,
		Linearizable: n.Linearizable,
		ElectionWait: n.electionWait(),
	}
	if n.tls != nil {
		n.removals.PinnedClient = n.tls.PinnedClient
	}
	n.removals.Register(control, join)
}

func (n *Node) newRecordWatcher() *referral.Watcher {
	return &referral.Watcher{Log: n.log, Registry: n.rep.Registry, Leads: n.leads, Propose: n.Propose, Now: n.Now}
}

func (n *Node) wireRotation(control, join *http.ServeMux) {
	n.rotation = &upkeep.Rotation{
		Log:            n.log,
		Dir:            n.dir,
		ID:             n.id,
		Replica:        n.rep,
		Proposer:       n.proposals,
		Blobs:          n.blobs,
		Audit:          n.audit,
		AuditCopies:    n.trails.Store,
		Provisional:    n.provisional,
		Attachments:    n.referrals.Store,
		PhotoCopies:    n.upstream.PhotoCopies.Store,
		RecordCopies:   n.records.Copies,
		Net:            n.net,
		TLS:            n.tls,
		NodeKeyFile:    n.cfg.NodeKeyFile,
		ClusterKeyFile: n.cfg.ClusterKeyFile,
		Resealed:       n.cfg.Resealed,
		Propose:        n.Propose,
		Linearizable:   n.Linearizable,
		Now:            n.Now,
		ClockBad:       n.clock.IsWrong,
		CompactLog:     n.retention.CompactLog,
		Roster:         n.directory.Members,
		Others:         n.directory.Others,
		AdoptRoster:    n.directory.Adopt,
		Behind:         n.directory.IsBehind,
		Peer: func(id watchlist.NodeID) upkeep.Peer {
			p := n.progress.get(id)
			return upkeep.Peer{Reachable: p.ok, Applied: p.Applied, ClusterKey: p.ClusterKey, OldKey: p.OldKey}
		},
	}
	n.rotation.Register(control, join)
}

// feeds is the node as the puller of partners' feeds sees it.
type feeds struct{ *Node }

// Clock implements feedpull.Cluster.
func (f feeds) Clock() (now int64, trusted bool) { return f.TrustedTime() }
