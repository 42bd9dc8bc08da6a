package cluster

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"sync"
	"time"

	"vigie/cluster/audit"
	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// firstCheckpoint is how long after the start the first checkpoint of the audit log
	// comes, checkpointEvery how often: each is kept for years.
	firstCheckpoint = 10 * time.Minute
	checkpointEvery = 6 * time.Hour
	// checkpointPage is the most events of one.
	checkpointPage = 8192
	// checkpointPatience is how long others are waited for.
	checkpointPatience = 5 * time.Second
)

// Counted says how far what a member's audit log holds is counted.
type Counted struct {
	Node watchlist.NodeID
	// Post names an edge post: what it answers is counted at the post alone.
	Post string
	// Until is the time of the last event counted, Unix milliseconds, 0 for none. Now
	// tells that the member had no later search when it was asked.
	Until int64
	Now   bool

	// since are the counts of what no checkpoint is about yet, after is the number of the
	// last checkpoint then.
	since []watchlist.Tally
	after uint64
}

// checkpointRequest asks a member how far its audit log has come.
type checkpointRequest struct {
	// All asks for checkpoints up to now, not only for counts.
	All bool `cbor:"1,keyasint,omitempty"`
}

// checkpointReply answers it. Index is what the member had applied, After the number of its
// last checkpoint then, Since are the counts of what came after that one.
type checkpointReply struct {
	Index uint64            `cbor:"1,keyasint"`
	After uint64            `cbor:"2,keyasint,omitempty"`
	Since []watchlist.Tally `cbor:"3,keyasint,omitempty"`
}

func (n *Node) checkpointLoop(ctx context.Context) {
	wait := time.NewTimer(firstCheckpoint)
	defer wait.Stop()
	for {
		select {
		case <-wait.C:
		case <-ctx.Done():
			return
		}
		if _, err := n.checkpoint(ctx, true); err != nil && ctx.Err() == nil {
			n.log.Warn("the other nodes could not be told how far the audit log is; it is tried again", "error", err)
		}
		wait.Reset(checkpointEvery)
	}
}

// checkpoint has all nodes remember how far this node's audit log has come by now, and count
// what was searched for. Unless all is true, only full ones are written, since each is kept
// for years, and the reply counts the rest.
func (n *Node) checkpoint(ctx context.Context, all bool) (out checkpointReply, err error) {
	n.checkpointing.Lock()
	defer n.checkpointing.Unlock()
	now := n.audit.Count() // what comes meanwhile is for the next time
	for behind := false; ctx.Err() == nil; {
		c, err := n.nextCheckpoint(now)
		if err != nil {
			return out, err
		}
		if c == nil || !all && c.Checkpoint.Last-c.Checkpoint.First+1 < checkpointPage && len(c.Tallies) < watchlist.MaxTallies {
			if c != nil {
				out.Since = c.Tallies
			}
			last, err := n.rep.Registry.LastCheckpoint(n.id.Node)
			if errors.Is(err, watchlist.ErrNotFound) {
				err = nil
			}
			out.Index, out.After = n.Stamp().AppliedIndex, last.Number
			return out, err
		}
		r, err := n.Propose(ctx, command.New(string(n.id.Node), *c))
		if err != nil {
			return out, err
		}
		// Once, this node may have been behind what it had told.
		if r.Code != command.OK && (behind || r.Code != command.Conflict) {
			return out, errors.New("the checkpoint was refused: " + string(r.Code))
		}
		behind = r.Code == command.Conflict
		if err := n.WaitIndex(ctx, r.Index); err != nil {
			return out, err
		}
	}
	return out, ctx.Err()
}

