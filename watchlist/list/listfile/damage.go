package listfile

import (
	"fmt"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// This file finds damage that spreadsheets and editors do to names and numbers, which field validation misses.

var digits = lazyregexp.New(`^[0-9]+$`)

// series identifies the documents of one kind and issuer.
type series struct {
	kind   string
	issuer watchlist.Country
}

// locatedNumber is a document number with its place in the file.
type locatedNumber struct {
	line          int
	field, number string
	of            series
}

// nameSeparator matches what joins several names in one text: "SOW Aïssata / BA Aïcha", "alias", "ou". It does not
// match "dit", which is part of a name in some countries, or the slash in "A/Rahman".
var nameSeparator = lazyregexp.New(`[;|]|\s/|/\s|\s(?i:alias)\s|\sou\s`)

// Doubts lists warnings about names and document numbers that look wrong but may be right.
func Doubts(list []*Record) (out []Problem) {
	var all []locatedNumber
	for _, r := range list {
		out = append(out, r.Warnings...)
		for i, n := range r.Entry.Names {
			if nameSeparator.MatchString(n.Full) {
				out = append(out, Problem{
					r.Line, fmt.Sprintf("/names/%d/full", i), "names_joined",
					"several names seem to stand in one, by which neither is found: put each into a name of its own, in a mapping by split",
				})
			}
		}
		if r.Entry.Source.IsPublic() {
			continue // no spreadsheet has touched another service's file
		}
		for i, d := range r.Entry.Documents {
			all = append(all, locatedNumber{r.Line, fmt.Sprintf("/documents/%d/number", i), d.Number, series{d.Type, d.Issuer}})
		}
	}
	return append(out, findLostDigits(all)...)
}

// reviewLetters asks about a person whose name has lost letters, and who would not be found by it.
func (l *List) reviewLetters(s *Step) {
	if l.foreign == nil && slices.ContainsFunc(s.Person.Names, func(n watchlist.Name) bool { return cell.HasLostLetters(n.Full) }) {
		l.askOfPerson(s, "letters_lost", "a name has lost letters, so a search may miss it: save the original list as xlsx", false)
	}
}

// ReportDoubts is Doubts for reported documents.
func ReportDoubts(list []*Report) []Problem {
	var all []locatedNumber
	for _, r := range list {
		all = append(all, locatedNumber{r.Line, "/number", r.Document.Number, series{r.Document.Type, r.Document.Issuer}})
	}
	return findLostDigits(all)
}

// findLostDigits looks for digits that a spreadsheet dropped, among numbers of one kind and issuer. Leading zeros were
// lost if some numbers are shorter than most and none begins with a zero. Digits after the fifteenth were lost if all
// long numbers end in zeros. Each problem names the first line that it affects.
func findLostDigits(all []locatedNumber) (out []Problem) {
	of := map[series]*seriesStats{}
	for _, n := range all {
		if digits.MatchString(n.number) {
			if of[n.of] == nil {
				of[n.of] = &seriesStats{lengths: map[int]int{}}
			}
			of[n.of].add(n.number)
		}
	}
	for _, n := range all {
		h := of[n.of]
		if h == nil || !digits.MatchString(n.number) {
			continue
		}
		if usual := h.commonLength(); !h.zero && len(n.number) < usual && len(n.number) >= usual-2 {
			out = append(out, Problem{
				n.line, n.field, "zeros_lost",
				"shorter than most numbers of this issuer, of which none begins with 0: " +
					"a spreadsheet takes such zeros away, unless the column is formatted as text",
			})
			h.zero = true
		}
		if len(n.number) > exactDigits && !h.exact {
			out = append(out, Problem{
				n.line, n.field, "digits_lost",
				"all long numbers of this issuer end with 0: " +
					"a spreadsheet makes zeros of the digits after the 15th, unless the column is formatted as text",
			})
			h.exact = true
		}
	}
	return out
}

// exactDigits is how many digits of a number a spreadsheet keeps.
const exactDigits = 15

// seriesStats is what the numbers of a series have in common.
type seriesStats struct {
	lengths map[int]int
	zero    bool // some begin with 0
	exact   bool // some have a digit other than 0 after the first exactDigits
}

func (h *seriesStats) add(number string) {
	h.lengths[len(number)]++
	h.zero = h.zero || number[0] == '0'
	h.exact = h.exact || len(number) > exactDigits && strings.Trim(number[exactDigits:], "0") != ""
}

// commonLength returns the most common length; of several, the longest.
func (h *seriesStats) commonLength() (length int) {
	for n, times := range h.lengths {
		if t := h.lengths[length]; times > t || times == t && n > length {
			length = n
		}
	}
	return length
}
