//go:build !amd64

package kernel

// scanAll needs AVX2.
func (s *Set) scanAll([]byte, int, uint32, []Wanted, []byte, *Rooms) {
	panic("kernel: this processor has no scan for several queries")
}

func (s *Set) deepen(second []byte, w *Weights, thr int32, ids []uint32, sums []int32) int {
	return deepenPortable(second, w, thr, ids, sums)
}

func (s *Set) refine(rows []byte, t *Targets, thr int32, ids []uint32, sums []int32) int {
	return refinePortable(rows, t, thr, ids, sums)
}

func (s *Set) largest(x []float32) uint32 { return largestPortable(x) }

func (s *Set) rotate(x []float32, pairs []int16, by, back float32, z *[Dims]float32) {
	rotatePortable(x, pairs, by, back, z)
}

func (s *Set) code(c *Coder, z *[Dims]float32, codes *[Dims]byte, sums *[Runs]CodeSums) {
	codePortable(c, z, codes, sums)
}

func (s *Set) prefetch([]float32, int, []uint32) {}

func (s *Set) prefetchRows([]byte, int, []uint32) {}

func (s *Set) prefetchLanes([]byte, []uint32) {}
