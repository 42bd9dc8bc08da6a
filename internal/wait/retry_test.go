package wait

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestRepeatPausesLongerWhileItFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		failure := errors.New("no link")
		results := []error{nil, failure, failure, failure, nil, failure, failure}
		var pauses []int
		last, warnings := time.Now(), 0
		new(Pace).Repeat(ctx, time.Hour, 5*time.Hour, func() error {
			pauses, last = append(pauses, int(time.Since(last).Hours())), time.Now()
			if len(pauses) == len(results) {
				stop()
			}
			return results[len(pauses)-1]
		}, func(error) { warnings++ })
		if !slices.Equal(pauses, []int{1, 1, 2, 4, 5, 1, 2}) || warnings != 4 {
			t.Errorf("pauses of %v hours, and %d warnings", pauses, warnings)
		}
	})
}
