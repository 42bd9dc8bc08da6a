//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"image"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// testE2ECommands goes through the commands that ask a node.
func testE2ECommands(t *testing.T, c *clustertest.Cluster, engine bool) {
	v := newCLI(t, c)
	v.until([]string{"node1", "node2", "node3", "connected", "administrator"}, "status")
	v.has(v.ok("token", "create", "--role", "nonvoter"), "vigie1.", "vigie-run --start join --token ")
	v.fails(exitFailure, `0 nodes are called "nobody"`, "node", "remove", "nobody")
	v.has(v.ok("node", "transfer"), "Another node leads now")
	v.ok("match", "name", "Nobody", "Atall", "--purpose", "test", "--reason", "end-to-end")
	v.has(v.ok("audit", "list", "--newest"), "createJoinToken", "search")
	last := int64(0)
	for line := range strings.Lines(v.ok("audit", "list", "--lines")) {
		var e client.AuditEvent
		if err := json.Unmarshal([]byte(line), &e); err != nil || e.Seq != last+1 {
			t.Fatalf("event %d after %d: %v", e.Seq, last, err)
		}
		last = e.Seq
	}
	if last < 3 {
		t.Errorf("%d events in all", last)
	}
	v.has(v.ok("audit", "verify", "--config", filepath.Join(c.Dir(0), "vigie.yaml")), "ok")
	v.has(v.ok("audit", "verify", "--config", filepath.Join(c.Dir(0), "vigie.yaml"), "--json"), `"events"`, `"last_time"`)
	v.has(v.ok("doctor", "--config", filepath.Join(c.Dir(0), "vigie.yaml")), "is served", "ok    cluster")

	t.Run("entries", func(t *testing.T) { testEntryCommands(t, c) })
	t.Run("accounts", func(t *testing.T) { testAccountCommands(t, c) })
	t.Run("import", func(t *testing.T) { testImportCommand(t, c) })
	t.Run("import file", func(t *testing.T) { testImportFile(t, c, engine) })
	t.Run("edit many", func(t *testing.T) { testEditMany(t, c) })
	t.Run("import source", func(t *testing.T) { testImportSource(t, c) })
	if engine {
		t.Run("import photos", func(t *testing.T) { testImportPhotos(t, c) })
	}
}

func testEntryCommands(t *testing.T, c *clustertest.Cluster) {
	v := newCLI(t, c)
	file := filepath.Join(t.TempDir(), "e.json")
	must(t, os.WriteFile(file, []byte(strings.Replace(exampleEntry(t), "Mamadou", "Zéphirin", 2)), 0o600))
	var w client.EntryWritten
	must(t, json.Unmarshal([]byte(v.ok("entry", "add", file, "--json")), &w))
	v.has(v.ok("entry", "get", w.Id), "Zéphirin DIALLO", "active, revision 1", "SPECIMEN")
	v.has(v.ok("entry", "list", "--name", "zefirin diallo", "--purpose", "test", "--reason", "end-to-end"), w.Id)
	match := []string{"match", "name", "Zefirin", "Djallo", "--birth", "1984", "--purpose", "test", "--reason", "end-to-end", "--explain", "--min-index", fmt.Sprint(w.Index)}
	v.has(v.ok(match...), w.Id, "Zéphirin DIALLO", "LLR", "Stages:", "similarity", "% of names",
		"before any evidence", "carried by: name", "would settle it: The traveller's full date of birth.")
	v.has(v.ok(append(match, "--json")...), `"would_settle"`, "Date de naissance complète du voyageur.", "Data de nascimento completa do viajante.", `"carried_by"`, `"prior"`, `"frequency"`)
	v.fails(exitUsage, "--reason is required", "cluster", "face-search", "off")
	v.has(v.ok("cluster", "face-search", "off", "--reason", "a test of the switch"), "is off")
	v.has(v.ok("status"), "Face search is suspended", "a test of the switch")
	v.ok("cluster", "face-search", "on", "--reason", "the test is over")
	if out := v.ok("status"); strings.Contains(out, "Face search is") {
		t.Errorf("it is on again:\n%s", out)
	}
	v.ok("entry", "edit", w.Id, "--set", "status=suspended", "--set", `births=[{"date":"1985"}]`)
	v.has(v.ok("entry", "get", w.Id), "suspended, revision 2", "1985")
	v.fails(exitUsage, "give --set or --file", "entry", "edit", w.Id, "--set", "a=b", "--file", file)
	v.fails(exitFailure, "404", "entry", "get", w.Id[:len(w.Id)-12]+"000000000000")
	v.fails(exitFailure, "withdraw it first", "entry", "erase", w.Id, "--reason", "end of the test")
	v.has(v.ok("entry", "withdraw", w.Id, "--reason", "end of the test"), "revision  3")
	v.has(v.ok("entry", "erase", w.Id, "--reason", "end of the test"), "erased  1")
	v.fails(exitFailure, "Not found", "entry", "get", w.Id)
	v.has(v.ok("audit", "erasures"), w.Id, "end of the test", "node1 node2 node3")
	if out := v.ok(append(match, "--json")...); strings.Contains(out, w.Id) {
		t.Error("a withdrawn entry matches")
	}
}

