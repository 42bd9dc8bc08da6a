package evidence

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/node/audit"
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
	// Post names an edge post. A linked one counts as up to date, although it may owe its last minute.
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
	var tasks sync.WaitGroup
	defer tasks.Wait()
	tasks.Go(func() { s.announcePost(ctx) })
	tasks.Go(func() { s.keepIndexes(ctx) })
	for wait := firstCheckpoint; transport.Pause(ctx, wait); wait = checkpointEvery {
		for _, log := range s.listHeldLogs() {
			isRestored := log.copy == nil && log.id != s.Cluster.ID()
			if isRestored || !s.isInCharge(log) {
				continue
			}
			if _, err := s.checkpointLog(ctx, log, true); err != nil && ctx.Err() == nil {
				s.Log.Warn("the other nodes could not be told how far the audit log is; it is tried again", "log", string(log.id),
					"error", err)
			}
		}
	}
}

// Checkpoint replicates checkpoints of this node's audit log, with their search tallies. Unless all is true, it writes
// only full checkpoints, and the reply tallies the remaining events.
func (s *Service) Checkpoint(ctx context.Context, all bool) (CheckpointReply, error) {
	return s.checkpointLog(ctx, s.ownLog(), all)
}

func (s *Service) checkpointLog(ctx context.Context, log heldLog, all bool) (CheckpointReply, error) {
	upTo := log.Count() // Later events wait for the next call.
	for conflicts := 0; ctx.Err() == nil; {
		reply, err := s.advanceCheckpoints(ctx, log, upTo, all)
		switch {
		case errors.Is(err, errConflict) && conflicts < maxConflicts:
			conflicts++
		case err != nil:
			return CheckpointReply{}, err
		case reply != nil:
			return *reply, nil
		}
	}
	return CheckpointReply{}, ctx.Err()
}

// errConflict means that this node had not yet applied a log's last checkpoint. It is tolerated maxConflicts times.
var errConflict = errors.New("the checkpoint was refused: " + string(command.Conflict))

const maxConflicts = 3

// advanceCheckpoints replicates one checkpoint. If none is due, it returns the log's position.
func (s *Service) advanceCheckpoints(ctx context.Context, log heldLog, upTo uint64, all bool) (*CheckpointReply, error) {
	state := s.findState(log.id)
	state.checkpointing.Lock()
	defer state.checkpointing.Unlock()
	last, err := s.Cluster.Registry().LastCheckpoint(log.id)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	c, err := s.nextCheckpoint(log, last, upTo)
	if slices.ContainsFunc(log.Gaps(), func(g audit.Gap) bool { return g.First == last.Last+1 }) {
		s.Trails.Mend(ctx) // An event that comes back after its checkpoint can't be proved.
		c, err = s.nextCheckpoint(log, last, upTo)
	}
	if err != nil {
		return nil, err
	}
	p := &c.Checkpoint
	canWait := p.Root == nil && !all && p.Last >= upTo && p.Last-p.First+1 < checkpointPage && len(c.Tallies) < watchlist.MaxTallies
	if p.Last == 0 || canWait {
		index, _ := s.Cluster.Replica.FSM.Stamp()
		return &CheckpointReply{Index: index, After: last.Number, Since: c.Tallies}, nil
	}
	s.Trails.Hurry() // A copy that ends within a checkpoint cannot use it.
	if p.Root == nil {
		if p.Root, p.Head, err = log.HashRange(p.First, p.Last); err != nil {
			return nil, err
		}
		if !s.Cluster.Replica.HasOtherVoter() {
			_ = log.KeepLeaves(p) // A full disk must not keep evidence back.
		}
	}
	r, err := s.Cluster.Propose(ctx, command.New(string(s.Cluster.ID()), c))
	if err == nil {
		err = s.Cluster.WaitIndex(ctx, r.Index)
	}
	switch {
	case err != nil || r.Code == command.OK:
		return nil, err
	case r.Code == command.Conflict:
		return nil, errConflict
	}
	return nil, errors.New("the checkpoint was refused: " + string(r.Code))
}

// nextCheckpoint tallies the events after a checkpoint, up to number upTo. The result has no hashes yet, and is empty without events.
func (s *Service) nextCheckpoint(log heldLog, last watchlist.AuditCheckpoint, upTo uint64) (c command.Checkpoint, err error) {
	if log.copy != nil {
		return s.nextCopyCheckpoint(log, last, upTo)
	}
	if log.id == s.Cluster.ID() {
		c.Post = s.Post
	}
	from := func(first uint64) ([]watchlist.AuditEvent, error) {
		return log.Read(first, int(min(checkpointPage, max(upTo+1, first)-first)))
	}
	events, err := from(last.Last + 1)
	if err != nil {
		return c, err
	}
	breaksChain := len(events) > 0 && last.Last > 0 && !audit.HashesAgree(events[0].Prev, last.Head)
	if last.Last > log.Count() || breaksChain {
		s.Log.Error("THE AUDIT LOG IS NOT THE ONE THAT THE OTHER NODES REMEMBER: it was begun anew, or changed",
			"event", "audit_changed", "remembered", last.Last)
		if events, err = from(1); err != nil {
			return c, err
		}
		c.Anew = true
	}
	if len(events) == 0 {
		return c, nil
	}
	events = tallySearches(cutAtGap(events), &c, s.findHost())
	end := &events[len(events)-1]
	c.Checkpoint = watchlist.AuditCheckpoint{Node: log.id, First: events[0].Seq, Last: end.Seq, Until: end.Time}
	return c, nil
}

