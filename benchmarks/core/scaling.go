package core

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// memory asks with every picture, two clients at once, and reads what the node
// and its face worker take of the RAM then.
func (b *bench) memory(ctx context.Context, photos []photo, megabytes *float64) error {
	for _, p := range photos {
		if _, err := b.atOnce(ctx, p, b.RateSeconds); err != nil {
			return err
		}
	}
	mb, err := resident(b.cluster.PID(0))
	if errors.Is(err, errors.ErrUnsupported) {
		b.Progress("the memory of the node can't be read on this system")
		return nil
	} else if err != nil {
		return fmt.Errorf("read the memory of the node: %w", err)
	}
	*megabytes = mb
	return nil
}

// scaling asks for portraits as fast as two clients can, with the node held on
// one core and with two.
func (b *bench) scaling(ctx context.Context, p photo) error {
	pid := b.cluster.PID(0)
	if err := pin(pid, 1); errors.Is(err, errors.ErrUnsupported) {
		b.Progress("a process can't be held on one core on this system")
		return nil
	} else if err != nil {
		return fmt.Errorf("hold the node on one core: %w", err)
	}
	one, err := b.atOnce(ctx, p, b.RateSeconds)
	if err != nil {
		return err
	}
	if err := pin(pid, 2); err != nil {
		return fmt.Errorf("give the node two cores: %w", err)
	}
	two, err := b.atOnce(ctx, p, b.RateSeconds)
	if err != nil {
		return err
	}
	b.report.Rates = append(b.report.Rates, Rate{OneCore: one, TwoCores: two, Ratio: two / one})
	return nil
}

// atOnce gives the answers per second that two clients get.
func (b *bench) atOnce(ctx context.Context, p photo, seconds float64) (float64, error) {
	start := time.Now()
	times, _, err := eval.TimeCalls(ctx, 2, time.Duration(seconds*float64(time.Second)), func(_, _ int) error {
		return benchmarks.Call(ctx, b.cluster, 0, "POST", "/v1/match", p.body, nil)
	})
	return float64(len(times)) / time.Since(start).Seconds(), err
}
