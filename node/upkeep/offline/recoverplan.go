package offline

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster"
	"vigie/cluster/fsm"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// ErrQuorumLives: the cluster is not lost, as far as this node can tell.
var ErrQuorumLives = errors.New("the cluster is not lost")

// Undecided is a command in this node's log that the node does not know to be
// committed: the cluster may have acknowledged it or not.
type Undecided struct {
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
	// Time is the leader's stamp, Unix milliseconds, Actor the principal's id.
	Time  int64  `json:"time"`
	Actor string `json:"actor"`
	// What names the kind of change, Subjects the entries, accounts or nodes that it
	// is about, at most 20 of them.
	What     string   `json:"what"`
	Subjects []string `json:"subjects,omitempty"`
}

// RecoverMember is another member, and what becomes of it.
type RecoverMember struct {
	ID    watchlist.NodeID   `json:"id"`
	Name  string             `json:"name"`
	Role  watchlist.NodeRole `json:"role"`
	Stays bool               `json:"stays"`
	// Why says why it stays or goes.
	Why string `json:"why"`
}

// RecoverPlan is what Recover does or did.
type RecoverPlan struct {
	Cluster string           `json:"cluster"`
	Node    watchlist.NodeID `json:"node"`
	Name    string           `json:"name"`
	// Applied is the last index that the node knows to be committed, LogIndex and
	// LogTerm are the end of its log.
	Applied  uint64 `json:"applied_index"`
	LogIndex uint64 `json:"log_index"`
	LogTerm  uint64 `json:"log_term"`
	// Commits lists what becomes committed by it.
	Commits []Undecided     `json:"commits"`
	Members []RecoverMember `json:"members"`
	// PhotosMissing counts photos that entries refer to and this node lacks. Nodes
	// that stay may have them.
	PhotosMissing int `json:"photos_missing"`
	// Epoch is the one that the feeds to partner countries begin, 0 without partners:
	// they may hold steps that only the lost nodes had.
	Epoch uint64 `json:"feed_epoch,omitempty"`
	// IsEdgePost tells that the cluster has a home, which keeps the decisions of its people.
	IsEdgePost bool `json:"edge_post,omitempty"`
	// HoldsAccess tells of a finished recovery that accounts and keys wait until they are confirmed.
	HoldsAccess bool `json:"holds_access,omitempty"`
}

// Words is the sentence that confirms the plan. It changes when the plan does.
func (p *RecoverPlan) Words() string {
	var gone []string
	for _, m := range p.Members {
		if !m.Stays {
			gone = append(gone, m.Name)
		}
	}
	return fmt.Sprintf("commit %d changes and forget %s", len(p.Commits), strings.Join(gone, " "))
}

// planner computes a plan from what lies on the disk and what others answer.
type planner struct {
	*replica.Replica
	id     *datadir.Identity
	snap   *raft.SnapshotMeta // the newest, nil for none
	first  uint64             // of the log
	voters map[raft.ServerID]bool
}

// plan refuses, with an error that wraps ErrQuorumLives, what must not be recovered.
func (p *planner) plan(ctx context.Context, dir datadir.Layout, cfg *cluster.Config) (*RecoverPlan, error) {
	out := &RecoverPlan{Cluster: p.id.Cluster, Node: p.id.Node, Name: p.id.Name}
	if out.Applied, _, _ = p.Registry.Position(); out.Applied == 0 {
		return nil, errors.New("this node's registry is empty, so it knows no member to ask: start it once, which makes the registry anew from its snapshot, or recover another node")
	}
	if p.snap != nil {
		out.LogIndex, out.LogTerm = p.snap.Index, p.snap.Term
		out.Applied = max(out.Applied, p.snap.Index)
		p.configure(p.snap.Configuration)
	}
	if err := p.readLog(out); err != nil {
		return nil, err
	}
	answers, err := survey(ctx, dir, cfg, p.id, p.Registry)
	if err != nil {
		return nil, err
	}
	if err := p.judge(out, answers); err != nil {
		return nil, err
	}
	if out.PhotosMissing, err = missingPhotos(dir, p); err != nil {
		return nil, err
	}
	if out.Epoch, err = nextEpoch(p.Registry, cfg.Now()); err != nil {
		return nil, fmt.Errorf("reading what partners are told: %w", err)
	}
	_, err = registry.Home.Get(p.Registry)
	out.IsEdgePost = err == nil
	return out, nil
}

