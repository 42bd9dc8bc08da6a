package incident

import (
	"fmt"
	"slices"
	"testing"

	"vigie/watchlist"
)

const hour = int64(3600_000)

func search(who string, at int64, entries ...watchlist.EntryID) *watchlist.AuditEvent {
	return &watchlist.AuditEvent{Kind: watchlist.AuditSearch, Operation: "match", Outcome: "ok", Principal: who, Time: at, Entries: entries}
}

func none(watchlist.EntryID) bool { return false }

// TestCanariesAccuseWhoLooks: an account that finds or opens an entry that nobody has business
// with is noticed, not the second line that works on what somebody else found.
func TestCanariesAccuseWhoLooks(t *testing.T) {
	open := false
	w := newTracker(fix(limits{}), func(id watchlist.EntryID) bool { return id == "SEN-nobody" },
		func(watchlist.EntryID) bool { return open })
	hidden := search("officer", 1)
	hidden.Findings = []watchlist.Finding{{Encounter: watchlist.Encounter{Entry: "SEN-nobody"}}}
	if got := w.record(hidden); len(got) != 1 || got[0].Entry != "SEN-nobody" {
		t.Errorf("a search that was not shown it: %v", got)
	}
	read := func(who, operation string) []alert {
		e := search(who, 2, "SEN-nobody")
		e.Kind, e.Operation = watchlist.AuditRead, operation
		return w.record(e)
	}
	open = true
	for _, operation := range []string{"getAdjudication", "listAdjudications", "getEntry", "getFacePhoto"} {
		if got := read("second", operation); len(got) > 0 {
			t.Errorf("%s for a decision: %v", operation, got)
		}
	}
	open = false
	if got := read("second", "getFacePhoto"); len(got) != 1 {
		t.Errorf("with nothing to decide: %v", got)
	}
}

// TestSpent: an account far beyond a limit is stopped until a day has passed, no other one.
func TestSpent(t *testing.T) {
	for _, kind := range []struct {
		limits limits
		entry  func(i int64) watchlist.EntryID
	}{
		{limits{Entries: 5, StopAt: 2}, func(i int64) watchlist.EntryID { return watchlist.EntryID(fmt.Sprint("SEN-", i)) }},
		{limits{Searches: 5, StopAt: 2}, func(int64) watchlist.EntryID { return "SEN-1" }},
		{limits{Again: 5, StopAt: 2}, func(int64) watchlist.EntryID { return "SEN-1" }},
	} {
		w := newTracker(fix(kind.limits), none, none)
		for i := range int64(11) {
			if w.spent("script", i) {
				t.Errorf("%+v: stopped after %d searches", kind.limits, i)
			}
			w.record(search("script", i, kind.entry(i)))
		}
		w.record(search("officer", 11, "SEN-1"))
		if !w.spent("script", 11) || w.spent("officer", 11) || w.spent("nobody", 11) {
			t.Errorf("%+v: the wrong ones are stopped", kind.limits)
		}
		if w.spent("script", 25*hour) {
			t.Errorf("%+v: still stopped after a day", kind.limits)
		}
		kind.limits.StopAt = 0
		w = newTracker(fix(kind.limits), none, none)
		for i := range int64(100) {
			w.record(search("script", i, kind.entry(i)))
		}
		if w.spent("script", 100) {
			t.Errorf("%+v: stopped without a limit", kind.limits)
		}
	}
}

// TestL25SweepsAreNoticed: whoever is shown many entries in a day, however slowly, is
// noticed once; the same few entries, or many over a week, are a day's work.
func TestL25SweepsAreNoticed(t *testing.T) {
	w := newTracker(fix(limits{Entries: 100, Searches: 1000}), func(id watchlist.EntryID) bool { return id == "SEN-nobody" }, none)
	var alerts []alert
	note := func(e *watchlist.AuditEvent) { alerts = append(alerts, w.record(e)...) }
	for i := range int64(500) {
		note(search("busy", i*1000, "SEN-1", "SEN-2"))
		note(search("steady", i*hour/2, watchlist.EntryID(fmt.Sprint("SEN-s", i)))) // 48 a day
	}
	if len(alerts) > 0 {
		t.Fatalf("a day's work: %v", alerts[0].String())
	}
	for i := range int64(200) {
		note(search("sweeper", i*60_000, watchlist.EntryID(fmt.Sprint("SEN-", i))))
	}
	if len(alerts) != 1 || alerts[0].Account != "sweeper" || alerts[0].Kind != kindEntries || alerts[0].Count != 101 {
		t.Fatalf("%v", alerts)
	}
	alerts = nil
	for i := range int64(1500) {
		note(search("guesser", 300*hour+i)) // names that nobody has
	}
	read := search("curious", 300*hour, "SEN-nobody")
	read.Kind, read.Operation = watchlist.AuditRead, "getEntry"
	note(read)
	list := search("clerk", 300*hour, "SEN-nobody")
	list.Kind, list.Operation = watchlist.AuditRead, "listEntries"
	note(list)
	if len(alerts) != 2 || alerts[0].Kind+alerts[0].Account != "searchesguesser" || alerts[1].Kind+alerts[1].Account != "canarycurious" {
		t.Fatalf("%v", alerts)
	}
}

