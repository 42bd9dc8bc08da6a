package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// questionOrder lists what a traveller can be asked for: first what completes the papers, then the most telling.
var questionOrder = []string{
	watchlist.SettleNameOfTraveller, watchlist.SettleBirthOfTraveller, watchlist.SettleDocumentOfTraveller,
	watchlist.SettlePhotoOfTraveller, watchlist.SettleParentsOfTraveller, watchlist.SettleBirthPlaceOfTraveller,
}

// askFor names what the officer should add to the probe: what would settle one of the candidates, and the
// document's number again when it is close to a reported one.
func (q *query) askFor(candidates []scored) (out []watchlist.Settle) {
	for _, code := range questionOrder {
		reread := code == watchlist.SettleDocumentOfTraveller && len(q.lead.Documents) > 0 && len(q.probe.Checked) == 0
		if reread || slices.ContainsFunc(candidates, func(c scored) bool { return slices.Contains(c.questions, code) }) {
			out = appendSettle(out, code)
		}
	}
	return out
}

// questions gives the codes of what the traveller could add that would carry a candidate over the threshold. It names
// only what the entry can be compared with. What incomplete papers lack is always asked for, all else within the budget.
func (q *query) questions(c *scored) (out []string) {
	p, e := q.probe, c.Entry
	worthAsking := q.isWorthAsking(c)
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
	if !worthAsking {
		return out
	}
	if q.photoWouldTell(e) {
		out = append(out, watchlist.SettlePhotoOfTraveller)
	}
	return append(out, q.descentQuestions(c)...)
}

// isWorthAsking reports whether the name brought an entry up, everything compared agrees with it, and the papers are
// rare enough for the budget of questions. Answers do not count towards that, so giving one never ends a doubt by itself.
func (q *query) isWorthAsking(c *scored) bool {
	disagrees := func(ev watchlist.Evidence) bool { return ev.LLR <= -undecided }
	if q.m.c.TargetAskRate == 0 || !c.by.Name && !c.by.Birth || slices.ContainsFunc(c.deciding, disagrees) {
		return false
	}
	if e := c.Entry; len(e.Faces)+len(e.Documents) == 0 && e.Parents == (watchlist.Parents{}) && birthPlaceOf(e) == "" {
		return false
	}
	return q.reaches(c, slices.DeleteFunc(slices.Clone(c.deciding), isAnswer), q.limitsFor(c.Entry).ask)
}

// photoWouldTell reports whether the probe lacks a photo of the person present, and one would count for the entry.
func (q *query) photoWouldTell(e *watchlist.Entry) bool {
	return len(q.samples) == len(q.bySource(watchlist.SourceDocument)) && q.comparesFaceOf(e) && q.m.targetFor(e) > 0
}

// descentQuestions names the parents and the place of birth as far as the entry's own would carry it over the threshold:
// each that does so alone, or both if it takes both.
func (q *query) descentQuestions(c *scored) []string {
	e := c.Entry
	var codes []string
	var lines []watchlist.Evidence
	if q.lacksParents(e) {
		if ev, ok := score.CompareParents(q.table, e.Parents, e.Parents, e.Names); ok {
			codes, lines = append(codes, watchlist.SettleParentsOfTraveller), append(lines, ev)
		}
	}
	if place := birthPlaceOf(e); place != "" && q.probe.Birth.Place == "" {
		if ev, ok := score.CompareBirthPlace(q.table, place, e.Births); ok {
			codes, lines = append(codes, watchlist.SettleBirthPlaceOfTraveller), append(lines, ev)
		}
	}
	carries := func(more ...watchlist.Evidence) bool {
		return q.reaches(c, slices.Concat(c.deciding, more), q.limitsFor(e).refer)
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

// birthPlaceOf gives an entry's first place of birth, or "".
func birthPlaceOf(e *watchlist.Entry) string {
	for _, b := range e.Births {
		if b.Place != "" {
			return b.Place
		}
	}
	return ""
}
