package fsm_test

import (
	"fmt"
	"slices"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func (o one) addTo(id watchlist.CaseID, by string, s watchlist.CaseStep) command.Result {
	s.ID, s.Text = string(s.Act), "said so"
	return o.node.apply(o.addAs(by, "", nil, command.CaseAdd{ID: id, Step: s}))[0]
}

// newBureau is a node with two administrators and an officer.
func newBureau(t *testing.T) one {
	t.Helper()
	o := newPost(t)
	for _, id := range []string{"b1", "b2"} {
		u := user(id, id)
		u.Role = watchlist.RoleAdministrator
		o.want(command.OK, command.UserPut{User: u, Create: true})
	}
	return o
}

// TestL30IncidentClock: an incident has 72 hours from when it was noticed, which nothing
// prolongs, and is not closed before the authority was told or a person said why not.
func TestL30IncidentClock(t *testing.T) {
	o := newBureau(t)
	known := start - 3600_000
	body := command.CaseOpen{Case: watchlist.Case{Kind: watchlist.CaseIncident, Title: "a tablet was stolen", KnownAt: known, Due: known + 1e12}}
	if r := o.node.apply(o.addAs("o1", "", nil, body))[0]; r.Code != command.PeopleOnly {
		t.Errorf("an officer: %s", r.Code)
	}
	r := o.node.apply(o.addAs("b1", "", nil, body))[0]
	c, err := registry.Cases.Get(o.reg, r.Case)
	if err != nil || c.Due != known+72*3600_000 || c.ID != "I-2027-0001" {
		t.Fatalf("%+v %+v %v", r, c, err)
	}
	if second := o.node.apply(o.addAs("b1", "", nil, body))[0]; second.Case != "I-2027-0002" {
		t.Errorf("the next one is %s", second.Case)
	}
	for _, x := range []struct {
		act  watchlist.CaseAct
		want command.Code
	}{
		{watchlist.CaseClosed, command.BadTransition},
		{watchlist.CaseAnswered, command.Invalid},
		{watchlist.CaseExtended, command.Invalid},
		{watchlist.CaseMeasure, command.OK},
		{watchlist.CaseNotified, command.OK},
		{watchlist.CaseClosed, command.OK},
		{watchlist.CaseNote, command.BadTransition},
	} {
		if r := o.addTo(c.ID, "b2", watchlist.CaseStep{Act: x.act}); r.Code != x.want {
			t.Errorf("%s: %s, want %s", x.act, r.Code, x.want)
		}
	}
	if c, err = registry.Cases.Get(o.reg, c.ID); err != nil || c.MetAt == 0 || c.Late(o.now) || len(c.Steps) != 3 || c.Steps[0].By != "b2" {
		t.Errorf("%+v %v", c, err)
	}
	o.now = c.KeepUntil() + 1
	o.want(command.OK, create(2))
	if left, err := registry.Cases.List(o.reg); err != nil || len(left) != 1 {
		t.Errorf("kept: %+v %v", left, err)
	}
}

// TestWhatANodeNoticed: nodes open one case for one thing while its clock runs, each alert is
// in it, and whom it is about does not end it.
func TestWhatANodeNoticed(t *testing.T) {
	o := newBureau(t)
	body := command.CaseOpen{Case: watchlist.Case{Kind: watchlist.CaseIncident, Title: "reads much", KnownAt: start, Watch: "entries:o1", Steps: []watchlist.CaseStep{{ID: "x", Text: "600 entries"}}}}
	first, again := o.want(command.OK, body), o.want(command.OK, body)
	if again.Case != first.Case || !again.Replayed {
		t.Errorf("%+v, then %+v", first, again)
	}
	alert := func(id string) command.CaseOpen {
		next := body
		next.Case.Steps = []watchlist.CaseStep{{ID: id, Text: "900 entries"}}
		return next
	}
	more := o.want(command.OK, alert("y"))
	if c, err := registry.Cases.Get(o.reg,
		first.Case); err != nil || more.Case != first.Case || more.Replayed || len(c.Steps) != 2 || c.Steps[1].Text != "900 entries" {
		t.Errorf("%+v, %+v %v", more, c, err)
	}
	o.addTo(first.Case, "b1", watchlist.CaseStep{Act: watchlist.CaseHarmless})
	if r := o.want(command.OK, alert("y")); r.Case != first.Case || !r.Replayed {
		t.Errorf("sent again: %+v", r)
	}
	if r := o.want(command.OK, alert("z")); r.Case == first.Case {
		t.Error("a case whose clock has stopped takes what is new")
	}
	o.addTo(first.Case, "b1", watchlist.CaseStep{Act: watchlist.CaseClosed})

	own := alert("own")
	own.Case.Watch = "searches:b1"
	about := o.want(command.OK, own).Case
	for i := range watchlist.MaxCaseSteps + 1 { // a full one opens another
		o.want(command.OK, command.CaseOpen{Case: watchlist.Case{Kind: watchlist.CaseIncident, Title: "reads much", KnownAt: start, Watch: own.Case.Watch, Steps: []watchlist.CaseStep{{ID: fmt.Sprint(i), Text: "more"}}}})
	}
	for _, x := range []struct {
		by   string
		act  watchlist.CaseAct
		want command.Code
	}{
		{"b1", watchlist.CaseHarmless, command.SamePerson},
		{"b2", watchlist.CaseNote, command.BadTransition},
		{"b2", watchlist.CaseHarmless, command.OK},
		{"b1", watchlist.CaseClosed, command.SamePerson},
		{"b2", watchlist.CaseClosed, command.OK},
	} {
		if r := o.addTo(about, x.by, watchlist.CaseStep{Act: x.act}); r.Code != x.want {
			t.Errorf("%s by %s: %s, want %s", x.act, x.by, r.Code, x.want)
		}
	}
	ahead := alert("ahead")
	ahead.Case.Watch, ahead.Case.KnownAt = "searches:o1", o.now+60_000 // by the node's clock
	o.want(command.Invalid, ahead)
	o.want(command.OK, command.LevelPut{Version: command.WitnessLevel})
	at := o.now
	if c, err := registry.Cases.Get(o.reg, o.want(command.OK, ahead).Case); err != nil || c.KnownAt != at {
		t.Errorf("noticed by a node whose clock is ahead: %+v %v", c, err)
	}

	// Nor does who made the key that read, or the key that made that one.
	for _, k := range [][2]string{{"b1", "k1"}, {"k1", "k2"}} {
		made := command.APIKeyPut{Key: watchlist.APIKey{ID: watchlist.KeyID(k[1]), SecretHash: "h", Role: watchlist.RoleAdministrator}}
		if r := o.node.apply(o.addAs(k[0], "", nil, made))[0]; r.Code != command.OK {
			t.Fatal(r.Code)
		}
		own.Case.Watch = "entries:" + k[1]
		about = o.want(command.OK, own).Case
		if r := o.addTo(about, "b1", watchlist.CaseStep{Act: watchlist.CaseHarmless}); r.Code != command.SamePerson {
			t.Errorf("%s made %s, and calls it harmless: %s", k[0], k[1], r.Code)
		}
		if r := o.addTo(about, "b2", watchlist.CaseStep{Act: watchlist.CaseHarmless}); r.Code != command.OK {
			t.Errorf("another administrator: %s", r.Code)
		}
	}
	o.want(command.NotFound, command.CanaryPut{Canary: watchlist.Canary{Entry: entryID(7), Reason: "nobody"}})
	o.want(command.OK, command.CanaryPut{Canary: watchlist.Canary{Entry: entryID(1), Reason: "nobody"}})
	if all, err := registry.Canaries.List(o.reg); err != nil || len(all) != 1 || all[0].By != "admin" {
		t.Errorf("%+v %v", all, err)
	}
	o.want(command.OK, command.CanaryPut{Canary: watchlist.Canary{Entry: entryID(1)}, Drop: true})
	if all, err := registry.Canaries.List(o.reg); err != nil || len(all) != 0 {
		t.Errorf("%+v %v", all, err)
	}
}

// TestCheckpointsCountOnce: what a node's log holds is counted once, whatever is sent again,
// and what people made of a candidate stays counted when the record is deleted.
func TestCheckpointsCountOnce(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.RecordsLevel})
	part := func(first, last uint64) command.Checkpoint {
		return command.Checkpoint{
			Checkpoint: watchlist.AuditCheckpoint{Node: "n1", First: first, Last: last, Head: []byte{byte(last)}},
			Tallies:    []watchlist.Tally{{Month: watchlist.MonthOf(start), Post: "Rosso", Searches: 10, Leads: 1}},
		}
	}
	o.want(command.OK, part(1, 50))
	if r := o.want(command.OK, part(1, 50)); !r.Replayed {
		t.Error("sent again")
	}
	for _, gap := range []command.Checkpoint{part(1, 60), part(50, 60), part(52, 60)} {
		if r := o.want(command.Conflict, gap); r.Revision != 50 {
			t.Errorf("%+v", r)
		}
	}
	o.want(command.OK, part(51, 60))
	other := part(1, 5)
	other.Checkpoint.Node = "n0"
	o.want(command.OK, other)
	anew := part(1, 5)
	anew.Anew = true
	o.want(command.OK, anew)
	last, err := o.reg.LastCheckpoint("n1")
	if all, aerr := registry.Checkpoints.ListOf(o.reg,
		"n1"); err != nil || aerr != nil || len(all) != 3 || last.Number != 3 || last.Last != 5 {
		t.Errorf("%+v %v %v", all, err, aerr)
	}
	if _, err := o.reg.LastCheckpoint("n"); err == nil {
		t.Error("a node without any has one")
	}
	o.verdict(1, "o1", watchlist.VerdictNotSamePerson)
	o.now = start + watchlist.KeepOpen + 1000
	o.want(command.OK, create(3))
	sums, err := registry.Tallies.List(o.reg)
	if err != nil || len(sums) != 1 || sums[0].Searches != 40 || sums[0].Leads != 4 || sums[0].NotSamePerson != 1 || sums[0].Within[0] != 1 {
		t.Errorf("%+v %v", sums, err)
	}
}

