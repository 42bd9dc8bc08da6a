package stop

import (
	"math"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// expiryFinder finds the replicated records whose alert has expired while this node is cut off. The leader marks such records, but
// its mark does not arrive here, and the second line must still be told.
type expiryFinder struct {
	// keeping holds the records that kept a traveller at the raft index. That index stands still during an outage.
	keeping []watchlist.Adjudication
	index   uint64
}

// findExpired returns the records as they are stored.
func (f *expiryFinder) findExpired(store *registry.Store, index uint64, now int64) ([]watchlist.Adjudication, error) {
	if index != f.index {
		recent, err := store.Adjudications(watchlist.AdjudicationQuery{
			From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true,
			ChangedSince: now - watchlist.WatchHit, Limit: math.MaxInt, Unfinished: true,
		})
		if err != nil {
			return nil, err
		}
		recent = slices.DeleteFunc(recent, func(a watchlist.Adjudication) bool { return a.Ended != "" || !lifecycle.KeepsTraveller(&a) })
		f.keeping, f.index = slices.Clone(recent), index
	}
	var expired []watchlist.Adjudication
	for _, a := range f.keeping {
		alert, err := store.Alert(&a, now)
		if err != nil {
			return nil, err
		}
		if alert.Ended == watchlist.EndingExpired {
			expired = append(expired, a)
		}
	}
	return expired, nil
}
