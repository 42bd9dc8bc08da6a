//go:build e2e

package e2e

import (
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// listOffice is an administrator who imports editions into a cluster of one node.
type listOffice struct {
	*cli
	test  *testing.T
	nodes *clustertest.Cluster
	path  string
}

func newListOffice(t *testing.T) *listOffice {
	c := startNodes(t, clustertest.Options{Nodes: 1})
	awaitLevel(t, c)
	return &listOffice{newCLI(t, c), t, c, filepath.Join(t.TempDir(), "list")}
}

func (o *listOffice) makeEdition(source string, rows ...string) []string {
	return makeImport(o.test, o.path, rows, "--source", source, "--withdraw-gone")
}

// findActive returns the id of the active entry with a primary name, or "".
func (o *listOffice) findActive(name string) string {
	var page client.EntryList
	call(o.test, o.nodes, 0, "GET", "/v1/entries?status=active", nil).decode(o.test, &page)
	for _, e := range page.Items {
		if e.Names[0].Full == name {
			return e.Id
		}
	}
	return ""
}

// listQuestions runs an import that must hold some persons who were taken off, and returns the ids of its questions.
func (o *listOffice) listQuestions(command []string, want int) []string {
	o.test.Helper()
	code, out, errs := o.run(o.test.Context(), "", command...)
	ids := slices.Compact(regexp.MustCompile(`withdrawn-[0-9a-f]{8}`).FindAllString(out, -1))
	if code != exitHeld || len(ids) != want {
		o.test.Fatalf("exit %d, want %d questions:\n%s%s", code, want, out, errs)
	}
	return ids
}

func (o *listOffice) erase(id string) { o.ok("entry", "erase", id, "--reason", "by order") }

func (o *listOffice) mergeAndErase(duplicate, into string) {
	id := o.findActive(duplicate)
	var stays client.Entry
	call(o.test, o.nodes, 0, "GET", "/v1/entries/"+o.findActive(into), nil).decode(o.test, &stays)
	o.ok("entry", "edit", id, "--set", "case_reference="+stays.CaseReference)
	o.ok("entry", "merge", id, "--into", o.findActive(into), "--reason", "same person")
	o.has(o.ok("entry", "show", id), "merged into", o.findActive(into))
	o.erase(id)
}

const stayingRow = "Modou XEF;1975-08-22;;;"
