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

// CountAmong says how common a word is among the entries of one nationality, which may be "", and of its area.
func (x *Index) CountAmong(raw names.Raw, nationality watchlist.Country) watchlist.WordCount {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if s := x.list.lookUp(raw); s != nil {
		return x.list.countWord(s, watchlist.FindArea(nationality), nationality, true)
	}
	return watchlist.WordCount{Listed: watchlist.Proportion{Total: x.list.areas[watchlist.FindArea(nationality)].entries}}
}

// Nationals gives the share of a nationality among the active entries that have one of its area, or of a nearer area.
func (x *Index) Nationals(nationality watchlist.Country) watchlist.Proportion {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.list.shareOf(nationality)
}

func (l *list) shareOf(nationality watchlist.Country) watchlist.Proportion {
	share := watchlist.Proportion{Count: l.nationals[nationality]}
	share.Total = watchlist.Sum(l.areas[:watchlist.FindArea(nationality)+1], func(counts areaCounts) int { return counts.nationals })
	return share
}

func (l *list) countIn(w *word, a watchlist.Area) watchlist.Proportion {
	return watchlist.Proportion{Count: int(w.holdersIn[a]), Total: l.areas[a].entries}
}

// countWord counts a word of an entry in an area and a nationality. Among its own nationality the entry is left out, since every
// entry would otherwise make its name look common.
func (l *list) countWord(s *spelling, a watchlist.Area, nationality watchlist.Country, isOwnNationality bool) watchlist.WordCount {
	out := watchlist.WordCount{Regional: s.regional, Listed: l.countIn(s.word, a)}
	if a != watchlist.AreaLocal {
		out.Local = l.countIn(s.word, watchlist.AreaLocal)
	}
	if l.nationals[nationality] < watchlist.LeastNationals {
		return out
	}
	out.National = watchlist.Proportion{Count: l.nationalWords[nationalWord{s.word, nationality}], Total: l.nationals[nationality]}
	if isOwnNationality && out.National.Count > 0 {
		out.National.Count--
		out.National.Total--
	}
	return out
}

// Profile says how common the data of an entry are on the list. The entry need not be listed.
func (x *Index) Profile(e *watchlist.Entry) watchlist.EntryProfile {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.list.profile(newRecord(e, x.list.lookUp), "")
}

// Makeup describes the list for local travellers of no stated nationality. It returns the same pointer until an entry changes.
func (x *Index) Makeup() *watchlist.ListMakeup {
	x.describing.Lock()
	defer x.describing.Unlock()
	x.mu.RLock()
	defer x.mu.RUnlock()
	if m := x.makeup.Load(); m != nil {
		return m
	}
	m := x.list.describe("")
	x.makeup.Store(m)
	return m
}

// MakeupFor describes the list for the travellers of one nationality.
func (x *Index) MakeupFor(travellers watchlist.Country) *watchlist.ListMakeup {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.list.describe(travellers)
}

func (l *list) describe(travellers watchlist.Country) *watchlist.ListMakeup {
	m := &watchlist.ListMakeup{Entries: l.entries, Sample: make([]watchlist.EntryProfile, 0, min(l.entries, sampleSize+leastOfGroup))}
	for _, g := range l.groups {
		m.Sample = l.appendSample(m.Sample, g, travellers)
	}
	for _, e := range m.Sample {
		if e.IsOfOtherArea {
			continue
		}
		for _, name := range e.Names {
			if m.ShortNames.Total++; len(name) <= 2 {
				m.ShortNames.Count++
			}
		}
	}
	return m
}

// appendSample adds the profiles of a group's first buckets, each with the number of entries that it stands for.
func (l *list) appendSample(sample []watchlist.EntryProfile, g *group, travellers watchlist.Country) []watchlist.EntryProfile {
	first, size := len(sample), max(leastOfGroup, sampleSize*g.entries/max(1, l.entries))
	for _, bucket := range g.records {
		if len(sample)-first >= size {
			break
		}
		for _, r := range bucket {
			sample = append(sample, l.profile(r, travellers))
		}
	}
	for i := first; i < len(sample); i++ {
		sample[i].Weight = float64(g.entries) / float64(len(sample)-first)
	}
	return sample
}

func (l *list) profile(r *record, travellers watchlist.Country) watchlist.EntryProfile {
	// Entries without a nationality may be anybody's compatriots, so travellers are taken to resemble them.
	from := max(watchlist.AreaLocal, watchlist.FindArea(travellers))
	if r.area == watchlist.AreaUnknown {
		from = watchlist.AreaUnknown
	}
	birth := r.bestBirth()
	p := watchlist.EntryProfile{
		Entries:        l.entries,
		Birth:          birth.Precision(),
		SameYear:       watchlist.Proportion{Count: l.years[areaYear{r.area, birth.From.Year}], Total: l.areas[r.area].dated},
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
		IsCompatriot:   watchlist.GroupRareNationality(r.nationality, l.nationals[r.nationality]) == travellers,
		IsOfOtherArea:  r.area != from,
	}
	for i, name := range r.names {
		// Another spelling of the same name meets the same strangers.
		if slices.ContainsFunc(r.names[:i], func(o []*spelling) bool { return sameWords(o, name) }) {
			continue
		}
		words, borne := make([]watchlist.WordCount, len(name)), make([]watchlist.WordCount, len(name))
		for j, s := range name {
			words[j] = l.countWord(s, r.area, r.nationality, true)
			borne[j] = l.countWord(s, from, travellers, p.IsCompatriot)
		}
		p.Names = append(p.Names, words)
		p.Borne = append(p.Borne, borne)
	}
	return p
}

// sameWords reports whether two names hold the same words, in any order.
func sameWords(a, b []*spelling) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(s *spelling) bool {
		return !slices.ContainsFunc(b, func(o *spelling) bool { return o.word.key == s.word.key })
	})
}
