package codes

import (
	"math"
	"slices"
	"sync"

	"vigie/index/face/kernel"
)

const (
	// trialRows are coded to learn how large errors are; trialQueries of them also
	// serve as queries against the others.
	trialRows    = 4096
	trialQueries = 64
	// asked is how many people a search without a threshold is taken to ask for;
	// fewest is the least share of pairs that the sample tells the distance of.
	asked  = 10
	fewest = 2e-5
	// spare is how much larger than nearly all errors their limit is.
	spare = 1.6
)

// trial is what coding and comparing a sample showed.
type trial struct {
	rows   []tried
	lead   [kernel.MaxPlanes][]float64 // per pair: the bound from which on it passes one plane, and two; sorted
	whole  []float64                   // per pair: distance in the coded dimensions, sorted
	median float64                     // distance of pairs
}

// tried is a row of a trial. Coordinates are lengths from the centre of the codes.
type tried struct {
	x      []float32
	z      [Dims]float64
	anchor [kernel.BothDims]float64
	rowErrors
}

// choose fixes what the spectrum alone does not tell, for a gallery of n vectors
// of which row gives m, with one of the given numbers of planes.
func (p *plan) choose(planes []int, n, m int, row func(i int) []float32) (*Basis, error) {
	b, err := p.basis(kernel.MaxPlanes).bound(1e11)
	if err != nil {
		return nil, err
	}
	t := &trial{rows: make([]tried, min(m, trialRows))}
	for i := range t.rows {
		t.rows[i].code(b, row(i*m/len(t.rows)))
	}
	t.compare()
	chosen := t.planes(planes, n)
	// Nearly all rows stay below the limit. Those beyond cost an exact score in every
	// search; a looser limit makes the error bytes coarser.
	var err4, err8 []float64
	for i := range t.rows {
		err4, err8 = append(err4, t.rows[i].e4[chosen-1]), append(err8, t.rows[i].e8)
	}
	slices.Sort(err4)
	slices.Sort(err8)
	return p.basis(chosen).bound(min(spare*quantile(err8, 0.9995), 5*quantile(err4, 0.5)))
}

// code codes a row. Its anchor is worked out as if no codes shared a byte, which is good
// enough for counting.
func (r *tried) code(b *Basis, x []float32) {
	var w writer
	r.x, r.rowErrors = slices.Clone(x), b.errorsOf(x, &w, kernel.Best()) // all give the same bits
	for d, z := range w.z {
		r.z[d] = b.length(d, z)
	}
	for d := range r.anchor {
		steps := clamp(math.Floor(r.z[d]/b.step[d]/16), -8, 7) + 0.5
		r.anchor[d] = kernel.Outward * 16 * steps * b.step[d]
	}
}

// compare takes some of the rows as queries against the others.
func (t *trial) compare() {
	queries := min(len(t.rows), trialQueries)
	var apart []float64
	t.whole = make([]float64, 0, queries*len(t.rows))
	for n := range t.lead {
		t.lead[n] = make([]float64, 0, queries*len(t.rows))
	}
	for q := range queries {
		q = q * len(t.rows) / queries
		for i := range t.rows {
			if i == q {
				continue
			}
			t.pair(&t.rows[q].z, &t.rows[i])
			if i%trialQueries == 0 { // enough for a median
				apart = append(apart, distance(t.rows[q].x, t.rows[i].x))
			}
		}
	}
	var sorted sync.WaitGroup // a start waits for them
	for _, values := range append(t.lead[:], t.whole, apart) {
		sorted.Go(func() { slices.Sort(values) })
	}
	sorted.Wait()
	t.median = quantile(apart, 0.5)
}

func (t *trial) pair(q *[Dims]float64, r *tried) {
	lead, whole, d := 0.0, 0.0, 0
	for n := range t.lead {
		for end := kernel.PlaneDims(n + 1); d < end; d++ {
			u, v := q[d]-r.anchor[d], q[d]-r.z[d]
			lead, whole = lead+u*u, whole+v*v
		}
		t.lead[n] = append(t.lead[n], math.Sqrt(max(0, lead-ofError*r.e4[n]*r.e4[n])/ofLimit))
	}
	for ; d < Dims; d++ {
		v := q[d] - r.z[d]
		whole += v * v
	}
	t.whole = append(t.whole, math.Sqrt(whole))
}

// distance of two vectors, as Scan means it.
func distance(x, y []float32) float64 {
	s := 0.0
	y = y[:len(x)]
	for i, v := range x {
		d := float64(v) - float64(y[i])
		s += float64(d * d)
	}
	return math.Sqrt(s)
}

// share is the share of sorted values not above x.
func share(values []float64, x float64) float64 {
	if len(values) == 0 {
		return 0
	}
	at, _ := slices.BinarySearch(values, x)
	return float64(at) / float64(len(values))
}

// quantile of sorted values; 0 if there are none.
func quantile(values []float64, q float64) float64 {
	if len(values) == 0 {
		return 0
	}
	return values[min(len(values)-1, int(q*float64(len(values))))]
}
