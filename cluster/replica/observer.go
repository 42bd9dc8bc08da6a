package replica

import (
	"errors"
	"io"
	"log/slog"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/fsm"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
)

// Observer is told what raft asks of the state machine. Its methods must be safe for concurrent use.
type Observer interface {
	// Applied reports a batch of log entries.
	Applied(entries int, took time.Duration)
	// Frozen reports how long taking a snapshot's view held up log entries.
	Frozen(took time.Duration)
	// Persisted reports an attempt to write a snapshot.
	Persisted(index uint64, bytes int64, took time.Duration, err error)
	// Restored reports that a snapshot was restored.
	Restored()
}

// observedFSM reports the state machine's work to an Observer and to the log.
type observedFSM struct {
	*fsm.FSM
	observer Observer
	log      *slog.Logger
	dir      datadir.Layout
}

var _ raft.BatchingFSM = observedFSM{}

// observed wraps f for raft, if there is an Observer.
func (rc Config) observed(f *fsm.FSM) raft.BatchingFSM {
	if rc.Observer == nil {
		return f
	}
	return observedFSM{f, rc.Observer, rc.Logger, rc.Dir}
}

// Apply implements raft.FSM.
func (w observedFSM) Apply(l *raft.Log) any { return w.ApplyBatch([]*raft.Log{l})[0] }

// ApplyBatch implements raft.BatchingFSM.
func (w observedFSM) ApplyBatch(logs []*raft.Log) []any {
	defer w.quarantineOnPanic()
	begin := time.Now()
	answers := w.FSM.ApplyBatch(logs)
	w.observer.Applied(len(logs), time.Since(begin))
	return answers
}

// quarantineOnPanic quarantines the registry when the state machine panics on a damaged record. Otherwise every later
// start would reach the same command and panic again.
func (w observedFSM) quarantineOnPanic() {
	v := recover()
	if v == nil {
		return
	}
	if err, _ := v.(error); errors.Is(err, registry.ErrCorrupt) {
		if err := w.dir.Quarantine(w.dir.Registry()); err != nil {
			w.log.Error("the damaged registry could not be set aside", "error", err)
		}
	}
	panic(v)
}

// Snapshot implements raft.FSM.
func (w observedFSM) Snapshot() (raft.FSMSnapshot, error) {
	begin := time.Now()
	s, err := w.FSM.Snapshot()
	if err != nil {
		return nil, err // it says what
	}
	w.observer.Frozen(time.Since(begin))
	return observedSnapshot{s, w, w.Applied()}, nil
}

// Restore implements raft.FSM.
func (w observedFSM) Restore(rc io.ReadCloser) error {
	begin := time.Now()
	if err := w.FSM.Restore(rc); err != nil {
		w.log.Error("a snapshot could not be restored", "event", "restore_failed", "error", err)
		return err // it says what
	}
	w.observer.Restored()
	w.log.Info("a snapshot was restored", "event", "restore", "index", w.Applied(),
		"took", time.Since(begin).Round(time.Millisecond).String())
	return nil
}

// observedSnapshot reports how a snapshot was written.
type observedSnapshot struct {
	raft.FSMSnapshot
	of    observedFSM
	index uint64
}

// Persist implements raft.FSMSnapshot.
func (s observedSnapshot) Persist(sink raft.SnapshotSink) error {
	begin := time.Now()
	counted := &countedSink{SnapshotSink: sink}
	err := s.FSMSnapshot.Persist(counted)
	took := time.Since(begin)
	s.of.observer.Persisted(s.index, counted.bytes, took, err)
	if err != nil {
		s.of.log.Error("a snapshot could not be written", "event", "snapshot_failed", "index", s.index, "error", err)
		return err // it says what
	}
	s.of.log.Info("a snapshot was written", "event", "snapshot", "index", s.index, "bytes", counted.bytes,
		"took", took.Round(time.Millisecond).String())
	return nil
}

// countedSink counts what is written to it.
type countedSink struct {
	raft.SnapshotSink
	bytes int64
}

// Write implements io.Writer.
func (c *countedSink) Write(b []byte) (int, error) {
	n, err := c.SnapshotSink.Write(b)
	c.bytes += int64(n)
	return n, err // io.Writer's own
}
