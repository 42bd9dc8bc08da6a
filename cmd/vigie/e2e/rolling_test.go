//go:build e2e

package e2e

import (
	"testing"

	"vigie/cluster/clustertest"
)

// TestE2EUpgradeFromTheRelease replaces the released program on three nodes, one after the other, while clients write
// and search.
func TestE2EUpgradeFromTheRelease(t *testing.T) {
	t.Parallel()
	for _, release := range allReleases {
		t.Run(release, func(t *testing.T) { upgradeUnderLoad(t, startRelease(t, release, clustertest.Options{Nodes: 3})) })
	}
}

// TestE2EMixedCluster is the part of the upgrade tests that CI runs: the last release beside this tree, without the face engine.
func TestE2EMixedCluster(t *testing.T) {
	t.Parallel()
	binary := findLastRelease(t)
	upgradeUnderLoad(t, startNodes(t, clustertest.Options{Nodes: 3, Binary: binary}))
}

func upgradeUnderLoad(t *testing.T, c *clustertest.Cluster) {
	reads := searchAll(t, c)
	got := writeWhile(t, c, func(got *acked) {
		for i := range c.Len() {
			got.waitFor(t, got.count.Load()+30)
			upgradeNode(t, c, i)
		}
		got.waitFor(t, got.count.Load()+30)
	})
	served, failed := reads()
	t.Logf("%d writes acknowledged, %d searches answered, %d by no node", got.count.Load(), served, failed)
	if failed > 0 || served == 0 {
		t.Errorf("%d searches failed, %d were answered", failed, served)
	}
	_, err := c.Converge(t.Context(), uint64(got.last))
	must(t, err)
	for i := range c.Len() {
		checkAcked(t, c, i, got)
	}
}
