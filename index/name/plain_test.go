package name

import (
	"cmp"
	"math/bits"
	"slices"
	"sync"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// plainList is what a search should answer, word for word as search.go says it and
// without anything clever: all names of all entries are held against the query. Its
// words are those of the release's table; searchBy goes by another.
type plainList map[watchlist.EntryID][]plainName

// ranked is a match with its support.
type ranked struct {
	watchlist.NameMatch
	support float64
}

type plainName struct {
	index  int
	weak   bool
	tokens []*names.Token
	core   int
	joined []string
}

// plainKey is a word under a table.
type plainKey struct {
	table *names.Table
	raw   names.Raw
}

var plainTokens sync.Map // plainKey to *names.Token

func plainToken(table *names.Table, r names.Raw) *names.Token {
	k := plainKey{table, r}
	if t, ok := plainTokens.Load(k); ok {
		return t.(*names.Token)
	}
	t, _ := plainTokens.LoadOrStore(k, table.NewToken(r))
	return t.(*names.Token)
}

func plainParse(table *names.Table, words []names.Raw) (out []*names.Token) {
	for _, r := range words {
		out = append(out, plainToken(table, r))
	}
	return out
}

// put makes the list hold e, or not when it is not active.
func (l plainList) put(e *watchlist.Entry) {
	delete(l, e.ID)
	if e.Status != watchlist.StatusActive {
		return
	}
	for _, n := range split(e) {
		p := plainName{index: int(n.name), weak: n.weak, tokens: plainParse(names.Shipped(), n.words)}
		for _, t := range p.tokens {
			if t.Class == names.Core {
				p.core++
			}
		}
		for k := range max(0, len(p.tokens)-1) {
			if joinable(p.tokens[k], p.tokens[k+1]) {
				p.joined = append(p.joined, p.tokens[k].Text+p.tokens[k+1].Text)
			}
		}
		if len(p.tokens) > 0 {
			l[e.ID] = append(l[e.ID], p)
		}
	}
}

// meets says which needed words of the query the name meets by key and, key or not,
// by nearness.
func (p plainName) meets(tokens []*names.Token, need uint16) (key, near uint16) {
	all := make([]word, 0, len(p.tokens)+len(p.joined))
	for _, t := range p.tokens {
		all = append(all, word{Token: t})
	}
	for _, j := range p.joined {
		all = append(all, word{Token: &names.Token{Raw: names.Raw{Text: j}}, joined: true})
	}
	for i := range tokens {
		if need&(1<<i) == 0 {
			continue
		}
		q := newQueryTerms(tokens, i)
		k := fuzziness(len(tokens[i].Text))
		for _, w := range all {
			w.keys(func(t term) {
				if slices.Contains(q.keys, t) {
					key |= 1 << i
				}
				if slices.Contains(q.near, t) {
					near |= 1 << i
				}
			})
			if q.fuzzy && (within(tokens[i].Text, w.Text, k) || w.Alt != "" && within(tokens[i].Text, w.Alt, k)) {
				near |= 1 << i
			}
		}
	}
	return key, near | key
}

// score gives the score and the support.
func (p plainName) score(tokens []*names.Token) (score, support float64) {
	var sims [names.MaxTokens][names.MaxTokens]float32
	for i, a := range tokens {
		for j, b := range p.tokens {
			v, _ := names.Similarity(a, b)
			sims[i][j] = float32(v)
		}
	}
	v, support := names.Weigh(tokens, p.tokens, &sims)
	if p.weak {
		v = names.WeakScore(v)
	}
	return v, support
}

// under is the list with its words by a table. Which neighbours are joined is up to the
// rules alone.
func (l plainList) under(table *names.Table) plainList {
	if table == names.Shipped() {
		return l
	}
	out := plainList{}
	for id, list := range l {
		for _, p := range list {
			tokens := make([]*names.Token, len(p.tokens))
			for i, t := range p.tokens {
				tokens[i] = plainToken(table, t.Raw)
			}
			p.tokens = tokens
			out[id] = append(out[id], p)
		}
	}
	return out
}

// search answers a query by going over the list.
func (l plainList) search(q watchlist.NameQuery) []watchlist.NameMatch {
	return l.searchBy(names.Shipped(), q)
}

// searchBy is search by a table of spelling families.
func (l plainList) searchBy(table *names.Table, q watchlist.NameQuery) []watchlist.NameMatch {
	return l.answer(table, q, false)
}

// answer is searchBy, or what Alike chooses from: everybody whom any stage admits.
func (l plainList) answer(table *names.Table, q watchlist.NameQuery, everybody bool) []watchlist.NameMatch {
	l = l.under(table)
	listed := map[string]bool{}
	for _, list := range l {
		for _, p := range list {
			for _, t := range p.tokens {
				listed[t.Text] = true
			}
		}
	}
	found := map[watchlist.EntryID]ranked{}
	for qi, n := range q.Names {
		var all []ranked
		for _, words := range queryReadings(n, func(w string) bool { return listed[w] }) {
			all = append(all, l.one(plainParse(table, words), everybody)...)
		}
		for _, m := range all {
			m.Query = qi
			if b, ok := found[m.Entry]; !ok || cmp.Or(cmp.Compare(b.Score, m.Score), cmp.Compare(m.Query, b.Query), cmp.Compare(m.Name, b.Name),
				cmp.Compare(b.support, m.support)) < 0 {
				found[m.Entry] = m
			}
		}
	}
	all := []ranked{}
	for _, m := range found {
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b ranked) int {
		return cmp.Or(cmp.Compare(b.Score, a.Score), cmp.Compare(a.Entry, b.Entry))
	})
	all = all[:min(len(all), max(q.K, minK))]
	slices.SortStableFunc(all, func(a, b ranked) int { return cmp.Compare(b.Score+b.support/2, a.Score+a.support/2) })
	out := []watchlist.NameMatch{}
	for _, m := range all[:min(len(all), q.K)] {
		out = append(out, m.NameMatch)
	}
	return out
}

