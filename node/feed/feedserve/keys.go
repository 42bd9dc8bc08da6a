package feedserve

import (
	"crypto"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"fmt"
	"math/big"
	"time"

	"golang.org/x/mod/sumdb/note"

	"vigie/cluster/member/pki"
	"vigie/cluster/received"
	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// NewSigner draws an online key of a country.
func NewSigner(c watchlist.Country) (watchlist.FeedSigner, error) {
	return NewSignerFor(c, watchlist.Border{})
}

// NewSignerFor draws an online key whose name vouches for the keys of b, if those replaced others.
func NewSignerFor(c watchlist.Country, b watchlist.Border) (watchlist.FeedSigner, error) {
	name := make([]byte, 4)
	_, _ = rand.Read(name) // never fails
	secret, public, err := note.GenerateKey(rand.Reader, string(c)+"/feed/"+hex.EncodeToString(name)+received.DigestKeys(b.Announcement))
	if err != nil {
		return watchlist.FeedSigner{}, fmt.Errorf("feed key: %w", err)
	}
	return watchlist.FeedSigner{Verifier: public, Secret: secret}, nil
}

// NewBorder draws all keys that a country needs at its border. now is the time of issue.
func NewBorder(c watchlist.Country, now time.Time) (watchlist.Border, error) {
	signer, err := NewSigner(c)
	if err != nil {
		return watchlist.Border{}, err
	}
	b := watchlist.Border{Signers: []watchlist.FeedSigner{signer}}
	if b.Recipient, b.RecipientPublic, err = feed.NewRecipientKey(); err != nil {
		return b, err
	}
	key, err := pki.NewKey()
	if err != nil {
		return b, err
	}
	if b.TLSKey, err = pki.MarshalKey(key); err != nil {
		return b, err
	}
	b.TLSCert, err = SelfSigned(c, key, now)
	return b, err
}

// SelfSigned makes the certificate for a key at a border: the other side looks at nothing
// but the key.
func SelfSigned(c watchlist.Country, key crypto.Signer, now time.Time) ([]byte, error) {
	tmpl := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "Vigie " + string(c)},
		NotBefore: now.Add(-pki.Backdate), NotAfter: now.AddDate(100, 0, 0),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, tmpl, tmpl, key.Public(), key)
	return der, wrap.Error(err, "certificate for partners")
}

// Certificate is the TLS certificate that a country shows to its partners, as a server
// and as a client.
func Certificate(b watchlist.Border) (tls.Certificate, error) {
	key, err := pki.ParseKey(b.TLSKey)
	if err == nil && len(b.Announcement) > 0 {
		b.TLSCert, err = received.EmbedSuccession(b, b.Certificate)
	}
	if err != nil {
		return tls.Certificate{}, err
	}
	leaf, err := x509.ParseCertificate(b.TLSCert)
	if err != nil {
		return tls.Certificate{}, fmt.Errorf("certificate for partners: %w", err)
	}
	return tls.Certificate{Certificate: [][]byte{b.TLSCert}, PrivateKey: key, Leaf: leaf}, nil
}

// Card is what a country tells its partners of itself.
func Card(c watchlist.Country, b watchlist.Border) (watchlist.PartnerCard, error) {
	leaf, err := x509.ParseCertificate(b.TLSCert)
	if err != nil {
		return watchlist.PartnerCard{}, fmt.Errorf("certificate for partners: %w", err)
	}
	return watchlist.PartnerCard{
		Country: c, Name: b.Name, CountryKeys: b.CountryKeys, Threshold: b.Threshold,
		SPKI: pki.SPKI(leaf), Recipient: b.RecipientPublic, Addresses: b.Addresses,
	}, nil
}

// NewFeedID names a new feed from one country to another.
func NewFeedID(from, to watchlist.Country) (feed.ID, error) {
	return newFeedID(from, "partner", string(to))
}

func newFeedID(from watchlist.Country, kind, to string) (feed.ID, error) {
	number := make([]byte, 8)
	if _, err := rand.Read(number); err != nil {
		return "", fmt.Errorf("feed id: %w", err)
	}
	return feed.ID(fmt.Sprintf("%s/%s/%s/%x", from, kind, to, number)), nil
}

// NewKeys draws the secrets of a feed for a generation, for a recipient's public key.
func NewKeys(id feed.ID, epoch uint64, generation uint32, recipient []byte) (command.FeedKeys, error) {
	k := command.FeedKeys{Feed: string(id), Epoch: epoch, Generation: generation, Content: make([]byte, feed.SecretSize), Salts: make([]byte, feed.SecretSize)}
	_, _ = rand.Read(k.Content) // never fails
	_, _ = rand.Read(k.Salts)
	var err error
	k.Wrapped, err = feed.WrapKey(recipient, id, epoch, generation, k.Content)
	return k, err
}
