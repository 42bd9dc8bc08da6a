package feed

import (
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/frozen"
)

// EdgeName is the TLS server name by which an edge post asks for its home. Partners, who
// ask without it at the same address, are shown another key.
const EdgeName = "edge.vigie"

// invitationHead begins the text of an invitation, maxInvitation is its most bytes.
const (
	invitationHead = "vigie-post1."
	maxInvitation  = 4096
)

// Invitation is what an edge post needs to join: whose list it will follow, where, and by
// which keys it knows it. Its text is a credential until the post has joined.
type Invitation struct {
	Feed ID `cbor:"1,keyasint"`
	// Authority owns the list, beside the country of Feed.
	Authority string   `cbor:"2,keyasint"`
	Addresses []string `cbor:"3,keyasint"`
	// SPKI is the SHA-256 of the home's TLS key, Key the verifier key that certifies the
	// feed's signers.
	SPKI []byte `cbor:"4,keyasint"`
	Key  string `cbor:"5,keyasint"`
	// Seed is that of the Ed25519 key that the post proves to hold, once.
	Seed []byte `cbor:"6,keyasint"`
	// EndsAt is told for display; the home holds its own.
	EndsAt int64 `cbor:"7,keyasint"`
}

// Secret is the key of the invitation, and the SHA-256 of its SubjectPublicKeyInfo.
func (i *Invitation) Secret() (key ed25519.PrivateKey, spki string, err error) {
	key = ed25519.NewKeyFromSeed(i.Seed)
	der, err := x509.MarshalPKIXPublicKey(key.Public())
	if err != nil {
		return nil, "", fmt.Errorf("invitation: %w", err)
	}
	return key, watchlist.Digest(der), nil
}

// Text is the invitation in one word.
func (i *Invitation) Text() (string, error) {
	b, err := marshal(i)
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256(b)
	return invitationHead + base64.RawURLEncoding.EncodeToString(append(b, sum[:4]...)), nil
}

// ParseInvitation reads the text of an invitation. Its errors hold nothing of it.
func ParseInvitation(text string) (Invitation, error) {
	var i Invitation
	body, ok := strings.CutPrefix(frozen.TrimSpace(text), invitationHead)
	raw, err := base64.RawURLEncoding.DecodeString(body)
	if !ok || err != nil || len(text) > maxInvitation || len(raw) < 4 {
		return i, fmt.Errorf("not an invitation, which begins with %s", invitationHead)
	}
	b := raw[:len(raw)-4]
	if sum := sha256.Sum256(b); string(sum[:4]) != string(raw[len(b):]) || unmarshal(b, &i) != nil {
		return i, errors.New("the invitation is cut or damaged")
	}
	if i.Feed.Post() == "" || i.Authority == "" || len(i.Addresses) == 0 || !watchlist.ValidAddresses(i.Addresses) || len(i.SPKI) != sha256.Size || len(i.Seed) != ed25519.SeedSize {
		return i, errors.New("the invitation is incomplete")
	}
	return i, nil
}

// JoinRequest is what an edge post sends under the key of its invitation: the keys that it
// has drawn and goes by from then on. It travels as deterministic CBOR.
type JoinRequest struct {
	SPKI      string `cbor:"1,keyasint"`
	Recipient []byte `cbor:"2,keyasint"`
}