// TestCheckpointsGoOnAfterABreak: a log that was changed after its first events had been
// dropped is witnessed again, from the oldest event that it has.
func TestCheckpointsGoOnAfterABreak(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.RecordsLevel})
	part := func(first, last uint64, anew bool) command.Checkpoint {
		return command.Checkpoint{Anew: anew, Checkpoint: watchlist.AuditCheckpoint{Node: "n1", First: first, Last: last, Head: []byte{byte(last), byte(first)}}}
	}
	o.want(command.OK, part(1, 500, false))
	o.want(command.Conflict, part(100, 480, true)) // as a log of before the mend is applied
	o.want(command.OK, command.LevelPut{Version: command.WitnessLevel})
	o.want(command.Conflict, part(100, 480, false))
	o.want(command.OK, part(100, 480, true))
	o.want(command.OK, part(481, 490, false))
	if last, err := o.reg.LastCheckpoint("n1"); err != nil || last.Last != 490 || last.Number != 3 {
		t.Errorf("%+v %v", last, err)
	}
}

// TestExhibits: the revision that came up stays as it was for as long as the record of the
// hit, and goes at once when the entry is erased.
func TestExhibits(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.RecordsLevel})
	o.verdict(1, "o1", watchlist.VerdictConfirmed)
	if open, err := o.reg.Undecided(entryID(1)); err != nil || !open {
		t.Errorf("one of two has confirmed, and nobody has to decide: %v", err)
	}
	change := func(status watchlist.Status) {
		old, err := o.reg.Entry(entryID(1))
		must(t, err)
		e := *old
		e.Offence, e.Status = "another offence", status
		if status == watchlist.StatusWithdrawn {
			e.WithdrawnReason = "arrested"
		}
		o.want(command.OK, command.EntryPut{Op: command.OpReplace, Entry: e, IfRevision: old.Revision})
	}
	change(watchlist.StatusActive)
	o.verdict(1, "s1", watchlist.VerdictConfirmed)
	if open, err := o.reg.Undecided(entryID(1)); err != nil || open {
		t.Errorf("two have confirmed, and somebody has to decide: %v", err)
	}
	change(watchlist.StatusActive)
	x, err := registry.Exhibits.Get(o.reg, registry.ExhibitKey(entryID(1), 1))
	if err != nil || x.Entry == nil || x.Entry.Offence != "offence" || x.Until < start+watchlist.KeepHit {
		t.Fatalf("%+v %v", x, err)
	}
	if len(x.Entry.Faces) == 0 || x.Entry.Faces[0].Template != nil {
		t.Errorf("kept for a court: %+v", x.Entry.Faces)
	}
	if x, err := registry.Exhibits.Get(o.reg, registry.ExhibitKey(entryID(1), 2)); err == nil {
		t.Errorf("nobody saw revision 2: %+v", x)
	}
	change(watchlist.StatusWithdrawn)
	if r := o.want(command.OK, command.Erase{Entries: []watchlist.EntryID{entryID(1)}, Reason: "by order"}); !slices.ContainsFunc(r.Items, func(r command.Result) bool { return r.Code == command.OK }) {
		t.Errorf("%+v", r)
	}
	if x, err := registry.Exhibits.Get(o.reg, registry.ExhibitKey(entryID(1), 1)); err == nil {
		t.Errorf("erased, and here is %+v", x)
	}
	if err := o.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}
