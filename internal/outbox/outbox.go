package outbox

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"vigie/cluster"
	"vigie/cluster/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// errandBatch is how many findings one command carries on: an event has up to 50 of
	// its own.
	errandBatch = watchlist.MaxFindings - 50
	// errandEvery is the pace at which the cluster is told, and asked again when it did
	// not take something: one command at each step, whatever was found.
	errandEvery = time.Second
	// errandStride is how many audit events without findings are read at a start before
	// the cluster is told, so that the next one need not read them again.
	errandStride = 10_000
)

// Outbox sends on to the cluster what the node's audit log holds for it: discreet
// alerts, and verdicts that were given while the node was cut off. The log is the only
// place where they are kept, so what an answer rests on is on the disk before it leaves,
// and a restart loses nothing. An officer who watches the cluster's index must not see
// that something was found: after a search of anybody the cluster is told in any
// case, at a steady pace, how far the log was looked at. At an edge post, findings go to the
// home, which may take weeks; its own index goes on at that pace all the same.
type Outbox struct {
	*audit.Log
	node *cluster.Node
	log  *slog.Logger
	wake chan struct{}
	// before is the last event of earlier runs.
	before uint64
	// post: this is an edge post.
	post bool
	// lost is what its home may have lost; for tellHome alone.
	lost lost

	mu   sync.Mutex
	owed []errand // guarded by mu
	// asked tells that somebody has searched since the cluster was told last;
	// guarded by mu.
	asked bool
	// writing counts the events that are being written, by how many the log had when
	// each began: those behind that may have findings that are not in owed yet. Guarded
	// by mu.
	writing map[uint64]int
}

// errand is an event with findings, or the last of many without any.
type errand struct {
	seq      uint64
	findings []watchlist.Finding
	// at is when that was, Unix milliseconds; of what was read from the log alone.
	at int64
}

// New returns the outbox of a node. Call New before this run appends an event to the audit log.
func New(n *cluster.Node, log *slog.Logger) *Outbox {
	return &Outbox{Log: n.Audit(), node: n, log: log, wake: make(chan struct{}, 1), before: n.Audit().Count(), writing: map[uint64]int{}, post: n.Home() != nil}
}

// Append implements api.Auditor.
func (e *Outbox) Append(ctx context.Context, ev watchlist.AuditEvent) (uint64, error) {
	e.mu.Lock()
	from := e.Count()
	e.writing[from]++
	e.mu.Unlock()
	seq, err := e.Log.Append(ctx, ev)
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.writing[from]--; e.writing[from] == 0 {
		delete(e.writing, from)
	}
	if err != nil {
		return seq, err
	}
	if len(ev.Findings) > 0 {
		e.owed = append(e.owed, errand{seq: seq, findings: ev.Findings})
	} else if ev.Kind != watchlist.AuditSearch {
		return seq, nil
	}
	e.asked = true
	select {
	case e.wake <- struct{}{}:
	default:
	}
	return seq, nil
}

// Run works until ctx ends: first on what earlier runs left.
func (e *Outbox) Run(ctx context.Context) {
	for {
		left, err := e.left()
		if err == nil && e.post {
			e.begin(left)
			var home sync.WaitGroup
			home.Go(func() { e.tellHome(ctx) })
			defer home.Wait()
			break
		}
		if err == nil {
			for _, x := range left {
				e.deliver(ctx, x)
			}
			break
		}
		e.log.Error("the registry does not tell what of the audit log the cluster has got", "error", err)
		if !pause(ctx, time.Minute) {
			return
		}
	}
	for {
		select {
		case <-e.wake:
		case <-ctx.Done():
			return
		}
		for pause(ctx, errandEvery) {
			next, n, any := e.next()
			if !any {
				break
			}
			e.deliver(ctx, next)
			e.mu.Lock()
			e.owed = e.owed[n:]
			e.mu.Unlock()
		}
	}
}

// begin has an edge post's findings of earlier runs sent on before others. How far the log
// was looked at is noted at each start, whether there are any or not.
func (e *Outbox) begin(left []errand) {
	left = slices.DeleteFunc(left, func(x errand) bool { return len(x.findings) == 0 })
	e.mu.Lock()
	e.owed, e.asked = append(left, e.owed...), true
	e.mu.Unlock()
	select {
	case e.wake <- struct{}{}:
	default:
	}
}

// tellHome brings an edge post's findings to its home until ctx ends. That they have arrived
// is noted with the next search: a note of its own would tell that there were any.
func (e *Outbox) tellHome(ctx context.Context) {
	for pause(ctx, errandEvery) {
		e.mu.Lock()
		next, n := batch(e.owed)
		e.mu.Unlock()
		if n == 0 {
			e.tellAgain(ctx)
			continue
		}
		e.deliver(ctx, next)
		e.mu.Lock()
		e.owed = e.owed[n:]
		e.mu.Unlock()
	}
}

