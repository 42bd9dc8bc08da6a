package name

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
	"vigie/matcher/eval"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// plainCounts have few names that very many bear, so that words are common by every
// measure of a search.
var plainCounts = []eval.Counted{
	{Name: "Mamadou", Count: 50},
	{Name: "Cheikh", Count: 20},
	{Name: "Fatou", Count: 12},
	{Name: "El-Hadji", Count: 6},
	{Name: "Aminata", Count: 4},
	{Name: "Ndiaye", Surname: true, Count: 40},
	{Name: "Diallo", Surname: true, Count: 25},
	{Name: "Ba", Surname: true, Count: 12},
	{Name: "Da Silva", Surname: true, Count: 3},
	{Name: "Ould Ahmed", Surname: true, Count: 4},
	{Name: "Jallow", Surname: true, Count: 4},
}

// plainEntries draws entries of one to three names, some weak, some not active, some
// with the same name twice.
func plainEntries(r *rand.Rand, from, n int) []*watchlist.Entry {
	full := eval.SkewedNames(r.Uint64(), 3*n, plainCounts)
	list := make([]*watchlist.Entry, n)
	for i := range list {
		e := entryOf(from+i, full[3*i])
		for k := 1; k < 3 && r.IntN(5) == 0; k++ {
			a := watchlist.Name{Kind: watchlist.NamePrimary, Full: full[3*i+k]}
			if r.IntN(2) == 0 {
				a.Kind = watchlist.NameWeak
			}
			if r.IntN(5) == 0 {
				a = e.Names[0]
			}
			e.Names = append(e.Names, a)
		}
		if r.IntN(12) == 0 {
			e.Names[0].Full += " " + eval.SkewedNames(r.Uint64(), 1, plainCounts)[0] + " Ka Sy"
		}
		if r.IntN(15) == 0 { // known by one rare word alone
			e.Names[0].Full = []string{"Tchuto", "Ould Tchuto", "Tchuta"}[r.IntN(3)]
		}
		if r.IntN(15) == 0 { // a name of several readings
			e.Names[0].Full += []string{" épouse Diallo", " dit Petit Lion", " (Ba)", " alias Fatou Ndiaye"}[r.IntN(4)]
		}
		if r.IntN(20) == 0 {
			e.Status = watchlist.StatusWithdrawn
		}
		list[i] = e
	}
	return list
}

// plainQuery draws a query: a name of the list or another, as it is, misspelt, cut
// off, turned round, or several.
func plainQuery(r *rand.Rand, entries []*watchlist.Entry) watchlist.NameQuery {
	q := watchlist.NameQuery{K: []int{1, 3, 20, 200}[r.IntN(4)]}
	for range 1 + r.IntN(5)/4 {
		full := entries[r.IntN(len(entries))].Names[0].Full
		if r.IntN(4) == 0 {
			full = eval.SkewedNames(r.Uint64(), 1, plainCounts)[0]
		}
		if r.IntN(3) == 0 {
			full = eval.Misspell(r.Uint64(), full)
		}
		w := strings.Fields(full)
		switch r.IntN(9) {
		case 0:
			slices.Reverse(w)
		case 1:
			w = w[:1]
		case 2:
			w = w[len(w)-1:]
		case 3:
			w = append(w, w[0])
		case 4:
			w[0] = w[0][:1]
		case 5:
			w = []string{w[0], "Tchuto"}
		case 6: // spaces lost
			slices.Reverse(w)
			w = []string{strings.Join(w, "")}
		}
		n := watchlist.Name{Full: strings.Join(w, " ")}
		if r.IntN(8) == 0 && len(n.Full) > 6 {
			n = watchlist.Name{Full: n.Full[:len(n.Full)-2], Truncated: true}
		}
		q.Names = append(q.Names, n)
	}
	return q
}

