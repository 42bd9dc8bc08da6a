//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// testEditMany changes a set that takes two requests, after a preview that writes nothing, and undoes the change.
func testEditMany(t *testing.T, c *clustertest.Cluster) {
	const size = 260
	v := newCLI(t, c)
	day := func(months int) string { return time.Now().UTC().AddDate(0, months, 0).Format(time.DateOnly) }
	list := "Dossier;Nom\nOTHER;Specimen WXAUTRE\n"
	for i := range size {
		list += fmt.Sprintf("MANY-%d;Specimen WXSERIE\n", i)
	}
	type report struct {
		Batch                        string
		Changed, Unchanged, Rejected int
		Results                      []client.SetChangeResult
	}
	run := func(args ...string) (r report) {
		_, out, errs := v.run(t.Context(), "", append(args, "--json")...)
		if err := json.Unmarshal([]byte(out), &r); err != nil {
			t.Fatal(err, out, errs)
		}
		return r
	}
	imported := run("import", "file", writeFile(t, filepath.Join(t.TempDir(), "many.csv"), []byte(list)), "--set", "category=smuggler",
		"--set", "action=locate", "--set", "legal_basis=b", "--set", "offence=o", "--set", "releasable_to=MLI", "--set",
		"expires_at="+day(36))
	change := func(args ...string) report {
		return run(append([]string{"entry", "edit-many", "--case", "MANY-", "--reason", "end-to-end test"}, args...)...)
	}
	countries := func(r report) string {
		var e client.Entry
		call(t, c, 0, "GET", "/v1/entries/"+r.Results[size-1].EntryId, nil).decode(t, &e)
		return strings.Join(e.ReleasableTo, " ")
	}
	v.fails(exitUsage, "--all", "entry", "edit-many", "--add-releasable-to", "GMB", "--reason", "end-to-end test")
	if r := change("--review", day(24), "--dry-run"); r.Rejected != size || r.Results[0].Errors[0].Pointer != "/extension_assessment" {
		t.Errorf("a later review without an assessment: %d rejected", r.Rejected)
	}
	args := []string{"--add-releasable-to", "Gambie", "--review", day(24), "--assessment", "the court has renewed these warrants"}
	if preview := change(append(args, "--dry-run")...); preview.Changed != size || preview.Batch != "" || countries(preview) != "MLI" {
		t.Fatalf("the preview changes %d", preview.Changed)
	}
	done := change(args...)
	if done.Changed != size || countries(done) != "MLI GMB" || change(args...).Unchanged != size {
		t.Fatalf("%d changed, %d rejected", done.Changed, done.Rejected)
	}
	v.has(v.ok("entry", "get", done.Results[0].EntryId), "the court has renewed these warrants")
	v.ok("import", "undo", done.Batch, "--reason", "end-to-end test")
	if after := change("--releasable-to", "none", "--dry-run"); countries(done) != "MLI" || after.Changed != size ||
		!after.Results[0].Before.ReviewBy.Equal(done.Results[0].Before.ReviewBy) {
		t.Errorf("after the undo: %+v", after.Results[0])
	}
	ended := run("entry", "withdraw", "--case", "MANY", "--kind", "lifted", "--reason", "end-to-end test", "--yes")
	back := run("entry", "relist", "--case", "MANY-2", "--reason", "end-to-end test", "--yes")
	if ended.Changed != size || back.Changed != 1 {
		t.Errorf("%d ended, and %d came back", ended.Changed, back.Changed)
	}
	v.ok("import", "undo", ended.Batch, "--reason", "end-to-end test")
	v.ok("import", "undo", imported.Batch, "--reason", "end-to-end test")
}
