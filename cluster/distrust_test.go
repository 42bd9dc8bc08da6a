package cluster_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/internal/testkit"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
)

// TestMembersThatANodeDistrusts: to a node whose clock is most of a year ahead the certificates of
// all others have ended. It says that its clock is to be looked at, and is not recovered: the
// others are there.
func TestMembersThatANodeDistrusts(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	ahead := func() time.Time { return time.Now().Add(300 * 24 * time.Hour) }
	var wrong *testNode
	c := newCluster(t, 3, nil)
	c.tune = func(cfg *cluster.Config) {
		if wrong != nil && cfg.DataDir == wrong.dir {
			// A node believes such a clock only after a reboot, and if it may have been off for so long.
			cfg.Now, cfg.Seams.Uptime, cfg.MaxDowntime = ahead, cluster.ReadUptime, 365*24*time.Hour
			cfg.SetBoot("another boot")
		}
	}
	c.leader().mustPut(1)
	wrong = c.followers()[0]
	wrong.stop()
	cfg := cluster.Config{DataDir: wrong.dir, Dial: c.net.dialer(wrong.addr), Now: ahead}
	if plan, _, err := offline.Recover(ctxFor(t), offline.RecoverConfig{Config: cfg}); !errors.Is(err, offline.ErrQuorumLives) {
		t.Errorf("with a wrong clock: %+v %v", plan, err)
	}
	wrong.start()
	c.eventually("the node does not say what is wrong", func() bool {
		return strings.Contains(wrong.node.Cluster.Status().Quorum.Advice, "this machine's clock")
	})
}

// TestRecoverAfterAnotherAuthority: a node that was off while the cluster's authority was replaced
// is not recovered while the others are there.
func TestRecoverAfterAnotherAuthority(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	away := c.followers()[0]
	id := away.node.Cluster.ID()
	away.stop()
	must(t, c.leader().node.Rotation.RotateAuthority(ctxFor(t), []watchlist.NodeID{id}))
	c.replaced()
	away.refuses("with another authority", offline.ErrQuorumLives)
}
