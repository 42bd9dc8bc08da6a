package api

import (
	"archive/zip"
	"bytes"
	"context"
	"io"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
)

// readArchive returns the texts of all files in a signed archive.
func readArchive(r *rig, answer *httptest.ResponseRecorder) string {
	var texts strings.Builder
	for _, file := range mustRead(zip.NewReader(bytes.NewReader(answer.Body.Bytes()), int64(answer.Body.Len()))).File {
		_, err := io.Copy(&texts, mustRead(file.Open()))
		r.must(err)
	}
	return texts.String()
}

// TestL2DisclosureNamesItsRecipient: what leaves for an authority is audited with whom it
// went to and why, before it leaves.
func TestL2DisclosureNamesItsRecipient(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awa := r.account("one", officer)
	lead := r.leadFor(awa)
	id := decode[client.VerdictTaken](t, r.want(200, ask{method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "confirmed")})).Id
	path, body := judgedPath+"/"+id+"/dossier", map[string]any{"recipient": "Tribunal de Dakar", "reason": "requisition 112/2026"}
	r.problem("people_only", ask{method: "POST", path: path, role: admin, body: body})
	r.person("awa", admin)
	token := r.signedIn("awa")
	r.problem("not_confirmed", ask{method: "POST", path: path, token: token, body: body})
	unconfirmed := map[string]any{"recipient": "Tribunal de Dakar", "reason": "requisition 112/2026", "unconfirmed": true}
	r.want(200, ask{method: "POST", path: path, token: token, body: unconfirmed})
	r.want(200, ask{
		method: "POST", path: judgedPath + "/" + id + "/verdicts", token: r.account("binta", watchlist.RoleSupervisor),
		body: map[string]any{"verdict": "confirmed", "grounds": []string{"fingerprints"}},
	})
	if file := readArchive(r, r.want(200, ask{method: "POST", path: path, token: token, body: body})); !strings.Contains(file, id) {
		t.Errorf("%s", file)
	}
	e := r.lastEvent()
	if e.Kind != watchlist.AuditExport || e.Recipient != "Tribunal de Dakar" || e.Reason != "requisition 112/2026" || string(e.Query) != lead.QueryId || len(e.Entries) != 1 || e.Subject != "adjudication:"+id {
		t.Errorf("%+v", e)
	}
	for _, missing := range []string{"recipient", "reason"} {
		in := map[string]any{"recipient": "Tribunal de Dakar", "reason": "requisition 112/2026"}
		delete(in, missing)
		r.problem("invalid_request", ask{method: "POST", path: path, token: token, body: in})
	}
	r.problem("forbidden", ask{method: "POST", path: path, role: watchlist.RoleSupervisor, body: body})
	r.tap.auditErr = context.DeadlineExceeded
	r.problem("audit_unavailable", ask{method: "POST", path: path, token: token, body: body})
}

// TestL2AuditExport: who saw and did what is given to an authority by a person, for a time that
// makes sense, and the disclosure is recorded before it leaves.
func TestL2AuditExport(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const path, entry = "/v1/audit/exports", "SEN-0192f0c1-3333-7abc-8def-0123456789ab"
	day := testNow.UTC().AddDate(0, 0, -20).Truncate(24 * time.Hour)
	body := func(change ...any) map[string]any {
		out := map[string]any{"entry_id": entry, "since": day.Format(time.RFC3339), "until": day.AddDate(0, 0, 1).Format(time.RFC3339), "recipient": "Tribunal de Dakar", "reason": "requisition 112/2026"}
		for i := 0; i < len(change); i += 2 {
			out[change[i].(string)] = change[i+1]
		}
		return out
	}
	r.problem("people_only", ask{method: "POST", path: path, role: watchlist.RoleAuditor, body: body()})
	r.problem("forbidden", ask{method: "POST", path: path, role: watchlist.RoleSupervisor, body: body()})
	awa := r.person("awa", watchlist.RoleAuditor)
	token := r.signedIn("awa")
	file := readArchive(r, r.want(200, ask{method: "POST", path: path, token: token, body: body("account", "awa")}))
	e := r.lastEvent()
	if e.Kind != watchlist.AuditExport || e.Recipient != "Tribunal de Dakar" || e.Reason != "requisition 112/2026" || len(e.Entries) != 1 || e.Entries[0] != entry || len(e.Changes) != 2 {
		t.Errorf("%+v", e)
	}
	for _, asked := range []string{"du 03/11/2026 00:00:00 UTC au 04/11/2026 00:00:00 UTC", entry, string(awa)} {
		if !strings.Contains(file, asked) {
			t.Errorf("the file does not say that it is about %s", asked)
		}
	}
	for name, in := range map[string]map[string]any{
		"after its end": body("until", day.AddDate(0, 0, -1).Format(time.RFC3339)), "in the future": body("since", testNow.AddDate(0, 0, 1).Format(time.RFC3339), "until", testNow.AddDate(0, 0, 2).Format(time.RFC3339)),
		"a year ago": body("since", day.AddDate(-1, 0, 0).Format(time.RFC3339)),
	} {
		if p := r.problem("invalid", ask{method: "POST", path: path, token: token, body: in}); len(p.Errors) != 1 || p.Errors[0].Pointer != "/since" {
			t.Errorf("%s: %+v", name, p.Errors)
		}
	}
	r.tap.auditErr = context.DeadlineExceeded
	r.problem("audit_unavailable", ask{method: "POST", path: path, token: token, body: body()})
}

// TestNoJournalOfNobody: a login that was typed wrongly gives no signed file which says
// that nothing was done. Whoever is deleted by now is asked about by id.
func TestNoJournalOfNobody(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", watchlist.RoleAuditor)
	token := r.signedIn("awa")
	r.want(201, ask{method: "POST", path: "/v1/users", role: admin, body: map[string]any{"login": "binta", "role": "officer", "post": "rosso", "password": "a long secret sentence"}})
	about := func(field, value string) ask {
		return ask{method: "POST", path: "/v1/audit/exports", token: token, body: map[string]any{
			field: value, "since": testNow.UTC().AddDate(0, 0, -1).Format(time.RFC3339), "recipient": "Tribunal de Dakar", "reason": "requisition 112/2026",
		}}
	}
	for _, x := range [][2]string{{"account", "Binta"}, {"account", "bitna"}} {
		if p := r.problem("invalid", about(x[0], x[1])); len(p.Errors) != 1 || p.Errors[0].Pointer != "/"+x[0] {
			t.Errorf("%v: %+v", x, p.Errors)
		}
	}
	for _, x := range [][2]string{{"account", "binta"}, {"account", "0192f0c1-1111-7abc-8def-0123456789ab"}, {"account", "9f8e7d6c5b4a3f2e"}, {"account", "partner:MLI"}, {"post", "rosso"}, {"post", "a post of before"}} {
		r.want(200, about(x[0], x[1]))
	}
}