// cutAtGap returns the first events, which are all sound or all lost. A gap gets checkpoints of its own, because another copy may hold
// the true events, and could then prove none of their neighbours.
func cutAtGap(events []watchlist.AuditEvent) []watchlist.AuditEvent {
	for i := range events {
		if audit.IsLost(&events[i]) != audit.IsLost(&events[0]) {
			return events[:i]
		}
	}
	return events
}

// findHost returns the service that runs the cluster, or "" while some member may not be able to count by service.
func (s *Service) findHost() string {
	if level, err := s.Cluster.Registry().Level(); err != nil || level < command.TalliesLevel {
		return ""
	}
	return s.Cluster.Origin().Authority
}

// tallySearches sets the tallies of c to the searches among events, per month, post and service. host is the service of the events
// that name none; without it, no service is recorded. It returns the events that fit into c.
func tallySearches(events []watchlist.AuditEvent, c *command.Checkpoint, host string) []watchlist.AuditEvent {
	c.Tallies = nil
	place := map[[3]string]int{}
	for i := range events {
		t, ok := watchlist.TallySearch(&events[i])
		if !ok {
			continue
		}
		if host != "" && len(events[i].Authority) <= watchlist.MaxShort {
			t.Service = cmp.Or(events[i].Authority, host)
		}
		key := [3]string{t.Month, t.Post, t.Service}
		at, known := place[key]
		switch {
		case known:
			c.Tallies[at].Add(t)
		case len(c.Tallies) == watchlist.MaxTallies:
			return events[:i]
		default:
			place[key] = len(c.Tallies)
			c.Tallies = append(c.Tallies, t)
		}
	}
	return events
}

// tail holds the searches of a machine's log after its last checkpoint.
type tail struct {
	machine, log watchlist.NodeID
	CheckpointReply
}

// Searches counts the searches that all members and edge posts have answered, per month, post and service, and says how far each is
// counted. Members are asked for the searches that are not in a checkpoint yet.
func (s *Service) Searches(ctx context.Context) ([]watchlist.Tally, []Counted, error) {
	for last := false; ; last = true {
		counted, err := s.CountSearches(ctx, false)
		if err != nil {
			return nil, nil, err
		}
		var tails []tail
		for _, c := range counted {
			if c.Now {
				tails = append(tails, tail{c.Node, c.Node, CheckpointReply{After: c.after, Since: c.since}})
			}
		}
		counted, copied, err := s.countCopies(ctx, counted)
		if err != nil {
			return nil, nil, err
		}
		tails = append(tails, copied...)
		logs := watchlist.Map(tails, func(t tail) watchlist.NodeID { return t.log })
		sums, numbers, err := s.Cluster.Registry().CountedUpTo(logs)
		if err != nil {
			return nil, nil, err
		}
		again := false
		for i, t := range tails {
			if numbers[i] == t.After {
				sums = append(sums, t.Since...)
				continue
			}
			again = true // A checkpoint came in between, and sums already has its tallies.
			for j := range counted {
				counted[j].Now = counted[j].Now && counted[j].Node != t.machine
			}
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
	others := s.Cluster.Directory.Others()
	out := make([]Counted, len(others)+1)
	var wg sync.WaitGroup
	ask := func(i int, id watchlist.NodeID, count func() (CheckpointReply, error)) {
		out[i].Node = id
		wg.Go(func() {
			r, err := count()
			if err == nil {
				err = s.Cluster.WaitIndex(ctx, r.Index)
			}
			out[i].Now, out[i].since, out[i].after = err == nil, r.Since, r.After
			if err != nil && ctx.Err() == nil {
				s.Log.Debug("a member's audit log could not be counted", "member", string(id), "error", err)
			}
		})
	}
	ask(0, s.Cluster.ID(), func() (CheckpointReply, error) { return s.Checkpoint(ctx, all) })
	for i, m := range others {
		ask(i+1, m.ID, func() (r CheckpointReply, err error) {
			err = transport.Post(ctx, s.Cluster.Net.Client(), m.ID, pathCheckpoint, checkpointRequest{All: all}, &r)
			return r, err
		})
	}
	wg.Wait()
	for i := range out {
		p, err := s.Cluster.Registry().LastCheckpoint(out[i].Node)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
		out[i].Until = p.Until
	}
	posts, err := s.Cluster.Registry().EdgePosts()
	for _, p := range posts {
		if p.JoinedAt > 0 && p.RemovedAt == 0 {
			out = append(out, Counted{Node: watchlist.NodeID(p.Feed), Post: p.Name})
		}
	}
	return out, err
}
