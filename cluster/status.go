package cluster

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/cluster/member"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica/repair"
	"vigie/cluster/store/disk"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// progressReply is how far a node is, as it tells the others.
type progressReply struct {
	Applied   uint64 `cbor:"1,keyasint"`
	StateHash string `cbor:"2,keyasint"`
	// Received is the last index in the node's log.
	Received uint64 `cbor:"3,keyasint"`
	AgeMs    int64  `cbor:"4,keyasint"`
	// AuditCount and AuditHead witness the node's audit log to the others.
	AuditCount uint64 `cbor:"5,keyasint"`
	AuditHead  []byte `cbor:"6,keyasint"`
	Connected  bool   `cbor:"7,keyasint,omitempty"`
	// Clock is the node's wall clock, Unix milliseconds.
	Clock int64 `cbor:"8,keyasint,omitempty"`
	// Calibration is the one that the node compares with, "" when it doesn't say.
	Calibration string `cbor:"9,keyasint,omitempty"`
	// CheckIndex is the newest checkpoint that the node has passed, CheckHash its
	// state hash there: all nodes can be compared at it.
	CheckIndex uint64 `cbor:"10,keyasint,omitempty"`
	CheckHash  string `cbor:"11,keyasint,omitempty"`
	// Disk is the state of the node's disk, "" when it doesn't say.
	Disk string `cbor:"12,keyasint,omitempty"`
	// Level is the newest feature level of the node's binary, 0 for the first, and
	// Version its release.
	Level   uint16 `cbor:"13,keyasint,omitempty"`
	Version string `cbor:"14,keyasint,omitempty"`
	// Provisional is how many entries it took without a quorum, and nobody has decided
	// on yet.
	Provisional int `cbor:"15,keyasint,omitempty"`
	// Horizon: what was erased by this raft index has left the node.
	Horizon uint64 `cbor:"16,keyasint,omitempty"`
	// Fetched is how much of the whole state it has fetched, in percent, 0 when it
	// fetches none.
	Fetched int `cbor:"17,keyasint,omitempty"`
	// ClusterKey names the cluster key that the node seals with; OldKey: its log or snapshots
	// hold something under an earlier one.
	ClusterKey string `cbor:"18,keyasint,omitempty"`
	OldKey     bool   `cbor:"19,keyasint,omitempty"`
	// Repairing: the node's raft log is set aside.
	Repairing bool `cbor:"20,keyasint,omitempty"`
	// ClockDistrusted tells that Clock is no witness: the node's clock is in doubt, or was set back.
	ClockDistrusted bool                 `cbor:"21,keyasint,omitempty"`
	Doubt           watchlist.ClockDoubt `cbor:"22,keyasint,omitzero"`
	// ClusterAddr is the address that the member advertises.
	ClusterAddr string `cbor:"23,keyasint,omitempty"`
}

func (n *Node) ownProgress() progressReply {
	st := n.Stamp()
	services := n.services.ReportProgress()
	clock := n.Clock.Trusted().Read()
	p := progressReply{
		Applied: st.AppliedIndex, StateHash: st.StateHash, Received: n.Replica.Raft.LastIndex(),
		AgeMs: st.AgeMillis, Connected: st.Connected, AuditCount: services.AuditCount, AuditHead: services.AuditHead,
		Clock: clock.Now.UnixMilli(), ClockDistrusted: clock.InDoubt || clock.Behind, Doubt: st.Clock, Disk: n.Disk.State().String(),
		Level: command.Level, Version: n.Config.Version, Provisional: services.Provisional, Horizon: services.PurgeWatermark,
		Fetched: n.transfers.Progress().Percent(),
	}
	p.ClusterKey, p.OldKey, p.Repairing = n.Identity.ClusterKey.Name(), services.HoldsOldKey, n.quarantine.IsRepairing()
	p.ClusterAddr = n.Config.ClusterAdvertise
	p.CheckIndex, p.CheckHash = n.Replica.FSM.LastCheck()
	if n.Config.Calibration != nil {
		p.Calibration = n.Config.Calibration()
	}
	return p
}

func (n *Node) serveProgress(w http.ResponseWriter, _ *http.Request) {
	transport.Reply(w, n.ownProgress(), nil)
}

// askProgress asks one member, briefly. One without its log counts for nothing, like one that
// does not answer: ErrRepairing comes with what it said.
func (n *Node) askProgress(ctx context.Context, id watchlist.NodeID) (progressReply, error) {
	ctx, cancel := context.WithTimeout(ctx, n.timing.askTimeout())
	defer cancel()
	var p progressReply
	err := n.post(ctx, id, pathProgress, struct{}{}, &p)
	if err == nil && p.Repairing {
		err = repair.ErrRepairing
	}
	return p, err
}

