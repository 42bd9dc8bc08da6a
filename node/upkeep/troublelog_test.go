package upkeep

import (
	"errors"
	"maps"
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// alarmRig plays the alarm's rounds for one receiver, on a map in place of the cluster.
type alarmRig struct {
	t      *testing.T
	log    *troubleLog
	stored map[string]watchlist.Trouble
	now    int64
	got    []string

	isMailDown, isClusterDown, isUnknown bool
}

func newAlarmRig(t *testing.T) *alarmRig {
	return &alarmRig{t: t, log: newTroubleLog(), stored: map[string]watchlist.Trouble{}}
}

var silentVoter = NewTask(Danger, "node_silent", "dakar-2", "dakar-2")

func (r *alarmRig) play(rounds int, tasks ...Task) {
	for range rounds {
		r.now++
		r.log.load(slices.Collect(maps.Values(r.stored)))
		r.log.observe(tasks, func(watchlist.NodeID) bool { return !r.isUnknown }, "en", r.now)
		if untold := r.log.listUntold("chief"); !r.isMailDown {
			for _, m := range untold {
				r.got = append(r.got, map[bool]string{false: "begun ", true: "ended "}[m.isEnd]+m.Subject)
			}
			r.log.noteTold("chief", untold)
		}
		_ = r.log.save(r.log.listFinished([]string{"chief"}), r.apply)
	}
}

func (r *alarmRig) apply(c command.TroublesPut) error {
	if r.isClusterDown {
		return errors.New("no leader")
	}
	for _, t := range c.Put {
		r.stored[t.ID] = t.Merge(r.stored[t.ID])
	}
	for _, id := range c.Drop {
		delete(r.stored, id)
	}
	return nil
}

func (r *alarmRig) expect(want ...string) {
	r.t.Helper()
	if !slices.Equal(r.got, want) {
		r.t.Fatalf("sent %q, want %q", r.got, want)
	}
	r.got = nil
}

func TestAShortTroubleIsNotSent(t *testing.T) {
	r := newAlarmRig(t)
	for range 3 {
		r.play(beginRounds-1, silentVoter)
		r.play(endRounds + 1)
	}
	r.expect()
}

func TestAFlappingLinkBeginsAndEndsOnce(t *testing.T) {
	r := newAlarmRig(t)
	for range 30 {
		r.play(1, silentVoter)
		r.play(endRounds - 1)
	}
	r.expect("begun dakar-2")
	r.play(1)
	r.expect("ended dakar-2")
	if r.play(endRounds); len(r.stored) > 0 {
		t.Errorf("still stored: %+v", r.stored)
	}
	r.play(beginRounds, silentVoter)
	r.expect("begun dakar-2")
}

func TestAnotherLeaderSendsOnlyTheEnd(t *testing.T) {
	r := newAlarmRig(t)
	r.play(beginRounds, silentVoter)
	r.log = newTroubleLog()
	r.play(2*beginRounds, silentVoter)
	r.log = newTroubleLog()
	r.play(endRounds)
	r.expect("begun dakar-2")
	r.play(1)
	r.expect("ended dakar-2")
}

func TestNothingIsLostWhileTheMailIsDown(t *testing.T) {
	r := newAlarmRig(t)
	r.isMailDown = true
	r.play(beginRounds, silentVoter)
	r.play(2 * endRounds)
	r.log, r.isMailDown = newTroubleLog(), false
	r.play(2)
	r.expect("begun dakar-2", "ended dakar-2")
}

func TestWhatWasSentWithoutALeaderIsSavedLater(t *testing.T) {
	r := newAlarmRig(t)
	r.isClusterDown = true
	r.play(3*beginRounds, silentVoter)
	r.isClusterDown = false
	r.play(1, silentVoter)
	r.log = newTroubleLog()
	r.play(endRounds + 1)
	r.expect("begun dakar-2", "ended dakar-2")
}

func TestNothingEndsWhileItIsUnknown(t *testing.T) {
	r := newAlarmRig(t)
	r.play(beginRounds, silentVoter)
	r.isUnknown = true
	r.play(3 * endRounds)
	r.expect("begun dakar-2")
}

func TestTheDailyLineComesOnceADay(t *testing.T) {
	r := newAlarmRig(t)
	for _, day := range []string{"monday", "tuesday"} {
		r.play(endRounds, Task{Code: codeAlive, Subject: day})
		r.log = newTroubleLog()
		r.play(2*endRounds, Task{Code: codeAlive, Subject: day})
	}
	r.expect("begun monday", "begun tuesday")
	if len(r.stored) != 1 {
		t.Errorf("stored: %+v", r.stored)
	}
}
