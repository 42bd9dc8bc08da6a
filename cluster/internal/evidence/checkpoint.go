package evidence

import (
	"bytes"
	"context"
	"errors"
	"sync"
	"time"

	"vigie/cluster/audit"
	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// The first checkpoint comes firstCheckpoint after the start, and later ones every checkpointEvery. They are rare
	// because each is kept for years.
	firstCheckpoint = 10 * time.Minute
	checkpointEvery = 6 * time.Hour
	// checkpointPage is the most events that one checkpoint covers.
	checkpointPage = 8192
	// checkpointTimeout is how long other members are waited for.
	checkpointTimeout = 5 * time.Second
)

// Counted says how far the searches in a member's audit log are counted.
type Counted struct {
	Node watchlist.NodeID
	// Post names an edge post. Its searches are counted only at the post itself.
	Post string
	// Until is the time of the last counted event in Unix milliseconds, or 0. Now is true if the member had no later
	// search when it was asked.
	Until int64
	Now   bool

	// since holds the tallies of the events after the checkpoint numbered after.
	since []watchlist.Tally
	after uint64
}

// checkpointRequest asks a member how far its audit log has come.
type checkpointRequest struct {
	// All asks for checkpoints of all events, not only for counts.
	All bool `cbor:"1,keyasint,omitempty"`
}

// CheckpointReply is a member's position. Index is its applied raft index, After the number of its last checkpoint,
// and Since the tallies of the events after that checkpoint.
type CheckpointReply struct {
	Index uint64            `cbor:"1,keyasint"`
	After uint64            `cbor:"2,keyasint,omitempty"`
	Since []watchlist.Tally `cbor:"3,keyasint,omitempty"`
}

// Run checkpoints the audit log periodically until ctx ends.
func (s *Service) Run(ctx context.Context) {
	var announcing sync.WaitGroup
	defer announcing.Wait()
	announcing.Go(func() { s.announcePost(ctx) })
	for wait := firstCheckpoint; rpc.Pause(ctx, wait); wait = checkpointEvery {
		if _, err := s.Checkpoint(ctx, true); err != nil && ctx.Err() == nil {
			s.Log.Warn("the other nodes could not be told how far the audit log is; it is tried again", "error", err)
		}
	}
}

// Checkpoint replicates checkpoints of this node's audit log, with their search tallies. Unless all is true, it writes
// only full checkpoints, and the reply tallies the remaining events.
func (s *Service) Checkpoint(ctx context.Context, all bool) (out CheckpointReply, err error) {
	s.checkpointing.Lock()
	defer s.checkpointing.Unlock()
	now := s.Audit.Count() // later events wait for the next call
	for behind := false; ctx.Err() == nil; {
		c, err := s.nextCheckpoint(now)
		if err != nil {
			return out, err
		}
		if c == nil || !all && c.Checkpoint.Last-c.Checkpoint.First+1 < checkpointPage && len(c.Tallies) < watchlist.MaxTallies {
			if c != nil {
				out.Since = c.Tallies
			}
			last, err := s.Replica.Registry.LastCheckpoint(s.Self)
			if errors.Is(err, watchlist.ErrNotFound) {
				err = nil
			}
			out.Index, _ = s.Replica.FSM.Stamp()
			out.After = last.Number
			return out, err
		}
		r, err := s.Propose(ctx, command.New(string(s.Self), *c))
		if err != nil {
			return out, err
		}
		// One conflict is tolerated: this node may not yet have applied its own last checkpoint.
		if r.Code != command.OK && (behind || r.Code != command.Conflict) {
			return out, errors.New("the checkpoint was refused: " + string(r.Code))
		}
		behind = r.Code == command.Conflict
		if err := s.Replica.FSM.WaitApplied(ctx, r.Index); err != nil {
			return out, err
		}
	}
	return out, ctx.Err()
}

