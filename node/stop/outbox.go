package stop

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"vigie/cluster"
	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// batchSize is the number of findings at which a batch is full. The last event added may bring up to 50 more.
	batchSize = watchlist.MaxFindings - 50
	// interval is the pace of proposals and retries: one command per interval, whatever was found.
	interval = time.Second
	// checkpointStride is the number of audit events without findings after which a start records its position, so that
	// the next start need not read them again.
	checkpointStride = 10_000
)

// Outbox is an audit log that forwards the findings in its events to the cluster. It is safe for concurrent use.
type Outbox struct {
	*audit.Log
	node     *cluster.Node
	records  *LocalRecords
	upstream *upstream.Service
	log      *slog.Logger
	wake     chan struct{}
	// isEdgePost reports that findings go to a home cluster.
	isEdgePost bool
	// resend is used by forwardToHome only.
	resend resendState

	mu      sync.Mutex
	pending []item // pending is guarded by mu.
	// searched reports that somebody has searched since the last proposal. It is guarded by mu.
	searched bool
	// writing counts the running appends by the length that the log had when each began. Events beyond such a length may
	// have findings that are not in pending yet. It is guarded by mu.
	writing map[uint64]int
	// gaps may have held unsent findings. It is guarded by mu.
	gaps []audit.Gap
}

// item is an event with findings, or the last of a run of events without any.
type item struct {
	seq      uint64
	findings []watchlist.Finding
	// at is the event's time in Unix milliseconds. It is set only for items that were read back from the log.
	at int64
}

// NewOutbox returns the outbox of a node, with the findings that earlier runs left. Call New before this run appends an event to the
// audit log.
func NewOutbox(n *cluster.Node, events *audit.Log, records *LocalRecords, upstream *upstream.Service) (*Outbox, error) {
	o := &Outbox{
		Log: events, node: n, records: records, upstream: upstream, log: n.Log,
		wake: make(chan struct{}, 1), writing: map[uint64]int{}, isEdgePost: n.Replica.FSM.Home() != nil,
	}
	return o, o.queueBacklog()
}

// Append writes an event to the audit log, and queues its findings.
func (o *Outbox) Append(ctx context.Context, ev watchlist.AuditEvent) (uint64, error) {
	o.mu.Lock()
	from := o.Count()
	o.writing[from]++
	o.mu.Unlock()
	seq, err := o.Log.Append(ctx, ev)
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.writing[from]--; o.writing[from] == 0 {
		delete(o.writing, from)
	}
	if err != nil {
		return seq, err
	}
	if len(ev.Findings) > 0 {
		o.pending = append(o.pending, item{seq: seq, findings: ev.Findings})
		o.records.Backlog.Add(ev.Findings)
	} else if ev.Kind != watchlist.AuditSearch {
		return seq, nil
	}
	o.searched = true
	wait.Wake(o.wake)
	return seq, nil
}

// Run forwards findings until ctx ends, beginning with those that earlier runs left.
func (o *Outbox) Run(ctx context.Context) {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	tasks.Go(func() { o.watchGaps(ctx) })
	if o.isEdgePost {
		tasks.Go(func() { o.forwardToHome(ctx) })
	}
	for {
		if !wait.Until(ctx, o.wake) {
			return
		}
		for wait.Sleep(ctx, interval) == nil {
			next, n, ok := o.nextProposal()
			if !ok {
				break
			}
			o.deliver(ctx, next)
			o.mu.Lock()
			o.pending = o.pending[n:]
			o.mu.Unlock()
		}
	}
}

// queueBacklog queues the findings of earlier runs that the cluster has not received. Each start of an edge post records how far the
// log was processed, whether or not there are findings.
func (o *Outbox) queueBacklog() error {
	from, err := o.node.Registry().SentOn(o.node.ID())
	if err != nil {
		o.log.Error("the registry does not tell what of the audit log the cluster has got, so all is sent again", "error", err)
	}
	if from > o.Count() {
		o.node.Losses.Report(watchlist.Loss{Kind: watchlist.LostFindings, Place: fmt.Sprint("the audit log after event ", from)})
		from = 0 // The log was replaced. The cluster ignores duplicates.
	}
	backlog, read, err := o.readFindings(from+1, o.Count())
	if err != nil {
		return fmt.Errorf("read the unsent verdicts: %w", err)
	}
	o.reportGaps(func(g audit.Gap) bool { return g.Last > from })
	o.searched = o.isEdgePost || read >= checkpointStride
	o.queue(backlog)
	return nil
}

