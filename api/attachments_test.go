package api

import (
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/api/internal/stop"
	"vigie/watchlist"
)

// TestOnlyAReferralTakesAnAttachment: nobody stores a traveller without having searched and referred them, only people of
// their post or the second line see them, and no command, audit event or log holds anything of them.
func TestOnlyAReferralTakesAnAttachment(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	searcher, colleague, second := r.account("one", officer), r.account("two", officer), r.account("three", watchlist.RoleSupervisor)
	lead := r.leadFor(searcher)
	give := func(token, verdict string) client.VerdictTaken {
		answer := r.want(200, ask{method: "POST", path: judgedPath, token: token, body: verdictOn(&lead, verdict)})
		return decode[client.VerdictTaken](t, answer)
	}
	if give(colleague, "possible").AttachToken != "" {
		t.Error("who did not search may attach")
	}
	taken := give(searcher, "possible")
	path := judgedPath + "/" + taken.Id + "/attachment"
	body := map[string]any{"token": taken.AttachToken, "traveller": map[string]any{"names": []string{"Plantedname"}}}
	isAttached := func() bool {
		return decode[client.Attachment](t, r.do(ask{path: path, token: second})).Traveller.Names != nil
	}
	for name, a := range map[string]ask{
		"another account": {method: "PUT", path: path, token: colleague, body: body},
		"another record":  {method: "PUT", path: samplePath.Replace(judgedPath + "/:adjudication/attachment"), token: searcher, body: body},
	} {
		if p := r.problem("invalid", a); p.Errors[0].Pointer != "/token" || isAttached() {
			t.Errorf("%s: %+v", name, p.Errors)
		}
	}
	r.want(204, ask{method: "PUT", path: path, token: searcher, body: body})

	r.problem("not_found", ask{method: "GET", path: path, token: colleague}) // His account names no post.
	r.problem("forbidden", ask{method: "GET", path: path, role: watchlist.RoleAuditor})
	r.problem("people_only", ask{method: "GET", path: path, role: admin})
	got := decode[client.Attachment](t, r.want(200, ask{method: "GET", path: path, token: second}))
	e := r.lastEvent()
	if got.Traveller.Names[0] != "Plantedname" || e.Operation != "getAttachment" || e.Subject != "adjudication:"+taken.Id {
		t.Errorf("%+v, event %+v", got, e)
	}
	if all := jsonText(t, r.tap.commands) + jsonText(t, r.tap.events) + r.log.String(); strings.Contains(all, "Planted") {
		t.Error("the traveller is in a command, an audit event or the log")
	}
	if give(searcher, "not_same_person").AttachToken != "" {
		t.Error("a traveller who is ruled out may be stored")
	}
}

// TestQueueNamesEntryAndOfficer: the second line reads names in its queue; an auditor, who may read no entry, gets none.
func TestQueueNamesEntryAndOfficer(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.account("one", officer)
	id := watchlist.EntryID(r.enrolled())
	r.plantRecords(watchlist.Adjudication{
		ID: "SEN-0192f0c1-6666-8abc-8def-0123456789ab", Status: watchlist.VerdictPossible, Index: 1,
		Encounter: watchlist.Encounter{Entry: id, By: "one", Band: watchlist.BandStrong},
	})
	e := r.entry(string(id))
	for role, want := range map[watchlist.Role]string{watchlist.RoleSupervisor: e.Names[0].Full, watchlist.RoleAuditor: ""} {
		answer := r.want(200, ask{method: "GET", path: judgedPath + "?entry_id=" + string(id), role: role})
		got := decode[client.AdjudicationList](t, answer).Items
		if len(got) != 1 || got[0].EntryName != want || got[0].SearchedByLogin != "one" {
			t.Errorf("%s reads %+v", role, got)
		}
	}
}

// TestShiftCountsOwnSearches: the count reaches across pages of the audit log, and ends where the shift began.
func TestShiftCountsOwnSearches(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	add := func(n int, by string, outcome watchlist.LeadOutcome) {
		r.logEvents(n, watchlist.AuditEvent{Kind: watchlist.AuditSearch, Principal: by, Outcome: "ok", LeadOutcome: outcome})
	}
	add(5, "one", watchlist.OutcomeRefer)
	r.advance(2 * time.Hour)
	add(3, "one", watchlist.OutcomeRefer)
	add(7, "two", watchlist.OutcomeRefer)
	add(2*stop.ShiftPage, "one", watchlist.OutcomeNone)
	r.advance(11 * time.Hour)
	token := r.account("one", officer)
	got := decode[client.Shift](t, r.want(200, ask{method: "GET", path: "/v1/me/shift", token: token}))
	if got.Searches != 2*stop.ShiftPage+3 || got.Alerts != 3 {
		t.Errorf("%+v", got)
	}
}
