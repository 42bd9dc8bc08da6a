//go:build e2e

package e2e

import (
	"regexp"
	"testing"
)

func TestE2ENobodyIsListedByOversight(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{stayingRow, "Awa XOL;1985-06-17;;;", "Ousmane XARR;1980-03-14;A0193456;;"}
	o.ok(o.makeEdition("mbour", rows[0], rows[2])...)
	id := o.findActive("Ousmane XARR")
	o.ok("entry", "withdraw", id, "--kind", "mistaken", "--reason", "namesake")
	unnamed := makeImport(t, o.path+"-2", rows)
	o.listQuestions(unnamed, 1)
	o.erase(id)
	o.listQuestions(o.makeEdition("joal", rows[2]), 1)
	checkActiveRows(t, o.nodes, rows[:2])
	o.ok(append(unnamed, "--wanted", o.listQuestions(unnamed, 1)[0])...)
	checkActiveRows(t, o.nodes, rows)
	o.has(o.ok(o.makeEdition("kayar", "Ousmane XARR;1980-03-14;A0193456;K-9;")...), "1 added", "withdrawn under another case")

	missing := makeImport(t, o.path+"-3", nil)
	writeFile(t, o.path+"-3", []byte("Nom;Prénom;Né le;Motif\nXIT;Ibou;13/02/1990;Trafic\nXUM;Binta;20/01/1999;Perdue en mer\n"))
	o.fails(exitHeld, "not known as an offence", missing...)
	o.ok(append(missing, "--not-wanted", "perdue-en-mer")...)
	if o.findActive("Ibou XIT") == "" || o.findActive("Binta XUM") != "" {
		t.Error("the smuggler alone must be listed")
	}
}

func TestE2EEditionsAreUndoneInReverseOrder(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{stayingRow, stayingRow + "barbu", stayingRow + "cicatrice"}
	var undos [][]string
	for _, row := range rows {
		batch := regexp.MustCompile(`import-\d{8}-\w{8}`).FindString(o.ok(o.makeEdition("mbour", row)...))
		undos = append(undos, []string{"import", "undo", batch, "--reason", "wrong file"})
	}
	o.fails(exitFailure, "Undo later imports first", undos[1]...)
	o.ok(undos[2]...)
	o.ok(undos[1]...)
	checkActiveRows(t, o.nodes, rows[:1])
	o.ok(undos[0]...)
	checkActiveRows(t, o.nodes, nil)
	o.fails(exitFailure, "undone already", undos[0]...)
}
