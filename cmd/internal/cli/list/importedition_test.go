package list

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/testkit"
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
	testkit.MarkSize(t, testkit.Medium)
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
	testkit.MarkSize(t, testkit.Medium)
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
	testkit.MarkSize(t, testkit.Medium)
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
	testkit.MarkSize(t, testkit.Medium)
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

// The persons share few names, so that namesakes abound, and half of them have no document or no reference.
func TestRandomEditions(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	o, random, serial := newListOffice(t), rand.New(rand.NewPCG(2026, 1)), 0
	pick := func(words ...string) string { return words[random.IntN(len(words))] }
	drawRow := func() []string {
		serial++
		return []string{
			pick("Ali", "Aly", "Awa", "Omar", "Omar Ibou") + " " + pick("XARR", "XAR", "XOL", "XUM"),
			time.Date(1960, 1, 37*serial, 0, 0, 0, 0, time.UTC).Format(time.DateOnly),
			pick("", fmt.Sprint("A0", 1000000+serial*7919)), pick("", "", "PV 1", fmt.Sprint("D-", serial)), pick("", "cicatrice", "barbu"),
		}
	}
	var rows []string
	for range 15 {
		rows = slices.DeleteFunc(rows, func(string) bool { return random.IntN(8) == 0 })
		for i := range rows {
			if cells, at := strings.Split(rows[i], ";"), random.IntN(15); at < len(cells) {
				cells[at] = drawRow()[at]
				rows[i] = strings.Join(cells, ";")
			}
		}
		for range max(random.IntN(5), 20-len(rows)) {
			rows = append(rows, strings.Join(drawRow(), ";"))
		}
		random.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		command := o.makeImport("list.csv", rows, "--source", "random", "--withdraw-gone", "--confirm-gone", "20", "--wanted", "withdrawn")
		_, plan, _ := o.Run(append(command, "--dry-run")...)
		for _, id := range regexp.MustCompile(pick(`same-\w+-\w+`, `other-\w+`)).FindAllString(plan, -1) {
			command = append(command, "--wanted", id)
		}
		o.OK(command...)
		o.checkActiveRows(rows)
	}
}

func TestEditionKeepsHandEditsAndTellsTwinsApart(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	o, row := newListOffice(t), "Ali XARR;1960-01-13;A01937461;D-0;"
	o.OK(o.makeEdition("mbour", row, "Assane XOL;1988-06-15;;PV3;")...)
	id := o.findActive("Ali XARR")
	o.OK("entry", "edit", id, "--set", `names=[{"kind":"primary","full":"Ali XARR"},{"kind":"alias","full":"Baye Zal"}]`,
		"--set", `documents=[{"type":"passport","number":"A01937461"},{"type":"identity_card","number":"1751198401238"}]`)
	next := o.makeEdition("mbour", row, "Ousseynou XOL;1988-06-15;;PV3;")
	_, other := o.askOfVanished(next)
	o.Has(o.OK(append(next, "--wanted", other[0])...), "1 added", "1 gone", "Assane XOL 1988-06-15 (withdrawn)")
	o.Has(o.OK("entry", "show", id), "Baye Zal", "1751198401238")

	path := o.WriteFile("list", "Prénoms et nom;Né le;Pirogue;Plaque;Téléphone\nAwa XUM;1985-06-17;Teranga;DK 4471 AB;+221765550192")
	o.Has(o.OK("import", "file", path, "--source", "mbour", "--dry-run"), "boat Teranga", "vehicle DK", "phone +221")
}
