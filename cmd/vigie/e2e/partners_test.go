//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
)

// neighbours are two countries, each with a cluster of its own, its own authority and
// keys, that have exchanged cards.
type neighbours struct {
	sen, mali   *clustertest.Cluster
	senV, maliV *cli
	// senCard and senPrint are Senegal's card and its fingerprint.
	senCard, senPrint string
}

func newNeighbours(t *testing.T) *neighbours {
	t.Helper()
	set := map[string]string{"listen.partners": "127.0.0.1:0"}
	n := &neighbours{
		sen:  startNodes(t, clustertest.Options{Nodes: 2, Country: "SEN", Set: set}),
		mali: startNodes(t, clustertest.Options{Nodes: 2, Country: "MLI", Set: set}),
	}
	n.senV, n.maliV = newCLI(t, n.sen), newCLI(t, n.mali)
	n.senCard, n.senPrint = countrySetup(t, n.sen)
	maliCard, maliPrint := countrySetup(t, n.mali)
	n.senV.ok("partner", "add", maliCard, "--fingerprint", maliPrint)
	n.maliV.ok("partner", "add", n.senCard, "--fingerprint", n.senPrint)
	return n
}

// lead matches a name on one of Mali's nodes.
func (n *neighbours) lead(t *testing.T, node int, name string) client.Lead {
	t.Helper()
	r := call(t, n.mali, node, "POST", "/v1/match", mustJSON(t, client.MatchRequest{Names: []client.ProbeName{{Full: name}}, Purpose: "test", Reason: "end-to-end test"}))
	r.expect(t, http.StatusOK)
	var l client.Lead
	r.decode(t, &l)
	return l
}

// until waits until each of Mali's nodes finds the entry by a name, or no longer does,
// and gives how long that took.
func (n *neighbours) until(t *testing.T, what, name, entry string, found bool) time.Duration {
	t.Helper()
	begin := time.Now()
	for node := range n.mali.Len() {
		for {
			has := false
			for _, c := range n.lead(t, node, name).Candidates {
				has = has || c.EntryId == entry
			}
			if has == found {
				break
			}
			if time.Since(begin) > patience {
				t.Fatalf("%s: not on %s in time; it says\n%s", what, n.mali.Name(node), n.maliV.ok("status", "--server", n.mali.URL(node)))
			}
			time.Sleep(20 * time.Millisecond)
		}
	}
	took := time.Since(begin)
	t.Logf("%s: on every node after %v", what, took.Round(time.Millisecond))
	return took
}

// TestE2EPartners: two countries of real processes with authorities of their own. An
// entry, a change and a withdrawal of one travel to every node of the other, which can't
// change them, and which holds no byte of what the policy withholds.
func TestE2EPartners(t *testing.T) {
	t.Parallel()
	n := newNeighbours(t)
	setPolicy(t, n.sen, "grants:\n  - partner: MLI\n    groups: [identity]\n    reports: true\ncaveats: []\n")
	n.reportDocuments(t)
	entry := strings.NewReplacer(`"specimen": true`, `"specimen": true, "releasable_to": ["MLI"]`, "Convicted in 2024.", "plantedfacts", "O00012345", "PLANTEDDOC").Replace(exampleEntry(t))
	r := call(t, n.sen, 0, "POST", "/v1/entries", []byte(entry), "Idempotency-Key", "neighbours-1")
	r.expect(t, http.StatusCreated)
	var w client.EntryWritten
	r.decode(t, &w)
	n.until(t, "an entry", "Mamadou Diallo", w.Id, true)
	n.holder(t, w.Id, "holds it")
	n.maliV.has(n.maliV.ok("entry", "get", w.Id), "of SEN's list")

	l := n.lead(t, 1, "Mamadou Diallo")
	if len(l.Stamp.Partners) != 1 || l.Stamp.Partners[0].Origin != "SEN" || l.Stamp.Partners[0].AgeMs > 10*60_000 || l.Candidates[0].Origin.Country != "SEN" {
		t.Errorf("the lead does not say whose list it is from: %+v %+v", l.Stamp, l.Candidates[0].Origin)
	}
	n.maliV.has(n.maliV.ok("match", "name", "Mamadou", "Diallo", "--purpose", "test", "--reason", "end-to-end"), "List of SEN: current", "a copy of an entry of SEN")
	n.maliV.has(n.maliV.ok("status"), "Partner SEN: 1 entries")
	if r := call(t, n.mali, 0, "POST", "/v1/entries/"+w.Id+"/withdraw", []byte(`{"reason":"not ours"}`)); r.status != http.StatusForbidden || r.code() != "foreign_origin" {
		t.Errorf("a copy was changed: %d %s", r.status, r.body)
	}
	n.reports(t, w.Id)
	n.searchHeld(t, w.Id)

	path := "/v1/entries/" + w.Id
	call(t, n.sen, 1, "PATCH", path, []byte(`{"names":[{"kind":"primary","full":"Ousmane SPECIMENCHANGE"}]}`), "If-Match", `"1"`,
		"Content-Type", "application/merge-patch+json").expect(t, http.StatusOK)
	n.until(t, "a change", "Ousmane Specimenchange", w.Id, true)
	n.sameHistory(t)
	if list := n.reported(t); len(list) != 1 || list[0].Issuer != "SEN" {
		t.Errorf("Mali heard of %d documents: %+v", len(list), list)
	}
	n.senV.ok("entry", "withdraw", w.Id, "--reason", "found")
	n.until(t, "a withdrawal", "Ousmane Specimenchange", w.Id, false)
	n.holder(t, w.Id, "has deleted it")

	n.byCourier(t)
}

