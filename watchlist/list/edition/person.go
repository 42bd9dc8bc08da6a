package edition

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/names"
)

// person is a line or an entry in the form in which the two are compared.
type person struct {
	// name, father and mother have their words folded and sorted.
	name, father, mother string
	birth, reference     string
	documents            []string
	// ownCase tells that the reference is the person's, and not a default for the whole file.
	ownCase bool

	// written is the identity from which all this was made.
	written *listfile.Identity

	// One of line and entry is set. partner is the person's other half, once it is found.
	line    *listfile.Identity
	entry   *Stored
	partner *person
}

func sortWords(text string) string {
	if text == "" {
		return ""
	}
	words := cell.Words(text)
	slices.Sort(words)
	return strings.Join(words, " ")
}

func newPerson(id *listfile.Identity) *person {
	p := &person{name: sortWords(id.Name), father: sortWords(id.Father), mother: sortWords(id.Mother), birth: id.Birth}
	p.written = id
	p.reference, p.ownCase = strings.Join(cell.Words(id.CaseReference), ""), id.OwnCase
	for _, number := range id.Documents {
		if number = docnum.Normalise(number); docnum.Identifies(number) && !slices.Contains(p.documents, number) {
			p.documents = append(p.documents, number)
		}
	}
	return p
}

// restoreCases gives a line the case of its namesake's entry, where a spreadsheet has taken that number for a date or dropped its
// zeros. The line would otherwise make a second warrant.
func restoreCases(lines, entries []*person) {
	byName := map[string][]*person{}
	for _, e := range entries {
		byName[e.name] = append(byName[e.name], e)
	}
	for _, l := range lines {
		namesakes := byName[l.name]
		if !l.ownCase || l.name == "" || slices.ContainsFunc(namesakes, func(e *person) bool { return shareCase(l, e) }) {
			continue
		}
		for _, e := range namesakes {
			if IsRetyped(l.line.CaseReference, e.entry.Identity.CaseReference) {
				l.reference = e.reference
			}
		}
	}
}

// hasBirthday reports whether the birth is a day, and not one that registers write for an unknown day.
func (p *person) hasBirthday() bool {
	return len(p.birth) == len("2006-01-02") && !strings.HasSuffix(p.birth, "-01-01") && !strings.HasSuffix(p.birth, "-12-31")
}

func shareDocument(a, b *person) bool {
	return slices.ContainsFunc(a.documents, func(number string) bool { return slices.Contains(b.documents, number) })
}

func shareBirth(a, b *person) bool { return a.birth != "" && a.birth == b.birth }

func shareCase(line, entry *person) bool { return line.ownCase && line.reference == entry.reference }

// differInPapers reports whether both have documents, and none is the other's but for a typing error.
func differInPapers(a, b *person) bool {
	return len(a.documents) > 0 && len(b.documents) > 0 && !slices.ContainsFunc(a.documents, func(number string) bool {
		return slices.ContainsFunc(b.documents, func(other string) bool { return number == other || docnum.OneEdit(number, other) })
	})
}

func differInParents(a, b *person) bool {
	differ := func(x, y string) bool { return x != "" && y != "" && !haveNearNames(x, y) }
	return differ(a.father, b.father) || differ(a.mother, b.mother)
}

// haveNearNames reports whether each word of the shorter name is in the longer one, but for a typing error.
func haveNearNames(a, b string) bool {
	short, long := strings.Fields(a), strings.Fields(b)
	if len(short) > len(long) {
		short, long = long, short
	}
	for _, word := range short {
		at := slices.Index(long, word)
		if at < 0 {
			at = slices.IndexFunc(long, func(other string) bool { return len(word)+len(other) > 4 && docnum.OneEdit(word, other) })
		}
		if at < 0 {
			return false
		}
		long = slices.Delete(long, at, at+1)
	}
	return len(short) > 0
}

// minAlikeScore is the least names.Comparison.Score of two spellings of one name. Names that differ in a whole word stay below it.
const minAlikeScore = 0.85

// haveAlikeNames reports whether two names, as they were written, may be spellings of one. That is never enough to pair them.
func haveAlikeNames(a, b string) bool {
	return haveNearNames(sortWords(a), sortWords(b)) || scoreNames(a, b) >= minAlikeScore
}

// scoreNames compares two names as a search does.
func scoreNames(a, b string) float64 {
	x, y := names.Parse(watchlist.Name{Full: a}), names.Parse(watchlist.Name{Full: b})
	if len(x.Tokens) == 0 || len(y.Tokens) == 0 {
		return 0
	}
	return names.Compare(x.Tokens, y.Tokens).InAnyOrder().Score
}

// haveNearBirths reports whether one birth is the other made more exact, with one part corrected, or with day and month swapped.
func haveNearBirths(a, b string) bool {
	x, y := strings.Split(a, "-"), strings.Split(b, "-")
	if len(x) < 3 || len(y) < 3 {
		return strings.HasPrefix(a, b) || strings.HasPrefix(b, a)
	}
	return x[0] == y[0] && (x[1] == y[1] || x[2] == y[2] || x[1] == y[2] && x[2] == y[1]) || x[1] == y[1] && x[2] == y[2]
}
