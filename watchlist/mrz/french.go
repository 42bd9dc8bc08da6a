package mrz

import "strings"

// FrenchID is the zone of the French identity card of 1988 to 2021: two lines of 36 in a layout
// of its own, without nationality or date of expiry. Compose does not print it.
const FrenchID Format = "FRA-ID"

// frenchLayout has the surname and the issuing office in the first line, and number, given
// names, birth and sex in the second. The last digit covers everything before it.
var frenchLayout = &layout{
	lines: 2, width: 36, code: span{0, 0, 2}, issuer: span{0, 2, 5}, name: span{0, 5, 30},
	number: span{1, 0, 12}, given: span{1, 13, 27}, birth: span{1, 27, 33}, sex: span{1, 34, 35},
	nationality:    span{0, 2, 5}, // only French nationals hold the card
	composite:      []span{{0, 0, 36}, {1, 0, 35}},
	compositeDigit: span{1, 35, 36},
}

// isFrenchID tells the card from a TD2 by where a TD2 has the letters of the nationality: the
// card has digits there, of which one may be misread.
func isFrenchID(lines []string) bool {
	digits := 0
	for _, c := range layouts[TD2].nationality.of(lines) {
		if c >= '0' && c <= '9' {
			digits++
		}
	}
	return strings.HasPrefix(lines[0], "IDFRA") && digits >= 2
}

// frenchNameField joins the card's two name fields as Doc 9303 prints a name. The card parts
// given names by two fillers, which would read as further identifiers.
func frenchNameField(lines []string) string {
	surname := strings.TrimRight(blankTail(frenchLayout.name.of(lines)), "<")
	given := frenchLayout.given.of(lines)
	field := surname + "<<" + strings.ReplaceAll(given, "<<", "<")
	if strings.HasSuffix(given, "<") {
		field += "<"
	}
	return field
}
