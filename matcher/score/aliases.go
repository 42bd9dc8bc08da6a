package score

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// AlikeFrom is the least score of a comparison, 0 to 1, at which two names count as alike.
const AlikeFrom = 0.78

// paramOtherName is set in a line on one of an entry's names if another agrees as a whole.
const paramOtherName = "other_name"

// IsWholeName reports whether a line says that the probe has the same words as a name of the entry, in any order and spelling.
func IsWholeName(name watchlist.Evidence) bool {
	isSame := name.Code == CodeNameExact || name.Code == CodeNameFamily || name.Code == CodeNameSound
	return isSame && name.Params[ParamUnmatched] == "" || name.Params[paramOtherName] != ""
}

// chooseMatch returns the comparison that is most alike, or else the first. Of two that are equal, or that are of one grade on a
// list, it returns the one that says most: a common name must not hide the rare alias beside it.
func chooseMatch(a, b nameMatch) nameMatch {
	if b.score > a.score {
		a, b = b, a
	}
	if a.score != b.score && (a.grade() == 0 || a.grade() != b.grade()) {
		return a
	}
	first, second := a.evidence(false), b.evidence(false)
	if second.LLR > first.LLR {
		a = b
	}
	a.hasWholeName = a.grade() == AlikeFrom && (IsWholeName(first) || IsWholeName(second))
	return a
}

// grade returns the highest of AlikeFrom and partialFrom that the comparison with a good name of a listed entry reaches, or 0.
func (m nameMatch) grade() float64 {
	switch {
	case m.listed == nil || m.kind == watchlist.NameWeak || m.score < partialFrom:
		return 0
	case m.score < AlikeFrom:
		return partialFrom
	}
	return AlikeFrom
}

// dropOtherNames pairs the words again without those of the probe that are left over, if the entry has them all in its other names.
// A surname beside the alias then takes nothing from the alias.
func (n Names) dropOtherNames(p pairing, entry []watchlist.Name) (pairing, bool) {
	if slices.ContainsFunc(p.words.Pairs, func(pair names.Pair) bool { return pair.Probe < 0 }) {
		return p, false
	}
	var extra []*names.Token
	for _, pair := range p.words.Pairs {
		if pair.Entry < 0 {
			extra = append(extra, p.probe.tokens[pair.Probe])
		}
	}
	isUnlisted := func(word *names.Token) bool { return isWholeWord(word) && !n.holdsWord(entry, word) }
	if len(extra) == 0 || slices.ContainsFunc(extra, isUnlisted) {
		return p, false
	}
	kept := slices.DeleteFunc(slices.Clone(p.probe.tokens), func(word *names.Token) bool { return slices.Contains(extra, word) })
	shorter := &nameReading{Name: p.probe.Name, tokens: kept}
	return pairing{shorter, p.entry, names.Compare(kept, p.entry.tokens)}, len(kept) > 0
}

// holdsWord reports whether one of some names has a word, in any spelling of its family.
func (n Names) holdsWord(list []watchlist.Name, word *names.Token) bool {
	isSame := func(t *names.Token) bool { return t.Text == word.Text || t.SharesFamily(word) }
	return slices.ContainsFunc(list, func(name watchlist.Name) bool { return slices.ContainsFunc(n.tokensOf(names.Split(name)), isSame) })
}