// forwardToHome sends an edge post's findings to its home cluster until ctx ends. Their arrival is recorded only with
// the next search, because a proposal of its own would reveal that there were findings.
func (o *Outbox) forwardToHome(ctx context.Context) {
	for wait.Beat(ctx, interval) {
		o.mu.Lock()
		next, n := takeBatch(o.pending)
		o.mu.Unlock()
		// What a restored home has lost is older than what is pending, and goes first.
		if o.resendNext(ctx) || n == 0 || !o.deliver(ctx, next) {
			continue
		}
		o.mu.Lock()
		o.pending = o.pending[n:]
		o.mu.Unlock()
	}
}

// takeBatch merges the first n pending items into one that fits a command.
func takeBatch(pending []item) (out item, n int) {
	for ; n < len(pending) && len(out.findings) < batchSize; n++ {
		out.findings = append(out.findings, pending[n].findings...)
	}
	return out, n
}

// nextProposal returns the next proposal: the findings of the first n pending items, and the event up to which the log
// is then processed. ok is false if there is nothing to propose.
func (o *Outbox) nextProposal() (out item, n int, ok bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	ok, o.searched = o.searched || len(o.pending) > 0 && !o.isEdgePost, false
	if !o.isEdgePost {
		out, n = takeBatch(o.pending)
	}
	out.seq = o.Count()
	for from := range o.writing {
		out.seq = min(out.seq, from)
	}
	for _, x := range o.pending[n:] {
		out.seq = min(out.seq, x.seq-1)
	}
	return out, n, ok
}

// deliver brings findings to the cluster, and retries until that succeeds. It reports false if ctx has ended first, or if a restored
// home must get earlier findings first.
func (o *Outbox) deliver(ctx context.Context, x item) bool {
	backlog := o.records.Backlog
	c := command.Adjudicate{Node: o.node.ID(), Seq: x.seq, Findings: backlog.AddExtracts(x.findings)}
	pause := interval
	for first := true; ctx.Err() == nil; first = false {
		if o.isEdgePost && len(c.Findings) > 0 && o.isHomeRestored() {
			break
		}
		r, err := o.send(ctx, c)
		if err == nil {
			backlog.Remove(x.findings)
			for _, it := range r.Items {
				if it.Code != command.OK {
					o.log.Error("a verdict that was kept here was refused", "event", "verdict_refused", "audit_event", c.Seq, "code", string(it.Code))
				}
			}
			return true
		}
		if o.isEdgePost && errors.Is(err, watchlist.ErrNotFound) {
			for _, f := range c.Findings {
				o.log.Error("WHAT WAS FOUND AT THIS POST REACHES NOBODY: the home cluster removed the post long ago. "+
					"It is in this post's audit log alone", "event", "finding_lost", "query", string(f.Encounter.Query))
			}
			backlog.Remove(x.findings)
			return true
		}
		if n := countVerdicts(c.Findings); first && n > 0 {
			o.log.Warn("verdicts that were given at this post wait for the cluster", "verdicts", n, "error", err)
		}
		if h := o.node.Replica.FSM.Home(); h != nil {
			pause = homeBackoff(pause, h.Removed, err)
		}
		if wait.Sleep(ctx, pause) != nil {
			break
		}
	}
	return false
}

// homeBackoff returns how long a post waits before it tries its home cluster again, given the last wait. Each try
// costs the link a connection, also while the home has no majority. A try is free only
// while there is no link, and a removed post can't tell whether there is one.
func homeBackoff(last time.Duration, removed bool, err error) time.Duration {
	switch {
	case removed:
		return time.Minute
	case errors.Is(err, watchlist.ErrNoLeader): // There is no link, so nothing was sent.
		return interval
	case errors.Is(err, feedserve.ErrReturnDue): // The post is returning its copies.
		return interval
	}
	return min(2*last, time.Minute)
}

// countVerdicts counts the verdicts among findings. Only verdicts are logged, because a reader of the log must not
// learn that a search found somebody who is to be checked discreetly.
func countVerdicts(findings []watchlist.Finding) (n int) {
	return watchlist.Count(findings, func(f watchlist.Finding) bool { return f.Step != nil })
}

// send proposes a command; an edge post's findings go to its home cluster instead. send returns once this node's stored records have
// the findings, so that they are never missing from its view.
func (o *Outbox) send(ctx context.Context, c command.Adjudicate) (command.Result, error) {
	if o.isEdgePost && len(c.Findings) > 0 {
		r, err := o.upstream.TellHome(ctx, c)
		if local := o.records; err == nil && local.DecidesAlone() {
			err = local.Follower.CatchUp(ctx, r.Index)
		}
		return r, err
	}
	r, err := o.node.Propose(ctx, command.New(string(o.node.ID()), c))
	if err == nil && len(c.Findings) > 0 {
		err = o.node.WaitIndex(ctx, r.Index)
	}
	return r, err
}
