//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/watchlist"
)

// newAccount makes an account, signs it in at a node and gives its terminal.
func newAccount(t *testing.T, c *clustertest.Cluster, login, role string, node int, flags ...string) *cli {
	t.Helper()
	var u struct {
		Index    int64  `json:"index"`
		Password string `json:"one_time_password"`
	}
	add := append([]string{"user", "add", login, "--role", role, "--json"}, flags...)
	must(t, json.Unmarshal([]byte(newCLI(t, c).ok(add...)), &u))
	if _, err := c.Converge(t.Context(), uint64(u.Index)); err != nil {
		t.Fatal(err)
	}
	v := newCLI(t, c)
	v.env["VIGIE_CONTEXT"] = filepath.Join(t.TempDir(), "context.json")
	if code, out, errs := v.run(t.Context(), u.Password+"\nanother long sentence\n", "login", login, "--server", c.URL(node), "--ca", c.Admin.CAFile); code != exitOK {
		t.Fatalf("login: exit %d %s %s", code, out, errs)
	}
	return v
}

// hitWorld is a cluster with a person to be watched and one to be held, an officer at
// the first node and two of the second line at others.
type hitWorld struct {
	t                      *testing.T
	c                      *clustertest.Cluster
	officer, second, third *cli
}

// enrols adds an entry and waits until all nodes have it.
func (h *hitWorld) enrols(name string, action watchlist.Action) string {
	h.t.Helper()
	e := demo.SpecimenEntries(3, time.Now())[2]
	e.Names, e.Documents, e.Action = []watchlist.Name{{Kind: watchlist.NamePrimary, Script: watchlist.ScriptLatin, Full: name}}, nil, action
	e.Births, e.Sex, e.Nationalities = nil, "", nil // they would rule the namesake of clears out
	r := call(h.t, h.c, 0, "POST", "/v1/entries", mustJSON(h.t, list.EntryInput(&e)), "Idempotency-Key", "e2e-hits-"+strings.ReplaceAll(name, " ", "-"))
	r.expect(h.t, 201)
	var w client.EntryWritten
	r.decode(h.t, &w)
	if _, err := h.c.Converge(h.t.Context(), uint64(w.Index)); err != nil {
		h.t.Fatal(err)
	}
	return w.Id
}

// match searches a name and gives the lead as it is printed.
func (h *hitWorld) match(v *cli, name string) string {
	h.t.Helper()
	return v.ok("match", "name", name, "--purpose", "test", "--reason", "end-to-end test", "--json")
}

// report gives a verdict on the first candidate of a lead.
func (h *hitWorld) report(v *cli, lead, verdict string) (out client.VerdictTaken) {
	h.t.Helper()
	code, text, errs := v.run(h.t.Context(), lead, "hit", "report", "--lead", "-", "--verdict", verdict, "--ground", "face_compared", "--json")
	if code != exitOK || json.Unmarshal([]byte(text), &out) != nil {
		h.t.Fatalf("report: exit %d %s%s", code, text, errs)
	}
	return out
}

// waits gives the record of an entry as soon as a node shows it with as many verdicts.
func (h *hitWorld) waits(node int, entry string, steps int) client.Adjudication {
	h.t.Helper()
	for since, deadline := "0.0", time.Now().Add(patience); time.Now().Before(deadline); {
		var list client.AdjudicationList
		r := call(h.t, h.c, node, "GET", "/v1/adjudications?wait=10&since="+since, nil)
		if r.status != 200 {
			continue // a node that starts, or a busy one
		}
		r.decode(h.t, &list)
		for _, a := range list.Items {
			if a.EntryId == entry && len(a.Steps) >= steps {
				return a
			}
		}
		since = list.Next
	}
	h.t.Fatalf("no record of %s with %d verdicts", entry, steps)
	return client.Adjudication{}
}

// testE2EHits: an officer learns nothing of a person who is to be watched, and the
// second line at once; a wanted person is a hit when two people say so; what is found at
// a post that is cut off, and then loses its power, is not lost.
func testE2EHits(t *testing.T, c *clustertest.Cluster) {
	h := &hitWorld{t, c, newAccount(t, c, "hit.awa", "officer", 0), newAccount(t, c, "hit.binta", "supervisor", 1), newAccount(t, c, "hit.omar", "supervisor", 2)}
	h.discreet()
	wanted := h.enrols("Zerbinetta Wxohalt", watchlist.ActionArrest)
	lead := h.match(h.officer, "Zerbinetta Wxohalt")
	first := h.report(h.officer, lead, "confirmed")
	if !first.Awaits || first.Status != "possible" || first.Advice.Fr == "" {
		t.Errorf("one person makes a hit: %+v", first)
	}
	h.officer.fails(exitFailure, "403", "hit", "list")
	h.waits(1, wanted, 1)
	h.second.has(h.second.ok("hit", "list"), first.Id, "one more must confirm")
	h.second.has(h.second.ok("hit", "decide", first.Id, "--verdict", "confirmed", "--ground", "fingerprints", "--lang", "fr"), "Confirmé")
	h.second.has(h.second.ok("hit", "show", first.Id), "confirmed", "face_compared", "fingerprints", "officer", "supervisor")
	h.third.fails(exitFailure, "409", "hit", "decide", first.Id, "--verdict", "inconclusive", "--ground", "interview")
	newCLI(t, c).fails(exitFailure, "403", "hit", "decide", first.Id, "--verdict", "possible")
	h.officer.fails(exitUsage, "--ground", "hit", "report", "--lead", "x", "--verdict", "confirmed")
	h.clears()
	h.cutOff(wanted)
}

