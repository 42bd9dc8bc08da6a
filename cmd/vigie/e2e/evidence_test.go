//go:build e2e

package e2e

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/node/audit/evidence"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
)

// testE2EEvidence: a hit becomes a file for a court, with the entry as the officer saw it,
// which anybody can check, and in which nobody can change anything.
func testE2EEvidence(t *testing.T, c *clustertest.Cluster) {
	h := &hitWorld{t, c, newAccount(t, c, "court.awa", "officer", 0), newAccount(t, c, "court.binta", "supervisor", 1), nil}
	entry := h.enrols("Ysolde Wxocourt", watchlist.ActionRefuse)
	hit := h.report(h.officer, h.match(h.officer, "Ysolde Wxocourt"), "confirmed")
	h.waits(1, entry, 1)
	h.second.ok("hit", "decide", hit.Id, "--verdict", "confirmed", "--ground", "fingerprints")
	call(t, c, 0, "PATCH", "/v1/entries/"+entry, []byte(`{"offence":"changed after the hit"}`), "If-Match", `"1"`, "Content-Type",
		"application/merge-patch+json").expect(t, 200)
	admin, file := newAccount(t, c, "court.greffe", "administrator", 0), filepath.Join(t.TempDir(), "dossier.zip")
	export := []string{"hit", "export", hit.Id, "--to", file, "--recipient", "Tribunal de Dakar", "--reason", "requisition 112/2026"}
	h.second.fails(exitFailure, "403", export...)
	admin.has(admin.ok(export...), "Tribunal de Dakar")
	admin.has(admin.ok("audit", "list", "--newest", "--json"), `"recipient": "Tribunal de Dakar"`)
	out := admin.ok("audit", "verify", file, "--ca", c.Admin.CAFile)
	for late := time.Now().Add(patience); !strings.Contains(out, "2 other nodes remember the same") && time.Now().Before(late); { // busy nodes are left out
		admin.ok(export...)
		out = admin.ok("audit", "verify", file, "--ca", c.Admin.CAFile)
	}
	admin.has(out, "whole and unchanged", "2 other nodes remember the same", "as given by --ca")
	var v dossier.Verified
	must(t, json.Unmarshal([]byte(admin.ok("audit", "verify", file, "--json")), &v))
	if v.Hit.Entry == nil || v.Hit.Entry.Revision != 1 || strings.Contains(v.Hit.Entry.Offence, "changed") || v.Events < 3 || len(v.Missing) > 0 {
		t.Errorf("entry %+v, %d events, missing %v", v.Hit.Entry, v.Events, v.Missing)
	}
	key, sealed, opened := filepath.Join(t.TempDir(), "key"), file+".age", file+".open"
	var pair struct{ Recipient string }
	must(t, json.Unmarshal([]byte(admin.ok("backup", "key", "--out", key, "--json")), &pair))
	admin.ok("hit", "export", hit.Id, "--to", sealed, "--encrypt", pair.Recipient, "--recipient", "Tribunal de Dakar", "--reason", "requisition 112/2026")
	if b := readFile(t, sealed); bytes.Contains(b, []byte("dossier.html")) {
		t.Error("the encrypted file can be read")
	}
	admin.fails(exitUsage, "--identity", "audit", "verify", sealed)
	admin.has(admin.ok("audit", "verify", sealed, "--identity", key, "--open", opened), "whole and unchanged")
	if page := readZip(t, opened)["dossier.html"]; !bytes.Contains(page, []byte("Ysolde Wxocourt")) {
		t.Error("what was in the encrypted file is not the dossier")
	}
	files := readZip(t, file)
	page := string(files["dossier.html"])
	for _, want := range []string{"Ysolde Wxocourt", "court.awa", "court.binta", "empreintes", "end-to-end test", "n&#39;identifie personne"} {
		if !strings.Contains(page, want) && !strings.Contains(page, strings.ReplaceAll(want, "&#39;", "'")) {
			t.Errorf("the page lacks %q", want)
		}
	}
	for name := range files {
		changed := map[string][]byte{}
		for k, b := range files {
			changed[k] = b
		}
		changed[name] = bytes.Replace(files[name], []byte("a"), []byte("b"), 1)
		admin.fails(exitFailure, "does not hold", "audit", "verify", writeZip(t, changed))
		delete(changed, name)
		admin.fails(exitFailure, "does not hold", "audit", "verify", writeZip(t, changed))
	}
	journal := h.whoSaw(admin, entry)
	must(t, c.Stop(2))
	admin.ok(export...)
	admin.has(admin.ok("audit", "verify", file), "log of "+c.Name(2), "TAKEN FROM THE FILE")
	admin.ok(journal...)
	admin.has(admin.ok("audit", "verify", journal[3]), "MISSING", c.Name(2))
	must(t, c.Restart(t.Context(), 2))
}

