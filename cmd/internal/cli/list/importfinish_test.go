package list

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/testkit"
)

// monthlyRows are persons who have nothing in common.
var monthlyRows = []string{
	"Ali XARR;1960-01-13;A01937461;D-0;", "Awa QOLLE;1963-02-14;;D-1;", "Omar ZUMBA;1966-03-15;;D-2;", "Modou WEFFA;1969-04-16;;D-3;",
	"Ibou XITTO;1972-05-17;;D-4;", "Fatou QANDE;1975-06-18;;D-5;", "Lamine ZOKKI;1978-07-19;;D-6;", "Khady WURMA;1981-08-20;;D-7;",
	"Samba XEBBU;1984-09-21;;D-8;", "Penda QISSA;1987-10-22;;D-9;",
}

// checkUnfinished compares what is left to decide with the names of those who are gone and the numbers of the open rows.
func (o *listOffice) checkUnfinished(want ...string) {
	o.t.Helper()
	var past client.PastImportList
	var got []string
	o.Decode(&past, "import", "finish")
	for _, u := range past.Unfinished {
		for _, g := range u.Gone {
			got = append(got, g.Name)
		}
		for _, r := range u.Rows {
			got = append(got, fmt.Sprint(r.Row))
		}
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		o.t.Fatalf("left to decide: %q, want %q", got, want)
	}
}

func TestOtherFilesEndNobody(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	o, rows := newListOffice(t), monthlyRows
	o.OK(o.makeImport("mbour.csv", rows[:6])...)
	o.Has(o.OK(o.makeImport("ajouts.csv", rows[6:7], "--withdraw-gone")...), `begins the list "ajouts #1"`)
	o.Has(o.OK(o.makeImport("joal.csv", slices.Concat(rows[:1], rows[7:]), "--withdraw-gone")...), "3 added, 0 updated, 1 unchanged")
	o.OK("import", "file", o.writeRows(o.exportRows()[:3]))
	o.OK(o.makeImport("corrections.csv", rows[:2], "--partial", "--withdraw-gone")...)
	o.checkUnfinished()
	o.Fails(exitHeld, "--confirm-gone 4", o.makeImport("cut.csv", rows[:2], "--withdraw-gone")...)
	o.checkActiveRows(rows)

	o.OK(o.makeImport("mbour.csv", rows[:7])...)
	o.OK(o.makeImport("mbour.csv", rows[:6])...)
	o.checkUnfinished("Lamine ZOKKI") // The addition has joined the list.
	o.Has(o.OK("import", "finish", "--keep-gone"), "Every import is finished")
	o.checkActiveRows(rows)
}

// Release 1.5.0 gave the entries of a file no list unless somebody named one, as 'vigie import jsonl' still does.
func TestAnImportWithoutAListGetsOne(t *testing.T) {
	t.Parallel()
	o, rows := newListOffice(t), monthlyRows
	command := o.makeImport("old.csv", rows[:4])
	request := client.ListRequest{File: testkit.ReadFile(t, command[2]), Set: map[string]string{}}
	for _, flag := range command {
		if key, value, ok := strings.Cut(flag, "="); ok {
			request.Set[key] = value
		}
	}
	var old client.ImportRequest
	read, err := client.Answer[client.ListReading](o.node.API.ReadList(t.Context(), request))
	testkit.Must(t, err)
	for _, l := range read.Lines {
		old.Lines = append(old.Lines, client.ImportLine{Line: l.Line, Entry: l.Entry})
	}
	_, err = client.Answer[client.ImportReport](o.node.API.ImportEntries(t.Context(), "old", nil, old))
	testkit.Must(t, err)

	o.OK(o.makeImport("may.csv", rows[1:5])...)
	o.checkUnfinished("Ali XARR")
	out := o.OK(o.makeImport("june.csv", rows[3:6])...)
	o.checkUnfinished("Ali XARR", "Awa QOLLE", "Omar ZUMBA")
	o.OK("import", "undo", regexp.MustCompile(`import-\d{8}-\w{8}`).FindString(out), "--reason", "wrong file")
	o.checkUnfinished("Ali XARR")
	id := o.findActive("Ali XARR")
	o.OK("entry", "withdraw", id, "--reason", "acquitted")
	o.erase(id)
	o.checkUnfinished()
}

func TestOpenRowsAreATask(t *testing.T) {
	t.Parallel()
	o, rows := newListOffice(t), monthlyRows
	o.OK(o.makeImport("mbour.csv", rows[:4])...)
	command := o.makeImport("mbour.csv", append(slices.Clone(rows[:3]), "Ibou XITTO;31/02/1972;;D-4;", rows[5]+"Arrêtée ?"))
	var report importReport
	_, out, _ := o.Run(append(command, "--withdraw-gone")...)
	o.Has(out, "Ibou XITTO, line 5", "line 6 (Fatou QANDE)", "Modou WEFFA 1969-04-16 (withdrawn)")
	o.checkUnfinished("5", "6")
	list := &client.GetListSourceParams{Name: "mbour #1"}
	settings, err := client.Answer[client.SourceSettings](o.node.API.GetListSource(t.Context(), list))
	testkit.Must(t, err)
	if strings.Contains(strings.ToUpper(fmt.Sprint(settings)), "XITTO") {
		t.Errorf("the list keeps a row: %v", settings)
	}

	rejected := strings.TrimSuffix(command[2], ".csv") + ".rejected.xlsx"
	o.Decode(&report, "import", "file", rejected, "--value", "31/02/1972=1972")
	if report.Reading.List != "mbour #1" || o.findActive("Ibou XITTO") == "" {
		t.Errorf("the corrected rows: %+v", report.Reading)
	}
	o.checkUnfinished("6")
	o.OK("import", "finish", "--skip-rows")
	o.checkUnfinished()

	mistyped := o.makeImport("x.csv", []string{"Demba ZALTO;1990-11-23;A01937461;D-0;"})
	o.Fails(cli.ExitFailure, `entry "Ali XARR" of the same owner`, mistyped...)
}

func TestANameAndCaseAreNotDoubled(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	o.OK(o.makeEdition("mbour", monthlyRows[1:3]...)...)
	id := o.findActive("Awa QOLLE")
	command := o.makeImport("joal.csv", append([]string{"Awa QOLLE;1991-12-25;;D-1;"}, monthlyRows[4:8]...))
	same, _ := o.askOfVanished(command)
	o.Has(o.OK(append(command, "--wanted", same[0])...), "0 added, 1 updated")
	if e := o.readEntry(id); e.Births[0].Date != "1991-12-25" || e.Source.Id != "mbour" {
		t.Errorf("born %v, in the list %v", e.Births, e.Source)
	}
}

func TestAFileIsImportedAgainAfterItsUndo(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	for _, makeCommand := range []func() []string{
		func() []string { return o.makeImport("mbour.csv", monthlyRows[:3]) },
		func() []string { return o.makeForeign("a=Salem Xarabi", "b=Nuri Xawad", "c=Tarek Xeddin") },
	} {
		command := makeCommand()
		o.OK("import", "undo", regexp.MustCompile(`import-\d{8}-\w{8}`).FindString(o.OK(command...)), "--reason", "wrong file")
		o.Has(o.OK(command...), "3 added")
	}
}

func TestAListComesThroughAPipe(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	command := o.makeImport("mbour.csv", monthlyRows[:2])
	o.Input, command[2] = string(testkit.ReadFile(t, command[2])), "-"
	o.Has(o.OK(command...), "2 added")
	o.Env["HOME"] = filepath.Join(o.WriteFile("file", ""), "no folder")
	o.Has(o.OK(command...), "2 unchanged")
}