// batch gives what fits into one command, from the first n of those owed.
func batch(owed []errand) (out errand, n int) {
	for ; n < len(owed) && len(out.findings) < errandBatch; n++ {
		out.findings = append(out.findings, owed[n].findings...)
	}
	return out, n
}

// next gives what the cluster is told at one step, from the first n of those owed, and up to
// which event the log was then looked at. any is false when there is nothing to tell.
func (e *Outbox) next() (out errand, n int, any bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	any, e.asked = e.asked || len(e.owed) > 0 && !e.post, false
	if !e.post {
		out, n = batch(e.owed)
	}
	out.seq = e.Count()
	for from := range e.writing {
		out.seq = min(out.seq, from)
	}
	for _, x := range e.owed[n:] {
		out.seq = min(out.seq, x.seq-1)
	}
	return out, n, any
}

// left reads the events of earlier runs that the cluster has not looked at.
func (e *Outbox) left() ([]errand, error) {
	from, err := e.node.Registry().SentOn(e.node.ID())
	if err != nil {
		return nil, err
	}
	if from > e.before {
		from = 0 // the log was begun anew; what is sent twice counts once
	}
	out, read := e.found(from+1, e.before)
	if read >= errandStride {
		out = append(out, errand{seq: e.before})
	}
	return out, nil
}

// found reads the events from one to another and gives those with findings, and how many came
// behind the last of them. A part of the log that can't be read is named and left out: it must not
// keep later alerts back.
func (e *Outbox) found(from, to uint64) (out []errand, read uint64) {
	for _, part := range e.Parts() {
		last := min(part.Last, to)
		for at := max(part.First, from); at <= last; {
			events, err := e.Read(at, min(audit.MaxRead, int(last-at)+1))
			if err != nil || len(events) == 0 {
				e.log.Error("a part of the audit log can't be searched for what the cluster has not got; 'vigie audit verify' tells more", "event", "audit_unread", "from", at, "to", last, "error", err)
				break
			}
			for _, ev := range events {
				if read++; len(ev.Findings) > 0 {
					out = append(out, errand{ev.Seq, ev.Findings, ev.Time})
					read = 0
				}
			}
			at = events[len(events)-1].Seq + 1
		}
	}
	return out, read
}

// deliver brings findings to the cluster, however long that takes.
func (e *Outbox) deliver(ctx context.Context, x errand) {
	c := command.Adjudicate{Node: e.node.ID(), Seq: x.seq, Findings: x.findings}
	wait := errandEvery
	for first := true; ctx.Err() == nil; first = false {
		r, err := e.send(ctx, c)
		if err == nil {
			for _, it := range r.Items {
				if it.Code != command.OK {
					e.log.Error("a verdict that was kept here was refused", "event", "verdict_refused", "audit_event", c.Seq, "code", string(it.Code))
				}
			}
			return
		}
		if e.post && errors.Is(err, watchlist.ErrNotFound) {
			for _, f := range c.Findings {
				e.log.Error("WHAT WAS FOUND AT THIS POST REACHES NOBODY: the home cluster removed the post long ago. It is in this post's audit log alone", "event", "finding_lost", "query", string(f.Encounter.Query))
			}
			return
		}
		if n := given(c.Findings); first && n > 0 {
			e.log.Warn("verdicts that were given at this post wait for the cluster", "verdicts", n, "error", err)
		}
		if h := e.node.Home(); h != nil {
			wait = homePatience(wait, h.Removed, err)
		}
		if !pause(ctx, wait) {
			return
		}
	}
}

// homePatience is how long a post waits, after it has waited for last, before it sends its home
// something again. Each try costs the link a new connection: also while the home answers that it has
// no majority, or is of an earlier release. Only without a link it costs nothing, and a post that
// was removed does not know whether there is one.
func homePatience(last time.Duration, removed bool, err error) time.Duration {
	switch {
	case removed:
		return time.Minute
	case errors.Is(err, watchlist.ErrNoLeader): // no link: nothing was sent
		return errandEvery
	}
	return min(2*last, time.Minute)
}

// given counts the verdicts among findings: the log tells of these alone, since whoever reads
// it must not learn that a search has found somebody to be checked discreetly.
func given(findings []watchlist.Finding) (n int) {
	for i := range findings {
		if findings[i].Step != nil {
			n++
		}
	}
	return n
}

// send brings findings into the log; those of an edge post belong into its home's.
func (e *Outbox) send(ctx context.Context, c command.Adjudicate) (command.Result, error) {
	if e.post && len(c.Findings) > 0 {
		return e.node.TellHome(ctx, c)
	}
	return e.node.Propose(ctx, command.New(string(e.node.ID()), c))
}

// pause waits; false when ctx has ended.
func pause(ctx context.Context, d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-ctx.Done():
		return false
	}
}
