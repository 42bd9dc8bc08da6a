package matcher

import (
	"maps"
	"slices"

	"vigie/watchlist"
)

// maxSharedLines bounds each table of sharedLines, since Probe.Besides may bring any number of entries.
const maxSharedLines = 4096

// sharedLines holds the lines of evidence that one query has drawn up, by the data of an entry that they depend on. Hundreds of
// namesakes thus cost one comparison. The Params and Pairs of these lines must not be changed. The zero value keeps nothing.
type sharedLines struct {
	names         lineTable[nameKey]
	births        lineTable[watchlist.Birth]
	places        lineTable[string]
	nationalities lineTable[nationalityKey]
}

type nameKey struct {
	name watchlist.Name
	// among is the nationality among which the name is weighed.
	among     watchlist.Country
	isSameDay bool
}

type nationalityKey struct {
	nationality watchlist.Country
	isNamesake  bool
}

// lineTable holds nil where there was nothing to compare.
type lineTable[K comparable] map[K]*watchlist.Evidence

func newSharedLines() sharedLines {
	return sharedLines{lineTable[nameKey]{}, lineTable[watchlist.Birth]{}, lineTable[string]{}, lineTable[nationalityKey]{}}
}

// shareLine gives the line on some values of an entry. Entries that have one value, and the same key for it, share one call of compare.
func shareLine[V any, K comparable](
	table lineTable[K], values []V, keyOf func(V) K, compare func() (watchlist.Evidence, bool),
) (watchlist.Evidence, bool) {
	if table == nil || len(values) != 1 {
		return compare()
	}
	key := keyOf(values[0])
	line, isKnown := table[key]
	if !isKnown {
		if ev, ok := compare(); ok {
			line = &ev
		}
		if len(table) < maxSharedLines {
			table[key] = line
		}
	}
	if line == nil {
		return watchlist.Evidence{}, false
	}
	return *line, true
}

// unshareLines gives the lines of each candidate Params and Pairs of their own, which the reader of a lead may change.
func unshareLines(lists ...[]watchlist.Candidate) {
	for _, c := range slices.Concat(lists...) {
		for i := range c.Evidence {
			line := &c.Evidence[i]
			line.Params, line.Pairs = maps.Clone(line.Params), slices.Clone(line.Pairs)
		}
	}
}
