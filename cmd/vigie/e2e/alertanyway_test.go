//go:build e2e

package e2e

import (
	"net/http"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EAlertAnyway: two administrators who have seen the false alerts make an entry alert anyway.
// That is audited, reaches an edge post, outlasts a change, and ends with the names.
func TestE2EAlertAnyway(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.join()
	awa, binta := newAccount(t, o.home, "anyway.awa", "administrator", 0), newAccount(t, o.home, "anyway.binta", "administrator", 0)
	id := enrolDetailed(t, o.home).Id
	patch := func(body string) reply {
		path := "/v1/entries/" + id
		revision := call(t, o.home, 0, "GET", path, nil).header.Get("ETag")
		return call(t, o.home, 0, "PATCH", path, []byte(body), "If-Match", revision, "Content-Type", "application/merge-patch+json")
	}
	mustPatch := func(body string) string {
		r := patch(body)
		r.expect(t, http.StatusOK)
		return string(r.body)
	}
	mustPatch(`{"parents":null}`)
	if r := patch(`{"alert_override":{"state":"approved"}}`); r.status/100 != 4 {
		t.Errorf("an override by a change of the entry: %d %s", r.status, r.body)
	}
	step := func(name string, more ...string) []string {
		return append([]string{"entry", "alert-anyway", name, id, "--reason", "expected at Rosso this week"}, more...)
	}
	namesake := []byte(`{"purpose":"border_check","reason":"lane 3","names":[{"full":"Mamadou DIALLO"}],"birth":{"date":"1990-02-03"},
		"nationality":"SEN","documents":[{"type":"passport","number":"A01234567","issuer":"SEN"}]}`)
	wantThreshold := func(c *clustertest.Cluster, want client.CandidateThreshold, when string) {
		t.Helper()
		var lead client.Lead
		call(t, c, 0, "POST", "/v1/match", namesake).decode(t, &lead)
		if len(lead.Candidates) != 1 || lead.Candidates[0].Threshold != want {
			t.Errorf("%s a namesake's candidates are %+v, want one %s the threshold", when, lead.Candidates, want)
		}
	}
	o.homeV.fails(exitFailure, "people_only", step("propose", "--yes")...)
	awa.fails(exitFailure, "nothing was changed", step("propose")...)
	awa.ok(step("propose", "--yes")...)
	awa.fails(exitFailure, "same_person", step("approve", "--yes")...)
	wantThreshold(o.home, client.CandidateThresholdBelow, "before the approval")
	code, _, shown := binta.run(t.Context(), "yes\n", step("approve")...)
	if code != exitOK {
		t.Fatalf("approve: exit %d\n%s", code, shown)
	}
	binta.has(shown, "Expected false leads by name", "Would single the person out", "expected at Rosso this week")
	binta.has(binta.ok("audit", "list", "--newest", "--json"), "alert_override=approve", "name_alerts_per_day=")

	mustPatch(`{"facts":"seen again"}`)
	awaitEntry(t, o.post, "the override at the post", id, func(e *client.Entry) bool {
		return e.Facts == "seen again" && e.AlertOverride.State == client.AlertOverrideStateApproved
	})
	wantThreshold(o.home, client.CandidateThresholdAbove, "at home")
	wantThreshold(o.post, client.CandidateThresholdAbove, "at the post")
	awa.has(mustPatch(`{"names":[{"kind":"primary","full":"Ibrahima BA"}]}`), "alert_override_ended")
	awaitEntry(t, o.post, "the end of the override", id, func(e *client.Entry) bool { return e.AlertOverride.State == "" })
	binta.fails(exitFailure, "nothing is proposed", step("approve", "--yes")...)
	awa.ok(step("propose", "--yes")...)
	binta.ok(step("withdraw")...)
	if history := awa.ok("entry", "history", id); strings.Count(history, "alert_override") != 5 {
		t.Errorf("proposed, approved, ended, proposed and withdrawn, but the history is:\n%s", history)
	}
}
