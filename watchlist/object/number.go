package object

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

// This file makes the numbers in objects comparable: a number is its value, however it is written.

// minRepeats is how often one digit must fill a number to be a placeholder. A plate may well have four alike.
const minRepeats = 7

// isPlaceholder reports whether the digits of a number are what a form gets when the number is not known: only zeros, or one
// digit throughout, as in IMO 9999999.
func isPlaceholder(number string) bool {
	digits := keepDigits(number)
	if digits == "" || strings.Trim(digits, digits[:1]) != "" {
		return false
	}
	return digits[0] == '0' || len(digits) >= minRepeats
}

var (
	leadingZeros = lazyregexp.New(`(^|\D)0+(\d)`)
	// fleetNumber matches a number in a boat's folded name, with a label or an ordinal's ending: "ii", "no2", "1er".
	fleetNumber = lazyregexp.New(`\b(?:(?:n[or]?|num)[ .]*)?(\d+)(?:er|ere|eme|e|st|nd|rd|th)?\b|\b([ivx]+)(?:er)?\b`)
)

// dropZeros removes the zeros before each number in a text.
func dropZeros(text string) string { return leadingZeros.ReplaceAllString(text, "$1$2") }

// normaliseNumbers removes the leading zeros from the numbers of some forms.
func normaliseNumbers(forms []form) []form {
	for i := range forms {
		forms[i].text = dropZeros(forms[i].text)
	}
	return slices.Compact(forms)
}

// joinGroups is joinWords with a dash between groups of digits, so that the zeros of a later group count as leading: MB-03-0456 is
// MB-3-456.
func joinGroups(text string) (joined string) {
	for _, word := range cell.Words(text) {
		if joined != "" && unicode.IsDigit(rune(joined[len(joined)-1])) && unicode.IsDigit(rune(word[0])) {
			joined += "-"
		}
		joined += word
	}
	return joined
}

// romanNumbers has the Roman numbers that number a fleet's boats, each at the index of its value.
var romanNumbers = func() (numbers []string) {
	for tens := range 4 {
		for units := range strings.SplitSeq(",i,ii,iii,iv,v,vi,vii,viii,ix", ",") {
			numbers = append(numbers, strings.Repeat("x", tens)+units)
		}
	}
	return numbers
}()

// writeFleetNumbers writes the numbers in a boat's folded name as bare digits.
func writeFleetNumbers(name string) string {
	return fleetNumber.ReplaceAllStringFunc(name, func(found string) string {
		m := fleetNumber.FindStringSubmatch(found)
		if m[1] != "" {
			return m[1]
		}
		if value := slices.Index(romanNumbers, m[2]); value > 0 {
			return strconv.Itoa(value)
		}
		return found
	})
}

// spellNumerals writes the signs that Unicode has for Roman numbers, Ⅰ to Ⅻ, as letters.
func spellNumerals(text string) string {
	for _, r := range text {
		if value := int(unicode.ToUpper(r)-'Ⅰ') + 1; value >= 1 && value <= 12 {
			text = strings.ReplaceAll(text, string(r), " "+romanNumbers[value])
		}
	}
	return text
}
