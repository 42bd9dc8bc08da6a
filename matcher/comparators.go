package matcher

import (
	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// compareWithEntry compares a probe's names with those of one entry; count may be nil.
type compareWithEntry = func(entry []watchlist.Name, count score.NationalCounter) (watchlist.Evidence, bool)

// comparators are the pure functions that compare a probe with an entry in one
// respect. Their second result is false when there was nothing to compare.
type comparators struct {
	// names prepares the probe's names for comparison with many entries.
	names       func(table names.Tokenizer, probe []watchlist.Name) compareWithEntry
	birth       func(probe watchlist.Birth, entry []watchlist.Birth) (watchlist.Evidence, bool)
	sex         func(probe, entry watchlist.Sex) (watchlist.Evidence, bool)
	nationality func(probe watchlist.Country, entry []watchlist.Country) (watchlist.Evidence, bool)
	document    func(probe, entry []watchlist.Document) (watchlist.Evidence, bool)
}

// tokenIndex is a NameIndex that keeps the tokens of the listed words.
type tokenIndex interface {
	ShareTokens(table *names.Table) names.Tokenizer
}

// shareTokens returns what gives a table's tokens most quickly.
func (m *Matcher) shareTokens(table *names.Table) names.Tokenizer {
	if index, ok := m.c.Names.(tokenIndex); ok {
		return index.ShareTokens(table)
	}
	return table
}

// standard are the comparators of matcher/score.
func standard() comparators {
	return comparators{
		names: func(table names.Tokenizer, probe []watchlist.Name) compareWithEntry {
			return score.NewNamesBy(table, probe).WithCache().CompareCounted
		},
		birth:       score.CompareListedBirth,
		sex:         score.CompareSex,
		nationality: score.CompareNationality,
		document:    score.CompareDocument,
	}
}
