package search

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
	"vigie/matcher/eval"
	"vigie/models"
	"vigie/models/calibrate"
	"vigie/watchlist"
)

func f64(v float64) *float64 { return &v }

// tiny draws a small gallery.
func tiny(t *testing.T, n, ask int) *data {
	t.Helper()
	d, err := draw(rawSpace{"bench/raw-128"}, "raw", eval.RandomPopulation(128, 1), 3, n, ask)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestContestTakesTurnsAndCountsNoWarmUp(t *testing.T) {
	var log []string
	fake := func(name string, perQuery ...time.Duration) side {
		passes := 0
		return side{row: Row{Name: "x", Contender: name}, pass: func(_ context.Context, from, to int) (time.Duration, error) {
			log = append(log, fmt.Sprint(name, to-from))
			d := perQuery[passes] * time.Duration(to-from)
			passes++
			return d, nil
		}}
	}
	us := time.Microsecond
	rows, err := contest(t.Context(), 4, 50, []side{
		fake("a", 1000*us, 2*us, 8*us, 4*us, 6*us), fake(flatName, 9000*us, 40*us, 30*us, 20*us, 90*us),
	})
	if err != nil {
		t.Fatal(err)
	}
	want := []Row{
		{Name: "x", Contender: "a", MinUS: 2, MedianUS: 5, Passes: 4, Queries: 50, RatioFlatMin: f64(10), RatioFlatMedian: f64(7)},
		{Name: "x", Contender: flatName, MinUS: 20, MedianUS: 35, Passes: 4, Queries: 50},
	}
	if d := cmp.Diff(want, rows); d != "" {
		t.Error(d)
	}
	if got := fmt.Sprint(log); got != "[a4 flat4 a50 flat50 a50 flat50 a50 flat50 a50 flat50]" {
		t.Errorf("turns: %s", got)
	}
}

func TestRatioOfNothingIsNil(t *testing.T) {
	if ratio(1, 0) != nil || ratio(math.NaN(), 1) != nil {
		t.Error("a ratio that is no number must be nil")
	}
	if *ratio(3, 2) != 1.5 || median([]float64{3, 1}) != 2 || median([]float64{9, 1, 2}) != 2 {
		t.Error("wrong ratio or median")
	}
}

// naive answers a query by scoring everything.
func naive(d *data, q []float32, k int, low float64) ([]watchlist.FaceMatch, bool) {
	best := map[watchlist.EntryID]watchlist.FaceMatch{}
	for i := range d.n {
		m := watchlist.FaceMatch{Entry: entryID(int(d.owner[i])), Face: faceID(d.photo(i)), Score: exactScore(q, d.row(i))}
		if old, ok := best[m.Entry]; m.Score >= low && (!ok || m.Score > old.Score) {
			best[m.Entry] = m
		}
	}
	var all []watchlist.FaceMatch
	for _, m := range best {
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b watchlist.FaceMatch) int {
		if a.Score != b.Score {
			return int(math.Copysign(1, b.Score-a.Score))
		}
		return bytes.Compare([]byte(a.Entry), []byte(b.Entry))
	})
	return all[:min(k, len(all))], len(all) > k
}

func TestBruteForceIsTheNaiveScan(t *testing.T) {
	d := tiny(t, 3000, 6)
	for i := range 40 { // ties: copies of one photo under other people
		copy(d.row(100+3*i), d.row(7))
	}
	d.queries["hit"].rows[0] = slices.Clone(d.row(7))
	tr := bruteForce(d)
	for _, kind := range kinds {
		for i, q := range d.queries[kind].rows {
			for _, low := range []float64{-1, scoreAt(1), scoreAt(0.5)} {
				want, wantMore := naive(d, q, 10, low)
				got, more, err := tr.want(kind, i, 10, low)
				if err != nil {
					t.Fatal(err)
				}
				if diff := cmp.Diff(want, got, cmp.Comparer(func(a, b []watchlist.FaceMatch) bool { return slices.Equal(a, b) })); diff != "" || more != wantMore {
					t.Errorf("%s %d low %g: more %v, want %v\n%s", kind, i, low, more, wantMore, diff)
				}
			}
		}
	}
}

func TestDifferencesCountsEveryWrongAnswer(t *testing.T) {
	d := tiny(t, 2000, 5)
	tr := bruteForce(d)
	var got []answer
	for i := range 5 {
		m, more, err := tr.want("hit", i, 10, -1)
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, answer{i, 10, -1, slices.Clone(m), more})
	}
	if n, err := tr.differences("hit", got); n != 0 || err != nil {
		t.Fatalf("%d differences, %v", n, err)
	}
	got[0].matches[3].Score = math.Nextafter(got[0].matches[3].Score, 2)
	got[1].more = !got[1].more
	got[2].matches = got[2].matches[:9]
	got[3].matches[0], got[3].matches[1] = got[3].matches[1], got[3].matches[0]
	if n, _ := tr.differences("hit", got); n != 4 {
		t.Errorf("%d differences found, 4 planted", n)
	}
}

func TestWantFailsWhenItCannotTell(t *testing.T) {
	d := tiny(t, 2000, 1)
	for i := range d.owner {
		d.owner[i] = 0 // one person with 2000 photos
	}
	if _, _, err := bruteForce(d).want("hit", 0, 10, -1); err == nil {
		t.Error("96 rows of one person cannot tell the ten best people")
	}
}

