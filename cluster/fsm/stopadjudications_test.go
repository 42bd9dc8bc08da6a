package fsm_test

import (
	"fmt"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"

	"github.com/google/go-cmp/cmp"
)

// seen is a finding on entry n, of a person or, for "", a discreet alert.
func seen(n int, by string, v watchlist.Verdict) watchlist.Finding {
	f := watchlist.Finding{Encounter: watchlist.Encounter{Query: "q1", Entry: entryID(n), Revision: 1, Band: watchlist.BandStrong, Node: "n1", Post: "Rosso", By: "o1", At: start, Discreet: by == ""}}
	if by != "" {
		f.Step = &watchlist.VerdictStep{ID: fmt.Sprint(by, v), Verdict: v, Grounds: []watchlist.Ground{watchlist.GroundFace}, By: by}
	}
	return f
}

func (o one) verdict(n int, by string, v watchlist.Verdict) command.Result {
	return o.node.apply(o.addAs(by, "", nil, command.Adjudicate{Findings: []watchlist.Finding{seen(n, by, v)}}))[0]
}

// newPost is a node with an officer, two of the second line, an auditor, and entries.
func newPost(t *testing.T) one {
	t.Helper()
	o := newOne(t)
	for id, role := range map[string]watchlist.Role{"o1": watchlist.RoleOfficer, "s1": watchlist.RoleSupervisor, "s2": watchlist.RoleSupervisor, "a1": watchlist.RoleAuditor} {
		u := user(id, id)
		u.Role = role
		o.want(command.OK, command.UserPut{User: u, Create: true})
	}
	o.want(command.OK, create(1))
	return o
}

// TestVerdictsAreOfPeople: only accounts that work with leads give verdicts, each for
// itself, and two of them make a hit.
func TestVerdictsAreOfPeople(t *testing.T) {
	o := newPost(t)
	for _, by := range []string{"a1", "nobody"} {
		if r := o.verdict(1, by, watchlist.VerdictConfirmed); r.Code != command.PeopleOnly {
			t.Errorf("%s confirms: %s", by, r.Code)
		}
	}
	o.want(command.PeopleOnly, command.Adjudicate{Findings: []watchlist.Finding{seen(1, "o1", watchlist.VerdictConfirmed)}}) // by another actor
	o.want(command.Invalid, command.Adjudicate{Findings: []watchlist.Finding{seen(1, "", "")}})
	first := o.verdict(1, "o1", watchlist.VerdictConfirmed)
	if first.Code != command.OK || !first.Awaits || first.Status != watchlist.VerdictPossible {
		t.Fatalf("%+v", first)
	}
	if r := o.verdict(1, "o1", watchlist.VerdictConfirmed); r.Code != command.OK || !r.Replayed || !r.Awaits {
		t.Errorf("sent again: %+v", r)
	}
	if r := o.verdict(1, "s1", watchlist.VerdictConfirmed); r.Status != watchlist.VerdictConfirmed || r.Adjudication != first.Adjudication {
		t.Errorf("second: %+v", r)
	}
	if r := o.verdict(1, "s2", watchlist.VerdictInconclusive); r.Code != command.BadTransition {
		t.Errorf("after the decision: %s", r.Code)
	}
	a, err := o.reg.Adjudication(first.Adjudication)
	if err != nil || len(a.Steps) != 2 || a.Action != watchlist.ActionArrest || a.Steps[0].Role != watchlist.RoleOfficer || a.Steps[0].At == 0 {
		t.Errorf("%+v %v", a, err)
	}
}

// TestHitFollowsTheEntrysAction: an entry that asks to hold somebody takes two people, also
// when it asked for less as its candidate came up, and a hit by one person says so.
func TestHitFollowsTheEntrysAction(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.GuardsLevel})
	ask := func(a watchlist.Action) {
		t.Helper()
		old, err := o.reg.Entry(entryID(1))
		must(t, err)
		e := *old
		e.Action = a
		o.want(command.OK, command.EntryPut{Op: command.OpReplace, Entry: e, IfRevision: old.Revision})
	}
	ask(watchlist.ActionLocate)
	o.verdict(1, "o1", watchlist.VerdictPossible)
	ask(watchlist.ActionArrest)
	if r := o.verdict(1, "s1", watchlist.VerdictConfirmed); !r.Awaits || r.Status != watchlist.VerdictPossible || r.Single {
		t.Errorf("one person alone: %+v", r)
	}
	ask(watchlist.ActionLocate)
	if r := o.verdict(1, "s2", watchlist.VerdictConfirmed); r.Awaits || r.Status != watchlist.VerdictConfirmed || r.Single {
		t.Errorf("the second one: %+v", r)
	}

	// The action is changed for as long as the verdict takes: the hit is one person's, and
	// takes two once it is opened again.
	other := func(id, by string, v watchlist.Verdict) command.Result {
		f := seen(1, by, v)
		f.Encounter.Query, f.Step.ID = "q2", id
		return o.node.apply(o.addAs(by, "", nil, command.Adjudicate{Findings: []watchlist.Finding{f}}))[0]
	}
	if r := other("x", "s1", watchlist.VerdictConfirmed); r.Status != watchlist.VerdictConfirmed || !r.Single {
		t.Errorf("to locate: %+v", r)
	}
	ask(watchlist.ActionArrest)
	other("y", "s2", watchlist.VerdictPossible)
	if r := other("z", "s1", watchlist.VerdictConfirmed); !r.Awaits || r.Single {
		t.Errorf("opened again: %+v", r)
	}
}

