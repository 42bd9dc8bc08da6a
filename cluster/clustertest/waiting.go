package clustertest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"vigie/internal/wait"
	"vigie/watchlist"
)

// pollUntil calls done at an interval until it reports true. When ctx ends first, the error begins with failure.
func pollUntil(ctx context.Context, every time.Duration, failure string, done func() bool) error {
	tick := time.NewTicker(every)
	defer tick.Stop()
	for !done() {
		if !wait.Until(ctx, tick.C) {
			return fmt.Errorf("%s: %w", failure, ctx.Err())
		}
	}
	return nil
}

// Leader waits until a running node says that it leads and that it is connected
// to a quorum, and gives its number.
func (c *Cluster) Leader(ctx context.Context) (int, error) {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	limit := poll
	for {
		hasTimedOut := false
		for i := range c.nodes {
			if !c.Running(i) {
				continue
			}
			s, err := c.status(ctx, i, limit)
			if err == nil && s.State == "leader" && s.Stamp.Connected {
				return i, nil
			}
			hasTimedOut = hasTimedOut || errors.Is(err, context.DeadlineExceeded)
		}
		// The node that did not answer in time may be the leader on a busy machine.
		if hasTimedOut {
			limit = min(2*limit, patience)
		}
		if !wait.Until(ctx, tick.C) {
			return -1, fmt.Errorf("no leader: %w", ctx.Err())
		}
	}
}

// Converge waits until all running nodes have the same applied index, at least
// atLeast, and gives their stamps by node. It fails when the state hashes
// differ at the same index.
func (c *Cluster) Converge(ctx context.Context, atLeast uint64) (map[int]watchlist.ListStamp, error) {
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		stamps := map[int]watchlist.ListStamp{}
		same := true
		var first watchlist.ListStamp
		for i := range c.nodes {
			if !c.Running(i) {
				continue
			}
			// /v1/cluster has the stamp too, but counts the alerts first, and the index may move on meanwhile.
			var s struct{ Stamp watchlist.ListStamp }
			if err := c.get(ctx, c.nodes[i], "/v1/me", poll, &s); err != nil {
				same = false
				break
			}
			if len(stamps) == 0 {
				first = s.Stamp
			}
			same = same && s.Stamp.AppliedIndex == first.AppliedIndex && s.Stamp.AppliedIndex >= atLeast
			stamps[i] = s.Stamp
		}
		if same && len(stamps) > 0 {
			for i, s := range stamps {
				if s.StateHash != first.StateHash {
					return stamps, fmt.Errorf("%s has another state hash at index %d", c.nodes[i].name, s.AppliedIndex)
				}
			}
			return stamps, nil
		}
		if !wait.Until(ctx, tick.C) {
			return stamps, fmt.Errorf("the nodes did not reach the same index of at least %d: %w", atLeast, ctx.Err())
		}
	}
}

// Repaired waits until nothing that a node has found damaged lies aside in its folder any more.
func (c *Cluster) Repaired(ctx context.Context, i int) error {
	return pollUntil(ctx, 20*time.Millisecond, c.Name(i)+" does not repair itself", func() bool {
		_, err := os.Lstat(filepath.Join(c.Dir(i), "data", "damaged"))
		return os.IsNotExist(err)
	})
}

// waitVoting waits until every node counts for the quorum: a node that joined is
// ready before it votes, and until then the cluster can't lose another one.
func (c *Cluster) waitVoting(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, c.opt.ReadyTimeout)
	defer cancel()
	return pollUntil(ctx, 25*time.Millisecond, fmt.Sprintf("not all of the %d nodes vote", len(c.nodes)), func() bool {
		s, err := c.status(ctx, 0, poll)
		voting := 0
		for _, m := range s.Members {
			if m.Voting {
				voting++
			}
		}
		return err == nil && voting == len(c.nodes)
	})
}
