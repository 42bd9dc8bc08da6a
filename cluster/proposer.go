package cluster

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/disk"
	"vigie/cluster/fsm"
	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// proposer is the leader's half of a proposal: it stamps, seals and hands
// commands to raft.
type proposer struct {
	rep *replica
	key fsm.Sealer
	// wall gives the time to stamp after a stamped one, or refuses.
	wall func(last int64) (int64, error)
	// newTerm, when not nil, runs before the first stamp of a term.
	newTerm func(context.Context)
	// writable, when not nil, refuses what the disk can't take.
	writable func() error
	// watch, when not nil, is told how long a proposal took and how it ended.
	watch func(time.Duration, error)
	gate  chan struct{} // holds one token: the right to stamp and enqueue
	open  atomic.Int64  // entries that raft has and has not answered
	ended chan struct{} // closed when nothing is handed to raft any more
	last  int64         // last stamped time; with the token only
	term  uint64        // the term that last belongs to
	// grouping: every member reads groups of commands.
	grouping atomic.Bool

	slots  chan struct{} // one per proposal under way
	mu     sync.Mutex
	shut   bool
	gather gathering // guarded by mu
	wg     sync.WaitGroup
}

func newProposer(r *replica, key fsm.Sealer, wall func(int64) (int64, error)) *proposer {
	p := &proposer{rep: r, key: key, wall: wall, gate: make(chan struct{}, 1), ended: make(chan struct{}), slots: make(chan struct{}, maxInFlight)}
	p.gate <- struct{}{}
	return p
}

// enter counts a proposal in.
func (p *proposer) enter() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.shut {
		return rpc.ErrClosing
	}
	select {
	case p.slots <- struct{}{}:
	default:
		return watchlist.ErrOverloaded
	}
	p.wg.Add(1)
	return nil
}

func (p *proposer) leave() {
	<-p.slots
	p.wg.Done()
}

// drain refuses new proposals and waits for those under way.
func (p *proposer) drain(ctx context.Context) {
	p.mu.Lock()
	p.shut = true
	p.mu.Unlock()
	done := make(chan struct{})
	go func() {
		p.wg.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
	}
}

// end has nothing handed to raft any more, and waits until raft has looked at what it was
// handed: it never answers what is still in its queue when it is told to shut down. It is
// called once.
func (p *proposer) end(ctx context.Context, await func(context.Context, raft.Future) error) {
	close(p.ended)
	select {
	case <-p.gate: // for good
	case <-ctx.Done():
		return
	}
	// The queue is in order. Without a majority, raft answers when it steps down.
	_ = await(ctx, p.rep.raft.Barrier(enqueueTimeout))
}

// hold keeps commands from raft until resume is called, and waits for those that it has, at most
// as long as given: what is in its queue is in no log yet.
func (p *proposer) hold(ctx context.Context, most time.Duration) (resume func(), err error) {
	select {
	case <-p.gate:
	case <-p.ended:
		return nil, rpc.ErrClosing
	case <-ctx.Done():
		return nil, fmt.Errorf("holding commands back: %w", ctx.Err())
	}
	ctx, cancel := context.WithTimeout(ctx, most)
	defer cancel()
	p.answered(ctx)
	return func() { p.gate <- struct{}{} }, nil
}

// answered waits until raft has answered all that it was handed, or ctx ends.
func (p *proposer) answered(ctx context.Context) {
	for p.open.Load() > 0 && pause(ctx, time.Millisecond) {
	}
}

// proposal is one command on its way.
type proposal struct {
	env command.Envelope
	// encoded are the bytes of env.Encode.
	encoded []byte
	// done has room for the answer.
	done chan answer
}

type answer struct {
	res command.Result
	err error
}

