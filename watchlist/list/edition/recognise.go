package edition

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

// Stored is what Recognise needs of an entry.
type Stored struct {
	listfile.Identity
	// Former are the identities that the entry had before it was corrected. Its row may still go by one of them.
	Former   []listfile.Identity
	ID       watchlist.EntryID
	Revision uint64
	Source   watchlist.Source
	// Batch is the import that made the entry, or "".
	Batch watchlist.BatchID
	// IsMerged marks a merged entry as it is now, and IsPart one of the entries that it was made of. They have the same ID.
	IsMerged, IsPart bool
	// IsMainPart marks the part into which the others were merged.
	IsMainPart bool
	// LacksCreation marks an entry that does not tell how it was made. HasLostSource marks such an entry that came back after a
	// restore, and so may belong to any list.
	LacksCreation, HasLostSource bool
}

// Summarise returns what Recognise needs of an entry that has not ended, and of its parts if it was merged.
func Summarise(e *watchlist.Entry, parts []watchlist.MergedPart) []*Stored {
	creation, hasCreation := e.Created()
	all := []*Stored{{
		Identity: listfile.IdentityOf(e), ID: e.ID, Revision: e.Revision, Source: e.Source, Batch: creation.Batch, IsMerged: len(parts) > 0,
		LacksCreation: !hasCreation,
	}}
	for _, p := range parts {
		all = append(all, &Stored{
			Identity: listfile.IdentityOf(&p.Entry), ID: e.ID, Revision: e.Revision, Source: p.Entry.Source, Batch: p.Batch, IsPart: true,
			IsMainPart: p.Entry.ID == e.ID,
		})
	}
	return all
}

// minEditionSize is the fewest persons of an earlier import by which a file without a name is known as its next edition.
const minEditionSize = 3

// Recognise pairs the persons of a file with the entries that have not ended. name is that of the file's list, or "".
// With isExcerpt, nobody is gone by being absent.
func Recognise(
	persons []listfile.Identity, stored []*Stored, takenOff *takenoff.Index, name string, isExcerpt bool,
) (matches []listfile.Match, gone []Gone) {
	source := watchlist.Source{Format: watchlist.SourceOffice, ID: name}
	var lines, live, merged []*person
	for i := range persons {
		l := newPerson(&persons[i])
		l.line, lines = &persons[i], append(lines, l)
	}
	for _, s := range stored {
		e := newPerson(&s.Identity)
		e.entry, e.ownCase = s, true
		if s.IsMerged {
			merged = append(merged, e)
		} else {
			live = append(live, e)
		}
	}
	restoreCases(lines, slices.Concat(live, merged))
	open := pairSurely(lines, live, merged, source, takenOff)
	batches := findEarlierEditions(live, source)
	isMember := func(e *person) bool {
		return e.entry.Source == source || e.entry.Source == watchlist.Source{} && batches[e.entry.Batch]
	}
	members := filter(live, isMember)
	pair(lines, members, withinCase(correctionRules))
	pair(open, members, correctionRules)
	members = slices.Concat(filter(merged, isMember), members)
	listed, shared := map[watchlist.EntryID]bool{}, map[watchlist.EntryID]bool{}
	for _, e := range members {
		listed[e.entry.ID] = true
	}
	for _, e := range filter(live, func(e *person) bool { return e.entry.IsPart && !isMember(e) }) {
		shared[e.entry.ID] = true
	}
	var doubts map[*person][]*person
	if name != "" { // A file without a list's name withdraws nobody for being absent.
		pairAnswered(lines, members, listed)
		doubts = findDoubts(lines, members, listed)
	}
	closeLifted(lines)
	mergedRows := countMergedRows(lines)
	isRenumbered := slices.ContainsFunc(members, func(e *person) bool {
		return !isSingle(e) && e.partner.ownCase && !shareCase(e.partner, e)
	})
	namesakes := map[string][]*person{}
	for _, e := range filter(live, func(e *person) bool { return isSingle(e) && !listed[e.entry.ID] }) {
		namesakes[e.name+"|"+e.birth] = append(namesakes[e.name+"|"+e.birth], e)
	}
	for _, l := range lines {
		// A rejected line is not written, but its entry counts for the size of the list.
		if l.line.State != listfile.LineWanted && l.line.State != listfile.LineRejected {
			if markTakenOff(l, takenOff); l.partner != nil && name != "" {
				matches = append(matches, listfile.Match{Line: l.line.Line, Entry: string(l.partner.entry.ID), Relation: "unwritten"})
			}
			continue
		}
		m := listfile.Match{Line: l.line.Line}
		if entries := doubts[l]; len(entries) > 0 {
			m.Relation, m.Entry, m.Name = listfile.MaybeListed, string(entries[0].entry.ID), entries[0].entry.Name
			matches = append(matches, m)
			continue
		}
		if e := l.partner; e != nil {
			m.Entry, m.Revision = string(e.entry.ID), int64(e.entry.Revision)
			m.Relation = relate(l, e, name, listed[e.entry.ID], isExcerpt)
			if m.Relation == "edition" && !shared[e.entry.ID] && !isExcerpt {
				m.MergedRows = mergedRows[l]
			}
		}
		if e := findWarrant(l, namesakes); e != nil {
			m.Entry, m.Revision = string(e.entry.ID), int64(e.entry.Revision)
			m.Relation = relate(l, e, name, false, isExcerpt)
			if m.Relation == "edition" {
				m.Relation = "listed" // The line does not tell which of the warrants it is.
			}
		}
		if m.Relation != "edition" && m.Relation != "listed" {
			m = matchTakenOff(m, l, takenOff, isRenumbered)
		}
		if m.Relation != "" {
			matches = append(matches, m)
		}
	}
	if name != "" {
		members = append(members, filter(live, func(e *person) bool { return e.entry.HasLostSource })...)
	}
	outside := filter(live, func(e *person) bool { return !listed[e.entry.ID] && (name == "" || !e.entry.HasLostSource) })
	gone = keepDoubted(listGone(lines, members, shared, takenOff, isExcerpt), doubts)
	return matches, append(gone, listClosedOutside(lines, outside, name, takenOff)...)
}