func TestRecall(t *testing.T) {
	tr := &truth{best: map[string][][]ranked{"hit": {{{row: 1}, {row: 2}}, {{row: 3}, {row: 4}}}}}
	at2, at1 := tr.recall("hit", 2, [][]int64{{2, 9}, {3, 4}})
	if at2 != 0.75 || at1 != 0.5 {
		t.Errorf("recall %v and %v, want 0.75 and 0.5", at2, at1)
	}
}

func TestFlatSearchFindsTheNearestRows(t *testing.T) {
	d := tiny(t, 3002, 4)
	tr := bruteForce(d)
	for i, q := range d.queries["miss"].rows {
		got := flatSearch(q, d.rows, 10, math.MaxFloat32)
		for j, h := range got {
			if want := tr.best["miss"][i][j]; h.row != int64(want.row) {
				t.Fatalf("query %d: rank %d is row %d, want %d", i, j, h.row, want.row)
			}
		}
		if cut := flatSearch(q, d.rows, 10, got[4].d2*1.0001); len(cut) != 5 {
			t.Errorf("query %d: %d rows within the distance of the fifth", i, len(cut))
		}
	}
}

func TestGoalsTakeTheWorseKindAndMissNothing(t *testing.T) {
	row := func(name, who, kind string, us float64, bad *int) Row {
		return Row{Name: name, Contender: who, Kind: kind, MinUS: us, MedianUS: 2 * us, Differences: bad, Passes: 1, Queries: 1}
	}
	zero, one := 0, 1
	r := &Report{Rows: []Row{
		row("recommended 1M", oursName, "hit", 10, &zero), row("recommended 1M", flatName, "hit", 300, nil),
		row("recommended 1M", oursName, "miss", 10, &zero), row("recommended 1M", flatName, "miss", 40, nil),
		row("recommended 1M", oursName+" avx2", "hit", 11, &zero), row("recommended 1M", oursName+" avx2", "miss", 12, &zero),
		row("dlib 1M", oursName, "hit", 10, &zero), row("dlib 1M", flatName, "hit", 300, nil),
	}}
	by := map[string]eval.Goal{}
	for _, g := range goals(r) {
		by[g.What] = g
	}
	if g := by["recommended 1M, 1 thread: flat over gallery"]; g.Reached || *g.Value != 4 || *g.Best != 4 {
		t.Errorf("the worse kind is x4 and misses x5: %+v", g)
	}
	if g := by["dlib 1M, 1 thread: flat over gallery"]; g.Reached || g.Value != nil {
		t.Errorf("half a measurement is none: %+v", g)
	}
	if g := (judge{r}).differences(); !g.Reached {
		t.Errorf("no answer differs: %+v", g)
	}
	r.Rows[0].Differences = &one
	if g := (judge{r}).differences(); g.Reached || *g.Value != 1 {
		t.Errorf("one answer differs: %+v", g)
	}
}

// TestStepsOnSmallGalleries runs steps as make bench-search does, without peers,
// and asks for exact answers and a report that can be written.
func TestStepsOnSmallGalleries(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	cal, err := models.DefaultCalibration()
	if err != nil {
		t.Fatal(err)
	}
	p, err := eval.CohortPopulation(cal, cohortWithin)
	if err != nil {
		t.Fatal(err)
	}
	both, err := fitComposite(twoPhotosEach(t, 160))
	if err != nil {
		t.Fatal(err)
	}
	b := &bench{
		Options: Options{
			Passes: 2, Queries: 4, Medium: 800, Large: 1000, LoadSeconds: 0.02,
			Cache: t.TempDir(), Progress: func(string) {},
		},
		cal: cal, fitted: p, composite: both, report: &Report{},
	}
	for _, step := range []func(context.Context) error{b.bandwidth, b.searchReal, b.searchDrawn(b.Large), b.searchDlib(b.Large)} {
		if err := step(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	b.report.Goals = goals(b.report)
	if g := (judge{b.report}).differences(); !g.Reached {
		t.Errorf("%+v", g)
	}
	if l := b.report.Load; l == nil || l.Applied != loadSlices*100 || l.Alone.Count != loadSlices*4 || l.Unseen != 0 {
		t.Errorf("the run with inserts: %+v", l)
	}
	if r := b.report.Reload; r == nil || r.Differences != 0 || r.Bytes < 1000*512 {
		t.Errorf("the files: %+v", r)
	}
	if _, err := json.Marshal(b.report); err != nil {
		t.Errorf("the report can't be written: %v", err)
	}
	text := b.report.Markdown()
	for _, want := range []string{"| figure | measured |", "| recommended 1k |", "| dlib 1k |", "| exact |", "Inserting"} {
		if !bytes.Contains([]byte(text), []byte(want)) {
			t.Errorf("the section lacks %q", want)
		}
	}
}

// twoPhotosEach makes labelled templates of the recommended models.
func twoPhotosEach(t *testing.T, people int) []calibrate.Group {
	t.Helper()
	cal, err := openRecommendedCalibration()
	if err != nil {
		t.Fatal(err)
	}
	samples := make([]calibrate.Sample, 2*people)
	for seed, part := range cal.Data().Parts {
		draw, err := eval.NewPartTemplates(part, uint64(seed))
		if err != nil {
			t.Fatal(err)
		}
		for person := range people {
			face := draw.Draw()
			for i := 2 * person; i < 2*person+2; i++ {
				samples[i].Person = fmt.Sprint(person)
				samples[i].Template = append(samples[i].Template, draw.Another(face, 0.4)...)
			}
		}
	}
	return []calibrate.Group{{Name: "a", Samples: samples}}
}