// whoSaw asks who saw an entry today, on whichever node, and gives the command.
func (h *hitWorld) whoSaw(admin *cli, entry string) []string {
	h.t.Helper()
	h.second.ok("entry", "get", entry)
	file, day := filepath.Join(h.t.TempDir(), "journal.zip"), time.Now().UTC().AddDate(0, 0, -1).Format(time.DateOnly) // midnight may have passed
	export := []string{"audit", "export", "--to", file, "--entry", entry, "--since", day, "--recipient", "Tribunal de Dakar", "--reason", "requisition 113/2026"}
	h.second.fails(exitFailure, "403", export...)
	var v dossier.Verified
	until(h.t, patience, "all nodes give their logs, and two sign that they remember them", func() bool { // busy ones are left out
		admin.ok(export...)
		v = dossier.Verified{}
		must(h.t, json.Unmarshal([]byte(admin.ok("audit", "verify", file, "--ca", h.c.Admin.CAFile, "--json")), &v))
		late := slices.ContainsFunc(v.Journal.Logs, func(l evidence.NodeEvidence) bool { return l.Until > 0 })
		return v.Witnesses == 2 && len(v.Missing) == 0 && !late
	})
	if len(v.Journal.Parts()) != h.c.Len() || v.Hit != nil {
		h.t.Fatalf("%+v", v)
	}
	admin.has(admin.ok("audit", "verify", file), "without a gap", entry)
	files := readZip(h.t, file)
	for _, name := range []string{"journal.html", "events.jsonl"} {
		for _, want := range []string{"court.awa", "court.binta", "end-to-end test", "node1", "node2"} {
			if !strings.Contains(string(files[name]), want) {
				h.t.Errorf("%s lacks %q", name, want)
			}
		}
	}
	seen := map[string]bool{}
	for line := range strings.Lines(string(files["events.jsonl"])) {
		var e struct{ Who, Operation string }
		must(h.t, json.Unmarshal([]byte(line), &e))
		seen[e.Who+" "+e.Operation] = true
	}
	for _, want := range []string{"court.awa match", "court.awa giveVerdict", "court.binta getEntry", "court.binta decideAdjudication", "court.greffe exportDossier"} {
		if !seen[want] {
			h.t.Errorf("%q is not told of: %v", want, seen)
		}
	}
	files["journal.json"] = []byte(strings.Replace(string(files["journal.json"]), `"seq"`, `"sep"`, 1))
	admin.fails(exitFailure, "does not hold", "audit", "verify", writeZip(h.t, files))
	return export
}

func readZip(t *testing.T, path string) map[string][]byte {
	t.Helper()
	z, err := zip.OpenReader(path)
	must(t, err)
	defer z.Close()
	out := map[string][]byte{}
	for _, f := range z.File {
		r, err := f.Open()
		must(t, err)
		if out[f.Name], err = io.ReadAll(r); err != nil {
			t.Fatal(err)
		}
	}
	return out
}

func writeZip(t *testing.T, files map[string][]byte) string {
	t.Helper()
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for name, text := range files {
		w, err := z.Create(name)
		must(t, err)
		if _, err := w.Write(text); err != nil {
			t.Fatal(err)
		}
	}
	path := filepath.Join(t.TempDir(), "changed.zip")
	must(t, z.Close())
	must(t, os.WriteFile(path, b.Bytes(), 0o600))
	return path
}
