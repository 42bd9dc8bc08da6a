package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// ConcernsDesk reports whether the account of a query may know of a record at the first line: it has searched, or a colleague of
// its post has passed the traveller on. isEdgePost tells that the node which answers is one.
func ConcernsDesk(a *watchlist.Adjudication, q *watchlist.ReferralQuery, isEdgePost bool) bool {
	e := &a.Encounter
	switch {
	case e.Discreet || a.Skipped() || IsSighting(a):
		return false
	case a.IsConcealed() && len(a.Steps) > 0 && a.Steps[0].Role.SecondLine() && a.Steps[0].By != e.By:
		return false // The second line's look at a skipped question must not tell the officer which entry it was about.
	case e.By == q.By:
		return true
	case !IsSamePost(e, q, isEdgePost) || !WasPassedOn(a):
		return false
	case e.Restricted || a.Action == watchlist.ActionDiscreetCheck: // What a supervisor's own search finds is not marked as withheld.
		return false
	case !a.Steps[0].Role.SecondLine() || a.Steps[0].By != e.By:
		return true
	case a.Compared != nil && a.Compared.Minor(e.At):
		return false
	case !e.ForDesk: // An earlier release did not note whether it was an investigation, so that release's rule holds.
		return a.Ended != "" || (q.Open && a.Status == watchlist.VerdictPossible)
	}
	// The second line's own search concerns the desk once an officer has something to do.
	isConfirmed := slices.ContainsFunc(a.Steps, func(s watchlist.VerdictStep) bool { return s.Verdict == watchlist.VerdictConfirmed })
	return q.Open || a.Ended != "" || isConfirmed
}

// IsSamePost reports whether the account of a query works at the post of a search.
func IsSamePost(e *watchlist.Encounter, q *watchlist.ReferralQuery, isEdgePost bool) bool {
	if (q.Post == "" || e.Post == "") && q.IsPerson && isEdgePost {
		return true // An edge post is one crossing, whether or not its accounts name it.
	}
	return q.Post != "" && watchlist.SameOffice(e.Post, q.Post)
}

// ListFirstLineMeasures returns the measures that an officer may record. He releases nobody without the order to.
func (next *Instruction) ListFirstLineMeasures() []watchlist.Measure {
	return slices.DeleteFunc(slices.Clone(next.Measures), func(m watchlist.Measure) bool {
		return m == watchlist.MeasureReleased && next.Order != OrderRelease
	})
}

// IsFreeToGo reports whether nothing keeps the traveller of a refreshed record any more, so that an officer may record his release.
func IsFreeToGo(a *watchlist.Adjudication) bool {
	return StateOf(a) == Ended || FindMeasure(a) == watchlist.MeasureReleased
}
