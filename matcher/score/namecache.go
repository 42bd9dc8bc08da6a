package score

import (
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// maxCached bounds the number of words, and of names, in a nameCache.
const maxCached = 4096

// nameCache holds what a probe's comparisons with many entries have in common. The zero value keeps nothing.
type nameCache struct {
	tokens   map[names.Raw]*names.Token
	pairings map[watchlist.Name][]pairing
}

// WithCache returns a copy that parses each word and pairs each name only once. It gives the same results, but is not safe for
// concurrent use. The cache tells whom the probe resembles, so drop the copy when the search ends.
func (n Names) WithCache() Names {
	n.cache = nameCache{tokens: map[names.Raw]*names.Token{}, pairings: map[watchlist.Name][]pairing{}}
	return n
}

// getOrMake gives the value of a key, and makes it if the cache lacks it. The cache may be nil.
func getOrMake[K comparable, V any](cache map[K]V, key K, makeValue func(K) V) V {
	value, ok := cache[key]
	if ok {
		return value
	}
	value = makeValue(key)
	if cache != nil && len(cache) < maxCached {
		cache[key] = value
	}
	return value
}
