package edition

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// vanishedIndex has the members of a list that no line has, by their birth and by their case.
type vanishedIndex struct {
	byBirth, byCase, byBoth map[string][]*person
	// caseSizes counts the lines of each case.
	caseSizes map[string]int
}

// maxSmallCase is the most persons of a case in which a mere year of birth still singles somebody out.
const maxSmallCase = 8

// listStrays returns the wanted lines that have found no entry of their own list, and the members that no line has found.
func listStrays(lines, members []*person, listed map[watchlist.EntryID]bool) (fresh, vanished []*person) {
	hasLine := make(map[watchlist.EntryID]bool, len(lines))
	for _, l := range lines {
		if l.partner != nil && listed[l.partner.entry.ID] {
			hasLine[l.partner.entry.ID] = true
		} else if l.line.State == listfile.LineWanted {
			fresh = append(fresh, l)
		}
	}
	return fresh, watchlist.Filter(members, func(e *person) bool { return !hasLine[e.entry.ID] })
}

// pairAnswered pairs the lines of which somebody has said that they are the person of a vanished entry.
func pairAnswered(lines, members []*person, listed map[watchlist.EntryID]bool) {
	fresh, vanished := listStrays(lines, members, listed)
	byAnswer := watchlist.IndexBy(vanished, func(e *person) string { return listfile.AbridgeEntryID(string(e.entry.ID)) })
	for _, l := range fresh {
		e := byAnswer[l.line.Answer]
		if e == nil || l.line.Answer == "" || !isSingle(e) {
			continue
		}
		if l.partner != nil {
			l.partner.partner = nil
		}
		l.partner, e.partner = e, l
	}
}

// findDoubts returns, for each new line that may be the person of vanished entries, those entries, the most alike first. Taking the line
// for a new person would cost the entry what people have added, and taking it for the old one may give a twin his brother's warrant.
func findDoubts(lines, members []*person, listed map[watchlist.EntryID]bool) map[*person][]*person {
	fresh, vanished := listStrays(lines, members, listed)
	x := vanishedIndex{map[string][]*person{}, map[string][]*person{}, map[string][]*person{}, map[string]int{}}
	for _, l := range lines {
		x.caseSizes[l.reference]++
	}
	for _, e := range vanished {
		x.add(e)
		for i := range e.entry.Former {
			former := newPerson(&e.entry.Former[i])
			former.entry = e.entry
			x.add(former)
		}
	}
	doubts := map[*person][]*person{}
	for _, l := range fresh {
		if found := x.find(l); len(found) > 0 {
			doubts[l] = found
		}
	}
	return doubts
}

func (x vanishedIndex) add(e *person) {
	x.byBirth[e.birth] = append(x.byBirth[e.birth], e)
	x.byCase[e.reference] = append(x.byCase[e.reference], e)
	x.byBoth[e.birth+"|"+e.reference] = append(x.byBoth[e.birth+"|"+e.reference], e)
}

func (x vanishedIndex) find(l *person) (found []*person) {
	if l.line.Answer == listfile.AnswerOther {
		return nil
	}
	scores := map[*person]float64{}
	for _, entries := range [][]*person{x.byBoth[l.birth+"|"+l.reference], x.byBirth[l.birth], x.byCase[l.reference]} {
		for _, e := range entries[:min(len(entries), maxPerKey)] {
			if !slices.Contains(found, e) && x.mayBeRespelt(l, e) {
				found, scores[e] = append(found, e), scoreNames(l.line.Name, e.written.Name)
			}
		}
	}
	slices.SortStableFunc(found, func(a, b *person) int { return cmp.Compare(scores[b], scores[a]) })
	return found
}

// mayBeRespelt reports whether a new line and a vanished entry have two of case, birth and name in common, with nothing against the birth.
// A case that the whole file gets by default tells nobody apart.
func (x vanishedIndex) mayBeRespelt(l, e *person) bool {
	hasSameCase := shareCase(l, e) || l.ownCase && IsRetyped(l.line.CaseReference, e.written.CaseReference)
	switch {
	case hasSameCase && shareBirth(l, e) && (l.hasBirthday() || x.caseSizes[l.reference] <= maxSmallCase):
		return true
	case hasSameCase:
		return haveNearBirths(l.birth, e.birth) && haveAlikeNames(l.line.Name, e.written.Name)
	}
	// Namesakes are common, and so are the births that registers write for an unknown day.
	isSameBirth := shareBirth(l, e) && (l.hasBirthday() || !l.ownCase && !differInPapers(l, e) && !differInParents(l, e))
	return isSameBirth && haveAlikeNames(l.line.Name, e.written.Name)
}

// keepDoubted keeps the entries that a question is about from being withdrawn.
func keepDoubted(gone []Gone, doubts map[*person][]*person) []Gone {
	lines := map[watchlist.EntryID][]int{}
	for l, entries := range doubts {
		for _, e := range entries {
			lines[e.entry.ID] = append(lines[e.entry.ID], l.line.Line)
		}
	}
	for i, g := range gone {
		if some := slices.Sorted(slices.Values(lines[g.ID])); len(some) > 0 {
			gone[i].Reason, gone[i].Lines = listfile.GoneUnsure, some[:min(len(some), maxGoneLines)]
		}
	}
	return gone
}
