package datadir

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/internal/durable"
	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Authorities holds the cluster's setup as a node last learned it, with the certificate authorities parsed. The node
// keeps a copy on disk, so it can issue its own certificate before its registry has caught up.
type Authorities struct {
	Setup command.ClusterSetup
	// Current is the authority in force. Next is its successor, and is nil outside of a rotation.
	Current, Next *x509.Certificate
}

// Certificates lists the authorities that are trusted.
func (a *Authorities) Certificates() []*x509.Certificate {
	if a.Next == nil {
		return []*x509.Certificate{a.Current}
	}
	return []*x509.Certificate{a.Current, a.Next}
}

// Matches reports whether setup names the same authorities.
func (a *Authorities) Matches(setup *command.ClusterSetup) bool {
	return bytes.Equal(setup.CACert, a.Setup.CACert) && bytes.Equal(setup.NextCert, a.Setup.NextCert) &&
		bytes.Equal(setup.FormerKey, a.Setup.FormerKey)
}

// Issued reports whether a trusted authority issued cert.
func (a *Authorities) Issued(cert *x509.Certificate) bool {
	return bytes.Equal(a.Issuer(cert).SubjectKeyId, cert.AuthorityKeyId)
}

// Issuer returns the authority that issued cert, or Current if no trusted authority did.
func (a *Authorities) Issuer(cert *x509.Certificate) *x509.Certificate {
	if a.Next != nil && bytes.Equal(a.Next.SubjectKeyId, cert.AuthorityKeyId) {
		return a.Next
	}
	return a.Current
}

// Authorities returns the authorities as the node last learned them. The caller must not change the result.
func (id *Identity) Authorities() *Authorities { return id.known.Load() }

// SetAuthorities adopts the authorities of setup, in memory only.
func (id *Identity) SetAuthorities(setup command.ClusterSetup) error {
	a := &Authorities{Setup: setup}
	var err error
	if a.Current, err = x509.ParseCertificate(setup.CACert); err == nil && len(setup.NextCert) > 0 {
		a.Next, err = x509.ParseCertificate(setup.NextCert)
	}
	if err != nil {
		return fmt.Errorf("reading the authority certificate: %w", err)
	}
	id.known.Store(a)
	return nil
}

// OpenAuthorityKey unseals an authority's key and returns it as PKCS #8.
func (id *Identity) OpenAuthorityKey(sealed []byte) ([]byte, error) {
	der, err := id.ClusterKey.Open(sealed, []byte(CAKeyContext))
	return der, wrap.Error(err, "opening the authority key")
}

// Authority opens the authority in force for signing. Every node can do so, because every node holds the cluster key.
// Membership therefore rests on pinned keys, not on this signature.
func (id *Identity) Authority() (*pki.Authority, error) {
	return id.openAuthority(id.Authorities().Current)
}

// OpenAuthorities opens the authority in force, and its successor during a rotation.
func (id *Identity) OpenAuthorities() (opened []*pki.Authority, _ error) {
	return watchlist.TryMap(id.Authorities().Certificates(), id.openAuthority)
}

// openAuthority opens the current or the next authority for signing.
func (id *Identity) openAuthority(cert *x509.Certificate) (*pki.Authority, error) {
	a := id.Authorities()
	sealed := a.Setup.CAKey
	if a.Next != nil && cert.Equal(a.Next) {
		sealed = a.Setup.NextKey
	}
	der, err := id.OpenAuthorityKey(sealed)
	if err != nil {
		return nil, err
	}
	return pki.ParseAuthority(cert.Raw, der)
}

// Certify has the authority by issue a certificate for key, stores the certificate and then uses both. A time before
// the authority's creation is certainly wrong, and is replaced by the creation time. The caller holds Mu.
func (id *Identity) Certify(dir Layout, key *ecdsa.PrivateKey, by *x509.Certificate, now time.Time) error {
	if made := by.NotBefore.Add(pki.Backdate); now.Before(made) {
		now = made
	} else if now.After(by.NotAfter) {
		return fmt.Errorf("%w: it is past the end of the certificate authority", transport.ErrClock)
	}
	authority, err := id.openAuthority(by)
	if err != nil {
		return err
	}
	cert, err := authority.SignNode(&key.PublicKey, id.Cluster, id.Node, now)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(dir.IdentityFile(certFile), pki.EncodePEM(cert), 0o600); err != nil {
		return err
	}
	id.Key, id.Cert = key, cert
	return nil
}

// SaveTLSKeys writes Key and NextKey. The caller holds Mu.
func (id *Identity) SaveTLSKeys(dir Layout) error {
	sealed, err := id.SealTLSKey(id.Key)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(dir.IdentityFile(KeyFile), sealed, 0o600); err != nil {
		return err
	}
	if id.NextKey == nil {
		if err := os.Remove(dir.IdentityFile(NextKeyFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("removing a key: %w", err)
		}
		return nil
	}
	if sealed, err = id.SealTLSKey(id.NextKey); err != nil {
		return err
	}
	return durable.WriteFile(dir.IdentityFile(NextKeyFile), sealed, 0o600)
}

// SaveSetup stores setup and then adopts its authorities.
func (id *Identity) SaveSetup(dir Layout, setup command.ClusterSetup) error {
	b, err := command.Marshal(setup)
	if err != nil {
		return fmt.Errorf("encoding the cluster setup: %w", err)
	}
	if err := durable.WriteFile(dir.IdentityFile(setupFile), b, 0o600); err != nil {
		return err
	}
	return id.SetAuthorities(setup)
}

// RenewIfDue replaces a certificate that is due (pki.Due) or whose authority is no longer trusted. The key stays the
// same, so the pin stays valid. A node needs no peer for this, even after its certificate has expired.
func (id *Identity) RenewIfDue(dir Layout, now time.Time) error {
	id.Mu.Lock()
	defer id.Mu.Unlock()
	known := id.Authorities()
	by := known.Issuer(id.Cert)
	if !pki.Due(id.Cert, by, now) && (known.Issued(id.Cert) || now.After(by.NotAfter)) {
		return nil
	}
	return id.Certify(dir, id.Key, by, now)
}

// CertificateInForce returns the node's key with a certificate of the authority in force. During a rotation the
// node's usual certificate may be of the next authority. With an error, the usual certificate is returned.
func (id *Identity) CertificateInForce(now func() time.Time) (tls.Certificate, error) {
	id.Mu.RLock()
	defer id.Mu.RUnlock()
	current, usual := id.Authorities().Current, id.tlsCertificate()
	if bytes.Equal(current.SubjectKeyId, id.Cert.AuthorityKeyId) {
		return usual, nil
	}
	authority, err := id.openAuthority(current)
	if err != nil {
		return usual, err
	}
	cert, err := authority.SignNode(&id.Key.PublicKey, id.Cluster, id.Node, now())
	if err != nil {
		return usual, err
	}
	return tls.Certificate{Certificate: [][]byte{cert.Raw, current.Raw}, PrivateKey: id.Key, Leaf: cert}, nil
}
