package codes

import (
	"math"

	"vigie/index/face/kernel"
)

// chunkRows is how many rows go through level 1 before level 2 looks at those of
// the chunk before. Longer runs read memory faster; codes and what passes of a chunk
// still fit the second-level cache.
const chunkRows = 16384

// Scratch is what one goroutine needs to scan: buffers, the thresholds of the
// last probe and limit, and counters. The zero Scratch is ready. It must not be
// shared; a goroutine that scans for several probes in turn does best with a
// Scratch for each.
type Scratch struct {
	ids     [2][chunkRows + 2*Lanes]uint32 // of two chunks by turns
	sums    [2][chunkRows + 2*Lanes]int32
	key     scratchKey
	p       *Probe
	targets kernel.Targets
	thr1    [kernel.MaxPlanes]int32 // for one plane, and for two
	over    uint32                  // how far above the first any sum of a row is, at most; 0 if that is much
	thr2    int32
	every   bool // nothing can be pruned
	left    int  // of that many rows both planes are read at once
	patient int  // the last value given to left, which doubles while one plane prunes too little
	stats   Stats
	rooms   *kernel.Rooms // made for the first ScanAll
}

// scratchKey is what the thresholds depend on. It holds the Probe itself, so
// that its address cannot be taken by another one.
type scratchKey struct {
	p     *Probe
	turn  uint64
	limit float64
	maxE  float64
}

// Stats counts rows: those that level 1 read, those of them that it read both planes
// of at once, and those that passed level 1 and level 2. Deepened rows passed the
// first plane and were tested with the second one by one.
type Stats struct {
	Rows, Both     uint64
	Deepened       uint64
	Level1, Level2 uint64 // rows that passed
}

// Stats returns what was counted since the Scratch was made or ResetStats called.
func (s *Scratch) Stats() Stats { return s.stats }

// ResetStats sets the counters to zero.
func (s *Scratch) ResetStats() { s.stats = Stats{} }

// set works out the thresholds unless they are those of the last call.
func (s *Scratch) set(p *Probe, m *Mark, limit float64) {
	key := scratchKey{p, p.turn, limit, m.maxE}
	if key == s.key {
		return
	}
	b := p.b
	if s.key.p != p || s.key.turn != p.turn {
		s.p, s.targets = p, p.targets
		s.left, s.patient = 0, 0
	}
	s.key = key
	// The distance of the rotated vectors; 1e-12 covers the float64 evaluation of
	// the limit and of the true distance (DESIGN.md §2).
	d := limit * b.widen * (1 + 1e-12)
	if s.every = !(d+p.whole.err <= 1e15); s.every { // NaN too
		return
	}
	unit := b.unit / fine
	for n := range b.planes {
		within := d + p.sides[n].err
		s.thr1[n] = threshold(&p.sides[n], ofLimit*within*within, kernel.Outward*unit)
	}
	s.over = above(p, m, d+p.sides[0].err)
	within := d + p.whole.err
	factor := math.Ceil(within*float64(b.unitE8)/unit*(1+1e-12) + 1e-6)
	if !(factor <= 1<<20) {
		s.thr2 = math.MinInt32
		return
	}
	s.targets.Factor = uint32(factor)
	s.thr2 = threshold(&p.whole, within*within, unit)
}

// threshold is the least sum of a row that matters (DESIGN.md §4 and §5). square is how far
// its point may lie from what the weights stand for, squared, less what its error adds.
// Every sum reaches the least int32, and none the largest.
func threshold(q *side, square, unit float64) int32 {
	x := (q.square - square) / 2 / unit
	size := (q.square+square)/unit + math.Abs(q.middle)
	x = math.Ceil(x + q.middle - 1e-6 - 1e-12*size)
	if !(x > math.MinInt32) { // NaN too
		return math.MinInt32
	}
	return int32(min(x, math.MaxInt32))
}

// above is by how much the sums of rows that are no outliers can exceed the threshold of
// the first plane, 0 if that is 2²⁷ or more (DESIGN.md §4).
func above(p *Probe, m *Mark, within float64) uint32 {
	b := p.b
	x := (ofLimit*within*within+ofError*m.maxE*m.maxE)/(2*kernel.Outward) + 1e-5*p.sides[0].square
	x = x/(b.unit/fine)*(1+1e-9) + 2*float64(uint32(1)<<(fineShift-b.biasShift)) + 4
	if !(x >= 0 && x < 1<<27) { // NaN too
		return 0
	}
	return uint32(x) + 1
}
