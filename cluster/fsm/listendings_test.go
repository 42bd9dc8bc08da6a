package fsm_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

func (o one) setStatus(t *testing.T, status watchlist.Status) {
	t.Helper()
	e, err := o.reg.Entry(entryID(1))
	must(t, err)
	e.Status = status
	o.want(command.OK, command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: e.Revision})
}

// TestEndedEntryMakesNoHit also shows that the log of an earlier release is applied as it was.
func TestEndedEntryMakesNoHit(t *testing.T) {
	for level, want := range map[uint16]watchlist.Verdict{
		command.ReferralsLevel: watchlist.VerdictConfirmed, command.EndingsLevel: watchlist.VerdictInconclusive,
	} {
		o := newPost(t)
		o.want(command.OK, command.LevelPut{Version: level})
		o.verdict(1, "o1", watchlist.VerdictConfirmed)
		o.setStatus(t, watchlist.StatusSuspended)
		if r := o.verdict(1, "s1", watchlist.VerdictConfirmed); r.Status != want {
			t.Errorf("level %d: %+v", level, r)
		}
	}
}

// TestReleaseStandsUntilTheRecordIsReopened: an entry that is in force again does not by itself order a second arrest.
func TestReleaseStandsUntilTheRecordIsReopened(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.EndingsLevel})
	o.verdict(1, "o1", watchlist.VerdictConfirmed)
	id := o.verdict(1, "s1", watchlist.VerdictConfirmed).Adjudication
	recheck := command.Recheck{Records: []watchlist.AdjudicationID{id}}
	measure := func(m watchlist.Measure, want command.Code) {
		t.Helper()
		if r := o.node.apply(o.addAs("s1", "", nil, command.FollowUpAdd{Adjudication: id, Measure: m}))[0]; r.Code != want {
			t.Errorf("%s: %+v, want %s", m, r, want)
		}
	}
	o.want(command.OK, recheck)
	measure(watchlist.MeasureArrested, command.OK)
	o.setStatus(t, watchlist.StatusSuspended)
	measure(watchlist.MeasureHandedOver, command.BadTransition)
	o.want(command.OK, recheck)
	o.setStatus(t, watchlist.StatusActive)
	measure(watchlist.MeasureHandedOver, command.BadTransition)
	measure(watchlist.MeasureReleased, command.OK)
	if r := o.verdict(1, "o1", watchlist.VerdictPossible); r.Reason != "suspended" {
		t.Errorf("an officer reopens: %+v", r)
	}
	if r := o.verdict(1, "s2", watchlist.VerdictPossible); r.Reason != "" || r.Status != watchlist.VerdictPossible {
		t.Errorf("the second line reopens: %+v", r)
	}
	if r := o.verdict(1, "s2", watchlist.VerdictConfirmed); !r.Awaits {
		t.Errorf("it takes two again: %+v", r)
	}
}

func TestMistakenHitIsCorrectedAfterTheEntryEnded(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.EndingsLevel})
	o.verdict(1, "o1", watchlist.VerdictConfirmed)
	o.verdict(1, "s1", watchlist.VerdictConfirmed)
	o.setStatus(t, watchlist.StatusSuspended)
	if r := o.verdict(1, "o1", watchlist.VerdictNotSamePerson); r.Status != watchlist.VerdictConfirmed {
		t.Errorf("by an officer: %+v", r)
	}
	if r := o.verdict(1, "s2", watchlist.VerdictNotSamePerson); r.Status != watchlist.VerdictNotSamePerson {
		t.Errorf("by the second line: %+v", r)
	}
}

func TestUpgradeAnnouncesNoHitAgain(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.EndingsLevel})
	o.verdict(1, "o1", watchlist.VerdictConfirmed)
	hit := o.verdict(1, "s1", watchlist.VerdictConfirmed)
	o.want(command.OK, command.LevelPut{Version: command.LifecycleLevel})
	o.want(command.OK, command.Recheck{Records: []watchlist.AdjudicationID{hit.Adjudication}})
	if a, err := o.reg.Adjudication(hit.Adjudication); err != nil || a.Compared == nil || a.Index != hit.Index {
		t.Errorf("the hit of index %d is now %+v, %v", hit.Index, a, err)
	}
}