// clears: a traveller who was stopped once for a resemblance is known at the next post.
func (h *hitWorld) clears() {
	h.t.Helper()
	search := []string{"match", "mrz", "P<UTOWXOHALT<<ZERBINETTA<<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<<<<10", "--purpose", "test", "--reason", "end-to-end test"}
	stopped := h.report(h.officer, h.officer.ok(append(search, "--json")...), "not_same_person")
	clear := []string{"hit", "clear", stopped.Id, "--document", "L898902C3", "--until", time.Now().AddDate(0, 3, 0).Format(time.DateOnly), "--reason", "stopped for her name alone"}
	h.officer.fails(exitFailure, "403", clear...)
	begin := time.Now().UTC()
	h.second.ok(clear...)
	h.second.has(h.second.ok("hit", "show", stopped.Id), "ruled out, known by 1 documents")
	h.officer.env["VIGIE_SERVER"] = h.c.URL(1)
	search = append(search, "--lang", "fr")
	const cleared = "déjà vérifié et écarté le "
	said := cleared + begin.Format("02/01/2006")
	if out := h.officer.ok(search...); !strings.Contains(out, said) && !strings.Contains(out, cleared+time.Now().UTC().Format("02/01/2006")) {
		h.t.Errorf("no %q in:\n%s", said, out)
	}
	delete(h.officer.env, "VIGIE_SERVER")
	h.second.ok("hit", "clear", stopped.Id, "--withdraw", "--reason", "at the traveller's wish")
	if out := h.second.ok(search...); strings.Contains(out, cleared) {
		h.t.Errorf("still ruled out:\n%s", out)
	}
}

// varying is what differs between two answers to the same search.
var varying = regexp.MustCompile(`"(query_id|state_hash)": "[^"]*"|"(applied_index|age_ms|entries)": [0-9]+`)

func (h *hitWorld) discreet() {
	h.t.Helper()
	const name = "Quirinella Wxowatch"
	match := func() (lead string) { // a busy machine may keep the leader from being heard
		for late := time.Now().Add(patience); !strings.Contains(lead, `"connected": true`) && time.Now().Before(late); {
			lead = h.match(h.officer, name)
		}
		return lead
	}
	before := match()
	watched := h.enrols(name, watchlist.ActionDiscreetCheck)
	after := match()
	if a, b := varying.ReplaceAllString(before, ""), varying.ReplaceAllString(after, ""); a != b || strings.Contains(after, "receipt") {
		h.t.Errorf("an officer can tell:\n%s\nfrom\n%s", after, before)
	}
	a := h.waits(1, watched, 0)
	if !a.Discreet || a.Status != "possible" || a.Action != "discreet_check" {
		h.t.Errorf("the second line is told %+v", a)
	}
	h.second.has(h.second.ok("hit", "list"), "DISCREET", watched)
	h.second.has(h.match(h.second, name), watched)
	h.second.has(h.second.ok("hit", "decide", a.Id, "--verdict", "not_same_person", "--ground", "document_examined"), "Not this person")
}

// cutOff stops all nodes but the officer's, which keeps the verdict over its own death.
func (h *hitWorld) cutOff(wanted string) {
	h.t.Helper()
	lead := h.match(h.officer, "Zerbinetta Wxohalt")
	for _, n := range []int{1, 2} {
		if err := h.c.Stop(n); err != nil {
			h.t.Error(err)
		}
	}
	for { // a leader that has not noticed yet may write it into its log
		if st, err := h.c.Status(h.t.Context(), 0); err == nil && !st.Stamp.Connected {
			break
		}
		time.Sleep(20 * time.Millisecond)
	}
	kept := h.report(h.officer, lead, "not_same_person")
	if !kept.Kept || !strings.Contains(kept.Advice.Fr, "gardé") {
		h.t.Errorf("a post that is cut off: %+v", kept)
	}
	h.c.Kill9(0)
	restartTogether(h.t, h.c, 0, 1, 2)
	for deadline := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		var a client.Adjudication
		if r := call(h.t, h.c, 1, "GET", "/v1/adjudications/"+kept.Id, nil); r.status == 200 {
			if r.decode(h.t, &a); a.Status != "not_same_person" || a.EntryId != wanted || len(a.Steps) != 1 || !a.Steps[0].Kept || a.Steps[0].Role != "officer" {
				h.t.Errorf("kept, and sent on as %+v", a)
			}
			return
		}
		if time.Now().After(deadline) {
			h.t.Fatal("the verdict of a post that was cut off is lost")
		}
	}
}
