package backup

import (
	"errors"
	"testing"
	"time"

	"vigie/node/config"
	"vigie/watchlist/command"
)

func TestOneBackupEachNight(t *testing.T) {
	last, made := tonight.Add(13*time.Hour), 0
	for now := last; now.Before(tonight.Add(10*day + time.Hour)); now = now.Add(10 * time.Minute) {
		if isDailyDue(last, now) {
			if last, made = now, made+1; now.Hour() != 2 {
				t.Errorf("a backup at %s", now)
			}
		}
	}
	if made != 10 {
		t.Errorf("%d backups in ten nights", made)
	}
	if isDailyDue(tonight, tonight.Add(-2*time.Minute)) {
		t.Error("a leader whose clock is a little behind makes a second backup")
	}
	if !isDailyDue(tonight.Add(900*day), tonight) {
		t.Error("a backup of a wrong date stops all others")
	}
}

func TestPlannerWaitsAndRetries(t *testing.T) {
	var p planner
	state, settings, now := &command.BackupState{}, &config.Settings{}, tonight
	// await returns how long it takes until the planner begins.
	await := func(w work) time.Duration {
		began := now
		for !p.isTime(w, state, settings, now) && now.Sub(began) < day {
			now = now.Add(lookEvery)
		}
		return now.Sub(began)
	}
	if waited := await(work{}); waited != day {
		t.Errorf("an attempt without work, after %s", waited)
	}
	if waited := await(work{isDue: true}); waited != settleTime {
		t.Errorf("the first backup comes after %s", waited)
	}
	for _, minutes := range []time.Duration{1, 2, 4, 8, 16, 32, 60, 60} {
		p.noteOutcome(errors.New("no room"), now)
		if waited := await(work{hasFailed: true}); waited != minutes*time.Minute {
			t.Errorf("tried again after %s, want %d minutes", waited, minutes)
		}
	}
	for what, change := range map[string]func(){"request": func() { state.Asked++ }, "setting": func() { settings = new(*settings) }} {
		p.noteOutcome(errors.New("no room"), now)
		change()
		if waited := await(work{hasFailed: true}); waited != 0 {
			t.Errorf("a new %s waits for %s", what, waited)
		}
	}
}

func TestKeyIsDueToBeTried(t *testing.T) {
	ago := func(days time.Duration) int64 { return tonight.Add(-days * day).UnixMilli() }
	for _, c := range []struct {
		since, opened int64
		isDue         bool
	}{{0, 0, false}, {ago(89), 0, false}, {ago(91), 0, true}, {ago(400), ago(89), false}, {ago(400), ago(91), true}} {
		if IsUnopened(&command.BackupState{KeySince: c.since, Opened: c.opened}, tonight) != c.isDue {
			t.Errorf("%+v", c)
		}
	}
}
