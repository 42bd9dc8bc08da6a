package feed

import (
	"bytes"
	"crypto/sha256"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// EncodeItemsForTest gives the plain bytes of a frame.
func EncodeItemsForTest(items []Item) ([]byte, error) {
	p, err := encodeItems(items)
	return p.join(), err
}

// SealForTest makes a frame that opens, with any packed bytes and any declared size.
func (c *Codec) SealForTest(feed ID, first uint64, count, plain uint32, packed, key []byte) ([]byte, error) {
	h := header{kind: boxFrame, feed: sha256.Sum256([]byte(feed.line())), epoch: 1, first: first, count: count, plain: plain, key: 1}
	_, enc, err := contentKeys(key)
	if err != nil {
		return nil, err
	}
	gcm, err := frameCipher(enc, h.siv[:])
	if err != nil {
		return nil, err
	}
	return gcm.Seal(h.bytes(), make([]byte, gcm.NonceSize()), packed, h.bytes()), nil
}

// SealItemsForTest makes a frame whose header counts other items than there are.
func (c *Codec) SealItemsForTest(feed ID, first uint64, count uint32, items []Item, key []byte) ([]byte, error) {
	plain, err := encodeItems(items)
	if err != nil {
		return nil, err
	}
	return c.seal(header{kind: boxFrame, epoch: 1, first: first, count: count, key: 1}, feed, key, plain)
}

// MarshalForTest gives the CBOR of v.
func MarshalForTest(t testing.TB, v any) []byte {
	b, err := marshal(v)
	testkit.Must(t, err)
	return b
}

// UnmarshalForTest reads CBOR.
func UnmarshalForTest(t testing.TB, b []byte, v any) {
	testkit.Must(t, unmarshal(b, v))
}

// Apply takes over a verified change.
func (l *Live) Apply(c Change) {
	switch {
	case c.Elided:
	case c.Leaf.Type == Put:
		l.Put(c.Leaf.Record, c.Hash)
	case c.Leaf.Type == Tombstone:
		l.Drop(c.Leaf.Record)
	}
}

// Replace makes a bucket hold exactly the records of a verified one, and gives the
// ids that it held besides: those are no longer live at the origin.
func (l *Live) Replace(bucket int, changes []Change) (gone []string) {
	want := watchlist.NewSetBy(changes, func(c Change) string { return c.Leaf.Record })
	for _, r := range l.buckets[bucket] {
		if id := r.record.Value(); !want[id] {
			gone = append(gone, id)
		}
	}
	for _, r := range gone {
		l.Drop(r)
	}
	for _, c := range changes {
		l.Put(c.Leaf.Record, c.Hash)
	}
	return gone
}

// Proof proves that a bucket's hash is in the state root: 12 hashes, from below.
func (l *Live) Proof(bucket int) [][]byte {
	l.Root()
	out := make([][]byte, bucketLevels)
	for level := range out {
		out[level] = l.nodes[level][(bucket>>level)^1]
	}
	return out
}

// Differ gives the buckets whose hash is another in a verified table.
func (l *Live) Differ(table []byte) []int {
	l.Root()
	var out []int
	for b := range Buckets {
		if !bytes.Equal(l.nodes[0][b], table[b*sha256.Size:(b+1)*sha256.Size]) {
			out = append(out, b)
		}
	}
	return out
}
