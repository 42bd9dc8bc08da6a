package kernel

// Scan writes to out the ids base+v of the lanes v < lanes of the first plane, in
// ascending order, for which
//
//	sum = bias[v]<<its shift + Σ over parts 0 and 1 of (Σ w·c)<<the part's shift >= thr
//
// and the sums to the same places of sums, and returns how many there are; c are
// the lane's codes, 0 … 15 in low nibbles and 0 … 255 in bytes, and sums
// wrap around in int32. No bias is special.
//
// The plane starts at a block and holds whole blocks. The bytes of lanes from lanes
// on may be anything, and may be written meanwhile. out and sums need room for
// lanes+32 values; what they hold after the result is undefined.
func (s *Set) Scan(first []byte, lanes int, w *Weights, thr int32, base uint32, out []uint32, sums []int32) int {
	s.check(w, 1)
	blocks := blocksOf(lanes, base, out, sums)
	if len(first) < blocks*FirstBlock {
		panic("kernel: the plane is too short")
	}
	if blocks == 0 {
		return 0
	}
	return published(s.scan(first, lanes, w, thr, base, out, sums), lanes, base, out)
}

// ScanBoth is Scan for two planes: the second plane's bias and the sums of parts 2
// and 3 are added.
func (s *Set) ScanBoth(first, second []byte, lanes int, w *Weights, thr int32, base uint32, out []uint32, sums []int32) int {
	s.check(w, 2)
	blocks := blocksOf(lanes, base, out, sums)
	if len(first) < blocks*FirstBlock || len(second) < blocks*SecondBlock {
		panic("kernel: a plane is too short")
	}
	if blocks == 0 {
		return 0
	}
	return published(s.scanBoth(first, second, lanes, w, thr, base, out, sums), lanes, base, out)
}

func blocksOf(lanes int, base uint32, out []uint32, sums []int32) (blocks int) {
	if lanes < 0 || uint64(base)+uint64(lanes) > 1<<32 {
		panic("kernel: lanes out of range")
	}
	if len(out) < lanes+Lanes || len(sums) < lanes+Lanes {
		panic("kernel: no room for the survivors")
	}
	return (lanes + Lanes - 1) / Lanes
}

// published drops the survivors of the last block that are not published; ids
// ascend.
func published(n, lanes int, base uint32, out []uint32) int {
	for n > 0 && int(out[n-1]-base) >= lanes {
		n--
	}
	return n
}

// Deepen keeps of ids, with the sums that Scan gave, those rows whose sum reaches
// thr when what ScanBoth adds is added. It moves them and their new sums to the
// front, in their order, and returns how many there are. What stands after them is
// undefined. ids are row numbers in the second plane, which must be long enough, in
// ascending order, as scans give them: only the last is checked. sums is no shorter
// than ids.
func (s *Set) Deepen(second []byte, w *Weights, thr int32, ids []uint32, sums []int32) int {
	if len(ids) == 0 {
		return 0
	}
	if len(sums) < len(ids) {
		panic("kernel: not a sum for each id")
	}
	s.check(w, 2)
	if len(second)/SecondBlock <= int(ids[len(ids)-1]/Lanes) {
		panic("kernel: an id is out of range")
	}
	return s.deepen(second, w, thr, ids, sums)
}

// PrefetchLanes asks for what Deepen reads of some rows to be brought into the
// cache. It is a hint: ids out of range do no harm, and the portable Set does
// nothing.
func (s *Set) PrefetchLanes(second []byte, ids []uint32) {
	if len(second) > 0 && len(ids) > 0 {
		s.prefetchLanes(second, ids)
	}
}
