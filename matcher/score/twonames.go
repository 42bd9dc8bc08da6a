package score

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"
	"sync"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// ParamNeedsDate is set in a line on names that holds only beside the same full date of birth. Names.CompareStrictly gives the line
// for other dates.
const ParamNeedsDate = "needs_date"

// ParamEveryday is set in a line on names whose agreeing words are all everyday names.
const ParamEveryday = "everyday"

// leastEverydayHolders is the number of entries from which a word that no table knows is an everyday name.
const leastEverydayHolders = 5

//go:embed givennames.txt
var givenNamesText string

// givenNames has the number of each word's line in givennames.txt, from 1.
var givenNames = sync.OnceValue(func() map[string]int {
	lines := map[string]int{}
	for i, line := range strings.Split(givenNamesText, "\n") {
		if strings.HasPrefix(line, "#") {
			continue
		}
		for word := range strings.FieldsSeq(line) {
			lines[word] = i + 1
		}
	}
	return lines
})

// CompareStrictly is CompareCounted for two records that do not share a full date of birth. Two real given names are then two
// names however alike they are, and two given names inside a longer name count like a weak alias.
func (n Names) CompareStrictly(entry []watchlist.Name, count NationalCounter) (watchlist.Evidence, bool) {
	n.isStrict = true
	return n.CompareCounted(entry, count)
}

// ParamWestAfrican is set in a line on names if the entry's nationality is one of those on which ListedModel was fitted.
const ParamWestAfrican = "west_african"

// MayBeMisdated reports whether two lines show a West African entry's very name, and dates as close as one person's records often are.
func MayBeMisdated(name, birth watchlist.Evidence) bool {
	years, _ := strconv.Atoi(birth.Params["years"])
	return name.Params[ParamWestAfrican] != "" && IsWholeName(name) && years <= mostYearsOff
}

// isRealName reports whether a table holds this very word.
func isRealName(t *names.Token) bool { return len(t.Families) > 0 || givenNames()[t.Text] > 0 }

func isGivenName(t *names.Token) bool {
	return t.IsGivenName() || len(t.Families) == 0 && givenNames()[t.Text] > 0
}

// areTwoNames reports whether a pair holds a real given name and another real name or a particle, and no table joins the two.
func (m nameMatch) areTwoNames(p names.Pair) bool {
	if !slices.Contains([]names.Rule{names.RuleSound, names.RuleSkeleton, names.RuleTypo, names.RuleTwoNames}, p.Rule) {
		return false
	}
	a, b := m.probe[p.Probe], m.entry[p.Entry]
	// Words of one sound are one name, but for a woman's ending: Ali and Alia.
	if p.Rule == names.RuleSound && strings.HasSuffix(a.Text, "a") == strings.HasSuffix(b.Text, "a") {
		return false
	}
	isReal := func(t *names.Token) bool {
		return !t.Consonantal && !t.Prefix && (isRealName(t) || t.Class == names.Particle)
	}
	if !isReal(a) || !isReal(b) || !isGivenName(a) && !isGivenName(b) {
		return false
	}
	areRelated := slices.ContainsFunc(a.Related, func(n uint16) bool { return slices.Contains(b.Related, n) })
	line := givenNames()[a.Text]
	return !areRelated && (line == 0 || line != givenNames()[b.Text])
}

// separateTwoNames returns the comparison without the pairs that areTwoNames accepts.
func (m nameMatch) separateTwoNames() nameMatch {
	if !slices.ContainsFunc(m.c.Pairs, m.areTwoNames) {
		return m
	}
	var scores [names.MaxTokens][names.MaxTokens]float32
	var pairs []names.Pair
	for _, p := range m.c.Pairs {
		if m.areTwoNames(p) {
			pairs = append(pairs, names.Pair{Probe: p.Probe, Entry: -1, Rule: names.RuleMissing})
			p = names.Pair{Probe: -1, Entry: p.Entry, Rule: names.RuleMissing}
		}
		if p.Rule != names.RuleMissing && p.Joined == 0 {
			scores[p.Probe][p.Entry] = float32(p.Score)
		}
		pairs = append(pairs, p)
	}
	m.c = names.Comparison{Score: names.Score(m.probe, m.entry, &scores), Pairs: pairs}
	m.score = min(m.score, m.c.Score)
	return m
}

// isInsideLongerName reports whether the entry's name is two given names, and the probe has two words more, of which one may be its
// surname: Ali Mohamed in Saad Ali Mohamed Al Kuwari.
func (m nameMatch) isInsideLongerName(llrs []float64) bool {
	if len(m.entry) != 2 || !isGivenName(m.entry[0]) || !isGivenName(m.entry[1]) {
		return false
	}
	more, _ := m.unmatchedWords(llrs)
	return len(more) >= 2 && slices.ContainsFunc(more, func(t *names.Token) bool { return !isGivenName(t) })
}

// isEveryday reports whether each word of the entry that agrees is in a table, or is held by several entries.
func (m nameMatch) isEveryday() bool {
	return !slices.ContainsFunc(m.c.Pairs, func(p names.Pair) bool {
		if p.Rule == names.RuleMissing {
			return false
		}
		word := m.entry[p.Entry]
		return word.Class == names.Core && !isRealName(word) && m.listed(word.Raw).Listed.Count < leastEverydayHolders
	})
}

// noteDoubts sets the params that tell how far a line depends on the date of birth.
func (m nameMatch) noteDoubts(ev *watchlist.Evidence, llrs []float64) {
	if m.isEveryday() {
		ev.Params[ParamEveryday] = "true"
	}
	isInside := m.isInsideLongerName(llrs)
	switch {
	case m.isStrict && isInside:
		ev.LLR = min(ev.LLR, MaxWeakNameLLR)
	case isInside, slices.ContainsFunc(m.c.Pairs, m.areTwoNames):
		ev.Params[ParamNeedsDate] = "true"
	}
}
