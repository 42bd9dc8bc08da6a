//go:build e2e

package e2e

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
)

// importPlain imports a file of some name with no flag but the required ones and those given, and returns all that it prints.
func (o *listOffice) importPlain(name, content string, flags ...string) string {
	path := filepath.Join(o.test.TempDir(), name)
	command := makeImport(o.test, path, nil, flags...)
	writeFile(o.test, path, []byte(content))
	_, out, errs := o.run(o.test.Context(), "", command...)
	return out + errs
}

func (o *listOffice) expectListed(want bool, names ...string) {
	o.test.Helper()
	for _, name := range names {
		if (o.findActive(name) != "") != want {
			o.test.Errorf("%s: listed is not %v", name, want)
		}
	}
}

// TestE2EARowThatSaysSoEndsItsEntry: without a flag, however many rows say so, and whether or not the list has a name.
func TestE2EARowThatSaysSoEndsItsEntry(t *testing.T) {
	t.Parallel()
	const headers = "Prénoms et nom;Date de naissance;Statut;Observations\n"
	const first = headers + "Awa XAL;1981-03-14;recherchée;\nBirame XEB;1972-06-21;recherché;\nCoumba XIC;1990-11-02;;\n" +
		"Demba XOD;1985-08-17;recherché;\nElhadj XUF;1969-01-23;;\nFodé XYG;1977-04-19;recherché;\n"
	const second = headers + "Awa XAL;1981-03-14;acquittée;\nBirame XEB;1972-06-21;décédé;\nCoumba XIC;1990-11-02;;Non-lieu\n" +
		"Demba XOD;1985-08-17;recherché;\nElhadj XUF;1969-01-23;;Son frère a été acquitté\n"
	for _, flags := range [][]string{{"--source", "mbour"}, nil} {
		o := newListOffice(t)
		o.importPlain("list.csv", first, flags...)
		acquitted := o.findActive("Awa XAL")
		o.has(o.importPlain("list.csv", second, append(flags, "--dry-run")...), "Carrying out the import withdraws them")
		o.expectListed(true, "Awa XAL")
		o.importPlain("list.csv", second, flags...)
		o.expectListed(false, "Awa XAL", "Birame XEB", "Coumba XIC")
		o.expectListed(true, "Demba XOD", "Elhadj XUF", "Fodé XYG")
		o.has(o.ok("entry", "show", acquitted), "lifted")
		o.lacks(o.ok("match", "name", "Awa XAL", "--birth", "1981-03-14", "--purpose", "test", "--reason", "acquitted"), acquitted)

		// A keeper lists her again on appeal. The office's row has not changed, so it ends nothing.
		o.ok("entry", "relist", acquitted, "--reason", "convicted on appeal")
		o.importPlain("list.csv", second, flags...)
		o.expectListed(true, "Awa XAL")
	}
}

// TestE2EOnlyItsOwnRowEndsAnEntry: a file of one row ends an imported entry of its case, and nothing else does.
func TestE2EOnlyItsOwnRowEndsAnEntry(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	const headers = "Prénoms et nom;Date de naissance;Dossier;Statut\n"
	const wanted = headers + "Awa XAL;1981-03-14;D-1;\nBirame XEB;1972-06-21;D-2;\nCoumba XIC;1990-11-02;D-3;\n"
	o.importPlain("list.csv", wanted, "--source", "mbour")
	o.importPlain("list.csv", headers+"Awa XAL;1981-03-14;D-9;acquittée\n")
	o.importPlain("list.csv", headers+"Awa XAL;1983-07-30;D-1;acquittée\n")
	o.importPlain("list.csv", headers+"Awa XAL;1981-03-14;D-1;acquittée\n", "--source", "joal")
	o.importPlain("list.csv", strings.Replace(wanted, "Statut\nAwa XAL;1981-03-14;D-1;", "Notes\nAwa XALL;1981-03-15;D-1;Non-lieu", 1),
		"--source", "mbour")
	o.importPlain("list.csv", "Passagers\n"+wanted, "--source", "mbour")
	o.has(o.importPlain("victimes.csv", wanted, "--source", "mbour"), "by the name of the file")
	o.importPlain("victimes.csv", wanted, "--source", "mbour", "--not-wanted", "victimes.csv")
	o.expectListed(true, "Awa XAL", "Birame XEB", "Coumba XIC")

	o.importPlain("list.csv", headers+"Awa XAL;1981-03-14;D-1;acquittée\n")
	o.expectListed(false, "Awa XAL")
	o.expectListed(true, "Birame XEB", "Coumba XIC")
	o.has(o.importPlain("victimes_secourues.csv", headers+"Demba XOD;1985-08-17;D-4;\n"), "by the name of the file")
	o.expectListed(false, "Demba XOD")
}

