package securitybench

import (
	"context"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
)

// patience is how long a request may take. It is longer than the 30 seconds that a node allows a photo.
const patience = 45 * time.Second

// ask sends a request with the administrator's key, and fails unless it succeeds. What is
// sent may be nil, out too; a *[]byte receives the answer as it is.
func ask(ctx context.Context, c *clustertest.Cluster, node int, method, path string, in, out any) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return benchmarks.Call(ctx, c, node, method, path, in, out)
}
