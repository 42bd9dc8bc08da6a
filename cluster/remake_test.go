package cluster_test

import (
	"bytes"
	"context"
	"errors"
	"os"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/replica/repair"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/internal/testkit"
)

// spoilRecords flips a bit in the sealed value of one entry, wherever the file has it.
func spoilRecords(t *testing.T, n *testNode) {
	t.Helper()
	f, err := os.OpenFile(datadir.Layout(n.dir).Registry(), os.O_RDWR, 0)
	must(t, err)
	defer f.Close()
	b, err := os.ReadFile(f.Name())
	must(t, err)
	key, hits := []byte(testEntry(3).ID), 0
	for at := 0; ; hits++ {
		next := bytes.Index(b[at:], key)
		if next < 0 {
			break
		}
		at += next + len(key)
		if _, err := f.WriteAt([]byte{b[at+40] ^ 1}, int64(at+40)); err != nil {
			t.Fatal(err)
		}
	}
	if hits == 0 {
		t.Fatal("the entry is not in the file")
	}
}

// TestRegistryIsMadeAnew: a node whose registry is damaged has all of it in its snapshot and log.
func TestRegistryIsMadeAnew(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 1, func(cfg *cluster.Config) { cfg.TrailingLogs = 5 })
	n := c.nodes[0]
	n.putAll(0, 20)
	must(t, n.node.Cluster.Replica.Raft.Snapshot().Error())
	n.putAll(20, 30)
	whole := func() {
		t.Helper()
		for i := range 30 { // at once: the snapshot's list is shown to nobody
			if _, err := n.node.Cluster.Registry().Entry(testEntry(i).ID); err != nil {
				t.Fatalf("entry %d: %v", i, err)
			}
		}
		n.waitRepaired()
		if err := n.node.Cluster.Registry().Verify(ctxFor(t)); err != nil {
			t.Error(err)
		}
	}
	n.stop()
	must(t, os.Truncate(datadir.Layout(n.dir).Registry(), 64<<10))
	n.startDamaged()
	whole()

	spoilRecords(t, n) // while it runs
	if err := n.node.Cluster.Scrubber().Scrub(ctxFor(t)); !errors.Is(err, registry.ErrCorrupt) {
		t.Fatalf("the scrub: %v", err)
	}
	select {
	case <-n.node.Cluster.RebuildRequested():
	default:
		t.Fatal("the node does not ask to be opened again")
	}
	n.stop()
	n.start()
	whole()
	n.mustPut(30)
}

// TestRemadeRegistryWaits: without a leader a node can't know how much of its log counts, and must
// not answer from its snapshot.
func TestRemadeRegistryWaits(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	c.leader().putAll(0, 20)
	c.sameState()
	c.stopAll()
	n := c.nodes[0]
	must(t, os.Truncate(datadir.Layout(n.dir).Registry(), 64<<10))
	if err := n.tryStart(); !errors.Is(err, repair.ErrSetAside) {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
	defer cancel()
	if err := n.startWithin(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Fatalf("a start without a leader: %v", err)
	}
	c.nodes[1].start()
	c.nodes[2].start()
	n.start()
	if _, err := n.node.Cluster.Registry().Entry(testEntry(19).ID); err != nil {
		t.Error(err)
	}
}

// TestLogAndRegistryAreRepaired: with both damaged a node gets everything from the others.
func TestLogAndRegistryAreRepaired(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	c.leader().putAll(0, 20)
	c.sameState()
	n := c.followers()[0]
	n.stop()
	damage(t, one(t, n, "raft/*.wal"))
	must(t, os.Truncate(datadir.Layout(n.dir).Registry(), 64<<10))
	if err := n.tryStart(); !errors.Is(err, repair.ErrSetAside) {
		t.Fatal(err)
	}
	n.startDamaged()
	n.waitRepaired()
	n.mustPut(20)
	c.sameState()
}

// TestSnapshotReplacesTheLog: a leader that comes across damage in its log hands over and asks for
// no votes until a snapshot has taken the log's place.
func TestSnapshotReplacesTheLog(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	bad := c.leader()
	bad.putAll(0, 20)
	damage(t, one(t, bad, "raft/*.wal"))
	bad.node.Retention.Compacting.Lock() // holds the mending up
	if err := bad.node.Cluster.Replica.Log.Verify(ctxFor(t)); !errors.Is(err, disk.ErrCorrupt) {
		t.Errorf("reading the log: %v", err)
	}
	c.eventually("the damaged node still leads", func() bool { return !bad.node.Cluster.Leads() })
	if err := bad.node.Cluster.CheckMayVote(); err == nil {
		t.Error("the damaged node would ask for votes")
	}
	c.leader().mustPut(100)
	bad.waitEntry(100)
	bad.node.Retention.Compacting.Unlock()
	bad.waitRepaired()
	c.transferTo(bad).mustPut(101)
	c.sameState()
}
