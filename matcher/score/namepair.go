package score

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// CompareNames holds each name of the probe against each of the entry, in all their readings (names.Readings), and
// reports the pair that is most alike; of equals the one that speaks most for the
// person, then the earlier. Weak aliases are lowered, see names.WeakScore. Params are
// "kind" (of the entry's name), "name" (its index), "common" when the name is borne by
// many, and "order" when the words come in another order. With explain, Pairs holds
// every word of both names. It returns false when either side has no name with a letter.
func CompareNames(probe, entry []watchlist.Name, explain bool) (watchlist.Evidence, bool) {
	return NewNames(probe).Compare(entry, explain)
}

// Names is a probe's names, parsed once to be held against many entries. It is
// immutable and safe for concurrent use, unless it comes from WithCache.
type Names struct {
	cal      *Calibration
	table    names.Tokenizer
	readings []nameReading
	// listed is set in the copy that one comparison with a listed entry works on.
	listed NationalCounter
	// isStrict is set in that copy by CompareStrictly.
	isStrict bool
	cache    nameCache
}

// nameReading is one reading of a name with its words.
type nameReading struct {
	watchlist.Name
	tokens []*names.Token
	// derived is true of every reading but the person's own name.
	derived bool
}

// NewNames parses the probe's names, to be weighed by the shipped calibration.
func NewNames(probe []watchlist.Name) Names { return Shipped().NewNames(probe) }

// NewNamesBy is NewNames with another table of spelling families than the release's.
func NewNamesBy(table names.Tokenizer, probe []watchlist.Name) Names {
	return Shipped().newNames(table, probe)
}

// NewNames parses the probe's names, to be weighed by this calibration.
func (c *Calibration) NewNames(probe []watchlist.Name) Names {
	return c.newNames(names.Shipped(), probe)
}

func (c *Calibration) newNames(table names.Tokenizer, probe []watchlist.Name) Names {
	n := Names{cal: c, table: copyingTokenizer{table}}
	for _, p := range probe {
		for i, r := range names.ProbeReadings(p) {
			n.readings = append(n.readings, nameReading{Name: r, tokens: n.tokensOf(names.Split(r)), derived: i > 0})
		}
	}
	n.table = table
	return n
}

// copyingTokenizer gives a word a token of its own each time. Comparisons tell the words of a probe apart by their addresses, and a
// name may hold one word twice.
type copyingTokenizer struct{ names.Tokenizer }

func (c copyingTokenizer) NewToken(r names.Raw) *names.Token { return new(*c.Tokenizer.NewToken(r)) }

// Compare is CompareNames for one entry.
func (n Names) Compare(entry []watchlist.Name, explain bool) (watchlist.Evidence, bool) {
	best, ok := n.best(entry)
	if !ok {
		return watchlist.Evidence{}, false
	}
	return best.evidence(explain), true
}

// best returns the pair of names that chooseMatch prefers, so the order of the names does not matter.
func (n Names) best(entry []watchlist.Name) (nameMatch, bool) {
	best := nameMatch{score: -1, cal: n.cal}
	for place, name := range entry {
		for _, p := range getOrMake(n.cache.pairings, name, n.pairReadings) {
			n.improve(&best, p, place)
			if n.listed == nil || len(entry) == 1 {
				continue
			}
			if shorter, ok := n.dropOtherNames(p, entry); ok {
				n.improve(&best, shorter, place)
			}
		}
	}
	return best, best.score >= 0
}

// pairing is a reading of the probe and one of an entry's name, with their words paired. It does not depend on the list's counts.
type pairing struct {
	probe, entry *nameReading
	words        names.Comparison
}

