//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

const exitHeld = 3

// makeImport writes a list, and returns the command that imports it.
func makeImport(t *testing.T, path string, rows []string, flags ...string) []string {
	writeFile(t, path, []byte("Prénoms et nom;Date de naissance;Passeport;Dossier;Observations\n"+strings.Join(rows, "\n")))
	return append([]string{
		"import", "file", path, "--set", "category=smuggler", "--set", "action=locate", "--set", "legal_basis=warrant",
		"--set", "offence=smuggling", "--set", "case_reference=none", "--set", fmt.Sprintf("expires_at=%d-12-31", time.Now().Year()+2),
	}, flags...)
}

// checkActiveRows compares the active entries with the rows of a list.
func checkActiveRows(t *testing.T, c *clustertest.Cluster, want []string) {
	t.Helper()
	var page client.EntryList
	var got []string
	call(t, c, 0, "GET", "/v1/entries?status=active&limit=500", nil).decode(t, &page)
	for _, item := range page.Items {
		var e client.Entry
		call(t, c, 0, "GET", "/v1/entries/"+item.Id, nil).decode(t, &e)
		got = append(got, strings.Join([]string{
			e.Names[0].Full, e.Births[0].Date, append(e.Documents, client.Document{})[0].Number,
			strings.TrimPrefix(e.CaseReference, "none"), strings.TrimPrefix(e.Facts, "Observations : "),
		}, ";"))
	}
	if d := cmp.Diff(slices.Sorted(slices.Values(want)), slices.Sorted(slices.Values(got))); d != "" {
		t.Fatalf("the list (+) is not the file (-):\n%s", d)
	}
}

func TestE2EEditions(t *testing.T) {
	t.Parallel()
	trial, c := startNodes(t, clustertest.Options{Nodes: 1}), startNodes(t, clustertest.Options{Nodes: 1})
	v, dir := newCLI(t, c), t.TempDir()
	first := []string{"Ali XARR;1980-03-14;;;", "Awa XOL;1985-06-17;A0123456;;", "Omar XUM;1979-01-20;;;", "Modou XEF;1975-08-22;;;"}
	command := makeImport(t, filepath.Join(dir, "may.csv"), first)
	newCLI(t, trial).ok(command...)
	v.has(v.ok(command...), "4 entries and 0 photos written")
	v.has(v.ok(makeImport(t, filepath.Join(dir, "copy.csv"), first)...), "0 added, 0 updated, 4 unchanged")

	second := []string{"Ibou XIT;1990-02-13;;;", first[0], "Awa XOLL;1985-06-17;A0123456;;", first[2] + "Arrêté le 3 juin"}
	command = makeImport(t, filepath.Join(dir, "june.csv"), second)
	v.fails(exitHeld, `edition of the list "liste #1"`, append(command, "--dry-run")...)
	command = append(command, "--source", "Mbour")
	_, plan, _ := v.run(t.Context(), "", append(command, "--dry-run", "--withdraw-gone")...)
	v.has(plan, "1 added, 1 updated, 1 unchanged, 1 held, 0 rejected, 0 left out, 2 gone", "Awa XOL  Awa XOLL",
		"from Ibou XIT | 1990-02-13", "--not-wanted arrete-le-3-juin")
	checkActiveRows(t, c, first)

	command = append(command, "--not-wanted", "arrete-le-3-juin")
	var report importReport
	must(t, json.Unmarshal([]byte(v.ok(append(command, "--json")...)), &report))
	checkActiveRows(t, c, slices.Concat(second[:3], first[3:]))
	v.ok("import", "undo", string(report.Batch), "--reason", "wrong file")
	checkActiveRows(t, c, first)
	v.ok(append(command, "--withdraw-gone")...)
	checkActiveRows(t, c, second[:3])
}

// TestE2EThreeMonths: with every default accepted, the third month's persons are wanted, and a task names the others until somebody
// decides.
func TestE2EThreeMonths(t *testing.T) {
	t.Parallel()
	o, rows, dir := newListOffice(t), makeRows(10), t.TempDir()
	o.ok(makeImport(t, filepath.Join(dir, "Mbour janvier 2027.csv"), rows[:6])...)
	o.lacks(o.ok("today"), "unfinished")
	sendMonth := func(name string, rows ...string) []string {
		return makeImport(t, filepath.Join(dir, name), rows)[:3] // The list remembers the flags.
	}
	rows[1] = strings.Replace(rows[1], "1963-02-14", "1964-02-14", 1)
	o.has(o.ok(sendMonth("février.csv", rows[1:8]...)...), `edition of the list "mbour #1"`, "2 added, 1 updated", "NOT FINISHED")
	march := append(slices.Clone(rows[2:9]), "Penda QISSA;31/02/1987;;D-9;")
	o.fails(exitFailure, "Penda QISSA, line 9", sendMonth("mars.csv", march...)...)
	checkActiveRows(t, o.nodes, rows[:9])

	o.nodes.Kill9(0)
	must(t, o.nodes.Restart(t.Context(), 0))
	o.until([]string{"still wanted: 2; rows to decide: 1"}, "today")
	o.has(o.ok("import", "finish"), "Ali XARR", "Awa QOLLE", "line 9")
	o.lacks(o.ok("import", "finish", "--withdraw-gone"), "Ali XARR")
	checkActiveRows(t, o.nodes, rows[2:9])
	o.has(o.ok("today"), "still wanted: 0; rows to decide: 1")
	o.ok(sendMonth("mars corrigé.csv", rows[2:]...)...)
	checkActiveRows(t, o.nodes, rows[2:])
	o.lacks(o.ok("today"), "unfinished")
}
