package kernel

// Together is how many queries ScanAll takes at most.
const Together = 16

// Wanted is one of the queries of ScanAll: what Scan takes and gives. IDs and Sums have
// room for 2*Lanes more than there are lanes.
type Wanted struct {
	Weights *Weights
	Thr     int32
	// Over, unless it is 0, promises that no lane that matters has a sum above Thr+Over.
	// Then sums may be too high, by up to twice the unit of the biases, and lanes that
	// reach Thr with them be given too; and lanes far below Thr, with sums far too high.
	Over uint32
	IDs  []uint32
	Sums []int32
	N    int // how many lanes reach the threshold
}

// runRows is how many rows all queries look at before their survivors are taken out, as
// the assembly knows it: the sums of a run stay in the first-level cache.
const runRows = 512

// A wanted is a query as the assembly reads it, and what it has found: n ids and sums.
type wanted struct {
	w    Weights
	thr  int32
	ids  *uint32
	sums *int32
	n    int
}

// Rooms is space that ScanAll works in. The zero value is ready; it must not be shared.
type Rooms struct {
	narrows [Together]narrow // in whole cache lines
	wanted  [Together]wanted
	// wishes are the places of rows of level 2 that the next run asks for, seen from
	// the first row of the run before. The last 16 are a margin.
	wishes [Together*runRows/Lanes + 16]uint32
}

// ScanAll is Scan for several queries, Together at most, whose biases are shifted
// alike, as those of one basis are. Codes are read and taken apart once for all. rows
// are those of Refine, for one plane, if it comes next: the survivors' are asked for;
// nil otherwise.
func (s *Set) ScanAll(first []byte, lanes int, base uint32, all []Wanted, rows []byte, r *Rooms) {
	if len(all) > Together {
		panic("kernel: too many queries at once")
	}
	blocks := 0
	for i := range all {
		q := &all[i]
		q.N = 0
		s.check(q.Weights, 1)
		blocks = blocksOf(lanes, base, q.IDs, q.Sums)
		if min(len(q.IDs), len(q.Sums)) < lanes+2*Lanes {
			panic("kernel: no room for the survivors")
		}
		if q.Weights.bias != all[0].Weights.bias {
			panic("kernel: queries of several bases")
		}
	}
	if len(first) < blocks*FirstBlock {
		panic("kernel: the plane is too short")
	}
	if blocks == 0 {
		return
	}
	if len(rows) > 0 && uint64(len(rows)) < (uint64(base)+uint64(lanes))*uint64(RowSize(1)) {
		panic("kernel: the rows are too short")
	}
	n := 0
	var some [Together]Wanted
	var whose [Together]*Wanted
	for i := range all {
		if q := &all[i]; len(all) > 1 && s.kind == avx2 && q.narrow() {
			some[n], whose[n] = *q, q
			n++
		} else {
			q.N = s.scan(first, lanes, q.Weights, q.Thr, base, q.IDs, q.Sums)
		}
	}
	if n > 0 {
		s.scanAll(first, blocks, base, some[:n], rows, r)
	}
	for i, q := range whose[:n] {
		q.N = some[i].N
	}
	for i := range all {
		all[i].N = published(all[i].N, lanes, base, all[i].IDs)
	}
}
