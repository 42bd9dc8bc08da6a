package upstream

import (
	"testing"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/registry"
)

// TestDeadClockMakesNoListFresh: an edge post that starts by a dead clock battery does not know
// how old its home's list is until it hears of the home; from then on the age grows without a
// link as time passes, whatever the clock says.
func TestDeadClockMakesNoListFresh(t *testing.T) {
	signed := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	wall, up := signed.Add(time.Hour), time.Minute
	start := func() *Service {
		c := &clock.Steady{
			Wall:      func() time.Time { return wall },
			Uptime:    func() time.Duration { return up },
			LastStamp: func() (int64, error) { return signed.UnixMilli(), nil },
		}
		return &Service{Wall: c.Wall, Uptime: c.Uptime, Now: c.Now}
	}
	n := start()
	list := registry.Received{Origin: "SEN", HeardAt: signed.UnixMilli()}
	list.VerifiedAt, list.Due = signed.UnixMilli(), signed.Add(5*time.Minute).UnixMilli()
	want := func(what string, age time.Duration, late bool) {
		t.Helper()
		if got := n.partnerAge(&list); got.AgeMillis != age.Milliseconds() || got.Late != late {
			t.Errorf("%s: %s old, late %v; want %s, %v", what, clock.Millis(got.AgeMillis), got.Late, age, late)
		}
	}
	want("a right clock", time.Hour, true)
	wall, up = time.Unix(0, 0), up+30*day
	want("30 days without a link, the clock set back", 30*day+time.Hour, true)

	up = time.Minute
	n = start()
	want("started by a dead clock", clock.UnknownAge, true)
	up += time.Second
	list.VerifiedAt, list.Due = signed.Add(20*day).UnixMilli(), signed.Add(20*day+5*time.Minute).UnixMilli()
	want("the home signed a new one", time.Second, false)
	up += time.Minute
	list.VerifiedAt += time.Minute.Milliseconds()
	list.Due += time.Minute.Milliseconds()
	want("and the next", time.Second, false)
	up += 30 * day
	want("30 days without a link", 30*day+time.Second, true)
	wall = signed.Add(51 * day)
	want("the clock is right again", 31*day-time.Minute, true)
}

const day = 24 * time.Hour
