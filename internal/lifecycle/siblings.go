package lifecycle

import (
	"errors"
	"math"
	"slices"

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

// HasOtherLead reports whether another of the records of one search keeps the traveller of a.
func HasOtherLead(a *watchlist.Adjudication, ofSearch []*watchlist.Adjudication) bool {
	return slices.ContainsFunc(ofSearch, func(other *watchlist.Adjudication) bool { return other.ID != a.ID && KeepsTraveller(other) })
}

// RefreshOtherLead decides again whether a refreshed record lets its traveller go, by the alerts of its siblings as they are now.
// The stored answer lags behind a change of those alerts: for a moment in a cluster, and for the whole outage at a cut-off node.
func RefreshOtherLead(
	a *watchlist.Adjudication, records RecordReader, findAlert func(*watchlist.Adjudication, int64) (Alert, error), now int64,
) error {
	if state := StateOf(a); len(a.Siblings) == 0 || (state != Ended && state != Superseded) {
		return nil
	}
	var siblings []*watchlist.Adjudication
	for _, id := range a.Siblings {
		sibling, err := records.Adjudication(id)
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return err
		}
		if IsWatched(&sibling, now) {
			alert, err := findAlert(&sibling, now)
			if err != nil {
				return err
			}
			Refresh(&sibling, alert, now)
		}
		siblings = append(siblings, &sibling)
	}
	a.OtherLead = HasOtherLead(a, siblings)
	return nil
}
