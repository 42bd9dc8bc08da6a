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
		return side{name: name, pass: func(_ context.Context, queries int) (time.Duration, error) {
			log = append(log, fmt.Sprint(name, queries))
			d := perQuery[passes] * time.Duration(queries)
			passes++
			return d, nil
		}}
	}
	ms := time.Millisecond
	millis, err := contest(t.Context(), 4, 50, []side{
		fake("a", 1000*ms, 2*ms, 8*ms, 4*ms, 6*ms), fake("flat", 9000*ms, 40*ms, 30*ms, 20*ms, 90*ms),
	})
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]float64{5, 35}, millis); d != "" {
		t.Error(d)
	}
	if got := fmt.Sprint(log); got != "[a4 flat4 a50 flat50 a50 flat50 a50 flat50 a50 flat50]" {
		t.Errorf("turns: %s", got)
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
	d.queries.rows[0] = slices.Clone(d.row(7))
	tr := bruteForce(d)
	for i, q := range d.queries.rows {
		for _, low := range []float64{-1, 0.5, 0.875} {
			want, wantMore := naive(d, q, 10, low)
			got, more, err := tr.want(i, 10, low)
			if err != nil {
				t.Fatal(err)
			}
			if !slices.Equal(want, got) || more != wantMore {
				t.Errorf("query %d, low %g: more %v, want %v\n%s", i, low, more, wantMore, cmp.Diff(want, got))
			}
		}
	}
}

func TestDifferencesCountsEveryWrongAnswer(t *testing.T) {
	d := tiny(t, 2000, 5)
	tr := bruteForce(d)
	var got []answer
	for i := range 5 {
		m, more, err := tr.want(i, 10, -1)
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, answer{i, 10, -1, slices.Clone(m), more})
	}
	if n, err := tr.differences(got); n != 0 || err != nil {
		t.Fatalf("%d differences, %v", n, err)
	}
	got[0].matches[3].Score = math.Nextafter(got[0].matches[3].Score, 2)
	got[1].more = !got[1].more
	got[2].matches = got[2].matches[:9]
	got[3].matches[0], got[3].matches[1] = got[3].matches[1], got[3].matches[0]
	if n, _ := tr.differences(got); n != 4 {
		t.Errorf("%d differences found, 4 planted", n)
	}
}

func TestWantFailsWhenItCannotTell(t *testing.T) {
	d := tiny(t, 2000, 1)
	for i := range d.owner {
		d.owner[i] = 0 // one person with 2000 photos
	}
	if _, _, err := bruteForce(d).want(0, 10, -1); err == nil {
		t.Error("96 rows of one person cannot tell the ten best people")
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
			Passes: 2, Queries: 4, Medium: 800, Large: 1000,
			Progress: func(string) {},
		},
		cal: cal, fitted: p, composite: both, report: &Report{},
	}
	for _, step := range []func(context.Context) error{b.searchReal, b.searchDrawn(b.Large), b.searchDlib(b.Large)} {
		if err := step(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if r := b.report; r.Answers == 0 || r.Differences != 0 {
		t.Errorf("%+v", r)
	}
	if _, err := json.Marshal(b.report); err != nil {
		t.Errorf("the report can't be written: %v", err)
	}
	text := b.report.Markdown()
	for _, want := range []string{"| recommended 1k |", "| dlib 1k |", " 0 differ"} {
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
