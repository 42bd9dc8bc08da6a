package edition

import (
	"slices"

	"vigie/internal/takenoff"
	"vigie/watchlist"
	"vigie/watchlist/listfile"
)

// Stored is what Recognise needs of an entry.
type Stored struct {
	listfile.Identity
	ID       watchlist.EntryID
	Revision uint64
	Source   watchlist.Source
	// Batch is the import that made the entry, or "".
	Batch       watchlist.BatchID
	IsWithdrawn bool
	// IsMerged marks a merged entry as it is now, and IsPart one of the entries that it was made of. They have the same ID.
	IsMerged, IsPart bool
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
	// A line that keeps its person on the list comes before one that closes the same person.
	kept := filter(lines, func(l *person) bool { return l.line.State != listfile.LineClosed })
	for _, some := range [][]*person{kept, lines} {
		pair(some, filter(live, func(e *person) bool { return e.entry.Source == source }), sureRules)
		pair(some, live, sureRules)
		pair(some, merged, sureRules)
	}
	batches := findEarlierEditions(live, source)
	isMember := func(e *person) bool {
		return e.entry.Source == source || e.entry.Source == watchlist.Source{} && batches[e.entry.Batch]
	}
	members := filter(live, isMember)
	pair(lines, members, correctionRules)
	for _, l := range filter(lines, isSingle) {
		if id := FindTakenOff(takenOff, l.line); id != "" {
			l.partner = &person{entry: &Stored{ID: id, IsWithdrawn: true}}
		}
	}
	members = slices.Concat(filter(merged, isMember), members)
	listed, shared := map[watchlist.EntryID]bool{}, map[watchlist.EntryID]bool{}
	for _, e := range members {
		listed[e.entry.ID] = true
	}
	for _, e := range filter(live, func(e *person) bool { return e.entry.IsPart && !isMember(e) }) {
		shared[e.entry.ID] = true
	}
	for _, l := range lines {
		// A rejected line is not written, but its entry counts for the size of the list.
		keepsEntry := l.line.State == listfile.LineWanted || l.line.State == listfile.LineRejected
		if e := l.partner; e != nil && keepsEntry {
			matches = append(matches, listfile.Match{
				Line: l.line.Line, Entry: string(e.entry.ID), Revision: int64(e.entry.Revision),
				Relation: relate(l, e, name, listed[e.entry.ID]),
			})
		}
	}
	if name != "" {
		members = append(members, filter(live, func(e *person) bool { return e.entry.HasLostSource })...)
	}
	return matches, listGone(lines, members, shared, isExcerpt)
}

func isOtherCase(l, e *person) bool { return l.ownCase && !shareCase(l, e) && !shareDocument(l, e) }

// relate returns the listfile.Match.Relation of a line and its entry.
func relate(l, e *person, name string, isMember bool) string {
	switch {
	case e.entry.IsWithdrawn:
		return "withdrawn"
	case isMember && (name != "" || shareCase(l, e)):
		return "edition"
	case isOtherCase(l, e):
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