// holder waits until a node of Senegal has Mali's word on an entry.
func (n *neighbours) holder(t *testing.T, entry, word string) {
	t.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		out := ""
		for i := range n.sen.Len() {
			out += n.senV.ok("entry", "holders", entry, "--server", n.sen.URL(i))
		}
		if strings.Contains(out, word) {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("no %q in time:\n%s", word, out)
		}
	}
}

// sameHistory compares what people would read to each other, once both are at one step, and
// waits for the partner's signature.
func (n *neighbours) sameHistory(t *testing.T) {
	t.Helper()
	for deadline := time.Now().Add(patience); !strings.Contains(n.senV.ok("partner", "show", "MLI"), "signed by both"); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("Mali has not signed what it verified:\n%s", n.maliV.ok("partner", "show", "SEN"))
		}
	}
	n.maliV.has(n.maliV.ok("partner", "show", "SEN"), "the same, by its own word")
	for deadline := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) {
		var told, heard client.Partner
		must(t, json.Unmarshal([]byte(n.senV.ok("partner", "show", "MLI", "--json")), &told))
		must(t, json.Unmarshal([]byte(n.maliV.ok("partner", "show", "SEN", "--json")), &heard))
		if told.Sending.Size == heard.Receiving.Size {
			if told.Sending.History != heard.Receiving.History || len(told.Sending.History) != 24 {
				t.Errorf("%q was told and %q heard", told.Sending.History, heard.Receiving.History)
			}
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("%d steps were told and %d heard", told.Sending.Size, heard.Receiving.Size)
		}
	}
}

// reportDocuments reports a passport of Senegal and one of Mali, both releasable: only the
// first is Senegal's to speak of.
func (n *neighbours) reportDocuments(t *testing.T) {
	t.Helper()
	for _, issuer := range []string{"MLI", "SEN"} {
		body := mustJSON(t, map[string]any{
			"type": "passport", "number": "A7000001", "issuer": issuer, "status": "stolen", "reported": "2026", "reference": "PV 7", "specimen": true,
			"keep_until": time.Now().AddDate(1, 0, 0).UTC().Format(time.RFC3339), "releasable_to": []string{"MLI"},
		})
		call(t, n.sen, 0, "POST", "/v1/documents", body, "Idempotency-Key", "neighbours-document-"+issuer).expect(t, http.StatusCreated)
	}
}

// reported lists the reported documents that Mali holds.
func (n *neighbours) reported(t *testing.T) []client.Report {
	t.Helper()
	var page client.ReportList
	call(t, n.mali, 1, "GET", "/v1/documents", nil).decode(t, &page)
	return page.Items
}

