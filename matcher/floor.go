package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// meetsFloor reports whether the traveller has a listed name and a listed full date of birth, and nothing shows another
// person. A clerk with a paper list would refer him, so no threshold applies.
func (q *query) meetsFloor(c *scored) bool {
	return c.by.Name && isListedName(findLine(c.deciding, watchlist.EvidenceName)) &&
		q.sharesFullDate(c.Entry) && !showsAnotherPerson(c.deciding)
}

// isListedName reports whether two names have the same words, in any order and spelling.
func isListedName(name watchlist.Evidence) bool {
	switch name.Code {
	case score.CodeNameExact, score.CodeNameFamily, score.CodeNameSound:
		return name.Params[score.ParamUnmatched] == ""
	}
	return false
}

// sharesFullDate reports whether the traveller has one of an entry's full dates of birth, which may be a register's default.
func (q *query) sharesFullDate(e *watchlist.Entry) bool {
	return slices.ContainsFunc(e.Births, func(b watchlist.Birth) bool { return precision(b) == fullDate && b.From == q.probe.Birth.From })
}

// showsAnotherPerson reports whether an answer among the deciding lines speaks against the entry. Only two kinds are left
// there: a good photo of clearly another face, and other parents on a document.
func showsAnotherPerson(deciding []watchlist.Evidence) bool {
	return slices.ContainsFunc(deciding, func(ev watchlist.Evidence) bool { return isAnswer(ev) && ev.LLR < 0 })
}
