package edition

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

// Gone is an entry that the file no longer wants.
type Gone struct {
	*Stored
	// Reason is "absent", "closed" where a line says so, or "unsure" where a line or another list may still want the person.
	Reason string
	// Kind is how the alert ended, if the person's lines leave no doubt.
	Kind watchlist.EndKind
}

// listGone lists the members of a list that its lines no longer want. shared has the entries with a part from elsewhere.
func listGone(lines, members []*person, shared map[watchlist.EntryID]bool, takenOff *takenoff.Index, isExcerpt bool) (gone []Gone) {
	hasUnread := slices.ContainsFunc(lines,
		func(l *person) bool {
			return isSingle(l) && (l.line.State == listfile.LineRejected || l.line.State == listfile.LineHeld)
		})
	// A file that has nobody of the list is more likely the wrong file.
	doubtsAbsence := hasUnread || len(filter(members, isSingle)) == len(members)
	byEntry, byName := map[watchlist.EntryID][]*person{}, groupByName(lines)
	for _, l := range lines {
		if l.partner != nil {
			byEntry[l.partner.entry.ID] = append(byEntry[l.partner.entry.ID], l)
		}
	}
	seen := map[watchlist.EntryID]bool{}
	for _, e := range members {
		id := e.entry.ID
		if seen[id] {
			continue
		}
		seen[id] = true
		g := Gone{Stored: e.entry, Reason: judgeLines(byEntry[id])}
		isAbsent := g.Reason == listfile.GoneAbsent
		switch {
		case g.Reason == "", isAbsent && isExcerpt:
			continue
		case shared[id], e.entry.HasLostSource, isAbsent && doubtsAbsence:
			g.Reason = listfile.GoneUnsure
		case g.Reason == listfile.GoneClosed && isExcerpt && !isSamePerson(byEntry[id][0], byEntry[id][0].partner):
			g.Reason = listfile.GoneUnsure // The entry's own row may be among those that the file lacks.
		case g.Reason == listfile.GoneClosed && e.entry.Batch == "" && FindTakenOff(takenOff, byEntry[id][0].line) != "":
			// The row has ended an entry before, and somebody has listed the person again by hand.
			g.Reason = listfile.GoneUnsure
		case g.Reason == listfile.GoneClosed:
			g.Kind = findKind(byEntry[id], byName)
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
	byName := groupByName(lines)
	for _, l := range lines {
		if l.line.State == listfile.LineHeld && l.partner != nil && findKind([]*person{l}, byName) == watchlist.EndLifted {
			l.line.State = listfile.LineClosed
		}
	}
}

// listClosedOutside lists the entries that a line closes although they are not known as members of its list, as when the file has no
// name and few rows. Only an imported entry of the line's own case is sure: one that a person has typed, or that belongs to another
// named list, has somebody else who wants it.
func listClosedOutside(lines, outside []*person, name string, takenOff *takenoff.Index) []Gone {
	doubted := map[watchlist.EntryID]bool{}
	closed := filter(outside, func(e *person) bool {
		l := e.partner
		return l != nil && l.line.State == listfile.LineClosed && (!l.ownCase || l.reference == e.reference)
	})
	for _, e := range closed {
		isOfOtherList := e.entry.Source != watchlist.Source{} && (name != "" || e.entry.Source.Format != watchlist.SourceOffice)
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
		e := l.partner
		isSameCase := !l.ownCase || shareCase(l, e)
		isContradicted := slices.ContainsFunc(byName[l.name], func(other *person) bool {
			isOtherWarrant := l.ownCase && other.ownCase && l.reference != other.reference
			return !isOtherWarrant && other.birth == l.birth && other.line.Ending != kind
		})
		if !isSamePerson(l, e) || !isSameCase || isContradicted {
			return ""
		}
	}
	return watchlist.EndKind(kind)
}
