package wait

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestLoopsWakeTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		for _, every := range []time.Duration{idleBeat, time.Second, 15 * time.Second} {
			time.Sleep(170 * time.Millisecond)
			began := time.Now()
			Beat(t.Context(), every)
			if time.Since(start)%idleBeat != 0 || (time.Since(began)-every).Abs() > idleBeat/2 {
				t.Errorf("a pause of %v took %v, and ended at %v", every, time.Since(began), time.Since(start))
			}
		}
	})
}

func TestQuickLoopSleepsUntilStirred(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var pace Pace
		start := time.Now()
		time.AfterFunc(1030*time.Millisecond, pace.Stir)
		var woken []int64
		for len(woken) < 10 && pace.Pause(t.Context(), 250*time.Millisecond) {
			woken = append(woken, time.Since(start).Milliseconds())
		}
		if want := []int64{500, 1000, 1030, 1250, 1500, 1750, 2000, 2250, 3000, 3500}; !slices.Equal(woken, want) {
			t.Errorf("woken at %v ms, want %v", woken, want)
		}
	})
}
