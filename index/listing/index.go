package listing

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"sync"

	"vigie/watchlist"
)

// Index follows the registry. It is safe for concurrent use, and its zero value is empty.
type Index struct {
	mu      sync.RWMutex
	rows    map[watchlist.EntryID]*Row
	applied uint64
	// linked has the entries by their Person, where that is set.
	linked map[watchlist.EntryID][]watchlist.EntryID
	// withdrawn has the withdrawn entries by their name and case.
	withdrawn map[string][]watchlist.EntryID
	// orders has the orders that were asked for. sorting lets one reader at a time bring them up to date, and is taken before mu.
	orders  map[Order]*sortedRows
	sorting sync.Mutex
	// keys is nil until it is asked for.
	keys *keyTable
}

// Apply takes over changed entries, in order.
func (x *Index) Apply(changes []watchlist.Change, index uint64) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.rows == nil {
		x.rows = map[watchlist.EntryID]*Row{}
		x.linked, x.withdrawn = map[watchlist.EntryID][]watchlist.EntryID{}, map[string][]watchlist.EntryID{}
	}
	for _, c := range changes {
		old := x.rows[c.ID]
		x.unlink(old)
		if c.Entry == nil {
			delete(x.rows, c.ID)
		} else {
			x.rows[c.ID] = newIndexedRow(c.Entry)
			x.link(x.rows[c.ID])
		}
		x.noteChange(old, x.rows[c.ID])
		x.noteKeys(old, x.rows[c.ID])
	}
	x.applied = index
	return nil
}

// Rebuild replaces the index by the entries of a registry, as of index.
func (x *Index) Rebuild(entries iter.Seq2[*watchlist.Entry, error], index uint64) error {
	rows := map[watchlist.EntryID]*Row{}
	for e, err := range entries {
		if err != nil {
			return fmt.Errorf("rebuild the listing index: %w", err)
		}
		rows[e.ID] = newIndexedRow(e)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.rows, x.applied, x.orders, x.keys = rows, index, nil, nil
	x.linked, x.withdrawn = map[watchlist.EntryID][]watchlist.EntryID{}, map[string][]watchlist.EntryID{}
	for _, r := range rows {
		x.link(r)
	}
	return nil
}

// Outlined tells that Rebuild reads only the outline of an entry.
func (x *Index) Outlined() bool { return true }

// Applied is the raft index of the last Apply or Rebuild.
func (x *Index) Applied() uint64 {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.applied
}

// ListWarrants returns, in order, the entries of any status that have a watchlist.Entry.PersonID.
func (x *Index) ListWarrants(person watchlist.EntryID) []watchlist.EntryID {
	x.mu.RLock()
	defer x.mu.RUnlock()
	ids := slices.Clone(x.linked[person])
	if first, found := x.rows[person]; found && first.Person == "" {
		ids = append(ids, person)
	}
	slices.Sort(ids)
	return ids
}

// ListWithdrawn returns the withdrawn entries that have an entry's first name and case reference, letter for letter.
func (x *Index) ListWithdrawn(e *watchlist.Entry) []watchlist.EntryID {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return slices.Clone(x.withdrawn[joinNameAndCase(e)])
}

func (x *Index) link(r *Row) {
	if r.Person != "" {
		x.linked[r.Person] = append(x.linked[r.Person], r.ID)
	}
	if r.withdrawnAs != "" {
		x.withdrawn[r.withdrawnAs] = append(x.withdrawn[r.withdrawnAs], r.ID)
	}
}

func (x *Index) unlink(r *Row) {
	if r != nil {
		removeID(x.linked, r.Person, r.ID)
		removeID(x.withdrawn, r.withdrawnAs, r.ID)
	}
}

func removeID[K comparable](lists map[K][]watchlist.EntryID, key K, id watchlist.EntryID) {
	if rest := slices.DeleteFunc(lists[key], func(other watchlist.EntryID) bool { return other == id }); len(rest) > 0 {
		lists[key] = rest
	} else {
		delete(lists, key)
	}
}

// EachDeadline yields of every entry its id, status and dates, and as many empty extensions as it has. The caller must not hold on to
// the entry.
func (x *Index) EachDeadline() iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		x.mu.RLock()
		rows := slices.Collect(maps.Values(x.rows))
		x.mu.RUnlock()
		var e watchlist.Entry
		for _, r := range rows {
			e.ID, e.Status, e.ReviewBy, e.ExpiresAt = r.ID, r.Kind.Value().Status, r.ReviewBy, r.ExpiresAt
			e.Extensions = make([]watchlist.Extension, r.Extensions)
			if !yield(&e, nil) {
				return
			}
		}
	}
}