// Peer is what another member last said of itself.
type Peer struct {
	// IsReachable tells that the last question was answered.
	IsReachable bool
	Applied     uint64
	// Clock is its wall clock, in Unix milliseconds.
	Clock int64
	// ClusterKey names the key that it seals with. HoldsOldKey is as in ServiceProgress.
	ClusterKey  string
	HoldsOldKey bool
}

// FindPeer returns what a member last said, from memory.
func (n *Node) FindPeer(id watchlist.NodeID) Peer { return makePeer(n.progress.get(id)) }

// AskPeer asks a member now.
func (n *Node) AskPeer(ctx context.Context, id watchlist.NodeID) (Peer, error) {
	p, err := n.askProgress(ctx, id)
	return makePeer(progressSeen{progressReply: p, ok: err == nil}), err
}

func makePeer(p progressSeen) Peer {
	return Peer{IsReachable: p.ok, Applied: p.Applied, Clock: p.Clock, ClusterKey: p.ClusterKey, HoldsOldKey: p.OldKey}
}

// progressTable keeps the last answer of each member.
type progressTable struct {
	mu   sync.Mutex
	seen map[watchlist.NodeID]progressSeen
}

type progressSeen struct {
	progressReply
	at time.Time
	up time.Duration // as at, by uptime
	ok bool          // the last question was answered
}

func newProgressTable() *progressTable {
	return &progressTable{seen: make(map[watchlist.NodeID]progressSeen)}
}

func (t *progressTable) put(id watchlist.NodeID, p progressReply, up time.Duration, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err != nil && !errors.Is(err, repair.ErrRepairing) {
		old := t.seen[id]
		old.ok = false
		t.seen[id] = old
		return
	}
	t.seen[id] = progressSeen{progressReply: p, at: time.Now(), up: up, ok: err == nil}
}

func (t *progressTable) get(id watchlist.NodeID) progressSeen {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.seen[id]
}

// pollLoop asks every other member for its progress now and then.
func (n *Node) pollLoop(ctx context.Context) {
	for {
		beat := wait.NextBeat(n.timing.poll)
		var wg sync.WaitGroup
		for _, m := range n.Directory.Others() {
			wg.Go(func() {
				p, err := n.askProgress(ctx, m.ID)
				n.progress.put(m.ID, p, n.Config.uptime(), err)
				if err == nil {
					n.states.hear(m.ID, p)
				}
			})
		}
		wg.Wait()
		n.Clock.HearTimeSources()
		n.compareStates(ctx)
		select {
		case <-beat:
		case <-n.pollNow:
		case <-ctx.Done():
			return
		}
	}
}

// Status is what a node knows of itself and of the others.
type Status struct {
	ID      watchlist.NodeID   `json:"id"`
	Name    string             `json:"name"`
	Role    watchlist.NodeRole `json:"role"`
	Cluster string             `json:"cluster"`
	// State is "leader", "follower", "candidate" or "shutdown".
	State  string           `json:"state"`
	Leader watchlist.NodeID `json:"leader"`
	Term   uint64           `json:"term"`
	// CommitIndex is the last index known to be committed, LastIndex the last in
	// the log.
	CommitIndex uint64              `json:"commit_index"`
	LastIndex   uint64              `json:"last_index"`
	Stamp       watchlist.ListStamp `json:"stamp"`
	Members     []MemberStatus      `json:"members"`
	// AuditEvents counts the events in the node's audit log, BlobsWanted the
	// photos that it has not fetched yet.
	AuditEvents uint64 `json:"audit_events"`
	BlobsWanted int    `json:"blobs_wanted"`
	// CertificateEnds is when the node's certificate ends, or its authority before that, Unix
	// milliseconds. The first is renewed long before, the second is for a person to replace.
	CertificateEnds int64 `json:"certificate_ends"`
	// ClockOffsetMillis is how far the node's clock lies off the median of the
	// voters' clocks; 0 when no other one is known. ClockProblem says what is wrong
	// with it and what to do, "" for nothing that is known.
	ClockOffsetMillis int64  `json:"clock_offset_ms"`
	ClockProblem      string `json:"clock_problem,omitempty"`
	// Divergence says which states of members differ and what to do, "" when all
	// agree as far as is known.
	Divergence string `json:"divergence,omitempty"`
	// Level is the feature level that commands may need now, which all members reached.
	Level uint16 `json:"reader"`
	// Quorum is how many voters the cluster can still lose.
	Quorum Quorum `json:"quorum"`
	// Disk is the disk under the data folder.
	Disk disk.Status `json:"disk"`
	// Replication is how replication does on this node.
	Replication Replication `json:"replication"`
	// Partners are the lists received of partners, by country.
	Partners []watchlist.PartnerList `json:"partners,omitempty"`
	// FeedRefusals counts the parts of partners' feeds that were refused, and FeedFailures the failed tries to reach a partner.
	FeedRefusals, FeedFailures uint64 `json:"-"`
}

