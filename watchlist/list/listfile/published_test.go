package listfile

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"vigie/watchlist"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/roster"
)

// showPersons returns what identifies each person who is added, and the outcome and questions of each other one.
func showPersons(l *List) string {
	var persons []string
	for _, s := range l.Plan {
		var parts []string
		for _, n := range s.Person.Names {
			parts = append(parts, map[watchlist.NameKind]string{watchlist.NameWeak: "~"}[n.Kind]+n.Full)
		}
		for _, b := range s.Person.Births {
			parts = append(parts, b.From.String())
		}
		for _, c := range s.Person.Nationalities {
			parts = append(parts, string(c))
		}
		for _, d := range s.Person.Documents {
			parts = append(parts, d.Type+" "+d.Number)
		}
		if s.Outcome != Add {
			parts = []string{showPlan(&List{Plan: []*Step{s}})}
		}
		persons = append(persons, strings.Join(parts, ","))
	}
	if l.NoPersons > 0 {
		persons = append(persons, fmt.Sprint(l.NoPersons, " others"))
	}
	return strings.Join(persons, " | ")
}

// checkPersons takes files, each followed by the result of showPersons.
func checkPersons(t *testing.T, cases ...string) {
	t.Helper()
	for i := 0; i < len(cases); i += 2 {
		if got := showPersons(readEntries(t, cases[i], withCase())); got != cases[i+1] {
			t.Errorf("%s\n got %s\nwant %s", cases[i], got, cases[i+1])
		}
	}
}

func TestSeveralNumbersInACell(t *testing.T) {
	for _, text := range []string{
		"(1) A07712093 (2) B05530418", "A07712093 B05530418", "a) A07712093, b) B05530418", "1. A07712093 2. B05530418",
		"(A)A07712093 (B)B05530418", "Mali number A07712093, issued on 3 May 2019; B05530418 (expired 2021)", "A07712093 - B05530418",
		"Malian passport no. A07712093 issued 12.3.2008. Gambian passport number B05530418, tel 771930482",
	} {
		checkPersons(t, "Name\tPassport\nAli XOL\t"+text, "Ali XOL,passport A07712093,passport B05530418")
	}
	checkPersons(t, "Name;CNI\nAli XOL;1 751 1984 01238", "Ali XOL,identity_card 1 751 1984 01238",
		"Name;CNI\nAli XOL;1,7512E+12", "rejected")
}

func TestNumberedNames(t *testing.T) {
	checkPersons(t,
		"Name 6,Name 1,Name 2,DOB\nXOL,Ali,Musa,1981\nXAR,Omar,,1979", "Ali Musa XOL,1981 | Omar XAR,1979",
		"Name1,Name2,Name3,DOB\nAli,Musa,XOL,1981\nOmar,XAR,,1979", "Ali Musa XOL,1981 | Omar XAR,1979",
		"FIRST_NAME,SECOND_NAME,THIRD_NAME,DOB\nAli,Musa,XOL,1981", "Ali Musa XOL,1981",
		"Name 2,Name 1,Name 6\nMusa,Ali,XOL", "Ali Musa XOL",
		"Surname,Name 1,Name 2,DOB\nXOL,Ali,Musa,1981", "Ali Musa XOL,1981",
		"Nom 1,Nom 2,Prénom,Né le\nXOL,XAR,Ali,1981", "Ali XOL XAR,1981",
		"Name 1,Name 2\nAli XOL,Omar XAR", "Ali XOL | Omar XAR")
}

func TestRowsOfOnePerson(t *testing.T) {
	checkPersons(t,
		"Reference;Name;Name Type;DOB\n4;Ali XOL;Primary Name;1981\n4a;Baye Xol;aka;1981\n4b;Alu Xol;aka;1982",
		"Ali XOL,Baye Xol,Alu Xol,1981,1982",
		"Name;Alias Type;Alias Quality;Group ID\nBaye;AKA;Low;71\nOmar XAR;Prime Alias;;72\nAli XOL;Prime Alias;;71",
		"Omar XAR | Ali XOL,~Baye",
		"N°;Nom complet;Type de nom\n1;Ali XOL;Principal\n1;Baye Xol;Alias\n2;Omar XAR;Principal", "Ali XOL,Baye Xol | Omar XAR",
		"Entity_LogicalId;Entity_SubjectType;NameAlias_WholeName;BirthDate_BirthDate;Identification_Number;Identification_TypeCode;"+
			"Citizenship_CountryDescription\n13;P;Ali Xol;;;;\n13;P;Abu Musa;;;;\n13;P;;1981-03-14;;;\n13;P;;;A07712093;passport;\n"+
			"13;P;;;;;MALI\n14;E;Xol Air;;;;\n14;E;Air Xol;;;;",
		"Ali Xol,Abu Musa,1981-03-14,MLI,passport A07712093 | 1 others",
		"Name;Type;DOB\nAli XOL;Person;14/03/1981\nBaye Xol;Person;14/03/1981", "Ali XOL,1981-03-14 | held:row_of_another",
		"Person ID;Name;Role\n7;Ali XOL;Smuggler\n7;Baye Xol;Victim", "rejected",
		"Name;Name Type\nAli XOL;Primary\nBaye Xol;aka", "Ali XOL | held:row_of_another")
}

