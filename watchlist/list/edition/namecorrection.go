package edition

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// correctNames completes corrections that were made to one side of a name. Searches compare the full name, so a corrected
// surname or given name must reach it, and the parts must follow a corrected full name. It changes edited in place, and lists
// the names whose correction has no clear place.
func correctNames(stored, edited []watchlist.Name) (errs watchlist.ValidationError) {
	hasSameText := func(a watchlist.Name) func(watchlist.Name) bool {
		return func(b watchlist.Name) bool { return a.Full == b.Full && a.Surname == b.Surname && a.Given == b.Given }
	}
	gone := slices.DeleteFunc(slices.Clone(stored), func(n watchlist.Name) bool { return slices.ContainsFunc(edited, hasSameText(n)) })
	for i := range edited {
		n := &edited[i]
		if slices.ContainsFunc(stored, hasSameText(*n)) {
			continue
		}
		sameFull := slices.IndexFunc(gone, func(old watchlist.Name) bool { return old.Full == n.Full })
		sameParts := slices.IndexFunc(gone, func(old watchlist.Name) bool { return old.Surname == n.Surname && old.Given == n.Given })
		if sameFull >= 0 && !correctFullName(gone[sameFull], n) {
			errs = append(errs, watchlist.FieldError{
				Pointer: "/names/" + strconv.Itoa(i) + "/full", Code: "name_parts_differ",
				Detail: "the changed surname or given name is not in the full name, which is what is searched: correct that too",
			})
		} else if sameFull < 0 && sameParts >= 0 {
			correctNameParts(gone[sameParts], n)
		}
	}
	return errs
}

// correctFullName writes the changed parts of a name into its full form. It returns false if it finds no place for one.
func correctFullName(old watchlist.Name, n *watchlist.Name) bool {
	parts := n.Given + " " + n.Surname
	isRespelled := hasSameWords(n.Surname, old.Surname) && hasSameWords(n.Given, old.Given)
	if !isRespelled && (hasSameWords(parts, n.Full) || hasSameWords(parts, old.Given+" "+old.Surname)) {
		return true // The words only moved between the parts.
	}
	surname, given := locateParts(old)
	type change struct {
		at      span
		was, is string
	}
	changes := []change{{surname, old.Surname, n.Surname}, {given, old.Given, n.Given}}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(b.at.from, a.at.from) }) // The later one goes first.
	for _, c := range changes {
		isThere := slices.ContainsFunc(findPhrase(old.Full, c.is), func(s span) bool {
			return c.at == span{} || s != c.at && s.from <= c.at.from && s.to >= c.at.to
		})
		switch {
		case c.is == c.was || c.is == "" || isThere:
		case c.at != span{}:
			n.Full = n.Full[:c.at.from] + c.is + n.Full[c.at.to:]
		case c.was == "" && (hasSameWords(n.Full, n.Given) || hasSameWords(n.Full, n.Surname)):
			n.Full = parts // The missing part was added.
			return true
		default:
			return false
		}
	}
	return true
}

// correctNameParts makes the parts of a name follow its changed full form. A part that can't be told any more is emptied.
func correctNameParts(old watchlist.Name, n *watchlist.Name) {
	wasSurname, wasGiven := locateParts(old)
	surname, given := locateParts(*n)
	follow := func(part string, was, is, other span) string {
		switch {
		case was == span{}:
			return part
		case is != span{} && n.Full[is.from:is.to] == old.Full[was.from:was.to]:
			return part
		case is != span{}:
			return n.Full[is.from:is.to]
		case other != span{} && hasSameWords(old.Full, old.Given+" "+old.Surname):
			return strings.Trim(n.Full[:other.from]+strings.TrimSpace(n.Full[other.to:]), " ,/")
		}
		rest, hasStart := strings.CutPrefix(n.Full, old.Full[:was.from])
		if rest, hasEnd := strings.CutSuffix(rest, old.Full[was.to:]); hasStart && hasEnd {
			return strings.TrimSpace(rest)
		}
		return ""
	}
	n.Surname, n.Given = follow(n.Surname, wasSurname, surname, given), follow(n.Given, wasGiven, given, surname)
}

// span is a range of bytes in a full name. The zero value stands for none.
type span struct{ from, to int }

// locateParts finds the surname and the given name in the full name, so that they do not overlap.
func locateParts(n watchlist.Name) (surname, given span) {
	surnames, givens := findPhrase(n.Full, n.Surname), findPhrase(n.Full, n.Given)
	for _, g := range givens {
		for _, s := range slices.Backward(surnames) {
			if s.to <= g.from || g.to <= s.from {
				return s, g
			}
		}
	}
	if len(givens) > 0 {
		return span{}, givens[0]
	}
	if len(surnames) > 0 {
		surname = surnames[len(surnames)-1]
	}
	return surname, span{}
}

var nameWord = regexp.MustCompile(`[\pL\pM\pN]+`)

// findPhrase returns the places where the words of a part stand in a full name, whatever their case and accents.
func findPhrase(full, part string) (found []span) {
	words, wanted := nameWord.FindAllStringIndex(full, -1), nameWord.FindAllString(part, -1)
	isSame := func(at []int, word string) bool { return cell.Fold(full[at[0]:at[1]]) == cell.Fold(word) }
	for i := 0; len(wanted) > 0 && i+len(wanted) <= len(words); i++ {
		if run := words[i : i+len(wanted)]; slices.EqualFunc(run, wanted, isSame) {
			found = append(found, span{run[0][0], run[len(run)-1][1]})
		}
	}
	return found
}

func hasSameWords(a, b string) bool {
	return slices.Equal(slices.Sorted(slices.Values(cell.Words(a))), slices.Sorted(slices.Values(cell.Words(b))))
}
