//go:build e2e

package e2e

import (
	"encoding/csv"
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"vigie/api/client"
)

// TestE2EFilesThatComeAgainHarmNobody returns a review sheet with swapped codes, an edition with a respelt name, and a register.
func TestE2EFilesThatComeAgainHarmNobody(t *testing.T) {
	t.Parallel()
	o, rows := newListOffice(t), append(makeRows(2), "Souleymane CISSOKHO;1984-03-12;;D-9;")
	o.ok(o.makeEdition("mbour", rows...)...)
	o.returnSwappedSheet()
	checkActiveRows(t, o.nodes, rows)

	id := o.findActive("Souleymane CISSOKHO")
	o.ok("entry", "edit", id, "--set", `warnings=["armed"]`)
	next := o.makeEdition("mbour", rows[0], rows[1], "Souleymane SISSOKO;1984-03-12;;D-9;")
	o.fails(exitHeld, "the entry of Souleymane CISSOKHO stays", next...)
	checkActiveRows(t, o.nodes, rows)
	_, plan, _ := o.run(t.Context(), "", append(next, "--dry-run")...)
	o.ok(append(next, "--wanted", regexp.MustCompile(`same-\w+-\w+`).FindString(plan))...)
	o.has(o.ok("entry", "show", id), "SISSOKO", "armed")

	o.resendRegister()
}

// returnSwappedSheet lifts two entries in a review sheet whose rows have each other's code.
func (o *listOffice) returnSwappedSheet() {
	path := o.path + ".csv"
	o.ok("export", "--review-sheet", "fr", "--format", "csv", "--to", path, "--reason", "yearly review")
	table, err := csv.NewReader(strings.NewReader(string(readFile(o.test, path)))).ReadAll()
	must(o.test, err)
	first, second := table[1], table[2]
	first[9], second[9] = second[9], first[9]
	for _, row := range table[1:3] {
		row[5], row[6] = "levée", "Mandat levé par le juge"
	}
	var text strings.Builder
	must(o.test, csv.NewWriter(&text).WriteAll(table[:3]))
	writeFile(o.test, path, []byte(text.String()))
	o.fails(exitFailure, "the code is that of "+second[0], "import", "file", path)

	// The console has the node read the sheet, and sends its lines on.
	var read client.ListReading
	upload := mustJSON(o.test, client.ListRequest{File: []byte(text.String())})
	call(o.test, o.nodes, 0, "POST", "/v1/imports/read", upload).decode(o.test, &read)
	line := client.ImportLine{Line: 1, Id: read.Lines[0].Id, Revision: read.Lines[0].Revision, Review: read.Lines[0].Review}
	var report client.ImportReport
	body := mustJSON(o.test, client.ImportRequest{Lines: []client.ImportLine{line}})
	call(o.test, o.nodes, 0, "POST", "/v1/imports/review/entries", body).decode(o.test, &report)
	result := report.Results[0]
	if read.Plan[0].Names[0].Full != second[0] || result.Outcome != "rejected" || result.Person.Name != second[0] {
		o.test.Errorf("plan and result must name the person of the code: %+v, %+v", read.Plan[0], result)
	}
	o.lacks(string(mustJSON(o.test, result.Errors))+string(readFile(o.test, o.nodes.LogFile(0))), first[0], second[0])
}

// resendRegister imports a register without a column for sharing, after its passport was reported by hand and after it was found.
func (o *listOffice) resendRegister() {
	var made client.ReportWritten
	out := o.ok("document", "add", "A05556667", "--issuer", "SEN", "--status", "stolen", "--reported", "2026-02-01", "--reference", "PV 13",
		"--releasable-to", "MLI", "--json")
	must(o.test, json.Unmarshal([]byte(out), &made))
	writeFile(o.test, o.path, []byte("type;number;issuer;status;reported;reference\npassport;A05556667;SEN;stolen;2026-02-01;PV 13\n"))
	o.has(o.ok("document", "import", o.path), "0 replaced, 1 unchanged")
	o.has(o.ok("document", "show", made.Id, "--json"), `"MLI"`)
	o.ok("document", "remove", made.Id, "--reason", "found")
	o.erase(made.Id)
	o.fails(exitFailure, "was withdrawn", "document", "import", o.path)

	tooLarge := call(o.test, o.nodes, 0, "POST", "/v1/documents/imports/large", make([]byte, 1<<20+1))
	if tooLarge.status != http.StatusRequestEntityTooLarge || !strings.Contains(string(tooLarge.body), "1048576 bytes") {
		o.test.Errorf("the refusal must give the limit: %s", tooLarge.body)
	}
}
