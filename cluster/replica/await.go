package replica

import (
	"context"
	"sync"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/internal/wait"
)

// Await waits for a raft future or the end of ctx. After DrainAwaits it returns transport.ErrClosing.
func (r *Replica) Await(ctx context.Context, f raft.Future) error {
	if !r.pending.enter() {
		return transport.ErrClosing
	}
	done := make(chan error, 1)
	go func() {
		defer r.pending.wg.Done()
		done <- f.Error()
	}()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// pendingFutures counts the futures that Await waits for. Raft never answers what is still queued at its shutdown, so
// the node drains them first; otherwise their goroutines would leak.
type pendingFutures struct {
	mu   sync.Mutex
	shut bool
	wg   sync.WaitGroup
}

// enter counts a future in. It returns false once the node is closing.
func (a *pendingFutures) enter() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.shut {
		a.wg.Add(1)
	}
	return !a.shut
}

// DrainAwaits makes Await refuse new futures, and waits until the pending ones are answered or ctx ends.
func (r *Replica) DrainAwaits(ctx context.Context) {
	r.pending.mu.Lock()
	r.pending.shut = true
	r.pending.mu.Unlock()
	waitFor(ctx, &r.pending.wg)
}

// waitFor waits for wg or the end of ctx.
func waitFor(ctx context.Context, wg *sync.WaitGroup) {
	done := make(chan struct{})
	go func() {
		wg.Wait()
		close(done)
	}()
	wait.Until(ctx, done)
}
