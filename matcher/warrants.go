package matcher

import (
	"context"
	"slices"

	"vigie/watchlist"
)

// addWarrants refers the traveller on every warrant of a person on whom he is referred, however little a warrant itself says.
func (q *query) addWarrants(ctx context.Context) error {
	if q.m.c.ListWarrants == nil {
		return nil
	}
	for _, found := range slices.Concat(q.lead.Candidates, q.lead.Withheld) {
		if gradeCandidate(found) == gradeBelow {
			continue
		}
		for _, id := range q.m.c.ListWarrants(found.Entry.PersonID()) {
			e := q.load.entry(id)
			if e == nil || e.PersonID() != found.Entry.PersonID() || slices.Contains(q.lead.Suppressed, id) {
				continue
			}
			if err := q.addWarrant(ctx, e, found); err != nil {
				return err
			}
		}
	}
	for _, list := range [][]watchlist.Candidate{q.lead.Candidates, q.lead.Withheld} {
		slices.SortStableFunc(list, func(a, b watchlist.Candidate) int { return gradeCandidate(b) - gradeCandidate(a) })
		ranked(list, len(list))
	}
	return q.load.failure()
}

// addWarrant gives an entry the decision on the linked candidate found. The entry keeps its own evidence and its own clearances.
func (q *query) addWarrant(ctx context.Context, e *watchlist.Entry, found watchlist.Candidate) error {
	list := &q.lead.Candidates
	if q.hidden(e) {
		list = &q.lead.Withheld
	} else if q.hidden(found.Entry) {
		return nil // A withheld entry changes nothing that the officer sees.
	}
	at := slices.IndexFunc(*list, func(c watchlist.Candidate) bool { return c.Entry.ID == e.ID })
	if at >= 0 && gradeCandidate((*list)[at]) >= gradeCandidate(found) {
		return nil
	}
	s := &suspect{entry: e}
	if err := q.compareFaces(ctx, []*suspect{s}); err != nil {
		return err
	}
	q.heedAge(s)
	evidence, by := q.compare(s)
	fused := Fuse(evidence, by, found.Prior)
	c := watchlist.Candidate{
		Entry: e, Evidence: evidence, Prior: found.Prior, LogOdds: fused.LogOdds, Adjustments: fused.Adjustments,
		Band: found.Band, AboveThreshold: found.AboveThreshold, Unsettled: found.Unsettled, CarriedBy: found.CarriedBy,
		Settles: q.settles(e, evidence), ByLink: true, Rule: watchlist.RuleOtherWarrant, HasAdultPapers: q.hasAdultPapers(e),
	}
	_, c.ContradictedBy = sides(evidence)
	left, err := q.clear(ctx, []*scored{{Candidate: c, by: by}})
	if err != nil || len(left) == 0 || gradeCandidate(left[0].Candidate) == gradeBelow {
		return err
	}
	if at >= 0 {
		(*list)[at] = left[0].Candidate
	} else {
		*list = append(*list, left[0].Candidate)
	}
	return nil
}

// The grades of a candidate, from the weakest.
const (
	gradeBelow = iota
	gradeUnsettled
	gradeAbove
)

func gradeCandidate(c watchlist.Candidate) int {
	switch {
	case c.AboveThreshold:
		return gradeAbove
	case c.Unsettled:
		return gradeUnsettled
	}
	return gradeBelow
}
