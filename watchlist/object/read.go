package object

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
)

var (
	separator   = lazyregexp.New(`[;,|\n،]| / | (?:ou|or) `)
	conjunction = lazyregexp.New(` (?:et|and) `)
)

// Read returns the objects in a cell. They are of the column's kind, unless the cell calls a vehicle a boat or the reverse.
// Under a header that names several kinds, the form of each value decides.
// isWhole is false if the cell says more than that, and the caller should keep its text.
func Read(kind watchlist.ObjectKind, header, text string) (objects []watchlist.Object, isWhole bool) {
	if len(text) > watchlist.MaxText {
		return nil, false
	}
	isWhole = true
	header = fold(header)
	for _, part := range listParts(kind, header, text) {
		if part = Clean(part); cell.Empty(part) {
			continue
		}
		partKind, values := findValues(chooseKind(kind, header, fold(part)), part)
		read := ""
		for _, value := range values {
			o := watchlist.Object{Kind: partKind, Value: value}
			if len(listForms(o)) > 0 && utf8.RuneCountInString(value) <= watchlist.MaxObjectValue {
				objects, read = append(objects, o), read+value
			}
		}
		isWhole = isWhole && joinWords(read) == joinWords(part)
	}
	return objects, isWhole
}

// listParts returns the parts of a cell that may each name an object. The header is folded.
func listParts(kind watchlist.ObjectKind, header, text string) (parts []string) {
	for _, part := range splitCell(text, separator) {
		sides := splitCell(part, conjunction)
		if len(sides) > 1 {
			if partKind, _ := findValues(chooseKind(kind, header, fold(part)), part); partKind == watchlist.ObjectBoat {
				sides = listBoatReadings(header, part, sides)
			}
		}
		parts = append(parts, sides...)
	}
	return parts
}

var enclosed = lazyregexp.New(quoted.String() + `|\([^()]*\)`)

// splitCell cuts a cell at the separators that stand outside of quotation marks and brackets.
func splitCell(text string, separator *lazyregexp.Regexp) (parts []string) {
	masked := enclosed.ReplaceAllStringFunc(text, func(s string) string { return strings.Repeat("x", len(s)) })
	from := 0
	for _, at := range separator.FindAllStringIndex(masked, -1) {
		parts, from = append(parts, text[from:at[0]]), at[1]
	}
	return append(parts, text[from:])
}

var (
	phoneHeader   = lazyregexp.New(`\b(?:tel|telephones?|phones?|telefon[eo]s?)\b`)
	vehicleHeader = lazyregexp.New(`\b(?:vehicules?|voitures?|plaques?|vehicles?|cars?|plates?|viaturas?|veh?iculos?)\b|سيارة`)
	// seriesAfterDigits tells a plate, such as DK-1234-AB, from a boat's registration, which usually ends in its number.
	seriesAfterDigits = lazyregexp.New(`\d[ .-]?[A-Z]`)
)

// chooseKind returns the kind of a value under a header such as "Pirogue / véhicule". Both texts are folded.
func chooseKind(kind watchlist.ObjectKind, header, text string) watchlist.ObjectKind {
	hasBoats, hasVehicles := boatLabel.MatchString(header), vehicleHeader.MatchString(header)
	switch {
	case hasBoats && shipNumber.MatchString(text):
		return watchlist.ObjectBoat
	case phoneHeader.MatchString(header) && len(findPhones(text)) > 0:
		return watchlist.ObjectPhone
	case hasVehicles && (!hasBoats || slices.ContainsFunc(findPlates(text), seriesAfterDigits.MatchString)):
		return watchlist.ObjectVehicle
	case hasBoats:
		return watchlist.ObjectBoat
	}
	return kind
}

func findValues(kind watchlist.ObjectKind, text string) (watchlist.ObjectKind, []string) {
	switch folded := fold(text); {
	case kind == watchlist.ObjectPhone:
		return kind, findPhones(dashes.Replace(text))
	case boatLabel.MatchString(folded), kind == watchlist.ObjectBoat && !vehicleLabel.MatchString(folded):
		return watchlist.ObjectBoat, findBoats(text)
	}
	return watchlist.ObjectVehicle, findPlates(text)
}

// Clean returns a text on one line, with the digits 0 to 9 and without the invisible marks that come with a copied number.
func Clean(text string) string {
	text = strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cf, unicode.Cc) && !unicode.IsSpace(r) {
			return -1
		}
		return r
	}, docnum.Digits(text))
	return strings.Join(strings.Fields(text), " ")
}
