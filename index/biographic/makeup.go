package biographic

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

const (
	// sampleSize is the number of entries from which a sample stands for the list. It bounds the
	// time of Makeup on a list of any length.
	sampleSize = 4000
	// leastOfGroup is the number of entries that are sampled of a group, however small a part of the list it is.
	leastOfGroup = 1000
	// leastNationals is the number of entries from which a nationality shows which of its names are common. Fewer are
	// often one family or one network.
	leastNationals = 30
)

// Count gives the share of the active entries that hold a word in some spelling.
func (x *Index) Count(raw names.Raw) watchlist.Proportion {
	x.mu.RLock()
	defer x.mu.RUnlock()
	out := watchlist.Proportion{Total: x.list.entries}
	if s := x.list.lookUp(raw); s != nil {
		out.Count = s.word.holders
	}
	return out
}

// CountAmong says how common a word is on the list and among the entries of one nationality, which may be "".
func (x *Index) CountAmong(raw names.Raw, nationality watchlist.Country) watchlist.WordCount {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if s := x.list.lookUp(raw); s != nil {
		return x.list.countWord(s, nationality)
	}
	return watchlist.WordCount{Listed: watchlist.Proportion{Total: x.list.entries}}
}

// Nationals gives the share of a nationality among the active entries that have one.
func (x *Index) Nationals(nationality watchlist.Country) watchlist.Proportion {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.list.shareOf(nationality)
}

func (l *list) shareOf(nationality watchlist.Country) watchlist.Proportion {
	if nationality == "" {
		return watchlist.Proportion{}
	}
	return watchlist.Proportion{Count: l.nationals[nationality], Total: l.nationals[""]}
}

// countWord counts a word of an entry. Among its nationality the entry itself is left out, since every entry would
// otherwise make its own name look common.
func (l *list) countWord(s *spelling, nationality watchlist.Country) watchlist.WordCount {
	out := watchlist.WordCount{Regional: s.regional, Listed: watchlist.Proportion{Count: s.word.holders, Total: l.entries}}
	if nationality == "" || l.nationals[nationality] < leastNationals {
		return out
	}
	out.National = watchlist.Proportion{Count: l.nationalWords[nationalWord{s.word, nationality}], Total: l.nationals[nationality]}
	if out.National.Count > 0 {
		out.National.Count--
		out.National.Total--
	}
	return out
}

// Profile says how common the data of an entry are on the list. The entry need not be listed.
func (x *Index) Profile(e *watchlist.Entry) watchlist.EntryProfile {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.list.profile(newRecord(e, x.list.lookUp))
}

// Makeup describes the list. It returns the same pointer until an entry changes.
func (x *Index) Makeup() *watchlist.ListMakeup {
	x.describing.Lock()
	defer x.describing.Unlock()
	x.mu.RLock()
	defer x.mu.RUnlock()
	if m := x.makeup.Load(); m != nil {
		return m
	}
	m := &watchlist.ListMakeup{Entries: x.list.entries}
	for _, g := range x.list.groups {
		m.Sample = x.list.appendSample(m.Sample, g)
	}
	for _, e := range m.Sample {
		for _, name := range e.Names {
			if m.ShortNames.Total++; len(name) <= 2 {
				m.ShortNames.Count++
			}
		}
	}
	x.makeup.Store(m)
	return m
}

// appendSample adds the profiles of a group's first buckets, each with the number of entries that it stands for.
func (l *list) appendSample(sample []watchlist.EntryProfile, g *group) []watchlist.EntryProfile {
	first, size := len(sample), max(leastOfGroup, sampleSize*g.entries/max(1, l.entries))
	for _, bucket := range g.records {
		if len(sample)-first >= size {
			break
		}
		for _, r := range bucket {
			sample = append(sample, l.profile(r))
		}
	}
	for i := first; i < len(sample); i++ {
		sample[i].Weight = float64(g.entries) / float64(len(sample)-first)
	}
	return sample
}

func (l *list) profile(r *record) watchlist.EntryProfile {
	birth := r.bestBirth()
	p := watchlist.EntryProfile{
		Entries:        l.entries,
		Birth:          birth.Precision(),
		SameYear:       watchlist.Proportion{Count: l.years[birth.From.Year], Total: l.dated},
		HasFullDate:    slices.ContainsFunc(r.births, func(b watchlist.Birth) bool { return b.From.Day != 0 && b.To.IsZero() }),
		HasFace:        r.hasFace,
		HasNationality: r.nationality != "",
		Nationality:    l.shareOf(r.nationality),
		HasSex:         r.hasSex,
		HasParents:     r.hasParents,
		HasBirthPlace:  r.hasBirthPlace,
		HasDocument:    r.hasDocument,
		Owner:          r.id.Origin(),
		Public:         r.public,
	}
	for i, name := range r.names {
		// Another spelling of the same name meets the same strangers.
		if slices.ContainsFunc(r.names[:i], func(o []*spelling) bool { return sameWords(o, name) }) {
			continue
		}
		words := make([]watchlist.WordCount, len(name))
		for j, s := range name {
			words[j] = l.countWord(s, r.nationality)
		}
		p.Names = append(p.Names, words)
	}
	return p
}

// sameWords reports whether two names hold the same words, in any order.
func sameWords(a, b []*spelling) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(s *spelling) bool {
		return !slices.ContainsFunc(b, func(o *spelling) bool { return o.word.key == s.word.key })
	})
}
