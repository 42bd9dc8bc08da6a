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
	// Digest is that of listfile.Match.
	Digest string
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

// Recognise pairs the persons of a file with the entries that have not ended. name is that of the file's list, or "".
// With isExcerpt, nobody is gone by being absent.
func Recognise(
	persons []listfile.Identity, stored []*Stored, takenOff *takenoff.Index, name string, isExcerpt bool,
) (matches []listfile.Match, gone []Gone) {
	if len(stored) == 0 && takenOff.IsEmpty() {
		return nil, nil
	}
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
	standingOf := findStandings(live, source, len(lines))
	isMember := func(e *person) bool { return standingOf(e) == member }
	members := watchlist.Filter(live, isMember)
	pair(lines, members, withinCase(correctionRules))
	pair(open, members, correctionRules)
	members = slices.Concat(watchlist.Filter(merged, isMember), members)
	listed, shared := make(map[watchlist.EntryID]bool, len(members)), map[watchlist.EntryID]bool{}
	for _, e := range members {
		listed[e.entry.ID] = true
	}
	for _, e := range watchlist.Filter(live, func(e *person) bool { return e.entry.IsPart && !isMember(e) }) {
		shared[e.entry.ID] = true
	}
	m := newMatcher(lines, members, live, listed, name)
	m.takenOff, m.shared, m.standingOf, m.isExcerpt = takenOff, shared, standingOf, isExcerpt
	matches = slices.Grow(matches, min(len(lines), len(stored)))
	for _, l := range lines {
		if match := m.match(l); match.Relation != "" {
			matches = append(matches, match)
		}
	}
	for _, e := range watchlist.Filter(live, func(e *person) bool { return isSingle(e) && standingOf(e) == guest && !listed[e.entry.ID] }) {
		members, shared[e.entry.ID] = append(members, e), true
	}
	if name != "" {
		members = append(members, watchlist.Filter(live, func(e *person) bool { return e.entry.HasLostSource })...)
	}
	outside := watchlist.Filter(live, func(e *person) bool { return !listed[e.entry.ID] && (name == "" || !e.entry.HasLostSource) })
	gone = keepDoubted(listGone(lines, members, shared, takenOff, isExcerpt), m.doubts)
	return matches, append(gone, listClosedOutside(lines, outside, name, takenOff)...)
}

// pairSurely pairs lines and entries by sureRules. Each warrant gets the line of its own case first. It returns the lines that may
// correct the case of an entry, which a line of a case that was taken off may not.
func pairSurely(lines, live, merged []*person, source watchlist.Source, takenOff *takenoff.Index) (open []*person) {
	own := watchlist.Filter(live, func(e *person) bool { return e.entry.Source == source })
	pairLines := func(lines []*person, rules []rule, groups ...[]*person) {
		// A line that keeps its person on the list comes before one that closes the same person.
		kept := watchlist.Filter(lines, func(l *person) bool { return l.line.State != listfile.LineClosed })
		for _, some := range [][]*person{kept, lines} {
			for _, entries := range groups {
				pair(some, entries, rules)
			}
		}
	}
	pairLines(lines, withinCase(sureRules), own)
	pairLines(lines, withinCase(sureRules), watchlist.Filter(live, func(e *person) bool { return e.entry.Source == watchlist.Source{} }))
	open = watchlist.Filter(lines, func(l *person) bool { return isSingle(l) && !takenOff.HasCase(makeRow(l.line)) })
	pairLines(open, sureRules, own)
	pairLines(lines, withinCase(sureRules), live)
	// A corrected row belongs to its own list's warrant, even if another list has the person under the new details.
	pair(open, own, correctionRules)
	// A merged entry as a whole takes no line of a further case, which would be lost in it.
	pairLines(open, sureRules, live)
	pairLines(lines, withinCase(sureRules), merged)
	pairLines(watchlist.Filter(open, func(l *person) bool { return !l.ownCase }), sureRules, merged)
	return open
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
