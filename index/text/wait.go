package text

import (
	"context"
	"errors"
	"time"

	"vigie/watchlist"
)

// WaitWithin is Wait that fails with watchlist.ErrTextBuilding after a timeout.
func (x *Index) WaitWithin(ctx context.Context, index uint64, timeout time.Duration) error {
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := x.Wait(waiting, index)
	if err != nil && waiting.Err() != nil && ctx.Err() == nil {
		return watchlist.ErrTextBuilding
	}
	return err
}

// WaitWhileGrowing repeats WaitWithin for as long as a build reads more entries within each timeout. It calls beforeRepeat each time.
func (x *Index) WaitWhileGrowing(ctx context.Context, index uint64, timeout time.Duration, beforeRepeat func()) error {
	for {
		done := x.Status().Done
		err := x.WaitWithin(ctx, index, timeout)
		if !errors.Is(err, watchlist.ErrTextBuilding) || x.Status().Done <= done {
			return err
		}
		beforeRepeat()
	}
}
