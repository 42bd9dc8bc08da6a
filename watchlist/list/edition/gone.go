package edition

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
	"vigie/watchlist/sheet"
)

// Gone is an entry that the file no longer wants.
type Gone struct {
	*Stored
	// Reason is "absent", "closed" where a line says so, or "unsure" where a line or another list may still want the person.
	Reason string
	// Kind is how the alert ended, if the person's lines leave no doubt.
	Kind watchlist.EndKind
	// Lines are the first of the unwritten lines that may be the person's, and so make the reason "unsure".
	Lines []int
}

const (
	// maxGoneLines is the most Gone.Lines.
	maxGoneLines = 5
	// maxComparisons is the most pairs of an unwritten line and an absent entry that are compared. Beyond it, any may concern any.
	maxComparisons = 100_000
)

// doubter finds the lines that are not written, have found no entry, and may be an absent person's.
type doubter struct {
	unread []*person
	// byDocument has the wanted lines without an entry. The node refuses one with the document and the case of another entry.
	byDocument map[string]*person
	caseSizes  map[string]int
	budget     int
}

func newDoubter(lines []*person) *doubter {
	d := &doubter{byDocument: map[string]*person{}, caseSizes: make(map[string]int, len(lines)), budget: maxComparisons}
	for _, l := range lines {
		d.caseSizes[l.reference]++
		switch state := l.line.State; {
		case !isSingle(l):
		case state == listfile.LineRejected || state == listfile.LineHeld:
			d.unread = append(d.unread, l)
		case state == listfile.LineWanted:
			for _, number := range l.documents {
				d.byDocument[number] = l
			}
		}
	}
	return d
}

func (d *doubter) listLines(e *person) (lines []int) {
	for _, number := range e.documents {
		if l := d.byDocument[number]; l != nil && (!l.ownCase || shareCase(l, e)) {
			return []int{l.line.Line}
		}
	}
	for _, l := range d.unread {
		if d.budget--; d.budget < 0 || d.mayConcern(l, e) {
			lines = append(lines, l.line.Line)
		}
		if len(lines) == maxGoneLines {
			break
		}
	}
	return lines
}

// mayConcern reports whether a line has anything in common with an entry. One without a legible name needs only not to contradict it.
func (d *doubter) mayConcern(l, e *person) bool {
	name := l.line.Name
	if l.name == "" || strings.ContainsFunc(name, unicode.IsDigit) || cell.HasLostLetters(name) || sheet.Misread(name) {
		return haveNearBirths(l.birth, e.birth) && !differInPapers(l, e) || shareCase(l, e) || shareDocument(l, e)
	}
	isOfSmallCase := shareCase(l, e) && d.caseSizes[l.reference] <= maxSmallCase
	return isOfSmallCase || shareDocument(l, e) || shareBirth(l, e) || haveAlikeNames(name, e.written.Name)
}

// listGone lists the members of a list that its lines no longer want. shared has the entries with a part from elsewhere.
func listGone(lines, members []*person, shared map[watchlist.EntryID]bool, takenOff *takenoff.Index, isExcerpt bool) (gone []Gone) {
	if len(members) == 0 {
		return nil
	}
	doubts := newDoubter(lines)
	// A file that has nobody of the list is more likely the wrong file.
	doubtsAbsence := len(watchlist.Filter(members, isSingle)) == len(members)
	byEntry := make(map[watchlist.EntryID][]*person, len(lines))
	byName := sync.OnceValue(func() map[string][]*person { return groupByName(lines) })
	for _, l := range lines {
		if l.partner != nil {
			byEntry[l.partner.entry.ID] = append(byEntry[l.partner.entry.ID], l)
		}
	}
	seen := make(map[watchlist.EntryID]bool, len(members))
	for _, e := range members {
		id := e.entry.ID
		if seen[id] {
			continue
		}
		seen[id] = true
		g := Gone{Stored: e.entry, Reason: judgeLines(byEntry[id])}
		isAbsent := g.Reason == listfile.GoneAbsent
		if g.Reason == "" || isAbsent && isExcerpt {
			continue
		}
		if isAbsent {
			g.Lines = doubts.listLines(e)
		} else if g.Reason == listfile.GoneUnsure {
			g.Lines = []int{byEntry[id][0].line.Line}
		}
		switch {
		case shared[id], e.entry.HasLostSource, isAbsent && doubtsAbsence, len(g.Lines) > 0:
			g.Reason = listfile.GoneUnsure
		case g.Reason == listfile.GoneClosed && isExcerpt && !isSameWarrant(byEntry[id][0], byEntry[id][0].partner):
			g.Reason = listfile.GoneUnsure // The entry's own row may be among those that the file lacks.
		case g.Reason == listfile.GoneClosed && e.entry.Batch == "" && FindTakenOff(takenOff, byEntry[id][0].line) != "":
			// The row has ended an entry before, and somebody has listed the person again by hand.
			g.Reason = listfile.GoneUnsure
		case g.Reason == listfile.GoneClosed:
			g.Kind = findKind(byEntry[id], byName())
		}
		gone = append(gone, g)
	}
	return gone
}

