//go:build e2e

package e2e

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist/sheet"
)

// testImportFile imports an office's workbook without a mapping. The dry run finds what the real run finds, the node
// reads the file as the command does, and the rejected rows can be imported once their question is answered.
func testImportFile(t *testing.T, c *clustertest.Cluster, engine bool) {
	v, dir := newCLI(t, c), t.TempDir()
	end := time.Now().AddDate(2, 0, 0).Format(time.DateOnly)
	held := strings.NewReplacer("O00012345", "QW7700112", "DIALLO", "WXOTENU", "DKR-2026-0012", "F-3").Replace(exampleEntry(t))
	held = held[:strings.Index(held, `"expires_at"`)] + `"expires_at": "` + end + `", "status": "draft"}`
	v.ok("entry", "add", writeFile(t, filepath.Join(dir, "held.json"), []byte(held)), "--json")

	rows := []sheet.Row{
		{Cells: []string{"Liste des personnes recherchées"}},
		{Cells: []string{"N°", "Dossier", "NOM", "PRÉNOM(S)", "Né le", "Nationalité", "N° Passeport", "Pointure"}},
		{Cells: []string{"1", "F-1", "QUOZZAR", "Ousmane dit Baye Wxal", "03/04/1984", "Sénégalaise", "n° QW7700110", "77"}},
		{Cells: []string{"2", "F-2", "QUOZZEM", "Awa", "vers 1980", "NIG", "Néant"}},
		{Cells: []string{"3", "F-3", "QUOZZIL", "Omar", "1984", "GN", "QW7700112"}},
		{Cells: []string{"4", "F-4", "QUOZZOT", "Demba", "1985", "ML", ""}},
	}
	args := []string{"--set", "category=passeur", "--set", "action=locate", "--set", "legal_basis=mandat", "--set", "offence=trafic"}
	wantProblems := []string{"4 country_ambiguous", "5 duplicate"}
	var photos []string
	wantPhotos := 0
	if engine {
		_, portraits := needFaces(t)
		rows[2].Pictures = [][]byte{readFile(t, filepath.Join(portraits, "profile-picture-3.jpg"))}
		var archive bytes.Buffer
		w := zip.NewWriter(&archive)
		part, _ := w.Create("Photos/f-4.JPG")
		_, _ = part.Write(jpegBytes(t, image.NewGray(image.Rect(0, 0, 300, 300))))
		w.Close()
		photos = []string{"--photos", writeFile(t, filepath.Join(dir, "photos.zip"), archive.Bytes())}
		wantPhotos = 2 // The picture without a face is kept too.
	}
	workbook, err := sheet.WriteXLSX(rows)
	must(t, err)
	list := writeFile(t, filepath.Join(dir, "liste.xlsx"), workbook)
	v.fails(exitUsage, "--set expires_at=", slices.Concat([]string{"import", "file", list}, args)...)
	args = append(args, "--set", "expires_at="+end)
	command := slices.Concat([]string{"import", "file", list}, args, photos)

	type report struct {
		Batch                        string
		Lines, Good, Written, Photos int
		Problems                     []client.ListProblem
		Reading                      struct {
			Unused   []string `json:"unused_columns"`
			Rejected string   `json:"rejected_rows"`
		}
	}
	run := func(command ...string) (r report, problems []string) {
		_, out, errs := v.run(t.Context(), "", append(command, "--json")...)
		if err := json.Unmarshal([]byte(out), &r); err != nil {
			t.Fatal(err, out, errs)
		}
		for _, p := range r.Problems {
			problems = append(problems, fmt.Sprint(p.Line, " ", p.Code))
		}
		return r, problems
	}
	v.fails(exitFailure, "day first by the list's language", append(command, "--dry-run")...)
	dry, dryProblems := run(append(command, "--dry-run")...)
	done, problems := run(command...)
	if d := cmp.Diff([][]string{wantProblems, wantProblems}, [][]string{dryProblems, problems}); d != "" {
		t.Errorf("problems of the dry run and the real one:\n%s", d)
	}
	if dry.Good != 2 || dry.Written != 0 || done.Good != 2 || done.Written != 2 || done.Photos != wantPhotos ||
		fmt.Sprint(done.Reading.Unused) != "[Pointure]" {
		t.Errorf("dry run %+v, real run %+v", dry, done)
	}
	find := []string{"--purpose", "test", "--reason", "end-to-end"}
	v.until([]string{"Ousmane QUOZZAR"}, append([]string{"match", "name", "Baye", "Wxal", "--birth", "1984-04-03"}, find...)...)
	v.has(v.ok(append([]string{"match", "document", "QW7700110"}, find...)...), "Ousmane QUOZZAR")

	var read client.ListReading
	set := map[string]string{"category": "smuggler", "action": "locate", "legal_basis": "mandat", "offence": "trafic", "expires_at": end}
	call(t, c, 0, "POST", "/v1/imports/read", mustJSON(t, client.ListRequest{File: workbook, Set: set})).decode(t, &read)
	if read.Count != 4 || len(read.Lines) != 3 || read.Lines[0].Entry.Births[0].Date != "1984-04-03" ||
		len(read.Lines[0].Entry.Faces) != len(rows[2].Pictures) || read.Problems[0].Code != "country_ambiguous" {
		t.Errorf("the node reads %d lines, %d good, with %v", read.Count, len(read.Lines), read.Problems)
	}

	again, _ := run(slices.Concat([]string{"import", "file", done.Reading.Rejected, "--value", "NIG=NER"}, args)...)
	if again.Lines != 2 || again.Written != 1 {
		t.Errorf("the rejected rows: %+v", again)
	}
	for _, batch := range []string{done.Batch, again.Batch} {
		v.ok("import", "undo", batch, "--reason", "end-to-end test")
	}
}

