package incident

import (
	"maps"
	"slices"

	"vigie/node/config"
	"vigie/watchlist"
)

// tally counts one kind of an account's work. Times are Unix milliseconds.
type tally struct {
	shown    map[watchlist.EntryID]int64 // shown holds when each entry was last shown.
	searches []int64
	again    map[watchlist.EntryID][]int64 // again holds when a search showed each entry.
	// found is shown without the namesakes of travellers, and passed has the times of the border checks that showed nothing.
	found  map[watchlist.EntryID]int64
	passed []int64
}

func newTally() tally {
	return tally{shown: map[watchlist.EntryID]int64{}, found: map[watchlist.EntryID]int64{}, again: map[watchlist.EntryID][]int64{}}
}

// isDeskWork reports whether an event is work on a traveller: a border check, an officer's look at a photo (officers
// can open only those of their candidates), or a supervisor's queue.
func isDeskWork(e *watchlist.AuditEvent) bool {
	switch e.Operation {
	case "match":
		return isBorderCheck(e)
	case "getFacePhoto":
		return e.Role == watchlist.RoleOfficer
	}
	return e.Role == watchlist.RoleSupervisor && watchlist.ReadsQueue(e.Operation)
}

// add counts an event that showed some entries. With repeats, the event also counts towards limits.Again.
func (t *tally) add(e *watchlist.AuditEvent, shown []watchlist.EntryID, l config.Watch, repeats bool) {
	for _, id := range shown {
		t.shown[id] = max(t.shown[id], e.Time) // After a start, old events arrive after new events.
		if !showsNamesakes(e) {
			t.found[id] = max(t.found[id], e.Time)
		}
		if repeats && l.Again > 0 {
			t.again[id] = append(t.again[id], e.Time)
		}
	}
	if hasPassed(e) && l.Entries > 0 {
		t.passed = append(t.passed, e.Time)
	}
	if e.Kind == watchlist.AuditSearch && l.Searches > 0 && !isTraffic(e) {
		t.searches = append(t.searches, e.Time)
	}
}

// drop forgets what happened at the times that old accepts.
func (t *tally) drop(old func(at int64) bool) {
	maps.DeleteFunc(t.shown, func(_ watchlist.EntryID, at int64) bool { return old(at) })
	maps.DeleteFunc(t.found, func(_ watchlist.EntryID, at int64) bool { return old(at) })
	t.passed = slices.DeleteFunc(t.passed, old)
	t.searches = slices.DeleteFunc(t.searches, old)
	for id, times := range t.again {
		if t.again[id] = slices.DeleteFunc(times, old); len(t.again[id]) == 0 {
			delete(t.again, id)
		}
	}
}

func (t *tally) isEmpty() bool { return len(t.shown)+len(t.searches)+len(t.passed) == 0 }

// mostRepeats returns how many searches showed the entry that came up most often.
func (t *tally) mostRepeats() (n int) {
	for _, times := range t.again {
		n = max(n, len(times))
	}
	return n
}
