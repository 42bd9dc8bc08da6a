package clock

import (
	"testing"
	"time"
)

const oneDay = 24 * time.Hour

// TestTimeOfAnswers: whatever this node's clock says, its time is not before what the cluster
// has stamped, and goes on.
func TestTimeOfAnswers(t *testing.T) {
	base := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	wall, up, stamp := base, time.Hour, base.Add(-time.Minute)
	c := &Steady{
		Wall:      func() time.Time { return wall },
		Uptime:    func() time.Duration { return up },
		LastStamp: func() (int64, error) { return stamp.UnixMilli(), nil },
	}
	for _, step := range []struct {
		name              string
		wall, up, stamped time.Duration // past base, passed, past base
		want              time.Duration
	}{
		{"right", 0, 0, -time.Minute, 0},
		{"dead battery", -56 * 365 * oneDay, time.Hour, -time.Minute, time.Hour - time.Minute},
		{"a newer stamp", -56 * 365 * oneDay, time.Hour, 3 * time.Hour, 3 * time.Hour},
		{"cut off since", -56 * 365 * oneDay, 10 * oneDay, 3 * time.Hour, 10*oneDay + 3*time.Hour},
		{"set right", 10*oneDay + 4*time.Hour, time.Hour, 3 * time.Hour, 10*oneDay + 4*time.Hour},
	} {
		wall, up, stamp = base.Add(step.wall), up+step.up, base.Add(step.stamped)
		if got := c.Now().Sub(base); got != step.want {
			t.Errorf("%s: %s past the beginning, want %s", step.name, got, step.want)
		}
	}
}
