package cluster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"runtime/debug"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/disk"
	"vigie/cluster/registry"
	"vigie/watchlist/command"
)

// The parts of the data that damage is told of, beside disk.PartLog.
const (
	partRegistry = "registry"
	partSnapshot = "snapshot"
)

// rejoin is the way back for a node that can't repair itself.
const rejoin = "take this node out ('vigie cluster remove' on another one), move what its data folder holds elsewhere, since its audit log is there alone, and join it again; 'vigie fsck' tells more"

// firstScrub is how long after the start the first scrub begins, so that it does not
// hold up what the start still has to do, and how long after one that could not mend.
const firstScrub = 5 * time.Minute

// scrubLoop reads everything that the node keeps back once per Config.ScrubEvery, and when
// damage has shown: a flipped bit must be found while the others still hold what
// it spoilt.
func (n *Node) scrubLoop(ctx context.Context) {
	// A damaged page of the registry's file can send bbolt anywhere.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	wait := time.NewTimer(min(firstScrub, n.cfg.ScrubEvery))
	defer wait.Stop()
	for doubts := n.rep.Registry.Doubts(); ; {
		select {
		case <-wait.C:
		case <-n.scrubNow:
		case <-doubts:
		case <-ctx.Done():
			return
		}
		begin := time.Now()
		if err := n.scrub(ctx); err == nil {
			n.log.Info("everything on the disk was read back", "event", "disk_scrub", "took", time.Since(begin).Round(time.Millisecond).String())
		} else if ctx.Err() == nil {
			n.log.Error("not everything on the disk could be read back", "event", "disk_scrub_failed", "error", err)
		}
		next := n.cfg.ScrubEvery
		if doubts = n.rep.Registry.Doubts(); n.disk.State() == disk.Corrupt {
			next, doubts = min(firstScrub, next), nil // readers meet what is known
		}
		wait.Reset(next)
		select {
		case <-n.scrubNow: // for what this scrub has found itself
		default:
		}
	}
}

// scrub reads log, registry, newest snapshot and blobs. What is wrong is told to
// the disk's monitor: the node leaves leadership to others. Blobs are fetched
// again from another node, a snapshot is made anew, also in place of the log; for
// a registry see Remake.
func (n *Node) scrub(ctx context.Context) error {
	errs := []error{n.scrubLog(ctx), n.scrubRegistry(ctx), n.scrubSnapshot(ctx)}
	mended, err := n.blobs.Scrub(ctx)
	if mended > 0 {
		n.log.Warn("damaged photos were fetched again from another node", "event", "disk_mended", "part", "blobs", "count", mended)
	}
	return errors.Join(append(errs, err)...)
}

func (n *Node) scrubRegistry(ctx context.Context) error {
	err := n.verifyRegistry(ctx)
	if errors.Is(err, registry.ErrCorrupt) {
		// The node key may have been replaced meanwhile, and opens no earlier page. What is
		// damaged still is when it is read anew.
		err = n.verifyRegistry(ctx)
	}
	if errors.Is(err, registry.ErrCorrupt) {
		n.disk.Damage(partRegistry, "the registry is damaged. The node makes it anew as soon as it hears a leader and has room for a second one; it starts again for that")
		err = errors.Join(err, n.askRemake(ctx))
	}
	return err
}

func (n *Node) verifyRegistry(ctx context.Context) (err error) {
	defer func() {
		if v := recover(); v != nil { // bbolt on a damaged page; the value may hold data
			err = fmt.Errorf("reading the registry: %w", registry.ErrCorrupt)
		}
	}()
	return n.rep.Registry.Verify(ctx)
}

// scrubSnapshot reads the newest snapshot, which the next lagging follower would
// get, and has a damaged one followed by another. That one is made from the
// registry, which is checked while it is written.
func (n *Node) scrubSnapshot(ctx context.Context) error {
	list, err := n.rep.Snapshots.List()
	if err != nil {
		return err
	}
	bad := n.rep.VerifySnapshot(ctx)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	damaged := ""
	if len(list) > 0 && bad != nil && !errors.Is(bad, fs.ErrNotExist) { // reaped meanwhile
		damaged = list[0].ID
		n.disk.Damage(partSnapshot, "the newest snapshot is damaged; the next one replaces it")
		if err := n.snapshotAnew(ctx); err != nil {
			return fmt.Errorf("replacing a damaged snapshot: %w", errors.Join(bad, err))
		}
		if err := n.rep.VerifySnapshot(ctx); err != nil {
			return err
		}
	}
	n.disk.Mended(partSnapshot)
	return n.rep.Snapshots.DropDamaged(damaged)
}

// snapshotAnew has raft write a snapshot, also when nothing came since the last one: then a
// command that changes nothing comes first.
func (n *Node) snapshotAnew(ctx context.Context) error {
	err := n.rep.TakeSnapshot(ctx)
	if !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return err
	}
	res, err := n.Propose(ctx, command.New(actorNode, command.ReaderPut{Version: 1}))
	if err == nil {
		err = n.WaitIndex(ctx, res.Index)
	}
	if err != nil {
		return err
	}
	return n.rep.TakeSnapshot(ctx)
}

// RejoinAdvice says what to do about an error of Open that means that the node's
// data can't be trusted any more and that it can't repair them, "" for others.
func RejoinAdvice(err error) string {
	if !logDamaged(err) && !errors.Is(err, registry.ErrCorrupt) {
		return ""
	}
	return "Check the disk. If other nodes hold the list: " + rejoin + ". If no other node is left, keep the folder: 'vigie backup' still saves what a sound registry holds, for 'vigie restore'."
}
