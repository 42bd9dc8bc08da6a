//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/watchlist"
)

// enrolUntil lists a name for some days from now, and returns the node's answer.
func enrolUntil(t *testing.T, c *clustertest.Cluster, name string, days int) string {
	t.Helper()
	e := demo.SpecimenPerson(days+100, name, time.Now().AddDate(0, -1, 0))
	end := time.Now().AddDate(0, 0, days).UnixMilli()
	e.Action, e.ReviewBy, e.ExpiresAt = watchlist.ActionRefuse, end, end
	r, err := patiently(t, c, 0, "POST", "/v1/entries", mustJSON(t, list.EntryInput(&e)))
	if must(t, err); r.status != 201 {
		t.Fatalf("enrol: %d %s", r.status, r.body)
	}
	return string(r.body)
}

// TestE2EDoubtUntilConfirmed: a sole voter comes back after two months. It works, orders nothing on an entry that may have expired,
// and says so everywhere, until its date is confirmed.
func TestE2EDoubtUntilConfirmed(t *testing.T) {
	t.Parallel()
	const away, check = 60 * 24 * time.Hour, "may have expired: check before acting"
	c := startNodes(t, clustertest.Options{Nodes: 1})
	admin, config := newCLI(t, c), filepath.Join(c.Dir(0), "vigie.yaml")
	enrolUntil(t, c, referredName, 30)
	awaitLevel(t, c)
	restartShifted(t, c, 0, away)
	date := time.Now().Add(away).UTC().Format(time.DateOnly)

	admin.has(enrolUntil(t, c, "Quirinella Wxowatch", 40), "may_have_expired")
	admin.has(admin.ok("status"), "The clock of "+c.Name(0)+" is in doubt", "vigie clock confirm "+date)
	admin.has(admin.ok("today"), "is in doubt")
	admin.has(string(call(t, c, 0, "GET", "/metrics", nil).body), "vigie_clock_in_doubt 1")
	admin.fails(exitFailure, "is in doubt", "doctor", "--config", config)
	admin.fails(exitFailure, "clock_in_doubt", "entry", "erase", "--ended", "--reason", "retention")

	h := &hitWorld{t: t, c: c, second: newAccount(t, c, "second.line", "supervisor", 0)}
	search := func(name string) string {
		return admin.ok("match", "name", name, "--purpose", "test", "--reason", "end-to-end test")
	}
	admin.has(search("Nobody Atall"), "No candidate", "CLOCK IN DOUBT")
	admin.has(search(referredName), check)
	lead := h.match(h.second, referredName)
	h.report(newAccount(t, c, "third.line", "supervisor", 0), lead, "confirmed")
	hit := h.report(h.second, lead, "confirmed")
	if !hit.EntryNow.MayHaveExpired || hit.EntryNow.Action != "" || !strings.Contains(hit.Advice.En, check) {
		t.Errorf("the hit orders a measure: %+v, %s", hit.EntryNow, hit.Advice.En)
	}
	h.second.fails(exitFailure, "--validity-checked", "hit", "follow-up", hit.Id, "--measure", "refused")
	h.second.ok("hit", "follow-up", hit.Id, "--measure", "refused", "--validity-checked")

	h.second.fails(exitFailure, "403", "clock", "confirm", date)
	admin.fails(exitFailure, "other_date", "clock", "confirm", time.Now().Format(time.DateOnly))
	admin.has(admin.runPreviewed("no longer be found: 2.", "clock", "confirm", date), "Entries ended by this: 2.")
	if lead := search(referredName); !strings.Contains(lead, "No candidate") || strings.Contains(lead, "DOUBT") {
		t.Errorf("after the confirmation: %s", lead)
	}
}

// TestE2EWitnessOutranksConfirmation: the other voters name a member's doubt, and no administrator's word ends it against them.
func TestE2EWitnessOutranksConfirmation(t *testing.T) {
	t.Parallel()
	const ahead = 100 * 24 * time.Hour
	c := startNodes(t, clustertest.Options{Nodes: 3})
	admin := newCLI(t, c)
	restartShifted(t, c, 2, ahead)
	admin.until([]string{"The clock of " + c.Name(2) + " is in doubt"}, "status")
	until(t, patience, "the member hears the others", func() bool {
		return strings.Count(string(call(t, c, 2, "GET", "/v1/cluster", nil).body), `"reachable":true`) == 3
	})
	body := mustJSON(t, client.ClockConfirmation{Date: time.Now().Add(ahead).UTC().Format(time.DateOnly)})
	admin.has(string(call(t, c, 2, "POST", "/v1/clock/confirm", body).body), "clock_in_doubt", "The doubt stays")
}

// TestE2EEndsAreAnnounced: a key's end is told before and after, and a record that has ended comes back with a warning.
func TestE2EEndsAreAnnounced(t *testing.T) {
	t.Parallel()
	const later = 48 * time.Hour
	c := startNodes(t, clustertest.Options{Nodes: 1})
	admin := newCLI(t, c)
	admin.has(enrolUntil(t, c, referredName, -1), "already_ended")
	report := mustJSON(t, client.ReportInput{
		Type: "passport", Number: "QX0158826", Issuer: "UTO", Status: "stolen", Reported: "2020-03-01", Reference: "PV 77",
		KeepUntil: time.Now().Add(-time.Hour),
	})
	admin.has(string(call(t, c, 0, "POST", "/v1/documents", report).body), "already_ended")

	var key client.KeyCreated
	must(t, json.Unmarshal([]byte(admin.ok("key", "create", "kiosk", "--days", "1", "--json")), &key))
	admin.has(admin.ok("status"), `The API key "kiosk" expires on`)
	_, said, _ := admin.run(t.Context(), "", "doctor", "--config", filepath.Join(c.Dir(0), "vigie.yaml"))
	admin.has(said, `The API key "kiosk" expires on`)
	admin.has(string(call(t, c, 0, "GET", "/metrics", nil).body), `vigie_expiries{kind="api_key"} 1`)
	holder := newCLI(t, c)
	holder.env["VIGIE_KEY"] = key.Secret
	_, _, note := holder.run(t.Context(), "", "status")
	holder.has(note, "Your API key expires on")

	restartShifted(t, c, 0, later)
	admin.ok("clock", "confirm", time.Now().Add(later).UTC().Format(time.DateOnly))
	holder.fails(exitFailure, "The API key expired on", "status")
	holder.env["VIGIE_KEY"] = key.Secret[:len(key.Secret)-8] + "aaaaaa" + key.Secret[len(key.Secret)-2:]
	if _, _, note := holder.run(t.Context(), "", "status"); !strings.Contains(note, "401") || strings.Contains(note, "expired") {
		t.Errorf("a wrong secret is told: %s", note)
	}
}
