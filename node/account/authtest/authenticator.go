package authtest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"

	"github.com/fxamacker/cbor/v2"
)

// Authenticator holds one resident credential, on the P-256 curve, and verifies its user.
type Authenticator struct {
	// ID is the credential's id, User the handle that was given with it.
	ID, User []byte
	// Counter is sent with each answer, and rises before; it stays at 0 with Still.
	Counter uint32
	Still   bool
	// Unverified: the user is not verified.
	Unverified bool

	key *ecdsa.PrivateKey
}

// Flags of authenticator data (Web Authentication, §6.1).
const userPresent, userVerified, attested = 0x01, 0x04, 0x40

// NewAuthenticator makes a credential for a user handle. The lengths are those of common devices.
func NewAuthenticator(user []byte) (*Authenticator, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	id := make([]byte, 32)
	_, _ = rand.Read(id) // never fails
	return &Authenticator{ID: id, User: user, key: key}, nil
}

// clientData is what the browser adds.
func clientData(kind, challenge, origin string) ([]byte, error) {
	return json.Marshal(map[string]any{"type": kind, "challenge": challenge, "origin": origin, "crossOrigin": false})
}

func (a *Authenticator) data(domain string, flags byte) []byte {
	if !a.Still {
		a.Counter++
	}
	if !a.Unverified {
		flags |= userVerified
	}
	h := sha256.Sum256([]byte(domain))
	return binary.BigEndian.AppendUint32(append(h[:], flags|userPresent), a.Counter)
}

// Create answers an offer: client data and attestation object, without an attestation.
func (a *Authenticator) Create(challenge, domain, origin string) (client, attestation []byte, err error) {
	if client, err = clientData("webauthn.create", challenge, origin); err != nil {
		return nil, nil, err
	}
	public, err := a.key.PublicKey.Bytes() // 4 ‖ x ‖ y
	if err != nil {
		return nil, nil, err
	}
	mode, err := cbor.CTAP2EncOptions().EncMode()
	if err != nil {
		return nil, nil, err
	}
	cose, err := mode.Marshal(map[int]any{1: 2, 3: -7, -1: 1, -2: public[1:33], -3: public[33:]})
	if err != nil {
		return nil, nil, err
	}
	data := append(a.data(domain, attested), make([]byte, 16)...)
	data = binary.BigEndian.AppendUint16(data, uint16(len(a.ID)))
	data = append(append(data, a.ID...), cose...)
	attestation, err = mode.Marshal(map[string]any{"fmt": "none", "attStmt": map[string]any{}, "authData": data})
	return client, attestation, err
}

// Sign answers a challenge.
func (a *Authenticator) Sign(challenge, domain, origin string) (client, data, signature []byte, err error) {
	if client, err = clientData("webauthn.get", challenge, origin); err != nil {
		return nil, nil, nil, err
	}
	data = a.data(domain, 0)
	hash := sha256.Sum256(client)
	sum := sha256.Sum256(append(append([]byte(nil), data...), hash[:]...))
	signature, err = ecdsa.SignASN1(rand.Reader, a.key, sum[:])
	return client, data, signature, err
}

// Text is how bytes travel in the API: base64url without padding.
func Text(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }
