package list

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func TestEditionTellsTheKind(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{"Ali XARR;1980-03-14;;;", "Awa XOL;1985-06-17;;;", "Omar XUM;1979-01-20;;;", "Ibou XIT;1990-02-13;;;", stayingRow}
	o.OK(o.makeEdition("mbour", rows...)...)
	want := map[string]client.EndKind{
		o.findActive("Ali XARR"): "executed", o.findActive("Awa XOL"): "lifted", o.findActive("Omar XUM"): "", o.findActive("Ibou XIT"): "",
	}
	next := o.makeEdition("mbour", rows[0]+"arrêté", rows[1]+"levé", rows[2]+"levé", rows[2]+"arrêté", stayingRow)
	next = append(next, "--confirm-gone", "4")
	o.Has(o.OK(append(next, "--not-wanted", "arrêté", "--not-wanted", "levé")...), "executed: ", "lifted: ", "no kind stated")
	for id, kind := range want {
		e := o.readEntry(id)
		if e.Status != "withdrawn" || e.EndKind != kind {
			t.Errorf("%s is %s as %q, want %q", e.Names[0].Full, e.Status, e.EndKind, kind)
		}
	}
	path := filepath.Join(t.TempDir(), "list.csv")
	o.OK("export", "--status", "withdrawn", "--format", "csv", "--to", path, "--reason", "yearly review")
	exported, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	o.Has(string(exported), "end_kind", "executed", "lifted")
}

func TestEditionKeepsOffWhoWasTakenOff(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	first := o.makeEdition("mbour", stayingRow, "Ousmane XARR;1980-03-14;;;")
	o.OK(first...)
	id := o.findActive("Ousmane XARR")
	o.OK("entry", "withdraw", id, "--kind", "lifted", "--reason", "acquitted")
	o.listQuestions(first, 1)
	o.erase(id)
	o.listQuestions(first, 1)

	rows := []string{stayingRow, "Lamine XARR;1980-03-14;;;", "XAR Usman;1980-03-14;A0193456;;"}
	next := o.makeEdition("mbour", rows...)
	questions := o.listQuestions(next, 2)
	o.listQuestions(append(next, "--wanted", questions[0]), 1)
	o.checkActiveRows(rows[:2])
	o.OK(append(next, "--wanted", questions[1])...)
	o.Has(o.OK(next...), "0 added, 0 updated, 3 unchanged")

	foreign := o.makeForeign("a=Salem Xarabi", "b=Nuri Xawad")
	o.OK(foreign...)
	id = o.findActive("Nuri Xawad")
	o.OK("entry", "withdraw", id, "--reason", "acquitted")
	o.listQuestions(foreign, 1)
	o.erase(id)
	o.Has(o.OK(append(foreign, "--wanted", o.listQuestions(foreign, 1)[0])...), "1 added")
	o.Has(o.OK(foreign...), "0 added, 0 updated, 2 unchanged")
}

