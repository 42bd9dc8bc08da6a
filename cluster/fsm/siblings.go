package fsm

import (
	"slices"

	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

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
