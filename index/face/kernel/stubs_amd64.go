package kernel

// The scans: they write the ids and the sums of the lanes of whole blocks, at
// least one, that reach the threshold. They write two of each for every block, survivors or not.

//go:noescape
func scanAVX2(first *byte, blocks int, q *spread, base uint32, out *uint32, sums *int32) int

//go:noescape
func scanBothAVX2(first, second *byte, blocks int, q *spread, base uint32, out *uint32, sums *int32) int

// The tests of single rows: n is at least 1.

//go:noescape
func deepenAVX2(second *byte, w *Weights, thr int32, ids *uint32, sums *int32, n int) int

// refineAVX2 reads four ids and sums for every four of n or fewer.
//
//go:noescape
func refineAVX2(rows *byte, size int, t *Targets, thr int32, ids *uint32, sums *int32, n int) int

// prefetchRowsOf asks for the size bytes at rows + id·size for each of n >= 1 ids.
//
//go:noescape
func prefetchRowsOf(rows *byte, size int, ids *uint32, n int)

// prefetchLanesOf asks for the lines of the second plane with the codes and the
// bias of each of n >= 1 rows.
//
//go:noescape
func prefetchLanesOf(second *byte, ids *uint32, n int)

// Rotation and coding: dim is a positive multiple of 16.

//go:noescape
func largestAVX2(x *float32, dim int) uint32

//go:noescape
func rotateAVX2(x *float32, dim int, pairs *int16, by, back float32, z *float32)

//go:noescape
func codeAVX2(c *Coder, z *float32, codes *byte, sums *CodeSums)

// prefetchVectors asks for stride bytes at vectors + id·stride for each of n >= 1 ids.
//
//go:noescape
func prefetchVectors(vectors *float32, stride int, ids *uint32, n int)

// These sum up a run of blocks, at least one, for each of n >= 1 queries, and ask for
// what lies at near + each of blocks·n wishes. Then the others add the lanes that reach a
// query's threshold to its ids and sums, and lane<<shift to the wishes; they write up to
// seven of each beyond.

//go:noescape
func sumAllAVX2(first *byte, blocks int, narrows *narrow, n int, wishes *uint32, near *byte)

//go:noescape
func takeAllAVX2(wanted *wanted, n int, narrows *narrow, base uint32, wishes *uint32, shift int)