// TestKeptFromBeforeItWasOpenedAgain: such a verdict is no fresh look (L7), once all members
// see it so.
func TestKeptFromBeforeItWasOpenedAgain(t *testing.T) {
	for reader, want := range map[uint16]watchlist.Verdict{command.GuardsLevel: watchlist.VerdictConfirmed, command.RoundsLevel: watchlist.VerdictPossible} {
		o := newPost(t)
		o.want(command.OK, command.LevelPut{Version: reader})
		o.verdict(1, "s1", watchlist.VerdictNotSamePerson)
		kept := seen(1, "o1", watchlist.VerdictConfirmed)
		kept.Step.Kept, kept.Step.Role, kept.Step.At = true, watchlist.RoleOfficer, start+1
		o.verdict(1, "s2", watchlist.VerdictPossible)
		o.want(command.OK, command.Adjudicate{Node: "n1", Seq: 1, Findings: []watchlist.Finding{kept}})
		if r := o.verdict(1, "s1", watchlist.VerdictConfirmed); r.Status != want || r.Awaits == (want == watchlist.VerdictConfirmed) {
			t.Errorf("reader %d: %+v, want %s", reader, r, want)
		}
	}
}

// TestWhatWasKept: a node sends on what its audit log holds, twice if need be; it opens
// records, counts once, is never refused for coming late, and ends in time.
func TestWhatWasKept(t *testing.T) {
	o := newPost(t)
	late := seen(1, "o1", watchlist.VerdictNotSamePerson)
	late.Step.Kept, late.Step.At = true, start+1
	batch := command.Adjudicate{Node: "n1", Seq: 7, Findings: []watchlist.Finding{seen(1, "", ""), seen(2, "", ""), late}}
	r := o.want(command.OK, batch)
	again := o.want(command.OK, batch)
	if len(r.Items) != 3 || r.Items[2].Status != watchlist.VerdictNotSamePerson || !again.Items[0].Replayed || !again.Items[2].Replayed {
		t.Errorf("%+v, then %+v", r, again)
	}
	o.want(command.OK, command.Adjudicate{Node: "n1", Seq: 3})
	if seq, err := o.reg.SentOn("n1"); seq != 7 || err != nil {
		t.Errorf("sent on to %d, %v", seq, err)
	}
	later := seen(1, "s1", watchlist.VerdictConfirmed)
	later.Step.Kept = true
	o.want(command.OK, command.Adjudicate{Node: "n2", Seq: 1, Findings: []watchlist.Finding{later}})
	all, err := o.reg.Adjudications(watchlist.AdjudicationQuery{Limit: 9})
	if err != nil || len(all) != 2 || all[0].Encounter.Entry != entryID(2) || all[1].Status != watchlist.VerdictNotSamePerson || !all[1].Steps[1].Late || !all[1].Encounter.Discreet {
		t.Fatalf("%+v %v", all, err)
	}
	queue, err := o.reg.Adjudications(watchlist.AdjudicationQuery{Newest: true, From: watchlist.AdjudicationPlace{Index: 1 << 60}, Status: watchlist.VerdictPossible, Limit: 9})
	if err != nil || len(queue) != 1 || cmp.Diff(queue[0], all[0]) != "" {
		t.Errorf("queue %+v %v", queue, err)
	}
	since := watchlist.AdjudicationPlace{Index: all[0].Index, Place: all[0].Place}
	if news, err := o.reg.Adjudications(watchlist.AdjudicationQuery{From: since, Limit: 9}); len(news) != 1 || err != nil {
		t.Errorf("since the first: %+v %v", news, err)
	}
	if err := o.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
	o.now = start + watchlist.KeepOpen + 1000
	o.want(command.OK, command.Adjudicate{Node: "n1", Seq: 8})
	if left, err := o.reg.Adjudications(watchlist.AdjudicationQuery{Limit: 9}); len(left) != 0 || err != nil {
		t.Errorf("kept for ever: %+v %v", left, err)
	}
}
