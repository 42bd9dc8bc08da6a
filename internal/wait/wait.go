package wait

import (
	"context"
	"time"
)

// Sleep waits for d. It returns the error of ctx if that ends first.
func Sleep(ctx context.Context, d time.Duration) error {
	if !Until(ctx, time.After(d)) {
		return ctx.Err()
	}
	return nil
}

// Until waits for a channel, such as that of a timer. It returns false if ctx ends first.
func Until[T any](ctx context.Context, c <-chan T) bool {
	select {
	case <-c:
		return true
	case <-ctx.Done():
		return false
	}
}

// Wake signals on c without blocking. With a buffer of one, signals that come before the receiver looks count as one.
func Wake(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
