package feed

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/note"
)

// Over a link a recipient says what it has and reads, and asks for the rest. These parts do that work in a courier's file.

const (
	hashesLine = "vigie-feed-hashes/1\n"
	readerLine = "vigie-feed-reader/1\n"
)

// LeafHashes are the hashes of a feed's last leaves. With them a recipient makes its own proof, whichever file it has read last.
type LeafHashes struct {
	// Frontier is that of the first From leaves, and Hashes are those of all the others.
	From             uint64
	Frontier, Hashes [][]byte
}

// Encode returns the bytes that travel.
func (h LeafHashes) Encode() []byte {
	return slices.Concat([]byte(hashesLine), binary.BigEndian.AppendUint64(nil, h.From), JoinHashes(h.Frontier), JoinHashes(h.Hashes))
}

// ParseLeafHashes reads the bytes of Encode. ok is false for any others. It verifies nothing: wrong hashes give a proof that fails.
func ParseLeafHashes(b []byte) (h LeafHashes, ok bool) {
	b, ok = bytes.CutPrefix(b, []byte(hashesLine))
	if !ok || len(b)%sha256.Size != 8 {
		return h, false
	}
	from := binary.BigEndian.Uint64(b)
	all := slices.AppendSeq(make([][]byte, 0, len(b)/sha256.Size), slices.Chunk(b[8:], sha256.Size))
	subtrees := bits.OnesCount64(from)
	if subtrees > len(all) || from > math.MaxInt64 {
		return h, false
	}
	return LeafHashes{From: from, Frontier: all[:subtrees], Hashes: all[subtrees:]}, true
}

// SkipTo returns hashes that give the same proofs from a size on, and are shorter. It returns h if that does not cover the size.
func (h LeafHashes) SkipTo(size uint64) LeafHashes {
	known, err := ranges().NewRange(0, h.From, slices.Clone(h.Frontier))
	if err != nil || size < h.From || size-h.From > uint64(len(h.Hashes)) {
		return h
	}
	for _, hash := range h.Hashes[:size-h.From] {
		if known.Append(hash, nil) != nil {
			return h
		}
	}
	return LeafHashes{From: size, Frontier: known.Hashes(), Hashes: h.Hashes[size-h.From:]}
}

// Prove returns the proof of consistency from a size to the last leaf. ok is false if the hashes do not cover that size.
func (h LeafHashes) Prove(size uint64) (proof [][]byte, ok bool) {
	tree, err := NewTreeFrom(h.From, h.Frontier)
	if err != nil || size < h.From {
		return nil, false
	}
	for _, hash := range h.Hashes {
		if tree.Append(hash) != nil {
			return nil, false
		}
	}
	proof, err = Consistency(tree, size, tree.Size())
	return proof, err == nil
}

// SignReader signs the note in which the origin of a feed says which version of the bodies it reads itself.
func SignReader(id ID, bodies uint8, signer note.Signer) ([]byte, error) {
	return note.Sign(&note.Note{Text: fmt.Sprintf("%sfeed %s\nbodies %d\n", readerLine, id, bodies)}, signer)
}

// OpenReader returns the version in a note of SignReader. ok is false unless a certified key has signed such a note for this feed.
func (r Ratchet) OpenReader(b []byte) (bodies uint8, ok bool) {
	text, _, err := openNote(b, r.keyList())
	rest, isLevel := strings.CutPrefix(text, readerLine)
	l := &lines{rest: rest}
	id := ID(l.field("feed"))
	version := l.number(l.field("bodies"))
	return uint8(min(version, math.MaxUint8)), err == nil && isLevel && !l.bad && l.rest == "" && id == r.Feed
}

var enclosureBoxes = map[PartType]byte{PartDisclosures: boxDisclosures, PartPhoto: boxPhoto}

// SealEnclosure packs the plain bytes of a PartDisclosures or a PartPhoto.
func (c *Codec) SealEnclosure(t PartType, plain []byte, id ID, epoch uint64, generation uint32, key []byte) ([]byte, error) {
	return c.seal(header{kind: enclosureBoxes[t], epoch: epoch, key: generation}, id, key, plainBytes{plain})
}

// OpenEnclosure is the reverse of SealEnclosure. Only a signed leaf vouches for the plain bytes.
func (c *Codec) OpenEnclosure(t PartType, box []byte, id ID, keys ContentKeys) ([]byte, error) {
	_, plain, err := c.open(box, enclosureBoxes[t], id, keys)
	return plain, err
}

// BucketSet has a bit for each bucket, the lowest bit first. It says which buckets of a file its reader lacks.
type BucketSet []byte

// NewBucketSet returns the set of some buckets.
func NewBucketSet(buckets []int) BucketSet {
	set := make(BucketSet, Buckets/8)
	for _, n := range buckets {
		set[n/8] |= 1 << (n % 8)
	}
	return set
}

// Skips reports whether the box of a PartBucket is surely none of the set. A set that is not whole, such as nil, skips nothing.
func (s BucketSet) Skips(box BoxHead) bool {
	n := box.First % Buckets
	return len(s) == Buckets/8 && s[n/8]&(1<<(n%8)) == 0
}