func TestEditionFollowsAMerge(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{stayingRow, "Ali XARR;1980-03-14;A0193456;D-1;barbu", "Baye XOL;1981;B7719021;D-2;cicatrice"}
	other := []string{"Awa XIT;1990-02-13;;;", "Alioune XUM;1979-01-20;;J-1;"}
	o.OK(o.makeEdition("mbour", rows...)...)
	o.OK(o.makeEdition("joal", other...)...)
	o.OK(o.makeForeign("a=Salem Xarabi", "b=Nuri Xawad", "c=Tarek Xeddin")...)
	o.mergeAndErase("Baye XOL", "Ali XARR")
	o.Has(o.OK(o.makeEdition("mbour", rows...)...), "0 added, 0 updated, 3 unchanged", "0 gone")
	o.Has(o.OK(o.makeEdition("mbour", rows[0], rows[2])...), "0 added, 0 updated, 2 unchanged", "0 gone")
	o.Has(o.OK(append(o.makeEdition("mbour", rows[0]), "--dry-run")...), "1 gone", "has left the list")

	o.mergeAndErase("Nuri Xawad", "Salem Xarabi")
	o.Has(o.OK(o.makeForeign("b=Nuri Xawad", "c=Tarek Xeddin")...), "0 added, 0 updated, 2 unchanged", "0 gone")
	o.mergeAndErase("Salem Xarabi", "Ali XARR")
	o.mergeAndErase("Alioune XUM", "Ali XARR")
	o.Has(o.OK(o.makeEdition("joal", other...)...), "0 added, 0 updated, 2 unchanged", "0 gone")
	o.Has(o.OK(o.makeForeign("a=Salem Xarabi", "b=Nuri Xawad", "c=Tarek Xeddin")...), "0 added, 0 updated, 3 unchanged", "0 gone")
	o.Has(o.OK(o.makeEdition("joal", other[0], "Alioune XUM;1979-01-20;C5519077;J-1;")...), "0 added, 1 updated")
	o.Has(o.OK(o.makeEdition("mbour", rows[0])...), "merged, so it stays")
	o.Has(o.OK(o.makeForeign("c=Tarek Xeddin")...), "merged, so it stays")
	id := o.findActive("Ali XARR")
	o.Has(o.OK("entry", "show", id), "Baye XOL", "Nuri Xawad", "A0193456", "B7719021", "C5519077")

	o.OK("entry", "withdraw", id, "--kind", "lifted", "--reason", "acquitted")
	o.erase(id)
	o.listQuestions(o.makeEdition("mbour", rows...), 2)
	o.listQuestions(o.makeEdition("joal", other...), 1)
	o.listQuestions(o.makeForeign("b=Another Name", "c=Tarek Xeddin"), 1)
}

func TestNobodyIsListedByOversight(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{stayingRow, "Awa XOL;1985-06-17;;;", "Ousmane XARR;1980-03-14;A0193456;;"}
	o.OK(o.makeEdition("mbour", rows[0], rows[2])...)
	id := o.findActive("Ousmane XARR")
	o.OK("entry", "withdraw", id, "--kind", "mistaken", "--reason", "namesake")
	unnamed := o.makeImport("list-2", rows)
	o.listQuestions(unnamed, 1)
	o.erase(id)
	o.listQuestions(o.makeEdition("joal", rows[2]), 1)
	o.checkActiveRows(rows[:2])
	o.OK(append(unnamed, "--wanted", o.listQuestions(unnamed, 1)[0])...)
	o.checkActiveRows(rows)
	o.Has(o.OK(o.makeEdition("kayar", "Ousmane XARR;1980-03-14;A0193456;K-9;")...), "1 added", "withdrawn under another case")

	missing := o.makeImport("list-3", nil)
	o.WriteFile("list-3", "Nom;Prénom;Né le;Motif\nXIT;Ibou;13/02/1990;Trafic\nXUM;Binta;20/01/1999;Perdue en mer\n")
	o.Fails(exitHeld, "not known as an offence", missing...)
	o.OK(append(missing, "--not-wanted", "perdue-en-mer")...)
	if o.findActive("Ibou XIT") == "" || o.findActive("Binta XUM") != "" {
		t.Error("the smuggler alone must be listed")
	}
}

func TestEditionsAreUndoneInReverseOrder(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{stayingRow, stayingRow + "barbu", stayingRow + "cicatrice"}
	var undos [][]string
	for _, row := range rows {
		batch := regexp.MustCompile(`import-\d{8}-\w{8}`).FindString(o.OK(o.makeEdition("mbour", row)...))
		undos = append(undos, []string{"import", "undo", batch, "--reason", "wrong file"})
	}
	o.Fails(cli.ExitFailure, "Undo later imports first", undos[1]...)
	o.OK(undos[2]...)
	o.OK(undos[1]...)
	o.checkActiveRows(rows[:1])
	o.OK(undos[0]...)
	o.checkActiveRows(nil)
	o.Fails(cli.ExitFailure, "undone already", undos[0]...)
}