// reports: an officer in Mali decides on Senegal's entry; Senegal learns of it and
// acknowledges, and Mali sees that.
func (n *neighbours) reports(t *testing.T, entry string) {
	t.Helper()
	nextMessage := subscribeRoom(t, n.sen)
	there := &hitWorld{t: t, c: n.mali}
	given := there.report(newAccount(t, n.mali, "mli.awa", "officer", 0), n.maliV.ok("match", "name", "Mamadou", "Diallo", "--purpose", "test", "--reason", "end-to-end", "--json"), "not_same_person")
	second := newAccount(t, n.sen, "sen.binta", "supervisor", 1)
	wait := func(v *cli, words ...string) {
		t.Helper()
		out := ""
		for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
			out = v.ok("hit", "reports")
			if !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(out, w) }) {
				return
			}
		}
		t.Fatalf("no %q in time:\n%s", words, out)
	}
	wait(n.maliV, "sent", given.Id, "waits until")
	wait(second, "received", "MLI", "not_same_person", entry, given.Id, "waits until")
	second.has(nextMessage(), "hit_report.not_same_person", given.Id, `"partner":"MLI"`)
	second.ok("hit", "acknowledge", given.Id)
	second.fails(exitFailure, "409", "hit", "acknowledge", given.Id)
	for deadline := time.Now().Add(patience); strings.Contains(n.maliV.ok("hit", "reports"), "waits until"); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the acknowledgment has not arrived:\n%s", n.maliV.ok("hit", "reports"))
		}
	}
}

// byCourier ends the pairing, which deletes what came, and begins anew with a file in
// place of a link.
func (n *neighbours) byCourier(t *testing.T) {
	t.Helper()
	entry := strings.Replace(exampleEntry(t), `"specimen": true`, `"specimen": true, "releasable_to": ["MLI"]`, 1)
	var w client.EntryWritten
	call(t, n.sen, 0, "POST", "/v1/entries", []byte(entry), "Idempotency-Key", "neighbours-2").decode(t, &w)
	n.until(t, "another entry", "Mamadou Diallo", w.Id, true)
	n.maliV.has(n.maliV.ok("partner", "status"), "1 entries")
	n.maliV.has(n.maliV.ok("partner", "remove", "SEN", "--yes"), "deleted here", "1 entries", "state root")
	n.until(t, "the removal", "Mamadou Diallo", w.Id, false)
	if out := n.maliV.ok("status"); strings.Contains(out, "Partner SEN") {
		t.Errorf("a removed partner's list is still stated:\n%s", out)
	}

	file := filepath.Join(t.TempDir(), "mali.vigie")
	n.senV.ok("partner", "export", "MLI", file)
	n.maliV.fails(exitFailure, "Not found", "partner", "import", file)
	n.maliV.ok("partner", "add", n.senCard, "--fingerprint", n.senPrint, "--courier")
	n.maliV.has(n.maliV.ok("partner", "import", file), "Partner SEN: 1 entries")
	n.until(t, "the file", "Mamadou Diallo", w.Id, true)
	b := readFile(t, file)
	b[len(b)/2] ^= 1
	n.maliV.fails(exitFailure, "damaged", "partner", "import", writeFile(t, file+".bad", b))
}

// searchHeld looks for what was withheld in everything that a node of Mali holds, opened
// with the node's own key.
func (n *neighbours) searchHeld(t *testing.T, entry string) {
	t.Helper()
	must(t, n.mali.Stop(1))
	data := filepath.Join(n.mali.Dir(1), "data")
	key, err := seal.Load(filepath.Join(data, "keys", "node.key"))
	must(t, err)
	reg, err := registry.Open(filepath.Join(data, "registry.db"), key)
	must(t, err)
	v, err := reg.View()
	must(t, err)
	records, found := 0, false
	for r, err := range v.Records() {
		must(t, err)
		records++
		found = found || r.Bucket == registry.BucketEntries && string(r.Key) == entry && bytes.Contains(r.Value, []byte("DIALLO"))
		for _, word := range []string{"plantedfacts", "PLANTEDDOC", "arrest warrant", "DKR-"} {
			if bytes.Contains(r.Value, []byte(word)) {
				t.Errorf("%q is in bucket %s", word, r.Bucket)
			}
		}
	}
	if !found || records < 10 {
		t.Errorf("the copy is not among %d records: nothing was searched", records)
	}
	must(t, v.Close())
	must(t, reg.Close())
	must(t, n.mali.Restart(t.Context(), 1))
}
