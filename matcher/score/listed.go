package score

import (
	"math"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// The table of spelling families knows how common the region's usual names are, and takes every
// other word for rare. That is too uncertain for a name to be worth more than MaxNameLLR. The
// list that is searched shows which words are common among the people it is about, so a name
// that is weighed with the list's counts may be worth more.
const (
	// MaxListedNameLLR caps a name that is weighed with the list's counts: one stranger in a million.
	MaxListedNameLLR = 6.0
	// priorEntries is the number of entries that the table's estimate of a share counts for. A
	// shorter list changes the estimate little.
	priorEntries = 300
	// shortList is the number of entries below which that estimate still weighs a sixth or more.
	shortList = 5 * priorEntries
	// priorNationals is the same for a share among the entries of one nationality: what the whole
	// list says of a word counts for so many of them.
	priorNationals = 60
	// leastOfRegional keeps a word from becoming rare on a list of mostly foreign names: the
	// travellers are still the region's.
	leastOfRegional = 0.5
	// mostFrequent caps a word's share, since a list may be about one family.
	mostFrequent = 0.25
)

// NationalCounter says how common a word is on a list, and among the entries of the nationality in question.
type NationalCounter func(word names.Raw) watchlist.WordCount

// CompareCounted is Compare, with pairs, for an entry of the list. It takes a word for as common as it is among the entry's compatriots.
func (n Names) CompareCounted(entry []watchlist.Name, count NationalCounter) (watchlist.Evidence, bool) {
	n.listed = count
	return n.Compare(entry, true)
}

// Smooth estimates a share from a count on the list and from what is expected without a list.
func Smooth(listed watchlist.Proportion, expected float64) float64 {
	return (float64(listed.Count) + float64(priorEntries*expected)) / float64(listed.Total+priorEntries)
}

// listFrequency estimates the share of an area's people whose name holds a word. The local entries correct the table, and the area's
// own entries correct that.
func listFrequency(w watchlist.WordCount) float64 {
	return min(mostFrequent, max(Smooth(w.Listed, Smooth(w.Local, w.Regional)), leastOfRegional*w.Regional))
}

// nationalFrequency is listFrequency among the travellers of the word count's nationality.
func nationalFrequency(w watchlist.WordCount) float64 {
	return smoothNational(w.National, listFrequency(w))
}

func smoothNational(count watchlist.Proportion, expected float64) float64 {
	return min(mostFrequent, (float64(count.Count)+float64(priorNationals*expected))/float64(count.Total+priorNationals))
}

// borneFrequency is nationalFrequency for a prediction, which must not underrate a people's own names. Where the entries of an area or
// a nationality clearly refute what was expected of a word, it goes by them alone.
func borneFrequency(w watchlist.WordCount) float64 {
	inArea := listFrequency(w)
	if share, ok := refute(w.Listed, Smooth(w.Local, w.Regional)); ok && w.Listed.Total < shortList {
		inArea = share
	}
	if share, ok := refute(w.National, inArea); ok {
		return share
	}
	return smoothNational(w.National, inArea)
}

// refute returns a counted share, and whether it is too far above an expected one for chance.
func refute(count watchlist.Proportion, expected float64) (float64, bool) {
	const leastHolders, leastRatio = 4, 2
	share := float64(count.Count) / float64(max(1, count.Total))
	return min(mostFrequent, share), count.Total >= watchlist.LeastNationals && count.Count >= leastHolders && share > leastRatio*expected
}

// wordFrequency is the frequency that a word is weighed by. A word that is rare among the entry's compatriots
// is not thereby rare among the travellers, so it is the higher of the two.
func wordFrequency(w watchlist.WordCount) float64 { return max(listFrequency(w), nationalFrequency(w)) }

// frequencyOf is the share of names that hold the commoner word of a pair.
func (m nameMatch) frequencyOf(p names.Pair) float64 {
	return max(m.frequencyOfWord(m.probe[p.Probe]), m.frequencyOfWord(m.entry[p.Entry]))
}

func (m nameMatch) frequencyOfWord(t *names.Token) float64 {
	if m.listed == nil {
		return t.Frequency
	}
	count := m.listed(t.Raw)
	count.Regional = t.Frequency
	return wordFrequency(count)
}

// weighPair gives the LLR of two words that were paired. A title that is also a given name
// (Cheikh, Serigne) counts like any word once the list says how many bear it.
func (m nameMatch) weighPair(p names.Pair) float64 {
	a, b := m.probe[p.Probe], m.entry[p.Entry]
	if m.listed != nil && a.Class == names.Honorific && b.Class == names.Honorific && strength[p.Rule] <= strength[names.RuleSound] {
		return m.cal.equal(m.frequencyOf(p))
	}
	return m.cal.pair(a, b, p.Rule, p.Score, m.frequencyOf(p))
}

// omitsTitledName reports whether one side alone has a title that is also a given name. It counts where it agrees, so it costs what
// any given name does where it is left out.
func (m nameMatch) omitsTitledName(p names.Pair) bool {
	if m.listed == nil || p.Rule != names.RuleMissing {
		return false
	}
	words, at := m.probe, p.Probe
	if at < 0 {
		words, at = m.entry, p.Entry
	}
	return words[at].Class == names.Honorific && words[at].IsGivenName()
}

// nameLLR turns the sum over a name's words into the LLR of the name; highest is the cap that
// the kind of agreement sets. The fitted curve flattens for large sums because it was fitted
// without a list's counts. With them the sum itself is the better estimate there.
func (c *Calibration) nameLLR(sum, highest float64, listed bool) float64 {
	llr := max(MinNameLLR, min(highest, c.data.Names.At(sum)))
	partialCost := max(0, c.data.Words.Omitted.LLR-c.data.Listed.Partial.LLR)
	switch {
	case !listed || highest < MaxPartialNameLLR || sum <= partialCost:
		return llr
	case highest == MaxPartialNameLLR:
		return min(MaxListedNameLLR, sum-partialCost)
	}
	return max(llr, min(MaxListedNameLLR, sum))
}

// ParamAmongNamesakes is set in a line on nationality whose LLR already allows for the name.
const ParamAmongNamesakes = "among_namesakes"

// WeighAmongNamesakes weighs a line of CompareNationality beside a name that was weighed among the entry's
// compatriots; nationals is their share of the list.
func (c *Calibration) WeighAmongNamesakes(ev watchlist.Evidence, nationals watchlist.Proportion) watchlist.Evidence {
	same, differs := c.NationalityChances(nationals)
	switch {
	case ev.Code == CodeNationalitySame:
		ev.LLR = same.LLR
	case ev.LLR < nationalityOfNeighbour:
		ev.LLR = min(ev.LLR, math.Log10((1-ownNationality)/differs.Share))
	}
	ev.Params = map[string]string{ParamAmongNamesakes: "true"}
	return ev
}
