package name

import (
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// queryReadings gives the words of each reading that a name of a query is searched by.
func queryReadings(n watchlist.Name) (out [][]names.Raw) {
	for _, r := range names.ProbeReadings(n) {
		if words := names.Split(r); len(words) > 0 {
			out = append(out, words)
		}
	}
	return out
}
