package listfile

import (
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"vigie/watchlist/roster"
)

const (
	officeRemark    = "Nom complet\tNé le\tObservations\nAli XOL\t1981\t"
	publishedRemark = "Name\tType\tDOB\tAdditional Information\nAli XOL\tIndividual\t1981\t"
)

// checkRemarks reads each remark behind the start of a table, and expects a number of documents, and a report or none.
func checkRemarks(t *testing.T, start string, documents int, isReported bool, remarks ...string) {
	t.Helper()
	for _, remark := range remarks {
		list := readEntries(t, start+`"`+remark+`"`, withCase())
		person, warnings := list.Plan[0].Person, showCodes(list.Warnings)
		if len(person.Documents) != documents || len(person.Births) != 1 || strings.Contains(warnings, codeMentionsUnread) != isReported {
			t.Errorf("%q gives %v, %v and the warnings %q", start+remark, person.Documents, person.Births, warnings)
		}
	}
}

func TestOwnDocumentsInRemarksAreRead(t *testing.T) {
	checkRemarks(t, officeRemark, 1, false, "Passeport A07712093", "CNI n° 1 751 1984 01238", "Passeport n° A07712093 délivré le 14/03/2020")
	checkRemarks(t, publishedRemark, 1, false, "XXi.004\nPassport no: A07712093", "XXi.005. Passport no: A07712093",
		"Title: Haji Passport no: A07712093 Address: Box 440182", "Passport no:\nA07712093", "Father's name: Musa. Passport A07712093")
	checkRemarks(t, publishedRemark, 2, false, "Passport no: a) A07712093\nb) B05530418")
	checkRemarks(t, publishedRemark, 1, false, "Ref XXi.006.Passport no: A07712093",
		"All dealings are prohibited for firms that are owned or controlled by banks of the state; Passport A07712093")
}

func TestOtherPeoplesValuesAreOnlyReported(t *testing.T) {
	for _, start := range []string{officeRemark, publishedRemark} {
		checkRemarks(t, start, 0, true, "Voyage avec le passeport n° A07712093", "Passeport A07712093 de son frère",
			"Passport A07712093 (his wife's)", "Victim: Awa XAR\nPassport no: A07712093", "Passport of Awa XAR: A07712093",
			"Seen with Awa XAR; Passport A07712093", "Passport A07712093. It belongs to a cousin", "Stolen Passport no: A07712093",
			"Passport A07712093 (Awa XAR)", "Lives at the house of his mother. DOB 14 Mar 1950", "Sa fille est née le 14/03/2001",
			"Father: Musa XOL; Passport A07712093", "a présenté A07712093")
		checkRemarks(t, start, 0, false, "Vu à Joal le 14/03/2009", "Tél. 77 193 04 82", "PV 2026/004471", "Né en 1981", "Doit 2500000 FCFA",
			"Passeport perdu, tél 771930482")
	}
}

func TestARemarkBesideTwoPersonsIsNobodys(t *testing.T) {
	for _, header := range []string{"Victime", "Épouse", "Nom complet"} {
		checkRemarks(t, "Nom complet;Né le;"+header+";Observations\nAli XOL;1981;Awa XAR;", 0, true, "Passeport A07712093")
	}
}

func TestMarkupIsNoPartOfAName(t *testing.T) {
	checkPersons(t, "Name,DOB\n\"<b>Ali X&Eacute;L</b>&nbsp;\",1981", "Ali XÉL,1981")
}

func TestUnreadValuesAreCounted(t *testing.T) {
	file := makeTable("Observations", "Vu à Joal", "Voyage avec le passeport A07712093", "Vu à Joal", "Vu à Joal", "Vu à Joal")
	file = strings.Replace(file, "14/05/1980", "15/06/1979", 2) // A birthday that most rows share has a warning of its own.
	file = strings.Replace(file, "14/05/1980", "16/07/1978", 1)
	list := readEntries(t, file+"NB : aussi Ali XOL né le 14/03/1981", withCase())
	if got := showCodes(list.Warnings); got != "0 mentions_unread, 3 mention_unread, 7 mention_unread" {
		t.Fatal(got)
	}
	if got := list.Warnings[0].Detail; !strings.HasSuffix(got, "(2 in all), such as: 14/03/1981, A07712093 (Observations)") {
		t.Error(got)
	}
}

func TestAFirstRowOfDataIsNoHeader(t *testing.T) {
	opt := withCase()
	opt.Columns = map[string]roster.Field{"2": roster.FullName}
	for file, want := range map[string]string{
		"4,XOL AIR,-0- ,TCO,-0- \n7,\"XOL, Ali\",individual,TCO,DOB 28 Jul 1963; Passport A07712093 (Mali).\n" +
			"9,\"XAR, Omar\",individual,TCO,DOB 1979; POB Joal.": "Ali XOL,1963-07-28,passport A07712093 | Omar XAR,1979 | 1 others",
		"1,Ali XOL\n2,Omar XAR":       "Ali XOL | Omar XAR",
		"Joal,Ali XOL\nJoal,Omar XAR": "Ali XOL | Omar XAR",
		"Nr,Wer\n1,Ali XOL":           "Ali XOL",
	} {
		if got := showPersons(readEntries(t, file, opt)); got != want {
			t.Errorf("%s\ngot %s", file, got)
		}
	}
}

func TestRepeatedValuesAreNoNames(t *testing.T) {
	const file = "title,subject,dob\nAli XOL,River Fraud,1970\nOmar XAR,Road Theft,1971\nAwa XEL,River Fraud,1972\nAly XIR,Road Theft,1973"
	opt := withCase()
	for _, file := range []string{file, strings.Replace(file, "dob", "seen", 1)} {
		if got := showPlan(readEntries(t, file, opt)); strings.Count(got, "names_repeated") != 4 {
			t.Error(got)
		}
	}
	opt.Columns = map[string]roster.Field{"1": roster.FullName, "2": roster.Facts}
	if got := showPersons(readEntries(t, file, opt)); got != "Ali XOL,1970 | Omar XAR,1971 | Awa XEL,1972 | Aly XIR,1973" {
		t.Error(got)
	}
}

func TestAliasNumbersExtendTheirPersons(t *testing.T) {
	checkPersons(t, "Reference;Name;Name Type\n4;Ali XOL;Primary\n4a;Baye Xol;aka\n4a1;Alu Xol;aka\n4.2;Aly Xel;aka\n41;Omar Xar;aka",
		"Ali XOL,Baye Xol,Alu Xol,Aly Xel | held:row_of_another")
}

func TestListedNumbersAreKeptWithoutAffixesToo(t *testing.T) {
	checkPersons(t, "Name;Passport\nAli XOL;A07712093/ML", "Ali XOL,passport A07712093/ML,passport A07712093")
}

func TestAnAliasBesideAMergedBirthIsThePersons(t *testing.T) {
	book := excelize.NewFile()
	for at, row := range map[string][]string{
		"A1": {"Nom complet", "Né le", "Pièces"},
		"A2": {"Ali XOL", "28/07/1963", "CNI 1751196301238"},
		"A3": {"alias Baye Xol", "", "Passeport A07712093"},
	} {
		if err := book.SetSheetRow("Sheet1", at, &row); err != nil {
			t.Fatal(err)
		}
	}
	if err := book.MergeCell("Sheet1", "B2", "B3"); err != nil {
		t.Fatal(err)
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	got := showPersons(readEntries(t, file.String(), withCase()))
	if got != "Ali XOL,Baye Xol,1963-07-28,identity_card 1751196301238,passport A07712093" {
		t.Error(got)
	}
}
