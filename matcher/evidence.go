package matcher

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"vigie/matcher/score"
	"vigie/watchlist"
)

const (
	// NameThreshold is the least score of a name comparison, 0 to 1, that brings
	// an entry into the candidate list by its name. DESIGN.md, section 3, has what
	// it was measured to cost and to find.
	NameThreshold = score.AlikeFrom
	// weakNameLLR caps what a weak alias may add.
	weakNameLLR = 1.0
	// undecided is the |LLR| up to which a face comparison says nothing.
	undecided = 0.3
	// veryClose is the least LLR of a face that is said to be very close: a hundred
	// times likelier of one person than of two.
	veryClose = 2.0
)

// The reason codes of face evidence.
const (
	// CodeFaceReached: the score reaches the operating point.
	CodeFaceReached = "face_threshold_reached"
	// CodeFaceReachedLow: so does one against a reference of low quality, for which
	// the threshold is stricter.
	CodeFaceReachedLow = "face_low_quality_threshold_reached"
	// CodeFaceLenient: the score reaches the operating point, but strangers often do so
	// too: the threshold of a short list, or of a high target, is low.
	CodeFaceLenient = "face_lenient_threshold_reached"
	// CodeFaceShortOfLow: a reference of low quality reaches the threshold of
	// others, but not its own.
	CodeFaceShortOfLow = "face_low_quality_threshold_missed"
	// CodeFaceAlike: below it, but rather alike.
	CodeFaceAlike = "face_alike"
	// CodeFaceUndecided: the comparison says nothing either way.
	CodeFaceUndecided = "face_undecided"
	// CodeFaceUnlike: speaks against the entry.
	CodeFaceUnlike = "face_unlike"
)

// Admission says by what an entry came into the candidate list.
type Admission struct {
	// Face: the face score reaches the operating point.
	Face bool
	// Name: a primary name or good alias reaches NameThreshold. A weak alias
	// admits nobody.
	Name bool
	// Document: the number is the same, or near (of one whose check digit holds only where
	// the rest speaks for the entry); Exact tells the same, if it can be one document's alone.
	Document, Exact bool
	// Birth: the date of birth and part of a name agree. Such an entry is listed only when its
	// fused evidence passes the threshold.
	Birth bool
	// Word: a name holds the one word that an investigation asks for.
	Word bool
}

// any reports whether an entry belongs in the wide list.
func (a Admission) any() bool { return a.Face || a.Name || a.Document || a.Word }

// compare draws up the evidence between the probe and an entry: one line for
// each thing that both know. What either does not know says nothing.
func (q *query) compare(s *suspect) ([]watchlist.Evidence, Admission) {
	by := Admission{Document: s.byDocument, Exact: s.exact}
	out := make([]watchlist.Evidence, 0, 8) // It has room for each kind of line, and stays on the stack.
	add := func(ev watchlist.Evidence, ok bool) {
		if ok && ev.Code != "" {
			out = append(out, ev)
		}
	}
	if s.face != nil {
		var ev watchlist.Evidence
		ev, by.Face = q.faceEvidence(s.entry, *s.face)
		add(ev, true)
	}
	p, e, compare := q.probe, s.entry, q.m.compare
	if ev, weak, ok := q.compareNames(e); ok {
		by.Name = !weak && ev.Score >= NameThreshold
		by.Birth = (s.byBirth || s.unindexed) && !weak && ev.LLR >= 0 && ev.Code != score.CodeNameDifferent
		by.Word = q.listsBearers && countAgreeingWords(ev) > 0
		if !by.Name && !by.Birth {
			if part, found := q.compareNamesInPart(e); found {
				ev, by.Birth = part, true
			}
		}
		if !by.Name {
			if aliased := q.compareWithWeakAlias(e); aliased.LLR > max(0, ev.LLR) {
				ev, by.Birth = aliased, true
			}
		}
		add(ev, true)
	}
	if p.Birth != (watchlist.Birth{}) && len(e.Births) > 0 {
		add(q.compareBirths(e))
	}
	if p.Birth.Place != "" && len(e.Births) > 0 {
		add(q.compareBirthPlaces(e))
	}
	if p.Parents != (watchlist.Parents{}) && e.Parents != (watchlist.Parents{}) {
		add(q.markStated(score.CompareParents(q.table, p.Parents, e.Parents, e.Names)))
	}
	if p.Sex != "" && e.Sex != "" {
		add(compare.sex(p.Sex, e.Sex))
	}
	if p.Nationality != "" && len(e.Nationalities) > 0 {
		add(q.compareNationalities(e, by.Name || by.Birth))
	}
	if len(p.Documents) > 0 && len(e.Documents) > 0 {
		ev, ok := compare.document(p.Documents, e.Documents)
		add(ev, ok)
		if s.unindexed && ok {
			by.Document, by.Exact = ev.Score > 0, ev.Code == score.CodeDocumentExact || ev.Code == score.CodeDocumentOtherIssuer
		}
	}
	by.Document = by.Document || s.byNeighbour && otherwise(out) > 0
	slices.SortStableFunc(out, func(a, b watchlist.Evidence) int { return cmp.Compare(math.Abs(b.LLR), math.Abs(a.LLR)) })
	return append([]watchlist.Evidence(nil), out...), by
}

