package received

import (
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"net/url"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// proofScheme is that of the alternative name under which a TLS certificate carries the proof of its key.
const proofScheme = "vigie-keys"

// EmbedSuccession returns the TLS certificate of b with a proof in it.
func EmbedSuccession(b watchlist.Border, proof []byte) ([]byte, error) {
	leaf, key, err := parseIdentity(b)
	if err != nil {
		return nil, err
	}
	leaf.URIs = []*url.URL{{Scheme: proofScheme, Opaque: base64.RawURLEncoding.EncodeToString(proof)}}
	return x509.CreateCertificate(rand.Reader, leaf, leaf, key.Public(), key)
}

// ReadSuccession returns the unverified proof in a TLS certificate, or nil.
func ReadSuccession(leaf *x509.Certificate) []byte {
	for _, u := range leaf.URIs {
		if proof, err := base64.RawURLEncoding.DecodeString(u.Opaque); err == nil && u.Scheme == proofScheme {
			return proof
		}
	}
	return nil
}

func parseIdentity(b watchlist.Border) (*x509.Certificate, *ecdsa.PrivateKey, error) {
	leaf, err := x509.ParseCertificate(b.TLSCert)
	if err != nil {
		return nil, nil, fmt.Errorf("read the TLS certificate: %w", err)
	}
	private, err := x509.ParsePKCS8PrivateKey(b.TLSKey)
	key, isECDSA := private.(*ecdsa.PrivateKey)
	if err != nil || !isECDSA {
		return nil, nil, errors.New("the TLS key is damaged")
	}
	return leaf, key, nil
}

// hashKey names a public key as pki.SPKI does. The state machine imports this package, and must not depend on pki.
func hashKey(info []byte) string { return fmt.Sprintf("%x", sha256.Sum256(info)) }

// endorsement is the word of a home's TLS key for the keys that follow it.
type endorsement struct {
	// By is the SubjectPublicKeyInfo of the key that signs. SPKI and Key are as in watchlist.Home.
	By        []byte `cbor:"1,keyasint"`
	SPKI      string `cbor:"2,keyasint"`
	Key       string `cbor:"3,keyasint"`
	Signature []byte `cbor:"4,keyasint"`
}

func (e *endorsement) hash() []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "vigie-home-keys/1\n%s\n%s\n", e.SPKI, e.Key))
	return sum[:]
}

// EndorseKeys returns the TLS certificate of next with the chain of endorsements that leads edge posts to it.
func EndorseKeys(old, next watchlist.Border) ([]byte, error) {
	oldLeaf, key, err := parseIdentity(old)
	if err != nil {
		return nil, err
	}
	leaf, _, err := parseIdentity(next)
	if err != nil {
		return nil, err
	}
	e := endorsement{By: oldLeaf.RawSubjectPublicKeyInfo, SPKI: hashKey(leaf.RawSubjectPublicKeyInfo), Key: next.CountryKeys[0]}
	if e.Signature, err = ecdsa.SignASN1(rand.Reader, key, e.hash()); err != nil {
		return nil, fmt.Errorf("sign the new keys for edge posts: %w", err)
	}
	proof, err := command.Marshal(appendBounded(readChain(oldLeaf), e))
	if err != nil {
		return nil, err
	}
	return EmbedSuccession(next, proof)
}

func readChain(leaf *x509.Certificate) (chain []endorsement) {
	if command.Unmarshal(ReadSuccession(leaf), &chain) != nil || len(chain) > maxFormer {
		return nil
	}
	return chain
}

// FollowKeyChain reports whether the endorsements in a TLS certificate lead from the pinned key to its own.
func FollowKeyChain(pinned string, leaf *x509.Certificate) (move command.HomeRekey, ok bool) {
	move = command.HomeRekey{IfSPKI: pinned, SPKI: pinned}
	for _, e := range readChain(leaf) {
		if hashKey(e.By) != move.SPKI {
			continue
		}
		public, err := x509.ParsePKIXPublicKey(e.By)
		if key, isECDSA := public.(*ecdsa.PublicKey); err != nil || !isECDSA || !ecdsa.VerifyASN1(key, e.hash(), e.Signature) {
			return move, false
		}
		move.SPKI, move.Key = e.SPKI, e.Key
	}
	return move, move.SPKI != pinned && move.SPKI == hashKey(leaf.RawSubjectPublicKeyInfo)
}
