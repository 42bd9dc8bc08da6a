package listfile

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"vigie/watchlist/roster"
)

func showPlan(l *List) string {
	var out []string
	for _, s := range l.Plan {
		outcome := string(s.Outcome)
		for _, hold := range s.Holds {
			outcome += ":" + hold.Code
		}
		out = append(out, outcome)
	}
	return strings.Join(out, " ")
}

// makeTable returns a table of one person for each cell, which stands in a column with the header.
func makeTable(header string, cells ...string) string {
	text := "Nom;Prénom;Né le;" + header + "\n"
	for i, last := range cells {
		text += "XAL" + string(rune('A'+i)) + ";Omar;14/05/1980;" + last + "\n"
	}
	return text
}

func TestDoubtHoldsARow(t *testing.T) {
	for _, c := range [][2]string{
		{makeTable("Qualité", "Convoyeur", "Plaignante", "Cuisinier", ""), "add rejected held:label held:label_empty"},
		{makeTable("Xyz", "Capitaine", "Victime", "Cuisinier"), "add rejected held:label"},
		{makeTable("Statut", "En fuite au Mali", "Décédé", "À entendre", ""), "add rejected held:label add"},
		{makeTable("Observations", "Cicatrice", "Mandat levé"), "add held:remark"},
		{makeTable("Autorité requérante", "Doyen des juges", "Jugés en mars"), "add held:remark"},
		{makeTable("Observations", "Aperçu à Rosso", "Dans nos locaux"), "add held:remark_unknown"},
		{makeTable("Xyz", "Capitaine", "Voyageuse"), "add held:label"},
		{makeTable("Xyz", "En fuite", "Parquet"), "add held:label"},
		{makeTable("Employeur", "GIE du port", ""), "add add"},
		{makeTable("P/V", "P", "V"), "held:label held:label"},
		{makeTable("Profession", "Capitaine", "Cuisinier"), "add add"},
		{makeTable("Décision", "Suspendu"), "held:label"},
		{makeTable("Passeport;Type", "A0123456;Suspect", "A0123457;Témoin"), "add rejected"},
		{makeTable("Auteur;Victime", "X;", ";X"), "add held:marked:marked"},
		{makeTable("Date de sauvetage", "13/05/2026"), "held:marked"},
		{makeTable("Passeur", "Ali XOL"), "held:two_persons held:two_persons"},
		{makeTable("Passeport;Motif;Valid until", "A0123456;trafic;2039-01-15", "A0123457;trafic;2020-01-15"), "held:end_unread held:marked"},
		{makeTable("Motif;Passeport;Valid until", "trafic;A0123456;2020-01-15"), "add"},
		{makeTable("Motif", "Aide au séjour irrégulier", "Séjour irrégulier", "Émigration clandestine"), "add held:offence held:offence"},
		{"Passeurs recherchés\n" + makeTable("Motif", "Émigration clandestine", "Tentative d'émigration"), "add held:offence"},
		{makeTable("Date de mainlevée", "", "13/05/2026"), "add held:marked"},
		{makeTable("Arrêté", "non", "X"), "add held:marked"},
		{makeTable("En fuite", "oui", "non", ""), "add held:marked held:marked"},
		{"Migrants secourus\n" + makeTable("Dossier", "1"), "rejected"},
		{"Occupants du car\n" + makeTable("Dossier", "1"), "held:heading"},
		{"Occupants du car\n" + makeTable("Rôle", "Passeur"), "add"},
		{makeTable("Dossier", "1") + "VICTIMES;;;\nXOL;Awa;15/06/1999;1\n", "add rejected"},
		{makeTable("Dossier", "1") + "NB : le premier est décédé;;;\n", "held:heading"},
		{makeTable("Dossier") + "XOL;Awa;15/06/2012;1\n", "held:child"},
		{makeTable("Dossier") + "XOL (victime);Awa;1999;1\nXUL (décédé);Ali;1970;1\n", "rejected held:remark"},
		{makeTable("Statut", "recherché") + "XALA;Omar;14/05/1980;arrêté\n", "held:contradicted rejected"},
		{makeTable("Dossier", "1") + "XALA;Omar;14/05/1980;1\nXALA;Omar;14/05/1980;2\n", "add unchanged add"},
		{"ID;Nom;Prénom;Né le;Dossier\n7;XALA;Omar;14/05/1980;D-1\n7;XALA;Omar;14/05/1980;D-2\n", "add add"},
		{makeTable("Motif", "trafic") + "XALA;Omar;14/05/1980;faux\n", "add held:namesake"},
	} {
		file, want := c[0], c[1]
		list := readEntries(t, file, withCase())
		if got := showPlan(list); got != want || len(list.Records) != strings.Count(want, "add") {
			t.Errorf("%s\ngives %q and %d records, want %q", file, got, len(list.Records), want)
		}
		if workbook, _ := list.RejectedRows(list.Problems); workbook != nil {
			t.Errorf("%s\nhas rows to import again, where no title would protect them", file)
		}
	}
}

