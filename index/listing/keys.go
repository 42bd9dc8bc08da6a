package listing

import (
	"iter"
	"slices"

	"vigie/watchlist"
)

// keyTable finds entries by their Keys. It is built when it is first asked for, and never changes but for recent. It holds ids and no
// rows, so that it keeps no name of an erased entry.
type keyTable struct {
	// pairs is sorted. Each has a key in its upper half, and a place in ids in the lower.
	pairs []uint64
	ids   []watchlist.EntryID
	// recent are the entries that have got other keys since.
	recent []watchlist.EntryID
}

// maxRecent is how many entries each search looks at one by one, before it is cheaper to build the table again.
const maxRecent = 2048

// noteKeys tells the table that a row has replaced another. Either may be nil.
func (x *Index) noteKeys(old, now *Row) {
	switch {
	case x.keys == nil, now == nil, old != nil && slices.Equal(old.Keys, now.Keys):
	case len(x.keys.recent) == maxRecent:
		x.keys = nil
	default:
		x.keys.recent = append(x.keys.recent, now.ID)
	}
}

// FindByKeys returns the rows that have one of some keys, and maybe a few others. A row may come more than once.
func (x *Index) FindByKeys(keys iter.Seq[uint32]) (rows []*Row) {
	table := x.loadKeyTable()
	ids := slices.Clone(table.recent)
	for key := range keys {
		at, _ := slices.BinarySearch(table.pairs, uint64(key)<<32)
		for ; at < len(table.pairs) && uint32(table.pairs[at]>>32) == key; at++ {
			ids = append(ids, table.ids[uint32(table.pairs[at])])
		}
	}
	for _, id := range ids {
		if r := x.FindRow(id); r != nil {
			rows = append(rows, r)
		}
	}
	return rows
}

// loadKeyTable returns the table as it is now. It sorts a new one while changes go on.
func (x *Index) loadKeyTable() keyTable {
	x.sorting.Lock()
	defer x.sorting.Unlock()
	x.mu.Lock()
	isNew := x.keys == nil
	if isNew {
		x.keys = newKeyTable(x.rows)
	}
	table := *x.keys
	x.mu.Unlock()
	if isNew {
		slices.Sort(table.pairs)
	}
	return table
}

// newKeyTable returns a table whose pairs are not sorted yet.
func newKeyTable(rows map[watchlist.EntryID]*Row) *keyTable {
	const usualKeys = 4
	table := &keyTable{pairs: make([]uint64, 0, usualKeys*len(rows)), ids: make([]watchlist.EntryID, 0, len(rows))}
	for id, r := range rows {
		for _, key := range r.Keys {
			table.pairs = append(table.pairs, uint64(key)<<32|uint64(len(table.ids)))
		}
		table.ids = append(table.ids, id)
	}
	return table
}
