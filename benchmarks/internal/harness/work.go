package harness

import (
	"cmp"
	"context"
	"runtime"
	"sync"
	"time"
)

// Sleep waits for d. It returns the error of ctx if that ends first.
func Sleep(ctx context.Context, d time.Duration) error { return Await(ctx, time.After(d)) }

// Await waits for a timer or a ticker. It returns the error of ctx if that ends first.
func Await(ctx context.Context, c <-chan time.Time) error {
	select {
	case <-c:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// RunOnAllCores calls job for 0 to n-1, and each call must write to its own place only.
// A core stops at its first failure, and the failure with the lowest number is returned.
func RunOnAllCores(n int, job func(i int) error) error {
	workers := runtime.GOMAXPROCS(0)
	errs := make([]error, workers)
	var wg sync.WaitGroup
	for w := range workers {
		wg.Go(func() {
			for i := w * n / workers; i < (w+1)*n/workers; i++ {
				if err := job(i); err != nil {
					errs[w] = err
					return
				}
			}
		})
	}
	wg.Wait()
	return cmp.Or(errs...)
}
