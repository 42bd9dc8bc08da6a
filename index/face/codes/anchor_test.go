package codes

import (
	"math"
	"testing"

	"vigie/index/face/kernel"
)

// TestWorstQueries asks from where level 1 gives nothing away: on the line from a row's
// anchor through the row, seven times as far beyond. Random queries never lie there. The
// row must pass at its distance, and not at a little less.
func TestWorstQueries(t *testing.T) {
	const dim, n = 128, 320
	_, rows := fitted(t, dim, n, 0, 41)
	for planes := 1; planes <= kernel.MaxPlanes; planes++ {
		b, err := FitPlanes(dim, n, planes, func(i int) []float32 { return rows[i] })
		if err != nil {
			t.Fatal(err)
		}
		for _, k := range kernel.Available() {
			s := scene{dim: dim, b: b, rows: rows}
			c := s.codesOf(k)
			m, tried, slack := c.Mark(), 0, 0
			var sc Scratch
			for row, x := range rows {
				if contains(m.outliers, row) {
					continue
				}
				for seen := 1; seen <= planes; seen++ {
					q := b.opposite(x, kernel.PlaneDims(seen))
					p, d := NewProbe(b, q, k), distance(q, x)
					if !c.passesPlanes(&m, p, seen, d, row, &sc) {
						t.Fatalf("%s, %d of %d planes: row %d is lost at its own distance", k.Name(), seen, planes, row)
					}
					if tried++; c.passesPlanes(&m, p, seen, 0.96*d, row, &sc) {
						slack++
					}
				}
			}
			if tried < n/2 || slack > tried/20 {
				t.Errorf("%s, %d planes: %d of %d rows pass at 0.96 of their distance", k.Name(), planes, slack, tried)
			}
		}
	}
}

// opposite is the worst query for a row, in so many leading dimensions.
func (b *Basis) opposite(x []float32, dims int) []float32 {
	var w writer
	b.errorsOf(x, &w, kernel.Best())
	q := append([]float32(nil), x...)
	for p := range dims {
		four, _ := b.points(&w.code, p)
		off := (b.rotated(x, p) - 128 - kernel.Outward*(four-128)) * b.step[p]
		for i := range q {
			q[i] += float32(7 * off * b.rotation.At(p, i))
		}
	}
	return q
}

// passesPlanes says whether a row passes the test of so many planes.
func (c *Codes) passesPlanes(m *Mark, p *Probe, planes int, limit float64, row int, sc *Scratch) bool {
	sc.set(p, m, limit)
	ids, sums := sc.ids[0][:], sc.sums[0][:]
	if planes == 1 {
		c.k.Scan(c.first, m.rows, &p.weights, math.MinInt32, 0, ids, sums)
	} else {
		c.k.ScanBoth(c.first, c.second, m.rows, &p.weights, math.MinInt32, 0, ids, sums)
	}
	return sums[row] >= sc.thr1[planes-1]
}
