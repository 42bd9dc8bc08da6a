package fsm

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
	"vigie/internal/wrap"
)

// Snapshot takes a view of the registry; its cost does not depend on the size.
func (f *FSM) Snapshot() (raft.FSMSnapshot, error) {
	if f.isClosed() {
		return nil, ErrClosed
	}
	v, err := f.reg.View()
	if err != nil {
		return nil, fmt.Errorf("snapshot: %w", err)
	}
	return &heldSnapshot{view: v, sealer: f.sealer, log: f.log, waiting: &f.waiting}, nil
}

// Hurry lets snapshots be written without rests, at low priority still, until the
// function that it returns is called: somebody waits for one. Safe for concurrent
// use.
func (f *FSM) Hurry() (done func()) {
	f.waiting.Add(1)
	return func() { f.waiting.Add(-1) }
}

// heldSnapshot is the state at one raft index. Raft writes it out beside Apply.
type heldSnapshot struct {
	view   *registry.View
	sealer registry.Sealer
	log    *slog.Logger
	// waiting counts those who wait for a snapshot.
	waiting *atomic.Int32
}

// Persist writes the state to sink and closes it, or cancels it on an error. It
// leaves the processor to searches: see snapshot.Pacer.
func (z *heldSnapshot) Persist(sink raft.SnapshotSink) error {
	pace := snapshot.NewPacer(z.waiting)
	write := func() error { return writeSnapshot(sink, z.sealer, z.view, pace.Step) }
	if err := snapshot.AtLowPriority(write); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return wrap.Error(sink.Close(), "snapshot")
}

// Release lets the view go.
func (z *heldSnapshot) Release() {
	if err := z.view.Close(); err != nil {
		z.log.Error("release snapshot", "error", err)
	}
}

// WriteSnapshot writes a view of a registry as a snapshot.
func WriteSnapshot(w io.Writer, s registry.Sealer, v *registry.View) error {
	return writeSnapshot(w, s, v, func() {})
}

// writeSnapshot calls step before each record.
func writeSnapshot(w io.Writer, s registry.Sealer, v *registry.View, step func()) error {
	sw, err := snapshot.NewWriter(w, s, v.State())
	if err != nil {
		return err
	}
	for r, err := range v.Records() {
		step()
		if err != nil {
			return err
		}
		if err := sw.Add(r); err != nil {
			return err
		}
	}
	return sw.Close()
}

// Restore puts the state of a snapshot in place of the present one and rebuilds
// the indexes. A snapshot that is not whole and unchanged, or older than the
// present state, is refused and the present state stays. Readers are served all the time. It closes rc.
func (f *FSM) Restore(rc io.ReadCloser) (err error) {
	defer func() { err = errors.Join(err, rc.Close()) }()
	f.turn.Lock()
	defer f.turn.Unlock()
	if f.isClosed() {
		return ErrClosed
	}
	r, err := snapshot.NewReader(rc, f.sealer)
	if err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	if at, _, _ := f.reg.Position(); r.State().Index < at && !planted.Alive(planted.Rollback) {
		return fmt.Errorf("restore: a snapshot of raft index %d, applied is %d: %w", r.State().Index, at, ErrOlder)
	}
	// First: no hash of the old state may be taken for one of the new.
	f.history.reset()
	err = f.replace(r)
	index, _, hash := f.reg.Position()
	if err != nil {
		if now := f.progress.get(); index != now.index || hash != now.hash {
			panic(fmt.Errorf("state machine: the restored state may not be durable: %w", err))
		}
		return fmt.Errorf("restore: %w", err)
	}
	f.replaying = false
	// The registry is the new one: going on with indexes of the old would answer
	// wrongly.
	fill := f.rebuildIndexes
	if f.built() {
		fill = f.restored
	}
	if err := f.adopt(fill); err != nil {
		f.log.Error("restored state cannot be used, stopping", "index", index, "error", err)
		panic(fmt.Errorf("state machine: restored state at raft index %d: %w", index, err))
	}
	f.log.Info("state restored from a snapshot", "index", index, "entries", f.reg.Count())
	return nil
}

// Expect tells of a state that was made into a registry while it was fetched. The next
// Restore takes it over if it is the snapshot's, and need not read that. What was told of
// before and not taken over is dropped; so call it with nil in the end.
func (f *FSM) Expect(next *registry.Successor) {
	if old := f.expected.Swap(next); old != nil {
		if err := old.Drop(); err != nil {
			f.log.Warn("a registry that is not needed can't be removed", "error", err)
		}
	}
}

// replace puts a snapshot's records in place of the registry's.
func (f *FSM) replace(r *snapshot.Reader) error {
	if next := f.expected.Load(); next != nil && next.State() == r.State() && f.expected.CompareAndSwap(next, nil) {
		return f.reg.Adopt(next)
	}
	return f.reg.Replace(func(add func(registry.Record) error) (registry.State, error) {
		for {
			rec, err := r.Next()
			if errors.Is(err, io.EOF) {
				return planted.Restored(r.State(), f.reg, add)
			}
			if err != nil {
				return registry.State{}, err
			}
			if err := add(rec); err != nil {
				return registry.State{}, err
			}
		}
	})
}
