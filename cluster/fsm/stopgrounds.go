package fsm

import (
	"maps"
	"math"
	"slices"

	"vigie/cluster/received"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// addGrounds writes the grounds that a partner has disclosed into its entries' copies, and into the extracts of the records on them.
// Both reach the edge posts, and an extract outlives its entry.
func (s *step) addGrounds(grounds map[watchlist.EntryID]feed.Grounds) error {
	maps.DeleteFunc(grounds, func(_ watchlist.EntryID, g feed.Grounds) bool { return !g.IsUsable() })
	if len(grounds) == 0 {
		return nil
	}
	for _, id := range slices.Sorted(maps.Keys(grounds)) {
		if err := s.addGroundsToCopy(id, grounds[id]); err != nil {
			return err
		}
	}
	records, err := s.tx.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: s.now - groundsReach, Limit: math.MaxInt32,
	})
	if err != nil {
		return err
	}
	for _, a := range records {
		g, isDisclosed := grounds[a.EntryID()]
		if !isDisclosed || a.Compared == nil || feed.GroundsOf(a.Compared) == g {
			continue
		}
		a.Compared = g.AddTo(a.Compared)
		if _, err := s.storeAdjudication(&a); err != nil {
			return err
		}
	}
	return nil
}

// groundsReach is how long after its last change a record still takes disclosed grounds. It bounds the work of one command.
const groundsReach = 90 * day

func (s *step) addGroundsToCopy(id watchlist.EntryID, g feed.Grounds) error {
	e, found, err := optional(s.tx.Entry(id))
	if err != nil || !found || feed.GroundsOf(e) == g {
		return err
	}
	return s.writeCopies([]received.Copy{{ID: string(id), Kind: feed.KindEntry, Entry: g.AddTo(e), Ended: e.ExpiresAt}})
}
