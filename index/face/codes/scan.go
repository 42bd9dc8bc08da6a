package codes

import (
	"math"
	"runtime"
	"slices"

	"vigie/index/face/kernel"
)

// Survivor is a row that may lie within the limit.
type Survivor struct {
	Row   uint32
	Lower float32 // a lower bound of its distance, 0 or more
}

// Scan appends to out every row from <= row < to of m that may lie within limit
// of the probe, outliers excepted, in ascending order, and returns out. The
// distance of two vectors is the square root of the float64 sum, from the first
// dimension to the last, of the squares of their differences in float64; no row
// whose distance is at most limit is missing, unless Outliers lists it. Rows
// beyond the limit may be there.
//
// from is a multiple of Lanes; to is cut to the rows of m. limit is a distance,
// +Inf allowed; nothing lies within a negative one. The basis of the probe must
// be that of c. Scan allocates only if out has no room.
func (c *Codes) Scan(m Mark, p *Probe, from, to int, limit float64, s *Scratch, out []Survivor) []Survivor {
	var t taker
	if to = t.begin(c, &m, p, from, to, limit, s, out); from < to {
		t.levels(from, to)
	}
	runtime.KeepAlive(c.region)
	return t.out
}

// begin prepares a scan and returns where it ends: where it begins if nothing is left
// to do.
func (t *taker) begin(c *Codes, m *Mark, p *Probe, from, to int, limit float64, s *Scratch, out []Survivor) int {
	if p.b != c.b && p.b.id != c.b.id {
		panic("codes: a probe of another basis")
	}
	if from < 0 || from%Lanes != 0 {
		panic("codes: a scan must start at a block")
	}
	if math.IsNaN(limit) {
		panic("codes: the limit is no number")
	}
	*t = taker{c: c, s: s, out: out, outliers: m.outliers}
	to = min(to, m.rows)
	if limit < 0 || from >= to {
		return from
	}
	s.set(p, m, limit)
	if len(t.outliers) > 0 {
		at, _ := slices.BinarySearch(t.outliers, uint32(from))
		t.outliers = t.outliers[at:]
	}
	if s.every {
		t.all(from, to)
		return from
	}
	return to
}

// taker is one scan on its way: it gathers survivors and steps over outliers.
type taker struct {
	c        *Codes
	s        *Scratch
	out      []Survivor
	outliers []uint32 // those not yet passed
	ask      *Ask     // of ScanAll
}

const (
	// shallow: one row in so many may pass the first plane for them to be tested with the
	// second one by one. More of them cost more time than reading all of the second plane,
	// which is then done at once for some rows.
	shallow = 64
	// fewDeep is how many rows these are at first, mostDeep in the end.
	fewDeep, mostDeep = 8 * chunkRows, 64 * chunkRows
	// chance is how many more may pass of a short run, which tells little.
	chance = 8
)

// levels runs both levels over the rows. Level 2 of a chunk waits for level 1 of
// the next: meanwhile the memory brings the rows it needs.
func (t *taker) levels(from, to int) {
	var before found
	for turn := 0; from < to; turn ^= 1 {
		n := min(chunkRows, to-from)
		now := t.level1(from, n, turn)
		t.level2(before)
		before = now
		from += n
	}
	t.level2(before)
}

// found is what level 1 lets pass of a chunk.
type found struct {
	ids  []uint32
	sums []int32
	// shallow says that the second plane has not been looked at.
	shallow bool
}

// level1 scans a chunk, with the second plane if it is worth it, and asks for what
// the next step reads.
func (t *taker) level1(from, n, turn int) found {
	if t.both() {
		return t.deep(from, n, turn)
	}
	w := t.wanted(turn)
	w.N = t.c.k.Scan(t.c.first[from/Lanes*kernel.FirstBlock:], n, w.Weights, w.Thr, uint32(from), w.IDs, w.Sums)
	return t.sift(&w, from, n, turn)
}

// both says that the next chunk is scanned in both planes at once.
func (t *taker) both() bool { return t.s.left > 0 && t.c.b.planes == 2 }