// TestProbingIsNoticed: whoever searches until one entry has come up often, and whoever tries
// entries out in order to learn who is listed, is noticed.
func TestProbingIsNoticed(t *testing.T) {
	w := newTracker(fix(limits{Entries: 100, Again: 50}), func(id watchlist.EntryID) bool { return id == "SEN-nobody" }, none)
	var alerts []alert
	for i := range int64(60) {
		alerts = append(alerts, w.record(search("steady", i*hour, "SEN-1"))...)
	}
	for i := range int64(60) {
		alerts = append(alerts, w.record(search("prober", 60*hour+i, "SEN-1", "SEN-2"))...)
	}
	if len(alerts) != 1 || alertKey(alerts[0].Kind, alerts[0].Account) != "again:prober" || alerts[0].Count != 51 ||
		alerts[0].Entry != "SEN-1" {
		t.Fatalf("%v", alerts)
	}
	alerts = nil
	for i := range int64(150) {
		id := watchlist.EntryID(fmt.Sprint("SEN-", i))
		written := watchlist.AuditEvent{
			Kind: watchlist.AuditWrite, Operation: "importEntries", Outcome: "ok", Principal: "clerk", Time: 61*hour + i,
			Entries: []watchlist.EntryID{id},
		}
		alerts = append(alerts, w.record(&written)...)
		written.Principal, written.Named = "curious", written.Entries
		alerts = append(alerts, w.record(&written)...)
	}
	bait := watchlist.AuditEvent{
		Kind: watchlist.AuditWrite, Operation: "createEntry", Outcome: "duplicate_person", Principal: "baited", Time: 62 * hour,
		Named: []watchlist.EntryID{"SEN-nobody"},
	}
	alerts = append(alerts, w.record(&bait)...)
	if len(alerts) != 2 || alertKey(alerts[0].Kind, alerts[0].Account) != "entries:curious" ||
		alertKey(alerts[1].Kind, alerts[1].Account) != "canary:baited" {
		t.Fatalf("%v", alerts)
	}
}

// TestGuessesAreNoticed: many wrong passwords for one account are told of once a day; a person
// who mistypes each morning is not, nor are logins that nobody has.
func TestGuessesAreNoticed(t *testing.T) {
	w := newTracker(fix(limits{Guesses: 30}), none, none)
	var alerts []alert
	wrong := func(who string, role watchlist.Role, at int64) {
		e := watchlist.AuditEvent{
			Kind: watchlist.AuditLogin, Operation: "createSession", Outcome: "invalid_credentials", Principal: who, Role: role, Time: at,
		}
		alerts = append(alerts, w.record(&e)...)
	}
	for i := range int64(100) {
		wrong("clumsy", watchlist.RoleOfficer, i*hour) // 24 a day
		wrong("unknown", "", 100*hour+i)
	}
	if len(alerts) > 0 {
		t.Fatalf("%v", alerts)
	}
	for i := range int64(100) {
		wrong("victim", watchlist.RoleAdministrator, 101*hour+i)
	}
	if len(alerts) != 1 || alertKey(alerts[0].Kind, alerts[0].Account) != "guesses:victim" || alerts[0].Count != 31 {
		t.Fatalf("%v", alerts)
	}
	if wrong("victim", watchlist.RoleAdministrator, 130*hour); len(alerts) != 1 {
		t.Errorf("one more a day later: %v", alerts)
	}
}

// TestAlertsSurviveARestart: counted from the log again, what was told is not told again; what
// the process had no time to tell is.
func TestAlertsSurviveARestart(t *testing.T) {
	var log, told []watchlist.AuditEvent
	w := newTracker(fix(limits{Entries: 2}), none, none)
	for i := range int64(4) {
		e := search("sweeper", i, watchlist.EntryID(fmt.Sprint("SEN-", i)))
		log = append(log, *e)
		for _, a := range w.record(e) {
			told = append(told, watchlist.AuditEvent{Kind: watchlist.AuditAlert, Subject: a.Account, Changes: []string{a.Kind}, Time: i})
			log = append(log, told...)
		}
	}
	again := newTracker(fix(limits{Entries: 2}), none, none)
	var noticed []alert
	for i := range log {
		noticed = append(noticed, again.record(&log[i])...)
	}
	if more := again.record(search("sweeper", 9, "SEN-9")); len(log) != 5 || len(noticed) != 1 || len(more) > 0 {
		t.Errorf("%d events, %v, then %v", len(log), noticed, more)
	}
	if left := dropLogged(slices.Clone(noticed), nil); len(left) != 1 {
		t.Errorf("never told: %v", left)
	}
	if left := dropLogged(noticed, told); len(left) > 0 {
		t.Errorf("told again: %v", left)
	}
}

// TestWrongClock: what was dated ten years ahead is not of today, and silences nobody.
func TestWrongClock(t *testing.T) {
	w := newTracker(fix(limits{Searches: 10}), none, none)
	ahead, alerts := 10*365*24*hour, 0
	for i := range int64(25) {
		at := i * 1000
		if i < 9 {
			at += ahead
		} else if i == 9 {
			w.record(&watchlist.AuditEvent{Kind: watchlist.AuditAlert, Subject: "busy", Time: ahead, Changes: []string{kindSearches}})
		}
		if got := w.record(search("busy", at, "SEN-1")); len(got) > 0 {
			if alerts++; got[0].Count != 11 {
				t.Errorf("search %d: %v", i, got)
			}
		}
	}
	if alerts != 1 {
		t.Errorf("%d alerts, want 1", alerts)
	}
}
