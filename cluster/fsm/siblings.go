package fsm

import (
	"math"
	"slices"

	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// These bound the look for the other records of a search. They are part of the replicated behaviour.
const (
	maxSiblingScan = 256
	// siblingSlack allows for a post whose clock is ahead, in milliseconds.
	siblingSlack int64 = 10 * 60 * 1000
)

// findSiblings returns the other records of a record's search, among those that changed last.
func (s *step) findSiblings(a *watchlist.Adjudication) (ids []watchlist.AdjudicationID, err error) {
	recent, err := s.tx.Adjudications(watchlist.AdjudicationQuery{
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

// updateSiblings notes in a and in the other records of its search whether another one keeps the traveller, so that no record
// orders a release while another holds. The caller stores a.
func (s *step) updateSiblings(a *watchlist.Adjudication) error {
	all := []*watchlist.Adjudication{a}
	for _, id := range a.Siblings {
		sibling, found, err := optional(s.tx.Adjudication(id))
		if err != nil {
			return err
		}
		if found {
			all = append(all, &sibling)
		}
	}
	a.OtherLead = lifecycle.HasOtherLead(a, all)
	for _, sibling := range all[1:] {
		before := lifecycle.StateOf(sibling)
		sibling.OtherLead = lifecycle.HasOtherLead(sibling, all)
		if !slices.Contains(sibling.Siblings, a.ID) {
			sibling.Siblings = append(sibling.Siblings, a.ID)
		}
		if lifecycle.StateOf(sibling) != before {
			if err := s.placeAdjudication(sibling); err != nil {
				return err
			}
		}
		if err := s.tx.PutAdjudication(*sibling); err != nil {
			return err
		}
	}
	return nil
}
