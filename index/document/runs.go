package document

import (
	"hash/maphash"
	"iter"
	"slices"
	"sync/atomic"

	"vigie/watchlist"
)

// record is one indexed document. A record is written once; only died changes.
type record struct {
	entry watchlist.EntryID
	item
	// died is the first view sequence that no longer shows the record, or 0.
	died atomic.Uint64
}

func (r *record) visible(seq uint64) bool {
	d := r.died.Load()
	return d == 0 || d > seq
}

// chunkSize is how many records one allocation holds.
const chunkSize = 1024

// records is an append-only table. A copy of its header is a snapshot: the
// writer adds only past the ends of all snapshots.
type records struct {
	chunks []*[chunkSize]record
	n      int
}

func (t *records) at(i uint32) *record { return &t.chunks[i/chunkSize][i%chunkSize] }

// next is the next free record.
func (t *records) next() *record {
	if t.n == len(t.chunks)*chunkSize {
		t.chunks = append(t.chunks, new([chunkSize]record))
	}
	i := uint32(t.n)
	t.n++
	return t.at(i)
}

// run is a sorted list of keys: the hash of a string in the upper half, the
// record in the lower. It is never changed.
type run []uint64

// with yields the records whose key has this hash; other strings may share it.
func (r run) with(hash uint32) iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		i, _ := slices.BinarySearch(r, uint64(hash)<<32)
		for ; i < len(r) && uint32(r[i]>>32) == hash; i++ {
			if !yield(uint32(r[i])) {
				return
			}
		}
	}
}

// merge joins two sorted runs; keep tells which records to carry over.
func merge(a, b run, keep func(uint32) bool) run {
	out := make(run, 0, len(a)+len(b))
	for len(a) > 0 || len(b) > 0 {
		var k uint64
		if len(b) == 0 || len(a) > 0 && a[0] <= b[0] {
			k, a = a[0], a[1:]
		} else {
			k, b = b[0], b[1:]
		}
		if keep(uint32(k)) {
			out = append(out, k)
		}
	}
	return out
}

// sortKeys sorts keys that were listed in the order of their records, and may overwrite its argument. A long run gets a radix
// sort, which is stable and so needs to look at the hashes only.
func sortKeys(keys run) run {
	const digitBits, digits = 11, 1 << 11
	if len(keys) < digits {
		slices.Sort(keys)
		return keys
	}
	spare := make(run, len(keys))
	for shift := 32; shift < 64; shift += digitBits {
		var places [digits]int
		for _, key := range keys {
			places[key>>shift%digits]++
		}
		before := 0
		for digit, count := range places {
			places[digit] = before
			before += count
		}
		for _, key := range keys {
			digit := key >> shift % digits
			spare[places[digit]] = key
			places[digit]++
		}
		keys, spare = spare, keys
	}
	return keys
}

func hashEntry(seed maphash.Seed, id watchlist.EntryID) uint32 {
	return uint32(maphash.String(seed, string(id)) >> 32)
}

func hashOf(seed maphash.Seed, s []byte) uint32 { return uint32(maphash.Bytes(seed, s) >> 32) }
