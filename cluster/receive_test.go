package cluster_test

import (
	"context"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"testing"

	"vigie/cluster"
	"vigie/cluster/seam"
	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// fetched is how many bytes of chunks a node has got.
func (n *testNode) fetched() uint64 {
	return n.node.Cluster.Transfers().Progress().Bytes
}

// putAll writes entries from to to-1, some at once.
func (n *testNode) putAll(from, to int) {
	n.c.t.Helper()
	var next atomic.Int64
	next.Store(int64(from))
	var wg sync.WaitGroup
	for range 16 {
		wg.Go(func() {
			for i := int(next.Add(1)) - 1; i < to; i = int(next.Add(1)) - 1 {
				if res, err := n.put(i); err != nil || res.Code != command.OK {
					n.c.t.Errorf("put %d: %s, %v", i, res.Code, err)
				}
			}
		})
	}
	wg.Wait()
}

// putEach writes entries from to to-1, each in a log entry of its own, and more than one raft request carries. A request that a leader
// read before it compacted its log may arrive afterwards, and must not be enough for a stopped node to catch up.
func (n *testNode) putEach(from, to int) {
	n.c.t.Helper()
	if carried := n.node.Cluster.BatchSize() + int(n.node.Cluster.Config.TrailingLogs); to-from <= carried {
		n.c.t.Fatalf("one request and the log's tail carry %d entries, so %d are too few", carried, to-from)
	}
	for i := from; i < to; i++ {
		n.mustPut(i)
	}
}

// TestJoinFetchesState: a new node has the state before raft sends it anything, through a
// link that is cut again and again.
func TestJoinFetchesState(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 1, nil)
	c.nodes[0].putAll(0, 400)
	var cuts atomic.Int64
	c.tune = func(cfg *cluster.Config) {
		dial := cfg.Dial
		cfg.Dial = func(ctx context.Context, network, addr string) (net.Conn, error) {
			conn, err := dial(ctx, network, addr)
			if err != nil || cuts.Load() == 5 {
				return conn, err
			}
			return &shortConn{Conn: conn, left: 12 << 10, cuts: &cuts}, nil
		}
	}
	n := c.join(watchlist.NodeNonvoter)
	n.waitEntry(399)
	c.sameState()
	got := n.node.Cluster.CountAppliedEntries()
	if got > 100 || n.fetched() == 0 || n.node.Cluster.CountRestores() != 1 || cuts.Load() != 5 {
		t.Errorf("%d log entries, %d bytes fetched, %d snapshots, %d cuts", got, n.fetched(), n.node.Cluster.CountRestores(), cuts.Load())
	}
	c.eventually("the transfer is cleared away", func() bool {
		_, err := os.Stat(datadir.Layout(n.dir).Transfer())
		return os.IsNotExist(err)
	})
	c.tune = nil
	n.stop()
	n.start()
	n.mustPut(401)
	c.sameState()
}

// shortConn breaks once so many bytes were read.
type shortConn struct {
	net.Conn
	left int
	cuts *atomic.Int64
}

func (c *shortConn) Read(b []byte) (int, error) {
	if c.left <= 0 {
		if c.cuts.Load() < 5 {
			c.cuts.Add(1)
			c.Close()
			return 0, errCut
		}
		return c.Conn.Read(b)
	}
	n, err := c.Conn.Read(b[:min(len(b), c.left)])
	c.left -= n
	return n, err
}

// TestRestartWhileFetching: a node on a slow link that is stopped in the middle goes on where
// it was.
func TestRestartWhileFetching(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	c.nodes[0].putAll(0, 1200)
	whole := c.join(watchlist.NodeNonvoter)
	whole.waitEntry(1199)
	n := c.slot()
	n.obtain(c.token(watchlist.NodeNonvoter))
	var read atomic.Int64
	c.tune = func(cfg *cluster.Config) {
		cfg.Profile = cluster.ProfileRegional
		dial := cfg.Dial
		cfg.Dial = func(ctx context.Context, network, addr string) (net.Conn, error) {
			if read.Load() > bytesBeforeCut {
				return nil, errCut
			}
			conn, err := dial(ctx, network, addr)
			return &countedConn{conn, &read}, err
		}
	}
	n.start()
	c.eventually("the link is cut", func() bool { return read.Load() > bytesBeforeCut })
	n.stop()
	c.tune = func(cfg *cluster.Config) { cfg.Profile = cluster.ProfileRegional }
	n.start()
	c.tune = nil
	n.waitEntry(1199)
	n.mustPut(1200) // it is a member now
	c.sameState()
	if got, all := n.fetched(), whole.fetched(); got == 0 || got+(100<<10) > all {
		t.Errorf("%d bytes of %d after the restart", got, all)
	}
}