func testAccountCommands(t *testing.T, c *clustertest.Cluster) {
	v := newCLI(t, c)
	var u struct {
		Index    int64  `json:"index"`
		Password string `json:"one_time_password"`
	}
	must(t, json.Unmarshal([]byte(v.ok("user", "add", "e2e.officer", "--role", "officer", "--post", "rosso", "--json")), &u))
	settle := func(index int64) { // another node may be a heartbeat behind
		if _, err := c.Converge(t.Context(), uint64(index)); err != nil {
			t.Fatal(err)
		}
	}
	settle(u.Index)
	officer := newCLI(t, c)
	officer.env["VIGIE_CONTEXT"] = filepath.Join(t.TempDir(), "officer.json")
	login := []string{"login", "e2e.officer", "--server", c.URL(1), "--ca", c.Admin.CAFile}
	if code, _, errs := officer.run(t.Context(), "wrong password\n", login...); code != exitFailure || !strings.Contains(errs, "401") {
		t.Errorf("wrong password: exit %d %s", code, errs)
	}
	code, out, errs := officer.run(t.Context(), u.Password+"\nanother long sentence\n", login...)
	if code != exitOK {
		t.Fatalf("login: exit %d %s %s", code, out, errs)
	}
	officer.has(out, "Signed in as e2e.officer (officer)")
	officer.ok("match", "name", "Fanta", "Condé", "--purpose", "test", "--reason", "end-to-end")
	officer.fails(exitFailure, "403", "entry", "list")
	if out := officer.ok("status"); !strings.Contains(out, "You: e2e.officer (user, officer)") || !strings.Contains(out, "List: ") || strings.Contains(out, "CLUSTER") {
		t.Errorf("an officer's status:\n%s", out)
	}
	// The tablet is lost, or the account was disabled: what is signed in there is over, and
	// whoever it belongs to goes on with a new password.
	for i, lost := range [][]string{nil, {"user", "disable", "e2e.officer"}} {
		if lost != nil {
			v.ok(lost...)
		}
		old := u
		if err := json.Unmarshal([]byte(v.ok("user", "renew", "e2e.officer", "--json")), &u); err != nil || u.Password == old.Password {
			t.Fatal(u, err)
		}
		if lost != nil { // A new password alone lets no dismissed person back in.
			settle(u.Index)
			if code, _, _ := officer.run(t.Context(), u.Password+"\nanother long sentence\n", login...); code == exitOK {
				t.Error("a renewal has enabled the account")
			}
			must(t, json.Unmarshal([]byte(v.ok("user", "enable", "e2e.officer", "--json")), &u))
		}
		settle(u.Index)
		officer.fails(exitFailure, "Sign in with 'vigie login'", "match", "name", "Fanta", "--purpose", "test", "--reason", "end-to-end")
		if code, out, errs := officer.run(t.Context(), u.Password+fmt.Sprintf("\nthe long sentence %d\n", i), login...); code != exitOK {
			t.Fatalf("login: exit %d %s %s", code, out, errs)
		}
	}
	// An API key in the context file outlasts the session.
	var k client.KeyCreated
	must(t, json.Unmarshal([]byte(v.ok("key", "create", "e2e kiosk", "--json")), &k))
	settle(k.Index)
	writeFile(t, officer.env["VIGIE_CONTEXT"], mustJSON(t, linkFile{Server: c.URL(1), CA: string(readFile(t, c.Admin.CAFile)), Key: k.Secret}))
	if code, out, errs := officer.run(t.Context(), "the long sentence 1\n", login...); code != exitOK {
		t.Fatalf("login: exit %d %s %s", code, out, errs)
	}
	officer.has(officer.ok("status"), "e2e.officer")
	officer.ok("login", "--out")
	officer.has(officer.ok("status"), "e2e kiosk")
	officer.run(t.Context(), "the long sentence 1\n", login...)

	v.ok("user", "disable", "e2e.officer")
	settle(u.Index)
	officer.fails(exitFailure, "Sign in with 'vigie login'", "match", "name", "Fanta", "--purpose", "test", "--reason", "end-to-end")
	v.has(v.ok("user", "list"), "e2e.officer")

	kiosk := newCLI(t, c)
	kiosk.env["VIGIE_KEY"] = k.Secret
	kiosk.ok("match", "name", "Fanta", "Condé", "--purpose", "test", "--reason", "end-to-end")
	v.has(v.ok("key", "revoke", k.Key.Id, "--json"), `"done"`)
	settle(k.Index)
	kiosk.fails(exitFailure, "401", "match", "name", "Fanta", "--purpose", "test", "--reason", "end-to-end", "--server", c.URL(0))
	v.has(v.ok("key", "list"), "e2e kiosk")
}

