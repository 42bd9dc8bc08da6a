package registry

import (
	"iter"

	"vigie/watchlist"
)

// Clearances lists the travellers who are known to be others than the person of an
// entry, also those whose time is over.
func (s *Store) Clearances(entry watchlist.EntryID) ([]watchlist.Clearance, error) {
	return Clearances.Select(s, entry)
}

// NewestClearances iterates over the clearances on all entries, the newest first.
func (s *Store) NewestClearances() iter.Seq2[watchlist.Clearance, error] {
	return listNewest[watchlist.Clearance](s, Clearances.bucket, term{kind: allClearances})
}
