package file

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"vigie/internal/wait"
)

// retryPause is the wait after a write that failed.
const retryPause = time.Minute

// Scheduler counts unwritten changes and starts writes. It is safe for concurrent use.
type Scheduler struct {
	pending    atomic.Int64
	wake, stop chan struct{}
	started    sync.Once
	loop       sync.WaitGroup
}

// NewScheduler returns a Scheduler that has not started.
func NewScheduler() *Scheduler {
	return &Scheduler{wake: make(chan struct{}, 1), stop: make(chan struct{})}
}

// Add counts unwritten changes and wakes the loop.
func (s *Scheduler) Add(changes int) {
	if changes == 0 {
		return
	}
	s.pending.Add(int64(changes))
	wait.Wake(s.wake)
}

// Pending returns the number of unwritten changes.
func (s *Scheduler) Pending() int { return int(s.pending.Load()) }

// Done records that changes were written.
func (s *Scheduler) Done(changes int) { s.pending.Add(-int64(changes)) }

// Start begins the loop, unless it runs already. The loop calls save when a change has waited for maxDelay, or at once
// when enough changes are pending, and leaves a pause between two writes.
func (s *Scheduler) Start(maxDelay, pause time.Duration, enough func() int, save func(context.Context) error) {
	s.started.Do(func() {
		s.loop.Go(func() {
			for s.waitUntilDue(maxDelay, enough) {
				rest := pause
				if save(context.Background()) != nil {
					rest = retryPause
				}
				select {
				case <-s.stop:
					return
				case <-time.After(rest):
				}
				if s.Pending() > 0 {
					s.Add(1)
				}
			}
		})
	})
}

// waitUntilDue returns true when a write is due, and false after Stop.
func (s *Scheduler) waitUntilDue(maxDelay time.Duration, enough func() int) bool {
	var due <-chan time.Time // nil while nothing is unwritten
	for {
		select {
		case <-s.stop:
			return false
		case <-due:
			return true
		case <-s.wake:
			if s.Pending() >= enough() {
				return true
			}
			if due == nil {
				due = time.After(maxDelay)
			}
		}
	}
}

// Stop ends the loop and waits for it. interrupt, which may end a write under way, runs before the wait. Call Stop once.
func (s *Scheduler) Stop(interrupt func()) {
	close(s.stop)
	interrupt()
	s.loop.Wait()
}
