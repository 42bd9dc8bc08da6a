package names

import (
	"slices"
	"strings"
	"unicode"

	"vigie/watchlist"
)

// ProbeReadings is Readings for a name that is searched for. A nickname of several words counts as it does when it is typed alone.
// Further readings keep the form of the papers from mattering:
//
//	UDDIN JAMAL        JAMAL UDDIN, which is one word in that order
//	MUXXLLER PENXXA    MÜLLER PEÑA, by the escapes of ICAO Doc 9303
func ProbeReadings(n watchlist.Name) []watchlist.Name {
	out := Readings(n)
	if plain := zoneEscapes.Replace(n.Full); plain != n.Full {
		n.Full, n.Surname, n.Given = plain, zoneEscapes.Replace(n.Surname), zoneEscapes.Replace(n.Given)
		out = append(out, Readings(n)...)
	}
	for i := range out {
		out[i].Kind = n.Kind
		out = append(out, listOtherOrders(out[i])...)
	}
	return out[:min(len(out), 2*MaxReadings)]
}

var zoneEscapes = strings.NewReplacer("UXX", "Ü", "Uxx", "Ü", "uxx", "ü", "NXX", "Ñ", "Nxx", "Ñ", "nxx", "ñ")

// listOtherOrders returns a name with its first words moved to the end, for each such order in which Split joins other words.
func listOtherOrders(n watchlist.Name) (out []watchlist.Name) {
	if words, ok := splitPlain(n.Full); ok && !slices.ContainsFunc(words, mayJoin) {
		return nil
	}
	written := strings.FieldsFunc(n.Full, func(r rune) bool { return unicode.IsSpace(r) || r == ',' || r == '-' })
	if len(written) > MaxTokens {
		return nil
	}
	seen := []string{sortWords(n.Full)}
	for first := 1; first < len(written); first++ {
		full := strings.Join(slices.Concat(written[first:], written[:first]), " ")
		if words := sortWords(full); !slices.Contains(seen, words) {
			seen = append(seen, words)
			out = append(out, watchlist.Name{Kind: n.Kind, Script: n.Script, Full: full})
		}
	}
	return out
}

// sortWords returns the folded words of a name in alphabetical order.
func sortWords(full string) string {
	words := strings.Fields(Fold(full))
	slices.Sort(words)
	return strings.Join(words, " ")
}

// IsOneWord reports whether some names are all a single word, which is most often a part of a name. Han characters and Hangul
// write a whole name so.
func IsOneWord(list []watchlist.Name) bool {
	for _, n := range list {
		words := slices.DeleteFunc(Split(n), func(r Raw) bool { return classify(r) == Particle })
		if len(strings.Fields(n.Full)) != 1 || len(words) != 1 || words[0].Syllabic {
			return false
		}
	}
	return len(list) > 0
}
