package feed

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"strings"
	"unique"

	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"
)

// Buckets is the number of buckets that the live records are divided into.
const Buckets = 4096

// bucketLevels is log2 of Buckets.
const bucketLevels = 12

// maxBucket bounds the records of one bucket: a hundred times what a million evenly
// spread records give.
const maxBucket = 25600

// Bucket is the bucket of a record: the first 12 bits of the SHA-256 of its id.
func Bucket(record string) int {
	h := sha256.Sum256([]byte(record))
	return int(binary.BigEndian.Uint16(h[:]) >> 4)
}

// BucketHash is the hash of a bucket: RFC 6962's leaf hash of the leaf hashes of its
// live records, one after the other in the order of their ids.
func BucketHash(leafHashes [][]byte) []byte {
	return rfc6962.DefaultHasher.HashLeaf(bytes.Join(leafHashes, nil))
}

// Live is the set of live records of a feed: of each the hash of its last Put. It is
// for one goroutine.
type Live struct {
	buckets [Buckets][]liveRecord
	// nodes[0] are the bucket hashes, nodes[12] the root; stale buckets are hashed
	// again by Root.
	nodes [bucketLevels + 1][][]byte
	stale map[int]bool
	n     uint64
}

// liveRecord takes 40 bytes: feeds to many recipients show the same records, and share their
// ids.
type liveRecord struct {
	record unique.Handle[string]
	hash   [sha256.Size]byte
}

// NewLive gives the empty set.
func NewLive() *Live {
	l := &Live{stale: map[int]bool{}}
	h := BucketHash(nil)
	for level := range l.nodes {
		l.nodes[level] = make([][]byte, Buckets>>level)
		for i := range l.nodes[level] {
			l.nodes[level][i] = h
		}
		h = rfc6962.DefaultHasher.HashChildren(h, h)
	}
	return l
}

// Len is the number of records.
func (l *Live) Len() uint64 { return l.n }

func (l *Live) find(record string) (b, i int, ok bool) {
	b = Bucket(record)
	i, ok = slices.BinarySearchFunc(l.buckets[b], record, func(r liveRecord, s string) int { return strings.Compare(r.record.Value(), s) })
	return b, i, ok
}

// Put notes the hash of a record's last Put.
func (l *Live) Put(record string, leafHash []byte) {
	b, i, ok := l.find(record)
	l.stale[b] = true
	if !ok {
		l.n++
		l.buckets[b] = slices.Insert(l.buckets[b], i, liveRecord{record: unique.Make(record)})
	}
	copy(l.buckets[b][i].hash[:], leafHash)
}

// Drop takes a record out; it may be missing.
func (l *Live) Drop(record string) {
	if b, i, ok := l.find(record); ok {
		l.n--
		l.stale[b] = true
		l.buckets[b] = slices.Delete(l.buckets[b], i, i+1)
	}
}

// Hash gives the hash of a record's last Put, nil if it is not live.
func (l *Live) Hash(record string) []byte {
	if b, i, ok := l.find(record); ok {
		return bytes.Clone(l.buckets[b][i].hash[:])
	}
	return nil
}

// Records gives the ids of a bucket's records, in order.
func (l *Live) Records(bucket int) []string {
	out := make([]string, len(l.buckets[bucket]))
	for i, r := range l.buckets[bucket] {
		out[i] = r.record.Value()
	}
	return out
}

// Root is the state root: the Merkle root of the bucket hashes.
func (l *Live) Root() []byte {
	dirty := map[int]bool{}
	for b := range l.stale {
		hashes := make([][]byte, len(l.buckets[b]))
		for i := range hashes {
			hashes[i] = l.buckets[b][i].hash[:]
		}
		l.nodes[0][b] = BucketHash(hashes)
		dirty[b>>1] = true
	}
	l.stale = map[int]bool{}
	for level := 1; level <= bucketLevels; level++ {
		up := map[int]bool{}
		for i := range dirty {
			l.nodes[level][i] = rfc6962.DefaultHasher.HashChildren(l.nodes[level-1][2*i], l.nodes[level-1][2*i+1])
			up[i>>1] = true
		}
		dirty = up
	}
	return l.nodes[bucketLevels][0]
}

// Table gives the bucket hashes, one after the other: 131,072 bytes.
func (l *Live) Table() []byte {
	l.Root()
	return bytes.Join(l.nodes[0], nil)
}

// TableRoot is the state root of a table of bucket hashes.
func TableRoot(table []byte) ([]byte, error) {
	levels, err := tableLevels(table)
	if err != nil {
		return nil, err
	}
	return levels[bucketLevels], nil
}

// TableProver proves buckets of a table of bucket hashes, which it hashes once. The table must not
// change meanwhile.
type TableProver struct {
	levels [bucketLevels + 1][]byte
	err    error
}

// NewTableProver hashes a table. If the table is malformed, every proof fails.
func NewTableProver(table []byte) *TableProver {
	levels, err := tableLevels(table)
	return &TableProver{levels, err}
}

// Proof proves that a bucket's hash is in the table's root.
func (p *TableProver) Proof(bucket int) ([][]byte, error) {
	if p.err != nil || bucket < 0 || bucket >= Buckets {
		return nil, reject(Malformed, "table of buckets")
	}
	out := make([][]byte, bucketLevels)
	for level := range out {
		at := (bucket >> level) ^ 1
		out[level] = p.levels[level][at*sha256.Size : (at+1)*sha256.Size]
	}
	return out, nil
}

// tableLevels gives the hashes of the tree over a table, level by level.
func tableLevels(table []byte) (levels [bucketLevels + 1][]byte, err error) {
	if len(table) != Buckets*sha256.Size {
		return levels, reject(Malformed, "table of buckets")
	}
	levels[0] = table
	for level := 1; level <= bucketLevels; level++ {
		below := levels[level-1]
		levels[level] = make([]byte, 0, len(below)/2)
		var lastPair, parent []byte
		for pair := range slices.Chunk(below, 2*sha256.Size) {
			// Most buckets of a short list are empty, so most pairs equal the one before.
			if !bytes.Equal(pair, lastPair) {
				lastPair, parent = pair, rfc6962.DefaultHasher.HashChildren(pair[:sha256.Size], pair[sha256.Size:])
			}
			levels[level] = append(levels[level], parent...)
		}
	}
	return levels, nil
}

// verifyTable checks a table of bucket hashes against a state root.
func verifyTable(table, root []byte) error {
	got, err := TableRoot(table)
	if err != nil {
		return err
	}
	if !bytes.Equal(got, root) {
		return reject(StateMismatch, "table of buckets")
	}
	return nil
}

// verifyBucketProof checks a bucket's hash against a state root.
func verifyBucketProof(bucket int, hash []byte, p [][]byte, root []byte) error {
	if len(p) != bucketLevels || !hashesValid(p) ||
		proof.VerifyInclusion(rfc6962.DefaultHasher, uint64(bucket), Buckets, hash, p, root) != nil {
		return reject(StateMismatch, "bucket")
	}
	return nil
}

// Bucket packs the live records of one bucket, as of a size of the feed. items are
// Puts in the order of their ids.
func (c *Codec) Bucket(feed ID, epoch, size uint64, bucket int, items []Item, generation uint32, key []byte) ([]byte, error) {
	if bucket < 0 || bucket >= Buckets || len(items) > maxBucket {
		return nil, reject(Malformed, "bucket")
	}
	plain, err := encodeItems(items)
	if err != nil {
		return nil, err
	}
	return c.seal(header{kind: boxBucket, epoch: epoch, first: uint64(bucket), size: size, count: uint32(len(items)), key: generation}, feed, key, plain)
}
