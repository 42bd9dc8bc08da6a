package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// paperQuestions ask for what completes the papers.
var paperQuestions = []string{watchlist.SettleNameOfTraveller, watchlist.SettleBirthOfTraveller, watchlist.SettleDocumentOfTraveller}

// wordQuestions are those that a traveller can answer by his mere word.
var wordQuestions = []string{watchlist.SettleParentsOfTraveller, watchlist.SettleBirthPlaceOfTraveller}

// questionOrder lists what a traveller can be asked for: first the papers, then the photo, which no lie changes.
var questionOrder = slices.Concat(paperQuestions, []string{watchlist.SettlePhotoOfTraveller}, wordQuestions)

// askFor names what the officer should add to the probe: what would settle one of the candidates, and the
// document's number again when it is close to a reported one.
func (q *query) askFor(candidates []*scored) (out []watchlist.Settle) {
	for _, code := range questionOrder {
		reread := code == watchlist.SettleDocumentOfTraveller && len(q.lead.Documents) > 0 && len(q.probe.Checked) == 0
		if reread || slices.ContainsFunc(candidates, func(c *scored) bool { return slices.Contains(c.questions, code) }) {
			out = appendSettle(out, code)
		}
	}
	return out
}

// questions gives the codes of what the traveller could add that would carry a candidate over the threshold. It names
// only what the entry can be compared with. What incomplete papers lack is always asked for, all else within the budget.
func (q *query) questions(c *scored) (out []string) {
	p, e := q.probe, c.Entry
	worthPhoto, worthAsking := q.isWorthAsking(c)
	unresolved := q.isUnresolved(c)
	if unresolved && len(p.Names) == 0 && len(e.Names) > 0 {
		out = append(out, watchlist.SettleNameOfTraveller)
	}
	if unresolved && precision(p.Birth) < bestPrecision(e) {
		out = append(out, watchlist.SettleBirthOfTraveller)
	}
	// A typed number that is close to the entry's may be mistyped, and the MRZ settles that.
	misread := unresolved && c.by.Document && len(p.Checked) == 0
	if misread || (unresolved || worthAsking) && len(p.Documents) == 0 && slices.ContainsFunc(e.Documents, identifies) {
		out = append(out, watchlist.SettleDocumentOfTraveller)
	}
	if worthPhoto && q.photoWouldTell(e) {
		out = append(out, watchlist.SettlePhotoOfTraveller)
	}
	if worthAsking && !hasOtherParents(c.Evidence) {
		out = append(out, q.descentQuestions(c)...)
	}
	if len(out) == 0 && q.mayHaveMarried(c) && findLine(c.Evidence, watchlist.EvidenceBirthPlace).Code == "" {
		out = append(out, watchlist.SettleBirthPlaceOfTraveller)
	}
	return out
}

// isWorthAsking reports whether a namesake is worth a photo, and whether he is worth the other questions. The papers must
// be rare enough for the budget of questions, and disagree in nothing but nationality and date of birth. Answers do not
// count towards that, so giving one never ends a doubt by itself.
//
// Dates are forged too, so a date that is far off is still worth a photo. It is worth other questions only where the
// name is rare.
func (q *query) isWorthAsking(c *scored) (photo, others bool) {
	e := c.Entry
	canCompare := e.CountEncodedFaces()+len(e.Documents) > 0 || e.Parents != (watchlist.Parents{}) || birthPlaceOf(e) != ""
	isNamesake := c.by.Name || c.by.Birth
	if q.m.c.TargetAskRate == 0 || !isNamesake || !canCompare || slices.ContainsFunc(c.deciding, rulesOutQuestions) {
		return false, false
	}
	papers, limits := withoutLines(c.deciding, isAnswer), q.limitsFor(e)
	gap := findLine(papers, watchlist.EvidenceBirth).Params[score.ParamGap]
	isFarOff := gap == score.GapPlain || gap == score.GapWide
	excess := excessOfName(papers)
	if isFarOff && e.CountEncodedFaces() == 0 && excess == 0 {
		return false, false
	}
	least := limits.ask
	if slices.ContainsFunc(papers, disagrees) {
		least = limits.askDisagreeing
	}
	// An answer settles more than a spelling does, so every spelling raises the same questions.
	spelling := weighRespelling(papers)
	photo = q.reaches(c, papers, least-excess+spelling)
	if isFarOff {
		return photo, photo && excess > 0 && q.reaches(c, papers, leastThreshold-excess+spelling)
	}
	return photo, photo
}

