package fsm_test

import (
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// hits gives the reports by id.
func (p *partnered) hits() map[watchlist.AdjudicationID]watchlist.HitReport {
	p.node.t.Helper()
	list, err := p.reg.HitReports()
	must(p.node.t, err)
	out := map[watchlist.AdjudicationID]watchlist.HitReport{}
	for _, h := range list {
		out[h.ID] = h
	}
	return out
}

// TestReportsAmongPartners: a verdict on a partner's entry makes a report to its owner,
// whose acknowledgment is noted; what the partner reports on ours is here until it takes
// it back, and is acknowledged once. Nothing else that it says of hits is kept.
func TestReportsAmongPartners(t *testing.T) {
	p := newPartnered(t)
	for id, role := range map[string]watchlist.Role{"o1": watchlist.RoleOfficer, "s1": watchlist.RoleSupervisor} {
		u := user(id, id)
		u.Role = role
		p.want(command.OK, command.UserPut{User: u, Create: true})
	}
	p.want(command.OK, create(1))
	p.want(command.OK, command.LevelPut{Version: command.RecordsLevel})
	theirs := feedtest.Person("MLI", 1)
	p.mali.Put(theirs, feedtest.Shown)
	p.want(command.OK, p.parts(p.news()...))

	f := seen(1, "o1", watchlist.VerdictNotSamePerson)
	f.Encounter.Entry = theirs.ID
	told := p.node.apply(p.addAs("o1", "", nil, command.Adjudicate{Findings: []watchlist.Finding{f}}))[0].Adjudication
	h := p.hits()[told]
	if h.To != "MLI" || h.Entry != theirs.ID || h.Verdict != watchlist.VerdictNotSamePerson || h.Post != "Rosso" || h.Officer == "o1" || h.Officer != watchlist.Pseudonym("o1", "MLI") || h.Revision != 1 {
		t.Errorf("told: %+v", h)
	}
	if x, err := registry.Exhibits.Get(p.reg, registry.ExhibitKey(theirs.ID, f.Encounter.Revision)); err == nil {
		t.Errorf("a partner's entry is kept as it stood: %+v", x)
	}
	if r := p.verdict(1, "o1", watchlist.VerdictInconclusive); r.Code != command.OK || len(p.hits()) != 1 {
		t.Errorf("%s; a verdict on an own entry goes abroad: %v", r.Code, p.hits())
	}

	report := watchlist.HitReport{ID: "MLI-0192f0c1-0000-8000-8000-000000000007", Revision: 1, Entry: entryID(1), Verdict: watchlist.VerdictConfirmed, Post: "Diboli", At: 5, Officer: "aa", KeepUntil: feedtest.Time + 1e9}
	stray := report
	stray.ID, stray.Entry = "MLI-0192f0c1-0000-8000-8000-000000000008", theirs.ID
	answer := watchlist.HitReport{ID: told.In("MLI"), Revision: 1, Entry: theirs.ID, At: 9, Officer: "bb", Acknowledges: told, KeepUntil: feedtest.Time + 1e9}
	for _, h := range []watchlist.HitReport{report, stray, answer} {
		p.mali.Hit(&h)
	}
	p.mali.Now += 1000
	p.want(command.OK, p.parts(p.news()...))
	all := p.hits()
	if len(all) != 2 || all[told].AnsweredAt != 9 || all[told].AnsweredBy != "bb" || all[report.ID].Post != "Diboli" || all[report.ID].To != "SEN" {
		t.Errorf("%+v", all)
	}
	if k, _ := p.kept(); k.Entries != 1 || k.Live != 4 || k.VerifiedAt != p.mali.Now {
		t.Errorf("kept %+v", k)
	}
	ack := func(by string, id watchlist.AdjudicationID) command.Code {
		return p.node.apply(p.addAs(by, "", nil, command.Acknowledge{Report: id}))[0].Code
	}
	for _, x := range []struct {
		by   string
		id   watchlist.AdjudicationID
		want command.Code
	}{{"o1", report.ID, command.PeopleOnly}, {"s1", told, command.NotFound}, {"s1", report.ID, command.OK}, {"s1", report.ID, command.Exists}} {
		if got := ack(x.by, x.id); got != x.want {
			t.Errorf("%s acknowledges %s: %s, want %s", x.by, x.id, got, x.want)
		}
	}
	if a := p.hits()[report.ID.In("SEN")]; a.Acknowledges != report.ID || a.To != "MLI" || a.Officer != watchlist.Pseudonym("s1", "MLI") {
		t.Errorf("acknowledgment %+v", a)
	}
	p.mali.Withdraw(feed.KindHit, string(report.ID), 1)
	p.mali.Now += 1000
	p.want(command.OK, p.parts(p.news()...))
	if _, there := p.hits()[report.ID]; there {
		t.Error("a report that was taken back is still here")
	}
	// It comes anew, and then says something else at the same revision: the partner was
	// removed, or has lost the end of its log.
	own := p.hits()[report.ID.In("SEN")]
	for _, v := range []watchlist.Verdict{watchlist.VerdictConfirmed, watchlist.VerdictNotSamePerson} {
		report.Verdict = v
		p.mali.Hit(&report)
		p.mali.Now += 1000
		p.want(command.OK, p.parts(p.news()...))
		if got := p.hits()[report.ID]; got.Verdict != v || got.AnsweredAt != 0 {
			t.Errorf("the partner says %s, known is %+v", v, got)
		}
		if got := ack("s1", report.ID); got != command.OK {
			t.Errorf("acknowledged anew: %s", got)
		}
		if now := p.hits()[report.ID.In("SEN")]; now != own {
			t.Errorf("what the feed shows was changed at its revision: %+v", now)
		}
	}
	if err := p.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}
