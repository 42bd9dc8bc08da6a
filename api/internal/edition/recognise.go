package edition

import (
	"slices"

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
}

// Summarise returns what Recognise needs of an entry.
func Summarise(e *watchlist.Entry) *Stored {
	creation, _ := e.Created()
	return &Stored{listfile.IdentityOf(e), e.ID, e.Revision, e.Source, creation.Batch, e.Status == watchlist.StatusWithdrawn}
}

// Gone is an entry that the file no longer wants.
type Gone struct {
	*Stored
	// Reason is "absent", "closed" where a line says so, or "unsure" where a line that is held or unread may be the person's.
	Reason string
}

// minEditionSize is the fewest persons of an earlier import by which a file without a name is known as its next edition.
const minEditionSize = 3

// Recognise pairs the persons of a file with the entries that have not expired. name is that of the file's list, or "".
// With isExcerpt, nobody is gone by being absent.
func Recognise(persons []listfile.Identity, stored []*Stored, name string, isExcerpt bool) (matches []listfile.Match, gone []Gone) {
	source := watchlist.Source{Format: watchlist.SourceOffice, ID: name}
	var lines, live, withdrawn []*person
	for i := range persons {
		l := newPerson(&persons[i])
		l.line, lines = &persons[i], append(lines, l)
	}
	for _, s := range stored {
		e := newPerson(&s.Identity)
		if e.entry, e.ownCase = s, true; !s.IsWithdrawn {
			live = append(live, e)
		} else if s.Source == source {
			withdrawn = append(withdrawn, e)
		}
	}
	// A line that keeps its person on the list comes before one that closes the same person.
	kept := filter(lines, func(l *person) bool { return l.line.State != "closed" })
	for _, some := range [][]*person{kept, lines} {
		pair(some, filter(live, func(e *person) bool { return e.entry.Source == source }), sureRules)
		pair(some, live, sureRules)
	}
	batches := findEarlierEditions(live, source)
	isMember := func(e *person) bool {
		return e.entry.Source == source || e.entry.Source == watchlist.Source{} && batches[e.entry.Batch]
	}
	members := filter(live, isMember)
	pair(lines, members, correctionRules)
	pair(lines, withdrawn, sureRules)
	for _, l := range lines {
		if e := l.partner; e != nil && l.line.State == "" {
			matches = append(matches, listfile.Match{
				Line: l.line.Line, Entry: string(e.entry.ID), Revision: int64(e.entry.Revision), Relation: relate(l, e, name, isMember(e)),
			})
		}
	}
	return matches, listGone(lines, members, isExcerpt)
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

func listGone(lines, members []*person, isExcerpt bool) (gone []Gone) {
	absent := "absent"
	hasUnread := slices.ContainsFunc(lines,
		func(l *person) bool { return isSingle(l) && (l.line.State == "rejected" || l.line.State == "held") })
	// A file that has nobody of the list is more likely the wrong file.
	if hasUnread || len(filter(members, isSingle)) == len(members) {
		absent = "unsure"
	}
	for _, e := range members {
		switch l := e.partner; {
		case l == nil && !isExcerpt:
			gone = append(gone, Gone{e.entry, absent})
		case l != nil && l.line.State == "closed":
			gone = append(gone, Gone{e.entry, "closed"})
		case l != nil && l.line.State == "held":
			gone = append(gone, Gone{e.entry, "unsure"})
		}
	}
	return gone
}