// disagrees reports whether a line speaks against the entry, or shows another nationality, which may count for nothing.
func disagrees(ev watchlist.Evidence) bool {
	return ev.LLR <= -undecided || ev.Code == score.CodeNationalityDiffers
}

// rulesOutQuestions reports whether a line disagrees in a way that no second passport and no estimated or forged date explains.
func rulesOutQuestions(ev watchlist.Evidence) bool {
	return disagrees(ev) && ev.Kind != watchlist.EvidenceNationality && ev.Kind != watchlist.EvidenceBirth
}

// photoWouldTell reports whether the probe lacks a good photo of the person present, and one would count for the entry.
func (q *query) photoWouldTell(e *watchlist.Entry) bool {
	return !q.hasGoodPhoto() && q.comparesFaceOf(e) && (!q.hasMinorsFace(e) || q.m.targetFor(e) > 0)
}

// descentQuestions names the parents and the place of birth as far as the entry's own would carry it over the threshold:
// each that does so alone, or both if it takes both.
func (q *query) descentQuestions(c *scored) []string {
	e := c.Entry
	var codes []string
	var lines []watchlist.Evidence
	if lacksParents(e, c.Evidence) {
		if ev, ok := score.CompareParents(q.table, e.Parents, e.Parents, e.Names); ok {
			codes, lines = append(codes, watchlist.SettleParentsOfTraveller), append(lines, ev)
		}
	}
	// A probe can give a place of birth only beside a date.
	lacksPlace := precision(q.probe.Birth) > 0 && findLine(c.Evidence, watchlist.EvidenceBirthPlace).Code == ""
	if place := birthPlaceOf(e); place != "" && lacksPlace {
		if ev, ok := score.CompareBirthPlace(q.table, place, e.Births); ok {
			codes, lines = append(codes, watchlist.SettleBirthPlaceOfTraveller), append(lines, ev)
		}
	}
	carries := func(more ...watchlist.Evidence) bool {
		all := slices.Concat(c.deciding, more)
		return !lacksProofOfMarriedName(all) && q.reaches(c, all, q.limitsFor(e).refer)
	}
	if len(lines) == 0 || !carries(lines...) {
		return nil
	}
	var alone []string
	for i, ev := range lines {
		if carries(ev) {
			alone = append(alone, codes[i])
		}
	}
	if len(alone) > 0 {
		return alone
	}
	return codes
}

// lacksOneParent reports whether the only parent that the traveller named agrees, and both would carry the entry over the
// threshold. He has answered, but withholding the other name must not clear him.
func (q *query) lacksOneParent(c *scored) bool {
	code := findLine(c.deciding, watchlist.EvidenceParents).Code
	if code != score.CodeFatherSame && code != score.CodeMotherSame {
		return false
	}
	both, _ := score.CompareParents(q.table, c.Entry.Parents, c.Entry.Parents, c.Entry.Names)
	if _, worthAsking := q.isWorthAsking(c); !worthAsking || both.Code != score.CodeParentsSame {
		return false
	}
	others := withoutLines(c.deciding, func(ev watchlist.Evidence) bool { return ev.Kind == watchlist.EvidenceParents })
	return q.reaches(c, append(others, both), q.limitsFor(c.Entry).refer)
}

// birthPlaceOf gives an entry's first place of birth, or "".
func birthPlaceOf(e *watchlist.Entry) string {
	return watchlist.FindOrZero(e.Births, func(b watchlist.Birth) bool { return !names.IsPlaceholder(b.Place) }).Place
}
