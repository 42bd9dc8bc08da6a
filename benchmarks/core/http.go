package core

import (
	"context"
	"fmt"

	"vigie/benchmarks/internal/harness"

	"vigie/watchlist"
)

// leaderURL waits until the cluster has a leader and gives its API.
func (b *bench) leaderURL(ctx context.Context) (string, error) {
	i, err := b.cluster.Leader(ctx)
	if err != nil {
		return "", fmt.Errorf("find the leader: %w", err)
	}
	return b.cluster.URL(i), nil
}

// call sends one JSON request with the administrator's key and decodes the
// answer; any status but 2xx is an error with the body's first bytes.
func (b *bench) call(ctx context.Context, method, url string, in, out any) error {
	return harness.Request{Method: method, URL: url, APIKey: b.cluster.Admin.Key}.Call(ctx, b.cluster.Client(), in, out)
}

// lead is what the benchmark reads of a match answer.
type lead struct {
	Candidates []struct {
		Entry watchlist.EntryID `json:"entry_id"`
		Names []watchlist.Name  `json:"names"`
	} `json:"candidates"`
	OperatingPoint watchlist.OperatingPoint `json:"operating_point"`
	Stamp          watchlist.ListStamp      `json:"stamp"`
	Stages         []watchlist.StageTime    `json:"stages"`
}
