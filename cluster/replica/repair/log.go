package repair

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/cenkalti/backoff/v5"

	"vigie/cluster/replica"
	"vigie/cluster/store/disk"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// A voter without its log has forgotten what it acknowledged: its vote could elect a leader that
// lacks it. So it takes no part in raft until the others have committed a command without it, and
// it holds their state as of that. cluster/DESIGN.md, "Repair", has the argument.

// partRepair is what the disk's monitor is told of while the log is set aside.
const partRepair = "repair"

// repairAdvice is for the operator of such a node.
const repairAdvice = "the raft log was damaged and is set aside. The node answers from the list that it has, and repairs itself as soon as a majority of the voters works without it. If none can: 'vigie recover' on a sound node, or 'vigie backup' here and 'vigie restore'"

// errAhead: this node has applied more than the others have committed.
var errAhead = errors.New("this node's list is of another history than the cluster's")

// gate lets no connection reach raft while it is shut: no entries, no heartbeats, no requests
// for votes. To the others the node is down.
type gate struct {
	raft.StreamLayer
	shut *atomic.Bool
}

// Accept implements net.Listener.
func (g gate) Accept() (net.Conn, error) {
	for {
		c, err := g.StreamLayer.Accept()
		if err != nil || !g.shut.Load() {
			return c, err // raft's own
		}
		_ = c.Close() // nothing was read or written
	}
}

// repair tries until the node has its place in raft again, or ctx ends.
func (t *Transfers) repair(ctx context.Context) {
	begin := time.Now()
	err := wait.Retry(ctx, t.Heartbeat/4, 10*t.Heartbeat, func() error {
		err := t.takeState(ctx)
		if errors.Is(err, errAhead) {
			t.Disk.Damage(partRepair, errAhead.Error()+": keep a 'vigie backup' of it, then "+RejoinSteps)
			t.Log.Error("the raft log can't be repaired", "event", "repair_failed", "error", err)
			return backoff.Permanent(err)
		}
		if err != nil {
			t.Log.Debug("the raft log is not repaired yet", "error", err)
		}
		return err
	})
	if err != nil {
		return
	}
	t.Quarantine.releaseLog()
	t.Quarantine.reportRepair("the raft log was repaired from the other nodes", disk.PartLog, t.Replica.FSM.Applied(), begin)
}

// takeState has the others commit a command and makes their state as of that, or a later one,
// this node's snapshot. Only what differs from its own list travels.
func (t *Transfers) takeState(ctx context.Context) error {
	fence, err := t.fence(ctx)
	if err != nil {
		return err
	}
	if at := t.Replica.FSM.Applied(); at >= fence {
		return fmt.Errorf("%w: it is at raft index %d, the others at %d", errAhead, at, fence)
	}
	t.least.Store(fence)
	t.receive(ctx)
	if t.Replica.Raft.LastIndex() < fence {
		return errors.New("no member has handed its state over")
	}
	return nil
}

// fence gives the raft index of a command that changes nothing, committed now and without this
// node. It hears of no leader, so it asks everybody.
func (t *Transfers) fence(ctx context.Context) (uint64, error) {
	env := command.New(replica.NodeActor, command.LevelPut{Version: 1})
	encoded, err := env.Encode()
	if err != nil {
		return 0, err
	}
	errs := []error{watchlist.ErrNoLeader}
	for _, m := range t.Others() {
		ctx, cancel := context.WithTimeout(ctx, t.ElectionWait)
		res, err := t.Forward(ctx, m.ID, encoded)
		cancel()
		if err == nil {
			return res.Index, nil
		}
		errs = append(errs, err)
	}
	return 0, errors.Join(errs...)
}
