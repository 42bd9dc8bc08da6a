package cluster_test

import (
	"net/http"
	"testing"

	"github.com/hashicorp/raft"
)

// TestStateThatCantBeRestored: a whole state that another node has sent, and that this one could
// not make its own, does not keep it from starting again.
func TestStateThatCantBeRestored(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.nodes[0]
	n.mustPut(0)
	r := n.node.Cluster.Replica.Raft
	if err := n.node.Cluster.Transport().InstallLocal(ctxFor(t), &raft.InstallSnapshotRequest{
		RPCHeader:       raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax},
		SnapshotVersion: raft.SnapshotVersionMax, Term: r.CurrentTerm(), LastLogIndex: 1000, LastLogTerm: 1,
		Configuration: raft.EncodeConfiguration(r.GetConfiguration().Configuration()), ConfigurationIndex: 1,
	}, http.NoBody); err == nil {
		t.Fatal("a snapshot of nothing was restored")
	}
	n.stop()
	n.start()
	c.leader()
	n.mustPut(1)
}
