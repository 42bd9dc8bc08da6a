package lifecycle

import (
	"math"

	"vigie/watchlist"
)

// These bound the look for the other records of a search. They are part of the replicated behaviour.
const (
	maxSiblingScan = 256
	// siblingSlack allows for a post whose clock is ahead, in milliseconds.
	siblingSlack int64 = 10 * 60 * 1000
)

// RecordReader reads records. It returns watchlist.ErrNotFound for an unknown id.
type RecordReader interface {
	Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error)
	Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
}

// FindSiblings returns the other records of a record's search, among those that changed last.
func FindSiblings(a *watchlist.Adjudication, records RecordReader) (ids []watchlist.AdjudicationID, err error) {
	recent, err := records.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true,
		ChangedSince: a.ReferredAt() - siblingSlack, Limit: maxSiblingScan,
	})
	for i := range recent {
		if other := &recent[i]; other.Encounter.Query == a.Encounter.Query && other.ID != a.ID {
			ids = append(ids, other.ID)
		}
	}
	return ids, err
}
