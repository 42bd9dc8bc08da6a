package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// meetsFloor reports whether the traveller has a listed name and a listed full date of birth, and nothing shows another
// person. A clerk with a paper list would refer him, so no threshold applies.
func (q *query) meetsFloor(c *scored) bool {
	return c.by.Name && score.IsWholeName(findLine(c.deciding, watchlist.EvidenceName)) &&
		q.sharesFullDate(c.Entry) && !showsAnotherPerson(c.deciding)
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

// showsAnotherPerson reports whether an answer among the deciding lines speaks against the entry. Only two kinds are left
// there: a good photo of clearly another face, and other parents on a document.
func showsAnotherPerson(deciding []watchlist.Evidence) bool {
	return slices.ContainsFunc(deciding, func(ev watchlist.Evidence) bool { return isAnswer(ev) && ev.LLR < 0 })
}
