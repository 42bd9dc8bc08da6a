package cluster_test

import (
	"errors"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestNewerCommandsWait: what needs a later reader than all members had is refused
// before it is sent, and a registry that needs a later one is not opened.
func TestNewerCommandsWait(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader()
	env := command.New("tester", command.EntryPut{Op: command.OpCreate, Entry: testEntry(1)})
	env.MinLevel = command.Level + 1
	if _, err := n.node.Cluster.Propose(ctxFor(t), env); err == nil || errors.Is(err, watchlist.ErrOutcomeUnknown) {
		t.Errorf("%v", err)
	}
	n.mustPut(2)
	c.eventually("this release's commands are not allowed", func() bool { return n.node.Cluster.Status().Level == command.Level })
	if err := n.node.Cluster.CheckLevel(&env); !errors.Is(err, watchlist.ErrUpgrading) {
		t.Errorf("%v", err)
	}
}