func TestE2EWhatAFileSaysOfAPersonReachesTheOfficer(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	search := func(name, birth string) (lead client.Lead) {
		out := o.ok("match", "name", name, "--birth", birth, "--purpose", "test", "--reason", "from a file", "--json")
		must(t, json.Unmarshal([]byte(out), &lead))
		if lead.Outcome != "refer" {
			t.Fatalf("%s: %s", name, lead.Outcome)
		}
		return lead
	}
	o.importPlain("a.csv", "Nom;Prénom;Né le;Observations\nXAL;Awa;14/03/1981;Armé et dangereux\n")
	if got := search("Awa XAL", "1981-03-14").Candidates[0]; fmt.Sprint(got.Warnings, got.Caveats) != "[armed] [Armé et dangereux]" {
		t.Errorf("the lead warns of %v and %v", got.Warnings, got.Caveats)
	}
	const shared = "Nom;Prénom;Né le\nXEB;Birame;01/01/1970\nXIC;Coumba;01/01/1970\nXOD;Demba;01/01/1970\nXUF;Elhadj;23/01/1969\n"
	o.has(o.importPlain("b.csv", shared), "a program has given this date")
	search("Birame XEB", "1988-09-14")
	manifest := writeFile(t, filepath.Join(t.TempDir(), "bus"), []byte(strings.ReplaceAll(shared, "23/01/1969", "01/01/1970")))
	_, out, _ := o.run(t.Context(), "", "match", "manifest", manifest, "--purpose", "test", "--reason", "from a file")
	o.has(out, "REFER: traveller 4")
	o.has(o.importPlain("c.csv", "Nom;Prénom;Né le\n;Fodé;17/04/1983\n;Sékou;23/11/1981\n"), "only a part of each name was read")
}

func TestE2ERepeatedFlagsAndLineEnds(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	search := []string{"match", "name", "Awa XAL", "--purpose", "test", "--reason", "two flags", "--birth", "1981-03-14"}
	o.fails(exitUsage, "--birth is given twice", append(search, "--birth=1960-02-13")...)
	o.fails(exitUsage, "--name is given twice", makeEntryFlags("Awa XAL", "--name", "Birame XEB")...)
	o.fails(exitUsage, "--set action is given twice", "entry", "edit", "x", "--set", "action=arrest", "--set", "action=locate")
	o.ok(append(search, "--birth", "1981-03-14")...)
	o.has(o.ok("entry", "show", recordID.FindString(o.ok(makeEntryFlags("Awa XAL", "--alias", "Baye", "--alias", "Zal")...))), "Baye", "Zal")

	var key struct{ Secret string }
	must(t, json.Unmarshal([]byte(o.ok("key", "create", "gate", "--role", "officer", "--post", "rosso", "--json")), &key))
	o.env["VIGIE_KEY"] = key.Secret + "\r\n"
	o.ok(search...)
	o.env["VIGIE_KEY"] = key.Secret + "\r\nmore"
	o.fails(exitUsage, "$VIGIE_KEY", search...)
}

// TestE2EAHugeCellIsRefused: a small workbook with one cell of 24 MB, as a list and as a manifest.
func TestE2EAHugeCellIsRefused(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for name, content := range map[string]string{
		"mimetype":    "spreadsheet",
		"content.xml": "<table><table-row><table-cell><p>" + strings.Repeat("1", 24e6) + "</p></table-cell></table-row></table>",
	} {
		part, err := archive.Create(name)
		must(t, err)
		_, err = io.WriteString(part, content)
		must(t, err)
	}
	must(t, archive.Close())
	r := call(t, o.nodes, 0, "POST", "/v1/imports/read", mustJSON(t, client.ListRequest{File: file.Bytes()}))
	if r.status == http.StatusOK || !strings.Contains(string(r.body), "32,767") {
		t.Errorf("%d %s", r.status, r.body)
	}
	path := writeFile(t, filepath.Join(t.TempDir(), "huge.ods"), file.Bytes())
	o.fails(exitFailure, "32,767", "match", "manifest", path, "--purpose", "test", "--reason", "a huge cell")
	o.has(o.importPlain("huge.ods", file.String()), "32,767")
}
