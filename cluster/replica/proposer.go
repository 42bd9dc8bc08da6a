package replica

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/clock"
	"vigie/cluster/fsm"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/store/disk"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// NodeActor is the actor of commands that nodes propose by themselves.
	NodeActor = "node"
	// EnqueueTimeout limits the wait for raft to accept a request.
	EnqueueTimeout = 5 * time.Second
	// maxInFlight is how many proposals may wait on one node. Further proposals are refused.
	maxInFlight = 4096
)

// Proposer is the leader's half of a proposal: it stamps commands, seals them and hands them to raft. Set the exported
// fields before the first Apply.
type Proposer struct {
	rep *Replica
	key registry.Sealer
	// wall returns the time for the command after the one stamped last, or refuses to stamp.
	wall func(last int64) (int64, error)
	// OnNewTerm, if not nil, runs before the first stamp of a term.
	OnNewTerm func(context.Context)
	// Writable, if not nil, refuses proposals that the disk cannot take.
	Writable func() error
	// Observe, if not nil, gets the duration and the outcome of every proposal.
	Observe func(time.Duration, error)
	gate    chan struct{} // holds one token: the right to stamp and enqueue
	open    atomic.Int64  // entries that raft has and has not answered
	ended   chan struct{} // closed when nothing is handed to raft any more
	last    int64         // last stamped time; guarded by the token
	term    uint64        // the term that last belongs to

	slots chan struct{} // one per proposal under way
	mu    sync.Mutex
	shut  bool
	batch batcher // guarded by mu
	wg    sync.WaitGroup
}

// NewProposer returns a Proposer that seals with key. wall gets the last stamped time and returns the next, both in
// Unix milliseconds.
func NewProposer(r *Replica, key registry.Sealer, wall func(int64) (int64, error)) *Proposer {
	p := &Proposer{
		rep: r, key: key, wall: wall,
		gate: make(chan struct{}, 1), ended: make(chan struct{}), slots: make(chan struct{}, maxInFlight),
	}
	p.gate <- struct{}{}
	return p
}

// enter takes a slot for a proposal.
func (p *Proposer) enter() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.shut {
		return transport.ErrClosing
	}
	select {
	case p.slots <- struct{}{}:
	default:
		return watchlist.ErrOverloaded
	}
	p.wg.Add(1)
	return nil
}

func (p *Proposer) leave() {
	<-p.slots
	p.wg.Done()
}

// Drain refuses new proposals and waits until those under way end, or ctx does.
func (p *Proposer) Drain(ctx context.Context) {
	p.mu.Lock()
	p.shut = true
	p.mu.Unlock()
	waitFor(ctx, &p.wg)
}

// Close stops handing commands to raft and waits until raft has emptied its queue, because raft never answers what is
// still queued at its shutdown. Close must be called only once.
func (p *Proposer) Close(ctx context.Context) {
	close(p.ended)
	select {
	case <-p.gate: // never returned
	case <-ctx.Done():
		return
	}
	// The barrier is answered after everything before it, at the latest when a leader without a majority steps down.
	_ = p.rep.Await(ctx, p.rep.Raft.Barrier(EnqueueTimeout))
}

// Hold keeps new commands from raft until resume is called. It first waits up to most for the commands that raft
// already has, because a queued command is not in the log yet.
func (p *Proposer) Hold(ctx context.Context, most time.Duration) (resume func(), err error) {
	select {
	case <-p.gate:
	case <-p.ended:
		return nil, transport.ErrClosing
	case <-ctx.Done():
		return nil, fmt.Errorf("holding commands back: %w", ctx.Err())
	}
	ctx, cancel := context.WithTimeout(ctx, most)
	defer cancel()
	p.AwaitAnswers(ctx)
	return func() { p.gate <- struct{}{} }, nil
}

// AwaitAnswers waits until raft has answered every command handed to it, or ctx ends.
func (p *Proposer) AwaitAnswers(ctx context.Context) {
	for p.open.Load() > 0 && transport.Pause(ctx, time.Millisecond) {
	}
}

// proposal is one command on its way.
type proposal struct {
	env command.Envelope
	// encoded is the result of env.Encode.
	encoded []byte
	// done is buffered for the one answer.
	done chan answer
}

type answer struct {
	res command.Result
	err error
}

// Apply appends a command to the leader's log and waits until it is applied on this node. encoded is the result of
// env.Encode, or nil. The errors are those of cluster.Node.Propose.
func (p *Proposer) Apply(ctx context.Context, env command.Envelope, encoded []byte) (res command.Result, err error) {
	if p.Observe != nil {
		begin := time.Now()
		defer func() { p.Observe(time.Since(begin), err) }()
	}
	if p.Writable != nil {
		if err := p.Writable(); err != nil {
			return command.Result{}, err
		}
	}
	if encoded == nil {
		if encoded, err = env.Encode(); err != nil {
			return command.Result{}, err
		}
	}
	if err := p.enter(); err != nil {
		return command.Result{}, err
	}
	q := &proposal{env: env, encoded: encoded, done: make(chan answer, 1)}
	p.submit(q)
	select {
	case a := <-q.done:
		return a.res, a.err
	case <-ctx.Done():
	}
	if p.cancel(q) {
		return command.Result{}, fmt.Errorf("%w: queueing a command: %w", watchlist.ErrOverloaded, ctx.Err())
	}
	return command.Result{}, fmt.Errorf("%w: %w", watchlist.ErrOutcomeUnknown, ctx.Err())
}

