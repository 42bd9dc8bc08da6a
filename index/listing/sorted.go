package listing

import (
	"maps"
	"slices"

	"vigie/watchlist"
)

// sortedRows is the list in one order, with the changes since it was sorted. A reader sorts them in, so that a write costs little.
type sortedRows struct {
	rows, gone, added []*Row
	// hasErased tells that a reader is on its way, because one of gone was erased.
	hasErased bool
}

// noteChange tells the orders that a row has replaced another. Either may be nil.
func (x *Index) noteChange(old, now *Row) {
	for order, s := range x.orders {
		// An order that nobody reads must neither grow without end nor keep an erased name.
		if len(s.added) > len(x.rows) {
			delete(x.orders, order)
			continue
		}
		s.gone = append(s.gone, old)
		if now != nil {
			s.added = append(s.added, now)
		} else if !s.hasErased {
			s.hasErased = true
			go x.ListRows(order)
		}
	}
}

// ListRows returns all rows in an order. The caller must not change the slice.
func (x *Index) ListRows(order Order) []*Row {
	x.sorting.Lock()
	defer x.sorting.Unlock()
	s, gone, added := x.takeChanges(order)
	if len(added)+len(gone) > 0 {
		s.rows = order.Update(s.rows, gone, added)
	}
	return s.rows
}

// takeChanges returns an order and takes out the changes that it lacks.
func (x *Index) takeChanges(order Order) (s *sortedRows, gone, added []*Row) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.orders == nil {
		x.orders = map[Order]*sortedRows{}
	}
	if x.orders[order] == nil {
		x.orders[order] = &sortedRows{added: slices.Collect(maps.Values(x.rows))}
	}
	s = x.orders[order]
	gone, added = s.gone, s.added
	s.gone, s.added, s.hasErased = nil, nil, false
	return s, gone, added
}

// FindRow returns the row of an entry, or nil.
func (x *Index) FindRow(id watchlist.EntryID) *Row {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.rows[id]
}
