package edition

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

// matcher says what each line of a file is to the stored entries, once they are paired.
type matcher struct {
	// name is that of the file's list, or "".
	name      string
	isExcerpt bool
	takenOff  *takenoff.Index
	// listed has the list's entries, and shared those of them with a part from elsewhere.
	listed, shared map[watchlist.EntryID]bool
	standingOf     func(*person) standing
	// doubts has the entries whose person a line may be, the most alike first.
	doubts     map[*person][]*person
	mergedRows map[*person]int
	// warrants has the single entries of other lists by name and birth, and byCase all entries by name and case.
	warrants, byCase map[string][]*person
	// isRenumbered tells that the file changes the cases of some entries.
	isRenumbered bool
}

func newMatcher(lines, members, live []*person, listed map[watchlist.EntryID]bool, name string) *matcher {
	m := &matcher{
		name: name, listed: listed, doubts: map[*person][]*person{}, warrants: map[string][]*person{}, byCase: map[string][]*person{},
	}
	if name != "" { // A file without a list's name withdraws nobody for being absent.
		pairAnswered(lines, members, listed)
		m.doubts = findDoubts(lines, members, listed)
	}
	closeLifted(lines)
	m.mergedRows = countMergedRows(lines)
	m.isRenumbered = slices.ContainsFunc(members, func(e *person) bool {
		return !isSingle(e) && e.partner.ownCase && !shareCase(e.partner, e)
	})
	for _, e := range live {
		if isSingle(e) && !listed[e.entry.ID] {
			m.warrants[e.name+"|"+e.birth] = append(m.warrants[e.name+"|"+e.birth], e)
		}
		if key := e.name + "|" + e.reference; e.name != "" && e.reference != "" && len(m.byCase[key]) < maxPerKey {
			m.byCase[key] = append(m.byCase[key], e)
		}
	}
	return m
}

func makeMatch(l, e *person, relation string) listfile.Match {
	return listfile.Match{
		Line: l.line.Line, Entry: string(e.entry.ID), Name: e.entry.Name, Revision: int64(e.entry.Revision), Relation: relation,
	}
}

// match returns the match of a line, whose Relation is "" if there is none.
func (m *matcher) match(l *person) listfile.Match {
	match := listfile.Match{Line: l.line.Line}
	// A rejected line is not written, but its entry counts for the size of the list.
	if l.line.State != listfile.LineWanted && l.line.State != listfile.LineRejected {
		if m.markTakenOff(l); l.partner != nil && m.name != "" {
			match.Entry, match.Relation = string(l.partner.entry.ID), "unwritten"
		}
		return match
	}
	if entries := m.doubts[l]; len(entries) > 0 {
		return makeMatch(l, entries[0], listfile.MaybeListed)
	}
	if e := l.partner; e != nil {
		match = makeMatch(l, e, m.relate(l, e, m.listed[e.entry.ID]))
		if match.Relation == "edition" {
			match.Digest = e.entry.Digest
		}
		if match.Relation == "edition" && !m.shared[e.entry.ID] && !m.isExcerpt {
			match.MergedRows = m.mergedRows[l]
		}
	} else if e := m.findWarrant(l); e != nil {
		if match = makeMatch(l, e, m.relate(l, e, false)); match.Relation == "edition" {
			match.Relation = "listed" // The line does not tell which of the warrants it is.
		}
	}
	if match.Relation == "edition" || match.Relation == "listed" {
		return match
	}
	return m.matchNew(l, match)
}

