package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// indexRequest asks the leader for the index of the last command committed.
type indexRequest struct {
	// Recent is content with what the leader confirmed a moment ago; otherwise it
	// confirms after the request came.
	Recent bool `cbor:"1,keyasint,omitempty"`
}

// indexReply answers it.
type indexReply struct {
	Index uint64 `cbor:"1,keyasint"`
	// AgeMicros is how long before the answer a recent confirmation began.
	AgeMicros int64 `cbor:"2,keyasint,omitempty"`
}

// Consensus is how a request writes and reads through a Node, whose methods say what they do. Tests wrap it to cut the link, to fill the
// disk, or to let another write come between.
type Consensus interface {
	Propose(ctx context.Context, env command.Envelope) (command.Result, error)
	WaitIndex(ctx context.Context, index uint64) error
	Linearizable(ctx context.Context) error
	Stamp() watchlist.ListStamp
}

// WaitIndex returns once this node's registry and every derived index hold the
// command at a raft index, such as the one in a Result: reading your own writes
// on any node. Otherwise it returns ctx's error.
func (n *Node) WaitIndex(ctx context.Context, index uint64) error {
	return n.Replica.FSM.WaitApplied(ctx, index)
}

// Linearizable returns once this node holds everything that was committed
// before the call, on whichever node: reads that follow are linearizable. It
// costs the leader one question to a majority; leases are not relied upon, since
// a paused process can outlive its lease. The error wraps watchlist.ErrNoLeader
// when there is no leader with a quorum, and watchlist.ErrDiverged when this node's
// state is known to be wrong.
func (n *Node) Linearizable(ctx context.Context) error {
	if n.diverged() {
		return fmt.Errorf("linearizable read: %w", watchlist.ErrDiverged)
	}
	deadline := time.Now().Add(n.ElectionWait())
	pauses := wait.Doubling(10*time.Millisecond, 200*time.Millisecond)
	for {
		moved := n.moved.next()
		index, err := n.readIndex(ctx)
		if err == nil {
			return n.WaitIndex(ctx, index)
		}
		if ctx.Err() != nil || time.Now().After(deadline) || !errors.Is(err, watchlist.ErrNoLeader) {
			return fmt.Errorf("linearizable read: %w", err)
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("linearizable read: %w", errors.Join(err, ctx.Err()))
		case <-n.stopping:
			return fmt.Errorf("linearizable read: %w", transport.ErrClosing)
		case <-moved:
			pauses.Reset()
		case <-time.After(pauses.NextBackOff()):
		}
	}
}

// readIndex asks the leader of the moment.
func (n *Node) readIndex(ctx context.Context) (uint64, error) {
	if n.Leads() {
		c, err := n.confirmation(ctx)
		if errors.Is(err, transport.ErrNotLeader) {
			err = watchlist.ErrNoLeader
		}
		return c.index, err
	}
	leader := n.Replica.Leader()
	if leader == "" || leader == n.Identity.Node {
		return 0, watchlist.ErrNoLeader
	}
	return n.askIndex(ctx, leader, indexRequest{})
}

// askIndex asks the leader, and notes how current that makes this node's list:
// what the leader confirmed some time before its answer, it confirmed at most
// that time before the question. How long the answer took does not matter.
func (n *Node) askIndex(ctx context.Context, leader watchlist.NodeID, in indexRequest) (uint64, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*n.timing.election+n.timing.heartbeat)
	defer cancel()
	begin, offset := n.Config.uptime(), n.fresh.ahead()
	var out indexReply
	if err := n.post(ctx, leader, pathIndex, in, &out); err != nil {
		if errors.Is(err, transport.ErrRefused) {
			return 0, err
		}
		return 0, fmt.Errorf("%w: %w", watchlist.ErrNoLeader, err)
	}
	n.fresh.confirmed(confirmation{index: out.Index, at: begin - time.Duration(out.AgeMicros)*time.Microsecond, offset: offset})
	return out.Index, nil
}

// settleTerm makes sure that an entry of this term is committed: before that, a
// new leader's commit index may lie behind what its predecessor acknowledged.
func (n *Node) settleTerm(ctx context.Context, term uint64) error {
	if n.barrier.Load() == term {
		return nil
	}
	if err := n.Replica.Await(ctx, n.Replica.Raft.Barrier(replica.EnqueueTimeout)); err != nil {
		return fmt.Errorf("%w: %w", watchlist.ErrNoLeader, err)
	}
	if n.Replica.Raft.CurrentTerm() != term {
		return watchlist.ErrNoLeader
	}
	n.barrier.Store(term)
	return nil
}

// serveIndex is the leader's half of readIndex.
func (n *Node) serveIndex(ctx context.Context, in indexRequest) (indexReply, error) {
	if !n.Leads() {
		return indexReply{}, transport.ErrNotLeader
	}
	if !in.Recent {
		c, err := n.confirmation(ctx)
		return indexReply{Index: c.index}, err
	}
	c, err := n.recent(ctx)
	age := n.Config.uptime() - c.at
	return indexReply{Index: c.index, AgeMicros: age.Microseconds() + 1}, err
}
