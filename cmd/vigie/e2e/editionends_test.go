//go:build e2e

package e2e

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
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
	awaitReader(t, c)
	return &listOffice{newCLI(t, c), t, c, filepath.Join(t.TempDir(), "list")}
}

func (o *listOffice) makeEdition(source string, rows ...string) []string {
	return makeImport(o.test, o.path, rows, "--source", source, "--withdraw-gone")
}

// makeForeign is makeEdition for another service's list of persons written as "id=name".
func (o *listOffice) makeForeign(persons ...string) []string {
	command := makeImport(o.test, o.path, nil, "--all", "--set", "status=active", "--withdraw-gone")
	var file []byte
	for _, p := range persons {
		id, name, _ := strings.Cut(p, "=")
		file = fmt.Appendf(file, `{"id":%q,"schema":"Person","datasets":["sea"],"properties":{"name":[%q]}}`+"\n", id, name)
	}
	writeFile(o.test, o.path, file)
	return command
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

func TestE2EEditionTellsTheKind(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{"Ali XARR;1980-03-14;;;", "Awa XOL;1985-06-17;;;", "Omar XUM;1979-01-20;;;", "Ibou XIT;1990-02-13;;;", stayingRow}
	o.ok(o.makeEdition("mbour", rows...)...)
	want := map[string]client.EndKind{
		o.findActive("Ali XARR"): "executed", o.findActive("Awa XOL"): "lifted", o.findActive("Omar XUM"): "", o.findActive("Ibou XIT"): "",
	}
	next := o.makeEdition("mbour", rows[0]+"arrêté", rows[1]+"levé", rows[2]+"levé", rows[2]+"arrêté", stayingRow)
	next = append(next, "--confirm-gone", "4")
	o.has(o.ok(append(next, "--not-wanted", "arrêté", "--not-wanted", "levé")...), "executed: ", "lifted: ", "no kind stated")
	for id, kind := range want {
		var e client.Entry
		call(t, o.nodes, 0, "GET", "/v1/entries/"+id, nil).decode(t, &e)
		if e.Status != "withdrawn" || e.EndKind != kind {
			t.Errorf("%s is %s as %q, want %q", e.Names[0].Full, e.Status, e.EndKind, kind)
		}
	}
	o.ok("export", "--status", "withdrawn", "--format", "csv", "--to", o.path+".csv", "--reason", "yearly review")
	o.has(string(readFile(t, o.path+".csv")), "end_kind", "executed", "lifted")
}

func TestE2EEditionKeepsOffWhoWasTakenOff(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	first := o.makeEdition("mbour", stayingRow, "Ousmane XARR;1980-03-14;;;")
	o.ok(first...)
	id := o.findActive("Ousmane XARR")
	o.ok("entry", "withdraw", id, "--kind", "lifted", "--reason", "acquitted")
	o.listQuestions(first, 1)
	o.erase(id)
	o.listQuestions(first, 1)

	rows := []string{stayingRow, "Lamine XARR;1980-03-14;;;", "XAR Usman;1980-03-14;A0193456;;"}
	next := o.makeEdition("mbour", rows...)
	questions := o.listQuestions(next, 2)
	o.listQuestions(append(next, "--wanted", questions[0]), 1)
	checkActiveRows(t, o.nodes, rows[:2])
	o.ok(append(next, "--wanted", questions[1])...)
	o.has(o.ok(next...), "0 added, 0 updated, 3 unchanged")

	foreign := o.makeForeign("a=Salem Xarabi", "b=Nuri Xawad")
	o.ok(foreign...)
	id = o.findActive("Nuri Xawad")
	o.ok("entry", "withdraw", id, "--reason", "acquitted")
	o.listQuestions(foreign, 1)
	o.erase(id)
	o.has(o.ok(append(foreign, "--wanted", o.listQuestions(foreign, 1)[0])...), "1 added")
	o.has(o.ok(foreign...), "0 added, 0 updated, 2 unchanged")
}

func TestE2EEditionFollowsAMerge(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{stayingRow, "Ali XARR;1980-03-14;A0193456;D-1;barbu", "Baye XOL;1981;B7719021;D-2;cicatrice"}
	other := []string{"Awa XIT;1990-02-13;;;", "Alioune XUM;1979-01-20;;J-1;"}
	o.ok(o.makeEdition("mbour", rows...)...)
	o.ok(o.makeEdition("joal", other...)...)
	o.ok(o.makeForeign("a=Salem Xarabi", "b=Nuri Xawad", "c=Tarek Xeddin")...)
	o.mergeAndErase("Baye XOL", "Ali XARR")
	o.has(o.ok(o.makeEdition("mbour", rows...)...), "0 added, 0 updated, 3 unchanged", "0 gone")
	o.has(o.ok(o.makeEdition("mbour", rows[0], rows[2])...), "0 added, 0 updated, 2 unchanged", "0 gone")
	o.has(o.ok(append(o.makeEdition("mbour", rows[0]), "--dry-run")...), "1 gone", "has left the list")

	o.mergeAndErase("Nuri Xawad", "Salem Xarabi")
	o.has(o.ok(o.makeForeign("b=Nuri Xawad", "c=Tarek Xeddin")...), "0 added, 0 updated, 2 unchanged", "0 gone")
	o.mergeAndErase("Salem Xarabi", "Ali XARR")
	o.mergeAndErase("Alioune XUM", "Ali XARR")
	o.has(o.ok(o.makeEdition("joal", other...)...), "0 added, 0 updated, 2 unchanged", "0 gone")
	o.has(o.ok(o.makeForeign("a=Salem Xarabi", "b=Nuri Xawad", "c=Tarek Xeddin")...), "0 added, 0 updated, 3 unchanged", "0 gone")
	o.has(o.ok(o.makeEdition("joal", other[0], "Alioune XUM;1979-01-20;C5519077;J-1;")...), "0 added, 1 updated")
	o.has(o.ok(o.makeEdition("mbour", rows[0])...), "merged, so it stays")
	o.has(o.ok(o.makeForeign("c=Tarek Xeddin")...), "merged, so it stays")
	id := o.findActive("Ali XARR")
	o.has(o.ok("entry", "show", id), "Baye XOL", "Nuri Xawad", "A0193456", "B7719021", "C5519077")

	o.ok("entry", "withdraw", id, "--kind", "lifted", "--reason", "acquitted")
	o.erase(id)
	o.listQuestions(o.makeEdition("mbour", rows...), 2)
	o.listQuestions(o.makeEdition("joal", other...), 1)
	o.listQuestions(o.makeForeign("b=Another Name", "c=Tarek Xeddin"), 1)
}
