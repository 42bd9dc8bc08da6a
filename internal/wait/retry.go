package wait

import (
	"context"
	"errors"
	"time"

	"github.com/cenkalti/backoff/v5"
)

// Doubling returns pauses that double from first up to longest.
func Doubling(first, longest time.Duration) backoff.BackOff {
	return &backoff.ExponentialBackOff{InitialInterval: first, Multiplier: 2, MaxInterval: longest}
}

// Retry calls try, with doubling pauses, until it succeeds or ctx ends. An error of backoff.Permanent ends the tries too.
func Retry(ctx context.Context, first, longest time.Duration, try func() error) error {
	operation := func() (struct{}, error) { return struct{}{}, try() }
	_, err := backoff.Retry(ctx, operation, backoff.WithBackOff(Doubling(first, longest)), backoff.WithMaxElapsedTime(0))
	return err
}

// Repeat runs a task after each Pause, until ctx ends. After a failure it calls warn, and doubles the pause up to longest.
func (p *Pace) Repeat(ctx context.Context, every, longest time.Duration, task func() error, warn func(error)) {
	for p.Pause(ctx, every) {
		_ = Retry(ctx, min(2*every, longest), longest, func() error { // It fails only once ctx has ended.
			err := task()
			if err != nil && ctx.Err() == nil {
				warn(err)
			}
			return err
		})
	}
}

// Ignore returns nil if err is the expected error, and otherwise err.
func Ignore(err, expected error) error {
	if errors.Is(err, expected) {
		return nil
	}
	return err
}
