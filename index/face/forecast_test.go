package face

import (
	"context"
	"math"
	"math/rand/v2"
	"testing"

	"vigie/index/indextest"
	"vigie/internal/racetest"
	"vigie/watchlist"
)

// TestForetold searches with forecasts that are too bold, right, and too shy: all give
// the same answers, and only the bold ones look again.
func TestForetold(t *testing.T) {
	racetest.SkipIfShort(t)
	rng := rand.New(rand.NewPCG(5, 6))
	space := unitSpace{model: indextest.Model}
	g := New(space, Options{})
	defer func() { _ = g.Close() }() // never fails
	const n = 20_000
	err := g.Rebuild(func(yield func(*watchlist.Entry, error) bool) {
		for i := range n {
			e := numberedEntry(i, indextest.Template(rng, 128))
			if !yield(e, nil) {
				return
			}
		}
	}, 1)
	if err != nil {
		t.Fatal(err)
	}
	g.work.Wait()
	g.foretell = 0
	for range 20 {
		q := watchlist.FaceQuery{Template: indextest.Template(rng, 128), Model: indextest.Model, K: 10, MinScore: -1}
		var first []watchlist.FaceMatch
		for _, c := range []struct {
			slope float64
			again bool
		}{{0, false}, {0.9, true}, {0.001, false}} {
			for i := range g.trends {
				g.trends[i].set(c.slope)
			}
			before := g.Stats().Again
			got, more, err := g.Search(context.Background(), q, nil)
			if err != nil || !more || len(got) != q.K {
				t.Fatalf("slope %v: %d found, more %v, error %v", c.slope, len(got), more, err)
			}
			if again := g.Stats().Again > before; again != c.again {
				t.Errorf("slope %v: looked again %v, want %v", c.slope, again, c.again)
			}
			if first == nil {
				first = got
			}
			for i, m := range got {
				if m != first[i] {
					t.Errorf("slope %v: place %d has another identity or score", c.slope, i)
				}
			}
		}
	}
}

// set makes a trend sure of a slope.
func (t *trend) set(slope float64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.n, t.slope, t.off = memory, slope, 0
}

// TestTrend learns a slope that scatters a little and stays on its safe side.
func TestTrend(t *testing.T) {
	rng := rand.New(rand.NewPCG(7, 8))
	var tr trend
	e := early{distance: 0.8, share: 1. / 100}
	if d := tr.foretell(e); !math.IsInf(d, 1) {
		t.Errorf("an empty trend foretells %v", d)
	}
	for _, end := range []float64{0, math.Inf(1), 0.9, 0.8 * 1e-9} {
		tr.learn(e, end) // no slope
	}
	if tr.n != 0 {
		t.Errorf("%d slopes were learned of what has none", tr.n)
	}
	over := 0
	for i := range 2000 {
		end := 0.8 * math.Pow(0.01, 0.03+0.003*rng.NormFloat64())
		if i >= 100 && tr.foretell(e) < end {
			over++
		}
		tr.learn(e, end)
	}
	if over == 0 || over > 1900/20 {
		t.Errorf("%d of 1900 searches ended beyond what was foretold", over)
	}
	if math.Abs(tr.slope-0.03) > 0.003 {
		t.Errorf("the slope is %v", tr.slope)
	}
}
