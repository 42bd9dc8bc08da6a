package evalnames

import (
	"math"
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// matedCounts counts how the names in two records of one person compare. respelt is a part of whole, and long counts
// the entries' names of more than two words.
type matedCounts struct{ all, whole, respelt, partial, otherGiven, long int }

func (c *matedCounts) add(entry, probe watchlist.Name) {
	ev, _ := score.CompareNames([]watchlist.Name{probe}, []watchlist.Name{entry}, true)
	part, _ := score.NewNames([]watchlist.Name{probe}).CompareInPart([]watchlist.Name{entry}, nil)
	c.all++
	if len(names.Split(entry)) > 2 {
		c.long++
	}
	switch unmatched := ev.Params[score.ParamUnmatched]; {
	case unmatched == "":
		c.whole++
		if score.IsRespelt(ev) {
			c.respelt++
		}
	case unmatched != score.UnmatchedInBoth:
		c.partial++
	case part.Code == score.CodeNameOtherGiven:
		c.otherGiven++
	}
}

// estimateOtherLength returns the chance that a stranger who bears two words of a name has a longer or a shorter one. A name with two
// given names holds a certain one twice as often.
func (c *matedCounts) estimateOtherLength() float64 {
	long := estimateShare(c.long, c.all)
	longAmongBearers := 2 * long / (1 + long)
	return 2 * longAmongBearers * (1 - longAmongBearers)
}

// estimateShare adds half a count, so that an outcome that was never seen is still possible.
func estimateShare(count, total int) float64 { return (float64(count) + 0.5) / float64(total+1) }

// fitListed fits Fellegi-Sunter weights, log10(m/u), on public figures. Their publishers spell alike more often than the registers of two
// countries do, so the made-up people have an equal say in how often a name is respelt or shortened.
func fitListed(figures []Person, madeUp []fitPerson) score.ListedModel {
	var published, drawn matedCounts
	for _, p := range figures {
		for _, other := range p.Others {
			published.add(full(p.Name), full(other.Name))
		}
	}
	for _, p := range madeUp {
		drawn.add(p.names[0], p.names[1])
	}
	respelt := (estimateShare(published.respelt, published.whole) + estimateShare(drawn.respelt, drawn.whole)) / 2
	partial := (estimateShare(published.partial, published.all) + estimateShare(drawn.partial, drawn.all)) / 2
	strangers := compareStrangers(figures)
	// Few strangers share a whole name, so the chance of one spelling is counted on words and taken twice.
	sameByChance := math.Pow(estimateShare(strangers.sameSpellings, strangers.sharedWords), 2)
	partialByChance := (published.estimateOtherLength() + drawn.estimateOtherLength()) / 2
	weigh := func(ratio float64, mated, others int) score.Count {
		return score.Count{LLR: round(math.Log10(ratio)), Mated: mated, Others: others}
	}
	return score.ListedModel{
		SameSpelling:  weigh((1-respelt)/sameByChance, published.whole-published.respelt, strangers.sameSpellings),
		OtherSpelling: weigh(respelt/(1-sameByChance), published.respelt, strangers.sharedWords-strangers.sameSpellings),
		Partial:       weigh(partial/partialByChance, published.partial, 0),
		// Nearly every stranger has another given name, so u is 1.
		OtherGiven: weigh(estimateShare(published.otherGiven, published.whole), published.otherGiven, 0),
		RareName: weigh(estimateShare(published.whole, published.all)/estimateShare(strangers.rareNamesakes, strangers.rarePairs),
			published.whole, strangers.rareNamesakes),
	}
}

// strangerCounts counts how the names of two persons compare.
type strangerCounts struct {
	// sharedWords are the words of one family between persons of the region, and sameSpellings those that are written alike.
	sharedWords, sameSpellings int
	// rarePairs are the pairs of compatriots whose first has a word outside the table. In rareNamesakes the other bears all its words.
	rarePairs, rareNamesakes int
}

func compareStrangers(figures []Person) (c strangerCounts) {
	words := watchlist.Map(figures, func(p Person) []*names.Token { return names.Parse(full(p.Name)).Tokens })
	for i, name := range words {
		isRare := slices.ContainsFunc(name, func(t *names.Token) bool { return len(t.Families) == 0 })
		for k, other := range words {
			if i == k {
				continue
			}
			if figures[i].IsOfRegion() && figures[k].IsOfRegion() {
				c.addWords(name, other)
			}
			if isRare && figures[i].Nationality == figures[k].Nationality {
				c.addRareName(name, other)
			}
		}
	}
	return c
}

func holdsSpelling(name []*names.Token, word *names.Token) bool {
	return slices.ContainsFunc(name, func(t *names.Token) bool { return t.Text == word.Text })
}

func (c *strangerCounts) addWords(name, other []*names.Token) {
	for _, word := range name {
		if !slices.ContainsFunc(other, word.SharesFamily) {
			continue
		}
		c.sharedWords++
		if holdsSpelling(other, word) {
			c.sameSpellings++
		}
	}
}

func (c *strangerCounts) addRareName(name, other []*names.Token) {
	isLacking := func(word *names.Token) bool {
		return !holdsSpelling(other, word) && !slices.ContainsFunc(other, word.SharesFamily)
	}
	c.rarePairs++
	if !slices.ContainsFunc(name, isLacking) {
		c.rareNamesakes++
	}
}
