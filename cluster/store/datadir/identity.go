package datadir

import (
	"crypto/ecdsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"vigie/cluster/member/pki"
	"vigie/cluster/store/seal"
	"vigie/internal/durable"
	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ErrNoIdentity means that the data folder holds no node yet.
var ErrNoIdentity = errors.New("this data folder holds no node: run init or join first")

const (
	// Format is the version of the data folder that this release reads and writes.
	Format = 1
	// CAKeyContext is the associated data with which an authority's key is sealed.
	CAKeyContext  = "vigie/ca-key/1"
	tlsKeyContext = "vigie/tls-key/1"
)

// NodeRecord is the content of NodeFile.
type NodeRecord struct {
	Format  int                `json:"format"`
	Cluster string             `json:"cluster"`
	Node    watchlist.NodeID   `json:"node"`
	Name    string             `json:"name"`
	Role    watchlist.NodeRole `json:"role"`
}

// Roster is the member list as of a raft index. It is the content of RosterFile, and members send it to each other.
type Roster struct {
	Index   uint64             `cbor:"1,keyasint"`
	Members []watchlist.Member `cbor:"2,keyasint"`
}

// Identity is the content of the identity folder in memory, together with the two sealing keys.
type Identity struct {
	NodeRecord
	// Setup is the cluster's setup as of the node's start. Its authorities may have been rotated since;
	// Authorities has the latest.
	Setup command.ClusterSetup
	known atomic.Pointer[Authorities]
	// NodeKey seals what only this node reads. ClusterKey seals the log, snapshots and the authority's key.
	NodeKey, ClusterKey *seal.Key
	// AuditBeforeKey opens the audit log that a restore takes over. It is nil outside of a restore.
	AuditBeforeKey *seal.Key

	// Mu guards the fields below once the node runs.
	Mu sync.RWMutex
	// Key is the node's TLS key and Cert its certificate.
	Key  *ecdsa.PrivateKey
	Cert *x509.Certificate
	// NextKey replaces Key once all members know it. It is nil outside of a rotation.
	NextKey *ecdsa.PrivateKey
}

// NewIdentity generates the ids, keys and certificate authority for the first node of a new cluster.
func NewIdentity(name string, origin watchlist.Origin, now time.Time) (*Identity, error) {
	id := &Identity{NodeRecord: NodeRecord{Format: Format, Name: name, Role: watchlist.NodeVoter}}
	id.Cluster, id.Node = uuid.NewString(), watchlist.NodeID(uuid.NewString())
	var err error
	if id.NodeKey, err = seal.NewKey(); err != nil {
		return nil, err
	}
	if id.ClusterKey, err = seal.NewKey(); err != nil {
		return nil, err
	}
	if id.Key, err = pki.NewKey(); err != nil {
		return nil, err
	}
	authority, err := pki.NewAuthority(id.Cluster, now)
	if err != nil {
		return nil, err
	}
	if id.Cert, err = authority.SignNode(&id.Key.PublicKey, id.Cluster, id.Node, now); err != nil {
		return nil, err
	}
	der, err := authority.MarshalKey()
	if err != nil {
		return nil, err
	}
	sealed, err := id.ClusterKey.Seal(der, []byte(CAKeyContext))
	if err != nil {
		return nil, fmt.Errorf("sealing the authority key: %w", err)
	}
	id.Setup = command.ClusterSetup{ClusterID: id.Cluster, Origin: origin, CACert: authority.Certificate().Raw, CAKey: sealed}
	return id, id.SetAuthorities(id.Setup)
}

// keyFiles maps the paths of a new node's key files, which lie outside the identity folder, to the keys.
func (id *Identity) keyFiles(nodeKeyFile, clusterKeyFile string) map[string]*seal.Key {
	out := map[string]*seal.Key{nodeKeyFile: id.NodeKey, clusterKeyFile: id.ClusterKey}
	if id.AuditBeforeKey != nil {
		out[seal.AuditBeforeFile(nodeKeyFile)] = id.AuditBeforeKey
	}
	return out
}

// Certificate returns the node's TLS certificate, chained to its issuer. It is safe for concurrent use.
func (id *Identity) Certificate() tls.Certificate {
	id.Mu.RLock()
	defer id.Mu.RUnlock()
	return id.tlsCertificate()
}

func (id *Identity) tlsCertificate() tls.Certificate {
	chain := [][]byte{id.Cert.Raw, id.Authorities().Issuer(id.Cert).Raw}
	return tls.Certificate{Certificate: chain, PrivateKey: id.Key, Leaf: id.Cert}
}

// SealTLSKey returns a TLS key in the form in which it is stored.
func (id *Identity) SealTLSKey(key *ecdsa.PrivateKey) ([]byte, error) {
	der, err := pki.MarshalKey(key)
	if err != nil {
		return nil, err
	}
	sealed, err := id.NodeKey.Seal(der, []byte(tlsKeyContext))
	return sealed, wrap.Error(err, "sealing the node's TLS key")
}

// save writes the identity folder. The caller saves the sealing keys.
func (id *Identity) save(dir Layout) error {
	if err := os.MkdirAll(dir.Identity(), 0o700); err != nil {
		return fmt.Errorf("making the identity folder: %w", err)
	}
	sealed, err := id.SealTLSKey(id.Key)
	if err != nil {
		return err
	}
	setup, err := command.Marshal(id.Setup)
	if err != nil {
		return fmt.Errorf("encoding the cluster setup: %w", err)
	}
	rec, err := json.MarshalIndent(id.NodeRecord, "", "  ")
	if err != nil {
		return fmt.Errorf("encoding the node record: %w", err)
	}
	for _, f := range []struct {
		name string
		data []byte
	}{{KeyFile, sealed}, {setupFile, setup}, {certFile, pki.EncodePEM(id.Cert)}, {NodeFile, rec}} {
		if err := durable.WriteFile(dir.IdentityFile(f.name), f.data, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// LoadIdentity reads the identity folder and the two sealing keys.
func LoadIdentity(dir Layout, nodeKeyFile, clusterKeyFile string) (*Identity, error) {
	rec, err := LoadNodeRecord(dir)
	if err != nil {
		return nil, err
	}
	id := &Identity{NodeRecord: rec}
	if id.NodeKey, err = seal.Load(nodeKeyFile); err != nil {
		return nil, fmt.Errorf("node key: %w", err)
	}
	if id.ClusterKey, err = seal.Load(clusterKeyFile); err != nil {
		return nil, fmt.Errorf("cluster key: %w", err)
	}
	return id, id.Load(dir)
}

// LoadNodeRecord reads NodeFile. It returns ErrNoIdentity if the file does not exist.
func LoadNodeRecord(dir Layout) (NodeRecord, error) {
	var rec NodeRecord
	b, err := os.ReadFile(dir.IdentityFile(NodeFile))
	if errors.Is(err, fs.ErrNotExist) {
		return rec, ErrNoIdentity
	}
	if err != nil {
		return rec, fmt.Errorf("reading the node record: %w", err)
	}
	if err := json.Unmarshal(b, &rec); err != nil {
		return rec, fmt.Errorf("the node record is damaged: %w", err)
	}
	if rec.Format != Format {
		return rec, fmt.Errorf("the data folder has format %d, this release reads %d", rec.Format, Format)
	}
	return rec, nil
}

// Load reads the cluster's setup, the TLS keys and the certificate. NodeKey must be set.
func (id *Identity) Load(dir Layout) error {
	b, err := os.ReadFile(dir.IdentityFile(setupFile))
	if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	if err := command.Unmarshal(b, &id.Setup); err != nil {
		return fmt.Errorf("the cluster setup is damaged: %w", err)
	}
	if err := id.SetAuthorities(id.Setup); err != nil {
		return err
	}
	return id.loadTLS(dir)
}

// loadKey reads one of the node's TLS keys.
func (id *Identity) loadKey(dir Layout, name string) (*ecdsa.PrivateKey, error) {
	sealed, err := os.ReadFile(dir.IdentityFile(name))
	if err != nil {
		return nil, fmt.Errorf("reading the node's TLS key: %w", err)
	}
	der, err := id.NodeKey.Open(sealed, []byte(tlsKeyContext))
	if err != nil {
		return nil, fmt.Errorf("opening the node's TLS key: %w", err)
	}
	return pki.ParseKey(der)
}

func (id *Identity) loadTLS(dir Layout) error {
	var err error
	if id.Key, err = id.loadKey(dir, KeyFile); err != nil {
		return err
	}
	if id.NextKey, err = id.loadKey(dir, NextKeyFile); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	b, err := os.ReadFile(dir.IdentityFile(certFile))
	if err != nil {
		return fmt.Errorf("reading the node certificate: %w", err)
	}
	block, _ := pem.Decode(b)
	if block == nil {
		return errors.New("the node certificate is not PEM")
	}
	if id.Cert, err = x509.ParseCertificate(block.Bytes); err != nil {
		return fmt.Errorf("reading the node certificate: %w", err)
	}
	// A rotation writes the new certificate before it moves the next key into KeyFile.
	if id.NextKey != nil && id.NextKey.PublicKey.Equal(id.Cert.PublicKey) {
		id.Key, id.NextKey = id.NextKey, nil
	}
	if !id.Key.PublicKey.Equal(id.Cert.PublicKey) {
		return errors.New("the node's TLS key and certificate don't belong together")
	}
	return nil
}
