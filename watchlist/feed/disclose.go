package feed

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"strconv"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Disclosure is one group of a leaf that was withheld and is shown later, for
// instance on a confirmed hit. Its encoding is the CBOR array of its fields.
type Disclosure struct {
	_    struct{} `cbor:",toarray"`
	Leaf Leaf
	// Group is one group; Salt and Body are what its digest is of.
	Group sharing.Groups
	Salt  []byte
	Body  []byte
	// Others are the digests of the five other groups, in their order.
	Others [][]byte
}

// Verify checks a disclosure against the hash of the leaf that the receiver holds.
func (d Disclosure) Verify(leafHash []byte) error {
	h, err := d.Leaf.Hash()
	n := groupNumber(d.Group)
	if err != nil || n < 0 || d.Leaf.Type != Put || !d.Leaf.Groups.Valid() || len(d.Salt) != SaltSize || len(d.Others) != 5 || !hashesValid(d.Others) {
		return reject(Malformed, "disclosure")
	}
	var digests [6][]byte
	digests[n] = digest(d.Group, d.Salt, d.Body)
	copy(digests[:n], d.Others[:n])
	copy(digests[n+1:], d.Others[n:])
	if !bytes.Equal(h, leafHash) || !bytes.Equal(commitment(d.Leaf.Groups, digests, withheldHash(d.Leaf.Groups, digests)), d.Leaf.Commitment) {
		return reject(BadDigest, "")
	}
	return nil
}

// withheldHash stands for the digests of the groups that are not shown: SHA-256 over
// domain and digests. It is what travels of them; empty when all groups are shown.
func withheldHash(shown sharing.Groups, digests [6][]byte) []byte {
	if shown == sharing.All {
		return []byte{}
	}
	h := sha256.New()
	h.Write([]byte(domain + "withheld"))
	for i, g := range sharing.Each() {
		if !shown.Has(g) {
			h.Write(digests[i])
		}
	}
	return h.Sum(nil)
}

// commitment commits a leaf to all groups: SHA-256 over domain, the set of shown
// groups, their digests in order, and withheldHash. The set tells how many follow.
func commitment(shown sharing.Groups, digests [6][]byte, withheld []byte) []byte {
	h := sha256.New()
	h.Write([]byte(domain + "commitment"))
	h.Write([]byte{byte(shown)})
	for i, g := range sharing.Each() {
		if shown.Has(g) {
			h.Write(digests[i])
		}
	}
	h.Write(withheld)
	return h.Sum(nil)
}

// Disclosures are what an origin has disclosed to a partner, behind its index up to which
// these are all. It travels as CBOR.
type Disclosures struct {
	_    struct{} `cbor:",toarray"`
	UpTo uint64
	List []Disclosure
}

// MaxDisclosures is the most bytes of an encoded Disclosures that belong into one command.
const MaxDisclosures = 60 << 10

// Encode gives the bytes that travel.
func (d Disclosures) Encode() ([]byte, error) { return marshal(d) }

// ParseDisclosures reads what Encode gave. Nothing of it is verified.
func ParseDisclosures(b []byte) (d Disclosures, err error) {
	if len(b) > MaxDisclosures || exact(b, &d) != nil {
		return d, reject(Malformed, "disclosures")
	}
	return d, nil
}

// Disclose opens one withheld group of a leaf that is kept, with its entry as it was
// published.
func (k Kept) Disclose(e *watchlist.Entry, g sharing.Groups) (Disclosure, error) {
	n := groupNumber(g)
	if n < 0 || !k.Live() || k.Leaf.Kind != KindEntry || k.Leaf.Groups.Has(g) || string(e.ID) != k.Leaf.Record || e.Revision != k.Leaf.Revision {
		return Disclosure{}, errors.New("disclose: not a withheld group of this leaf")
	}
	b, err := EntryBodies(k.Extras.limit(e))
	if err != nil {
		return Disclosure{}, err
	}
	d := Disclosure{Leaf: *k.Leaf, Group: g, Body: b[n]}
	var digests [6][]byte
	salts, err := deriveShownSalts(k.Seed, k.Leaf.Groups)
	if err != nil {
		return Disclosure{}, err
	}
	rest := k.Salts
	for i, one := range sharing.Each() {
		salt := salts[i]
		if !k.Leaf.Groups.Has(one) {
			if len(rest) < SaltSize {
				return Disclosure{}, errors.New("disclose: the salts of this leaf are gone")
			}
			salt, rest = rest[:SaltSize], rest[SaltSize:]
		}
		digests[i] = digest(one, salt, b[i])
		if one == g {
			d.Salt = salt
		} else {
			d.Others = append(d.Others, digests[i])
		}
	}
	d.Leaf.Commitment = commitment(k.Leaf.Groups, digests, withheldHash(k.Leaf.Groups, digests))
	if d.Verify(k.Hash) != nil {
		return Disclosure{}, errors.New("disclose: the entry is not the one that was published")
	}
	return d, nil
}

// Entry gives the entry with the disclosed group alone, checked as a copy is. Faces are
// named by place, as in a copy.
func (d Disclosure) Entry() (*watchlist.Entry, error) {
	id, n := watchlist.EntryID(d.Leaf.Record), groupNumber(d.Group)
	e := &watchlist.Entry{ID: id, Revision: d.Leaf.Revision, CreatedAt: d.Leaf.Time, UpdatedAt: d.Leaf.Time, ExpiresAt: d.Leaf.Expires, Status: watchlist.StatusActive}
	if n < 0 || d.Leaf.Kind != KindEntry {
		return nil, reject(Malformed, "disclosure")
	}
	var b Bodies
	b[n] = d.Body
	if err := fill(e, b); err != nil {
		return nil, reject(BadRecord, "disclosure")
	}
	if d.Group != sharing.Photo {
		return e, nil
	}
	var photos []string
	if err := exact(d.Body, &photos); err != nil {
		return nil, reject(BadRecord, "disclosure")
	}
	for i, p := range photos {
		if p != "" {
			e.Faces = append(e.Faces, watchlist.Face{ID: strconv.Itoa(i + 1), Photo: watchlist.BlobID(p)})
		}
	}
	return e, nil
}
