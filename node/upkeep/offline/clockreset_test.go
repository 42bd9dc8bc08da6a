package offline

import (
	"context"
	"errors"
	"testing"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestResetClockOfALoneNode(t *testing.T) {
	t.Parallel()
	cfg := initNode(t)
	leap := founding.Add(20 * time.Hour)
	setClock(cfg, leap)
	must(t, useStopped(cfg, func(dir datadir.Layout, id *datadir.Identity) error {
		return applyAlone(t.Context(), dir, cfg, id, nil, []command.Envelope{firstMember(id, InitConfig{})})
	}))
	for _, step := range []struct {
		clock time.Time
		today string
		want  error
		after time.Time
	}{
		{founding.AddDate(-20, 0, 0), "2006-03-01", ErrBeforeAuthority, leap},
		{founding, "2026-03-05", clock.ErrOtherDate, leap},
		{founding, "2026-03-01", nil, founding},
	} {
		setClock(cfg, step.clock)
		if _, err := resetClock(t.Context(), cfg, step.today, "a wrong date", nil); !errors.Is(err, step.want) {
			t.Fatalf("%s: %v, want %v", step.today, err, step.want)
		}
		setClock(cfg, founding)
		plan, err := resetClock(t.Context(), cfg, "", "", nil)
		if err != nil || !plan.From.Equal(step.after) {
			t.Fatalf("after %s: %+v, %v", step.today, plan, err)
		}
	}
}

// TestResetClockWithMembersUnlocksTheFolder: the node must be able to start, because only a majority may commit the reset.
func TestResetClockWithMembersUnlocksTheFolder(t *testing.T) {
	t.Parallel()
	cfg := initNode(t, admitLostMember()...)
	_, err := resetClock(t.Context(), cfg, "2026-03-01", "a wrong date", func(context.Context) (*ClockPlan, error) {
		release, err := datadir.Lock(datadir.Layout(cfg.DataDir))
		must(t, err)
		must(t, release())
		return nil, watchlist.ErrNoLeader
	})
	if !errors.Is(err, watchlist.ErrNoLeader) {
		t.Errorf("without a majority: %v", err)
	}
}