// pairReadings compares each reading of the probe with each reading of a name.
func (n Names) pairReadings(name watchlist.Name) (out []pairing) {
	add := func(probe, entry *nameReading) {
		if len(probe.tokens) > 0 && len(entry.tokens) > 0 {
			out = append(out, pairing{probe, entry, names.Compare(probe.tokens, entry.tokens)})
		}
	}
	for i, r := range names.Readings(name) {
		e := &nameReading{Name: r, tokens: n.tokensOf(names.Split(r)), derived: i > 0}
		for k := range n.readings {
			p := &n.readings[k]
			add(p, e)
			for _, words := range separations(p.tokens, e.tokens) {
				add(&nameReading{Name: p.Name, tokens: n.tokensOf(words)}, e)
			}
			for _, words := range separations(e.tokens, p.tokens) {
				add(p, &nameReading{Name: e.Name, tokens: n.tokensOf(words)})
			}
		}
	}
	return out
}

// improve replaces best by a pairing with the entry's name at a place, if that is better.
// A derived reading counts only by its surname: a nickname without the surname is a weak name.
func (n Names) improve(best *nameMatch, p pairing, place int) {
	probe, entry := p.probe, p.entry
	if n.listed != nil {
		p.words = p.words.InAnyOrder()
	}
	m := newNameMatch(p.words, probe.tokens, entry.tokens, entry.Kind)
	m.cal, m.name, m.probeSurname, m.entrySurname = n.cal, place, probe.Surname, entry.Surname
	if n.listed != nil {
		m.listed = n.listed
		m = m.allowForSlips()
	}
	if m.isStrict = n.isStrict; m.isStrict {
		m = m.separateTwoNames()
	}
	if !probe.lacksSurname(m.c, true) && !entry.lacksSurname(m.c, false) {
		*best = chooseMatch(*best, m)
	}
}

// lacksSurname reports whether a comparison leaves the whole surname of a derived reading without a pair.
func (r nameReading) lacksSurname(c names.Comparison, isProbe bool) bool {
	if !r.derived || r.Surname == "" {
		return false
	}
	surname, alone := names.Split(watchlist.Name{Full: r.Surname}), 0
	for _, p := range c.Pairs {
		at := p.Entry
		if isProbe {
			at = p.Probe
		}
		isWord := func(w names.Raw) bool { return w.Text == r.tokens[at].Text }
		if p.Rule == names.RuleMissing && at >= 0 && slices.ContainsFunc(surname, isWord) {
			alone++
		}
	}
	return alone >= len(surname)
}

// tokensOf computes the keys of words. A candidate mostly shares words with the probe, whose keys are there already.
func (n Names) tokensOf(words []names.Raw) []*names.Token {
	tokens := make([]*names.Token, len(words))
	for i, w := range words {
		for _, p := range n.readings {
			if at := slices.IndexFunc(p.tokens, func(t *names.Token) bool { return t.Raw == w }); at >= 0 {
				tokens[i] = p.tokens[at]
			}
		}
		if tokens[i] == nil {
			tokens[i] = getOrMake(n.cache.tokens, w, n.table.NewToken)
		}
	}
	return tokens
}

// separations gives the ways to read a name as one that has lost spaces, beside another name of more words.
func separations(name, other []*names.Token) [][]names.Raw {
	if len(name) >= len(other) {
		return nil
	}
	words := make([]names.Raw, 0, names.MaxTokens)
	for _, t := range name {
		words = append(words, t.Raw)
	}
	return names.Separations(words, func(word string) bool {
		return slices.ContainsFunc(other, func(t *names.Token) bool { return t.Text == word })
	})
}

// compareTokens compares two names; a weak alias is lowered.
func compareTokens(probe, entry []*names.Token, kind watchlist.NameKind) nameMatch {
	return newNameMatch(names.Compare(probe, entry), probe, entry, kind)
}

func newNameMatch(c names.Comparison, probe, entry []*names.Token, kind watchlist.NameKind) nameMatch {
	m := nameMatch{score: c.Score, c: c, probe: probe, entry: entry, kind: kind}
	if kind == watchlist.NameWeak {
		m.score = names.WeakScore(m.score)
	}
	return m
}
