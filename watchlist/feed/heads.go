package feed

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"
	"golang.org/x/mod/sumdb/note"

	"vigie/internal/wrap"
	"vigie/watchlist"
)

// Heads is the log of where all feeds of a country to its partners stand, as the country
// signs it. It is the same for every partner, so that partners can hold what they were shown
// against each other's, although no two of them see the same list.
type Heads struct {
	Origin watchlist.Country
	// Epoch is that of the feeds; the log begins anew with each.
	Epoch uint64
	// Size counts the leaves, Root is their Merkle root.
	Size uint64
	Root []byte
	// Issued is when the last leaf was added, Unix milliseconds.
	Issued int64
}

// HeadsLeaf is one step of the log: a hash for each feed, in the order of their bytes. Its
// encoding is the CBOR array of its fields.
type HeadsLeaf struct {
	_     struct{} `cbor:",toarray"`
	Time  int64
	Heads [][]byte
}

const headsLine = "vigie-feed-heads/1/"

// HeadHash stands for a feed of so many leaves with that root. Who does not know the feed's
// id learns nothing from it.
func HeadHash(id ID, epoch, size uint64, root []byte) ([]byte, error) {
	b, err := marshal([]any{domain + "head", string(id), epoch, size, root})
	sum := sha256.Sum256(b)
	return sum[:], err
}

// Hash is the leaf's hash in the log, RFC 6962.
func (l HeadsLeaf) Hash() ([]byte, error) {
	b, err := marshal(l)
	if err != nil {
		return nil, err
	}
	return rfc6962.DefaultHasher.HashLeaf(b), nil
}

// Text gives the text that is signed, a C2SP tlog-checkpoint with two more lines.
func (h Heads) Text() string {
	return fmt.Sprintf("%s%s\n%d\n%s\nepoch %d\nissued %d\n", headsLine, h.Origin, h.Size, base64.StdEncoding.EncodeToString(h.Root), h.Epoch, h.Issued)
}

// Sign gives the signed note.
func (h Heads) Sign(s note.Signer) ([]byte, error) {
	if again, err := parseHeads(h.Text()); err != nil || again.Text() != h.Text() {
		return nil, errors.New("sign heads: they don't read back")
	}
	b, err := note.Sign(&note.Note{Text: h.Text()}, s)
	return b, wrap.Error(err, "sign heads")
}

func parseHeads(text string) (Heads, error) {
	l := &lines{rest: text}
	c, ok := strings.CutPrefix(l.next(), headsLine)
	h := Heads{Origin: watchlist.Country(c), Size: l.number(l.next()), Root: l.hash(l.next()), Epoch: l.number(l.field("epoch")), Issued: int64(l.number(l.field("issued")))}
	if !ok || !h.Origin.Valid() || l.bad || l.rest != "" || h.Epoch == 0 || h.Size == 0 {
		return Heads{}, reject(Malformed, "heads")
	}
	return h, nil
}

// OpenHeads checks a note of the origin of this feed against the keys in force.
func (r Ratchet) OpenHeads(b []byte) (Heads, error) {
	text, signed, err := openNote(b, r.keyList())
	if err != nil {
		return Heads{}, err
	}
	h, err := parseHeads(text)
	switch {
	case err != nil:
		return h, err
	case h.Origin != r.Feed.Origin():
		return h, reject(WrongFeed, "heads")
	case !r.covered(signed, h.Epoch, 0, h.Issued):
		return h, reject(KeyNotValid, "heads")
	}
	return h, nil
}

// Continues checks that h is the same log as an earlier one; p is Consistency between them.
// The zero Heads is continued by any.
func (h Heads) Continues(last Heads, p [][]byte) error {
	switch {
	case h.Epoch > last.Epoch:
		return nil
	case h.Epoch < last.Epoch:
		return reject(OldEpoch, "heads")
	case h.Size < last.Size:
		return reject(Rollback, "heads")
	case h.Size == last.Size && !bytes.Equal(h.Root, last.Root):
		return reject(SplitView, "two logs of heads are signed")
	case !hashesValid(p) || !consistent(last.Size, h.Size, p, last.Root, h.Root):
		return reject(Inconsistent, "heads")
	}
	return nil
}

