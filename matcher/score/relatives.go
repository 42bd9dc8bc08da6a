package score

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// The codes of name evidence that takes families into account.
const (
	// CodeNameOfTwin: one name has the customary given name of a twin, and the other that of the second twin.
	CodeNameOfTwin = "name_of_twin"
	// CodeNameSingle: the entry has a name of one word, which stands in the traveller's name.
	CodeNameSingle = "name_single"
	// CodeNameOtherSurname: the given name agrees under another surname, which may be a spouse's.
	CodeNameOtherSurname = "name_other_surname"
	// CodeNameOtherGiven: the surname agrees beside another given name, which may be the person's second one or a twin's.
	CodeNameOtherGiven = "name_other_given"
)

// ParamUnmatched says of a line on names which side has a word that the other lacks. It is absent if neither has.
const ParamUnmatched = "unmatched"

// The values of ParamUnmatched.
const (
	UnmatchedInProbe = "probe"
	UnmatchedInEntry = "entry"
	UnmatchedInBoth  = "both"
)

// otherSurnameCost is what a given name loses under another surname: m 0.2 for a woman. It is an estimate.
const otherSurnameCost = 0.7

// unmatchedWords gives the words of each side that have no like word on the other. Particles and initials are left out.
// llrs are those of the pairs.
func (m nameMatch) unmatchedWords(llrs []float64) (probe, entry []*names.Token) {
	for i, p := range m.c.Pairs {
		if p.Rule != names.RuleMissing && llrs[i] >= 0 {
			continue
		}
		if p.Probe >= 0 && isWholeWord(m.probe[p.Probe]) {
			probe = append(probe, m.probe[p.Probe])
		}
		if p.Entry >= 0 && isWholeWord(m.entry[p.Entry]) {
			entry = append(entry, m.entry[p.Entry])
		}
	}
	return probe, entry
}

func isWholeWord(t *names.Token) bool { return t.Class != names.Particle && t.Class != names.Initial }

// noteRelatives adds to a line what sets a brother's or a twin's name apart from the listed one.
func (m nameMatch) noteRelatives(ev *watchlist.Evidence, llrs []float64) {
	probe, entry := m.unmatchedWords(llrs)
	switch {
	case len(probe) > 0 && len(entry) > 0:
		ev.Params[ParamUnmatched] = UnmatchedInBoth
	case len(probe) > 0:
		ev.Params[ParamUnmatched] = UnmatchedInProbe
	case len(entry) > 0:
		ev.Params[ParamUnmatched] = UnmatchedInEntry
	}
	// Hassan and Houssein have the same consonants, so they may have been paired as a near spelling.
	for _, p := range m.c.Pairs {
		if strength[p.Rule] > strength[names.RuleSound] {
			probe = append(probe, m.probe[p.Probe])
			entry = append(entry, m.entry[p.Entry])
		}
	}
	for _, word := range probe {
		if slices.ContainsFunc(entry, func(other *names.Token) bool { return names.AreTwinNames(word, other) }) {
			ev.Code, ev.LLR = CodeNameOfTwin, MinNameLLR
			ev.Reason = "Prénoms que la coutume donne à des jumeaux : ce sont deux noms."
			ev.Params[ParamUnmatched] = UnmatchedInBoth
		}
	}
}

// CompareInPart compares names that differ as a whole, for two records with the same year of birth. It finds a clipped given
// name beside the same surname, an entry's name of one word within the probe's, the given name under another surname, and the
// surname beside another given name. The caller decides whether the rest of the records supports the last three.
func (n Names) CompareInPart(entry []watchlist.Name, count NationalCounter) (watchlist.Evidence, bool) {
	n.listed = count
	m, ok := n.best(entry)
	if !ok || m.kind == watchlist.NameWeak {
		return watchlist.Evidence{}, false
	}
	llrs, _ := m.weigh()
	agreement := 0.0
	for i, p := range m.c.Pairs {
		if p.Score >= sameWord {
			agreement += llrs[i]
		}
	}
	ev := m.evidence(true)
	inProbe, inEntry := m.unmatchedWords(llrs)
	oneWordDiffers := min(len(inProbe), len(inEntry)) == 1
	surnameDiffers := slices.Contains(inEntry, guessSurname(m.entry, entry[m.name].Full, m.entrySurname))
	isClipped := hasClippedWord(inProbe, inEntry) || hasClippedWord(inEntry, inProbe)
	switch {
	case agreement <= 0 || ev.Code == CodeNameOfTwin:
		return watchlist.Evidence{}, false
	case len(m.entry) == 1:
		ev.Code, ev.Reason = CodeNameSingle, "Le seul nom connu de la fiche figure dans celui du voyageur."
		ev.LLR = min(MaxPartialNameLLR, agreement)
	case oneWordDiffers && !surnameDiffers && isClipped:
		ev.Code, ev.Reason = CodeNamePartial, "Une partie du nom correspond."
		ev.LLR = m.cal.nameLLR(agreement+m.cal.rules[names.RuleShort], MaxPartialNameLLR, count != nil)
	case oneWordDiffers && surnameDiffers:
		ev.Code, ev.Reason = CodeNameOtherSurname, "Même prénom sous un autre nom de famille, peut-être celui du conjoint."
		ev.LLR = max(0, min(MaxPartialNameLLR, agreement)-otherSurnameCost)
	case oneWordDiffers && !areRealNames(slices.Concat(inProbe, inEntry)):
		// Two of the region's usual given names are more likely those of twins.
		ev.Code, ev.Reason = CodeNameOtherGiven, "Même nom de famille, autre prénom : son second prénom, ou celui d'un jumeau."
		ev.LLR = min(MaxPartialNameLLR, agreement+m.cal.data.Listed.OtherGiven.LLR)
	default:
		return watchlist.Evidence{}, false
	}
	return ev, true
}

func areRealNames(words []*names.Token) bool {
	return !slices.ContainsFunc(words, func(t *names.Token) bool { return !isRealName(t) })
}

// hasClippedWord reports whether one of some words is cut from one of the others: Chidi from Chidiebere. Words that the
// table knows are left to it, since Abdou and Abdoulaye may be brothers.
func hasClippedWord(clipped, whole []*names.Token) bool {
	const leastKept, leastCut = 3, 3
	for _, short := range clipped {
		for _, long := range whole {
			fits := len(short.Text) >= leastKept && len(long.Text) >= len(short.Text)+leastCut
			// The shortest words occur within too many others, so they must stand at the start.
			isCut := strings.HasPrefix(long.Text, short.Text) || len(short.Text) > leastKept && strings.Contains(long.Text, short.Text)
			if fits && len(long.Families) == 0 && isCut {
				return true
			}
		}
	}
	return false
}

// guessSurname picks one word of a name's surname. Unless the surname is recorded, it is the last word, or the first
// where capitals or the table of given names show that order.
func guessSurname(tokens []*names.Token, full, recorded string) *names.Token {
	mayBe := maybeSurname(tokens, recorded)
	var words []*names.Token
	for i, t := range tokens {
		if mayBe(i) {
			words = append(words, t)
		}
	}
	written := strings.Fields(full)
	if len(words) == 0 || len(written) == 0 {
		return nil
	}
	first, last := words[0], words[len(words)-1]
	isUpper := func(word string) bool { return word == strings.ToUpper(word) }
	comesFirst := isUpper(written[0])
	if comesFirst == isUpper(written[len(written)-1]) {
		comesFirst = last.IsGivenName() && !first.IsGivenName()
	}
	if comesFirst {
		return first
	}
	return last
}
