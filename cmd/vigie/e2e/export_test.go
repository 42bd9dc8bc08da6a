//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cluster/store/seal"
)

// TestE2EExport moves a list to another cluster in an encrypted file, and corrects it in a table.
func TestE2EExport(t *testing.T) {
	t.Parallel()
	modelsDir, missingModels := testModels()
	portraits, missingFaces := demoFaces()
	withFaces := missingModels == "" && missingFaces == ""
	strictWatch := map[string]string{"watch.entries_per_day": "1"}
	from := startNodes(t, clustertest.Options{Nodes: 2, Faces: withFaces, ModelsDir: modelsDir, Set: strictWatch})
	to := startNodes(t, clustertest.Options{Nodes: 1, Faces: withFaces, ModelsDir: modelsDir})
	awa, other := newAccount(t, from, "export.awa", "administrator", 0), newAccount(t, from, "export.omar", "administrator", 1)
	operator, receiver, dir := newCLI(t, from), newCLI(t, to), t.TempDir()

	var ids []string
	for _, name := range []string{"WXOUN", "WXODEUX"} {
		entry := strings.NewReplacer("O00012345", "00"+name+"1", "DIALLO", "dit "+name).Replace(exampleEntry(t))
		var added struct{ ID string }
		out := operator.ok("entry", "add", writeFile(t, filepath.Join(dir, name), []byte(entry)), "--json")
		must(t, json.Unmarshal([]byte(out), &added))
		ids = append(ids, added.ID)
	}
	photos := "0 photos"
	if withFaces {
		operator.ok("entry", "face-add", ids[0], filepath.Join(portraits, "profile-picture-3.jpg"))
		photos = "1 photos"
	}
	key, err := seal.NewFileKey()
	must(t, err)
	keyFile, sealed := writeFile(t, filepath.Join(dir, "key"), []byte(key.String())), filepath.Join(dir, "list.zip.age")
	awa.has(awa.ok("export", "--format", "xlsx", "--clerk-sheet", "pt", "--photos", "--encrypt", key.Recipient().String(), "--to", sealed,
		"--reason", "the move"), "2 entries as xlsx")
	receiver.fails(exitUsage, "--identity", "import", "file", sealed)
	receiver.has(receiver.ok("import", "file", sealed, "--identity", keyFile), "2 entries and "+photos+" written")
	must(t, os.Remove(sealed+".vigie-journal"))
	awa.has(awa.ok("import", "file", sealed, "--identity", keyFile), "0 have changed and 2 have not")

	exportLines := func(v *cli, name string) string {
		v.ok("export", "--format", "jsonl", "--to", filepath.Join(dir, name), "--reason", "comparison")
		return regexp.MustCompile(`"vigie_revision":\d+`).ReplaceAllString(string(readFile(t, filepath.Join(dir, name))), "")
	}
	if sent, arrived := exportLines(awa, "sent"), exportLines(receiver, "arrived"); sent != arrived || !strings.Contains(sent, "dit WXOUN") {
		t.Errorf("sent:\n%s\narrived:\n%s", sent, arrived)
	}

	table := filepath.Join(dir, "list.csv")
	awa.ok("export", "--format", "csv", "--to", table, "--reason", "corrections")
	corrected := strings.ReplaceAll(string(readFile(t, table)), "dit WXODEUX", "WXOTROIS")
	awa.has(awa.ok("import", "file", writeFile(t, filepath.Join(dir, "new.csv"), []byte(corrected))), "1 have changed and 1 have not")
	awa.has(awa.ok("import", "file", table), "0 have changed", "only repeats the old one")
	colliding := strings.ReplaceAll(corrected, "WXOTROIS", "WXOQUATRE")
	awa.fails(exitFailure, "", "import", "file", writeFile(t, filepath.Join(dir, "late.csv"), []byte(colliding)))

	other.has(other.ok("entry", "list", "--status", "draft"), "ENTRY") // this waits until the second node has caught up
	other.has(other.ok("status"), "LIST EXPORTED", "by export.awa: 2 entries as xlsx, with photos, encrypted", "the move")
	var status client.ClusterStatus
	if call(t, from, 0, "GET", "/v1/cluster", nil).decode(t, &status); len(status.Exports) != 3 {
		t.Errorf("%d exports are announced", len(status.Exports))
	}
	if events := operator.ok("audit", "list", "--json"); strings.Contains(events, `"watch"`) || !strings.Contains(events, "exportList") {
		t.Errorf("the exports are not audited, or count as browsing:\n%s", events)
	}
	none := filepath.Join(dir, "none.csv")
	awa.fails(exitFailure, "fits the filters", "export", "--format", "csv", "--status", "withdrawn", "--to", none, "--reason", "nothing")
	if left, _ := filepath.Glob(filepath.Join(dir, "*none*")); len(left) > 0 {
		t.Errorf("a refused export left %v", left)
	}
}
