package cluster

import (
	"os"
	"strconv"
	"testing"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
)

func TestAgeAtStart(t *testing.T) {
	now := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	ago := func(d time.Duration) int64 { return now.Add(-d).UnixMilli() }
	for name, c := range map[string]struct {
		last int64
		note string
		want time.Duration
	}{
		"note":                     {ago(10 * day), strconv.FormatInt(ago(time.Hour), 10), time.Hour},
		"no note":                  {ago(10 * day), "", 10 * day},
		"damaged note":             {ago(10 * day), "x", 10 * day},
		"note from the future":     {ago(10 * day), strconv.FormatInt(ago(-time.Hour), 10), clock.UnknownAge},
		"clock behind the list":    {ago(-time.Hour), strconv.FormatInt(ago(time.Hour), 10), clock.UnknownAge},
		"no list yet":              {0, "", clock.UnknownAge},
		"note before any calendar": {ago(day), strconv.FormatInt(-1<<62, 10), clock.UnknownAge},
	} {
		dir := datadir.Layout(t.TempDir())
		testkit.Must(t, os.Mkdir(dir.Identity(), 0o700))
		if c.note != "" {
			testkit.Must(t, os.WriteFile(dir.IdentityFile(datadir.CurrentFile), []byte(c.note), 0o600))
		}
		up := time.Minute
		f := newFreshness(dir, func() time.Time { return now }, c.last, func() time.Duration { return up }, func() uint64 { return 0 })
		up += time.Second
		if got := f.age(); got != c.want+time.Second {
			t.Errorf("%s: age %s, want %s", name, got, c.want+time.Second)
		}
		// The next run must not take this one's start for a moment of currency.
		f.save(now)
		if b, _ := os.ReadFile(dir.IdentityFile(datadir.CurrentFile)); string(b) != c.note {
			t.Errorf("%s: the note became %q", name, b)
		}
	}
}

// TestAgeOnceTheClockIsRight: a start by a dead clock leaves no age behind that keeps people
// from signing in.
func TestAgeOnceTheClockIsRight(t *testing.T) {
	right := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	wall, up := time.Unix(0, 0), time.Minute
	f := newFreshness(datadir.Layout(t.TempDir()), func() time.Time { return wall }, right.Add(-time.Hour).UnixMilli(), func() time.Duration { return up }, func() uint64 { return 0 })
	if got := f.age(); got < clock.UnknownAge {
		t.Errorf("age %s by a clock that says 1970", got)
	}
	wall = right
	if got := f.age(); got != time.Hour {
		t.Errorf("age %s once the clock is right, want 1h", got)
	}
	wall, up = right.Add(-30*time.Minute), up+time.Minute
	if got := f.age(); got != time.Hour+time.Minute {
		t.Errorf("age %s after the clock was set back, want 1h1m", got)
	}
}

// TestAgeAfterAPause: the uptime of a virtual machine stands still with it, and its list ages all
// the same.
func TestAgeAfterAPause(t *testing.T) {
	wall, up := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC), time.Hour
	last := wall.UnixMilli()
	f := newFreshness(datadir.Layout(t.TempDir()), func() time.Time { return wall }, last, func() time.Duration { return up }, func() uint64 { return 5 })
	want := func(step string, age time.Duration) {
		t.Helper()
		if got := f.age(); got != age {
			t.Errorf("%s: age %s, want %s", step, got, age)
		}
	}
	f.confirmed(confirmation{index: 5, at: up, offset: f.ahead()})
	wall, up = wall.Add(10*time.Second), up+8*time.Second
	want("a clock that is put right by seconds", 8*time.Second)
	wall = wall.Add(3 * time.Hour)
	want("paused", 3*time.Hour+10*time.Second)
	f.confirmed(confirmation{index: 5, at: up, offset: f.ahead()})
	want("current again", 0)
	asked := confirmation{index: 5, at: up, offset: f.ahead()}
	wall = wall.Add(time.Hour)
	f.confirmed(asked)
	want("paused before the answer came", time.Hour)
	wall = time.Unix(0, 0)
	want("a clock that falls back", 0)
	up += time.Second
	f.confirmed(confirmation{index: 5, at: up, offset: f.ahead()})
	wall = time.UnixMilli(last).Add(time.Hour)
	want("a dead clock that is set right", 0)
}

func TestAgeFollowsConfirmations(t *testing.T) {
	dir := datadir.Layout(t.TempDir())
	testkit.Must(t, os.Mkdir(dir.Identity(), 0o700))
	up, applied := time.Hour, uint64(5)
	f := newFreshness(dir, time.Now, 0, func() time.Duration { return up }, func() uint64 { return applied })
	want := func(step string, age time.Duration) {
		t.Helper()
		if got := f.age(); got != age {
			t.Errorf("%s: age %s, want %s", step, got, age)
		}
	}
	f.confirmed(confirmation{index: 5, at: up - time.Second})
	want("applied already", time.Second)
	up += 10 * time.Second
	f.confirmed(confirmation{index: 7, at: up - time.Second})
	want("not applied yet", 11*time.Second)
	up += time.Second
	f.confirmed(confirmation{index: 9, at: up})
	applied = 7
	want("the first of two applied", 2*time.Second)
	f.confirmed(confirmation{index: 7, at: up - time.Minute})
	want("an old one comes late", 2*time.Second)
	up += 8 * time.Hour // suspended
	want("suspended", 8*time.Hour+2*time.Second)
}

func TestCatchingUp(t *testing.T) {
	var uptime time.Duration
	var applied uint64
	f := newFreshness(datadir.Layout(t.TempDir()), time.Now, 0, func() time.Duration { return uptime }, func() uint64 { return applied })
	want := func(what string, isCatchingUp bool) {
		t.Helper()
		if f.isCatchingUp() != isCatchingUp {
			t.Errorf("%s: catching up is %v", what, !isCatchingUp)
		}
	}
	f.confirmed(confirmation{index: 100})
	want("after a start", true)
	applied = 100
	want("with all applied", false)
	uptime += time.Second
	f.confirmed(confirmation{index: 101, at: uptime})
	want("a moment behind", false)
	uptime += maxUsualLag
	want("long behind", true)
	applied, uptime = 101, uptime+time.Hour
	want("without news since", false)
}

const day = 24 * time.Hour
