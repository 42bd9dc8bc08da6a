package repair

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"runtime/debug"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/internal/wait"
	"vigie/watchlist/command"
)

// The parts of the data that damage is told of, beside disk.PartLog.
const (
	partRegistry = "registry"
	partSnapshot = "snapshot"
)

// RejoinSteps is the way back for a node that can't repair itself.
const RejoinSteps = "take this node out ('vigie cluster remove' on another one), move what its data folder holds elsewhere, since its " +
	"last audit events may be there alone, and join it again; 'vigie fsck' tells more"

// replaceSteps is the way back for an edge post.
const replaceSteps = "If this is an edge post: keep its data folder, which may hold unsent verdicts, run " +
	"'vigie cluster post replace NAME' at its home, and join again with the invitation that it prints."

// firstScrub is how long after the start the first scrub begins, so that it does not
// hold up what the start still has to do, and how long after one that could not mend.
const firstScrub = 5 * time.Minute

// Scrubber reads a node's data back, and replaces what is damaged. Set every exported field and call Init first.
type Scrubber struct {
	Log        *slog.Logger
	Dir        datadir.Layout
	Replica    *replica.Replica
	Blobs      *blob.Store
	Disk       *disk.Monitor
	Quarantine *Quarantine
	// ScrubEvery is that of cluster.Config, and Heartbeat is raft's.
	ScrubEvery, Heartbeat time.Duration
	// Propose and Linearizable are those of cluster.Node.
	Propose      func(context.Context, command.Envelope) (command.Result, error)
	Linearizable func(context.Context) error
	// CompactLog removes everything up to a raft index from the log and the snapshots.
	CompactLog func(ctx context.Context, index uint64) error

	scrubNow chan struct{}
}

// Init prepares the Scrubber.
func (s *Scrubber) Init() { s.scrubNow = make(chan struct{}, 1) }

// Wake asks Run for a scrub now. It never blocks, and may be called from any goroutine.
func (s *Scrubber) Wake() { wait.Wake(s.scrubNow) }

// Run reads everything that the node keeps back once per ScrubEvery, and when
// damage has shown: a flipped bit must be found while the others still hold what
// it spoilt.
func (s *Scrubber) Run(ctx context.Context) {
	// A damaged page of the registry's file can send bbolt anywhere.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	timer := time.NewTimer(min(firstScrub, s.ScrubEvery))
	defer timer.Stop()
	for doubts := s.Replica.Registry.Doubts(); ; {
		select {
		case <-timer.C:
		case <-s.scrubNow:
		case <-doubts:
		case <-ctx.Done():
			return
		}
		begin := time.Now()
		if err := s.Scrub(ctx); err == nil {
			s.Log.Info("everything on the disk was read back",
				"event", "disk_scrub", "took", time.Since(begin).Round(time.Millisecond).String())
		} else if ctx.Err() == nil {
			s.Log.Error("not everything on the disk could be read back", "event", "disk_scrub_failed", "error", err)
		}
		next := s.ScrubEvery
		if doubts = s.Replica.Registry.Doubts(); s.Disk.State() == disk.Corrupt {
			next, doubts = min(firstScrub, next), nil // readers meet what is known
		}
		timer.Reset(next)
		select {
		case <-s.scrubNow: // for what this scrub has found itself
		default:
		}
	}
}

// Scrub reads log, registry, newest snapshot and blobs. What is wrong is told to
// the disk's monitor: the node leaves leadership to others. Blobs are fetched
// again from another node, a snapshot is made anew, also in place of the log; for
// a registry see Quarantine.RebuildRequested.
func (s *Scrubber) Scrub(ctx context.Context) error {
	errs := []error{s.scrubLog(ctx), s.scrubRegistry(ctx), s.scrubSnapshot(ctx)}
	mended, err := s.Blobs.Scrub(ctx)
	if mended > 0 {
		s.Log.Warn("damaged photos were fetched again from another node", "event", "disk_mended", "part", "blobs", "count", mended)
	}
	return errors.Join(append(errs, err)...)
}

func (s *Scrubber) scrubRegistry(ctx context.Context) error {
	err := s.verifyRegistry(ctx)
	if errors.Is(err, registry.ErrCorrupt) {
		// The node key may have been replaced meanwhile, and opens no earlier page. What is
		// damaged still is when it is read anew.
		err = s.verifyRegistry(ctx)
	}
	if errors.Is(err, registry.ErrCorrupt) {
		s.Disk.Damage(partRegistry, "the registry is damaged. The node makes it anew as soon as it hears a leader and has room for a "+
			"second one; it starts again for that")
		err = errors.Join(err, s.askRemake(ctx))
	}
	return err
}

func (s *Scrubber) verifyRegistry(ctx context.Context) (err error) {
	defer func() {
		if v := recover(); v != nil { // bbolt on a damaged page; the value may hold data
			err = fmt.Errorf("reading the registry: %w", registry.ErrCorrupt)
		}
	}()
	return s.Replica.Registry.Verify(ctx)
}

// scrubSnapshot reads the newest snapshot, which the next lagging follower would
// get, and has a damaged one followed by another. That one is made from the
// registry, which is checked while it is written.
func (s *Scrubber) scrubSnapshot(ctx context.Context) error {
	list, err := s.Replica.Snapshots.List()
	if err != nil {
		return err
	}
	bad := s.Replica.VerifySnapshot(ctx)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	damaged := ""
	if len(list) > 0 && bad != nil && !errors.Is(bad, fs.ErrNotExist) { // reaped meanwhile
		damaged = list[0].ID
		s.Disk.Damage(partSnapshot, "the newest snapshot is damaged; the next one replaces it")
		if err := s.snapshotAnew(ctx); err != nil {
			return fmt.Errorf("replacing a damaged snapshot: %w", errors.Join(bad, err))
		}
		if err := s.Replica.VerifySnapshot(ctx); err != nil {
			return err
		}
	}
	s.Disk.Mended(partSnapshot)
	return s.Replica.Snapshots.DropDamaged(damaged)
}

// snapshotAnew has raft write a snapshot, also when nothing came since the last one: then a
// command that changes nothing comes first.
func (s *Scrubber) snapshotAnew(ctx context.Context) error {
	err := s.Replica.TakeSnapshot(ctx)
	if !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return err
	}
	res, err := s.Propose(ctx, command.New(replica.NodeActor, command.LevelPut{Version: 1}))
	if err == nil {
		err = s.Replica.FSM.WaitApplied(ctx, res.Index)
	}
	if err != nil {
		return err
	}
	return s.Replica.TakeSnapshot(ctx)
}

// RejoinAdvice says what to do about an error of Open that means that the node's
// data can't be trusted any more and that it can't repair them, "" for others.
func RejoinAdvice(err error) string {
	if errors.Is(err, datadir.ErrIdentityDamaged) {
		return "Put the file back from a copy, if you have one. " + replaceSteps + " If it is one of several nodes: " + RejoinSteps +
			". If it is the only one: 'vigie restore'."
	}
	if !logDamaged(err) && !errors.Is(err, registry.ErrCorrupt) {
		return ""
	}
	return "Check the disk. If other nodes hold the list: " + RejoinSteps + ". If no other node is left, keep the folder: " +
		"'vigie backup' still saves what a sound registry holds, for 'vigie restore'. " + replaceSteps
}
