package name

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/goleak"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

func search(t testing.TB, x *Index, k int, full ...string) []watchlist.NameMatch {
	t.Helper()
	q := watchlist.NameQuery{K: k}
	for _, f := range full {
		q.Names = append(q.Names, watchlist.Name{Full: f})
	}
	m, err := x.Search(context.Background(), q)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func put(t testing.TB, x *Index, index uint64, entries ...*watchlist.Entry) {
	t.Helper()
	var c []watchlist.Change
	for _, e := range entries {
		c = append(c, watchlist.Change{ID: e.ID, Entry: e, Index: index})
	}
	if err := x.Apply(c, index); err != nil {
		t.Fatal(err)
	}
}

// settle waits for the folds in flight.
func settle(x *Index) { x.folds.Wait() }

func TestFindsTheRegion(t *testing.T) {
	list := append(eval.Names(3, 3000), "Momodou Jallow", "Ebrima Ceesay", "Awa Njie", "Sira Nyakasso", "محمد ولد الشيخ", "Abdourahmane Sarr Thioub", "Maria Dasilva", "Zénabou Kpatcha", "Chukwuemeka OKONKWO")
	x := newIndex(t)
	if err := x.Rebuild(entriesOf(list), 1); err != nil {
		t.Fatal(err)
	}
	for query, want := range map[string]string{
		"Mamadu Djaló": "Momodou Jallow", "DIALLO MAMADOU": "Momodou Jallow",
		"Ibrahima Cissé": "Ebrima Ceesay", "Hawa N'Diaye": "Awa Njie", "Sira Niakhasso": "Sira Nyakasso",
		"Mohamed Ould Cheikh": "محمد ولد الشيخ", "Abdou Rahmane Thioub": "Abdourahmane Sarr Thioub",
		"Maria Da Silva": "Maria Dasilva", "Zenabu Kpacha": "Zénabou Kpatcha", "Zenabou Kpathca": "Zénabou Kpatcha",
		"Kpatcha": "Zénabou Kpatcha", "Z. Kpatcha": "Zénabou Kpatcha", "Zénabou Awa Kpatcha": "Zénabou Kpatcha",
		"Emeka Okonkwo": "Chukwuemeka OKONKWO",
	} {
		m := search(t, x, 200, query)
		id := entryOf(slices.Index(list, want), want).ID
		rank := slices.IndexFunc(m, func(m watchlist.NameMatch) bool { return m.Entry == id })
		// Common names have equals on the list; the rare ones come first.
		if rank < 0 || rank > 0 && m[rank].Score < 0.9*m[0].Score || strings.Contains(want, "Kpatcha") && rank != 0 {
			t.Errorf("%s: %s at rank %d of %d", query, want, rank, len(m))
		}
	}
}

// TestMisspeltBesideTheVeryName: whoever is listed with a letter wrong is found although
// somebody else bears the very name.
func TestMisspeltBesideTheVeryName(t *testing.T) {
	x := newIndex(t)
	if err := x.Rebuild(entriesOf(append(eval.Names(3, 3000), "Chukwuemeka Okonkwo", "Chukwumeeka Okonkow")), 1); err != nil {
		t.Fatal(err)
	}
	got := search(t, x, 10, "Chukwuemeka Okonkwo")
	if len(got) < 2 || got[0].Score != 1 || got[1].Score < 0.8 {
		t.Errorf("%+v", got[:min(len(got), 3)])
	}
}

// TestPlacementDoesNotMatter holds an index that grew name by name, with folds
// and dead names, against one built in a batch, and one that is all delta: the
// answers are equal to the bit.
func TestPlacementDoesNotMatter(t *testing.T) {
	names := eval.Names(11, 4000)
	grown, built, delta := newIndex(t), newIndex(t), newIndex(t)
	delta.folding = true // keeps everything in the delta
	for i, n := range names {
		put(t, grown, uint64(i+1), entryOf(i, "Old "+n))
		if i%3 == 0 {
			put(t, grown, uint64(i+1), entryOf(i+10_000, n))
		}
	}
	for i, n := range names {
		put(t, grown, uint64(i+5000), entryOf(i, n))
		put(t, delta, uint64(i+1), entryOf(i, n))
		if i%3 == 0 {
			if err := grown.Apply([]watchlist.Change{{ID: entryOf(i+10_000, n).ID}}, uint64(i+5000)); err != nil {
				t.Fatal(err)
			}
		}
	}
	settle(grown)
	if s := grown.state.Load(); len(s.segments) < 1 || s.size != readingsOf(names) {
		t.Fatalf("%d segments, %d names; the test wants folds", len(s.segments), s.size)
	}
	if err := built.Rebuild(entriesOf(names), 1); err != nil {
		t.Fatal(err)
	}
	for i := range 150 {
		q := eval.Misspell(uint64(i), names[i*17%len(names)])
		if i%5 == 0 {
			q = eval.Names(uint64(i+900), 1)[0]
		}
		want := search(t, built, 200, q)
		if diff := cmp.Diff(want, search(t, grown, 200, q)); diff != "" {
			t.Fatalf("query %d (%s): built and grown differ:\n%s", i, q, diff)
		}
		if diff := cmp.Diff(want, search(t, delta, 200, q)); diff != "" {
			t.Fatalf("query %d (%s): segment and delta differ:\n%s", i, q, diff)
		}
	}
}

// TestFoldsKeepLevels checks the shape of the levels and that dead names go.
func TestFoldsKeepLevels(t *testing.T) {
	x := newIndex(t)
	names := eval.Names(2, 12_000)
	for start := 0; start < len(names); start += 100 {
		var list []*watchlist.Entry
		for i := start; i < start+100; i++ {
			list = append(list, entryOf(i, names[i]))
		}
		put(t, x, uint64(start+1), list...)
	}
	settle(x)
	st := x.state.Load()
	if len(st.segments) > 6 || len(st.delta) >= foldAt || st.size != readingsOf(names) {
		t.Errorf("%d segments, %d in the delta, %d names", len(st.segments), len(st.delta), st.size)
	}
	for i := range names {
		if i >= 500 {
			if err := x.Apply([]watchlist.Change{{ID: entryOf(i).ID}}, uint64(20_000+i)); err != nil {
				t.Fatal(err)
			}
		}
	}
	settle(x)
	st = x.state.Load()
	held := len(st.delta)
	for _, s := range st.segments {
		held += len(s.seqs)
	}
	if st.size != 500 || held != st.size+st.dead || st.dead > st.size+foldAt {
		t.Errorf("%d live, %d dead, %d held", st.size, st.dead, held)
	}
}

func TestWeakAliasesScoreLower(t *testing.T) {
	x := newIndex(t)
	weak := entryOf(1, "Kpatcha Zenabou")
	weak.Names[0].Kind = watchlist.NameWeak
	both := entryOf(2, "Somebody Else", "Kpatcha Zenabou")
	both.Names[0].Kind = watchlist.NameWeak
	put(t, x, 1, weak, both)
	m := search(t, x, 10, "Nobody Here", "Zenabou Kpatcha")
	if len(m) != 2 || m[0].Entry != both.ID || m[0].Name != 1 || m[0].Query != 1 || m[1].Score > 0.8 {
		t.Errorf("matches %+v", m)
	}
}

func TestTruncatedName(t *testing.T) {
	x := newIndex(t)
	list := append(eval.Names(5, 500), "Kpatcha Souleymanou")
	if err := x.Rebuild(entriesOf(list), 1); err != nil {
		t.Fatal(err)
	}
	q := watchlist.NameQuery{Names: []watchlist.Name{{Full: "KPATCHA SOUL", Truncated: true}}, K: 5}
	m, err := x.Search(context.Background(), q)
	if err != nil || len(m) == 0 || m[0].Entry != entryOf(500).ID || m[0].Score < 0.9 {
		t.Errorf("matches %+v, %v", m, err)
	}
}

func TestBadQueries(t *testing.T) {
	x := newIndex(t)
	list := eval.Names(1, 2000)
	if err := x.Rebuild(entriesOf(list), 1); err != nil {
		t.Fatal(err)
	}
	for _, k := range []int{0, -1} {
		if _, err := x.Search(context.Background(), watchlist.NameQuery{K: k}); !errors.Is(err, ErrQuery) {
			t.Errorf("K %d: error %v", k, err)
		}
	}
	if m := search(t, x, 10); len(m) != 0 {
		t.Errorf("no name finds %v", m)
	}
	for _, q := range []string{"", " ", "\xff\xfe", "\u200b", "123", "\u202e"} {
		if m := search(t, x, 10, q); len(m) != 0 {
			t.Errorf("%q finds %d", q, len(m))
		}
	}
	for _, q := range []string{"a", "é", "M", strings.Repeat("x", 10_000), strings.Repeat("mamadou ", 2000), "\u202eollaiD\u202c Mamadou", "El", "Al El Ould"} {
		// The best of several runs, and a margin over the 20 ms measured that no busy
		// machine needs: this is about names that would take for ever.
		best := time.Hour
		var m []watchlist.NameMatch
		for range 5 {
			start := time.Now()
			m = search(t, x, 10, q)
			best = min(best, time.Since(start))
		}
		if len(m) > 10 || best > 20*time.Second {
			t.Errorf("%.20q: %d matches in %v", q, len(m), best)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := x.Search(ctx, watchlist.NameQuery{Names: []watchlist.Name{{Full: list[0]}}, K: 1}); !errors.Is(err, context.Canceled) {
		t.Errorf("after cancel: %v", err)
	}
}

// TestNothingOnDisk checks that names stay in memory, in a folder of its own.
func TestNothingOnDisk(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("TMPDIR", dir)
	x := newIndex(t)
	if err := x.Rebuild(entriesOf(eval.Names(1, 3000)), 1); err != nil {
		t.Fatal(err)
	}
	put(t, x, 2, entryOf(9000, "Zénabou Kpatcha"))
	search(t, x, 10, "Zénabou Kpatcha")
	files, err := os.ReadDir(dir)
	if err != nil || len(files) != 0 {
		t.Errorf("%d files on disk, %v", len(files), err)
	}
}

func TestCloseLeavesNoGoroutine(t *testing.T) {
	before := goleak.IgnoreCurrent()
	x := New()
	for i, n := range eval.Names(8, 3000) {
		put(t, x, uint64(i+1), entryOf(i, n))
	}
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}
	goleak.VerifyNone(t, before)
	if m := search(t, x, 1, eval.Names(8, 1)[0]); len(m) != 1 {
		t.Error("a closed index no longer answers")
	}
}

// TestVisibleAtOnce checks that a search right after Apply sees it, beside a
// stream of writes and folds.
func TestVisibleAtOnce(t *testing.T) {
	x := newIndex(t)
	for i := range 3000 {
		full := fmt.Sprintf("Zenabou %s", eval.Names(uint64(i), 1)[0])
		put(t, x, uint64(i+1), entryOf(i, full))
		if x.Applied() != uint64(i+1) {
			t.Fatal("Applied lags behind")
		}
		if i%50 == 0 && !slices.ContainsFunc(search(t, x, 200, full), func(m watchlist.NameMatch) bool { return m.Entry == entryOf(i).ID }) {
			t.Fatalf("name %d is not there after Apply", i)
		}
	}
}

// FuzzSearch searches anything at all: the answer has each entry once, with a score,
// and is the same again. FuzzAgainstPlainScan holds the order.
func FuzzSearch(f *testing.F) {
	x := newIndex(f)
	if err := x.Rebuild(entriesOf(append(eval.Names(4, 1000), "محمد ولد الشيخ", "张伟", "Maria Dasilva")), 1); err != nil {
		f.Fatal(err)
	}
	for i, s := range []string{
		"Mamadou Diallo", "", "a", "محمد", "M. Da Silva", "\xff", "x x x x x x x x x x x x x x x x x x", "\u202eollaiD\u202c Mamadou",
		"Ma\u200bmadou Dia\ufeffllo", "张 伟", "Mam\xffadou \xc3\x28", strings.Repeat("a", 10_000), strings.Repeat("Ba ", 3000), "DIALLO<<MAMADOU<LAM",
	} {
		f.Add(s, i%2 == 0)
	}
	f.Fuzz(func(t *testing.T, s string, truncated bool) {
		q := watchlist.NameQuery{Names: []watchlist.Name{{Full: s, Truncated: truncated}}, K: 50}
		found, err := x.Search(context.Background(), q)
		if err != nil {
			t.Fatal(err)
		}
		seen := map[watchlist.EntryID]bool{}
		for i, m := range found {
			if i >= 50 || m.Score <= 0 || m.Score > 1 || seen[m.Entry] {
				t.Fatalf("match %d: %+v", i, m)
			}
			seen[m.Entry] = true
		}
		again, err := x.Search(context.Background(), q)
		if diff := cmp.Diff(found, again); err != nil || diff != "" {
			t.Fatalf("asked again, %v:\n%s", err, diff)
		}
	})
}

// readingsOf counts the readings of names: what an index of them holds.
func readingsOf(list []string) (n int) {
	for _, full := range list {
		n += len(split(entryOf(0, full)))
	}
	return n
}
