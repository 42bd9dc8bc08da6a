package stop

import (
	"context"
	"slices"

	"vigie/watchlist"
)

// WasAttached reports whether a hit is known to have had a traveller since its last verdict. An earlier one may rightly have been erased.
func WasAttached(a *watchlist.Adjudication) bool {
	return (stop{a}).isHit() && a.AttachedSteps > 0 && a.AttachedSteps == len(a.Steps)
}

// wasEverAttached is like WasAttached for any record, since it was last opened. A waiting traveller's papers are on one node alone.
func wasEverAttached(a *watchlist.Adjudication) bool { return a.AttachedSteps > a.Round }

// reportLosses looks for the traveller of each hit that had one, and that this node lacks. locate reports those that nobody has.
func (s *Referrals) reportLosses(ctx context.Context) error {
	isHeld := watchlist.NewSetBy(s.Store.list(), func(f file) watchlist.AdjudicationID { return f.record })
	for q := (watchlist.AdjudicationQuery{Limit: 256}); ; {
		records, err := s.Replicated.Adjudications(q)
		if err != nil || len(records) == 0 {
			return err
		}
		for _, a := range records {
			q.From = watchlist.AdjudicationPlace{Index: a.Index, Place: a.Place}
			if !WasAttached(&a) || isHeld[a.ID] || slices.ContainsFunc(a.Siblings, func(id watchlist.AdjudicationID) bool { return isHeld[id] }) {
				continue
			}
			found, err := s.locate(ctx, &a)
			if err != nil || found.state == watchlist.AttachmentUnreachable {
				return err // While a member is away, nothing is known to be lost.
			}
		}
	}
}
