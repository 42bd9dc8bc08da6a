package score

import (
	"math"
	"slices"

	"vigie/watchlist/names"
)

// Two words that are one slip apart are either one name mistyped or two names. That depends on how likely the slip is,
// against how common the rarer word is as a name: Siw is Sow mistyped, and Sall is not Fall. The constants are estimates.
const (
	// mistypedWords is the share of words with a slip, and slipsPerLetter the number of likely slips at each letter.
	mistypedWords  = 0.05
	slipsPerLetter = 10
	// A word that neither the table nor the list holds is in one name of 10^(unseenRarity + rarityPerLetter × its length).
	unseenRarity    = 2.5
	rarityPerLetter = 0.6
	// foreignFactor raises that share where the table knows neither word, and so little of that people's names.
	foreignFactor = 20
	// leastSlipLLR is the LLR from which two words are read as one.
	leastSlipLLR = 0.3
	// slipCost is what each slip takes off the similarity of two names.
	slipCost = 0.07
)

// allowForSlips pairs the words that are best explained by a slip, and notes what each such pair is worth.
func (m nameMatch) allowForSlips() nameMatch {
	corrected, llrs := m.correctSlips()
	if len(llrs) == 0 {
		return m
	}
	read := newNameMatch(names.Compare(corrected, m.entry).InAnyOrder(), corrected, m.entry, m.kind)
	for i, p := range read.c.Pairs {
		if llrs[p.Probe] == 0 {
			continue
		}
		if p.Rule != names.RuleExact {
			return m
		}
		p.Score, p.Rule = names.Similarity(m.probe[p.Probe], m.entry[p.Entry])
		if p.Rule == names.RuleMissing || p.Rule == names.RuleTwoNames {
			p.Score, p.Rule = names.MinTokenScore, names.RuleTypo
		}
		read.c.Pairs[i] = p
	}
	cost := float64(slipCost * float64(len(llrs)))
	m.score = max(m.score, read.score-cost)
	m.c = names.Comparison{Score: max(m.c.Score, read.c.Score-cost), Pairs: read.c.Pairs}
	m.slips = llrs
	return m
}

// correctSlips returns the probe's words with the entry's word in the place of each slip, and the LLRs by these places.
func (m nameMatch) correctSlips() (corrected []*names.Token, llrs map[int]float64) {
	var isTaken [names.MaxTokens]bool
	for _, typed := range m.c.Pairs {
		if typed.Probe < 0 || isSettled(typed) {
			continue
		}
		for _, listed := range m.c.Pairs {
			if listed.Entry < 0 || isSettled(listed) || isTaken[listed.Entry] {
				continue
			}
			llr := m.weighSlip(m.probe[typed.Probe], m.entry[listed.Entry])
			if llr < leastSlipLLR {
				continue
			}
			if llrs == nil {
				corrected, llrs = slices.Clone(m.probe), map[int]float64{}
			}
			corrected[typed.Probe] = m.entry[listed.Entry]
			llrs[typed.Probe] = llr
			isTaken[listed.Entry] = true
			break
		}
	}
	return corrected, llrs
}

// isSettled reports whether a pair needs no slip to explain it.
func isSettled(p names.Pair) bool {
	return p.Joined != 0 || p.Rule != names.RuleMissing && strength[p.Rule] <= strength[names.RuleSound]
}

// weighSlip gives the LLR of two words on the view that one is the other mistyped, or 0 if no slip explains them.
// The slip may be the list's as well as the officer's.
func (m nameMatch) weighSlip(typed, listed *names.Token) float64 {
	if !names.IsSlip(typed.Text, listed.Text) || typed.Source != "" || listed.Source != "" || !isWholeWord(listed) {
		return 0
	}
	unseen := math.Pow(10, -unseenRarity-float64(rarityPerLetter*float64(len(listed.Text))))
	if len(typed.Families) == 0 && len(listed.Families) == 0 {
		unseen *= foreignFactor
	}
	asTyped := m.estimateBearers(typed, 0, unseen)
	asListed := m.estimateBearers(listed, 1, unseen)
	meant := listed
	if asTyped > asListed {
		meant = typed
	}
	chance := mistypedWords / float64(slipsPerLetter*len(meant.Text))
	frequency := m.frequencyOfWord(meant)
	// A stranger shows the rarer word if it is his name, or if he bears the commoner and met with the same slip.
	byChance := min(asTyped, asListed) + float64(frequency*chance)
	return min(m.cal.equal(frequency), math.Log10(chance/byChance))
}

// estimateBearers estimates the share of people whose name really holds a word. own is the number of its holders on the
// list who say nothing about that: 1 for the word of the entry in question.
func (m nameMatch) estimateBearers(word *names.Token, own int, unseen float64) float64 {
	if len(word.Families) > 0 {
		return m.frequencyOfWord(word)
	}
	others := m.listed(word.Raw).Listed
	others.Count -= own
	return max(unseen, Smooth(others, unseen))
}

// areTwoSurnames reports whether the table knows the words of a pair as two surnames, and no slip leads from one to the other.
func (m nameMatch) areTwoSurnames(p names.Pair) bool {
	if p.Rule != names.RuleTwoNames {
		return false
	}
	typed, listed := m.probe[p.Probe], m.entry[p.Entry]
	isSurname := func(t *names.Token) bool { return len(t.Families) > 0 && !t.IsGivenName() }
	return isSurname(typed) && isSurname(listed) && !names.IsSlip(typed.Text, listed.Text)
}
