package matcher

import (
	"math"
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// nationalIndex is a BiographicIndex that counts by nationality too.
type nationalIndex interface {
	CountAmong(word names.Raw, nationality watchlist.Country) watchlist.WordCount
	Nationals(nationality watchlist.Country) watchlist.Proportion
}

// travellerIndex is a nationalIndex that describes its list for the travellers of each nationality.
type travellerIndex interface {
	nationalIndex
	MakeupFor(travellers watchlist.Country) *watchlist.ListMakeup
}

// plainIndex makes a nationalIndex of a BiographicIndex that knows no nationalities.
type plainIndex struct{ BiographicIndex }

func (x plainIndex) CountAmong(word names.Raw, _ watchlist.Country) watchlist.WordCount {
	return watchlist.WordCount{Listed: x.Count(word)}
}

func (plainIndex) Nationals(watchlist.Country) watchlist.Proportion { return watchlist.Proportion{} }

// listCounts counts the words of names on the list, each once in a query. Its index is nil without Config.Biographics.
type listCounts struct {
	index nationalIndex
	words map[countKey]watchlist.WordCount
}

type countKey struct {
	word        names.Raw
	nationality watchlist.Country
}

func newListCounts(index BiographicIndex) listCounts {
	if index == nil {
		return listCounts{}
	}
	national, ok := index.(nationalIndex)
	if !ok {
		national = plainIndex{index}
	}
	return listCounts{index: national, words: map[countKey]watchlist.WordCount{}}
}

// among gives the counter for an entry of a nationality; stated tells that the probe has a nationality too.
func (c listCounts) among(nationality watchlist.Country, stated bool) score.NationalCounter {
	if c.index == nil {
		return nil
	}
	return func(word names.Raw) watchlist.WordCount {
		key := countKey{word, nationality}
		count, ok := c.words[key]
		if !ok {
			count = c.index.CountAmong(word, nationality)
			c.words[key] = count
		}
		if !stated {
			return withoutNationality([]watchlist.WordCount{count}, c.index.Nationals(nationality))[0]
		}
		return count
	}
}

// withoutNationality adapts the counts of a name's words to a probe that states no nationality. A people's name then
// also tells that the traveller is one of them, which is the share nationals of all. Given name and surname each
// carry the square root of that share.
func withoutNationality(words []watchlist.WordCount, nationals watchlist.Proportion) []watchlist.WordCount {
	if nationals.Count == 0 {
		return words
	}
	words = slices.Clone(words)
	for i := range words {
		words[i].National.Total = int(float64(words[i].National.Total) * math.Sqrt(float64(nationals.Total)/float64(nationals.Count)))
	}
	return words
}