// Witness is what an origin answers a partner that asks what it shows to all.
type Witness struct {
	_ struct{} `cbor:",toarray"`
	// Note is the signed Heads; Proof leads there from the size that the partner named.
	Note  []byte
	Proof [][]byte
	// Leaf is the last one of the log, Inclusion proves it.
	Leaf      HeadsLeaf
	Inclusion [][]byte
	// Size and Root are those of the partner's own feed in Leaf. FeedProof is Consistency
	// between them and the leaves that the partner has.
	Size      uint64
	Root      []byte
	FeedProof [][]byte
	// Others are the newest notes that the answerer has of other countries' logs.
	Others [][]byte
}

// Check holds a witness against the feed that was followed, and gives the log. SplitView: the
// country shows this partner another history than it shows to all.
func (w Witness) Check(r Ratchet, last Heads) (Heads, error) {
	h, err := r.OpenHeads(w.Note)
	if err != nil {
		return h, err
	}
	if err := h.Continues(last, w.Proof); err != nil {
		return h, err
	}
	leaf, err := w.Leaf.Hash()
	if err != nil || !hashesValid(w.Inclusion) || proof.VerifyInclusion(rfc6962.DefaultHasher, h.Size-1, h.Size, leaf, w.Inclusion, h.Root) != nil {
		return h, reject(Inconsistent, "the last leaf of the log of heads")
	}
	head, err := HeadHash(r.Feed, h.Epoch, w.Size, w.Root)
	if err != nil || !slices.ContainsFunc(w.Leaf.Heads, func(x []byte) bool { return bytes.Equal(x, head) }) {
		return h, reject(SplitView, "this feed is not among those that the country shows to all")
	}
	if h.Epoch != r.Epoch {
		return h, nil // the leaves of that epoch are still to come
	}
	from, to, fromRoot, toRoot := w.Size, r.Size, w.Root, r.Root
	if from > to {
		from, to, fromRoot, toRoot = to, from, toRoot, fromRoot
	}
	if from == to && !bytes.Equal(fromRoot, toRoot) || !hashesValid(w.FeedProof) || !consistent(from, to, w.FeedProof, fromRoot, toRoot) {
		return h, reject(SplitView, "the country shows to all another history of this feed")
	}
	return h, nil
}

// Inclusion proves that a leaf is the one with this number among the first size leaves.
func Inclusion(n *Tree, index, size uint64) ([][]byte, error) {
	ids, err := proof.Inclusion(index, size)
	if err != nil {
		return nil, fmt.Errorf("tree: %w", err)
	}
	h, err := read(n, ids.IDs)
	if err != nil {
		return nil, err
	}
	return ids.Rehash(h, rfc6962.DefaultHasher.HashChildren)
}

// Encode gives the bytes that travel.
func (w Witness) Encode() ([]byte, error) { return marshal(w) }

// DecodeWitness reads Encode's bytes.
func DecodeWitness(b []byte) (w Witness, err error) {
	if unmarshal(b, &w) != nil {
		return Witness{}, reject(Malformed, "witness")
	}
	return w, nil
}

// Cosigned is who signed a checkpoint beside its origin: keys are the origin's, partner the
// cosigner's certificate, held against its offline keys in force.
func Cosigned(b []byte, keys []string, partner []byte, country watchlist.Country, inForce Country) (Checkpoint, error) {
	cert, err := openCertificate(partner, country, inForce)
	if err != nil {
		return Checkpoint{}, err
	}
	text, _, err := openNote(b, keys)
	if err != nil {
		return Checkpoint{}, err
	}
	theirs := watchlist.Map(cert.Keys, func(k FeedKey) string { return k.Key })
	if _, _, err := openNote(b, theirs); err != nil {
		return Checkpoint{}, reject(BadSignature, "cosignature")
	}
	return parseCheckpoint(text)
}

// WitnessRequest is how a partner asks for a Witness. It brings its own signature under the
// newest checkpoint that it has verified.
type WitnessRequest struct {
	_ struct{} `cbor:",toarray"`
	// Epoch and Size are those of the leaves that the partner has taken over, HeadsEpoch and
	// Heads those of the log that it knows.
	Epoch, Size, HeadsEpoch, Heads uint64
	// Cosigned has both signatures, Certificate is that of the partner's keys; empty where the
	// partner has none yet.
	Cosigned, Certificate []byte
}

// Encode gives the bytes that travel.
func (q WitnessRequest) Encode() ([]byte, error) { return marshal(q) }

// DecodeWitnessRequest reads Encode's bytes.
func DecodeWitnessRequest(b []byte) (q WitnessRequest, err error) {
	if unmarshal(b, &q) != nil {
		return WitnessRequest{}, reject(Malformed, "question for a witness")
	}
	return q, nil
}