// nextCheckpoint builds a checkpoint of uncovered events up to number upTo. It returns nil if there are none.
func (s *Service) nextCheckpoint(upTo uint64) (*command.Checkpoint, error) {
	last, err := s.Replica.Registry.LastCheckpoint(s.Self)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	c := &command.Checkpoint{}
	if s.canTellPost() {
		c.Post = s.Post
	}
	from := func(first uint64) ([]watchlist.AuditEvent, error) {
		return s.Audit.Read(first, int(min(checkpointPage, max(upTo+1, first)-first)))
	}
	events, err := from(last.Last + 1)
	if err != nil {
		return nil, err
	}
	if last.Last > s.Audit.Count() || len(events) > 0 && last.Last > 0 && !bytes.Equal(events[0].Prev, last.Head) {
		s.Log.Error("THE AUDIT LOG IS NOT THE ONE THAT THE OTHER NODES REMEMBER: it was begun anew, or changed",
			"event", "audit_changed", "remembered", last.Last)
		if events, err = from(1); err != nil {
			return nil, err
		}
		c.Anew = true
	}
	if len(events) == 0 {
		return nil, nil
	}
	events = tallySearches(events, c)
	p, err := audit.NewPage(events)
	if err != nil {
		return nil, err
	}
	root, err := p.Root()
	c.Checkpoint = watchlist.AuditCheckpoint{
		Node: s.Self, First: p.First, Last: p.Last(), Head: p.Head, Root: root, Until: events[len(events)-1].Time,
	}
	return c, err
}

// tallySearches adds the searches among events to c, per month and post. It returns the events that fit into c.
func tallySearches(events []watchlist.AuditEvent, c *command.Checkpoint) []watchlist.AuditEvent {
	place := map[[2]string]int{}
	for i := range events {
		t, ok := watchlist.TallySearch(&events[i])
		if !ok {
			continue
		}
		at, known := place[[2]string{t.Month, t.Post}]
		switch {
		case known:
			c.Tallies[at].Add(t)
		case len(c.Tallies) == watchlist.MaxTallies:
			return events[:i]
		default:
			place[[2]string{t.Month, t.Post}] = len(c.Tallies)
			c.Tallies = append(c.Tallies, t)
		}
	}
	return events
}

// Searches counts the searches that all members have answered, per month and post, and says how far each member is
// counted. Members are asked for the searches that are not in a checkpoint yet.
func (s *Service) Searches(ctx context.Context) ([]watchlist.Tally, []Counted, error) {
	for last := false; ; last = true {
		counted, err := s.CountSearches(ctx, false)
		if err != nil {
			return nil, nil, err
		}
		nodes := make([]watchlist.NodeID, len(counted))
		for i, c := range counted {
			nodes[i] = c.Node
		}
		sums, numbers, err := s.Replica.Registry.CountedUpTo(nodes)
		if err != nil {
			return nil, nil, err
		}
		again := false
		for i := range counted {
			c := &counted[i]
			if !c.Now {
				continue
			}
			if numbers[i] != c.after { // a checkpoint came in between, and sums already has its tallies
				again, c.Now = true, false
				continue
			}
			sums = append(sums, c.since...)
		}
		if !again || last {
			return sums, counted, nil
		}
	}
}

// CountSearches has every member count its audit log up to now, and says how far each got. An unreachable member
// catches up later by itself. If all is true, every event gets a checkpoint and can then be proved.
func (s *Service) CountSearches(ctx context.Context, all bool) ([]Counted, error) {
	ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
	defer cancel()
	others := s.Others()
	out := make([]Counted, len(others)+1)
	var wg sync.WaitGroup
	ask := func(i int, id watchlist.NodeID, count func() (CheckpointReply, error)) {
		out[i].Node = id
		wg.Go(func() {
			r, err := count()
			if err == nil {
				err = s.Replica.FSM.WaitApplied(ctx, r.Index)
			}
			out[i].Now, out[i].since, out[i].after = err == nil, r.Since, r.After
			if err != nil && ctx.Err() == nil {
				s.Log.Debug("a member's audit log could not be counted", "member", string(id), "error", err)
			}
		})
	}
	ask(0, s.Self, func() (CheckpointReply, error) { return s.Checkpoint(ctx, all) })
	for i, m := range others {
		ask(i+1, m.ID, func() (r CheckpointReply, err error) {
			err = rpc.Post(ctx, s.Net.Client(), m.ID, pathCheckpoint, checkpointRequest{All: all}, &r)
			return r, err
		})
	}
	wg.Wait()
	for i := range out {
		p, err := s.Replica.Registry.LastCheckpoint(out[i].Node)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
		out[i].Until = p.Until
	}
	posts, err := s.Replica.Registry.EdgePosts()
	for _, p := range posts {
		if p.JoinedAt > 0 && p.RemovedAt == 0 {
			out = append(out, Counted{Node: watchlist.NodeID(p.Feed), Post: p.Name})
		}
	}
	return out, err
}
