package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// The codes of the adjustments that allow for namesakes and relatives.
const (
	// CodeFamilyCountsOnce: surname, parents and place of birth are one piece of evidence, which brothers and sisters share.
	CodeFamilyCountsOnce = "family_counts_once"
	// CodeBirthTellsApart: the date of birth is plainly another, so the name is not taken for as rare as the tables say.
	CodeBirthTellsApart = "birth_date_tells_apart"
)

const (
	// namesakeLLR is the most that a name of two words and its nationality are worth beside another date of birth. A name
	// that the tables lack may be an everyday name in its own country.
	namesakeLLR = leastThreshold
	// furtherWordLLR is what each further word adds to that, if the whole name agrees.
	furtherWordLLR = 1.5
	// everydayWords is the number of everyday names that many people bear together: Mamadou Lamine Diallo.
	everydayWords = 3
	// otherDayCost keeps another everyday name with another day of the same year below every threshold.
	otherDayCost = 0.4
)

// findLine gives the line of a kind, or the zero value.
func findLine(evidence []watchlist.Evidence, kind watchlist.EvidenceKind) watchlist.Evidence {
	return watchlist.FindOrZero(evidence, func(ev watchlist.Evidence) bool { return ev.Kind == kind })
}

// looksLikeSibling reports whether given names and dates of birth differ as those of two brothers do. Two children of
// the same parents never have the same whole name: that is one person with a forged date.
func looksLikeSibling(name, birth watchlist.Evidence) bool {
	unmatched, gap := name.Params[score.ParamUnmatched], birth.Params[score.ParamGap]
	switch {
	case name.Code == score.CodeNameOfTwin, name.Code == score.CodeNameOtherGiven:
		return true
	case score.IsWholeName(name):
		return false
	case gap == score.GapPlain:
		return unmatched != "" || name.Code == score.CodeNameNear
	case gap == score.GapWide, gap == score.GapRegistered:
		return unmatched == score.UnmatchedInProbe || unmatched == score.UnmatchedInBoth
	}
	return false
}

// isAnotherName reports whether two names differ in a word, and not only by one that is left out.
func isAnotherName(name watchlist.Evidence) bool {
	return !score.IsWholeName(name) && (name.Code == score.CodeNameNear || name.Params[score.ParamUnmatched] == score.UnmatchedInBoth)
}

// excessOfName gives what name and nationality are worth beyond a namesake's, where the dates of birth tell two persons apart.
func excessOfName(evidence []watchlist.Evidence) float64 {
	name, birth := findLine(evidence, watchlist.EvidenceName), findLine(evidence, watchlist.EvidenceBirth)
	gap, isEveryday := birth.Params[score.ParamGap], name.Params[score.ParamEveryday] != ""
	limit := namesakeLLR
	switch {
	case looksLikeSibling(name, birth):
	case isEveryday && birth.Code == score.CodeBirthYearOnly && isAnotherName(name):
		limit -= birth.LLR + otherDayCost
	case isEveryday && (gap == score.GapPlain || birth.Code == score.CodeBirthDiffers):
		limit += furtherWordLLR * float64(max(0, countAgreeingWords(name)-everydayWords))
	case gap == score.GapPlain:
		limit += furtherWordLLR * float64(max(0, countAgreeingWords(name)-2))
		if score.MayBeMisdated(name, birth) {
			limit = max(limit, score.Shipped().Listed().RareName.LLR)
		}
	default:
		return 0
	}
	return max(0, name.LLR+max(0, findLine(evidence, watchlist.EvidenceNationality).LLR)-limit)
}

func countAgreeingWords(name watchlist.Evidence) (words int) {
	return watchlist.Count(name.Pairs, func(pair watchlist.TokenPair) bool { return pair.LLR > 0 })
}