// pairSurely pairs lines and entries by sureRules. Each warrant gets the line of its own case first. It returns the lines that may
// correct the case of an entry, which a line of a case that was taken off may not.
func pairSurely(lines, live, merged []*person, source watchlist.Source, takenOff *takenoff.Index) (open []*person) {
	own := filter(live, func(e *person) bool { return e.entry.Source == source })
	pairLines := func(lines []*person, rules []rule, groups ...[]*person) {
		// A line that keeps its person on the list comes before one that closes the same person.
		kept := filter(lines, func(l *person) bool { return l.line.State != listfile.LineClosed })
		for _, some := range [][]*person{kept, lines} {
			for _, entries := range groups {
				pair(some, entries, rules)
			}
		}
	}
	pairLines(lines, withinCase(sureRules), own)
	pairLines(lines, withinCase(sureRules), filter(live, func(e *person) bool { return e.entry.Source == watchlist.Source{} }))
	open = filter(lines, func(l *person) bool { return isSingle(l) && !takenOff.HasCase(makeRow(l.line)) })
	pairLines(open, sureRules, own)
	pairLines(lines, withinCase(sureRules), live)
	// A corrected row belongs to its own list's warrant, even if another list has the person under the new details.
	pair(open, own, correctionRules)
	// A merged entry as a whole takes no line of a further case, which would be lost in it.
	pairLines(open, sureRules, live)
	pairLines(lines, withinCase(sureRules), merged)
	pairLines(filter(open, func(l *person) bool { return !l.ownCase }), sureRules, merged)
	return open
}

// findWarrant returns an entry of the person of a line that has stayed single because it fits several, or nil.
func findWarrant(l *person, namesakes map[string][]*person) *person {
	if !isSingle(l) || l.name == "" {
		return nil
	}
	entries := namesakes[l.name+"|"+l.birth]
	for _, e := range entries[:min(len(entries), maxPerKey)] {
		isAlike := l.hasBirthday() && !differInPapers(l, e) && !differInParents(l, e)
		if isAlike || shareDocument(l, e) {
			return e
		}
	}
	return nil
}

