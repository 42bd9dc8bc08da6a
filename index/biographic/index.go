package biographic

import (
	"fmt"
	"iter"
	"sync"
	"sync/atomic"

	"vigie/watchlist"
)

// Index is the biographic index. Apply and Rebuild belong to one goroutine; all other methods
// are safe for concurrent use.
type Index struct {
	mu      sync.RWMutex
	list    *list
	applied atomic.Uint64
	// makeup caches the result of Makeup until an entry changes.
	makeup atomic.Pointer[watchlist.ListMakeup]
	// describing lets one of many searches compute the make-up.
	describing sync.Mutex
}

// New makes an empty index.
func New() *Index { return &Index{list: newList()} }

// Applied is the raft index that answers include.
func (x *Index) Applied() uint64 { return x.applied.Load() }

// Outlined tells the state machine that the outlines of the entries are enough for Rebuild.
func (x *Index) Outlined() bool { return true }

// Apply takes over changed entries, in order, and publishes them together. It never fails.
func (x *Index) Apply(changes []watchlist.Change, index uint64) error {
	if len(changes) > 0 {
		x.mu.Lock()
		defer x.mu.Unlock()
		for _, c := range changes {
			x.list.remove(c.ID)
			x.list.add(c.Entry)
		}
		x.makeup.Store(nil)
	}
	x.applied.Store(index)
	return nil
}

// Rebuild replaces the content by the active entries of a registry, as of index. When entries
// yields an error, nothing changes.
func (x *Index) Rebuild(entries iter.Seq2[*watchlist.Entry, error], index uint64) error {
	fresh := newList()
	for e, err := range entries {
		if err != nil {
			return fmt.Errorf("rebuild the biographic index: %w", err)
		}
		fresh.add(e)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.list = fresh
	x.makeup.Store(nil)
	x.applied.Store(index)
	return nil
}