const (
	// chunkLines is how many lines an import sends in one request.
	chunkLines = 50
	// importLines fills the import's four parallel requests twice.
	importLines = 2*4*chunkLines + 7
)

// testImportCommand breaks an import off in the middle, resumes it, and undoes
// it.
func testImportCommand(t *testing.T, c *clustertest.Cluster) {
	v := newCLI(t, c)
	dir := t.TempDir()
	list, mapping := filepath.Join(dir, "list.csv"), filepath.Join(dir, "mapping.yaml")
	journal := list + ".vigie-journal"
	var b strings.Builder
	b.WriteString("DOSSIER;MESURE;MOTIF;DATE;NOM;PRENOMS;ALIAS;NAISSANCE;LIEU;SEXE;NATIONALITE;PASSEPORT;EMETTEUR;PHOTO\n")
	for i := range importLines {
		fmt.Fprintf(&b, "IMP-%d;refus;x;%s;KANTÉ;Fodé %c;;%d;;h;MLI;;;\n", i, time.Now().UTC().Format("02/01/2006"), 'A'+i%26, 1950+i%50)
	}
	for path, text := range map[string]string{list: b.String(), mapping: v.ok("import", "mapping")} {
		must(t, os.WriteFile(path, []byte(text), 0o600))
	}
	before := countEntries(t, c)
	args := []string{"import", "csv", list, "--mapping", mapping, "--label", "end-to-end", "--json"}
	ctx, interrupt := context.WithCancel(t.Context())
	go func() { // Ctrl-C as soon as something is in the journal
		for ctx.Err() == nil {
			if j, err := os.ReadFile(journal); err == nil && bytes.Count(j, []byte("\n")) > chunkLines/2 {
				interrupt()
			}
			time.Sleep(time.Millisecond)
		}
	}()
	code, out, _ := v.run(ctx, "", args...)
	interrupt()
	first := importResult(t, out)
	if code == exitOK || first.Written == importLines {
		t.Log("the import was faster than the interruption")
	} else if first.Written == 0 {
		t.Error("broken off before anything was written")
	}
	second := importResult(t, v.ok(args...))
	if second.Batch != first.Batch || second.Written+second.Skipped != importLines {
		t.Errorf("resumed as %+v after %+v", second, first)
	}
	if n := countEntries(t, c) - before; n != importLines {
		t.Errorf("%d entries were made of %d lines", n, importLines)
	}
	third := importResult(t, v.ok(args...))
	if third.Written != 0 || third.Skipped != importLines {
		t.Errorf("a third run wrote: %+v", third)
	}
	// Without the journal's steps everything is sent again, and nothing doubles.
	j, err := os.ReadFile(journal)
	must(t, err)
	must(t, os.WriteFile(journal, j[:bytes.IndexByte(j, '\n')+1], 0o600))
	v.ok(args...)
	if n := countEntries(t, c) - before; n != importLines {
		t.Errorf("%d entries of %d lines after the journal was lost", n, importLines)
	}
	v.has(v.ok("import", "undo", string(first.Batch), "--reason", "end-to-end test"), fmt.Sprint(importLines))
	r := call(t, c, 0, "GET", "/v1/entries?status=withdrawn&limit=500", nil)
	var page client.EntryList
	r.decode(t, &page)
	if len(page.Items) < importLines {
		t.Errorf("only %d entries are withdrawn after the undo", len(page.Items))
	}
}

func importResult(t *testing.T, out string) importReport {
	t.Helper()
	var r importReport
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatalf("%v in %s", err, out)
	}
	return r
}

func countEntries(t *testing.T, c *clustertest.Cluster) int {
	t.Helper()
	leader, err := c.Leader(t.Context())
	must(t, err)
	s, err := c.Status(t.Context(), leader)
	must(t, err)
	return s.Stamp.Entries
}

