package flat

import "golang.org/x/sys/cpu"

func supported() []kind {
	var kinds []kind
	if cpu.X86.HasAVX512F && cpu.X86.HasAVX512DQ && cpu.X86.HasAVX512VL {
		kinds = append(kinds, avx512)
	}
	if cpu.X86.HasAVX2 && cpu.X86.HasFMA {
		kinds = append(kinds, avx2)
	}
	return kinds
}

func (s *Set) distances(q, base, out []float32) {
	switch s.kind {
	case avx512:
		distancesAVX512(&q[0], &base[0], &out[0], len(q), len(out))
	case avx2:
		distancesAVX2(&q[0], &base[0], &out[0], len(q), len(out))
	default:
		distancesPortable(q, base, out)
	}
}

func (s *Set) stream(b []byte) uint64 {
	switch s.kind {
	case avx512:
		return streamAVX512(&b[0], len(b)/1024)
	case avx2:
		return streamAVX2(&b[0], len(b)/1024)
	default:
		return streamPortable(b)
	}
}

//go:noescape
func distancesAVX512(x, rows, out *float32, dim, n int)

//go:noescape
func distancesAVX2(x, rows, out *float32, dim, n int)

//go:noescape
func streamAVX512(b *byte, kilobytes int) uint64

//go:noescape
func streamAVX2(b *byte, kilobytes int) uint64
