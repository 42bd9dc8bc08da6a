package biographic

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// sampleSize is the number of entries from which a sample stands for the list. It bounds the
// time of Makeup on a list of any length.
const sampleSize = 4000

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
	m := &watchlist.ListMakeup{Entries: x.list.entries, SameNationality: x.list.sameNationality}
	for _, bucket := range x.list.records {
		if len(m.Sample) >= sampleSize {
			break
		}
		for _, r := range bucket {
			m.Sample = append(m.Sample, x.list.profile(r))
		}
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

func (l *list) profile(r *record) watchlist.EntryProfile {
	birth := r.bestBirth()
	p := watchlist.EntryProfile{
		Entries:        l.entries,
		Birth:          birth.Precision(),
		SameYear:       watchlist.Proportion{Count: l.years[birth.From.Year], Total: l.dated},
		HasFace:        r.hasFace,
		HasNationality: r.nationality != "",
	}
	for i, name := range r.names {
		// Another spelling of the same name meets the same strangers.
		if slices.ContainsFunc(r.names[:i], func(o []*spelling) bool { return sameWords(o, name) }) {
			continue
		}
		words := make([]watchlist.WordCount, len(name))
		for j, s := range name {
			words[j] = watchlist.WordCount{Regional: s.regional, Listed: watchlist.Proportion{Count: s.word.holders, Total: l.entries}}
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
