package kernel

import "golang.org/x/sys/cpu"

func supported() []kind {
	if x := &cpu.X86; x.HasAVX2 && x.HasBMI1 && x.HasBMI2 && x.HasPOPCNT {
		return []kind{avx2}
	}
	return nil
}

func (s *Set) scan(first []byte, lanes int, w *Weights, thr int32, base uint32, out []uint32, sums []int32) int {
	blocks := (lanes + Lanes - 1) / Lanes
	if s.kind == avx2 {
		var q spread
		q.set(w, thr)
		return scanAVX2(&first[0], blocks, &q, base, &out[0], &sums[0])
	}
	return scanPortable(first, nil, lanes, w, thr, base, out, sums)
}

func (s *Set) scanBoth(first, second []byte, lanes int, w *Weights, thr int32, base uint32, out []uint32, sums []int32) int {
	blocks := (lanes + Lanes - 1) / Lanes
	if s.kind == avx2 {
		var q spread
		q.set(w, thr)
		return scanBothAVX2(&first[0], &second[0], blocks, &q, base, &out[0], &sums[0])
	}
	return scanPortable(first, second, lanes, w, thr, base, out, sums)
}

func (s *Set) deepen(second []byte, w *Weights, thr int32, ids []uint32, sums []int32) int {
	if s.kind == avx2 {
		return deepenAVX2(&second[0], w, thr, &ids[0], &sums[0], len(ids))
	}
	return deepenPortable(second, w, thr, ids, sums)
}

func (s *Set) refine(rows []byte, t *Targets, thr int32, ids []uint32, sums []int32) int {
	if s.kind == avx2 {
		return refineFours(rows, t, thr, ids, sums)
	}
	return refinePortable(rows, t, thr, ids, sums)
}

// refineFours has refineAVX2 read whole fours.
func refineFours(rows []byte, t *Targets, thr int32, ids []uint32, sums []int32) (n int) {
	left, size := len(ids)/4*4, RowSize(t.planes)
	if left > 0 {
		n = refineAVX2(&rows[0], size, t, thr, &ids[0], &sums[0], left)
	}
	if left < len(ids) {
		var i [4]uint32 // padded with row 0
		var s [4]int32
		copy(i[:], ids[left:])
		copy(s[:], sums[left:len(ids)])
		more := refineAVX2(&rows[0], size, t, thr, &i[0], &s[0], len(ids)-left)
		copy(ids[n:], i[:more])
		copy(sums[n:], s[:more])
		n += more
	}
	return n
}

func (s *Set) largest(x []float32) uint32 {
	if s.kind == portable {
		return largestPortable(x)
	}
	return largestAVX2(&x[0], len(x))
}

func (s *Set) rotate(x []float32, pairs []int16, by, back float32, z *[Dims]float32) {
	if s.kind == portable {
		rotatePortable(x, pairs, by, back, z)
		return
	}
	rotateAVX2(&x[0], len(x), &pairs[0], by, back, &z[0])
}

func (s *Set) code(c *Coder, z *[Dims]float32, codes *[Dims]byte, sums *[Runs]CodeSums) {
	if s.kind == portable {
		codePortable(c, z, codes, sums)
		return
	}
	codeAVX2(c, &z[0], &codes[0], &sums[0])
}

func (s *Set) prefetch(vectors []float32, stride int, ids []uint32) {
	if s.kind != portable {
		prefetchVectors(&vectors[0], 4*stride, &ids[0], len(ids))
	}
}

func (s *Set) prefetchRows(rows []byte, size int, ids []uint32) {
	if s.kind != portable {
		prefetchRowsOf(&rows[0], size, &ids[0], len(ids))
	}
}

func (s *Set) prefetchLanes(second []byte, ids []uint32) {
	if s.kind != portable {
		prefetchLanesOf(&second[0], &ids[0], len(ids))
	}
}

// scanAll needs AVX2. Runs are short, so that their sums stay in the first-level
// cache.
func (s *Set) scanAll(first []byte, blocks int, base uint32, all []Wanted, rows []byte, r *Rooms) {
	n := len(all)
	for i, q := range all {
		r.wanted[i] = wanted{w: *q.Weights, thr: q.Thr, ids: &q.IDs[0], sums: &q.Sums[0]}
		r.narrows[i].set(q.Weights, q.Thr)
	}
	const run = runRows / Lanes
	near, shift := &first[0], 0 // in the cache
	if len(rows) > 0 {
		shift = 6 // 64 bytes a row
	}
	clear(r.wishes[:])
	for from := 0; from < blocks; from += run {
		codes, at, now := &first[from*FirstBlock], base+uint32(from*Lanes), min(run, blocks-from)
		for i := range all {
			clear(r.narrows[i].sets[now:])
		}
		sumAllAVX2(codes, now, &r.narrows[0], n, &r.wishes[0], near)
		takeAllAVX2(&r.wanted[0], n, &r.narrows[0], at, &r.wishes[0], shift)
		if len(rows) > 0 {
			near = &rows[int(at)*RowSize(1)]
		}
	}
	for i := range all {
		all[i].N = r.wanted[i].n
		r.wanted[i] = wanted{} // keeps nothing reachable
	}
}
