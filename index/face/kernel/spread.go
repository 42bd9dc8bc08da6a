package kernel

// A spread is a query of level 1 as AVX2 multiplies with it: what it loads fills a
// vector. Assembly relies on the layout.
type spread struct {
	weights [BothDims / 4][8]uint32 // of four dimensions each
	times   [PlaneParts][8]uint32   // by what sums of a part are multiplied, twice an int16
	thr     [8]int32
	up      [4]uint64 // first the shift of biases
}

func (s *spread) set(w *Weights, thr int32) {
	for i := range s.weights {
		four := w.w[4*i : 4*i+4]
		v := uint32(uint8(four[0])) | uint32(uint8(four[1]))<<8 | uint32(uint8(four[2]))<<16 | uint32(uint8(four[3]))<<24
		s.weights[i] = [8]uint32{v, v, v, v, v, v, v, v}
	}
	for p := range s.times {
		v := uint32(1) << w.shifts[p]
		v |= v << 16
		s.times[p] = [8]uint32{v, v, v, v, v, v, v, v}
	}
	s.thr = [8]int32{thr, thr, thr, thr, thr, thr, thr, thr}
	s.up[0] = uint64(w.bias)
}
