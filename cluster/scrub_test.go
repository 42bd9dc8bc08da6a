package cluster_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/store/blob"
	"vigie/cluster/store/disk"
	"vigie/watchlist"
)

// damage flips bits in the middle of what a file holds.
func damage(t *testing.T, path string) {
	t.Helper()
	b, err := os.ReadFile(path)
	must(t, err)
	at := len(bytes.TrimRight(b, "\x00")) / 2
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	must(t, err)
	defer f.Close()
	// A log has padding and framing between its entries that nothing reads again. 32 bytes always reach into an entry.
	changed := b[at:min(at+32, len(b))]
	for i := range changed {
		changed[i] ^= 8
	}
	if _, err := f.WriteAt(changed, int64(at)); err != nil { // the node may write behind it
		t.Fatal(err)
	}
}

// one gives the only file that fits a pattern in the node's data folder.
func one(t *testing.T, n *testNode, pattern string) string {
	t.Helper()
	list, err := filepath.Glob(filepath.Join(n.dir, pattern))
	if err != nil || len(list) != 1 {
		t.Fatalf("%s: %v, %v", pattern, list, err)
	}
	return list[0]
}

// TestScrubMendsPhotos: a photo that was damaged on the disk is fetched again from
// another node before anybody asks for it.
func TestScrubMendsPhotos(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	n := c.followers()[0]
	// Each node is handed the photo. A copy that is still on its way from the leader would mend the damage before the scrub.
	id := blob.Name(photo(7, 50_000))
	for _, member := range c.nodes {
		must(t, member.node.Cluster.Blobs.Accept(id, photo(7, 50_000)))
	}
	damage(t, one(t, n, "blobs/??/"+string(id)))
	if _, err := n.node.Cluster.Blobs.Local(id); err == nil {
		t.Fatal("the damage is not seen")
	}
	must(t, n.node.Cluster.Scrubber().Scrub(ctxFor(t)))
	if got, err := n.node.Cluster.Blobs.Local(id); err != nil || !bytes.Equal(got, photo(7, 50_000)) {
		t.Errorf("after the scrub: %v", err)
	}
	if s := n.node.Cluster.Disk.Status(); s.State != disk.Healthy {
		t.Errorf("disk %+v", s)
	}
}

// TestScrubReplacesASnapshot: a follower that lags must not get a damaged one.
func TestScrubReplacesASnapshot(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.nodes[0]
	for i := range 5 {
		n.mustPut(i)
	}
	must(t, n.node.Cluster.Replica.Raft.Snapshot().Error())
	must(t, n.node.Cluster.Scrubber().Scrub(ctxFor(t)))
	path := one(t, n, "raft/snapshots/*/state.bin")
	damage(t, path)
	if err := n.node.Cluster.Replica.VerifySnapshot(ctxFor(t)); err == nil {
		t.Fatal("the damage is not seen")
	}
	// By the node's own scrub: one of the test's would wake it, and both would write a snapshot.
	n.node.Cluster.Scrubber().Wake()
	c.eventually("the damaged snapshot is not replaced", func() bool { // though nothing was written since
		_, err := os.Stat(filepath.Dir(path))
		return os.IsNotExist(err)
	})
	must(t, n.node.Cluster.Scrubber().Scrub(ctxFor(t)))
	if err := n.node.Cluster.Replica.VerifySnapshot(ctxFor(t)); err != nil || n.node.Cluster.Disk.Status().State != disk.Healthy {
		t.Errorf("after the scrub: %v, %+v", err, n.node.Cluster.Disk.Status())
	}
	if now := one(t, n, "raft/snapshots/*/state.bin"); now == path {
		t.Error("the damaged snapshot is kept")
	}
}

// TestSnapshotNotes: raft goes by a snapshot's index and term, which have no checksum. With a
// wrong one a node would claim entries that it lacks, and win an election with them. So it goes
// without that snapshot, and gets the others' state when its log does not reach back without it.
func TestSnapshotNotes(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	c.nodes[0].putAll(0, 20)
	n := c.join(watchlist.NodeNonvoter) // its log begins behind the state that it was given
	c.nodes[0].putAll(20, 30)
	n.waitEntry(29)
	spoil := func(how func(whole []byte, at int) []byte) string {
		path := one(t, n, "raft/snapshots/*/meta.json")
		whole, err := os.ReadFile(path)
		if err == nil {
			err = os.WriteFile(path, how(whole, bytes.Index(whole, []byte(`"Index":`))+len(`"Index":`)), 0o600)
		}
		must(t, err)
		return path
	}
	anotherIndex := func(b []byte, at int) []byte { b[at] = '9'; return b }
	for i, how := range []func([]byte, int) []byte{anotherIndex, func(b []byte, at int) []byte { return b[:at] }} {
		n.stop()
		spoil(how)
		n.startDamaged()
		n.waitRepaired()
		c.nodes[0].mustPut(30 + i)
		n.waitEntry(30 + i)
	}
	path := spoil(anotherIndex)
	must(t, n.node.Cluster.Replica.Raft.Snapshot().Error())
	must(t, n.node.Cluster.Scrubber().Scrub(ctxFor(t)))
	if now := one(t, n, "raft/snapshots/*/meta.json"); now == path {
		t.Error("the snapshot with wrong notes is kept")
	}
}
