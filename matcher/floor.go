package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// meetsFloor reports whether the traveller has a listed name and a listed full date of birth, and no document shows another
// person. A clerk with a paper list would refer him, so no threshold applies. Another face does not let him go either: either photo
// may be spoilt, or of somebody else, in a way that only a person sees.
func (q *query) meetsFloor(c *scored) bool {
	return c.by.Name && score.IsWholeName(findLine(c.deciding, watchlist.EvidenceName)) &&
		q.sharesFullDate(c.Entry) && !hasOtherParentsOnPaper(c.deciding)
}

// sharesFullDate reports whether the traveller has one of an entry's full dates of birth, which may be a register's default.
func (q *query) sharesFullDate(e *watchlist.Entry) bool {
	return slices.ContainsFunc(e.Births, func(b watchlist.Birth) bool { return precision(b) == fullDate && b.From == q.probe.Birth.From })
}

// sharesDay is sharesFullDate, also where day and month have changed places.
func (q *query) sharesDay(e *watchlist.Entry) bool {
	d := q.probe.Birth.From
	swapped := watchlist.PartialDate{Year: d.Year, Month: d.Day, Day: d.Month}
	return slices.ContainsFunc(e.Births, func(b watchlist.Birth) bool {
		return precision(b) == fullDate && (b.From == d || b.From == swapped)
	})
}

// hasOtherParentsOnPaper reports whether a document names other parents. The deciding lines have none that were merely stated.
func hasOtherParentsOnPaper(deciding []watchlist.Evidence) bool {
	return findLine(deciding, watchlist.EvidenceParents).LLR < 0
}