func (q *query) compareBirths(e *watchlist.Entry) (watchlist.Evidence, bool) {
	compare := func() (watchlist.Evidence, bool) { return q.m.compare.birth(q.probe.Birth, e.Births) }
	if e.Births[0].Precision() == watchlist.BirthByDay {
		return compare() // Too few entries share a day.
	}
	return shareLine(q.shared.births, e.Births, func(b watchlist.Birth) watchlist.Birth { return b }, compare)
}

func (q *query) compareBirthPlaces(e *watchlist.Entry) (watchlist.Evidence, bool) {
	keyOf := func(b watchlist.Birth) string { return b.Place }
	return shareLine(q.shared.places, e.Births, keyOf, func() (watchlist.Evidence, bool) {
		return q.markStated(score.CompareBirthPlace(q.table, q.probe.Birth.Place, e.Births))
	})
}

// compareNationalities gives the line on nationality. For a namesake it allows for what the name has said already.
func (q *query) compareNationalities(e *watchlist.Entry, isNamesake bool) (watchlist.Evidence, bool) {
	keyOf := func(c watchlist.Country) nationalityKey { return nationalityKey{c, isNamesake} }
	return shareLine(q.shared.nationalities, e.Nationalities, keyOf, func() (watchlist.Evidence, bool) {
		ev, ok := q.m.compare.nationality(q.probe.Nationality, e.Nationalities)
		if q.counts.index != nil && isNamesake {
			ev = score.Shipped().WeighAmongNamesakes(ev, q.counts.index.Nationals(q.nationalityOf(e)))
		}
		return ev, ok
	})
}

// compareNames compares the probe's names with the entry's; weak tells that a
// weak alias is what fits best, and no other name well. A weak alias counts for
// little and admits nobody.
func (q *query) compareNames(e *watchlist.Entry) (ev watchlist.Evidence, weak, ok bool) {
	if len(q.probe.Names) == 0 {
		return ev, false, false
	}
	among := q.nationalityOf(e)
	isSameDay := q.sharesDay(e)
	compare := func(list []watchlist.Name) (watchlist.Evidence, bool) {
		count := q.counts.among(among, q.probe.Nationality != "")
		ev, ok := q.names(list, count)
		if ev.Params[score.ParamNeedsDate] != "" && !isSameDay {
			ev, ok = q.parseNames().CompareStrictly(list, count)
		}
		if ev.Params != nil && watchlist.IsWestAfrican(among) {
			ev.Params[score.ParamWestAfrican] = "true"
		}
		return ev, ok
	}
	keyOf := func(n watchlist.Name) nameKey { return nameKey{n, among, isSameDay} }
	ev, ok = shareLine(q.shared.names, e.Names, keyOf, func() (watchlist.Evidence, bool) { return compare(e.Names) })
	if !ok || !isWeak(ev) {
		return ev, false, ok
	}
	var good []watchlist.Name
	var at []string // their place in e.Names
	for i, n := range e.Names {
		if n.Kind != watchlist.NameWeak {
			good, at = append(good, n), append(at, strconv.Itoa(i))
		}
	}
	if len(good) > 0 {
		if g, found := compare(good); found && g.Score >= NameThreshold {
			if i, err := strconv.Atoi(g.Params["name"]); err == nil && i < len(at) {
				g.Params["name"] = at[i]
			}
			return g, false, true
		}
	}
	ev.LLR = min(ev.LLR, weakNameLLR)
	ev.Reason += " Il s'agit d'un alias peu fiable."
	return ev, true, true
}

// nationalityOf gives the nationality among which an entry's name is weighed: the traveller's if the entry has it,
// else the one that it is counted under.
func (q *query) nationalityOf(e *watchlist.Entry) watchlist.Country {
	if slices.Contains(e.Nationalities, q.probe.Nationality) {
		return q.probe.Nationality
	}
	return watchlist.FindNationality(e)
}

// isWeak reports whether name evidence rests on a weak alias.
func isWeak(ev watchlist.Evidence) bool { return ev.Params["kind"] == string(watchlist.NameWeak) }