// testImportPhotos imports people with a good photo, with a bad one, and with
// nothing but a photo: the bad photo is reported with its line, and its entry is
// written all the same.
func testImportPhotos(t *testing.T, c *clustertest.Cluster) {
	faces, missing := testFaces()
	if missing != "" {
		loudSkip(t, missing)
	}
	v := newCLI(t, c)
	dir := t.TempDir()
	london, err := filepath.Glob(filepath.Join(faces, "london_frll", "img_675", "neutral_front__*.jpg"))
	if err != nil || len(london) < 20 {
		t.Fatalf("London faces: %d %v", len(london), err)
	}
	for name, from := range map[string]string{"a.jpg": london[18], "c.jpg": london[19]} {
		b, err := os.ReadFile(from)
		must(t, err)
		must(t, os.WriteFile(filepath.Join(dir, name), b, 0o600))
	}
	must(t, os.WriteFile(filepath.Join(dir, "b.jpg"), jpegBytes(t, image.NewGray(image.Rect(0, 0, 8, 8))), 0o600))
	line := func(name, photo string) string {
		return fmt.Sprintf(`{"category":"smuggler","action":"locate","legal_basis":"b","offence":"o","case_reference":"c","issued":%q,"expires_at":"2090-01-01",%s"photos":[%q]}`+"\n",
			time.Now().UTC().Format(time.DateOnly), name, photo)
	}
	list := filepath.Join(dir, "list.jsonl")
	text := line(`"names":[{"full":"Awa Sarr"}],`, "a.jpg") + line(`"names":[{"full":"Coumba Seck"}],`, "b.jpg") + line("", "c.jpg")
	must(t, os.WriteFile(list, []byte(text), 0o600))
	code, out, errs := v.run(t.Context(), "", "import", "jsonl", list, "--photos", dir, "--json")
	r := importResult(t, out)
	if code != exitFailure || r.Written != 3 || r.Photos != 2 || len(r.Problems) != 1 || r.Problems[0].Line != 2 ||
		!strings.Contains(r.Problems[0].Detail, "image_too_small") {
		t.Fatalf("exit %d %s\n%s", code, errs, out)
	}
	for _, photo := range []string{"a.jpg", "c.jpg"} {
		out := v.ok("match", "photo", filepath.Join(dir, photo), "--purpose", "test", "--reason", "end-to-end", "--json")
		var lead client.Lead
		if err := json.Unmarshal([]byte(out), &lead); err != nil || len(lead.Candidates) == 0 {
			t.Errorf("%s finds nobody: %v %s", photo, err, out)
		}
	}
	testCues(t, v, filepath.Join(dir, "a.jpg"), smiling(london[18]), smiling(london[40]))
	// Again: only the refused photo is tried once more.
	_, out, _ = v.run(t.Context(), "", "import", "jsonl", list, "--photos", dir, "--json")
	if again := importResult(t, out); again.Written != 0 || again.Photos != 0 || len(again.Problems) != 1 {
		t.Errorf("a second run: %s", out)
	}
	must(t, os.WriteFile(list, []byte(text+"\n"), 0o600))
	v.fails(exitFailure, "give --restart to begin a new batch", "import", "jsonl", list, "--photos", dir)
	// Photos belong to the batch: an undo takes back the entries that have some.
	var undo client.UndoReport
	must(t, json.Unmarshal([]byte(v.ok("import", "undo", string(r.Batch), "--reason", "end-to-end test", "--json")), &undo))
	if undo.Undone != 3 || undo.Kept != 0 {
		t.Errorf("undo: %+v", undo)
	}
	if out := v.ok("match", "photo", filepath.Join(dir, "a.jpg"), "--purpose", "test", "--reason", "end-to-end", "--json"); strings.Contains(out, "Awa Sarr") {
		t.Errorf("an entry of the undone batch still matches: %s", out)
	}
}

func smiling(neutral string) string {
	return strings.NewReplacer("neutral", "smiling", "_03.jpg", "_08.jpg").Replace(neutral)
}

// testCues matches with a document whose photo shows a listed person: carried by
// that person, by somebody else, and photographed in the bearer's place.
func testCues(t *testing.T, v *cli, document, bearer, other string) {
	t.Helper()
	for _, c := range []struct {
		name, live string
		want       []string
	}{
		{"its bearer", bearer, nil},
		{"somebody else", other, []string{"document_photo_unlike", "document_photo_resembles_listed"}},
		{"the document itself", document, []string{"photos_identical"}},
	} {
		out := v.ok("match", "photo", c.live, "--document", document, "--purpose", "test", "--reason", "end-to-end", "--json")
		var lead client.Lead
		must(t, json.Unmarshal([]byte(out), &lead))
		var got []string
		for _, cue := range lead.Cues {
			got = append(got, cue.Code)
			if (cue.Code == "document_photo_resembles_listed") != (cue.EntryId != "") || cue.Reason == "" {
				t.Errorf("%s: %+v", c.name, cue)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: cues %v, want %v", c.name, got, c.want)
		}
	}
	table := v.ok("match", "photo", other, "--document", document, "--purpose", "test", "--reason", "end-to-end")
	if !strings.Contains(table, "Note (document_photo_unlike)") {
		t.Errorf("the table does not show the cues:\n%s", table)
	}
	v.fails(exitUsage, "four photos at most", "match", "photo", other, other, other, other, "--document", document, "--purpose", "test", "--reason", "end-to-end")
}
