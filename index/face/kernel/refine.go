package kernel

// trailer is the length of the end of a row.
//
// A row holds what level 2 needs beside the sum of level 1. With D dimensions in
// the planes:
//
//	[0, D/2)      the trailing 4 bits of the codes whose leading ones are in the
//	              planes, in the order of the lane's bytes there, nibbles likewise
//	[D/2, 80-D/2) the 8-bit codes of dimensions D … 79
//	the last 4    a little-endian uint32: an error byte, and a bias of 24 bits,
//	              signed, above it
const trailer = 4

// Kernels read a row as its first and its last halfRow bytes, which may overlap.
const halfRow = 32

// words is how many groups of four codes a half has: each has a shift of its own.
const words = halfRow / 4

// Targets is the query of level 2. Assembly relies on the layout.
type Targets struct {
	low, high [halfRow]int8 // weights of the nibbles
	// Weights of whole codes in the first and the last bytes; where these overlap,
	// the first have them.
	first, last [halfRow]int8
	// Shifts of the sums of four codes.
	shiftLow, shiftHigh, shiftFirst, shiftLast [words]uint32
	shiftBias                                  uint32
	Factor                                     uint32 // of the error byte
	planes                                     int
	// What AVX2 multiplies sums of two products by, twice an int16: for the low and the
	// high nibbles of the first bytes, where whole codes count as two, and for the last
	// bytes. There codes c are c-128 for weights w >= 0, and 127-c for others, which the
	// exclusive or with flip makes of them: then |w| is the factor, 128w and 127w are
	// missing, and two products fit int16. middle is what is missing, four times.
	times  [3][words]uint32
	sizes  [halfRow]uint8
	flip   [halfRow]uint8
	middle [4]int32
}

// maxShift is how far sums of parts are shifted up at most.
const maxShift = 10

// Set takes the weights of a query for codes of so many planes, one for each
// dimension; how far the sums of the parts are shifted up, in which trailing bits
// count as 0 … 15 and whole codes as 0 … 255, 10 at most; and how far biases are, 31 at
// most.
func (t *Targets) Set(planes int, w *[Dims]int8, shifts *[Parts]uint32, bias uint32) {
	dims := PlaneDims(planes)
	*t = Targets{planes: planes, shiftBias: checkShift(bias, 31)}
	from := RowSize(planes) - halfRow
	for p, shift := range shifts {
		checkShift(shift, maxShift)
		d, to := Part(p)
		for ; d < to; d += 4 { // parts, nibbles and halves begin at multiples of 4
			weights, ups := &t.low, &t.shiftLow
			b, high := nibble(d)
			switch {
			case d >= dims && d-dims/2 < halfRow:
				weights, ups, b = &t.first, &t.shiftFirst, d-dims/2
			case d >= dims:
				weights, ups, b = &t.last, &t.shiftLast, d-dims/2-from
			case high:
				weights, ups = &t.high, &t.shiftHigh
			}
			*(*[4]int8)(weights[b:]), ups[b/4] = [4]int8(w[d:]), shift
		}
	}
	for i := range words {
		low, high := t.shiftLow[i], t.shiftHigh[i]
		if 4*i >= dims/2 {
			low, high = t.shiftFirst[i], t.shiftFirst[i]+4
		}
		for k, shift := range [...]uint32{low, high, t.shiftLast[i]} {
			t.times[k][i] = 0x1_0001 << shift
		}
	}
	missing := int32(0)
	for i, w := range t.last {
		minus := w >> 7 // -1 or 0: a branch on the sign would be wrong every other time
		t.sizes[i], t.flip[i] = uint8((w^minus)-minus), uint8(minus)^0x80
		missing += (128 + int32(minus)) * int32(w) << t.shiftLast[i/4]
	}
	t.middle = [4]int32{missing, missing, missing, missing}
}

func checkShift(s, most uint32) uint32 {
	if s > most {
		panic("kernel: a shift is too large")
	}
	return s
}

// nibble tells where the trailing bits of a dimension of the planes stand in a row:
// in which byte, and whether in its high nibble.
func nibble(d int) (at int, high bool) {
	const first, second = FirstDims / 2, (BothDims - FirstDims) / 2
	switch {
	case d < first:
		return d, false
	case d < 2*first:
		return d - first, true
	case d < 2*first+second:
		return d - first, false
	}
	return d - first - second, true
}

// Refine keeps of ids, with the sums that level 1 gave, those rows for which
//
//	total = sum + Σ over parts of (Σ w·r)<<shift + bias<<bias shift + byte·Factor >= thr
//
// in int32 arithmetic that wraps around, r being trailing bits (0 … 15) or whole
// codes (0 … 255). It moves the ids that stay to the front of ids, in their order,
// writes their totals to the same places of sums and returns how many there are.
// What stands after them in ids and sums is undefined.
//
// ids are row numbers in rows, which must be long enough, in ascending order, as scans
// give them: only the last is checked. sums is no shorter than ids. Set must have been
// called.
func (s *Set) Refine(rows []byte, t *Targets, thr int32, ids []uint32, sums []int32) int {
	if len(ids) == 0 {
		return 0
	}
	checkPlanes(t.planes)
	if len(sums) < len(ids) {
		panic("kernel: not a sum for each id")
	}
	if uint64(len(rows)) < (uint64(ids[len(ids)-1])+1)*uint64(RowSize(t.planes)) {
		panic("kernel: an id is out of range")
	}
	return s.refine(rows, t, thr, ids, sums)
}

// PrefetchFirst asks for the rows of the first ids, as many as Refine looks ahead, to
// be brought into the cache; Refine asks for the others itself. It is a hint: ids
// out of range do no harm, and the portable Set does nothing.
func (s *Set) PrefetchFirst(rows []byte, planes int, ids []uint32) {
	s.PrefetchRecords(rows, RowSize(planes), ids[:min(len(ids), refineAhead)])
}

// refineAhead is how many ids ahead the assembly of Refine asks for rows.
const refineAhead = 64