// wanted is what a scan of the first plane needs to know.
func (t *taker) wanted(turn int) kernel.Wanted {
	s := t.s
	return kernel.Wanted{Weights: &s.p.weights, Thr: s.thr1[0], Over: s.over, IDs: s.ids[turn][:], Sums: s.sums[turn][:]}
}

// sift takes over what passed the first plane, or turns to both when that is much.
func (t *taker) sift(w *kernel.Wanted, from, n, turn int) found {
	c, s, ids := t.c, t.s, w.IDs[:w.N]
	if c.b.planes == 1 {
		s.stats.Rows += uint64(n)
		c.k.PrefetchFirst(c.rows, 1, ids)
		return found{ids: ids, sums: w.Sums}
	}
	if w.N <= n/shallow+chance {
		s.stats.Rows += uint64(n)
		c.k.PrefetchLanes(c.second, ids)
		s.patient = 0
		return found{ids: ids, sums: w.Sums, shallow: true}
	}
	s.patient = min(max(2*s.patient, fewDeep), mostDeep)
	s.left = s.patient
	return t.deep(from, n, turn)
}

// deep scans a chunk in both planes.
func (t *taker) deep(from, n, turn int) found {
	c, s := t.c, t.s
	s.left -= n
	ids, sums := s.ids[turn][:], s.sums[turn][:]
	first, second := c.first[from/Lanes*kernel.FirstBlock:], c.second[from/Lanes*kernel.SecondBlock:]
	passed := c.k.ScanBoth(first, second, n, &s.p.weights, s.thr1[1], uint32(from), ids, sums)
	s.stats.Rows += uint64(n)
	s.stats.Both += uint64(n)
	c.k.PrefetchFirst(c.rows, c.b.planes, ids[:passed])
	return found{ids: ids[:passed], sums: sums}
}

// level2 appends those of the rows that pass it. Outliers pass at loose limits;
// they are left out here.
func (t *taker) level2(f found) {
	c, s := t.c, t.s
	if f.shallow {
		s.stats.Deepened += uint64(len(f.ids))
		f.ids = f.ids[:c.k.Deepen(c.second, &s.p.weights, s.thr1[1], f.ids, f.sums)]
	}
	s.stats.Level1 += uint64(len(f.ids))
	n := c.k.Refine(c.rows, &s.targets, s.thr2, f.ids, f.sums)
	for i, id := range f.ids[:n] {
		if t.passes(id) {
			e8 := c.rows[(int(id)+1)*c.rowSize-4]
			t.out = append(t.out, Survivor{id, s.lower(c.b, f.sums[i], e8)})
			s.stats.Level2++
		}
	}
}

// passes is false for outliers. Ids ascend.
func (t *taker) passes(id uint32) bool {
	for len(t.outliers) > 0 && t.outliers[0] < id {
		t.outliers = t.outliers[1:]
	}
	return len(t.outliers) == 0 || t.outliers[0] != id
}

// all appends all rows but outliers.
func (t *taker) all(from, to int) {
	for row := uint32(from); row < uint32(to); row++ {
		if t.passes(row) {
			t.out = append(t.out, Survivor{Row: row})
		}
	}
}

// lower is a lower bound of the distance of a row with that total and error byte
// (DESIGN.md §5).
func (s *Scratch) lower(b *Basis, total int32, e8 byte) float32 {
	q := &s.p.whole
	unit := b.unit / fine
	e := float64(e8) * float64(b.unitE8)
	sum := float64(total) - float64(e8)*float64(s.targets.Factor)
	over := 2 * unit * (sum - q.middle)
	square := q.square + float64(e*e) - over
	square -= 1e-12 * (q.square + float64(e*e) + 2*unit*(math.Abs(sum)+math.Abs(q.middle)+1))
	d := math.Sqrt(max(0, square))*(1-1e-12) - e - q.err
	return roundDown(d*((1-2e-12)/b.widen) - tiny)
}

// roundDown is a float32 in [0, max(x, 0)] near x.
func roundDown(x float64) float32 {
	if !(x > 1e-18) {
		return 0
	}
	return float32(x * (1 - 2*unitRoundoff))
}