// nextCheckpoint reads what no checkpoint is about yet, up to an event; nil for nothing.
func (n *Node) nextCheckpoint(upTo uint64) (*command.Checkpoint, error) {
	last, err := n.rep.Registry.LastCheckpoint(n.id.Node)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	c := &command.Checkpoint{}
	from := func(first uint64) ([]watchlist.AuditEvent, error) {
		return n.audit.Read(first, int(min(checkpointPage, max(upTo+1, first)-first)))
	}
	events, err := from(last.Last + 1)
	if err != nil {
		return nil, err
	}
	if last.Last > n.audit.Count() || len(events) > 0 && last.Last > 0 && !bytes.Equal(events[0].Prev, last.Head) {
		n.log.Error("THE AUDIT LOG IS NOT THE ONE THAT THE OTHER NODES REMEMBER: it was begun anew, or changed", "event", "audit_changed", "remembered", last.Last)
		if events, err = from(1); err != nil {
			return nil, err
		}
		c.Anew = true
	}
	if len(events) == 0 {
		return nil, nil
	}
	events = tallied(events, c)
	p, err := audit.NewPage(events)
	if err != nil {
		return nil, err
	}
	root, err := p.Root()
	c.Checkpoint = watchlist.AuditCheckpoint{Node: n.id.Node, First: p.First, Last: p.Last(), Head: p.Head, Root: root, Until: events[len(events)-1].Time}
	return c, err
}

// tallied counts the searches among events, per month and post, and gives the events up
// to where a command is full.
func tallied(events []watchlist.AuditEvent, c *command.Checkpoint) []watchlist.AuditEvent {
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

// Searches counts what all members answered up to now, per month and post, and says of each
// how far that is. What a member has not written into a checkpoint yet is asked of it.
func (n *Node) Searches(ctx context.Context) ([]watchlist.Tally, []Counted, error) {
	for last := false; ; last = true {
		counted, err := n.CountSearches(ctx, false)
		if err != nil {
			return nil, nil, err
		}
		nodes := make([]watchlist.NodeID, len(counted))
		for i, c := range counted {
			nodes[i] = c.Node
		}
		sums, numbers, err := n.rep.Registry.CountedUpTo(nodes)
		if err != nil {
			return nil, nil, err
		}
		again := false
		for i := range counted {
			c := &counted[i]
			if !c.Now {
				continue
			}
			if numbers[i] != c.after { // a checkpoint came in between: its counts are in sums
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

// CountSearches asks all members to have their audit logs counted up to now, and says of
// each how far that is. Who is cut off is counted later, by itself. all asks for checkpoints
// of everything, by which events can be proved.
func (n *Node) CountSearches(ctx context.Context, all bool) ([]Counted, error) {
	ctx, cancel := context.WithTimeout(ctx, checkpointPatience)
	defer cancel()
	others := n.book.others()
	out := make([]Counted, len(others)+1)
	var wg sync.WaitGroup
	ask := func(i int, id watchlist.NodeID, count func() (checkpointReply, error)) {
		out[i].Node = id
		wg.Go(func() {
			r, err := count()
			if err == nil {
				err = n.WaitIndex(ctx, r.Index)
			}
			out[i].Now, out[i].since, out[i].after = err == nil, r.Since, r.After
			if err != nil && ctx.Err() == nil {
				n.log.Debug("a member's audit log could not be counted", "member", string(id), "error", err)
			}
		})
	}
	ask(0, n.id.Node, func() (checkpointReply, error) { return n.checkpoint(ctx, all) })
	for i, m := range others {
		ask(i+1, m.ID, func() (r checkpointReply, err error) {
			err = n.post(ctx, m.ID, pathCheckpoint, checkpointRequest{All: all}, &r)
			return r, err
		})
	}
	wg.Wait()
	for i := range out {
		p, err := n.rep.Registry.LastCheckpoint(out[i].Node)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
		out[i].Until = p.Until
	}
	posts, err := n.rep.Registry.EdgePosts()
	for _, p := range posts {
		if p.JoinedAt > 0 && p.RemovedAt == 0 {
			out = append(out, Counted{Node: watchlist.NodeID(p.Feed), Post: p.Name})
		}
	}
	return out, err
}

func (n *Node) serveCheckpoint(w http.ResponseWriter, r *http.Request) {
	var in checkpointRequest
	if err := rpc.ReadRequest(r, &in); err != nil {
		rpc.Reply(w, nil, err)
		return
	}
	out, err := n.checkpoint(r.Context(), in.All)
	rpc.Reply(w, out, err)
}
