package matcher

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// unsettled is the |LLR| of a face up to which another photo may change the
// picture.
const unsettled = 1.0

// settles names what is not known of the traveller or of the entry, or not well,
// and would tell most, in the order of its worth: a face can't be lent, a document
// can; a full date tells some thirty times more than a year. Nationality and sex
// are not asked for, since they tell little.
func (q *query) settles(e *watchlist.Entry, evidence []watchlist.Evidence) []watchlist.Settle {
	by := watchlist.IndexBy(evidence, func(ev watchlist.Evidence) watchlist.EvidenceKind { return ev.Kind })
	face, faced := by[watchlist.EvidenceFace]
	comparable := slices.ContainsFunc(e.Faces, q.m.comparable)
	mine, theirs := precision(q.probe.Birth), bestPrecision(e)
	var out []watchlist.Settle
	add := func(code string, when bool) {
		if when {
			out = appendSettle(out, code)
		}
	}
	add(watchlist.SettlePhotoOfTraveller, len(q.samples) == 0 && q.comparesFaceOf(e))
	add(watchlist.SettleBetterPhoto, faced && face.LLR > -unsettled && face.LLR < unsettled)
	add(watchlist.SettleHolderOfDocument, faced && face.LLR <= -unsettled && by[watchlist.EvidenceDocument].LLR >= corroborates)
	add(watchlist.SettleDocumentOfTraveller, len(q.probe.Documents) == 0 && len(e.Documents) > 0)
	add(watchlist.SettleBirthOfTraveller, mine < theirs)
	add(watchlist.SettleNameOfTraveller, len(q.probe.Names) == 0 && len(e.Names) > 0)
	add(watchlist.SettleParentsOfTraveller, lacksParents(e, evidence))
	add(watchlist.SettlePhotoOfListed, !comparable)
	add(watchlist.SettleBirthOfListed, theirs < fullDate && mine >= theirs)
	return out
}

// comparesFaceOf reports whether a photo of the traveller would be compared with the entry.
func (q *query) comparesFaceOf(e *watchlist.Entry) bool {
	return slices.ContainsFunc(e.Faces, q.m.comparable) && (q.m.c.FacesOff == nil || !q.m.c.FacesOff())
}

// lacksParents reports whether the entry names a parent, and the probe none that could be compared.
func lacksParents(e *watchlist.Entry, evidence []watchlist.Evidence) bool {
	namesParent := !names.IsPlaceholder(e.Parents.Father) || !names.IsPlaceholder(e.Parents.Mother)
	return namesParent && findLine(evidence, watchlist.EvidenceParents).Code == ""
}

func appendSettle(list []watchlist.Settle, code string) []watchlist.Settle {
	advice, _ := watchlist.SettleAdvice(code)
	return append(list, watchlist.Settle{Code: code, Advice: advice})
}

// bestPrecision is the precision of an entry's most precise date of birth.
func bestPrecision(e *watchlist.Entry) (best int) {
	for _, b := range e.Births {
		best = max(best, precision(b))
	}
	return best
}

// fullDate is the precision of a full date of birth.
const fullDate = 4

// precision orders dates of birth by what they tell: none, a range, a year, a
// month, a day.
func precision(b watchlist.Birth) int {
	switch {
	case b.From.IsZero() || b.IsTooOld():
		return 0
	case !b.To.IsZero():
		return 1
	case b.From.Month == 0:
		return 2
	case b.From.Day == 0:
		return 3
	}
	return fullDate
}
