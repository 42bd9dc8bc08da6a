package score

import (
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// surnamesDiffer reports whether a word that may be a surname has another, unlike
// word in its place: the two were paired and speak against each other, or each
// was left over. llrs are those of the pairs.
func (m nameMatch) surnamesDiffer(llrs []float64) bool {
	if !m.hasConflict(llrs) {
		return false
	}
	leftProbe, leftEntry := false, false
	probe, entry := maybeSurname(m.probe, m.probeSurname), maybeSurname(m.entry, m.entrySurname)
	if m.listed != nil {
		// Where the traveller's surname stands depends on the form of his papers, so the entry alone says which word is one.
		probe = func(i int) bool { return m.probe[i].Class == names.Core }
		entry = withoutGivenNames(m.entry, entry)
	}
	for k, p := range m.c.Pairs {
		if p.Rule != names.RuleMissing && llrs[k] >= 0 {
			continue
		}
		switch {
		case p.Entry < 0:
			leftProbe = leftProbe || probe(p.Probe)
		case p.Probe < 0:
			leftEntry = leftEntry || entry(p.Entry)
		case m.listed == nil && probe(p.Probe), entry(p.Entry):
			return true
		}
	}
	return leftProbe && leftEntry
}

// hasConflict reports whether two paired words speak against each other, or both names have a word left over.
func (m nameMatch) hasConflict(llrs []float64) bool {
	inProbe, inEntry := false, false
	for k, p := range m.c.Pairs {
		if p.Rule == names.RuleMissing || llrs[k] < 0 {
			inProbe = inProbe || p.Probe >= 0
			inEntry = inEntry || p.Entry >= 0
		}
	}
	return inProbe && inEntry
}

// maybeSurname tells which core words of a name may be its surname: the recorded
// one, or when none is recorded the first and the last, since both orders are
// written.
func maybeSurname(tokens []*names.Token, surname string) func(i int) bool {
	recorded := watchlist.NewSetBy(names.Split(watchlist.Name{Full: surname}), func(r names.Raw) string { return r.Text })
	first, last, known := -1, -1, false
	for i, t := range tokens {
		if t.Class != names.Core {
			continue
		}
		known = known || recorded[t.Text]
		if first < 0 {
			first = i
		}
		last = i
	}
	return func(i int) bool {
		switch {
		case tokens[i].Class != names.Core:
			return false
		case known:
			return recorded[tokens[i].Text]
		}
		return i == first || i == last
	}
}

// withoutGivenNames narrows the result of maybeSurname to the words that are not known as given names, if there are any.
func withoutGivenNames(tokens []*names.Token, mayBe func(i int) bool) func(i int) bool {
	narrower := func(i int) bool { return mayBe(i) && !tokens[i].IsGivenName() }
	for i := range tokens {
		if narrower(i) {
			return narrower
		}
	}
	return mayBe
}
