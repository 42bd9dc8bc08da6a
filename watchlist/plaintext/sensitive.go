package plaintext

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Kind is what a word speaks of.
type Kind string

// The kinds.
const (
	Ethnicity Kind = "ethnicity"
	Religion  Kind = "religion"
	Politics  Kind = "politics"
	Health    Kind = "health"
)

// SensitiveHit is one finding: the words of the list that were found, folded.
type SensitiveHit struct {
	Kind  Kind
	Words string
}

// FindSensitive gives the first finding of each kind in a text, in the order of the text.
func FindSensitive(text string) (out []SensitiveHit) {
	words := split(text)
	for i := range words {
		for _, t := range loadTable()[words[i].folded] {
			if t.at(words, i) && !slices.ContainsFunc(out, func(h SensitiveHit) bool { return h.Kind == t.kind }) {
				out = append(out, SensitiveHit{t.kind, strings.Join(t.words, " ")})
			}
		}
	}
	return out
}

// word is one word of a text.
type word struct {
	folded string
	// capitals tells that it was written in capitals alone.
	capitals bool
}

// split cuts a text into words without case, accents and plural.
func split(text string) (out []word) {
	for _, f := range strings.FieldsFunc(norm.NFD.String(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.Is(unicode.Mn, r) }) {
		plain := strings.Map(func(r rune) rune {
			if unicode.Is(unicode.Mn, r) {
				return -1
			}
			return r
		}, f)
		out = append(out, word{singular(strings.ToLower(plain)), len(plain) > 1 && plain == strings.ToUpper(plain)})
	}
	return out
}

// singular drops an s at the end of longer words: enough for the three languages, since the
// list goes through it too.
func singular(s string) string {
	if len(s) > 4 {
		return strings.TrimSuffix(s, "s")
	}
	return s
}

// term is a word, or several in a row.
type term struct {
	kind  Kind
	words []string
	// capitals asks for a word in capitals: an abbreviation that is another word without.
	capitals bool
	// unless are words before it, at most three back, with which it means something else.
	unless []string
}

// at reports whether the term stands at a place.
func (t *term) at(words []word, i int) bool {
	if i+len(t.words) > len(words) || t.capitals && !words[i].capitals {
		return false
	}
	for n, w := range t.words {
		if words[i+n].folded != w {
			return false
		}
	}
	return !slices.ContainsFunc(words[max(0, i-3):i], func(w word) bool { return slices.Contains(t.unless, w.folded) })
}
