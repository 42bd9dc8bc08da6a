package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// codeSpellingDiffers is the code of the adjustment for a respelt name that stands alone.
const codeSpellingDiffers = "spelling_differs"

// weighRespelling returns what a name loses for being respelt, if no other line supports the entry. Without a date, Gaye is more
// likely another man than Guèye is. With one date of birth they are one man.
func weighRespelling(evidence []watchlist.Evidence) float64 {
	name := findLine(evidence, watchlist.EvidenceName)
	supports := func(ev watchlist.Evidence) bool {
		return ev.LLR >= corroborates && ev.Kind != watchlist.EvidenceName && ev.Kind != watchlist.EvidenceNationality
	}
	if name.LLR < corroborates || !score.IsRespelt(name) || slices.ContainsFunc(evidence, supports) {
		return 0
	}
	return score.Shipped().Listed().OtherSpelling.LLR
}

// reachesBySpelling reports whether a name that stands alone reaches the threshold once its very spelling is counted. That makes an
// unsettled namesake and no more, so a question goes first.
func (q *query) reachesBySpelling(c *scored) bool {
	saysMore := func(ev watchlist.Evidence) bool {
		return ev.Kind == watchlist.EvidenceBirth || ev.Kind == watchlist.EvidenceFace || ev.LLR <= -undecided
	}
	evidence := withoutDenials(c.Evidence)
	if !c.by.Name || score.IsRespelt(findLine(evidence, watchlist.EvidenceName)) || slices.ContainsFunc(evidence, saysMore) {
		return false
	}
	return q.reaches(c, c.deciding, q.limitsFor(c.Entry).refer-q.weighSameSpelling(c.Entry))
}

// weighSameSpelling returns what the very spelling of an entry's name adds. It was fitted on neighbours, so it adds nothing beside a
// passport of another area.
func (q *query) weighSameSpelling(e *watchlist.Entry) float64 {
	shown := q.probe.Nationality
	if shown != "" && len(e.Nationalities) > 0 && watchlist.FindArea(shown) != watchlist.FindArea(q.nationalityOf(e)) {
		return 0
	}
	return score.Shipped().Listed().SameSpelling.LLR
}
