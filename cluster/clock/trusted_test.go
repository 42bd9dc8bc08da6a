package clock

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

// A machine runs, restarts, loses power and gets wrong dates at random. Its time is never further ahead than what it believes of
// its power cuts, a right witness ends every doubt about a right clock, and a wrong clock alone ends none.
func TestTrustedTimeNeverLeaps(t *testing.T) {
	const day = 24 * time.Hour
	spans := []time.Duration{time.Minute, 25 * time.Minute, 5 * time.Hour, 3 * day, 100 * day}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		draw := func() time.Duration { return spans[random.IntN(len(spans))] }
		truth, up, offset, boot := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), time.Hour, time.Duration(0), 0
		downtime, believed := []time.Duration{MaxOffset, day}[seed%2], MaxOffset
		start := func(a Anchor) *Trusted {
			c := &Trusted{Boot: fmt.Sprint(boot), MaxDowntime: downtime, MaxJump: 10_000 * day}
			c.Wall, c.Uptime = func() time.Time { return truth.Add(offset) }, func() time.Duration { return up }
			c.Resume(a)
			return c
		}
		c := start(Anchor{})
		c.Read()
		for step := range 60 {
			switch span := draw(); random.IntN(6) {
			case 0:
				truth, up = truth.Add(span), up+span
			case 1:
				offset = span * []time.Duration{-40, -1, 0, 1, 40}[random.IntN(5)]
			case 2:
				c = start(c.Anchor())
			case 3:
				anchor := c.Anchor()
				truth, up, boot, offset, believed = truth.Add(span), time.Minute, boot+1, draw(), believed+downtime
				c = start(anchor)
			case 4:
				if offset = 0; !c.Support(truth) || c.Read().InDoubt {
					t.Fatalf("seed %d, step %d: a witness did not end the doubt", seed, step)
				}
				believed = MaxOffset
			case 5:
				c.Follow(truth)
			}
			if r := c.Read(); r.Now.Sub(truth) > believed || offset > believed && !r.InDoubt {
				t.Fatalf("seed %d, step %d: %+v at %s", seed, step, r, truth)
			}
		}
	}
}

func TestANightWithoutPowerRaisesNoDoubt(t *testing.T) {
	evening := time.Date(2026, 1, 1, 20, 0, 0, 0, time.UTC)
	for boot, want := range map[string]bool{"the same": true, "an earlier": false} {
		c := &Trusted{Boot: "the same", MaxDowntime: 24 * time.Hour}
		c.Wall, c.Uptime = func() time.Time { return evening.Add(10 * time.Hour) }, func() time.Duration { return time.Minute }
		if c.Resume(Anchor{Time: evening.UnixMilli(), Boot: boot}); c.Read().InDoubt != want {
			t.Errorf("ten hours later, with the anchor of %s boot: %+v", boot, c.Read())
		}
	}
}
