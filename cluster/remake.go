package cluster

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"time"

	"vigie/cluster/disk"
	"vigie/cluster/internal/rpc"
)

// Remake is closed when the node has found its registry damaged and can make it anew. Call
// Shutdown then, which sets it aside, and Open with new indexes. Until then the node answers
// with what verifies.
func (n *Node) Remake() <-chan struct{} { return n.remake }

// askRemake closes Remake unless the node would not come back at once: it needs a leader, to
// know how much of its log counts, and room for a second registry.
func (n *Node) askRemake(ctx context.Context) error {
	if n.dir.Quarantined(n.dir.Registry()) {
		return errors.New("an earlier damaged registry could not be deleted")
	}
	info, err := os.Stat(n.dir.Registry())
	if err != nil {
		return fmt.Errorf("looking at the registry: %w", err)
	}
	if free, err := n.disk.Free(); err != nil || free < info.Size()+n.disk.Limits().Low {
		return errors.Join(errors.New("there is no room for a second registry"), err)
	}
	if !n.rep.HasOtherVoter() {
		if err := errors.Join(n.rep.Log.Verify(ctx), n.rep.VerifySnapshot(ctx)); err != nil {
			return err
		}
	}
	if err := n.Linearizable(ctx); err != nil {
		return err
	}
	n.remakeOnce.Do(func() { close(n.remake) })
	return nil
}

// leaveRegistry sets the registry aside at the stop, if Remake has asked for that.
func (n *Node) leaveRegistry() error {
	select {
	case <-n.remake:
		return n.dir.Quarantine(n.dir.Registry())
	default:
		return nil
	}
}

// awaitRegistry ends a start that makes the registry anew. That begins at the last snapshot,
// where withdrawn entries are in force and closed accounts open: nobody is answered before it
// holds all that is committed.
func (n *Node) awaitRegistry(ctx context.Context) error {
	if !n.dir.Quarantined(n.dir.Registry()) {
		return nil
	}
	begin := time.Now()
	for told := begin; ; {
		err := n.Linearizable(ctx)
		if err == nil {
			break
		}
		if time.Since(told) > 10*time.Second {
			told = time.Now()
			n.log.Error("the registry is being made anew; nobody is answered until a leader has confirmed it", "event", "repair_waits", "index",
				n.rep.FSM.Applied(), "error", err)
		}
		if !rpc.Pause(ctx, n.timing.heartbeat/4) {
			return fmt.Errorf("making the registry anew: %w", errors.Join(ctx.Err(), err))
		}
	}
	if err := n.dir.DropQuarantined(n.dir.Registry()); err != nil {
		n.log.Warn("the damaged registry could not be deleted", "error", err)
	}
	n.repaired("the registry was made anew", partRegistry, begin)
	return nil
}

// scrubLog reads the raft log back, and has a snapshot take the place of a damaged one. That is
// made from the registry, which is checked while it is written.
func (n *Node) scrubLog(ctx context.Context) error {
	err := n.rep.Log.Verify(ctx) // it tells the monitor itself
	if errors.Is(err, disk.ErrCorrupt) {
		begin := time.Now()
		if err = n.snapshotAnew(ctx); err == nil {
			err = n.retention.CompactLog(ctx, math.MaxUint64)
		}
		if err == nil {
			err = n.rep.Log.Verify(ctx)
		}
		if err == nil {
			n.repaired("a snapshot has taken the place of the damaged raft log", disk.PartLog, begin)
		}
	}
	if err != nil {
		return fmt.Errorf("reading the raft log back: %w", err)
	}
	n.disk.Mended(disk.PartLog)
	return nil
}