func TestASharedNumberJoinsNoTwoPersons(t *testing.T) {
	for _, header := range []string{"Dossier", "Reference", "Group ID", "Case ID", "recordId"} {
		checkPersons(t, header+";Name;Type;DOB\n71;Ali XOL;Person;1981\n71;Omar XOL;Person;1983", "Ali XOL,1981 | Omar XOL,1983")
	}
	checkPersons(t,
		"Person ID;Name;DOB\n71;Ali XOL;1981\n71;Omar XAR;1983", "Ali XOL,1981 | held:row_of_another",
		"Case;Name;Name Type\n71;Ali XOL;Primary\n71;Omar XAR;Primary\n71;Baye Xol;aka", "Ali XOL | Omar XAR | held:row_of_another")
}

func TestCompaniesAndShipsAreLeftOut(t *testing.T) {
	checkPersons(t,
		"Nom complet;Nature\nAli XOL;Personne physique\nXol Voyages;Personne morale\nYaye Xar;Navire", "Ali XOL | 2 others",
		"Name;Type\nAli XOL;Individual\nXol Air;Entity\nXol Sea;Entity\nAwa XAR;Victim\nXol Fund;",
		"Ali XOL | rejected | held:not_a_person | 2 others",
		"Country,EntityOrShip,LastName,GivenName,Item\nMali,,XOL,Ali,1\nMali,Xol Air,,,2", "Ali XOL | 1 others",
		"Nom complet;Né le;Adresse\nAli XOL;1981;Joal\nXol Voyages SARL;;Dakar", "Ali XOL,1981 | held:not_a_person",
		"Nom complet;Employeur\nAli XOL;Société", "Ali XOL")
}

func TestPublishersHeadersAndLabelledValues(t *testing.T) {
	checkPersons(t,
		"schema,name,alias,weakAlias,birthDate,passportNumber\n"+
			"Person,Ali XOL,\"AL XOL, Alu; Baye Xol\",Doc,1981; 5 Feb. 1974,Mali B/002719",
		"Ali XOL,Alu AL XOL,Baye Xol,~Doc,1981,1974-02-05,passport B/002719",
		"id,schema,name,aliases,birth_date,identifiers\nNK-a7,Person,Ali XOL,Baye Xol,1981,A07712093;B05530418",
		"Ali XOL,Baye Xol,1981,other A07712093,other B05530418",
		"_id,source,entity_number,type,programs,name,alt_names,ids\n9,SDN,9,Individual,TCO,Ali XOL,Baye Xol,\"Passport, A07712093, ML\"",
		"Ali XOL,Baye Xol,passport A07712093",
		"Name,Type,Remarks\n"+
			"Ali XOL,individual,DOB 28 Jul 1963; Passport A07712093 (Mali); False passport B05530418; Wife; Passport C0441872",
		"Ali XOL,1963-07-28,passport A07712093")
}

func TestSideValuesRejectNobody(t *testing.T) {
	list := readEntries(t, "Name;DOB;Nationality\nAli XOL;a) 14/03/1981 b) 1983;(1) Mali (2) Qatari\nOmar XAR;the 1970s;Présumé malien",
		withCase("nationality", "SEN"))
	if got := showPersons(list); got != "Ali XOL,1981-03-14,1983,MLI,QAT | Omar XAR" {
		t.Fatal(got)
	}
	facts, warnings := list.Records[1].Entry.Facts, showCodes(list.Warnings)
	if facts != "DOB : the 1970s\nNationality : Présumé malien" || warnings != "3 value_unread, 3 value_unread" {
		t.Errorf("facts %q, warnings %s", facts, warnings)
	}
	list.ApplyMatches([]Match{{Entry: string(makeID(1)), Line: 3, Relation: "edition"}})
	if fields := fmt.Sprint(list.Records[1].Update.Fields); strings.Contains(fields, "birth") || strings.Contains(fields, "national") {
		t.Errorf("a value that was not read erases the stored one: %s", fields)
	}
	checkPersons(t, "Name;Nationality\nAli XOL;Victime", "rejected", "Name;Type;Alias\nAli XOL;Person;40, \u202bBaye\u202c", "Ali XOL,Baye")
}

