package access

import (
	"math"
	"strings"

	"vigie/watchlist"
)

// findNearest returns the other name that is the fewest edits away, or "" if none is near. Two names are near if one contains the other,
// or if they differ in at most half of the longer one's letters.
func findNearest(name string, candidates []string) (nearest string) {
	key, fewest := watchlist.OfficeKey(name), math.MaxInt
	for _, candidate := range candidates {
		other := watchlist.OfficeKey(candidate)
		a, b := []rune(key), []rune(other)
		edits := countEdits(a, b)
		isNear := 2*edits <= max(len(a), len(b)) || strings.Contains(key, other) || strings.Contains(other, key)
		if isNear && edits > 0 && edits < fewest {
			nearest, fewest = candidate, edits
		}
	}
	return nearest
}

// countEdits returns the Levenshtein distance of two texts.
func countEdits(a, b []rune) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range a {
		diagonal := row[0]
		row[0] = i + 1
		for j := range b {
			replaced := diagonal
			if a[i] != b[j] {
				replaced++
			}
			diagonal = row[j+1]
			row[j+1] = min(replaced, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