func checkPlain(t *testing.T, x *Index, l plainList, q watchlist.NameQuery) {
	t.Helper()
	got, err := x.Search(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	if diff := gocmp.Diff(l.searchBy(x.Table(), q), got); diff != "" {
		t.Fatalf("query %+v: a scan of all names and the index differ (- scan, + index):\n%s", q, diff)
	}
}

// checkAlike holds what Alike gives against the names of the scan that score as much.
func checkAlike(t *testing.T, x *Index, l plainList, list []watchlist.Name) {
	t.Helper()
	got, cut, err := x.Alike(t.Context(), list, leadScore)
	if err != nil || cut {
		t.Fatalf("cut off: %v, error %v", cut, err)
	}
	want := slices.DeleteFunc(l.answer(x.Table(), watchlist.NameQuery{Names: list, K: maxAlike}, true), func(m watchlist.NameMatch) bool { return m.Score < leadScore })
	if diff := gocmp.Diff(want, got); diff != "" {
		t.Fatalf("names %+v: a scan of all names and the index differ (- scan, + index):\n%s", list, diff)
	}
}

// TestSieveHidesNoScore holds the sieve's bound against the score of every name, also those that no stage would admit.
func TestSieveHidesNoScore(t *testing.T) {
	r := rand.New(rand.NewPCG(6, 2026))
	entries, l := plainEntries(r, 0, 400), plainList{}
	for _, e := range entries {
		l.put(e)
	}
	var sieve names.Sieve
	passed, all := 0, 0
	for range 150 {
		for _, words := range queryReadings(plainQuery(r, entries).Names[0], func(string) bool { return false }) {
			probe := plainParse(names.Shipped(), words)
			sieve.Reset(probe)
			for _, list := range l {
				var reach names.Reach
				for _, word := range list[0].tokens {
					sketch, pairs := word.Sketch(), uint16(0)
					for i := range probe {
						pairs |= uint16(bit(sieve.MayPair(i, word, &sketch))) << i
					}
					reach = reach.Add(sieve.Measure(word, &sketch, pairs))
				}
				bound := sieve.Bound(reach)
				if score, _ := list[0].score(probe); bound < score {
					t.Fatalf("%v: a name scores %f, above its bound %f", words, score, bound)
				}
				passed, all = passed+bit(bound >= leadScore), all+1
			}
		}
	}
	if passed == 0 || passed > all/2 {
		t.Errorf("%d of %d names pass the sieve", passed, all)
	}
}

// TestAgainstPlainScan holds answers against a scan that scores all names, to the
// bit, over generated lists: built at once, then changed name by name through delta,
// segments and rebuilds.
func TestAgainstPlainScan(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	testkit.SkipInShortRace(t)
	r := rand.New(rand.NewPCG(5, 2026))
	x, l := newIndex(t), plainList{}
	entries := plainEntries(r, 0, 4500)
	for _, e := range entries {
		l.put(e)
	}
	x.slack = -3500 // compactions after a few hundred changes
	if err := x.Rebuild(testkit.Yield(entries), 1); err != nil {
		t.Fatal(err)
	}
	index, most := uint64(1), 0
	for round := range 8 {
		for range 14 {
			checkPlain(t, x, l, plainQuery(r, entries))
		}
		checkAlike(t, x, l, plainQuery(r, entries).Names)
		for range 300 {
			index++
			i := r.IntN(len(entries))
			entries[i] = plainEntries(r, i, 1)[0]
			l.put(entries[i])
			put(t, x, index, entries[i])
		}
		if round >= 5 {
			settle(x)
		}
		most = max(most, len(x.state.Load().ids))
	}
	if n := len(x.state.Load().ids); n >= most {
		t.Errorf("%d numbers at the end, %d at most: the test wants a compaction", n, most)
	}
}

// TestSearchesBesideUpdates searches from several goroutines while entries change
// and segments fold: an entry that never changes keeps its place among those that
// never change, and each answer is in order. The race detector watches.
func TestSearchesBesideUpdates(t *testing.T) {
	r := rand.New(rand.NewPCG(9, 9))
	x, l := newIndex(t), plainList{}
	fixed := plainEntries(r, 0, 800)
	for _, e := range fixed {
		l.put(e)
	}
	if err := x.Rebuild(testkit.Yield(fixed), 1); err != nil {
		t.Fatal(err)
	}
	var queries []watchlist.NameQuery
	var want [][]watchlist.NameMatch
	for range 12 {
		full := fixed[r.IntN(len(fixed))].Names[0].Full
		q := watchlist.NameQuery{Names: []watchlist.Name{{Full: full}}, K: 1000}
		queries, want = append(queries, q), append(want, l.search(q))
	}
	done := make(chan struct{})
	var wg sync.WaitGroup
	for g := range 3 {
		wg.Go(func() {
			for i := g; ; i++ {
				select {
				case <-done:
					return
				default:
				}
				n := i % len(queries)
				got, err := x.Search(t.Context(), queries[n])
				if err == nil {
					err = stays(want[n], got)
				}
				if err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	for i := range 2500 {
		// Names that no query meets: what the queries find stays as it is.
		e := entryOf(100_000+i%700, fmt.Sprintf("Zwrgkx%c Qvbnpt%c", 'a'+i%26, 'a'+i/26%26))
		if i%3 == 0 {
			e.Status = watchlist.StatusWithdrawn
		}
		put(t, x, uint64(i+2), e)
	}
	close(done)
	wg.Wait()
}

// stays compares two answers.
func stays(want, got []watchlist.NameMatch) error {
	if diff := gocmp.Diff(want, got); diff != "" {
		return fmt.Errorf("an answer changed that should not (- want, + got):\n%s", diff)
	}
	return nil
}

// FuzzAgainstPlainScan holds the answers to any query against the scan.
func FuzzAgainstPlainScan(f *testing.F) {
	r := rand.New(rand.NewPCG(2, 4))
	x, l := newIndex(f), plainList{}
	entries := append(plainEntries(r, 0, 700), entryOf(9000, "محمد ولد الشيخ"), entryOf(9001, "Maria Dasilva", "Müller 张伟"))
	for _, e := range entries {
		l.put(e)
	}
	if err := x.Rebuild(testkit.Yield(entries), 1); err != nil {
		f.Fatal(err)
	}
	for _, s := range []string{"Mamadou Ndiaye", "Da Silva", "M Ba", "الشيخ محمد", "Mueller", "Mamadou Mamadou Diallo Ba", "Ould", "x"} {
		f.Add(s, "Fatou", byte(20), false)
		f.Add(s, "", byte(1), true)
	}
	f.Fuzz(func(t *testing.T, one, two string, k byte, cut bool) {
		q := watchlist.NameQuery{Names: []watchlist.Name{{Full: one, Truncated: cut}, {Full: two}}, K: int(k) + 1}
		checkPlain(t, x, l, q)
	})
}
