//go:build e2e

package e2e

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
)

// testE2ENoTrace plants values in an entry, in probes and in refused requests,
// and searches everything that the nodes have written since: neither the probe
// nor, in clear, the entry may be found.
func testE2ENoTrace(t *testing.T, c *clustertest.Cluster, engine bool) {
	entries := demo.SpecimenEntries(3, time.Now())
	in := list.EntryInput(&entries[2])
	in.Names = []client.Name{{Kind: "primary", Full: "Xaarkanam Entrywitness"}}
	in.Documents = []client.Document{{Type: "passport", Number: "EW7351094", Issuer: "UTO"}}
	needles := map[string][]byte{
		"entry name": []byte("Entrywitness"), "entry document": []byte("EW7351094"),
		"probe name": []byte("Probewitness"), "probe document": []byte("PW8462057"),
		"refused name": []byte("Refusedwitness"), "password": []byte("Passwordwitness"),
	}
	probe := client.MatchRequest{
		Names: []client.ProbeName{{Full: "Xaarkanam Probewitness"}}, Documents: []client.ProbeDocument{{Number: "PW8462057"}},
		Purpose: "test", Reason: "end-to-end test",
	}
	if dir, missing := demoFaces(); engine && missing == "" {
		photo := readFile(t, filepath.Join(dir, "profile-picture-1.jpg"))
		// A JPEG that is encoded again shares no run of 64 bytes with the original.
		needles["probe photo"] = photo[len(photo)/2 : len(photo)/2+64]
		probe.Photos = []client.PhotoInput{{Image: photo}}
	}
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, in), "Idempotency-Key", "e2e-trace").expect(t, http.StatusCreated)
	for n := range c.Len() {
		call(t, c, n, "POST", "/v1/match", mustJSON(t, probe)).expect(t, http.StatusOK)
		refused := []byte(`{"names":[{"full":"Refusedwitness","nose":"Refusedwitness"}],"purpose":"Refusedwitness","reason":"x"}`)
		if r := call(t, c, n, "POST", "/v1/match", refused); r.status/100 != 4 || bytes.Contains(r.body, []byte("Refusedwitness")) {
			t.Errorf("a refused request: %d %s", r.status, r.body)
		}
		search := []byte(`{"q":"Refusedwitness","purpose":"test","reason":"end-to-end test"}`)
		if r := call(t, c, n, "POST", "/v1/entries/search", search); r.status != http.StatusOK {
			t.Errorf("search: %d %s", r.status, r.body)
		}
		search = []byte(`{"text":"Refusedwitness -\"Refusedwitness","purpose":"test","reason":"end-to-end test"}`)
		if r := call(t, c, n, "POST", "/v1/entries/search", search); r.status != http.StatusUnprocessableEntity || bytes.Contains(r.body, []byte("Refusedwitness")) {
			t.Errorf("a refused search: %d %s", r.status, r.body)
		}
		searchText(t, c, n, "Refusedwitness", 1)
		call(t, c, n, "POST", "/v1/sessions", []byte(`{"login":"refusedwitness","password":"Passwordwitness"}`))
	}
	var files int
	for n := range c.Len() {
		traces, err := clustertest.Find(c.Dir(n), needles)
		must(t, err)
		for what, file := range traces.Found {
			t.Errorf("%s is in %s", what, file)
		}
		files += traces.Files
	}
	if files < 3*5 {
		t.Errorf("only %d files searched", files)
	}
	// The search itself must work.
	dir := t.TempDir()
	var all []byte
	for _, v := range needles {
		all = append(append(all, v...), '\n')
	}
	must(t, os.WriteFile(filepath.Join(dir, "planted"), all, 0o600))
	if traces, err := clustertest.Find(dir, needles); err != nil || len(traces.Found) < len(needles) {
		t.Errorf("the search finds only %v of %d planted values: %v", traces.Found, len(needles), err)
	}
}
