package cluster_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/internal/testkit"
)

// TestStartWithoutRoomToRestore: a node that got a whole state, and had no room to make a
// registry of it, starts with the list that it has, and takes the state over once there is room.
func TestStartWithoutRoomToRestore(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := onSmallDisk(t)
	n := c.nodes[0]
	n.putAll(0, 5)
	n.stop()
	path := datadir.Layout(n.dir).Registry()
	former, err := os.ReadFile(path)
	must(t, err)
	n.start()
	c.leader()
	n.putAll(5, 10)
	must(t, n.node.Cluster.Replica.Raft.Snapshot().Error())
	n.stop()
	must(t, os.WriteFile(path, former, 0o600))
	must(t, os.Remove(filepath.Join(n.dir, "reserve")))
	ballast := filepath.Join(c.dir, "ballast")
	testkit.FillDisk(t, ballast)
	n.start()
	n.waitEntry(4)
	must(t, os.Remove(ballast))
	n.waitEntry(9)
	c.leader()
	c.eventually("the node notices the room", func() bool { return n.node.Cluster.Disk.Status().State != disk.Full })
	n.mustPut(10)
}

// TestCertificateIsDueOnAFullDisk: a node that can't renew its certificate starts all the same.
func TestCertificateIsDueOnAFullDisk(t *testing.T) {
	t.Parallel()
	c := onSmallDisk(t)
	n := c.nodes[0]
	n.mustPut(0)
	n.stop()
	must(t, os.Remove(filepath.Join(n.dir, "reserve")))
	testkit.FillDisk(t, filepath.Join(c.dir, "ballast"))
	c.tune = func(cfg *cluster.Config) { cfg.Now = func() time.Time { return time.Now().Add(150 * 24 * time.Hour) } }
	n.start()
	n.waitEntry(0)
}
