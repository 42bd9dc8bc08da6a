package feed

import (
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"slices"

	"vigie/watchlist/sharing"
)

// The lengths of secrets, in bytes.
const (
	// SecretSize is the length of a salt secret and of a content key.
	SecretSize = 32
	// SaltSize is the length of a salt and of the seed of salts.
	SaltSize = 16
)

// domain begins every derivation and digest of this format.
const domain = "vigie-feed/1 "

// Salts gives the salts of the leaves of one feed. The secret is replicated state of
// the origin, so all of its nodes derive the same salts; nobody else knows it.
// A Salts is immutable.
type Salts struct {
	feed  ID
	epoch uint64
	// key is what HKDF extracts from the secret.
	key []byte
}

// NewSalts derives salts from a secret of SecretSize random bytes.
func NewSalts(feed ID, epoch uint64, secret []byte) (*Salts, error) {
	if !feed.Valid() {
		return nil, errFeedID
	}
	if len(secret) != SecretSize {
		return nil, fmt.Errorf("a salt secret has %d bytes, not %d", SecretSize, len(secret))
	}
	key, err := hkdf.Extract(sha256.New, secret, nil)
	return &Salts{feed: feed, epoch: epoch, key: key}, err
}

// expandSalt is HKDF-Expand for one salt, which is the start of the first block. Unlike package hkdf it uses mac, which holds the key,
// again: a leaf has up to seven salts, and setting a key up costs more than using it.
func expandSalt(mac hash.Hash, info []byte) []byte {
	mac.Reset()
	block := append(info, 1)
	mac.Write(block)
	return mac.Sum(block[:0])[:SaltSize:SaltSize]
}

// of gives the salts of one leaf by group: those of the shown groups come from seed,
// which travels with the leaf; a withheld group has one of its own, which seed does
// not tell.
func (s *Salts) of(record string, revision uint64, shown sharing.Groups) (seed []byte, salts [6][]byte, err error) {
	mac := hmac.New(sha256.New, s.key)
	// derive is HKDF-SHA-256 over the secret; info is a CBOR array that no other derivation shares.
	derive := func(what string, number sharing.Groups) ([]byte, error) {
		info, err := marshal(&derivation{What: what, Feed: s.feed, Epoch: s.epoch, Record: record, Revision: revision, Number: uint8(number)})
		return expandSalt(mac, info), err
	}
	if seed, err = derive(domain+"seed", shown); err != nil {
		return nil, salts, err
	}
	salts, err = deriveShownSalts(seed, shown)
	for i, g := range sharing.Each() {
		if err == nil && !shown.Has(g) {
			salts[i], err = derive(domain+"salt", g)
		}
	}
	return seed, salts, err
}

// derivation says for what a seed or a salt is derived from the secret.
type derivation struct {
	_        struct{} `cbor:",toarray"`
	What     string
	Feed     ID
	Epoch    uint64
	Record   string
	Revision uint64
	Number   uint8
}

// deriveShownSalts returns the salts of the shown groups, each HKDF-Expand of the leaf's seed.
func deriveShownSalts(seed []byte, shown sharing.Groups) (salts [6][]byte, err error) {
	if len(seed) != SaltSize {
		return salts, errors.New("bad seed")
	}
	mac := hmac.New(sha256.New, seed)
	for i, g := range sharing.Each() {
		if shown.Has(g) {
			info := append(make([]byte, 0, sha256.Size), domain+"group "...)
			salts[i] = expandSalt(mac, append(info, '0'+byte(i)))
		}
	}
	return salts, nil
}

// groupNumber is 0 to 5 in the order of sharing.Each.
func groupNumber(g sharing.Groups) int {
	each := sharing.Each()
	return slices.Index(each[:], g)
}

// digest commits to the body of a group: SHA-256 over domain, group number, salt and
// body. The salt has a fixed length, so no two inputs run together.
func digest(g sharing.Groups, salt, body []byte) []byte {
	h := sha256.New()
	h.Write([]byte(domain + "digest"))
	h.Write([]byte{byte(groupNumber(g))})
	h.Write(salt)
	h.Write(body)
	return h.Sum(nil)
}

// contentKeys splits a content key into the one that makes the synthetic nonce and
// the one that frame keys come from.
func contentKeys(key []byte) (mac, enc []byte, err error) {
	if len(key) != SecretSize {
		return nil, nil, fmt.Errorf("a content key has %d bytes, not %d", SecretSize, len(key))
	}
	if mac, err = hkdf.Expand(sha256.New, key, domain+"siv", 32); err != nil {
		return nil, nil, err
	}
	enc, err = hkdf.Expand(sha256.New, key, domain+"frame", 32)
	return mac, enc, err
}

// synthetic is the HMAC-SHA-256 of header and plain bytes: a name for them that
// nobody without the key can make or test.
func synthetic(mac, header, plain []byte) []byte {
	h := hmac.New(sha256.New, mac)
	h.Write(header)
	h.Write(plain)
	return h.Sum(nil)
}
