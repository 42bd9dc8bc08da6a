package flat

type kind uint8

const (
	portable kind = iota
	avx2
	avx512
)

// A Set is the scans for one level of vector unit. The zero Set is the portable
// one. It is safe for concurrent use.
type Set struct {
	kind kind
}

// Available returns the Sets that this CPU can run, the fastest first; the last
// is the portable one.
func Available() []*Set {
	var sets []*Set
	for _, k := range supported() {
		sets = append(sets, &Set{k})
	}
	return append(sets, &Set{portable})
}

// Best returns the fastest Set that this CPU can run.
func Best() *Set { return Available()[0] }

// Name returns "avx512", "avx2" or "portable".
func (s *Set) Name() string {
	switch s.kind {
	case avx512:
		return "avx512"
	case avx2:
		return "avx2"
	default:
		return "portable"
	}
}

// Distances writes to out[j] the squared distance of q[:dim] and row j of base,
// for all of out.
func (s *Set) Distances(q, base []float32, dim int, out []float32) {
	checkRows(base, dim, len(out))
	if len(q) < dim {
		panic("flat: the query is too short")
	}
	if len(out) > 0 {
		s.distances(q[:dim], base, out)
	}
}

// Stream reads all of b and returns the sum of its 64-bit words, little-endian,
// modulo 2^64; up to 1,023 bytes at the end are left out. It shows how fast
// memory can be read.
func (s *Set) Stream(b []byte) uint64 {
	if len(b) < 1024 {
		return 0
	}
	return s.stream(b[:len(b)/1024*1024])
}

func checkRows(base []float32, dim, n int) {
	if dim <= 0 || dim%16 != 0 {
		panic("flat: the dimension is no multiple of 16")
	}
	if len(base) < n*dim {
		panic("flat: too few rows")
	}
}
