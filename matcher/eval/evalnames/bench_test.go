package evalnames

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/internal/testkit"
	"vigie/matcher/eval"
	"vigie/watchlist/names"
)

func labelledNames(t testing.TB) *Data {
	t.Helper()
	dir := testkit.FindData()
	dir = filepath.Join(dir, "names")
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		t.Skip("SKIPPED: no labelled names; set VIGIE_TESTDATA to the folder that holds names/")
	}
	return OpenData(dir)
}

// TestBench measures the labelled names on a smaller list and holds every set
// against what was measured, less a margin for chance.
func TestBench(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	b, err := RunBench(context.Background(), BenchOptions{
		Data: labelledNames(t), Seed: 5, ListSize: 15_000, Targets: 1000, PerOrthography: 120, Typos: 300, Strangers: 1500,
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("\n%s", b.Markdown())
	if len(b.Files) < 6 || b.ListSize < 15_000 {
		t.Errorf("%d files, %d names", len(b.Files), b.ListSize)
	}
	rules, table := b.region(setRules), b.region(setTable)
	floor := func(what string, got, least float64) {
		if got < least {
			t.Errorf("%s: %.3f, was at least %.3f", what, got, least)
		}
	}
	all := func(sets []Recall, of func(Recall) Interval) float64 {
		v, _ := mean(sets, of)
		return v
	}
	floor("rules: recall at 1", all(rules, at1), 0.90)
	floor("rules: recall at 10", all(rules, at10), 0.96)
	floor("rules: recall at 200", worst(rules, at200).At200.Value, 0.94)
	floor("table: recall at 1", all(table, at1), 0.93)
	floor("table: recall at 10", worst(table, at10).At10.Value, 0.95)
	floor("OFAC", b.set(setOFAC).At10.Value, 0.83)
	floor("UN Good", b.set(setUNGood).At10.Value, 0.77)
	floor("UN Low", b.set(setUNLow).At10.Value, 0.22)
	floor("typos", b.set(setTypos).At10.Value, 0.98)
	floor("zones", b.set(zoneErrors(0)).At10.Value, 0.95)
	floor("zones with two reading errors", b.set(zoneErrors(2)).At10.Value, 0.87)
	floor("pairs", b.Pairs.F1.Value, 0.85)
	floor("quiet strangers", 1-b.Alerts.FalseAlerts.Value, 0.995)
	floor("precision", b.Alerts.Precision.Value, 0.96)
	floor("pairs kept apart", 1-b.Links.Linked, 0.993)
}

func TestBenchNeedsItsData(t *testing.T) {
	_, err := RunBench(context.Background(), BenchOptions{Data: OpenData(t.TempDir())})
	if !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("error %v", err)
	}
	if _, err := RunBench(context.Background(), BenchOptions{}); err == nil {
		t.Error("ran without data")
	}
}

func TestFoldedF1(t *testing.T) {
	var list []labelled
	for i := range 100 {
		list = append(list, labelled{float64(i) / 100, i >= 60})
	}
	if r := foldedF1(list, 1); r.F1.Value < 0.95 || r.InSample != 1 || r.Matches != 40 || r.F1.Low > r.F1.Value || r.F1.High < r.F1.Value {
		t.Errorf("separable pairs: %+v", r)
	}
	for i := range list {
		list[i].match = i%2 == 0
	}
	if r := foldedF1(list, 1); r.F1.Value > 0.72 {
		t.Errorf("pairs by chance: %+v", r)
	}
}

func TestBootstrap(t *testing.T) {
	var rows [][]int
	for i := range 200 {
		rows = append(rows, []int{1, i % 2, 1})
	}
	b := bootstrap(rows, 3)
	if b[0].Value != 0.5 || b[0].Low < 0.41 || b[0].Low > 0.46 || b[0].High > 0.59 || b[1] != (Interval{1, 1, 1}) {
		t.Errorf("intervals %+v", b)
	}
	if bootstrap(nil, 3) != nil {
		t.Error("intervals of nothing")
	}
}

func TestTwoTypos(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 1))
	changed := 0
	for range 200 {
		got := twoTypos(rng, "Zenabou Kpatcha Ba")
		if len(got) < 15 || len(got) > 21 || !strings.HasSuffix(got, " Ba") {
			t.Errorf("%q", got)
		}
		changed += bit(got != "Zenabou Kpatcha Ba")
	}
	if changed < 190 || twoTypos(rng, "Ba Sy") != "" || twoTypos(rng, "محمد ديالو") != "" {
		t.Errorf("%d of 200 changed", changed)
	}
}

