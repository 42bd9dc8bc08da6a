//go:build e2e

package e2e

import (
	"testing"

	"vigie/cluster/clustertest"
)

// TestE2EMixedCluster replaces the last release on three nodes, one after the other, while clients write and search.
func TestE2EMixedCluster(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3, Binary: findLastRelease(t)})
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
