package registry

import (
	"encoding/binary"
	"iter"

	"vigie/watchlist/feed"
)

// FeedTrim says what of a feed is forgotten: of its first Size leaves there are those that
// are live, and Frontier, which the proofs for all later leaves begin with.
type FeedTrim struct {
	Feed     feed.ID  `cbor:"1,keyasint"`
	Size     uint64   `cbor:"2,keyasint"`
	Frontier [][]byte `cbor:"3,keyasint"`
	// Swept is up to where the leaves are deleted already.
	Swept uint64 `cbor:"4,keyasint"`
	// Next and NextFrontier are where the feed stood at At (stamped), which is forgotten next.
	Next         uint64   `cbor:"5,keyasint"`
	NextFrontier [][]byte `cbor:"6,keyasint"`
	At           int64    `cbor:"7,keyasint"`
}

// trimAfter is how long the leaves of a feed are kept at least after its recipient has them,
// in milliseconds: one that is restored from a backup of its own goes on from there. It is
// part of the replicated behaviour.
const trimAfter = 90 * 24 * 60 * 60 * 1000

// Due reports whether something is to be noted, or to be forgotten, of a feed whose recipient
// has size leaves.
func (t *FeedTrim) Due(f *Feed, now int64, size uint64) bool {
	return size <= f.Size && size >= t.Next && t.Swept == t.Size && (t.At == 0 || now-t.At >= trimAfter)
}

// FeedTrim gives what of a feed is forgotten; nothing, as long as no such note was made.
func (v *View) FeedTrim(f *Feed) (FeedTrim, error) {
	return getOr(v, bucketFeedTrims, f.key(), FeedTrim{Feed: f.ID})
}

// PutFeedTrim notes what of a feed is forgotten.
func (t *Tx) PutFeedTrim(x FeedTrim) error {
	return t.putAs(bucketFeedTrims, (&Feed{ID: x.Feed}).key(), x)
}

// LiveLeaves iterates over the live leaves among the first size of a feed. It stops after an
// error.
func (v *View) LiveLeaves(f *Feed, size uint64) iter.Seq2[feed.Kept, error] {
	return func(yield func(feed.Kept, error) bool) {
		for _, k := range v.leavesOf(f, 0, size) {
			if k.err != nil || k.leaf.Live() {
				if !yield(k.leaf, k.err) || k.err != nil {
					return
				}
			}
		}
	}
}

// storedLeaf is a leaf that was read, or why it could not be.
type storedLeaf struct {
	leaf feed.Kept
	err  error
}

// leavesOf iterates over the leaves that are stored from one place to another.
func (v *View) leavesOf(f *Feed, from, to uint64) iter.Seq2[uint64, storedLeaf] {
	layers := f.ListLayers()
	if len(layers) > 1 {
		return v.lookUpLeaves(f, from, to)
	}
	return func(yield func(uint64, storedLeaf) bool) {
		for r, err := range v.scanWithin(bucketFeedLeaves, makeLayerKey(layers[0]), f.leafKey(from)) {
			if err != nil {
				yield(0, storedLeaf{err: err})
				return
			}
			if len(r.Key) != 16 {
				return
			}
			seq := binary.BigEndian.Uint64(r.Key[8:])
			if seq >= to {
				return
			}
			k, err := decodeAs[feed.Kept](bucketFeedLeaves, r)
			if !yield(seq, storedLeaf{k, err}) || err != nil {
				return
			}
		}
	}
}

// SweepFeed deletes the leaves of a feed from one place to another that are not live, but for
// those of the content keys in force. It looks at up to limit leaves, and tells at how many and
// where to go on.
func (t *Tx) SweepFeed(f *Feed, from, to uint64, limit int) (looked int, next uint64, err error) {
	var gone []uint64
	next = to
	for seq, k := range t.leavesOf(f, from, to) {
		if k.err != nil {
			return looked, from, k.err
		}
		if looked == limit {
			next = seq
			break
		}
		looked++
		if k.leaf.Live() || seq == f.KeyAt || len(k.leaf.Wrapped) > 0 {
			continue
		}
		gone = append(gone, seq)
		if k.leaf.Leaf == nil || k.leaf.Leaf.Record == "" {
			continue
		}
		// A tombstone: the record may be shown anew, and then begins anew.
		if at, known, err := t.FeedRecord(f, k.leaf.Leaf.Record); err != nil {
			return looked, from, err
		} else if known && at == seq {
			if err := t.drop(bucketFeedRecords, f.recordKey(k.leaf.Leaf.Record)); err != nil {
				return looked, from, err
			}
		}
	}
	for _, seq := range gone {
		if err := t.drop(bucketFeedLeaves, f.leafKey(seq)); err != nil {
			return looked, from, err
		}
	}
	return looked, next, nil
}
