package upstream_test

import (
	"log/slog"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
)

// TestPostWithoutClockBattery: a post that was off for a month, and goes on from the time when it
// stopped, takes its home's list over: withdrawals wait for nobody who sets its clock.
func TestPostWithoutClockBattery(t *testing.T) {
	home, h := served(t)
	e := feedtest.Person("SEN", 1)
	e.Issued, e.ReviewBy, e.ExpiresAt = home.now, home.now+1e9, home.now+1e10
	home.do(command.EntryPut{Op: command.OpReplace, Entry: *e})
	for home.do(command.FeedTick{}).More {
	}
	post := newLone(t)
	post.now = home.now - 30*24*60*60*1000
	_, err := post.Propose(t.Context(), command.New("a", command.HomePut{Home: h}))
	must(t, err)
	log := make(lines, 100)
	_, stop := post.follow(slog.New(slog.NewTextHandler(log, nil)))
	t.Cleanup(stop)
	post.until("the home's list", func(k registry.Received) bool { return k.Entries == 1 && k.VerifiedAt > 0 })
	if k := post.kept(); k.LastQuarantine.Reason != "" {
		t.Errorf("the home was in quarantine: %+v", k.LastQuarantine)
	}
	log.until(t, "post_clock_behind", "behind=720h")
}
