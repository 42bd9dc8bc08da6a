package api

import (
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

func incidentInput() map[string]any {
	return map[string]any{"title": "a tablet was stolen", "known_at": "2026-11-22T10:00:00Z", "text": "signed in as an officer"}
}

func requestInput() map[string]any {
	return map[string]any{"kind": "access", "title": "by letter", "received_at": "2026-11-20T10:00:00Z", "claimant": map[string]any{
		"names": []any{map[string]any{"full": "Planted Claimant"}}, "birth": map[string]any{"date": "1984-05"}, "documents": []any{map[string]any{"number": "PLANTED77", "issuer": "GIN"}},
		"contact": "BP 12, Dakar", "proof": "passport shown",
	}}
}

// TestL30IncidentsShowTheirClock: while the authority has not been told, everybody who looks
// at the cluster sees by when it must be.
func TestL30IncidentsShowTheirClock(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	boss := r.account("boss", admin)
	r.problem("people_only", ask{method: "POST", path: "/v1/incidents", role: admin, body: incidentInput()})
	id := decode[client.CaseWritten](t, r.want(200, ask{method: "POST", path: "/v1/incidents", token: boss, body: incidentInput()})).Id
	running := func() []client.RunningCase {
		return decode[client.ClusterStatus](t, r.want(200, ask{
			method: "GET", path: "/v1/cluster", role: watchlist.RoleSupervisor,
		})).Incidents
	}
	if got := running(); len(got) != 1 || got[0].Id != id || got[0].Late || got[0].Due.Format("2006-01-02") != "2026-11-25" {
		t.Errorf("%+v", got)
	}
	step := func(act string) map[string]any { return map[string]any{"act": act, "text": "letter 12"} }
	steps := "/v1/incidents/" + id + "/steps"
	r.problem("bad_transition", ask{method: "POST", path: steps, token: boss, body: step("closed")})
	r.problem("invalid", ask{method: "POST", path: steps, token: boss, body: step("answered")})
	r.problem("not_found", ask{method: "POST", path: "/v1/subject-requests/" + id + "/steps", token: boss, body: step("note")})
	r.want(200, ask{method: "POST", path: steps, token: boss, body: step("notified")})
	if got := running(); len(got) != 0 {
		t.Errorf("told, and still %+v", got)
	}
	list := decode[client.CaseList](t, r.want(200, ask{method: "GET", path: "/v1/incidents", role: watchlist.RoleAuditor}))
	if len(list.Items) != 1 || list.Items[0].MetAt.IsZero() || list.Items[0].Late {
		t.Errorf("%+v", list)
	}
}

// TestL22SubjectRequests: a request has its deadline, is searched by the person's own data,
// and what they said of themselves is in no log and no audit event.
func TestL22SubjectRequests(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	boss := r.account("boss", admin)
	r.problem("forbidden", ask{method: "GET", path: "/v1/subject-requests", role: watchlist.RoleAuditor})
	id := decode[client.CaseWritten](t, r.want(200, ask{
		method: "POST", path: "/v1/subject-requests", token: boss, body: requestInput(),
	})).Id
	suspended := r.enrolled()
	r.alter(suspended, func(e *watchlist.Entry) { e.Status = watchlist.StatusSuspended })
	r.want(200, ask{method: "POST", path: "/v1/subject-requests/" + id + "/search", token: boss, body: map[string]any{}})
	p := r.tap.probes[len(r.tap.probes)-1]
	if p.Names[0].Full != "Planted Claimant" || p.Documents[0].Number != "PLANTED77" || p.Birth.From.Year != 1984 || p.FirstLine {
		t.Errorf("searched by %+v", p)
	}
	for e, err := range p.Besides { // what matches no traveller is held all the same
		if err != nil || e.ID != watchlist.EntryID(suspended) {
			t.Errorf("compared besides: %s %v", e.ID, err)
		}
		suspended = ""
	}
	if suspended != "" {
		t.Error("a suspended entry is not compared")
	}
	if e := r.lastEvent(); e.Kind != watchlist.AuditSearch || e.Subject != "case:"+id || !strings.Contains(e.Reason, id) {
		t.Errorf("%+v", e)
	}
	steps := "/v1/subject-requests/" + id + "/steps"
	r.problem("invalid", ask{method: "POST", path: steps, token: boss, body: map[string]any{"act": "answered", "text": "letter"}})
	r.problem("invalid", ask{method: "POST", path: steps, token: boss, body: map[string]any{"act": "extended", "text": "abroad", "due": "2027-11-20T10:00:00Z"}})
	r.want(200, ask{method: "POST", path: steps, token: boss, body: map[string]any{"act": "extended", "text": "abroad", "due": "2027-01-20T10:00:00Z"}})
	r.want(200, ask{method: "POST", path: steps, token: boss, body: map[string]any{"act": "answered", "text": "letter", "reply": "restricted"}})
	list := decode[client.CaseList](t, r.want(200, ask{method: "GET", path: "/v1/subject-requests", role: admin}))
	if c := list.Items[0]; len(list.Items) != 1 || c.Due.Format("2006-01-02") != "2027-01-20" || c.MetAt.IsZero() || c.Claimant.Birth.Date != "1984-05" || len(c.Steps) != 4 {
		t.Errorf("%+v", list)
	}
	events := jsonText(t, r.tap.events)
	for _, planted := range []string{"Planted", "PLANTED77", "BP 12"} {
		if strings.Contains(events, planted) || strings.Contains(r.log.String(), planted) {
			t.Errorf("%q is in the log or in an audit event", planted)
		}
	}
}

// TestL25CanariesAreSecret: who reads entries does not learn which are made up to catch them.
func TestL25CanariesAreSecret(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	r.want(200, ask{method: "POST", path: "/v1/canaries", role: watchlist.RoleAuditor, body: map[string]any{"entry_id": id, "reason": "made up"}})
	if list := decode[client.CanaryList](t, r.want(200, ask{method: "GET", path: "/v1/canaries", role: admin})); len(list.Items) != 1 || list.Items[0].EntryId != id {
		t.Errorf("%+v", list)
	}
	r.problem("forbidden", ask{method: "GET", path: "/v1/canaries", role: watchlist.RoleSupervisor})
	if rec := r.want(200, ask{method: "GET", path: "/v1/entries/" + id, role: watchlist.RoleSupervisor}); strings.Contains(rec.Body.String(), "made up") {
		t.Errorf("the entry tells: %s", rec.Body)
	}
	r.want(200, ask{method: "POST", path: "/v1/canaries", role: admin, body: map[string]any{"entry_id": id, "reason": "no more", "drop": true}})
	if list, _ := registry.Canaries.List(r.node.Registry); len(list) != 0 {
		t.Errorf("%+v", list)
	}
}
