package replica

import (
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"vigie/cluster/seam"
	"vigie/internal/wrap"
)

// LogStore is the log as raft sees it, with a fix for installed snapshots. Raft empties the log after an install but
// remembers the old last index. If the log reached past the snapshot, raft would then refuse every entry until the
// next snapshot or restart.
type LogStore struct {
	*raft.LogCache
	// base is a placeholder for the last entry of the snapshot that was installed last, or was newest at the start. The
	// base is committed, whereas the entry on disk at the same index may have been replaced.
	base atomic.Pointer[raft.Log]
	// resetting is true while Transport.resetLogEnd runs.
	resetting atomic.Bool
	// bytes counts the commands that were stored since the start, and those after the snapshot that raft read while isStarting.
	bytes      atomic.Int64
	isStarting atomic.Bool
}

func newLogStore(store raft.LogStore) (*LogStore, error) {
	cached, err := raft.NewLogCache(logCache, store)
	if err != nil {
		return nil, fmt.Errorf("caching the raft log: %w", err)
	}
	return &LogStore{LogCache: cached}, nil
}

// setBase records the last entry of a snapshot that this node has adopted.
func (l *LogStore) setBase(index, term uint64) {
	l.base.Store(placeholder(index, term))
}

// placeholderMark identifies a placeholder. The extension of a real entry is a checksum or empty.
const placeholderMark = "stand-in"

// placeholder has the index and the term of an entry, but not its content.
func placeholder(index, term uint64) *raft.Log {
	return &raft.Log{Index: index, Term: term, Type: raft.LogNoop, Extensions: []byte(placeholderMark)}
}

var errPlaceholder = errors.New("an entry left the raft log while it was read for a follower")

// checkSendable refuses a batch with a placeholder, which a follower would store in place of a write. Such a batch
// arises when the log is compacted while raft reads it. On the next try raft misses the previous entry and offers the
// snapshot.
func checkSendable(req *raft.AppendEntriesRequest) error {
	for _, e := range req.Entries {
		if string(e.Extensions) == placeholderMark {
			return fmt.Errorf("%w: index %d", errPlaceholder, e.Index)
		}
	}
	return nil
}

// GetLog implements raft.LogStore. If the log lacks the base entry, GetLog returns the placeholder, so that raft can
// compare its index and term with a leader's.
func (l *LogStore) GetLog(index uint64, out *raft.Log) error {
	b := l.base.Load()
	if b == nil || b.Index != index || index < 2 {
		err := l.LogCache.GetLog(index, out)
		if l.isStarting.Load() {
			l.bytes.Add(int64(len(out.Data)))
		}
		return err // raft compares it
	}
	if l.resetting.Load() {
		*out = *placeholder(index, 0) // term 0 conflicts with every entry
		return nil
	}
	if err := l.LogCache.GetLog(index, out); err == nil && out.Term == b.Term {
		return nil
	}
	*out = *b
	return nil
}

// DeleteRange implements raft.LogStore.
func (l *LogStore) DeleteRange(from, to uint64) error {
	if b := l.base.Load(); l.resetting.Load() && b.Index == from {
		return nil // the log is already empty
	}
	return l.LogCache.DeleteRange(from, to) // raft's own
}

// StoreLog implements raft.LogStore.
func (l *LogStore) StoreLog(e *raft.Log) error { return l.StoreLogs([]*raft.Log{e}) }

// StoreLogs implements raft.LogStore.
func (l *LogStore) StoreLogs(e []*raft.Log) error {
	if b := l.base.Load(); l.resetting.Load() && len(e) == 1 && e[0].Index == b.Index {
		return nil // the snapshot already holds the entry
	}
	for _, entry := range e {
		l.bytes.Add(int64(len(entry.Data)))
	}
	return l.LogCache.StoreLogs(e) // raft's own
}

// holds reports whether this node has everything up to a committed entry. Two logs that agree on an entry agree on all
// earlier entries.
func (l *LogStore) holds(index, term uint64) bool {
	var e raft.Log
	return l.GetLog(index, &e) == nil && e.Term == term
}

// resetEndRequest builds the request that makes raft forget the last index from before the base was installed. Raft
// lowers its last index only when a leader's entries replace others, so the request offers the base entry in the name
// of the leader that sent from.
func (l *LogStore) resetEndRequest(from *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	e := *l.base.Load()
	return &raft.AppendEntriesRequest{RPCHeader: from.RPCHeader, Term: from.Term, Entries: []*raft.Log{&e}}
}

// dropReplaced empties a log that contradicts the newest snapshot. That happens when a node stops after receiving a
// snapshot and before raft empties the log. As a leader, the node would offer those entries to others.
func dropReplaced(log seam.Log, newest *raft.SnapshotMeta) error {
	var e raft.Log
	err := log.GetLog(newest.Index, &e)
	if errors.Is(err, raft.ErrLogNotFound) || err == nil && e.Term == newest.Term {
		return nil
	}
	if err != nil {
		return fmt.Errorf("reading the raft log: %w", err)
	}
	first, err := log.FirstIndex()
	if err != nil {
		return fmt.Errorf("reading the raft log: %w", err)
	}
	last, err := log.LastIndex()
	if err != nil {
		return fmt.Errorf("reading the raft log: %w", err)
	}
	return wrap.Error(log.DeleteRange(first, last), "dropping entries that a snapshot has replaced")
}
