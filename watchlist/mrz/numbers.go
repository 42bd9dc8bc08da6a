package mrz

import (
	"slices"
	"strings"

	"vigie/watchlist/docnum"
)

// MaxOtherNumbers is the most numbers that Document.OtherNumbers gives: a probe takes ten
// documents, five of them from its request and one the zone's own.
const MaxOtherNumbers = 4

// OtherNumbers gives what a list may know the document or its holder by, besides Number:
//
//   - the national number that many states print in the optional data, whole and in its parts;
//   - both numbers without a K at their end, since a filler that is misread as K counts as 20
//     and so changes no check digit;
//   - a card's number with its continuation, where the state lets it run into the optional data
//     without saying so as Doc 9303 asks.
//
// The optional data of a visa is the consulate's own, and is left out.
func (d Document) OtherNumbers() []string {
	var numbers []string
	add := func(printed string) {
		n := docnum.Normalise(printed)
		if n != docnum.Normalise(d.Number) && docnum.Identifies(n) && !slices.Contains(numbers, n) && len(numbers) < MaxOtherNumbers {
			numbers = append(numbers, n)
		}
	}
	add(strings.TrimRight(d.Number, "K<"))
	if d.Format == MRVA || d.Format == MRVB {
		return numbers
	}
	for _, optional := range d.Optional {
		trimmed := strings.TrimRight(optional, "K<")
		add(trimmed)
		if strings.HasPrefix(optional[len(trimmed):], "K") {
			add(trimmed + "K") // a Spanish number may end with this letter
		}
		for part := range strings.SplitSeq(trimmed, "<") {
			add(part)
		}
	}
	if l := layouts[d.Format]; l != nil && l.longNumber && len(d.Optional) > 0 && len(d.Number) == l.number.to-l.number.from {
		rest, _, _ := strings.Cut(d.Optional[0], "<")
		add(d.Number + strings.TrimRight(rest, "K"))
	}
	return numbers
}
