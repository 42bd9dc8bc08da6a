package codes

import (
	"math"
	"math/rand/v2"
	"testing"

	"vigie/index/face/kernel"
	"vigie/internal/testkit"
)

// rotated is the rotated vector at a position, in units of 8-bit steps, in
// float64: its error is far below what float32 leaves room for.
func (b *Basis) rotated(x []float32, p int) float64 {
	return b.product(x, p)*float64(b.scale[p]) + float64(b.offset[p])
}

func (b *Basis) product(x []float32, p int) (sum float64) {
	for i, v := range x {
		sum += float64(v) * b.rotation.At(p, i)
	}
	return sum
}

// points are what the leading bits of a position's code stand for, and what all of it does.
func (b *Basis) points(code *[Dims]byte, p int) (four, eight float64) {
	c := code[p]
	for part := range kernel.Parts {
		if from, to := kernel.Part(part); p >= from && p < to && kernel.InBytes(part, b.planes) {
			inPlane := float64(c&0xf0 | code[p-(to-from)]>>4)
			return inPlane + 0.5, inPlane + float64(c&15) - 7
		}
	}
	return float64(c&0xf0) + 8, float64(c) + 0.5
}

// TestErrorsAreUpperBounds holds the bounds that Append works out against
// float64.
func TestErrorsAreUpperBounds(t *testing.T) {
	testkit.SkipInShortRace(t)
	r := rand.New(rand.NewPCG(11, 12))
	for n := range 3 * len(shapes) {
		s := newScene(t, r, n%len(shapes))
		var w writer
		k := &kernel.Set{}
		for _, x := range s.rows[:min(5, len(s.rows))] {
			e := s.b.errorsOf(x, &w, k)
			var e4, sq4 [kernel.MaxPlanes]float64
			var e8, sq8 float64
			for p := range Dims {
				v := s.b.rotated(x, p)
				four, eight := s.b.points(&w.code, p)
				d4, d8 := (v-128-(four-128)*kernel.Outward)*s.b.step[p], (v-eight)*s.b.step[p]
				m4, m8 := (four-128)*s.b.step[p], (eight-128)*s.b.step[p]
				for n := range e4 {
					if p < kernel.PlaneDims(n+1) {
						e4[n] += d4 * d4
						sq4[n] += m4 * m4
					}
				}
				e8 += d8 * d8
				sq8 += m8 * m8
			}
			for _, c := range []struct {
				name      string
				high, low float64
			}{
				{"anchor, one plane", e.e4[0], math.Sqrt(e4[0])},
				{"anchor, two planes", e.e4[1], math.Sqrt(e4[1])},
				{"8 bits", e.e8, math.Sqrt(e8)},
				{"4-bit norm, one plane", sq4[0], e.square4[0]},
				{"4-bit norm, two planes", sq4[1], e.square4[1]},
				{"8-bit norm", sq8, e.square8},
			} {
				if c.high < c.low { // NaN and Inf mark outliers
					t.Fatalf("%s: bound %v, true %v", c.name, c.high, c.low)
				}
			}
		}
	}
}

// TestRotationBoundHolds tries vectors whose values all lie halfway between two multiples of
// the grain, but for the largest.
func TestRotationBoundHolds(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	testkit.SkipInShortRace(t)
	r := rand.New(rand.NewPCG(13, 14))
	worst := 0.0
	for _, dim := range []int{16, 80, 128, 512} {
		b, _ := fitted(t, dim, 200, 0, 7)
		for range 100 {
			var z [Dims]float32
			x := make([]float32, dim)
			x[0] = 1
			grain := kernel.Best().Rotate(x, b.rotation, &z)
			for i := range x[1:] {
				x[1+i] = float32((math.Trunc((1.9*r.Float64()-0.95)/grain) + 0.5) * grain)
			}
			kernel.Best().Rotate(x, b.rotation, &z)
			err2 := 0.0
			for p, v := range z {
				d := float64(v) - b.product(x, p)
				err2 += d * d
			}
			worst = max(worst, math.Sqrt(err2)/(b.perGrain*grain))
		}
	}
	if worst > 1 || worst < 0.9 {
		t.Errorf("the largest error is %v of its bound", worst)
	}
}

// TestThresholdsAreTheLeastValues holds the integer tests against their meaning
// in float64, for random codes and queries: a row whose code point is near enough
// must pass.
func TestThresholdsAreTheLeastValues(t *testing.T) {
	testkit.SkipInShortRace(t)
	r := rand.New(rand.NewPCG(15, 16))
	tight, passing, high := [3]int{}, [3]int{}, 0
	for n := range 60 {
		s := newScene(t, r, n%2)
		c := s.codesOf(&kernel.Set{})
		m := c.Mark()
		q := s.query(r, 0)
		p := NewProbe(s.b, q, c.k)
		var sc Scratch
		limit := distance(q, s.rows[r.IntN(len(s.rows))])
		sc.set(p, &m, limit)
		if sc.every {
			continue
		}
		ids, sums := sc.ids[0][:], sc.sums[0][:]
		c.k.Scan(c.first, m.rows, &p.weights, math.MinInt32, 0, ids, sums)
		for row, sum := range sums[:m.rows] {
			over := int64(sum) - int64(sc.thr1[0])
			if sc.over == 0 || contains(m.outliers, row) {
				continue
			}
			if over > int64(sc.over) {
				t.Fatalf("row %d is above the threshold by %d, not %d at most", row, over, sc.over)
			}
			if over > int64(sc.over)/2 {
				high++
			}
		}
		passed := c.k.Scan(c.first, m.rows, &p.weights, sc.thr1[0], 0, ids, sums)
		level := [3]map[uint32]bool{setOf(ids[:passed])}
		if s.b.planes == 2 {
			passed = c.k.Deepen(c.second, &p.weights, sc.thr1[1], ids[:passed], sums)
		}
		level[1] = setOf(ids[:passed])
		level[2] = setOf(ids[:c.k.Refine(c.rows, &sc.targets, sc.thr2, ids[:passed], sums)])
		for row, x := range s.rows {
			d := 0.0
			for pos := range Dims {
				v := (s.b.rotated(x, pos) - s.b.rotated(q, pos)) * s.b.step[pos]
				d += v * v
			}
			for i, passes := range level {
				switch near := math.Sqrt(d) <= limit; {
				case near && !passes[uint32(row)] && !contains(m.outliers, row):
					t.Fatalf("row %d is near and does not pass test %d", row, i)
				case passes[uint32(row)]:
					passing[i]++
					if near {
						tight[i]++
					}
				}
			}
		}
	}
	if high == 0 || tight[0] == 0 || tight[2] == 0 || passing[2] >= passing[1] || passing[1] >= passing[0] {
		t.Errorf("%d rows pass, %d of them near, %d far above the threshold: the test shows nothing", passing, tight, high)
	}
}

func setOf(ids []uint32) map[uint32]bool {
	set := map[uint32]bool{}
	for _, id := range ids {
		set[id] = true
	}
	return set
}

func contains(rows []uint32, row int) bool {
	for _, o := range rows {
		if int(o) == row {
			return true
		}
	}
	return false
}
