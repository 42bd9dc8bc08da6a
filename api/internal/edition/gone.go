package edition

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/listfile"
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
func listGone(lines, members []*person, shared map[watchlist.EntryID]bool, isExcerpt bool) (gone []Gone) {
	hasUnread := slices.ContainsFunc(lines,
		func(l *person) bool {
			return isSingle(l) && (l.line.State == listfile.LineRejected || l.line.State == listfile.LineHeld)
		})
	// A file that has nobody of the list is more likely the wrong file.
	doubtsAbsence := hasUnread || len(filter(members, isSingle)) == len(members)
	byEntry, byName := map[watchlist.EntryID][]*person{}, map[string][]*person{}
	for _, l := range lines {
		if l.partner != nil {
			byEntry[l.partner.entry.ID] = append(byEntry[l.partner.entry.ID], l)
		}
		byName[l.name] = append(byName[l.name], l)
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
		case g.Reason == listfile.GoneClosed:
			g.Kind = findKind(byEntry[id], byName)
		}
		gone = append(gone, g)
	}
	return gone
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
		hasSameDetails := l.name == e.name && l.birth == e.birth && !differInPapers(l, e) && !differInParents(l, e)
		isSamePerson := hasSameDetails || shareDocument(l, e)
		isSameCase := !l.ownCase || shareCase(l, e)
		isContradicted := slices.ContainsFunc(byName[l.name], func(other *person) bool {
			isOtherWarrant := l.ownCase && other.ownCase && l.reference != other.reference
			return !isOtherWarrant && other.birth == l.birth && other.line.Ending != kind
		})
		if !isSamePerson || !isSameCase || isContradicted {
			return ""
		}
	}
	return watchlist.EndKind(kind)
}
