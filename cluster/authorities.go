package cluster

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

	"vigie/cluster/pki"
	"vigie/internal/durable"
	"vigie/watchlist/command"
)

// authorities is the cluster's setup as a node last heard of it, with the authorities in it.
type authorities struct {
	setup command.ClusterSetup
	// present is in force; next is nil but while it takes the other's place.
	present, next *x509.Certificate
}

// all lists the authorities whose certificates count.
func (a *authorities) all() []*x509.Certificate {
	if a.next == nil {
		return []*x509.Certificate{a.present}
	}
	return []*x509.Certificate{a.present, a.next}
}

// as reports whether a setup has the same authorities.
func (a *authorities) as(setup *command.ClusterSetup) bool {
	return bytes.Equal(setup.CACert, a.setup.CACert) && bytes.Equal(setup.NextCert, a.setup.NextCert) && bytes.Equal(setup.FormerKey, a.setup.FormerKey)
}

// issued reports whether a certificate is of an authority that counts.
func (a *authorities) issued(cert *x509.Certificate) bool {
	return bytes.Equal(a.issuer(cert).SubjectKeyId, cert.AuthorityKeyId)
}

// issuer is the authority of a certificate: the one in force if it is of none that counts.
func (a *authorities) issuer(cert *x509.Certificate) *x509.Certificate {
	if a.next != nil && bytes.Equal(a.next.SubjectKeyId, cert.AuthorityKeyId) {
		return a.next
	}
	return a.present
}

// know takes over what the cluster's authorities are.
func (id *identity) know(setup command.ClusterSetup) error {
	a := &authorities{setup: setup}
	var err error
	if a.present, err = x509.ParseCertificate(setup.CACert); err == nil && len(setup.NextCert) > 0 {
		a.next, err = x509.ParseCertificate(setup.NextCert)
	}
	if err != nil {
		return fmt.Errorf("reading the authority certificate: %w", err)
	}
	id.known.Store(a)
	return nil
}

// openAuthorityKey opens the key of an authority, PKCS #8.
func (id *identity) openAuthorityKey(sealed []byte) ([]byte, error) {
	der, err := id.cluster.Open(sealed, []byte(adCAKey))
	if err != nil {
		return nil, fmt.Errorf("opening the authority key: %w", err)
	}
	return der, nil
}

// authority opens the authority in force. Every node can: it holds the cluster key. What a
// member may do rests on the pinned keys, not on the signature.
func (id *identity) authority() (*pki.Authority, error) {
	return id.openAuthority(id.known.Load().present)
}

// openAuthority opens one of the authorities that are known.
func (id *identity) openAuthority(cert *x509.Certificate) (*pki.Authority, error) {
	a := id.known.Load()
	sealed := a.setup.CAKey
	if a.next != nil && cert.Equal(a.next) {
		sealed = a.setup.NextKey
	}
	der, err := id.openAuthorityKey(sealed)
	if err != nil {
		return nil, err
	}
	return pki.ParseAuthority(cert.Raw, der)
}

// certify gives the node a certificate of an authority, for one of its keys. The file is
// written first. A clock that says less than when the authority was made is late for certain.
func (id *identity) certify(dir layout, key *ecdsa.PrivateKey, by *x509.Certificate, now time.Time) error {
	if made := by.NotBefore.Add(pki.Backdate); now.Before(made) {
		now = made
	} else if now.After(by.NotAfter) {
		return fmt.Errorf("%w: it is past the end of the certificate authority", ErrClock)
	}
	authority, err := id.openAuthority(by)
	if err != nil {
		return err
	}
	cert, err := authority.SignNode(&key.PublicKey, id.Cluster, id.Node, now)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(dir.in(certFile), pki.EncodePEM(cert), 0o600); err != nil {
		return err
	}
	id.key, id.cert = key, cert
	return nil
}

// saveKeys writes the node's TLS keys as they are now.
func (id *identity) saveKeys(dir layout) error {
	sealed, err := id.sealKey(id.key)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(dir.in(keyFile), sealed, 0o600); err != nil {
		return err
	}
	if id.next == nil {
		if err := os.Remove(dir.in(nextKeyFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("removing a key: %w", err)
		}
		return nil
	}
	if sealed, err = id.sealKey(id.next); err != nil {
		return err
	}
	return durable.WriteFile(dir.in(nextKeyFile), sealed, 0o600)
}

// vouched is the node's key with a certificate of the authority in force. While another one
// takes its place, other members may know the node by a certificate of that.
func (n *Node) vouched() tls.Certificate {
	n.idMu.RLock()
	defer n.idMu.RUnlock()
	present := n.id.known.Load().present
	if out := n.id.tlsCertificate(); bytes.Equal(present.SubjectKeyId, out.Leaf.AuthorityKeyId) {
		return out
	}
	authority, err := n.id.openAuthority(present)
	if err == nil {
		var cert *x509.Certificate
		if cert, err = authority.SignNode(&n.id.key.PublicKey, n.id.Cluster, n.id.Node, n.Now()); err == nil {
			return tls.Certificate{Certificate: [][]byte{cert.Raw, present.Raw}, PrivateKey: n.id.key, Leaf: cert}
		}
	}
	n.log.Error("no certificate of the authority in force could be made", "error", err)
	return n.id.tlsCertificate()
}

// keepSetup takes over the cluster's setup, on disk first.
func (n *Node) keepSetup(setup command.ClusterSetup) error {
	b, err := command.Marshal(setup)
	if err != nil {
		return fmt.Errorf("encoding the cluster setup: %w", err)
	}
	if err := durable.WriteFile(n.dir.in(setupFile), b, 0o600); err != nil {
		return err
	}
	return n.id.know(setup)
}