// bytesBeforeCut leaves over 100 KiB of whole chunks, although a cut loses the two that are under way, of up to 96 KiB each.
const bytesBeforeCut = 500 << 10

// countedConn breaks all connections of a test once they have read bytesBeforeCut.
type countedConn struct {
	net.Conn
	read *atomic.Int64
}

func (c *countedConn) Read(b []byte) (int, error) {
	if c.read.Load() > bytesBeforeCut {
		c.Close()
		return 0, errCut
	}
	n, err := c.Conn.Read(b)
	c.read.Add(int64(n))
	return n, err
}

// retryAfterElections runs a scenario until it reports that the leader stayed who it had to be. On a busy machine an
// election may come in between, and the scenario then proves nothing.
func retryAfterElections(t *testing.T, scenario func(*testing.T) bool) {
	for range 8 {
		keptLeader := false
		t.Run("attempt", func(t *testing.T) { keptLeader = scenario(t) })
		if keptLeader || t.Failed() {
			return
		}
	}
	t.Fatal("the leader changed in every attempt")
}

// TestLaggingNodeFetchesState: a node that was away for longer than the leader's log
// reaches back fetches the state, and gets the rest from the log.
func TestLaggingNodeFetchesState(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	retryAfterElections(t, tryLaggingNodeFetchesState)
}

func tryLaggingNodeFetchesState(t *testing.T) (keptLeader bool) {
	c := newCluster(t, 1, nil)
	c.nodes[0].putAll(0, 10)
	n := c.join(watchlist.NodeNonvoter)
	n.stop()
	c.nodes[0].putAll(10, 300)
	late := c.join(watchlist.NodeVoter) // its log begins here
	c.waitVoters(2)
	c.nodes[0].stop() // as a former leader it would go on sending for a while
	c.nodes[0].start()
	c.transferTo(late)
	late.putAll(300, 350)
	n.start()
	n.waitEntry(349)
	c.sameState()
	if c.leader() != late {
		return false
	}
	if n.fetched() == 0 {
		t.Error("nothing was fetched")
	}
	c.leader().putAll(350, 400) // it goes on from there
	n.waitEntry(399)
	c.sameState()
	return true
}

// TestLaggingNodeCatchesUpWithIdleLeader: it needs no further write, though the leader's
// snapshot ends behind the last command.
func TestLaggingNodeCatchesUpWithIdleLeader(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	retryAfterElections(t, tryLaggingNodeCatchesUpWithIdleLeader)
}

func tryLaggingNodeCatchesUpWithIdleLeader(t *testing.T) (keptLeader bool) {
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		cfg.SnapshotThreshold, cfg.TrailingLogs = 1<<20, 2
		cfg.Seams.Log = func(l seam.Log) seam.Log { return compactedLog{l} }
	})
	first, others := c.split()
	n, next := others[0], others[1]
	n.stop()
	c.leader().putAll(0, 200)
	c.leader().putEach(200, 300)
	c.transferTo(next)
	next.waitEntry(299)
	if err := next.node.Cluster.Replica.Raft.Barrier(0).Error(); err != nil {
		return false
	}
	for _, m := range []*testNode{first, next} { // a former leader goes on sending for a while, and may lead again
		m.waitEntry(299)
		must(t, m.node.Cluster.Replica.Raft.Snapshot().Error())
	}
	n.start()
	n.waitEntry(299)
	c.sameState()
	if n.fetched() == 0 {
		t.Error("nothing was fetched")
	}
	return true
}

// TestNodesThatFetchedLead: members that got their state from another one can do without that
// one: each of them may be all that is left of the log.
func TestNodesThatFetchedLead(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	retryAfterElections(t, tryNodesThatFetchedLead)
}

func tryNodesThatFetchedLead(t *testing.T) (keptLeader bool) {
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		cfg.SnapshotThreshold, cfg.TrailingLogs = 1<<20, 2
		cfg.Seams.Log = func(l seam.Log) seam.Log { return compactedLog{l} }
	})
	leader, others := c.split()
	for i, n := range others {
		n.stop()
		c.leader().putEach(100*i, 100*i+100)
		if c.leader() != leader {
			return false
		}
		for _, m := range []*testNode{leader, others[1-i]} { // whoever sends to n has no log for it
			m.waitEntry(100*i + 99)
			must(t, m.node.Cluster.Replica.Raft.Snapshot().Error())
		}
		n.start()
		n.waitEntry(100*i + 99)
		if n.fetched() == 0 {
			t.Error("nothing was fetched")
		}
	}
	leader.node.Cluster.StopWithoutHandover()
	leader.stop()
	c.eventually("a node that fetched its state leads", func() bool {
		return others[0].node.Cluster.Leads() || others[1].node.Cluster.Leads()
	})
	c.leader().mustPut(200)
	return true
}
