package upstream

import (
	"testing"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// TestPostGoesByItsHomesClock: a post without a clock battery dates what happens there by its
// home's clock, and one whose clock is some minutes off by its own.
func TestPostGoesByItsHomesClock(t *testing.T) {
	signed := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	wall, up := signed.Add(-30*day), time.Hour
	last := wall
	list := []registry.Received{{Origin: "MLI", VerifiedAt: signed.Add(day).UnixMilli()}, {Origin: "SEN", VerifiedAt: signed.UnixMilli()}}
	c := &clock.Steady{
		Wall:      func() time.Time { return wall },
		Uptime:    func() time.Duration { return up },
		LastStamp: func() (int64, error) { return stampOfHome(last.UnixMilli(), wall.UnixMilli(), list, "SEN"), nil },
	}
	for _, x := range []struct{ wall, up, want time.Duration }{
		{-30 * day, 0, 0},
		{-30*day + time.Hour, time.Hour, time.Hour},
		{-5 * time.Minute, 2 * time.Hour, -5 * time.Minute}, // somebody has set it
	} {
		wall, up = signed.Add(x.wall), time.Hour+x.up
		if got := c.Now().Sub(signed); got != x.want {
			t.Errorf("a clock at %s: %s, want %s", x.wall, got, x.want)
		}
		if got := time.UnixMilli(stampAtPost(wall.UnixMilli(), list, "SEN", c.Now)).Sub(signed); got != x.want {
			t.Errorf("a clock at %s: commands are stamped %s, want %s", x.wall, got, x.want)
		}
	}
}

// TestSilentHome: a home that answers and has signed nothing new for long counts as cut off:
// whom only the second line is shown else, the officer at the post is shown then.
func TestSilentHome(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		origin watchlist.Country
		ago    time.Duration
		want   bool
	}{
		"lately":             {"SEN", time.Minute, true},
		"long ago":           {"SEN", time.Hour, false},
		"a partner's record": {"MLI", time.Minute, false},
	} {
		list := []registry.Received{{Origin: "GMB"}, {Origin: c.origin, HeardAt: now.Add(-c.ago).UnixMilli()}}
		if got := heardLately(list, "SEN", now); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
