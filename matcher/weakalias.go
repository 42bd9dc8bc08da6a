package matcher

import (
	"cmp"
	"slices"
	"strconv"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// weakAliasCost is what a name loses for holding a weak alias: about one listed person in ten has it on his papers.
const weakAliasCost = 1.0

// compareWithWeakAlias gives the line on names for a traveller who has the entry's full date of birth, a word of a good
// name and a whole weak alias. Published lists file the name of a clan or a town as a weak alias, and papers have it as a surname.
func (q *query) compareWithWeakAlias(e *watchlist.Entry) (best watchlist.Evidence) {
	if !q.sharesFullDate(e) {
		return best
	}
	count := q.counts.among(q.nationalityOf(e), q.probe.Nationality != "")
	for place, alias := range e.Names {
		if alias.Kind != watchlist.NameWeak {
			continue
		}
		ev, ok := q.names(completeAlias(alias, e.Names), count)
		unmatched := ev.Params[score.ParamUnmatched]
		isWhole := unmatched == "" || unmatched == score.UnmatchedInProbe
		ev.LLR -= weakAliasCost
		if !ok || !isWhole || countAgreeingWords(ev) < 2 || ev.LLR <= best.LLR {
			continue
		}
		ev.Code, ev.Reason = score.CodeNamePartial, "Une partie du nom correspond, avec un alias peu fiable."
		ev.Params["kind"], ev.Params["name"] = string(watchlist.NameWeak), strconv.Itoa(place)
		best = ev
	}
	return best
}

// completeAlias returns a name for each word of the good names: that word and the alias, or the alias if it holds the word.
func completeAlias(alias watchlist.Name, all []watchlist.Name) (out []watchlist.Name) {
	own := names.Split(alias)
	for _, good := range all {
		if good.Kind == watchlist.NameWeak {
			continue
		}
		for _, word := range names.Parse(good).Tokens {
			if word.Class == names.Particle || word.Class == names.Initial {
				continue
			}
			name := watchlist.Name{Kind: watchlist.NameAlias, Full: alias.Full}
			if !slices.Contains(own, word.Raw) {
				name.Full = cmp.Or(word.Source, word.Text) + " " + alias.Full
			}
			out = watchlist.AppendMissing(out, name)
		}
	}
	return out
}