func TestValuesBeyondAnEntrysLimitsGoToTheFacts(t *testing.T) {
	file := "Person ID;Name;DOB\n"
	for i := range watchlist.MaxBirths + 1 {
		file += fmt.Sprintln("7;Ali XOL;", 1960+i)
	}
	list := readEntries(t, file, withCase())
	if len(list.Records) != 1 || !strings.HasSuffix(list.Records[0].Entry.Facts, "1970") || showCodes(list.Warnings) != "2 value_cut" {
		t.Errorf("%s, warnings %v", showPersons(list), list.Warnings)
	}
}

func TestColumnsAndRemarksAreKnownByTheirValues(t *testing.T) {
	checkPersons(t, "Nom complet;Passeport utilisé\nAli XOL;A07712093", "Ali XOL,passport A07712093")
	for _, c := range [][2]string{
		{makeTable("Pièce montrée", "A07712093", ""), "held:column_unread add"},
		{makeTable("Xyz", "A07712093", "B05530418", "perdu"), "held:column_unread held:column_unread add"},
		{"Name;Geb.\nAli XOL;14/03/1981", "held:column_unread"},
		{makeTable("Billet", "A07712093"), "add"},
		{makeTable("Address", "Bakau", "Passenger Ferry Road", "12 rue des Réfugiés", "Old Prison Street"), "add add add add"},
		{makeTable("Adresse", "Joal", "Victime", "Mbour", "Détenu, rue de Thiès"), "add rejected add held:remark"},
		{makeTable("Xyz", "Joal", "Guide", "Mbour"), "add add add"},
		{makeTable("Remarks", "Passport expires 2 May 2031", "Uses a visa which expired in 2021", "ID card cancelled"), "add add add"},
		{makeTable("Remarks", "Visa seen, warrant expired", "Expired", "Arrested with a visa"), "held:remark held:remark held:remark"},
		{"Objet :;Liste des victimes\n" + makeTable("Sexe", "F"), "rejected"},
		{"Objet;Victimes\n" + makeTable("Sexe", "F"), "rejected"},
		{"Objet :;Passeurs recherchés\n" + makeTable("Sexe", "F"), "add"},
		{"Objet;Liste des victimes\nNom complet;Né le\nAwa XOL;1990", "rejected"},
	} {
		if got := showPlan(readEntries(t, c[0], withCase())); got != c[1] {
			t.Errorf("%s\ngot %s, want %s", c[0], got, c[1])
		}
	}
	opt := withCase()
	opt.Columns = map[string]roster.Field{"Xyz": roster.Passport}
	if got := showPersons(readEntries(t, "Name;Xyz\nAli XOL;A07712093", opt)); got != "Ali XOL,passport A07712093" {
		t.Error(got)
	}
}

func TestQuestionsComeOnceForEachKind(t *testing.T) {
	file := makeTable("Type;Remarks", "Person;Arrested in 2011", "Person;In custody", "Person;Jailed", "Person;Died in 2019",
		"Person;Reportedly deceased", "Person;Arrested as a victim")
	opt := withCase()
	holds := readEntries(t, file, opt).Holds
	if len(holds) != 3 || len(holds[0].Lines) != 3 || holds[1].Text != "Died in 2019 | Reportedly deceased" {
		t.Fatalf("%d questions, the first %v", len(holds), holds[0])
	}
	opt.Wanted = map[string]bool{holds[0].ID: true, holds[1].ID: false, "Jailed": false}
	if got := showPlan(readEntries(t, file, opt)); got != "add add left_out left_out left_out held:remark" {
		t.Error(got)
	}
	if got := showPlan(readEntries(t, makeTable("Type;Remarks", "Person;Arrested today"), opt)); got != "held:remark" {
		t.Errorf("an answer covers another file: %s", got)
	}
}

func TestOnlyChoosesRowsByIdentifier(t *testing.T) {
	opt := withCase()
	opt.Only = []string{"7"}
	list := readEntries(t, "Reference;Name;Name Type\n7;Ali XOL;Primary\n7a;Baye Xol;aka\n8;Omar XAR;Primary", opt)
	if got := showPersons(list); got != "Ali XOL,Baye Xol" || list.Unchosen != 1 {
		t.Errorf("%s, %d unchosen", got, list.Unchosen)
	}
}

func TestAHiddenRowOfAnExportIsHeld(t *testing.T) {
	book, err := excelize.OpenReader(strings.NewReader(export(t, exportfile.XLSX, false, makePlainEntry(1))))
	if err != nil {
		t.Fatal(err)
	}
	rows, _ := book.GetRows(book.GetSheetName(0))
	for i := range rows {
		if err := book.SetRowVisible(book.GetSheetName(0), i+1, false); err != nil {
			t.Fatal(err)
		}
	}
	var file bytes.Buffer
	if err := book.Write(&file); err != nil {
		t.Fatal(err)
	}
	if got := showPlan(readEntries(t, file.String(), withoutSettings())); got != "held:hidden" {
		t.Error(got)
	}
}