// apply puts a command in this node's log as the leader and waits until it is applied
// here. encoded are the bytes of env.Encode, nil when nobody has encoded it. See Propose
// for the errors.
func (p *proposer) apply(ctx context.Context, env command.Envelope, encoded []byte) (res command.Result, err error) {
	if p.watch != nil {
		begin := time.Now()
		defer func() { p.watch(time.Since(begin), err) }()
	}
	if p.writable != nil {
		if err := p.writable(); err != nil {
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
	if p.takeBack(q) {
		return command.Result{}, fmt.Errorf("%w: queueing a command: %w", watchlist.ErrOverloaded, ctx.Err())
	}
	return command.Result{}, fmt.Errorf("%w: %w", watchlist.ErrOutcomeUnknown, ctx.Err())
}

// propose stamps commands and hands them to raft, as one entry of the log where that may
// be, waits until they are applied, and tells each its outcome.
func (p *proposer) propose(list []*proposal) {
	for _, e := range p.enqueue(list) {
		err := e.err
		if e.future != nil {
			if err = e.future.Error(); err != nil {
				err = classify(err)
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

// entry is what raft was given, or why not: then nothing of it was proposed.
type entry struct {
	list   []*proposal
	future raft.ApplyFuture
	err    error
}

// enqueue stamps commands and hands them to raft, one call at a time, so that stamped
// times rise in the order of the log.
func (p *proposer) enqueue(list []*proposal) []entry {
	ctx, cancel := context.WithTimeout(context.Background(), enqueueTimeout)
	defer cancel()
	select {
	case <-p.gate:
	case <-p.ended:
		return []entry{{list: list, err: rpc.ErrClosing}}
	case <-ctx.Done():
		return []entry{{list: list, err: fmt.Errorf("%w: queueing a command: %w", watchlist.ErrOverloaded, ctx.Err())}}
	}
	defer func() { p.gate <- struct{}{} }()
	now, err := p.stamp(ctx)
	select {
	case <-p.ended: // it may have taken long, and raft may be gone
		err = rpc.ErrClosing
	default:
	}
	if err != nil {
		return []entry{{list: list, err: err}}
	}
	if len(list) > 1 && p.mayGroup() {
		commands := make([][]byte, len(list))
		for i, q := range list {
			commands[i] = q.encoded
		}
		sealed, err := fsm.SealGroup(p.key, commands, now)
		return []entry{p.hand(list, sealed, err)}
	}
	out := make([]entry, len(list))
	for i, q := range list {
		sealed, err := fsm.SealStamped(p.key, q.env, now)
		out[i] = p.hand(list[i:i+1], sealed, err)
	}
	return out
}

func (p *proposer) hand(list []*proposal, sealed []byte, err error) entry {
	if err != nil {
		return entry{list: list, err: err}
	}
	p.open.Add(1)
	return entry{list: list, future: p.rep.raft.Apply(sealed, enqueueTimeout)}
}

// stamp gives the time of the next command. It wants the token.
func (p *proposer) stamp(ctx context.Context) (int64, error) {
	if term := p.rep.raft.CurrentTerm(); term != p.term {
		floor, err := p.rep.reg.Clock()
		if err != nil {
			return 0, fmt.Errorf("reading the cluster's clock: %w", err)
		}
		if p.newTerm != nil {
			p.newTerm(ctx)
		}
		p.term, p.last = term, max(p.last, floor)
	}
	wall, err := p.wall(p.last)
	if err != nil {
		return 0, err
	}
	p.last = max(p.last, wall)
	return p.last, nil
}

// mayGroup reports whether every member reads groups of commands. The reader version
// never falls.
func (p *proposer) mayGroup() bool {
	if p.grouping.Load() {
		return true
	}
	inForce, err := p.rep.reg.Reader()
	ok := err == nil && inForce >= command.GroupReader
	p.grouping.Store(ok)
	return ok
}

// classify turns raft's error of a proposal into one of Propose's. Raft refuses
// the first group before it appends anything; the rest is in doubt.
func classify(err error) error {
	var unsynced *disk.SyncError
	switch {
	case errors.As(err, &unsynced):
		// The bytes were written: a restart before they are cleared would find them.
		return fmt.Errorf("%w: %w", watchlist.ErrOutcomeUnknown, err)
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrLeadershipTransferInProgress),
		errors.Is(err, raft.ErrRaftShutdown):
		return fmt.Errorf("%w: %w", watchlist.ErrNoLeader, err)
	case errors.Is(err, raft.ErrEnqueueTimeout):
		return fmt.Errorf("%w: %w", watchlist.ErrOverloaded, err)
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		// The leader stores an entry before it sends it; the log took it back.
		return fmt.Errorf("%w: %w", watchlist.ErrDiskFull, err)
	default:
		return fmt.Errorf("%w: %w", watchlist.ErrOutcomeUnknown, err)
	}
}
