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
	// orders has the orders that were asked for. sorting lets one reader at a time bring them up to date, and is taken before mu.
	orders  map[Order]*sortedRows
	sorting sync.Mutex
}

// Apply takes over changed entries, in order.
func (x *Index) Apply(changes []watchlist.Change, index uint64) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.rows == nil {
		x.rows = map[watchlist.EntryID]*Row{}
		x.linked = map[watchlist.EntryID][]watchlist.EntryID{}
	}
	for _, c := range changes {
		old := x.rows[c.ID]
		x.unlink(old)
		if c.Entry == nil {
			delete(x.rows, c.ID)
		} else {
			x.rows[c.ID] = NewRow(c.Entry)
			x.link(c.ID, c.Entry.Person)
		}
		x.noteChange(old, x.rows[c.ID])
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
		rows[e.ID] = NewRow(e)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.rows, x.applied, x.orders = rows, index, nil
	x.linked = map[watchlist.EntryID][]watchlist.EntryID{}
	for id, r := range rows {
		x.link(id, r.Person)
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

// Find returns the first limit ids after the given one, in order, of the entries that keep accepts. keep sees only id,
// status, category and the dates of review and end, and must not hold on to the entry.
func (x *Index) Find(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) []watchlist.EntryID {
	var found []watchlist.EntryID
	var last watchlist.EntryID // Ids beyond it are known not to be among the first.
	var e watchlist.Entry
	x.mu.RLock()
	defer x.mu.RUnlock()
	for id, r := range x.rows {
		kind := r.Kind.Value()
		e.ID, e.Status, e.Category, e.ReviewBy, e.ExpiresAt = id, kind.Status, kind.Category, r.ReviewBy, r.ExpiresAt
		if !keep(&e) || id <= after || last != "" && id > last {
			continue
		}
		if found = append(found, id); len(found) > 2*limit {
			slices.Sort(found)
			found, last = found[:limit], found[limit]
		}
	}
	slices.Sort(found)
	return found[:min(len(found), limit)]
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

func (x *Index) link(id, person watchlist.EntryID) {
	if person != "" {
		x.linked[person] = append(x.linked[person], id)
	}
}

func (x *Index) unlink(r *Row) {
	if r == nil || r.Person == "" {
		return
	}
	id, person := r.ID, r.Person
	x.linked[person] = slices.DeleteFunc(x.linked[person], func(other watchlist.EntryID) bool { return other == id })
	if len(x.linked[person]) == 0 {
		delete(x.linked, person)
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
