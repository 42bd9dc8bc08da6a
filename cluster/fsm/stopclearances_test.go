package fsm_test

import (
	"errors"
	"fmt"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestClearance: somebody of the second line has a traveller remembered who is not the
// person of an entry, nobody else and nobody else's; it ends in time, on demand, and
// when the record is opened again.
func TestClearance(t *testing.T) {
	o := newPost(t)
	salt := make([]byte, watchlist.ClearanceSalt)
	number := func(s string) watchlist.Document { return watchlist.Document{Number: s} }
	clear := func(by string, id watchlist.AdjudicationID, change func(*watchlist.Clearance)) command.Code {
		c := watchlist.Clearance{Adjudication: id, Salt: salt, Marks: [][]byte{watchlist.MarkDocument(salt, entryID(1), "A-123 456")}, Reason: "stopped twice before", Until: o.now + 1000}
		if change != nil {
			change(&c)
		}
		return o.node.apply(o.addAs(by, "", nil, command.Clear{Clearance: c}))[0].Code
	}
	forget := func(c *watchlist.Clearance) { c.Marks = nil }
	id := o.verdict(1, "o1", watchlist.VerdictPossible).Adjudication
	if c := clear("s1", id, nil); c != command.BadTransition {
		t.Errorf("while nothing is decided: %s", c)
	}
	o.verdict(1, "s1", watchlist.VerdictNotSamePerson)
	for name, x := range map[string]struct {
		by     string
		id     watchlist.AdjudicationID
		change func(*watchlist.Clearance)
		want   command.Code
	}{
		"by the first line": {"o1", id, nil, command.PeopleOnly},
		"of no record":      {"s1", "SEN-x", nil, command.NotFound},
		"for ever":          {"s1", id, func(c *watchlist.Clearance) { c.Until = o.now + 2*watchlist.MaxClearance }, command.Invalid},
		"without a reason":  {"s1", id, func(c *watchlist.Clearance) { c.Reason = "" }, command.Invalid},
		"forget nothing":    {"s1", id, forget, command.NotFound},
	} {
		if got := clear(x.by, x.id, x.change); got != x.want {
			t.Errorf("%s: %s, want %s", name, got, x.want)
		}
	}
	known := func() []watchlist.Clearance {
		list, err := o.reg.Clearances(entryID(1))
		must(t, err)
		return list
	}
	if c := clear("s1", id, nil); c != command.OK || len(known()) != 1 {
		t.Fatalf("%s, %d known", c, len(known()))
	}
	if c := known()[0]; !c.Covers([]watchlist.Document{number("B1"), number("a123456")}, o.now) || c.Covers([]watchlist.Document{number("A123457")}, o.now) || c.Covers([]watchlist.Document{number("A123456")}, c.Until) || c.By != "s1" {
		t.Errorf("%+v", c)
	}
	if c := clear("s2", id, forget); c != command.OK || len(known()) != 0 {
		t.Errorf("withdrawn: %s, %d known", c, len(known()))
	}
	clear("s1", id, nil)
	o.verdict(1, "s2", watchlist.VerdictPossible)
	if len(known()) != 0 {
		t.Error("the record is open again, and the traveller still cleared")
	}
	o.verdict(1, "s2", watchlist.VerdictNotSamePerson)
	clear("s1", id, nil)
	if err := o.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
	o.now += 2000
	o.want(command.OK, create(2))
	if len(known()) != 0 {
		t.Error("kept past its end")
	}
}

// TestClearanceKeepsItsRecord: it can be withdrawn as long as it holds.
func TestClearanceKeepsItsRecord(t *testing.T) {
	o := newPost(t)
	salt := make([]byte, watchlist.ClearanceSalt)
	id := o.verdict(1, "s1", watchlist.VerdictNotSamePerson).Adjudication
	o.now += watchlist.KeepOpen - 100_000
	c := watchlist.Clearance{Adjudication: id, Salt: salt, Marks: [][]byte{watchlist.MarkDocument(salt, entryID(1), "A1")}, Reason: "stopped twice before", Until: o.now + watchlist.KeepOpen}
	clear := func() command.Code { return o.node.apply(o.addAs("s1", "", nil, command.Clear{Clearance: c}))[0].Code }
	if got := clear(); got != command.OK {
		t.Fatal(got)
	}
	o.now += 200_000
	o.want(command.OK, create(2))
	until := c.Until
	if c.Marks = nil; clear() != command.OK {
		t.Error("a clearance that holds can't be withdrawn")
	}
	o.now = until + 1
	o.want(command.OK, create(3))
	if _, err := o.reg.Adjudication(id); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("the record outlives its clearance: %v", err)
	}
}

// TestEdgePostClears: only an appointed account does, and only on its own post's records, which name the service that searched.
func TestEdgePostClears(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
	border := &watchlist.Border{TLSCert: []byte("cert")}
	for _, name := range []string{"kidira", "diama"} {
		in := invite(name, o.now+1000)
		in.Post.Feed = fmt.Sprintf("SEN/post/%s/%.8x", name, seeded(name))
		in.Border, border = border, nil
		o.want(command.OK, in)
		o.want(command.OK, joins(in))
		o.want(command.OK, command.PostAccountsReport{Feed: in.Post.Feed, Accounts: []watchlist.PostAccount{
			{ID: "chief", Role: watchlist.RoleSupervisor}, {ID: "relief", Role: watchlist.RoleSupervisor, Service: "Douanes"},
		}})
		o.want(command.OK, command.PostAccountPut{Post: name, Account: "chief", Decides: true})
	}
	f := seen(1, "s1", watchlist.VerdictNotSamePerson)
	f.Encounter.By = "kidira/relief"
	id := o.node.apply(o.addAs("s1", "", nil, command.Adjudicate{Findings: []watchlist.Finding{f}}))[0].Adjudication
	if a, err := o.reg.Adjudication(id); err != nil || a.Service != "Douanes" {
		t.Errorf("the record names the service %q: %v", a.Service, err)
	}
	salt := make([]byte, watchlist.ClearanceSalt)
	c := watchlist.Clearance{
		Adjudication: id, Salt: salt, Marks: [][]byte{watchlist.MarkDocument(salt, entryID(1), "B7654321")},
		Reason: "stopped twice before", Until: o.now + 1000,
	}
	for by, want := range map[string]command.Code{
		"kidira/chief": command.OK, "kidira/relief": command.PeopleOnly, "kidira/s1": command.PeopleOnly, "diama/chief": command.PeopleOnly,
	} {
		if got := o.node.apply(o.addAs(by, "", nil, command.Clear{Clearance: c}))[0].Code; got != want {
			t.Errorf("%s: %s, want %s", by, got, want)
		}
	}
}