// MemberStatus is one member as this node sees it.
type MemberStatus struct {
	watchlist.Member
	// Voting tells that the node counts for the quorum now; a new voter does not
	// yet.
	Voting bool `json:"voting"`
	// Reachable tells that the last question was answered, SeenMillis how long
	// ago that was (-1: never).
	Reachable  bool  `json:"reachable"`
	SeenMillis int64 `json:"seen_ms"`
	// AppliedIndex and StateHash are as of then; Lag is how many entries the
	// member was behind this node's commit index.
	AppliedIndex uint64 `json:"applied_index"`
	StateHash    string `json:"state_hash"`
	Lag          uint64 `json:"lag"`
	// ListAge is how old the member's list was then, and has become since if it was
	// not heard again; -1 for never heard.
	ListAge time.Duration `json:"list_age_ns"`
	// Calibration is what the member compared with as of then, "" when it did not
	// say.
	Calibration string `json:"calibration,omitempty"`
	// Diverged: the member's state hash differs from this node's at the same raft
	// index; for this node itself, from the majority's.
	Diverged bool `json:"diverged,omitempty"`
	// Disk is the state of its disk as of then, "" when it did not say.
	Disk string `json:"disk,omitempty"`
	// Version is the release that it runs, as of then, and Level the newest reader
	// version of that; "" and 0 when it did not say.
	Version string `json:"version,omitempty"`
	Level   uint16 `json:"reader,omitempty"`
	// Provisional is how many entries it took without a quorum, and nobody has decided
	// on yet, as of then.
	Provisional int `json:"provisional,omitempty"`
	// Horizon: what was erased by this raft index had left the node then.
	Horizon uint64 `json:"horizon,omitempty"`
	// Fetched is how much of the whole state it had fetched by then, in percent, 0 when
	// it fetched none.
	Fetched int `json:"fetched_percent,omitempty"`
	// Repairing: another member said that its raft log is set aside. It is not Reachable then.
	Repairing bool `json:"repairing,omitempty"`
	// Clock is the doubt about the member's clock as of then, or zero.
	Clock watchlist.ClockDoubt `json:"clock_doubt,omitzero"`
}

// Status reports from memory; it asks no other node. What it says of others is
// as old as SeenMillis.
func (n *Node) Status() Status {
	n.Identity.Mu.RLock()
	ends := min(n.Identity.Cert.NotAfter.UnixMilli(), n.Identity.Authorities().Issuer(n.Identity.Cert).NotAfter.UnixMilli())
	n.Identity.Mu.RUnlock()
	s := Status{
		ID: n.Identity.Node, Name: n.Identity.Name, Role: n.Identity.Role, Cluster: n.Identity.Cluster,
		State: strings.ToLower(n.Replica.Raft.State().String()), Leader: n.Replica.Leader(), Term: n.Replica.Raft.CurrentTerm(),
		CommitIndex: n.Replica.Raft.CommitIndex(), LastIndex: n.Replica.Raft.LastIndex(),
		Stamp: n.Stamp(), BlobsWanted: n.Blobs.Wanted(),
		CertificateEnds: ends, Disk: n.Disk.Status(),
	}
	s.Replication = n.replication(s.Stamp.AppliedIndex, s.CommitIndex)
	s.ClockOffsetMillis, s.ClockProblem = n.Clock.Status()
	v := n.states.now()
	s.Divergence = v.text()
	voters := n.Replica.Voters()
	list, err := n.Directory.Members()
	if err != nil {
		n.Log.Warn("the member list could not be read", "error", err)
	}
	for _, m := range list.Members {
		ms := n.memberStatus(m, slices.Contains(voters, m.ID), s.CommitIndex)
		ms.Diverged = m.ID == n.Identity.Node && v.self || slices.Contains(v.others, m.ID)
		if ms.Clock = n.progress.get(m.ID).Doubt; m.ID == n.Identity.Node {
			ms.Clock = s.Stamp.Clock
		}
		s.Members = append(s.Members, ms)
		if m.ID == n.Identity.Node {
			s.Role = m.Role // it may have been promoted
		}
	}
	if s.Level, err = n.Replica.Registry.Level(); err != nil {
		n.Log.Warn("the feature level in force could not be read", "error", err)
	}
	s.Quorum = quorumOf(s.Members, time.Since(processStart))
	for _, advice := range []string{adviseOnNamesakes(s.Members), n.Members.AdviseOnCopies()} {
		if advice != "" {
			s.Quorum.Advice = strings.TrimSuffix(advice+"; "+s.Quorum.Advice, "; ")
		}
	}
	if n.Members.IsShutOut() {
		s.Quorum.Advice = member.ShutOutAdvice
	}
	n.services.CompleteStatus(&s)
	return s
}

