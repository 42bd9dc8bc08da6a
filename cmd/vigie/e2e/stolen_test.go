//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

const accountPassword = "another long sentence"

// steal switches a machine off, and leaves a copy of its data folder in the place of that folder.
func (w *region) steal(m *machine) {
	m.cluster.Kill9(m.node)
	data, original := filepath.Join(m.cluster.Dir(m.node), "data"), filepath.Join(m.cluster.Dir(m.node), "original")
	must(w.t, os.Rename(data, original))
	must(w.t, exec.Command("cp", "-a", original, data).Run())
	w.machines = slices.DeleteFunc(w.machines, func(other *machine) bool { return other == m })
}

// startCopy starts a stolen machine, which may never find a leader.
func (w *region) startCopy(m *machine) {
	ctx, cancel := context.WithTimeout(w.t.Context(), time.Second)
	defer cancel()
	_ = m.cluster.Restart(ctx, m.node)
	until(w.t, patience, "the copy answers", func() bool {
		_, err := request(w.t.Context(), m.cluster, m.node, "GET", "/v1/me", nil)
		return err == nil
	})
}

// keepSearching searches on some nodes with a credential until stop is called, and fails the test if one search fails.
func keepSearching(t *testing.T, c *clustertest.Cluster, credential string, nodes ...int) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var searching sync.WaitGroup
	searching.Go(func() {
		probe := []byte(`{"names":[{"full":"Specimen Xal"}],"purpose":"border_check","reason":"check"}`)
		for i := 0; ctx.Err() == nil; i++ {
			r, err := request(ctx, c, nodes[i%len(nodes)], "POST", "/v1/match", probe, "Authorization", "Bearer "+credential)
			if ctx.Err() == nil && (err != nil || r.status != http.StatusOK) {
				t.Errorf("a search failed: %d %s, %v", r.status, r.body, err)
				return
			}
			time.Sleep(100 * time.Millisecond)
		}
	})
	t.Cleanup(searching.Wait)
	return func() { cancel(); searching.Wait() }
}

func readToken(v *cli) string {
	var link linkFile
	must(v.t, json.Unmarshal(readFile(v.t, v.env["VIGIE_CONTEXT"]), &link))
	return link.Token
}

// prepareVerdict searches for an entry, and returns the function that confirms the lead.
func prepareVerdict(t *testing.T, m *machine, token string, e endingEntry) (confirm func() reply) {
	var lead client.Lead
	probe := `{"documents":[{"type":"passport","number":"` + e.passport + `"}],"purpose":"test","reason":"check"}`
	call(t, m.cluster, m.node, "POST", "/v1/match", []byte(probe), "Authorization", "Bearer "+token).decode(t, &lead)
	body := mustJSON(t, map[string]any{
		"receipt": lead.Receipt, "entry_id": e.id, "verdict": "confirmed",
		"grounds": []string{"fingerprints"},
	})
	return func() reply {
		r, err := request(t.Context(), m.cluster, m.node, "POST", "/v1/adjudications", body, "Authorization", "Bearer "+token)
		must(t, err)
		return r
	}
}

// reportVoter follows the runbook after the theft of the home's first node, as far as the signature.
func (w *region) reportVoter(since time.Time) *operator {
	o := newOperator(w.t, w.home, 1)
	o.input, o.words["LOGIN"], o.words["NAME"] = accountPassword+"\n", "chief", w.home.Name(0)
	o.words["SINCE"], o.words["KEYFILE"] = since.Format(time.RFC3339Nano), w.offlineKeys[w.home]
	o.has(o.follow("Stolen node", 1, 2), "Still to do")
	o.until([]string{"country request", "rotate authority --finish", "change their passwords"}, "status")
	o.follow("Sign with the offline key", 1, 2, 3)
	return o
}

