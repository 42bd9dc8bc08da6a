package score

import (
	"cmp"
	"slices"
	"strconv"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// The codes of name evidence.
const (
	CodeNameExact     = "name_exact"
	CodeNameFamily    = "name_same_family"
	CodeNameSound     = "name_same_sound"
	CodeNameNear      = "name_near"
	CodeNamePartial   = "name_partial"
	CodeNameDifferent = "name_different"
)

// The scores that the codes begin at.
const (
	partialFrom = 0.5
	nearFrom    = 0.72
)

// commonBelow is the LLR below which a name that is alike is said to be common: at
// least one stranger in some 600 bears it.
const commonBelow = 2.7

type nameMatch struct {
	cal          *Calibration
	score        float64
	c            names.Comparison
	probe, entry []*names.Token
	name         int
	kind         watchlist.NameKind
	// The surnames as recorded, or "".
	probeSurname, entrySurname string
	// listed counts the words on the list that is searched; nil without a list.
	listed NationalCounter
	// slips has the LLR of each word of the probe that is one slip from its pair, by its place.
	slips map[int]float64
	// isStrict is as in Names.
	isStrict bool
	// hasWholeName tells that another of the entry's names agrees as a whole, though it is worth less.
	hasWholeName bool
}

func (m nameMatch) evidence(explain bool) watchlist.Evidence {
	ev := watchlist.Evidence{
		Kind: watchlist.EvidenceName, Score: m.score,
		Params: map[string]string{"kind": string(m.kind), "name": strconv.Itoa(m.name)},
	}
	llrs, total := m.weigh()
	differs := m.surnamesDiffer(llrs)
	ev.Code, ev.Reason = m.word(differs)
	highest := m.highest(ev.Code, differs)
	ev.LLR = m.cal.nameLLR(total, highest, m.listed != nil)
	if m.score >= nearFrom && m.cal.data.Names.At(total) < commonBelow {
		ev.Params["common"] = "true"
		ev.Reason += " Ce nom est répandu dans la région."
	}
	m.noteRelatives(&ev, llrs)
	if m.listed != nil {
		m.noteDoubts(&ev, llrs)
	}
	if m.hasWholeName && !IsWholeName(ev) {
		ev.Params[paramOtherName] = "whole"
	}
	if m.reordered() {
		ev.Params["order"] = "changed"
	}
	if explain {
		ev.Pairs = m.pairs(llrs)
	}
	return ev
}

// highest is the most that the whole name may be worth. Of two names, the words
// that happen to agree are no support.
func (m nameMatch) highest(code string, differs bool) float64 {
	switch {
	case differs || m.score < partialFrom:
		return 0
	case m.kind == watchlist.NameWeak:
		return MaxWeakNameLLR
	case code == CodeNamePartial:
		return MaxPartialNameLLR
	}
	return MaxNameLLR
}

// weigh gives the LLR of each pair and their sum. The words of a name depend on one
// another, given names and surnames of one people go together: the calibration's
// curve of names makes an LLR of the sum.
func (m nameMatch) weigh() (each []float64, total float64) {
	each = make([]float64, len(m.c.Pairs))
	agree, leftProbe, leftEntry := 0.0, 0, 0
	for i, p := range m.c.Pairs {
		switch {
		case p.Entry < 0 && m.probe[p.Probe].Class == names.Core:
			leftProbe++
		case p.Probe < 0 && m.entry[p.Entry].Class == names.Core:
			leftEntry++
		case m.omitsTitledName(p):
			each[i] = m.cal.data.Words.Omitted.LLR
			agree += each[i]
		case p.Probe >= 0 && p.Entry >= 0:
			each[i] = m.weighPair(p)
			if asSlip, ok := m.slips[p.Probe]; ok {
				each[i] = max(each[i], asSlip)
			}
			// A listed particle says nothing when it is the same, so a word that only resembles it says no more.
			if m.listed != nil && p.Joined == 0 && m.entry[p.Entry].Class == names.Particle {
				each[i] = min(each[i], 0)
			}
			agree += each[i]
		}
	}
	conflict, omission := m.cal.data.Words.Conflict.LLR, m.cal.data.Words.Omitted.LLR
	conflicts := min(leftProbe, leftEntry)
	omitted := max(leftProbe, leftEntry) - conflicts
	for i, p := range m.c.Pairs {
		if p.Rule != names.RuleMissing {
			continue
		}
		// Shown on the side that has the word; a conflict is shared by both.
		switch {
		case p.Probe >= 0 && m.probe[p.Probe].Class != names.Core, p.Entry >= 0 && m.entry[p.Entry].Class != names.Core:
		case conflicts > 0:
			each[i] = conflict / 2
		default:
			each[i] = omission
		}
	}
	return each, agree + float64(conflicts)*conflict + float64(omitted)*omission
}

// word gives code and sentence.
func (m nameMatch) word(differs bool) (code, reason string) {
	weakest, missing := names.RuleExact, 0
	for _, p := range m.c.Pairs {
		switch {
		case p.Rule == names.RuleMissing:
			if p.Probe >= 0 && m.probe[p.Probe].Class == names.Core || p.Entry >= 0 && m.entry[p.Entry].Class == names.Core {
				missing++
			}
		case strength[p.Rule] > strength[weakest]:
			weakest = p.Rule
		}
	}
	switch {
	case m.c.Score < partialFrom, m.c.Score < nearFrom && m.listed != nil && slices.ContainsFunc(m.c.Pairs, m.areTwoSurnames):
		return CodeNameDifferent, "Noms différents."
	case differs || m.c.Score < nearFrom || missing > 0 || weakest == names.RuleTwoNames:
		return CodeNamePartial, "Une partie du nom correspond."
	}
	switch strength[weakest] {
	case 0:
		return CodeNameExact, "Nom identique."
	case 1:
		return CodeNameFamily, "Même nom dans une autre orthographe de la région."
	case 2:
		return CodeNameSound, "Nom de même prononciation."
	}
	return CodeNameNear, "Nom proche, écrit ou abrégé autrement."
}

// strength orders the rules by how far they stray from the written word.
var strength = map[names.Rule]int{
	names.RuleExact: 0, names.RuleICAO: 0, names.RuleJoined: 0,
	names.RuleFamily: 1, names.RuleSound: 2, names.RuleSkeleton: 3, names.RuleTruncated: 3,
	names.RuleTypo: 3, names.RuleShort: 3, names.RuleInitial: 3, names.RuleTwoNames: 4,
}

// IsRespelt reports whether a line on names has a word that agrees without being written alike.
func IsRespelt(name watchlist.Evidence) bool {
	return slices.ContainsFunc(name.Pairs, func(p watchlist.TokenPair) bool {
		rule := names.Rule(p.Rule)
		return p.LLR > 0 && strength[rule] > 0 && rule != names.RuleTruncated
	})
}

func (m nameMatch) reordered() bool {
	last := -1
	for _, p := range m.c.Pairs {
		if p.Probe < 0 || p.Entry < 0 {
			continue
		}
		if p.Entry < last {
			return true
		}
		last = p.Entry
	}
	return false
}

func (m nameMatch) pairs(llrs []float64) []watchlist.TokenPair {
	out := make([]watchlist.TokenPair, len(m.c.Pairs))
	for i, p := range m.c.Pairs {
		t := watchlist.TokenPair{Rule: string(p.Rule), Score: p.Score, LLR: llrs[i]}
		if p.Probe >= 0 {
			t.Probe, t.Frequency = written(m.probe, p.Probe, p.Joined < 0), m.probe[p.Probe].Frequency
		}
		if p.Entry >= 0 {
			t.Entry, t.Frequency = written(m.entry, p.Entry, p.Joined > 0), max(t.Frequency, m.entry[p.Entry].Frequency)
		}
		if p.Probe >= 0 && p.Entry >= 0 {
			t.Frequency = m.frequencyOf(p)
		}
		out[i] = t
	}
	return out
}

// written shows a word as it was compared, in its own script when not Latin.
func written(t []*names.Token, i int, joined bool) string {
	s := cmp.Or(t[i].Source, t[i].Text)
	if joined && i+1 < len(t) {
		s += " " + t[i+1].Text
	}
	return s
}
