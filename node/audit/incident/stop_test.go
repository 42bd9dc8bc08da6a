package incident

import (
	"fmt"
	"strings"
	"testing"

	"vigie/node/config"
	"vigie/watchlist"
)

// shipped are the limits of a node that was not configured otherwise.
type limits = config.Watch

func fix(l limits) func() limits { return func() limits { return l } }

var shipped = limits{Entries: 1000, Searches: 5000, Again: 100, StopAt: 3}

func borderCheck(at int64, evidence watchlist.EvidenceKind, entries ...watchlist.EntryID) *watchlist.AuditEvent {
	e := search("officer", at, entries...)
	e.Role, e.Purpose, e.Evidence = watchlist.RoleOfficer, watchlist.PurposeBorderCheck, []watchlist.EvidenceKind{evidence}
	return e
}

// namesakes gives the n-th ten entries of a long list.
func namesakes(n int64) (out []watchlist.EntryID) {
	for i := range int64(10) {
		out = append(out, watchlist.EntryID(fmt.Sprint("SEN-", 10*n+i)))
	}
	return out
}

// TestBorderChecksAreNoticedAndNeverStopped: a walk through the list by border checks is noticed
// as soon as browsing would be. It stops nothing, and uses up nothing of the budget for browsing.
func TestBorderChecksAreNoticedAndNeverStopped(t *testing.T) {
	w := newTracker(fix(shipped), none, none)
	var alerts []alert
	for i := range int64(20_000) {
		// Every other traveller has the same common name.
		alerts = append(alerts, w.record(borderCheck(i, watchlist.EvidenceName, namesakes(i%2*i)...))...)
	}
	if len(alerts) != 2 || alerts[0].Kind != kindEntries || alerts[0].Count != 1010 || alerts[1].Kind != kindSearches {
		t.Fatalf("%v", alerts)
	}
	if text := alerts[0].String(); !strings.Contains(text, "work on travellers") {
		t.Errorf("the alert does not say what was counted: %s", text)
	}
	for i := range int64(301) {
		if w.spent("officer", 20_000+i) {
			t.Fatalf("stopped after %d searches for another purpose", i)
		}
		w.record(search("officer", 20_000+i, namesakes(i)...))
	}
	if !w.spent("officer", 21_000) || w.facesSpent("officer", 21_000) {
		t.Error("after 3,010 entries browsing alone is to be stopped")
	}
}

// TestQueueIsNotBrowsing: however long a supervisor's queue is, reading it stops nothing. For an
// auditor the same records are a way through the list.
func TestQueueIsNotBrowsing(t *testing.T) {
	for role, stopped := range map[watchlist.Role]bool{watchlist.RoleSupervisor: false, watchlist.RoleAuditor: true} {
		w := newTracker(fix(shipped), none, none)
		for i := range int64(400) {
			e := search("reader", i, namesakes(i)...)
			e.Kind, e.Operation, e.Role = watchlist.AuditRead, "listAdjudications", role
			w.record(e)
		}
		if w.spent("reader", 400) != stopped {
			t.Errorf("%s is stopped: %v", role, !stopped)
		}
	}
}

// TestWorkingOutAFaceIsStopped: calling it a border check does not help who sends faces until one
// entry has come up hundreds of times.
func TestWorkingOutAFaceIsStopped(t *testing.T) {
	w := newTracker(fix(shipped), none, none)
	var alerts []alert
	for i := range int64(301) {
		if w.facesSpent("officer", i) {
			t.Fatalf("stopped after %d faces", i)
		}
		alerts = append(alerts, w.record(borderCheck(i, watchlist.EvidenceFace, "SEN-1"))...)
	}
	if !w.facesSpent("officer", 301) || !w.spent("officer", 301) || len(alerts) != 1 || alerts[0].Kind != kindRepeats {
		t.Errorf("not stopped, or not noticed once: %v", alerts)
	}
	if w.lift("officer", 301); w.facesSpent("officer", 302) {
		t.Error("stopped after a lift")
	}
}

// TestLift: a lift forgives what came before it and nothing after it, however often it is applied.
func TestLift(t *testing.T) {
	w := newTracker(fix(limits{Entries: 20, StopAt: 2}), none, none)
	browse := func(from int64) (alerts int) {
		for i := from; i < from+5; i++ {
			alerts += len(w.record(search("clerk", i, namesakes(i)...)))
		}
		return alerts
	}
	if browse(1) != 1 || !w.spent("clerk", 6) {
		t.Fatal("not noticed, or not stopped")
	}
	if w.lift("clerk", 0); !w.spent("clerk", 6) {
		t.Error("goes on without a lift")
	}
	if w.lift("clerk", 6); w.spent("clerk", 7) {
		t.Error("stopped after a lift")
	}
	alerts := browse(10)
	if w.lift("clerk", 6); alerts != 1 || !w.spent("clerk", 15) {
		t.Errorf("going on as before: %d alerts, stopped %v", alerts, w.spent("clerk", 15))
	}
}