// testImportSource imports two editions of a UN list. The newer one updates the entry that changed, keeps what an
// administrator decided about it, and names the person who has left.
func testImportSource(t *testing.T, c *clustertest.Cluster) {
	v, list := newCLI(t, c), filepath.Join(t.TempDir(), "consolidated.xml")
	publish := func(persons ...string) {
		text := "<CONSOLIDATED_LIST><INDIVIDUALS>\n"
		for _, person := range persons {
			id, name, _ := strings.Cut(person, " ")
			text += "<INDIVIDUAL><FIRST_NAME>" + name + "</FIRST_NAME><REFERENCE_NUMBER>" + id + "</REFERENCE_NUMBER></INDIVIDUAL>\n"
		}
		writeFile(t, list, []byte(text+"</INDIVIDUALS></CONSOLIDATED_LIST>"))
	}
	command := []string{
		"import", "file", list, "--set", "category=smuggler", "--set", "action=refuse", "--set", "legal_basis=resolution",
		"--set", "offence=smuggling", "--set", "expires_at=" + time.Now().AddDate(2, 0, 0).Format(time.DateOnly),
	}
	imported := func() map[string]client.EntrySummary {
		var page client.EntryList
		call(t, c, 0, "GET", "/v1/entries?source=un", nil).decode(t, &page)
		bySource := map[string]client.EntrySummary{}
		for _, e := range page.Items {
			bySource[e.Source.Id] = e
		}
		return bySource
	}
	publish("XXi.001 Specimen Wxuno", "XXi.002 Specimen Wxdue", "XXi.003 Specimen Wxtre", "XXi.100 Specimen Wxcento")
	v.fails(exitUsage, "--only PATTERN", command...)
	command = append(command, "--only", "XXi.00*")
	v.has(v.ok(command...), "3 entries and 0 photos written", "1 persons who were not chosen")
	first := imported()
	if len(first) != 3 || first["XXi.001"].Status != "draft" {
		t.Fatalf("imported %v", first)
	}
	v.ok("entry", "edit", first["XXi.001"].Id, "--set", "status=active", "--set", "action=arrest")

	publish("XXi.001 Specimen Wxprimo", "XXi.003 Specimen Wxtre")
	v.has(v.ok(command...), "1 have changed and 1 have not", "Specimen Wxdue (has left the list)", "--withdraw-gone")
	v.has(v.ok("entry", "get", first["XXi.001"].Id), "Wxprimo", "active, revision 3", "on sight: arrest", "un XXi.001")
	if after := imported(); len(after) != 3 || after["XXi.003"].Revision != 1 {
		t.Errorf("after the newer file: %v", after)
	}
	v.ok("entry", "withdraw", first["XXi.001"].Id, "--reason", "end of the test")
}
