package cluster

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/disk"
	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// A voter without its log has forgotten what it acknowledged: its vote could elect a leader that
// lacks it. So it takes no part in raft until the others have committed a command without it, and
// it holds their state as of that. DESIGN.md, "Repair", has the argument.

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

// beginRepair shuts the gate if the log is set aside; a corrupt disk asks for no votes either.
// It comes before raft starts.
func (n *Node) beginRepair() {
	if n.dir.Quarantined(n.dir.Raft()) {
		n.repairing.Store(true)
		n.disk.Damage(partRepair, repairAdvice)
	}
}

// repair tries until the node has its place in raft again, or ctx ends.
func (n *Node) repair(ctx context.Context) {
	begin := time.Now()
	for wait := n.timing.heartbeat / 4; ; wait = min(2*wait, 10*n.timing.heartbeat) {
		err := n.takeState(ctx)
		if err == nil {
			break
		}
		if errors.Is(err, errAhead) {
			n.disk.Damage(partRepair, errAhead.Error()+": keep a 'vigie backup' of it, then "+rejoin)
			n.log.Error("the raft log can't be repaired", "event", "repair_failed", "error", err)
			return
		}
		n.log.Debug("the raft log is not repaired yet", "error", err)
		if !rpc.Pause(ctx, wait) {
			return
		}
	}
	// If it stays, the next start repairs once more, which harms nobody.
	if err := n.dir.DropQuarantined(n.dir.Raft()); err != nil {
		n.log.Warn("the damaged raft log could not be deleted", "error", err)
	}
	n.repairing.Store(false)
	n.disk.Mended(partRepair)
	n.repaired("the raft log was repaired from the other nodes", disk.PartLog, begin)
}

// repaired tells the operator, who is to look at the disk.
func (n *Node) repaired(text, part string, begin time.Time) {
	n.tel.repairs.Add(1)
	n.log.Warn(text, "event", "repaired", "part", part, "index", n.rep.FSM.Applied(), "took_ms", time.Since(begin).Milliseconds())
}

// takeState has the others commit a command and makes their state as of that, or a later one,
// this node's snapshot. Only what differs from its own list travels.
func (n *Node) takeState(ctx context.Context) error {
	fence, err := n.fence(ctx)
	if err != nil {
		return err
	}
	if at := n.rep.FSM.Applied(); at >= fence {
		return fmt.Errorf("%w: it is at raft index %d, the others at %d", errAhead, at, fence)
	}
	n.least.Store(fence)
	n.receive(ctx)
	if n.rep.Raft.LastIndex() < fence {
		return errors.New("no member has handed its state over")
	}
	return nil
}

// fence gives the raft index of a command that changes nothing, committed now and without this
// node. It hears of no leader, so it asks everybody.
func (n *Node) fence(ctx context.Context) (uint64, error) {
	env := command.New(actorNode, command.ReaderPut{Version: 1})
	encoded, err := env.Encode()
	if err != nil {
		return 0, err
	}
	errs := []error{watchlist.ErrNoLeader}
	for _, m := range n.directory.Others() {
		ctx, cancel := context.WithTimeout(ctx, n.electionWait())
		res, err := n.forward(ctx, m.ID, encoded)
		cancel()
		if err == nil {
			return res.Index, nil
		}
		errs = append(errs, err)
	}
	return 0, errors.Join(errs...)
}
