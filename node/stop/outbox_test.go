package stop

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"vigie/watchlist"
)

// TestHomePatience: what a post's home does not take costs the link less and less, and goes out at
// once when the link comes back.
func TestHomePatience(t *testing.T) {
	wait, sum, tries := interval, time.Duration(0), 0
	for ; sum < 24*time.Hour; tries++ {
		wait = homeBackoff(wait, false, errors.New("the partner's node answers 503"))
		sum += wait
	}
	if tries > 24*60+10 {
		t.Errorf("%d tries in a day", tries)
	}
	if wait = homeBackoff(wait, false, fmt.Errorf("no link: %w", watchlist.ErrNoLeader)); wait != interval {
		t.Errorf("without a link it waits %s", wait)
	}
	if wait = homeBackoff(wait, true, watchlist.ErrNoLeader); wait != time.Minute {
		t.Errorf("a removed post waits %s", wait)
	}
}

// TestLogTellsOfVerdictsAlone: a discreet alert that waits at a post leaves no line there.
func TestLogTellsOfVerdictsAlone(t *testing.T) {
	alert := watchlist.Finding{Encounter: watchlist.Encounter{Discreet: true}}
	if n := countVerdicts([]watchlist.Finding{alert, alert}); n != 0 {
		t.Errorf("%d lines for discreet alerts", n)
	}
	if n := countVerdicts([]watchlist.Finding{alert, {Step: &watchlist.VerdictStep{}}}); n != 1 {
		t.Errorf("%d verdicts of 1", n)
	}
}