// one gives all names that the stages admit for one name of a query.
func (l plainList) one(tokens []*names.Token, everybody bool) (out []ranked) {
	type met struct {
		id        watchlist.EntryID
		n         plainName
		key, near uint16
	}
	var all []met
	q := quorumOf(tokens)
	full := bits.OnesCount16(q.need)
	var byKey, byNear [16]int
	for id, list := range l {
		for _, n := range list {
			m := met{id: id, n: n}
			m.key, m.near = n.meets(tokens, q.need)
			if m.near == 0 {
				continue
			}
			for i := range tokens {
				byKey[i] += int(m.key >> i & 1)
				byNear[i] += int(m.near >> i & 1)
			}
			all = append(all, m)
		}
	}
	var rare, rareNear uint16
	for i := range tokens {
		if byKey[i] <= commonWord {
			rare |= 1 << i
		}
		if byNear[i] <= commonNear {
			rareNear |= 1 << i
		}
	}
	top := 0.0
	seen := make([]bool, len(all))
	for stage, admit := range []func(m met) bool{
		func(m met) bool { return q.enough(m.key) || m.n.core <= 1 && q.alone.keys()&m.key != 0 },
		func(m met) bool { return q.enough(m.near) || m.n.core <= 1 && q.alone.keys()&m.near != 0 },
		func(m met) bool {
			return full >= 4 && bits.OnesCount16(m.key) >= 2 || m.key&rare != 0 || m.near&rareNear != 0
		},
	} {
		for i, m := range all {
			if seen[i] || !admit(m) {
				continue
			}
			seen[i] = true
			score, support := m.n.score(tokens)
			top = max(top, score)
			if score >= minScore {
				out = append(out, ranked{watchlist.NameMatch{Entry: m.id, Name: m.n.index, Score: score}, support})
			}
		}
		if stage == 1 && top >= stopScore && !everybody {
			break
		}
	}
	return out
}