// nextEpoch is the one that the feeds begin, 0 where there are none.
func nextEpoch(reg *registry.Store, now time.Time) (uint64, error) {
	last, err := lastEpoch(reg)
	if err != nil || last == 0 {
		return 0, err
	}
	return feed.NextEpoch(last, now.UnixMilli()), nil
}

// lastEpoch is that of the feeds, 0 where there are none.
func lastEpoch(reg *registry.Store) (last uint64, err error) {
	b, err := registry.Border.Get(reg)
	if err == nil || !errors.Is(err, watchlist.ErrNotFound) {
		return b.Epoch, err
	}
	feeds, err := registry.Feeds.List(reg)
	for _, f := range feeds {
		last = max(last, f.Epoch)
	}
	return last, err
}

func (p *planner) configure(c raft.Configuration) {
	p.voters = make(map[raft.ServerID]bool)
	for _, s := range c.Servers {
		if s.Suffrage == raft.Voter {
			p.voters[s.ID] = true
		}
	}
}

// readLog finds the end of the log, the newest configuration and the undecided
// commands.
func (p *planner) readLog(out *RecoverPlan) error {
	last, err := p.Log.LastIndex()
	if err != nil {
		return fmt.Errorf("reading the raft log: %w", err)
	}
	if p.first, err = p.Log.FirstIndex(); err != nil {
		return fmt.Errorf("reading the raft log: %w", err)
	}
	for i := p.first; i <= last && last > 0; i++ {
		var e raft.Log
		if err := p.Log.GetLog(i, &e); err != nil {
			return fmt.Errorf("reading the raft log: %w", err)
		}
		if e.Index > out.LogIndex {
			out.LogIndex, out.LogTerm = e.Index, e.Term
		}
		switch {
		case e.Type == raft.LogConfiguration && (p.snap == nil || e.Index > p.snap.ConfigurationIndex):
			p.configure(raft.DecodeConfiguration(e.Data))
		case e.Type == raft.LogCommand && e.Index > out.Applied:
			env, err := fsm.OpenCommand(p.id.ClusterKey, e.Data)
			if err != nil {
				return fmt.Errorf("raft index %d: %w", e.Index, err)
			}
			for _, one := range env.Each() {
				out.Commits = append(out.Commits, undecided(&e, &one))
			}
		}
	}
	return nil
}

