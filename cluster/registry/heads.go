package registry

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// HeadsLog is where the log of the heads of this country's feeds to partners stands; see
// feed.Heads.
type HeadsLog struct {
	Epoch    uint64   `cbor:"1,keyasint"`
	Size     uint64   `cbor:"2,keyasint"`
	Frontier [][]byte `cbor:"3,keyasint"`
	// At is the stamped time of the last leaf, Feeds what it says, in the order of ids.
	At    int64      `cbor:"4,keyasint"`
	Feeds []FeedHead `cbor:"5,keyasint"`
}

// FeedHead is where one feed stood.
type FeedHead struct {
	Feed feed.ID `cbor:"1,keyasint"`
	Size uint64  `cbor:"2,keyasint"`
	Root []byte  `cbor:"3,keyasint"`
}

// Leaf is the last leaf of the log.
func (l *HeadsLog) Leaf() (feed.HeadsLeaf, error) {
	out := feed.HeadsLeaf{Time: l.At, Heads: make([][]byte, len(l.Feeds))}
	for i, f := range l.Feeds {
		var err error
		if out.Heads[i], err = feed.HeadHash(f.Feed, l.Epoch, f.Size, f.Root); err != nil {
			return out, err
		}
	}
	slices.SortFunc(out.Heads, bytes.Compare)
	return out, nil
}

// ReceivedHeads is what this cluster knows of a partner's log of heads.
type ReceivedHeads struct {
	Epoch uint64 `cbor:"1,keyasint"`
	Size  uint64 `cbor:"2,keyasint"`
	Root  []byte `cbor:"3,keyasint"`
	// Note is as the partner signed it, At when it was accepted.
	Note []byte `cbor:"4,keyasint"`
	At   int64  `cbor:"5,keyasint"`
	// With lists the partners that were shown the same log, and when that was compared last.
	With []HeadsWith `cbor:"6,keyasint,omitempty"`
	// Split is set once a contradiction was found, until the partner's next epoch.
	Split *HeadsSplit `cbor:"7,keyasint,omitempty"`
}

// HeadsWith is a partner that was shown the same.
type HeadsWith struct {
	Country watchlist.Country `cbor:"1,keyasint"`
	At      int64             `cbor:"2,keyasint"`
}

// HeadsSplit is a contradiction in what a country shows: to With, or here, for "".
type HeadsSplit struct {
	Reason string            `cbor:"1,keyasint"`
	Detail string            `cbor:"2,keyasint,omitempty"`
	With   watchlist.Country `cbor:"3,keyasint,omitempty"`
	// Note is the signed one that contradicts that of ReceivedHeads.
	Note []byte `cbor:"4,keyasint"`
	At   int64  `cbor:"5,keyasint"`
}

var (
	keyHeadsLog   = []byte("log")
	prefixHeadsOf = []byte("leaf/")
)

func headsKey(epoch, seq uint64) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(bytes.Clone(prefixHeadsOf), epoch), seq)
}

// HeadsLog gives where the log stands, or watchlist.ErrNotFound before its first leaf.
func (v *View) HeadsLog() (HeadsLog, error) { return getAs[HeadsLog](v, bucketHeads, keyHeadsLog) }

// HeadsTree gives the tree over the leaves of an epoch's log.
func (v *View) HeadsTree(epoch uint64) (*feed.Tree, error) {
	t := feed.NewTree()
	for r, err := range v.scanPrefix(bucketHeads, headsKey(epoch, 0)[:len(prefixHeadsOf)+8]) {
		if err == nil {
			err = t.Append(r.Value)
		}
		if err != nil {
			return nil, err
		}
	}
	return t, nil
}

// AddHeads stores the log with its last leaf's hash.
func (t *Tx) AddHeads(l HeadsLog, leaf []byte) error {
	return errors.Join(t.put(bucketHeads, headsKey(l.Epoch, l.Size-1), leaf), t.putAs(bucketHeads, keyHeadsLog, l))
}

// decodeHeads is inspector.decode for bucketHeads.
func decodeHeads(b bucket, r Record) (key []byte, err error) {
	if bytes.Equal(r.Key, keyHeadsLog) {
		_, err = decodeAs[HeadsLog](b, r)
	} else if !bytes.HasPrefix(r.Key, prefixHeadsOf) || len(r.Key) != len(prefixHeadsOf)+16 || len(r.Value) != sha256.Size {
		err = errors.New("unknown record")
	}
	return r.Key, err
}
