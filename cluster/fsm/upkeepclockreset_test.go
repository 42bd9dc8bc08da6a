package fsm_test

import (
	"errors"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestClockResetTakesFutureStampsBack(t *testing.T) {
	const day = 24 * 3600 * 1000
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.EndingsLevel})
	right := o.now
	o.now += 20 * day
	o.want(command.OK, command.SessionPut{Session: watchlist.Session{TokenHash: "h", User: "o1", ExpiresAt: o.now + day}})
	hit := o.verdict(1, "o1", watchlist.VerdictPossible).Adjudication
	o.setStatus(t, watchlist.StatusSuspended)
	o.want(command.Conflict, command.ClockReset{To: right})

	o.now = right
	o.want(command.OK, command.ClockReset{To: right})
	if now, err := o.reg.Clock(); err != nil || now != right {
		t.Errorf("the time is %d, want %d: %v", now, right, err)
	}
	if e, err := o.reg.Entry(entryID(1)); err != nil || e.UpdatedAt != right || e.CreatedAt >= right {
		t.Errorf("the entry is %+v: %v", e, err)
	}
	if _, err := o.reg.Session("h"); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("a session of the false future goes on: %v", err)
	}
	o.now += watchlist.KeepOpen + day
	o.do(command.FeedTick{})
	if _, err := o.reg.Adjudication(hit); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("a record of the false future outlasts its term: %v", err)
	}
	if err := o.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}