// excessOfFamily gives what parents and place of birth say that tells nobody apart: all of it for somebody who looks like
// a sibling, and otherwise the place, once both parents have named the family.
func excessOfFamily(evidence []watchlist.Evidence) float64 {
	parents := findLine(evidence, watchlist.EvidenceParents)
	place := max(0, findLine(evidence, watchlist.EvidenceBirthPlace).LLR)
	switch {
	case parents.LLR <= 0 && place == 0:
		return 0
	case looksLikeSibling(findLine(evidence, watchlist.EvidenceName), findLine(evidence, watchlist.EvidenceBirth)):
		return max(0, parents.LLR) + place
	case parents.Code == score.CodeParentsSame:
		return place
	}
	return 0
}

// adjustForRelatives takes off the sum what a namesake or a relative has in common with the listed person.
func adjustForRelatives(evidence []watchlist.Evidence) (out []watchlist.Adjustment) {
	if excess := excessOfName(evidence); excess > 0 {
		out = append(out, watchlist.Adjustment{
			Code: CodeBirthTellsApart, LLR: -excess,
			Reason: "La date de naissance est une autre : ce nom peut être celui d'un homonyme ou d'un parent, et compte moins.",
		})
	}
	if excess := excessOfFamily(evidence); excess > 0 {
		out = append(out, watchlist.Adjustment{
			Code: CodeFamilyCountsOnce, LLR: -excess,
			Reason: "Frères et sœurs partagent nom de famille, parents et lieu de naissance : cela ne compte qu'une fois.",
		})
	}
	return out
}

// compareNamesInPart gives the line on names for an entry of the traveller's year of birth that its whole name did not
// admit. Only a clipped given name does without the same full date.
func (q *query) compareNamesInPart(e *watchlist.Entry) (watchlist.Evidence, bool) {
	p := q.probe
	if !slices.ContainsFunc(e.Births, func(b watchlist.Birth) bool { return b.From.Year == p.Birth.From.Year }) {
		return watchlist.Evidence{}, false
	}
	count := q.counts.among(q.nationalityOf(e), p.Nationality != "")
	ev, ok := q.parseNames().CompareInPart(e.Names, count)
	isSameDate := q.sharesFullDate(e)
	switch ev.Code {
	case score.CodeNameSingle:
		return ev, isSameDate
	case score.CodeNameOtherGiven:
		return ev, isSameDate && p.Birth.Precision() == watchlist.BirthByDay && !areOppositeSexes(p.Sex, e.Sex)
	case score.CodeNameOtherSurname:
		return ev, isSameDate && p.Sex != watchlist.SexMale && e.Sex != watchlist.SexMale
	}
	return ev, ok
}

func areOppositeSexes(a, b watchlist.Sex) bool {
	ev, _ := score.CompareSex(a, b)
	return ev.Code == score.CodeSexDiffers
}

// lacksProofOfMarriedName reports whether the surname differs, and neither parents nor face say that the person is the same.
// A given name and a birthday are shared by too many to refer anybody.
func lacksProofOfMarriedName(evidence []watchlist.Evidence) bool {
	if findLine(evidence, watchlist.EvidenceName).Code != score.CodeNameOtherSurname {
		return false
	}
	return !slices.ContainsFunc(evidence, func(ev watchlist.Evidence) bool { return isAnswer(ev) && ev.LLR >= corroborates })
}

// mayHaveMarried reports whether a woman has the given name and the birthday of an entry with a place of birth, and only her surname
// speaks against it. She is asked for that place. If it agrees too, the second line asks her further.
func (q *query) mayHaveMarried(c *scored) bool {
	if findLine(c.deciding, watchlist.EvidenceName).Code != score.CodeNameOtherSurname || birthPlaceOf(c.Entry) == "" {
		return false
	}
	isWoman := q.probe.Sex == watchlist.SexFemale || c.Entry.Sex == watchlist.SexFemale
	differsOtherwise := hasOtherParents(c.Evidence) || slices.ContainsFunc(c.deciding, func(ev watchlist.Evidence) bool {
		return ev.Kind != watchlist.EvidenceName && rulesOutQuestions(ev)
	})
	return isWoman && q.probe.Birth.Precision() == watchlist.BirthByDay && q.m.c.TargetAskRate > 0 && !differsOtherwise
}
