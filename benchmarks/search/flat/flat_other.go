//go:build !amd64

package flat

func supported() []kind { return nil }

func (s *Set) distances(q, base, out []float32) { distancesPortable(q, base, out) }

func (s *Set) stream(b []byte) uint64 { return streamPortable(b) }
