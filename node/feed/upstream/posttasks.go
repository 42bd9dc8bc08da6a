package upstream

import (
	"context"
	"fmt"
	"time"

	"vigie/cluster/replica"
	"vigie/internal/wait"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// taskEvery is how often an edge post's tasks look, in memory, whether they have something to do.
	taskEvery = 250 * time.Millisecond
	// maxTaskPause bounds the pause after a failure. Each try costs the link a connection.
	maxTaskPause = 2 * time.Minute
	// maxBatchBytes is how much of a list goes into one request or command.
	maxBatchBytes = command.MaxEncoded - 4<<10
)

// repeatAtPost runs a task again and again while this node leads an edge post, until ctx ends.
func (s *Service) repeatAtPost(ctx context.Context, name string, task func(context.Context, *watchlist.Home) error) {
	s.Cluster.Disk.Pace().Repeat(ctx, taskEvery, maxTaskPause, func() error {
		h := s.home()
		if h == nil || !s.Cluster.LeadsSettled() {
			return nil
		}
		return wait.Ignore(task(ctx, h), feedserve.ErrReturnDue)
	}, func(err error) {
		s.Log.Warn("an exchange with this post's home failed; it is tried again", "task", name, "error", err)
	})
}

// applyAtPost stores what this post's home has sent, and returns once this node has applied it.
func (s *Service) applyAtPost(ctx context.Context, body command.Body) error {
	r, err := s.Cluster.Propose(ctx, command.New(replica.NodeActor, body))
	if err != nil {
		return err
	}
	if r.Code != command.OK {
		return fmt.Errorf("what the home has sent was refused: %s", r.Code)
	}
	return s.Cluster.WaitIndex(ctx, r.Index)
}

// countFitting returns how many of the first items go into one request or command. That is at least one, if there is one.
func countFitting[T any](items []T) int {
	size := 0
	for i, item := range items {
		encoded, _ := command.Marshal(item) // An item that does not encode fails when it is sent.
		size += len(encoded)
		if size > maxBatchBytes || i == command.MaxItems {
			return max(i, 1)
		}
	}
	return len(items)
}