// matchNew returns the match of a line that would make a new entry: match, unless an entry has its name and case, or its person was
// taken off the list.
func (m *matcher) matchNew(l *person, match listfile.Match) listfile.Match {
	if l.line.State == listfile.LineWanted && l.line.Answer != listfile.AnswerOther {
		namesakes := m.byCase[l.name+"|"+l.reference]
		// Namesakes are common, and a case that the whole file gets by default does not tell them apart.
		single := watchlist.Filter(namesakes, func(e *person) bool {
			mayBeCorrected := haveNearBirths(l.birth, e.birth) && (l.hasBirthday() || e.hasBirthday())
			return isSingle(e) && (l.ownCase || mayBeCorrected)
		})
		switch at := slices.IndexFunc(single, func(e *person) bool { return isAnswered(l, e) }); {
		case at >= 0:
			e := single[at]
			l.partner, e.partner = e, l
			match = makeMatch(l, e, "edition")
			match.KeepsList = e.entry.Source != watchlist.Source{}
			return match
		case len(single) > 0:
			m.doubts[l] = single
			return makeMatch(l, single[0], listfile.MaybeListed)
		case len(namesakes) > 0:
			match = makeMatch(l, namesakes[0], listfile.NamesakeInCase)
		}
	}
	id := m.markTakenOff(l)
	switch {
	case id == "":
		return match
	case !m.isRenumbered && m.takenOff.IsNewCase(makeRow(l.line)): // In a renumbered file, another reference proves no other case.
		return listfile.Match{Line: match.Line, Entry: string(id), Relation: "new_case"}
	}
	return listfile.Match{Line: match.Line, Entry: string(id), Relation: "withdrawn"}
}

// isAnswered reports whether somebody has said that a line is the person of an entry.
func isAnswered(l, e *person) bool {
	return l.line.Answer != "" && l.line.Answer == listfile.AbridgeEntryID(string(e.entry.ID))
}

// findWarrant returns an entry of the person of a line that has stayed single because it fits several, or nil.
func (m *matcher) findWarrant(l *person) *person {
	if l.name == "" {
		return nil
	}
	entries := m.warrants[l.name+"|"+l.birth]
	for _, e := range entries[:min(len(entries), maxPerKey)] {
		isAlike := l.hasBirthday() && !differInPapers(l, e) && !differInParents(l, e)
		if isAlike || shareDocument(l, e) {
			return e
		}
	}
	return nil
}

// markTakenOff returns the withdrawn entry that a line may be about, or "", and makes it the partner of a line without one.
func (m *matcher) markTakenOff(l *person) watchlist.EntryID {
	id := FindTakenOff(m.takenOff, l.line)
	if id != "" && isSingle(l) {
		l.partner = &person{entry: &Stored{ID: id}}
	}
	return id
}

// relate returns the listfile.Match.Relation of a line and its entry. A whole edition may correct the case of its entry. An excerpt
// may not, because the row of the entry's case may be among those that it lacks.
func (m *matcher) relate(l, e *person, isMember bool) string {
	hasList := e.entry.Source != watchlist.Source{}
	isOfOtherList := m.name != "" && !isMember && hasList
	isOtherCase := (l.ownCase || isOfOtherList) && l.reference != e.reference
	mayUpdate := m.name != "" && (!m.isExcerpt || !isOtherCase || isAnswered(l, e))
	// A list that nobody has chosen takes no person from an earlier import, which may be another office's.
	isTypedForCase := e.entry.Batch == "" && l.reference == e.reference
	mayJoin := m.name != "" && !hasList && (isTypedForCase || !listfile.IsProposedName(m.name))
	switch {
	case isMember && (mayUpdate || shareCase(l, e)):
		return "edition"
	case isOtherCase && shareDocument(l, e):
		return "other_warrant"
	case isOtherCase:
		return "other_case"
	case mayJoin || m.standingOf(e) == guest:
		return "edition"
	}
	return "listed"
}

// countMergedRows counts the lines of each merged entry. The count is under the line of its main part, or else under its first.
func countMergedRows(lines []*person) map[*person]int {
	rows := map[watchlist.EntryID][]*person{}
	for _, l := range lines {
		if e := l.partner; e != nil && (e.entry.IsPart || e.entry.IsMerged) {
			rows[e.entry.ID] = append(rows[e.entry.ID], l)
		}
	}
	counts := map[*person]int{}
	for _, some := range rows {
		at := slices.IndexFunc(some, func(l *person) bool { return l.partner.entry.IsMainPart })
		counts[some[max(at, 0)]] = len(some)
	}
	return counts
}