func (n *Node) memberStatus(m watchlist.Member, voting bool, commit uint64) MemberStatus {
	if m.ID == n.Identity.Node {
		st, services := n.Stamp(), n.services.ReportProgress()
		out := MemberStatus{
			Member: m, Voting: voting, Reachable: true, AppliedIndex: st.AppliedIndex, StateHash: st.StateHash,
			Lag: n.lag(st.AppliedIndex, commit), ListAge: time.Duration(st.AgeMillis) * time.Millisecond, Disk: n.Disk.State().String(),
			Version: n.Config.Version, Level: command.Level, Provisional: services.Provisional, Horizon: services.PurgeWatermark,
			Fetched: n.transfers.Progress().Percent(),
		}
		if n.Config.Calibration != nil {
			out.Calibration = n.Config.Calibration()
		}
		return out
	}
	p := n.progress.get(m.ID)
	out := MemberStatus{
		Member: m, Voting: voting, Reachable: p.ok, SeenMillis: -1, ListAge: -1, AppliedIndex: p.Applied, StateHash: p.StateHash,
		Calibration: p.Calibration, Disk: p.Disk, Version: p.Version, Level: p.Level, Provisional: p.Provisional, Horizon: p.Horizon,
		Fetched: p.Fetched, Repairing: p.Repairing,
	}
	if !p.at.IsZero() {
		out.SeenMillis = time.Since(p.at).Milliseconds()
		out.Lag = n.lag(p.Applied, commit)
		out.ListAge = listAge(p, time.Since(p.at))
	}
	return out
}

// listAge is the age of a member's list: as it said, and since then only what it
// was silent for.
func listAge(p progressSeen, since time.Duration) time.Duration {
	age := time.Duration(p.AgeMs) * time.Millisecond
	if !p.ok {
		age += since
	}
	return age
}

// lag counts the entries between two indexes, not counting those at the end
// that reach no state machine.
func (n *Node) lag(applied, commit uint64) uint64 {
	if commit <= n.Replica.Raft.LastIndex() {
		if last, err := n.Replica.LastCommand(commit); err == nil {
			commit = last
		}
	}
	return commit - min(applied, commit)
}

// housekeeping does what must be done now and then: the leader keeps the raft
// configuration right, every node closes connections of removed members, notes
// how current it is, and renews its certificate.
func (n *Node) housekeeping(ctx context.Context) {
	var swept, saved, renewed time.Time
	for {
		if !choosePace(n).Pause(ctx, n.timing.heartbeat) {
			n.Directory.SaveCurrent()
			return
		}
		if n.Leads() {
			rctx, cancel := context.WithTimeout(ctx, n.ElectionWait())
			if err := n.Members.Reconcile(rctx); err != nil && !errors.Is(err, watchlist.ErrNoLeader) {
				n.Log.Warn("the raft configuration could not be brought in line", "error", err)
			}
			if err := n.raiseLevel(rctx); err != nil && !errors.Is(err, watchlist.ErrNoLeader) {
				n.Log.Warn("new kinds of command could not be allowed", "error", err)
			}
			cancel()
		}
		now := time.Now()
		if now.Sub(swept) >= 950*time.Millisecond { // Each second, even if the last beat came a little late.
			n.Net.Sweep()
			n.transfers.Sweep()
			n.Clock.Check(ctx)
			n.services.Tick()
			n.giveWay(ctx)
			n.Directory.SaveCurrent()
			swept = now
		}
		if now.Sub(saved) >= 30*time.Second {
			n.fresh.save(n.Config.Now())
			_ = n.Clock.Save()
			saved = now
		}
		if now.Sub(renewed) >= time.Hour {
			n.renew()
			renewed = now
		}
	}
}

// processStart is where uptime counts from when there is no boot clock.
var processStart = time.Now()

// MapNames returns the members' names by their ids.
func (s Status) MapNames() map[watchlist.NodeID]string {
	names := map[watchlist.NodeID]string{}
	for _, m := range s.Members {
		names[m.ID] = m.Name
	}
	return names
}