// markTakenOff returns the withdrawn entry that a line may be about, or "", and makes it the partner of a line without one.
func markTakenOff(l *person, takenOff *takenoff.Index) watchlist.EntryID {
	id := FindTakenOff(takenOff, l.line)
	if id != "" && isSingle(l) {
		l.partner = &person{entry: &Stored{ID: id}}
	}
	return id
}

// matchTakenOff returns the match of a line that would make a new entry: m, unless its person was taken off the list.
// Where the file changes the cases of other entries, another reference does not prove another case.
func matchTakenOff(m listfile.Match, l *person, takenOff *takenoff.Index, isRenumbered bool) listfile.Match {
	id := markTakenOff(l, takenOff)
	switch {
	case id == "":
		return m
	case !isRenumbered && takenOff.IsNewCase(makeRow(l.line)):
		return listfile.Match{Line: m.Line, Entry: string(id), Relation: "new_case"}
	}
	return listfile.Match{Line: m.Line, Entry: string(id), Relation: "withdrawn"}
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

// MatchMerged returns a match for each merged entry whose parts all have their line in another service's list.
func MatchMerged(persons []listfile.Identity, stored []*Stored, format string) (matches []listfile.Match) {
	lines := map[string]int{}
	for _, p := range persons {
		for _, key := range p.SourceKeys {
			lines[key] = p.Line
		}
	}
	parts, found := map[watchlist.EntryID]int{}, map[watchlist.EntryID]int{}
	for _, s := range stored {
		if s.IsPart {
			parts[s.ID]++
		}
		if s.IsPart && s.Source.Format == format && lines[s.Source.ID] > 0 {
			found[s.ID]++
		}
	}
	for _, s := range stored {
		if s.IsMainPart && found[s.ID] == parts[s.ID] {
			m := listfile.Match{Line: lines[s.Source.ID], Entry: string(s.ID), Relation: "merged", MergedRows: parts[s.ID]}
			matches = append(matches, m)
		}
	}
	return matches
}

// relate returns the listfile.Match.Relation of a line and its entry. A whole edition may correct the case of its entry. An excerpt
// may not, because the row of the entry's case may be among those that it lacks.
func relate(l, e *person, name string, isMember, isExcerpt bool) string {
	isOfOtherList := name != "" && !isMember && e.entry.Source != watchlist.Source{}
	isOtherCase := (l.ownCase || isOfOtherList) && l.reference != e.reference
	mayUpdate := name != "" && (!isExcerpt || !isOtherCase || l.line.Answer == listfile.AbridgeEntryID(string(e.entry.ID)))
	switch {
	case isMember && (mayUpdate || shareCase(l, e)):
		return "edition"
	case isOtherCase && shareDocument(l, e):
		return "other_warrant"
	case isOtherCase:
		return "other_case"
	case name != "" && e.entry.Source == watchlist.Source{} && (!l.ownCase || shareCase(l, e)):
		return "edition" // the entry joins the list
	}
	return "listed"
}

// findEarlierEditions returns the imports without a list's name most of whose persons the file has, under the same cases.
func findEarlierEditions(live []*person, source watchlist.Source) map[watchlist.BatchID]bool {
	size, found := map[watchlist.BatchID]int{}, map[watchlist.BatchID]int{}
	for _, e := range live {
		if s := e.entry; s.Batch != "" && (s.Source == source || s.Source == watchlist.Source{}) {
			size[s.Batch]++
			if l := e.partner; l != nil && (!l.ownCase || shareCase(l, e)) {
				found[s.Batch]++
			}
		}
	}
	batches, total := map[watchlist.BatchID]bool{}, 0
	for batch, n := range found {
		if 2*n > size[batch] {
			batches[batch], total = true, total+n
		}
	}
	if source.ID == "" && total < minEditionSize {
		return nil
	}
	return batches
}
