package cluster_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"vigie/internal/testkit"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
)

// TestDiskFull fills the disk under a node: it must not crash, it must say so or
// leave the outcome open, reads go on, and writes work again once there is room,
// without a restart.
func TestDiskFull(t *testing.T) {
	t.Parallel()
	c := onSmallDisk(t)
	n := c.nodes[0]
	n.mustPut(1)
	ballast := filepath.Join(c.dir, "ballast")
	testkit.FillDisk(t, ballast)
	var failed error
	for i := 2; !errors.Is(failed, watchlist.ErrDiskFull) && i < 200; i++ {
		_, failed = n.node.Cluster.Blobs.Put(ctxFor(t), photo(byte(i), 500_000))
	}
	if !errors.Is(failed, watchlist.ErrDiskFull) {
		t.Errorf("photo on a full disk: %v, want ErrDiskFull", failed)
	}
	for i := 2; i < 20; i++ {
		_, err := n.node.Audit.Append(ctxFor(t), watchlist.AuditEvent{Kind: watchlist.AuditRead, Outcome: "ok"})
		if err != nil && !errors.Is(err, watchlist.ErrDiskFull) {
			t.Errorf("audit on a full disk: %v", err)
		}
	}
	if _, err := n.node.Cluster.Registry().Entry(testEntry(1).ID); err != nil {
		t.Errorf("read on a full disk: %v", err)
	}
	must(t, os.Remove(ballast))
	c.eventually("no writes after there is room", func() bool {
		_, err := n.put(100)
		return err == nil
	})
	if _, err := n.node.Cluster.Blobs.Put(ctxFor(t), photo(1, 1000)); err != nil {
		t.Errorf("photo after there is room: %v", err)
	}
	if _, err := n.node.Audit.Append(ctxFor(t), watchlist.AuditEvent{Kind: watchlist.AuditRead, Outcome: "ok"}); err != nil {
		t.Errorf("audit after there is room: %v", err)
	}
}

// onSmallDisk starts a cluster of one node on a file system of its own.
func onSmallDisk(t *testing.T) *testCluster {
	t.Helper()
	mnt := testkit.NewDisk(t, "96m", 0)
	c := &testCluster{t: t, dir: mnt, net: newFabric()}
	t.Cleanup(c.stopAll)
	n := c.slot()
	if _, err := offline.Init(ctxFor(t), offline.InitConfig{DataDir: n.dir, Origin: testOrigin}); err != nil {
		t.Fatal(err)
	}
	n.start()
	c.leader()
	return c
}
