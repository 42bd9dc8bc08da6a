package cluster

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"vigie/watchlist"
)

func TestQuantilesOfTheLast(t *testing.T) {
	d := &newTelemetry().commit
	if p50, p99 := d.quantiles(); p50 != 0 || p99 != 0 {
		t.Errorf("of nothing: %v, %v", p50, p99)
	}
	d.took(time.Second)
	if p50, p99 := d.quantiles(); p50 != time.Second || p99 != time.Second {
		t.Errorf("of one: %v, %v", p50, p99)
	}
	for i := range kept {
		d.took(time.Duration(i+1) * time.Millisecond) // the second is forgotten
	}
	if p50, p99 := d.quantiles(); p50 != 128*time.Millisecond || p99 != 254*time.Millisecond {
		t.Errorf("%v, %v", p50, p99)
	}
}

func TestOutcomes(t *testing.T) {
	for _, x := range []struct {
		err  error
		want string
	}{
		{nil, outcomeCommitted},
		{fmt.Errorf("x: %w", watchlist.ErrNoLeader), outcomeNoLeader},
		{fmt.Errorf("%w: %w", watchlist.ErrNoLeader, watchlist.ErrDiskFull), outcomeDisk},
		{watchlist.ErrDiskStuck, outcomeDisk},
		{watchlist.ErrOverloaded, outcomeOverloaded},
		{fmt.Errorf("%w: %w", watchlist.ErrOutcomeUnknown, context.Canceled), outcomeUnknown},
		{errors.New("x"), outcomeOther},
	} {
		tel := newTelemetry()
		tel.proposed(time.Millisecond, x.err)
		for name, n := range tel.proposals {
			if got := n.Load(); (name == x.want) != (got == 1) {
				t.Errorf("%v: %d of %s, want one of %s", x.err, got, name, x.want)
			}
		}
		if p50, _ := tel.commit.quantiles(); (p50 > 0) != (x.err == nil) {
			t.Errorf("%v: timed %v", x.err, p50)
		}
	}
}

// TestTimeWithoutALeader counts gaps, each once, and the one that is on.
func TestTimeWithoutALeader(t *testing.T) {
	tel := newTelemetry()
	zero := tel.since
	at := func(s int) time.Time { return zero.Add(time.Duration(s) * time.Second) }
	type step struct {
		by   watchlist.NodeID
		s    int
		news bool
		gap  time.Duration
	}
	for _, x := range []step{{"", 1, false, 0}, {"a", 2, true, 2 * time.Second}, {"a", 3, false, 0}, {"b", 4, true, 0}, {"", 10, true, 0}, {"b", 11, true, time.Second}, {"", 20, true, 0}} {
		if news, gap := tel.led(x.by, at(x.s)); news != x.news || gap != x.gap {
			t.Errorf("%+v: %v, %v", x, news, gap)
		}
	}
	r := tel.report(at(25))
	if r.LeaderChanges != 3 || r.Leaderless != 8*time.Second || !r.LeaderSince.Equal(at(20)) {
		t.Errorf("%+v", r)
	}
}

// TestListAge: a member that is silent has a list that grows older.
func TestListAge(t *testing.T) {
	p := progressSeen{progressReply: progressReply{AgeMs: 1500}, ok: true}
	if got := listAge(p, time.Minute); got != 1500*time.Millisecond {
		t.Errorf("heard: %v", got)
	}
	p.ok = false
	if got := listAge(p, time.Minute); got != 61500*time.Millisecond {
		t.Errorf("silent: %v", got)
	}
}