// judge decides about each member by its answer.
func (p *planner) judge(out *RecoverPlan, answers []surveyed) error {
	var ahead error // of a member that must carry on in this node's place, unless the cluster lives
	alive := 0      // voters
	if p.voters[raft.ServerID(p.id.Node)] {
		alive++
	}
	for _, a := range answers {
		name := fmt.Sprintf("%s (%s)", a.member.Name, a.member.ID)
		m := RecoverMember{ID: a.member.ID, Name: a.member.Name, Role: a.member.Role}
		switch {
		case a.refusedUs():
			return fmt.Errorf("%w: %s answers and does not count this node among the members: it was removed, and must join again", ErrQuorumLives, name)
		case a.silent():
			m.Why = "does not answer"
		case errors.Is(a.err, errDistrusted):
			return fmt.Errorf("%w: %s answers, but %w. If that is right, the cluster's authority was replaced: start this node, which finds the new one", ErrQuorumLives, name, a.err)
		case a.err != nil:
			return fmt.Errorf("%w: %s answers, but not where its log ends: %w", ErrQuorumLives, name, a.err)
		case a.end.Leader != "" && a.end.Leader != p.id.Node:
			return fmt.Errorf("%w: %s hears a leader, node %s; if that was stopped a moment ago, try again", ErrQuorumLives, name, a.end.Leader)
		case a.end.Term > out.LogTerm || a.end.Term == out.LogTerm && a.end.Index > out.LogIndex:
			there := "recover there"
			if a.end.Repairing {
				there = "since it is damaged, take a 'vigie backup' there and restore that"
			}
			ahead = fmt.Errorf("the log of %s is ahead of this node's (term %d, index %d; here %d, %d): %s, or what only it holds is lost", name, a.end.Term, a.end.Index, out.LogTerm, out.LogIndex, there)
		default:
			m.Stays, m.Why = true, "answers, and holds nothing else than this node"
			if !p.agrees(out, a.end) {
				m.Stays, m.Why = false, "answers, but its log ends otherwise: it must join again"
			}
		}
		if a.err == nil && !a.end.Repairing && p.voters[raft.ServerID(m.ID)] {
			alive++
		}
		out.Members = append(out.Members, m)
	}
	if alive > len(p.voters)/2 {
		return fmt.Errorf("%w: %d of its %d voters are there: start this node, and they elect a leader", ErrQuorumLives, alive, len(p.voters))
	}
	return ahead
}

// agrees reports whether another log is the beginning of this one. What this node
// knows to be committed is the same everywhere, as raft guarantees.
func (p *planner) agrees(out *RecoverPlan, end cluster.LogEnd) bool {
	if end.Index <= out.Applied {
		return true
	}
	var e raft.Log
	return p.Log.GetLog(end.Index, &e) == nil && e.Term == end.Term
}

// missingPhotos counts the photos of entries that are not on this disk.
func missingPhotos(dir datadir.Layout, p *planner) (n int, err error) {
	blobs, err := blob.Open(dir.Blobs(), blob.Options{Sealer: p.id.NodeKey, Logger: noLog})
	if err != nil {
		return 0, err
	}
	defer blobs.Close()
	for e, err := range p.Registry.Each() {
		if err != nil {
			return 0, fmt.Errorf("reading the entries: %w", err)
		}
		n += watchlist.Count(replica.AppendPhotos(nil, e, p.id.Setup.Origin.Country), func(id watchlist.BlobID) bool {
			return !blobs.Has(id)
		})
	}
	return n, nil
}

// maxSubjects bounds what is listed of one command.
const maxSubjects = 20

// undecided says what a command is about, without anything personal.
func undecided(l *raft.Log, env *command.Envelope) Undecided {
	u := Undecided{Index: l.Index, Term: l.Term, Time: env.Time, Actor: env.Actor}
	entries := func(items []command.EntryPut) {
		for _, x := range items {
			u.Subjects = append(u.Subjects, string(x.Entry.ID))
		}
	}
	switch b := env.Body.(type) {
	case command.EntryPut:
		u.What = "entry: " + string(b.Op)
		entries([]command.EntryPut{b})
	case command.EntryBatch:
		u.What = fmt.Sprintf("import of %d entries", len(b.Items))
		entries(b.Items)
	case command.BatchUndo:
		u.What, u.Subjects = "undo of an import", []string{string(b.Batch)}
	case command.EditionUndo:
		u.What, u.Subjects = "undo of an import", []string{string(b.Undo.Batch)}
	case command.UserPut:
		u.What, u.Subjects = "account", []string{string(b.User.ID)}
	case command.APIKeyPut:
		u.What, u.Subjects = "API key", []string{string(b.Key.ID)}
	case command.MemberPut:
		u.What, u.Subjects = "node", []string{string(b.Member.ID)}
	case command.MemberDrop:
		u.What, u.Subjects = "removal of a node", []string{string(b.ID)}
	default:
		u.What = strings.ToLower(strings.TrimPrefix(fmt.Sprintf("%T", b), "command."))
	}
	u.Subjects = slices.Clip(u.Subjects[:min(len(u.Subjects), maxSubjects)])
	return u
}