func TestE2EStolenMachines(t *testing.T) {
	t.Parallel()
	w := newRegion(t, 3, "")
	voter, honest, partner, post := w.machines[0], w.machines[1], w.machines[3], w.machines[4]
	old := w.enrolAt(honest, "MLI", 1000*time.Hour)
	newAccount(t, w.home, "chief", "administrator", 1)
	desk, atVoter := newAccount(t, w.home, "desk", "officer", 1), readToken(newAccount(t, w.home, "rosso", "officer", 0))
	atPost := readToken(newAccount(t, w.post, "kidira", "officer", 0))
	stopSearching := keepSearching(t, w.home, readToken(desk), 1, 2)

	// The thief has both machines for a while before anybody knows.
	since, stolenKey := time.Now(), w.home.Admin.Key
	intruder := newAccount(t, w.home, "intruder", "administrator", 2)
	prepareVerdict(t, post, atPost, old)()
	lateAtVoter, lateAtPost := prepareVerdict(t, voter, atVoter, old), prepareVerdict(t, post, atPost, old)
	intruder.until([]string{"kidira"}, "hit", "list")
	w.steal(voter)
	w.steal(post)
	o := w.reportVoter(since)
	for _, credential := range []string{stolenKey, atVoter, readToken(intruder)} {
		if r := call(t, w.home, 1, "GET", "/v1/me", nil, "Authorization", "Bearer "+credential); r.status != http.StatusUnauthorized {
			t.Errorf("a credential of the thief gives %d", r.status)
		}
	}
	o.has(o.follow("Stolen node", 2), "the thief may have made them: intruder") // A second run only reports.
	voterCase := o.words["INCIDENT"]
	o.words["NAME"] = "kidira"
	o.follow("Stolen edge post", 1)
	o.has(o.ok("hit", "list"), "FROM A STOLEN MACHINE")
	o.follow("Stolen edge post", 2)

	w.home.Admin.Key = readToken(o.cli)
	w.startCopy(voter)
	w.startCopy(post)
	lateAtVoter()
	lateAtPost()
	fresh := []endingEntry{w.enrolAt(honest, "MLI", 1000*time.Hour), w.enrolAt(partner, "SEN", 1000*time.Hour)}
	w.home.Admin.Key = stolenKey
	for m, login := range map[*machine]string{voter: "rosso", post: "kidira"} {
		until(t, patience, "the copy signs nobody in", func() bool {
			body := mustJSON(t, client.SessionCreate{Login: login, Password: accountPassword})
			r, _ := request(t.Context(), m.cluster, m.node, "POST", "/v1/sessions", body, "Authorization", "")
			return r.code() == "machine_expelled"
		})
		for _, e := range fresh {
			if r := call(t, m.cluster, m.node, "GET", "/v1/entries/"+e.id+"?consistency=local", nil); r.status != http.StatusNotFound {
				t.Errorf("the copy at %s answers %d for a new entry", login, r.status)
			}
		}
	}
	var records client.AdjudicationList
	if must(t, json.Unmarshal(o.get("/v1/adjudications"), &records)); len(records.Items) != 1 {
		t.Errorf("%d records, want only the one from before the report", len(records.Items))
	}

	o.until([]string{"step 3 of 3"}, "cluster", "keys")
	o.follow("Stolen node", 4)
	must(t, w.home.Trust(readFile(t, filepath.Join(o.dir, "ca.pem"))))
	o.has(o.follow("Stolen node", 5, 6), "STOLEN: "+w.home.Name(0))
	stopSearching()
	o.ok("incident", "add", voterCase, "notified", "by letter")
	o.ok("incident", "add", voterCase, "closed", "all checked")
	for _, login := range []string{"admin", "desk", "rosso"} {
		o.ok("user", "renew", login)
	}
	o.has(o.ok("status"), "LOGIN': chief.")
	o.input = accountPassword + "\nyet another long sentence\n"
	o.typeLine("vigie login chief --new-password")
	until(t, patience, "nothing is left to do", func() bool { return !strings.Contains(o.ok("status"), "STOLEN") })
}

// TestE2EStolenQuorum: the thief has one of two voters, so the other must recover before it can replace anything.
func TestE2EStolenQuorum(t *testing.T) {
	t.Parallel()
	w := newRegion(t, 2, "")
	survivor, partner := w.machines[1], w.machines[2]
	chief := newAccount(t, w.home, "chief", "administrator", 1)
	w.steal(w.machines[0])
	o := newOperator(t, w.home, 1)
	o.env["VIGIE_CONTEXT"], o.words["KEYFILE"] = chief.env["VIGIE_CONTEXT"], w.offlineKeys[w.home]
	o.follow("Lost quorum", 1, 2, 3)
	if code, _, errs := chief.run(t.Context(), "another long sentence\n", "login", "chief"); code != exitOK {
		t.Fatalf("no sign-in after the recovery: %s", errs)
	}
	survivor.link.LeadTo(partnerAddr(t, w.home, 1))
	o.follow("Sign with the offline key", 1, 2, 3)
	o.until([]string{"kidira"}, "status")
	o.ok("cluster", "confirm", "--post", "kidira", "--reason", "head of post called")
	w.enrolAt(survivor, "MLI", 1000*time.Hour)

	o.fails(exitFailure, "say that it is removed", "cluster", "stolen", w.home.Name(0))
	o.ok("cluster", "stolen", w.home.Name(0), "--removed")
	o.until([]string{"country request", "rotate authority --finish", "Nothing that it sent is marked"}, "status")
	o.follow("Sign with the offline key", 1, 2, 3)
	w.home.Admin.Key = readToken(chief)
	w.enrolAt(survivor, "MLI", 1000*time.Hour)
	w.enrolAt(partner, "SEN", 1000*time.Hour)
	until(t, patience, "all have the new keys", func() bool { return !strings.Contains(o.ok("status"), "must take the new keys") })
}
