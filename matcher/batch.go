package matcher

import (
	"maps"
	"slices"

	"vigie/watchlist"
)

// batchEntries is an Entries that reads many entries in one transaction. It gives nil for an id that has none.
type batchEntries interface {
	ReadEntries(ids []watchlist.EntryID) ([]*watchlist.Entry, error)
}

// batchClearances is a Clearances that reads those of many entries in one transaction.
type batchClearances interface {
	ReadClearances(ids []watchlist.EntryID) ([][]watchlist.Clearance, error)
}

// preload reads the entries that the query has not seen yet, if the registry can read them all at once. No search may be running.
func (q *query) preload(ids []watchlist.EntryID) {
	l := q.load
	batch, ok := l.entries.(batchEntries)
	if !ok || len(ids) == 0 {
		return
	}
	ids = slices.DeleteFunc(slices.Clone(ids), func(id watchlist.EntryID) bool {
		_, isSeen := l.seen[id]
		return isSeen
	})
	entries, workers := make([]*watchlist.Entry, len(ids)), countWorkers(len(ids))
	err := q.m.runWorkers(workers, func(worker int) error {
		from, to := worker*len(ids)/workers, (worker+1)*len(ids)/workers
		part, err := batch.ReadEntries(ids[from:to])
		copy(entries[from:to], part)
		return err
	})
	if err != nil {
		l.fail(err)
		return
	}
	seen := make(map[watchlist.EntryID]*watchlist.Entry, len(l.seen)+len(ids))
	maps.Copy(seen, l.seen)
	for i, e := range entries {
		if e != nil && e.Matchable(l.now) {
			seen[ids[i]] = l.seenAs(e)
		} else {
			seen[ids[i]] = nil
		}
	}
	l.seen = seen
}

// readClearances gives the clearances on each candidate's entry.
func readClearances(from Clearances, list []*scored) (known [][]watchlist.Clearance, err error) {
	ids := watchlist.Map(list, func(c *scored) watchlist.EntryID { return c.Entry.ID })
	if batch, ok := from.(batchClearances); ok {
		return batch.ReadClearances(ids)
	}
	known = make([][]watchlist.Clearance, len(ids))
	for i, id := range ids {
		if known[i], err = from.Clearances(id); err != nil {
			return nil, err
		}
	}
	return known, nil
}