// propose hands commands to raft, as one log entry if possible, and sends each command its outcome.
func (p *Proposer) propose(list []*proposal) {
	for _, e := range p.enqueue(list) {
		err := e.err
		if e.future != nil {
			if err = e.future.Error(); err != nil {
				err = ClassifyError(err)
			}
			p.open.Add(-1)
		}
		var res command.Result
		if err == nil {
			var ok bool
			if res, ok = e.future.Response().(command.Result); !ok || len(e.list) > 1 && len(res.Items) != len(e.list) {
				// The state machine closed before it applied the command, which is in the log.
				err = fmt.Errorf("%w: the node is shutting down", watchlist.ErrOutcomeUnknown)
			}
		}
		for i, q := range e.list {
			a := answer{res, err}
			if err == nil && len(e.list) > 1 {
				a.res = res.Items[i]
			}
			q.done <- a
			p.leave()
		}
	}
}

// entry is a log entry that raft was given. If err is not nil, none of its commands was proposed.
type entry struct {
	list   []*proposal
	future raft.ApplyFuture
	err    error
}

// enqueue stamps commands and hands them to raft. Calls run one at a time, so stamped times rise in log order.
func (p *Proposer) enqueue(list []*proposal) []entry {
	ctx, cancel := context.WithTimeout(context.Background(), EnqueueTimeout)
	defer cancel()
	select {
	case <-p.gate:
	case <-p.ended:
		return []entry{{list: list, err: transport.ErrClosing}}
	case <-ctx.Done():
		return []entry{{list: list, err: fmt.Errorf("%w: queueing a command: %w", watchlist.ErrOverloaded, ctx.Err())}}
	}
	defer func() { p.gate <- struct{}{} }()
	now, err := p.stamp(ctx)
	select {
	case <-p.ended: // raft may have stopped during a slow stamp
		err = transport.ErrClosing
	default:
	}
	if err != nil {
		return []entry{{list: list, err: err}}
	}
	if len(list) > 1 {
		commands := watchlist.Map(list, func(q *proposal) []byte { return q.encoded })
		sealed, err := fsm.SealGroup(p.key, commands, now)
		return []entry{p.applySealed(list, sealed, err)}
	}
	out := make([]entry, len(list))
	for i, q := range list {
		sealed, err := fsm.SealStamped(p.key, q.env, now)
		out[i] = p.applySealed(list[i:i+1], sealed, err)
	}
	return out
}

func (p *Proposer) applySealed(list []*proposal, sealed []byte, err error) entry {
	if err != nil {
		return entry{list: list, err: err}
	}
	p.open.Add(1)
	return entry{list: list, future: p.rep.Raft.Apply(sealed, EnqueueTimeout)}
}

// stamp returns the time of the next command. The caller holds the token.
func (p *Proposer) stamp(ctx context.Context) (int64, error) {
	if term := p.rep.Raft.CurrentTerm(); term != p.term {
		floor, err := p.rep.Registry.Clock()
		if err != nil {
			return 0, fmt.Errorf("reading the cluster's clock: %w", err)
		}
		if p.OnNewTerm != nil {
			p.OnNewTerm(ctx)
		}
		p.term, p.last = term, max(p.last, floor)
	}
	wall, err := p.wall(p.last)
	if err != nil {
		return 0, err
	}
	if clock.Contradicts(wall, p.last) {
		// The state machine goes by its own time where a stamp is earlier. Repeating that time here would undo a ClockReset on its way.
		p.last, err = p.rep.Registry.Clock()
		return max(wall, 1), err
	}
	p.last = max(p.last, wall)
	return p.last, nil
}

// ClassifyError maps the error of a raft future to an error of cluster.Node.Propose. Unless raft certainly appended
// nothing, the result wraps watchlist.ErrOutcomeUnknown.
func ClassifyError(err error) error {
	var unsynced *disk.SyncError
	switch {
	case errors.As(err, &unsynced):
		// The bytes were written: a restart before they are cleared would find them.
		return fmt.Errorf("%w: %w", watchlist.ErrOutcomeUnknown, err)
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return fmt.Errorf("%w: %w", watchlist.ErrNoLeader, err)
	case errors.Is(err, raft.ErrEnqueueTimeout):
		return fmt.Errorf("%w: %w", watchlist.ErrOverloaded, err)
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		// The leader stores an entry before sending it, and the log has undone the failed write.
		return fmt.Errorf("%w: %w", watchlist.ErrDiskFull, err)
	default:
		// This includes raft.ErrRaftShutdown, which raft also gives to entries that it has committed.
		return fmt.Errorf("%w: %w", watchlist.ErrOutcomeUnknown, err)
	}
}