func TestRunLarge(t *testing.T) {
	counts := []eval.Counted{
		{Name: "Awa", Count: 3},
		{Name: "Issa", Count: 1},
		{Name: "Ndiaye", Surname: true, Count: 2},
		{Name: "Diop", Surname: true, Count: 1},
	}
	r, err := RunLarge(t.Context(), LargeOptions{Counts: counts, Seed: 1, Names: 3000, Queries: 80})
	if err != nil {
		t.Fatal(err)
	}
	if r.Names != 3000 || r.Latency.Count != 80 || r.QPS <= 0 || !strings.Contains(r.Markdown(), "3000 names") {
		t.Errorf("%+v", r)
	}
}

func at1(r Recall) Interval { return r.At1 }

func at10(r Recall) Interval { return r.At10 }

func at200(r Recall) Interval { return r.At200 }

// region gives the sets of one way, in the order of the orthographies.
func (b *Bench) region(way string) []Recall {
	var out []Recall
	for _, o := range orthographies {
		out = append(out, b.set(way+o))
	}
	return out
}

func (b *Bench) set(name string) Recall {
	for _, r := range b.Recalls {
		if r.Set == name {
			return r
		}
	}
	return Recall{}
}

// mean weighs each search alike; n counts them.
func mean(sets []Recall, of func(Recall) Interval) (v float64, n int) {
	for _, r := range sets {
		v += of(r).Value * float64(r.Queries)
		n += r.Queries
	}
	return v / float64(max(1, n)), n
}

// worst is the set that has the least.
func worst(sets []Recall, of func(Recall) Interval) Recall {
	return slices.MinFunc(sets, func(a, b Recall) int { return cmp.Compare(of(a).Value, of(b).Value) })
}

// strange are made-up inputs, against the list of the alerts.
var strange = []struct{ what, name string }{
	{"empty", ""},
	{"one letter", "M"},
	{"10,000 letters", strings.Repeat("x", 10_000)},
	{"10,000 words", strings.Repeat("ab ", 10_000)},
	{"2,000 times a common name", strings.Repeat("Mohamed ", 2000)},
	{"mixed script", "Mamadou ديالو Иванов 金"},
	{"zero width", "Ma\u200bma\u200ddou Dia\ufeffllo"},
	{"right-to-left override", "\u202eollaiD\u202c Mamadou"},
	{"invalid UTF-8", "Mam\xffadou \xc3\x28 Diallo\xf0\x9f"},
	{"500 accents", "a" + strings.Repeat("\u0301", 500)},
	{"particles only", "Al El Ould Ben De"},
	{"digits only", "0123456789"},
}

// TestStrangeNames: a name that no document should hold is answered soon, and with no more candidates than were asked for.
func TestStrangeNames(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	entries, err := labelledNames(t).ofacRows()
	if err != nil {
		t.Fatal(err)
	}
	x, err := indexed(names.NewToken, entries)
	if err != nil {
		t.Fatal(err)
	}
	defer x.Close()
	for _, s := range strange {
		start := time.Now()
		found, err := ours(x)(t.Context(), s.name)
		if took := time.Since(start); err != nil || took > 500*time.Millisecond || len(found) > candidates {
			t.Errorf("%s: %d candidates in %v, %v", s.what, len(found), took, err)
		}
	}
}
