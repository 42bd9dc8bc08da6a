package securitybench

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"vigie/benchmarks/internal/harness"

	"vigie/cluster/clustertest"
)

// patience is how long a client waits for one answer.
const patience = 20 * time.Second

// ask sends a request with the administrator's key, and fails unless it succeeds. What is
// sent may be nil, out too; a *[]byte receives the answer as it is.
func ask(ctx context.Context, c *clustertest.Cluster, node int, method, path string, in, out any) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	req := harness.Request{Method: method, URL: c.URL(node) + path, APIKey: c.Admin.Key}
	if in != nil {
		req.Body = harness.EncodeJSON(in)
	}
	status, b, err := req.Send(ctx, c.Client())
	switch raw, ok := out.(*[]byte); {
	case err != nil:
		return fmt.Errorf("%s: %w", c.Name(node), err)
	case status/100 != 2:
		return &refusal{status, fmt.Sprintf("%s: %s %s: %d %.300s", c.Name(node), method, path, status, b)}
	case ok:
		*raw = b
	case out != nil:
		if err := json.Unmarshal(b, out); err != nil {
			return fmt.Errorf("decode the answer of %s: %w", c.Name(node), err)
		}
	}
	return nil
}

// refusal is an answer without success.
type refusal struct {
	status int
	text   string
}

// Error implements error.
func (r *refusal) Error() string { return r.text }
