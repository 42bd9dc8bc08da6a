package feed

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"vigie/watchlist"
)

// HandIn is what a recipient gives back to an origin that has lost the end of a feed: a
// checkpoint that the origin signed, and what is live by it in some buckets. It travels as
// deterministic CBOR, the array of its fields.
type HandIn struct {
	_ struct{} `cbor:",toarray"`
	// Checkpoint is the signed note of which everything is held.
	Checkpoint []byte
	Buckets    []HeldBucket
	// Last: nothing more follows.
	Last bool
}

// HeldBucket is one bucket of the live state; Proof leads from its hash to the state root.
type HeldBucket struct {
	_       struct{} `cbor:",toarray"`
	Number  int
	Proof   [][]byte
	Records []HeldRecord
}

// HeldRecord is a live record. Its item is elided if the origin has it, or if the recipient
// has no copy any more.
type HeldRecord struct {
	_    struct{} `cbor:",toarray"`
	ID   string
	Item Item
}

// MaxHandIn is the most bytes of an encoded HandIn.
const MaxHandIn = 4 << 20

// MaxPhoto is the most bytes of a photo.
const MaxPhoto = 4 << 20

// LostPhoto is a photo that an origin has lost: a record that was handed in names it, and
// the origin asks for it. A list of them travels as deterministic CBOR.
type LostPhoto struct {
	_      struct{} `cbor:",toarray"`
	Record watchlist.EntryID
	Photo  watchlist.BlobID
}

// EncodeLostPhotos gives the bytes that travel.
func EncodeLostPhotos(list []LostPhoto) ([]byte, error) { return marshal(list) }

// DecodeLostPhotos reads them; of an origin that asks for none there may be no bytes.
func DecodeLostPhotos(b []byte) (list []LostPhoto, err error) {
	if len(b) > 0 && unmarshal(b, &list) != nil {
		return nil, reject(Malformed, "list of photos")
	}
	return list, nil
}

// Proof is the item that a change came with, for a receiver to keep beside the copy. The
// bodies that the copy gives again are left empty; no body of a shown group is.
func (c *Change) Proof(e *watchlist.Entry, r *watchlist.ReportedDocument) (Item, error) {
	it := newItem(c.Leaf, c.Seed, c.Withheld, c.Bodies)
	again, err := copyBodies(it.Leaf, e, r)
	for i := range it.Bodies {
		if err == nil && bytes.Equal(it.Bodies[i], again[i]) {
			it.Bodies[i] = []byte{}
		}
	}
	return it, err
}

// Restore is the item that Proof was made of, from the same copy.
func (it Item) Restore(e *watchlist.Entry, r *watchlist.ReportedDocument) (Item, error) {
	if it.Leaf == nil {
		return it, errors.New("feed: an elided leaf has no copy")
	}
	again, err := copyBodies(it.Leaf, e, r)
	if err != nil || len(again) != len(it.Bodies) {
		return it, errors.Join(err, errMalformed)
	}
	it.Bodies = slices.Clone(it.Bodies)
	for i, b := range it.Bodies {
		if len(b) == 0 {
			it.Bodies[i] = again[i]
		}
	}
	return it, nil
}

// copyBodies gives the bodies of the shown groups as a copy has them; of a report on an
// encounter, of which no whole copy is kept, none.
func copyBodies(l *Leaf, e *watchlist.Entry, r *watchlist.ReportedDocument) ([][]byte, error) {
	var b Bodies
	var err error
	switch {
	case l.Kind == KindEntry && e != nil:
		b, err = EntryBodies(e)
	case l.Kind == KindReport && r != nil:
		b, err = ReportBodies(r)
	}
	return newItem(*l, nil, nil, b).Bodies, err
}

// Open verifies what a recipient hands in of this feed. keys are the online keys that this
// country has and has not revoked; lost is the epoch whose end was lost, now the present one.
// An epoch between them was opened by an earlier restore, of which this one knows nothing. It
// gives the checkpoint and for each bucket its records; those that are elided have an id and a
// hash. What is refused is a *Rejection.
func (h HandIn) Open(id ID, keys []string, lost, now uint64) (Checkpoint, [][]Change, error) {
	c, err := h.OpenCheckpoint(id, keys)
	switch {
	case err != nil:
		return c, nil, err
	case c.Epoch < lost || c.Epoch >= now:
		return c, nil, reject(OldEpoch, "what is handed in is of another epoch")
	}
	out := make([][]Change, len(h.Buckets))
	for i, b := range h.Buckets {
		if out[i], err = b.open(id, c.State); err != nil {
			return c, nil, err
		}
	}
	return c, out, nil
}

// OpenCheckpoint verifies that one of keys has signed the checkpoint for this feed. What is refused is a *Rejection.
func (h HandIn) OpenCheckpoint(id ID, keys []string) (Checkpoint, error) {
	text, _, err := openNote(h.Checkpoint, keys)
	if err != nil {
		return Checkpoint{}, err
	}
	c, err := parseCheckpoint(text)
	if err == nil && c.Feed != id {
		err = reject(WrongFeed, "")
	}
	return c, err
}

func (b HeldBucket) open(id ID, state []byte) ([]Change, error) {
	changes, hashes := make([]Change, 0, len(b.Records)), make([][]byte, 0, len(b.Records))
	for i, r := range b.Records {
		if i > 0 && strings.Compare(b.Records[i-1].ID, r.ID) >= 0 || Bucket(r.ID) != b.Number {
			return nil, reject(Malformed, "order of a bucket")
		}
		c, err := r.Item.open(id)
		if err != nil {
			return nil, err
		}
		if c.Elided {
			c.Leaf.Record = r.ID
		} else if c.Leaf.Record != r.ID || c.Leaf.Type != Put {
			return nil, reject(Malformed, "bucket")
		}
		changes, hashes = append(changes, c), append(hashes, c.Hash)
	}
	if b.Number < 0 || b.Number >= Buckets {
		return nil, reject(Malformed, "bucket")
	}
	return changes, verifyBucketProof(b.Number, BucketHash(hashes), b.Proof, state)
}

// Encode gives the bytes that travel.
func (h HandIn) Encode() ([]byte, error) { return marshal(h) }

// DecodeHandIn reads Encode's bytes.
func DecodeHandIn(b []byte) (h HandIn, err error) {
	if len(b) > MaxHandIn || unmarshal(b, &h) != nil {
		return HandIn{}, reject(Malformed, "what is handed in")
	}
	return h, nil
}

// SealHandIn packs what is handed in for a courier's file. feed, epoch, generation and key are
// those of the feed that the file is of, which goes to the country that has lost something.
func (c *Codec) SealHandIn(h HandIn, feed ID, epoch uint64, generation uint32, key []byte) ([]byte, error) {
	b, err := h.Encode()
	if err != nil {
		return nil, err
	}
	return c.seal(header{kind: boxHeld, epoch: epoch, key: generation}, feed, key, plainBytes{b})
}

// OpenHandIn reads SealHandIn's bytes. wrapped is the content key that the file brings, and
// private the reader's own key.
func (c *Codec) OpenHandIn(b []byte, feed ID, wrapped, private []byte) (HandIn, error) {
	h, _, err := parseHeader(b)
	if err != nil {
		return HandIn{}, err
	}
	key, err := UnwrapKey(private, feed, h.epoch, h.key, wrapped)
	if err != nil {
		return HandIn{}, err
	}
	_, plain, err := c.open(b, boxHeld, feed, ContentKeys{h.key: key})
	if err != nil {
		return HandIn{}, err
	}
	return DecodeHandIn(plain)
}
