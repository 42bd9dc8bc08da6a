package clustertest

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"vigie/cluster/internal/wait"
)

// Repaired waits until nothing that a node has found damaged lies aside in its folder any more.
func (c *Cluster) Repaired(ctx context.Context, i int) error {
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		if _, err := os.Lstat(filepath.Join(c.Dir(i), "data", "damaged")); os.IsNotExist(err) {
			return nil
		}
		if !wait.Until(ctx, tick.C) {
			return fmt.Errorf("%s does not repair itself: %w", c.Name(i), ctx.Err())
		}
	}
}