func TestOneAnswerServesAllRowsAndListsNoVictim(t *testing.T) {
	file, opt := makeTable("Rôle", "Cuisinier", "cuisinier", "Écopeur", "Victime"), withCase()
	if holds := readEntries(t, file, opt).Holds; len(holds) != 2 || holds[0].ID != "cuisinier" || len(holds[0].Lines) != 2 {
		t.Fatalf("questions: %+v", holds)
	}
	opt.Wanted, opt.Values = map[string]bool{"cuisinier": true, "Écopeur": false, "victime": true}, map[string]string{"Victime": "smuggler"}
	list := readEntries(t, file, opt)
	if got := showPlan(list); got != "add add left_out rejected" || list.Records[0].Entry.Facts != "Rôle : Cuisinier" {
		t.Errorf("%s, with %+v", got, list.Records)
	}
}

func TestUnreadCellsGoIntoTheFacts(t *testing.T) {
	opt := withCase("facts", "transféré")
	opt.Columns = map[string]roster.Field{"Taille": roster.Unused}
	list := readEntries(t,
		makeTable("Consigne;Profession;Taille;Ethnie;Partie civile", "Interpeller et aviser;\u202bPêcheur;180;Xe;Awa XOL"),
		opt)
	if got, want := list.Records[0].Entry.Facts, "transféré\nConsigne : Interpeller et aviser\nProfession : Pêcheur"; got != want {
		t.Errorf("facts %q, want %q", got, want)
	}
}

func TestStructuredListsAreHeldToo(t *testing.T) {
	opt := withCase()
	opt.All = true
	list := readEntries(t, `{"id":"a","schema":"Person","target":true,"properties":{"name":["Ali Xa"],"topics":["wanted"]}}
{"id":"b","schema":"Person","target":true,"properties":{"name":["Ali Xb"],"topics":["wanted"],"deathDate":["2020"]}}
{"id":"c","schema":"Person","target":true,"properties":{"name":["Ali Xc"],"topics":["wanted"],"birthDate":["2015"]}}
{"id":"d","schema":"Person","properties":{"name":["Awa Xd"],"topics":["role.rca"]}}`, opt)
	if got := showPlan(list); got != "add held:dead held:child held:relative" {
		t.Error(got)
	}
	if gone := list.Link([]Imported{{Entry: "SEN-1", Source: list.Plan[1].Person.Source}}); len(gone) != 0 {
		t.Errorf("an unanswered question offers an entry for withdrawal: %v", gone)
	}
}

func TestCommentsStrikesAndHidingHoldRows(t *testing.T) {
	book := excelize.NewFile()
	for i, line := range strings.Fields(strings.Replace(makeTable("Dossier", "D1", "D2", "D3", "D4"), "Né le", "Naissance", 1)) {
		cells := strings.Split(line, ";")
		if err := book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &cells); err != nil {
			t.Fatal(err)
		}
	}
	struck, err := book.NewStyle(&excelize.Style{Font: &excelize.Font{Strike: true}})
	var file strings.Builder
	if err := errors.Join(err, book.SetCellStyle("Sheet1", "A3", "D3", struck), book.SetRowVisible("Sheet1", 5, false),
		book.AddComment("Sheet1", excelize.Comment{Cell: "A4", Text: "arrêté hier"}), book.Write(&file)); err != nil {
		t.Fatal(err)
	}
	if got := showPlan(readEntries(t, file.String(), withCase())); got != "add held:struck_through held:remark held:hidden" {
		t.Error(got)
	}
}

func TestCompletePlanShowsCellsUnderTheirColumns(t *testing.T) {
	const file = "Nom;Prénom;Né le;Nom;Prénom;Né le\nXEDA;Ali;14/03/1980;XEDI;Omar;15/04/1981\n"
	opt := withCase()
	opt.Set = nil
	l := readEntries(t, file, opt)
	l.CompletePlan()
	var got []string
	for _, s := range l.Plan {
		got = append(got, string(s.Outcome)+" "+strings.Join(s.Cells, "|"))
	}
	if want := "held XEDA|Ali|14/03/1980, held |||XEDI|Omar|15/04/1981"; strings.Join(got, ", ") != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
