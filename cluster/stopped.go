package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"vigie/cluster/internal/datadir"
	"vigie/cluster/pki"
	"vigie/cluster/seal"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Paths names the parts of a data folder.
type Paths struct {
	Root, Identity, Keys, Raft, Registry, Blobs, Audit, AuditBefore, Provisional, Referrals, Transfer, Damaged, Lock string
}

// PathsOf names the parts of the data folder dir.
func PathsOf(dir string) Paths {
	l := datadir.Layout(dir)
	return Paths{
		Root: dir, Identity: l.Identity(), Keys: l.Keys(), Raft: l.Raft(), Registry: l.Registry(), Blobs: l.Blobs(), Audit: l.Audit(),
		AuditBefore: l.AuditBefore(), Provisional: l.Provisional(), Transfer: l.Transfer(), Damaged: l.Damaged(), Lock: l.LockFile(),
		Referrals: l.Referrals(),
	}
}

// KeyFiles gives the two key files of a data folder: the ones given, or where they
// lie by default.
func (p Paths) KeyFiles(nodeKeyFile, clusterKeyFile string) (node, cluster string) {
	nodeKeyFile = cmp.Or(nodeKeyFile, filepath.Join(p.Keys, "node.key"))
	clusterKeyFile = cmp.Or(clusterKeyFile, filepath.Join(p.Keys, "cluster.key"))
	return nodeKeyFile, clusterKeyFile
}

// HoldStopped keeps a node from starting on a data folder until release is called,
// without writing to it. The error wraps ErrInUse when a node runs. A folder
// without a lock file is a copy, which nobody can run on without making one: it
// can't be held, and release does nothing.
func HoldStopped(dir string) (release func() error, err error) {
	return datadir.Hold(datadir.Layout(dir))
}

// Identity is who a node is, as its identity folder tells.
type Identity struct {
	Cluster string
	Node    watchlist.NodeID
	Name    string
	Role    watchlist.NodeRole
	// SPKI is the hash of the node's public key, as Member.SPKI.
	SPKI string
	// Setup is what the cluster was set up with.
	Setup command.ClusterSetup
	// CertificateEnds is when the node's certificate ends.
	CertificateEnds time.Time
	// Current is when the node last knew that its list was current, zero for never noted.
	Current time.Time
}

// HasNode reports whether dir holds a node's identity.
func HasNode(dir string) bool {
	_, err := os.Lstat(datadir.Layout(dir).IdentityFile(datadir.NodeFile))
	return err == nil
}

// ReadIdentity reads the identity folder of dir with both keys and checks that its
// parts belong together: certificates, the node's key, the authority's key, the
// member list and the note of when the list was current. The error says which part
// is wrong; it wraps ErrNoIdentity when dir holds no node.
func ReadIdentity(dir string, node, cluster *seal.Key) (Identity, error) {
	l := datadir.Layout(dir)
	rec, err := datadir.LoadNodeRecord(l)
	if err != nil {
		return Identity{}, err
	}
	id := &datadir.Identity{NodeRecord: rec, NodeKey: node, ClusterKey: cluster}
	if err := id.Load(l); err != nil {
		return Identity{}, err
	}
	if _, err := id.Authority(); err != nil {
		return Identity{}, err
	}
	if err := id.Cert.CheckSignatureFrom(id.Authorities().Issuer(id.Cert)); err != nil {
		return Identity{}, fmt.Errorf("the node certificate is not of the cluster's authority: %w", err)
	}
	if id.Setup.ClusterID != id.Cluster {
		return Identity{}, errors.New("the node record and the cluster setup name different clusters")
	}
	b, err := os.ReadFile(l.IdentityFile(datadir.RosterFile))
	if err == nil {
		var list datadir.Roster
		err = command.Unmarshal(b, &list)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Identity{}, fmt.Errorf("the member list is damaged: %w", err)
	}
	out := Identity{
		Cluster: id.Cluster, Node: id.Node, Name: id.Name, Role: id.Role, SPKI: pki.SPKI(id.Cert),
		Setup: id.Setup, CertificateEnds: id.Cert.NotAfter,
	}
	if b, err := os.ReadFile(l.IdentityFile(datadir.CurrentFile)); err == nil {
		if ms, err := strconv.ParseInt(string(b), 10, 64); err == nil {
			out.Current = time.UnixMilli(ms)
		}
	}
	return out, nil
}
