package edition

import (
	"maps"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// minEditionSize is the fewest persons of a list who show, whoever else a file has, that it is an edition of that list.
const minEditionSize = 3

// isSameList reports whether a file is an edition, or a part, of a list with which it has some persons in common. A few persons prove
// nothing, since two offices may want the same ones.
func isSameList(common, listSize, fileSize int) bool {
	hasMostOfList := 2*common > listSize && 5*common >= fileSize
	hasWholeList := common == listSize && common >= minEditionSize
	hasHalfOfEach := common > 1 && 2*common >= max(listSize, fileSize)
	return 2*common > fileSize || hasMostOfList || hasWholeList || hasHalfOfEach
}

// ProposeList returns the list of which a file is an edition, by its persons, or else a new one. stem is what the file's name says of
// the list. A list of that name needs fewer persons in common. sizes has the number of persons of each list.
func ProposeList(persons []listfile.Identity, stored []*Stored, sizes map[string]int, stem string) (best listfile.Proposal) {
	var lines, entries []*person
	for i := range persons {
		l := newPerson(&persons[i])
		l.line, lines = &persons[i], append(lines, l)
	}
	for _, s := range stored {
		if s.Source.Format == watchlist.SourceOffice && !s.IsMerged {
			e := newPerson(&s.Identity)
			e.entry, entries = s, append(entries, e)
		}
	}
	restoreCases(lines, entries)
	counts := countCommon(lines, entries)
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		common, size := counts[name], sizes[name]
		isNamesake := listfile.CutListNumber(name) == stem && 3*common >= min(size, len(lines))
		if common > best.Common && (isNamesake || isSameList(common, size, len(lines))) {
			best = listfile.Proposal{Name: name, Common: common, Size: size}
		}
	}
	for n := 1; best.Name == ""; n++ {
		if name := listfile.NumberList(stem, n); sizes[name] == 0 {
			best.Name = name
		}
	}
	// A file that only ends alerts says nothing of anybody else.
	best.Partial = len(lines) > 0 && !slices.ContainsFunc(lines, func(l *person) bool { return l.line.State != listfile.LineClosed })
	return best
}

// countCommon counts, by list, the lines whose person and case that list has. A line with a near birth may be a correction or a
// namesake, so no more of those count than there are sure ones.
func countCommon(lines, entries []*person) map[string]int {
	listKeys := func(p *person) []string {
		hasName := p.name != ""
		return slices.Concat(p.documents, keyByNameAndBirth(p), keyIf(hasName, p.name, "case", p.reference), keyIf(hasName, p.name))
	}
	byKey := map[string][]*person{}
	for _, e := range entries {
		for _, key := range listKeys(e) {
			byKey[key] = append(byKey[key], e)
		}
	}
	sure, near := map[string]int{}, map[string]int{}
	for _, l := range lines {
		isSure := map[string]bool{}
		for _, key := range listKeys(l) {
			for _, e := range byKey[key][:min(len(byKey[key]), maxPerKey)] {
				lacksBirth := l.birth == "" && l.line.State == listfile.LineRejected
				switch list := e.entry.Source.ID; {
				case l.ownCase && !shareCase(l, e):
				case l.name != e.name && !haveNearNames(l.name, e.name) && !shareBirth(l, e): // The number may be mistyped.
				case shareCase(l, e) || shareDocument(l, e) || l.birth == e.birth || lacksBirth:
					isSure[list] = true
				case !isSure[list] && haveNearBirths(l.birth, e.birth):
					isSure[list] = false
				}
			}
		}
		for list, is := range isSure {
			if is {
				sure[list]++
			} else {
				near[list]++
			}
		}
	}
	for list, n := range sure {
		sure[list] += min(near[list], n)
	}
	return sure
}

// standing is what an entry is to the list of a file. It is 0 for one that has nothing to do with it.
type standing uint8

const (
	// A guest came with a smaller import, such as a file of additions, most of whose persons the file has too. A guest who is in the
	// file joins the list. Nothing shows that another guest has left it.
	guest standing = iota + 1
	member
)

// isUnnamed reports whether nobody has said to which list an entry belongs.
func isUnnamed(s watchlist.Source) bool {
	return s == watchlist.Source{} || s.Format == watchlist.SourceOffice && listfile.IsProposedName(s.ID)
}

// group stands for the entries of one import, or of a list that nobody has named.
type group struct {
	batch watchlist.BatchID
	list  string
}

// findGroup returns the group of an entry of some source and batch, as the file of a list sees it.
func findGroup(source watchlist.Source, batch watchlist.BatchID, list watchlist.Source) (_ group, ok bool) {
	if source == list || source == (watchlist.Source{}) {
		return group{batch: batch}, batch != ""
	}
	return group{list: source.ID}, list.ID != "" && isUnnamed(source)
}

// findStandings returns the function that tells an entry's standing, once lines and entries are paired. The entries whose list nobody
// has named go by the import that made them, or by the list that was proposed for them.
func findStandings(live []*person, source watchlist.Source, fileSize int) func(*person) standing {
	sizes, common := map[group]int{}, map[group]int{}
	for _, e := range live {
		if g, ok := findGroup(e.entry.Source, e.entry.Batch, source); ok {
			sizes[g]++
			if l := e.partner; l != nil && (!l.ownCase || shareCase(l, e)) {
				common[g]++
			}
		}
	}
	standings, total, isProposed := map[group]standing{}, 0, listfile.IsProposedName(source.ID)
	for g, n := range common {
		switch hasMost := 2*n > sizes[g]; {
		case isProposed && g.list == "" && isSameList(n, sizes[g], fileSize), !isProposed && hasMost:
			standings[g], total = member, total+n
		case hasMost:
			standings[g] = guest
		}
	}
	if source.ID == "" && total < minEditionSize {
		clear(standings)
	}
	return func(e *person) standing {
		if e.entry.Source == source {
			return member
		}
		g, _ := findGroup(e.entry.Source, e.entry.Batch, source)
		return standings[g]
	}
}
