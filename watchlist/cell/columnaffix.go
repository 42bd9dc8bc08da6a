package cell

import (
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/docnum"
)

// affixedNumber has as its group a number that is whole without the letters around it. Fewer digits may need those as their series.
var affixedNumber = lazyregexp.New(`^(?:[A-Z]{1,3}[^A-Z\d]+){0,2}([A-Z]{1,2}\d{6,}|\d\d[A-Z]{2}\d{5}|\d{9,})` +
	`(?:[A-Z]{2,3})?(?:[^A-Z\d]+[A-Z]+\)?){0,2}$`)

// TrimAffixes returns a document's number without the codes of a country or a type around it, as in A04418273/SN and P-A04418273.
// It reports false unless that is a further number to compare. The codes may be part of the number, so callers keep both.
func TrimAffixes(number string) (string, bool) {
	m := affixedNumber.FindStringSubmatch(strings.ToUpper(number))
	if m == nil || m[1] == docnum.Read(number).Bare {
		return "", false
	}
	return m[1], true
}