func groupByName(lines []*person) map[string][]*person {
	byName := map[string][]*person{}
	for _, l := range lines {
		byName[l.name] = append(byName[l.name], l)
	}
	return byName
}

// closeLifted closes the held lines that say that their measure is lifted, if nothing leaves a doubt about person or case.
func closeLifted(lines []*person) {
	byName := sync.OnceValue(func() map[string][]*person { return groupByName(lines) })
	for _, l := range lines {
		if l.line.State == listfile.LineHeld && l.partner != nil && findKind([]*person{l}, byName()) == watchlist.EndLifted {
			l.line.State = listfile.LineClosed
		}
	}
}

// listClosedOutside lists the entries that a line closes although they are not known as members of its list, as when the file has no
// name and few rows. Only an imported entry of the line's own case is sure: one that a person has typed, or that belongs to another
// named list, has somebody else who wants it.
func listClosedOutside(lines, outside []*person, name string, takenOff *takenoff.Index) []Gone {
	doubted, isChosen := map[watchlist.EntryID]bool{}, name != "" && !listfile.IsProposedName(name)
	closed := watchlist.Filter(outside, func(e *person) bool {
		l := e.partner
		return l != nil && l.line.State == listfile.LineClosed && (!l.ownCase || l.reference == e.reference)
	})
	for _, e := range closed {
		isOfOtherList := !isUnnamed(e.entry.Source) && (isChosen || e.entry.Source.Format != watchlist.SourceOffice)
		if isOfOtherList || e.entry.Batch == "" || e.entry.IsPart || e.partner.reference != e.reference {
			doubted[e.entry.ID] = true
		}
	}
	return listGone(lines, closed, doubted, takenOff, true)
}

// isSamePerson reports whether a line and an entry agree so well that the line can't be a brother's.
func isSamePerson(l, e *person) bool {
	hasSameDetails := l.name == e.name && l.birth == e.birth && !differInPapers(l, e) && !differInParents(l, e)
	return hasSameDetails || shareDocument(l, e)
}

// isSameWarrant reports whether a line is surely about an entry's person, and states no other case.
func isSameWarrant(l, e *person) bool { return isSamePerson(l, e) && (!l.ownCase || shareCase(l, e)) }

// judgeLines returns the Gone.Reason that the lines of one entry give, or "" if they keep it.
func judgeLines(lines []*person) string {
	count := map[string]int{}
	for _, l := range lines {
		count[l.line.State]++
	}
	switch {
	case len(lines) == 0:
		return listfile.GoneAbsent
	case count[listfile.LineClosed] == len(lines):
		return listfile.GoneClosed
	case count[listfile.LineClosed]+count[listfile.LineHeld] > 0:
		return listfile.GoneUnsure
	}
	return ""
}

// findKind returns the kind of ending of an entry's closed lines. There is none if a line may be about a brother or another case, or
// if a second line of that person says something else.
func findKind(closed []*person, byName map[string][]*person) watchlist.EndKind {
	kind := closed[0].line.Ending
	for _, l := range closed {
		isContradicted := slices.ContainsFunc(byName[l.name], func(other *person) bool {
			isOtherWarrant := l.ownCase && other.ownCase && l.reference != other.reference
			return !isOtherWarrant && other.birth == l.birth && other.line.Ending != kind
		})
		if !isSameWarrant(l, l.partner) || isContradicted {
			return ""
		}
	}
	return watchlist.EndKind(kind)
}
