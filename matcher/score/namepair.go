package score

import (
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
// immutable and safe for concurrent use.
type Names struct {
	cal   *Calibration
	table *names.Table
	// names are the readings of the probe's names, parsed their words at the same places.
	names  []watchlist.Name
	parsed []names.Parsed
}

// NewNames parses the probe's names, to be weighed by the shipped calibration.
func NewNames(probe []watchlist.Name) Names { return Shipped().NewNames(probe) }

// NewNamesBy is NewNames with another table of spelling families than the release's.
func NewNamesBy(table *names.Table, probe []watchlist.Name) Names {
	return Shipped().newNames(table, probe)
}

// NewNames parses the probe's names, to be weighed by this calibration.
func (c *Calibration) NewNames(probe []watchlist.Name) Names {
	return c.newNames(names.Shipped(), probe)
}

func (c *Calibration) newNames(table *names.Table, probe []watchlist.Name) Names {
	n := Names{cal: c, table: table}
	for _, p := range probe {
		for _, r := range names.ProbeReadings(p) {
			n.names, n.parsed = append(n.names, r), append(n.parsed, table.Parse(r))
		}
	}
	return n
}

// Compare is CompareNames for one entry.
func (n Names) Compare(entry []watchlist.Name, explain bool) (watchlist.Evidence, bool) {
	best, ok := n.best(entry)
	if !ok {
		return watchlist.Evidence{}, false
	}
	return best.evidence(explain), true
}

// best is the pair of names that is most alike; of equals the one that speaks most for
// the person, so that the order of the names does not matter.
func (n Names) best(entry []watchlist.Name) (nameMatch, bool) {
	best := nameMatch{score: -1, cal: n.cal}
	for i, name := range entry {
		for _, reading := range names.Readings(name) {
			n.improve(&best, reading, i)
		}
	}
	return best, best.score >= 0
}

// improve holds one reading of the entry's name at a place against every reading of the probe, and
// replaces best by a better pair.
func (n Names) improve(best *nameMatch, e watchlist.Name, place int) {
	pe := n.table.Parse(e)
	for k, pp := range n.parsed {
		if len(pp.Tokens) == 0 || len(pe.Tokens) == 0 {
			continue
		}
		m := compareTokens(pp.Tokens, pe.Tokens, e.Kind)
		m.cal, m.name, m.probeSurname, m.entrySurname = n.cal, place, n.names[k].Surname, e.Surname
		if m.score > best.score || m.score == best.score && m.evidence(false).LLR > best.evidence(false).LLR {
			*best = m
		}
	}
}

// compareTokens compares two names; a weak alias is lowered.
func compareTokens(probe, entry []*names.Token, kind watchlist.NameKind) nameMatch {
	c := names.Compare(probe, entry)
	m := nameMatch{score: c.Score, c: c, probe: probe, entry: entry, kind: kind}
	if kind == watchlist.NameWeak {
		m.score = names.WeakScore(m.score)
	}
	return m
}
