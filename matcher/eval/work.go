package eval

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"vigie/internal/wait"
)

// Sleep waits for d. It returns the error of ctx if that ends first.
func Sleep(ctx context.Context, d time.Duration) error { return Await(ctx, time.After(d)) }

// Await waits for a timer or a ticker. It returns the error of ctx if that ends first.
func Await(ctx context.Context, c <-chan time.Time) error {
	if !wait.Until(ctx, c) {
		return ctx.Err()
	}
	return nil
}

// RunOnAllCores calls job for 0 to n-1, and each call must write to its own place only.
// A core stops at its first failure, and the failure with the lowest number is returned.
func RunOnAllCores(n int, job func(i int) error) error {
	workers := runtime.GOMAXPROCS(0)
	return cmp.Or(RunEach(workers, func(w int) (err error) {
		for i := w * n / workers; i < (w+1)*n/workers && err == nil; i++ {
			err = job(i)
		}
		return err
	})...)
}

// RunEach calls job for 0 to n-1, all at once, and returns the result of each call.
func RunEach(n int, job func(i int) error) []error {
	errs := make([]error, n)
	var wg sync.WaitGroup
	for i := range n {
		wg.Go(func() { errs[i] = job(i) })
	}
	wg.Wait()
	return errs
}

// RunQueue calls job for 0 to n-1, each time on the next free worker. No call begins after one has failed.
func RunQueue(workers, n int, job func(i int) error) error {
	var next atomic.Int64
	return cmp.Or(RunEach(workers, func(int) error {
		for i := next.Add(1) - 1; i < int64(n); i = next.Add(1) - 1 {
			if err := job(int(i)); err != nil {
				next.Store(int64(n))
				return err
			}
		}
		return nil
	})...)
}

// Poll calls check, with a pause between calls, until it reports done or fails, or ctx ends.
func Poll(ctx context.Context, pause time.Duration, check func() (done bool, err error)) error {
	for {
		if done, err := check(); done || err != nil {
			return err
		}
		if err := Sleep(ctx, pause); err != nil {
			return err
		}
	}
}

// ErrConnectionLost ends the client of TimeCalls whose call returns it.
var ErrConnectionLost = errors.New("the connection is lost")

// TimeCalls has each client make one call after the other for a duration; n numbers the calls of all clients.
// It returns the times of the calls that succeeded, the number that failed, and the last failure.
func TimeCalls(
	ctx context.Context, clients int, during time.Duration, call func(client, n int) error,
) (times []time.Duration, failed int, last error) {
	end := time.Now().Add(during)
	each := make([][]time.Duration, clients)
	var next, failures atomic.Int64
	errs := RunEach(clients, func(c int) (last error) {
		for t := time.Now(); t.Before(end) && ctx.Err() == nil && !errors.Is(last, ErrConnectionLost); t = time.Now() {
			if err := call(c, int(next.Add(1))); err != nil {
				failures.Add(1)
				last = err
				continue
			}
			each[c] = append(each[c], time.Since(t))
		}
		return last
	})
	return slices.Concat(each...), int(failures.Load()), cmp.Or(errs...)
}

// RunTool runs a program. Its output becomes part of the error.
func RunTool(args ...string) error {
	if out, err := exec.Command(args[0], args[1:]...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", strings.Join(args, " "), err, strings.TrimSpace(string(out)))
	}
	return nil
}
