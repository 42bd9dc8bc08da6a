package cluster_test

import (
	"context"
	"iter"
	"net"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster"
	"vigie/cluster/fsm"
	"vigie/internal/testkit"
	"vigie/node"
	"vigie/watchlist"
)

// holdingIndex keeps the state machine from applying entries once it is shut.
type holdingIndex struct {
	applied atomic.Uint64
	held    chan struct{} // gets a value when an entry waits
	open    chan struct{}
}

func (h *holdingIndex) Apply(changes []watchlist.Change, index uint64) error {
	if len(changes) > 0 {
		select {
		case h.held <- struct{}{}:
		default:
		}
		<-h.open
	}
	h.applied.Store(index)
	return nil
}

func (h *holdingIndex) Rebuild(_ iter.Seq2[*watchlist.Entry, error], index uint64) error {
	h.applied.Store(index)
	return nil
}

func (h *holdingIndex) Applied() uint64 { return h.applied.Load() }

// TestLaggingLeaderKeepsNewMembers: a leader that has a member's raft
// configuration in its log, but not yet applied the member's record, must not
// take it for a stranger.
func TestLaggingLeaderKeepsNewMembers(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 2, nil)
	lags := c.slot()
	lags.obtain(c.token(watchlist.NodeVoter))
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	lags.addr = ln.Addr().String()
	h := &holdingIndex{held: make(chan struct{}, 1), open: make(chan struct{})}
	cfg := cluster.Config{DataDir: lags.dir, Listener: ln, ClusterAdvertise: lags.addr, Dial: c.net.dialer(lags.addr), Logger: testLogger()}
	cfg.SetSlack(100) // It leads only once. it is asked to
	if lags.node, err = node.Open(context.Background(), cfg, node.Options{}, []fsm.Index{h}); err != nil {
		t.Fatal(err)
	}
	defer close(h.open) // before the cluster stops
	c.waitVoters(3)
	c.leader().mustPut(1)
	<-h.held // its state machine stands still from here on
	joined := c.join(watchlist.NodeVoter)
	c.waitVoters(4)
	id := raft.ServerID(lags.node.Cluster.ID())
	c.eventually("the lagging node does not lead", func() bool {
		if now := c.leader(); now != lags { // a busy machine may elect another one
			_ = now.node.Cluster.Replica.Raft.LeadershipTransferToServer(id, raft.ServerAddress(id)).Error()
		}
		return lags.node.Cluster.Leads()
	})
	ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
	defer cancel()
	if err := lags.node.Cluster.Members.Reconcile(ctx); err == nil {
		t.Error("the raft configuration was brought in line with records that are not applied yet")
	}
	if !slices.ContainsFunc(lags.node.Cluster.Replica.Servers(), func(s raft.Server) bool {
		return s.ID == raft.ServerID(joined.node.Cluster.ID())
	}) {
		t.Error("the lagging leader removed a member with a record")
	}
}
