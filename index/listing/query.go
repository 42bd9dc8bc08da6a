package listing

import (
	"slices"
	"strings"

	"vigie/watchlist/cell"
)

// Query finds whole words in the sort keys of rows. It needs no index, and forgives no misspelling.
type Query struct{ name, reference []string }

// NewQuery returns the query for some words, in any order. A query without a word finds nothing.
func NewQuery(words string) Query {
	return Query{name: cell.Words(words), reference: splitNumbered(foldNumbered(words))}
}

// IsInName reports whether a row's name has all the words.
func (q Query) IsInName(r *Row) bool { return hasAll(r.Name(), q.name, cell.Words) }

// IsInCase reports whether a row's case reference has all the words and numbers.
func (q Query) IsInCase(r *Row) bool { return hasAll(r.Case(), q.reference, splitNumbered) }

// IsOfCase reports whether a row's case reference begins with the words and numbers, each of them whole: DKR-12 takes DKR-12/3, and
// not DKR-120.
func (q Query) IsOfCase(r *Row) bool {
	if len(q.reference) == 0 || !strings.Contains(r.Case(), q.reference[len(q.reference)-1]) {
		return false // Nearly all keys fail here, before anything is allocated.
	}
	own := splitNumbered(r.Case())
	return len(own) >= len(q.reference) && slices.Equal(own[:len(q.reference)], q.reference)
}

func hasAll(key string, words []string, split func(string) []string) bool {
	// Nearly all keys fail here, before anything is allocated.
	if len(words) == 0 || slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(key, word) }) {
		return false
	}
	own := split(key)
	return !slices.ContainsFunc(words, func(word string) bool { return !slices.Contains(own, word) })
}

// splitNumbered returns the words and the numbers in a key of foldNumbered. Each number keeps the two bytes that lead it.
func splitNumbered(key string) (parts []string) {
	for {
		before, rest, hasNumber := strings.Cut(key, "0")
		parts = append(parts, cell.Words(before)...)
		if !hasNumber || rest == "" {
			return parts
		}
		end := min(1+int(rest[0]), len(rest))
		parts = append(parts, "0"+rest[:end])
		key = rest[end:]
	}
}
