package cluster_test

import (
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/member/pki"
	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
)

// TestTLSKeyOnAFullDisk: a key whose file could not be written when it came into use is still
// there after the next one has been begun and the node has crashed.
func TestTLSKeyOnAFullDisk(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader()
	file := n.node.Cluster.Dir.IdentityFile(datadir.KeyFile)
	old, err := os.ReadFile(file)
	must(t, err)
	first := pki.SPKI(n.node.Cluster.Identity.Certificate().Leaf)
	must(t, n.node.Rotation.RotateTLSKey())
	must(t, os.Remove(file))
	if err := os.MkdirAll(filepath.Join(file, "full"), 0o700); err != nil { // no file can take its place
		t.Fatal(err)
	}
	c.eventually("the key is in use", func() bool {
		return !n.node.Rotation.Keys().Renaming && pki.SPKI(n.node.Cluster.Identity.Certificate().Leaf) != first
	})
	must(t, os.RemoveAll(file))
	must(t, os.WriteFile(file, old, 0o600))
	must(t, n.node.Rotation.RotateTLSKey())
	n.node.Cluster.Identity.Mu.Lock() // what is on the disk now is what a crash leaves
	defer n.node.Cluster.Identity.Mu.Unlock()
	if _, err := datadir.LoadIdentity(
		n.node.Cluster.Dir, n.node.Cluster.Config.NodeKeyFile, n.node.Cluster.Config.ClusterKeyFile,
	); err != nil {
		t.Errorf("the node does not start: %v", err)
	}
}
