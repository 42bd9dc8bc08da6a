package cluster

import (
	"context"
	"errors"
	"runtime/debug"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
)

// Shutdown stops the node: leadership is handed over first, proposals under way
// are waited for as long as ctx allows, then everything is closed in the
// opposite order of Open. It may be called more than once.
func (n *Node) Shutdown(ctx context.Context) error {
	n.stopOnce.Do(func() {
		if n.Replica.Raft.State() == raft.Leader && n.Replica.HasOtherVoter() {
			// One try: without a successor the others elect one anyway.
			if err := n.handOver(ctx, "", nil); err != nil {
				n.Log.Warn("leadership could not be handed over", "error", err)
			} else {
				// The others first hear of the successor. What they still forward is then refused in words, and not by a dead
				// connection, which would leave the outcome in doubt.
				transport.Pause(ctx, n.timing.heartbeat/2)
			}
		}
		n.Proposer.Drain(ctx)
		n.fresh.save(n.Config.Now())
		_ = n.Clock.Save()
		n.stopErr = n.close()
	})
	return n.stopErr
}

// close stops what was started, in the opposite order. Fields that were not
// reached are nil.
func (n *Node) close() error {
	n.cancel()
	n.wg.Wait()
	var errs []error
	if n.metrics != nil {
		n.Config.Registerer.Unregister(n.metrics)
	}
	if n.Blobs != nil {
		n.Blobs.Close() // its transfers end; local reads go on
	}
	if n.Replica != nil && n.Replica.Raft != nil {
		if n.Proposer != nil {
			ctx, cancel := context.WithTimeout(context.Background(), 2*n.timing.election)
			n.Proposer.Close(ctx)
			cancel()
		}
		n.Replica.FSM.Close()
		n.settle()
		n.Replica.Log.Release()
		n.settle()                                             // raft may have waited for the disk until now
		errs = append(errs, n.Replica.Raft.Shutdown().Error()) // raft answers its callers
	}
	if n.Net != nil {
		errs = append(errs, n.Net.Close()) // waits for handlers
	}
	if n.transfers != nil {
		n.transfers.Close()
	}
	errs = append(errs, n.services.Close())
	if n.Replica != nil {
		errs = append(errs, n.Replica.Stop(), n.quarantine.Close())
	}
	if n.Disk != nil {
		n.Disk.Close()
	}
	if n.unlock != nil {
		errs = append(errs, n.unlock())
	}
	return errors.Join(errs...)
}

// settle refuses new requests to raft, and waits until those under way are answered, at most as
// long as a heartbeat may take: what a leader without a quorum has taken off the queue is
// answered when raft shuts down. What is committed and waits for the state machine then is
// not, whoever leads.
func (n *Node) settle() {
	ctx, cancel := context.WithTimeout(context.Background(), n.timing.heartbeat)
	defer cancel()
	if n.Proposer != nil {
		n.Proposer.AwaitAnswers(ctx)
	}
	n.Replica.DrainAwaits(ctx)
}

// RunInBackground runs f until life ends, which Shutdown does. If it panics it is
// started again after a pause: one loop must not take the node down, nor stop
// for good.
func (n *Node) RunInBackground(life context.Context, name string, f func(context.Context)) {
	n.wg.Go(func() {
		for life.Err() == nil {
			if n.survive(life, name, f) {
				return
			}
			transport.Pause(life, time.Second)
		}
	})
}

// survive reports whether f ended by itself.
func (n *Node) survive(life context.Context, name string, f func(context.Context)) (ended bool) {
	defer func() {
		if v := recover(); v != nil {
			n.Log.Error("background work panicked", "part", name, "stack", string(debug.Stack()))
		}
	}()
	f(life)
	return true
}
