package search

import (
	"context"
	"sync/atomic"
	"time"

	"vigie/internal/wait"
)

const (
	// maxYield is how long a stored photo waits for an idle engine, so that a node that is never idle still gets on.
	maxYield = 2 * time.Second
	// yieldStep is how often it looks.
	yieldStep = 10 * time.Millisecond
)

// Traffic counts the photos that somebody is waiting for. The zero value is ready, and safe for concurrent use.
type Traffic struct{ photos atomic.Int64 }

// Enter counts one such photo until leave is called.
func (t *Traffic) Enter() (leave func()) {
	t.photos.Add(1)
	return func() { t.photos.Add(-1) }
}

// yield returns when no such photo is in the engine, after maxYield, or when ctx ends.
func (t *Traffic) yield(ctx context.Context) {
	for end := time.Now().Add(maxYield); t.photos.Load() > 0 && time.Now().Before(end) && wait.Sleep(ctx, yieldStep) == nil; {
	}
}
