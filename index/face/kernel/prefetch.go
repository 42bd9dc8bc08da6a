package kernel

// PrefetchRecords is Prefetch for records of size bytes, 64 at most.
func (s *Set) PrefetchRecords(records []byte, size int, ids []uint32) {
	if len(records) > 0 && size > 0 && len(ids) > 0 {
		s.prefetchRows(records, size, ids)
	}
}

// Prefetch asks for vectors[id·stride : (id+1)·stride] of every id to be brought
// into the cache. It is a hint: ids out of range do no harm, and the portable Set
// does nothing.
func (s *Set) Prefetch(vectors []float32, stride int, ids []uint32) {
	if len(vectors) > 0 && stride > 0 && len(ids) > 0 {
		s.prefetch(vectors, stride, ids)
	}
}
