package listfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// Lists as people, Windows and spreadsheets save them.

const people = header +
	"A-1;arrestation;x;03/02/2026;KANTÉ;Fodé;;17/05/1984;;;;01234567;MLI;\n" +
	"A-2;refus;x;04/02/2026;SOW;Aïssata;;03/04/1990;;;;00987654;MLI;\n"

// read returns name, birth and document of each record, and the problems.
func read(t *testing.T, list string, m *Mapping) (string, string) {
	t.Helper()
	recs, bad := collect(t, CSV([]byte(list), m, now))
	var out []string
	for _, r := range recs {
		e := r.Entry
		out = append(out, fmt.Sprint(e.Names[0].Full, " ", e.Births[0].From, " ", e.Documents[0].Number))
	}
	return strings.Join(out, ", "), bad
}

func TestListsAsTheyAreSaved(t *testing.T) {
	m := mapping(t, ExampleMapping)
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(people, ";", "\t"))
	if err != nil {
		t.Fatal(err)
	}
	const good = "Fodé KANTÉ 1984-05-17 01234567, Aïssata SOW 1990-04-03 00987654"
	for name, c := range map[string]struct{ list, want string }{
		"as it is":               {people, good},
		"Unicode text":           {wide, good},
		"commas":                 {strings.ReplaceAll(people, ";", ","), good},
		"a title, other headers": {"Personnes recherchées;;\n\n" + strings.Replace(people, "PRENOMS", "Prénoms", 1), good},
		"Arabic digits": {
			strings.NewReplacer("17/05/1984", "١٧/٠٥/١٩٨٤", "01234567", "٠١٢٣٤٥٦٧", "00987654", "۰۰۹۸۷۶۵۴").Replace(people), good,
		},
		"times": {strings.NewReplacer("17/05/1984", "17/05/1984 00:00", "03/04/1990", "1990-04-03 "+
			"00:00:00").Replace(people), good},
		"a date as a number":   {strings.Replace(people, "17/05/1984", "30819", 1), good},
		"two digits of a year": {strings.Replace(people, "17/05/1984", "17/05/84", 1), good},
		"short dates":          {strings.Replace(people, "03/04/1990", "3.4.1990", 1), good},
		"unknown days": {
			strings.NewReplacer("17/05/1984", "00/00/1984", "03/04/1990", "04/1990").Replace(people),
			"Fodé KANTÉ 1984 01234567, Aïssata SOW 1990-04 00987654",
		},
	} {
		if got, bad := read(t, c.list, m); got != c.want || bad != "" {
			t.Errorf("%s: %s, problems: %s", name, got, bad)
		}
	}
}

// TestNothingIsMisread: what has another meaning than it seems to have is refused.
func TestNothingIsMisread(t *testing.T) {
	m := mapping(t, ExampleMapping)
	twice, err := charmap.Windows1252.NewDecoder().String(people)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct{ list, want string }{
		"month first": {
			strings.NewReplacer("17/05/1984", "05/17/1984", "03/04/1990", "04/03/1990").Replace(people),
			"line 2: NAISSANCE: day and month stand the other way round than the format 02/01/2006 says",
		},
		"one month too many": {strings.Replace(people, "03/04/1990", "04/13/1990", 1), "line 3: NAISSANCE: " +
			"day and month stand the other way"},
		"an empty cell as date": {
			strings.Replace(people, "17/05/1984", "00/01/1900", 1), "line 2: NAISSANCE: nobody who was born then lives",
		},
		"decimals": {
			strings.Replace(people, "01234567", "1234567,00", 1), "line 2: PASSEPORT: a spreadsheet has given this number decimals",
		},
		"UTF-8 read as Windows": {twice, "line 2: /names/0/full: its letters were changed"},
		"a garbled offence":     {strings.Replace(people, ";x;", ";aggravÃ©;", 1), "line 2: /offence: its letters were changed"},
		"letters given up":      {strings.Replace(people, "É", "\ufffd", 1), "line 2: /names/0/full: its letters were changed"},
		"a formula that failed": {strings.Replace(people, "KANTÉ", "#REF!", 1), "line 2: NOM: a spreadsheet has no value here"},
		"a column too narrow": {strings.Replace(people, "17/05/1984", "########", 1), "line 2: NAISSANCE: " +
			"a spreadsheet has no value here"},
	} {
		if got, bad := read(t, c.list, m); !strings.HasPrefix(bad, c.want) {
			t.Errorf("%s: %s, problems: %s", name, got, bad)
		}
	}
	if _, bad := read(t, people, mapping(t, strings.ReplaceAll(ExampleMapping, ", format: 02/01/2006", ""))); !strings.Contains(bad,
		"line 3: NAISSANCE: day and month can be read either way: give the column its format") {
		t.Errorf("without a format: %s", bad)
	}
}

// TestDatesAreNoMoreExactThanTheyAre: a layout without a day gives none.
func TestDatesAreNoMoreExactThanTheyAre(t *testing.T) {
	for _, c := range [][3]string{
		{"05/1984", "01/2006", "1984-05"},
		{"mai 1984", "mai 2006", "1984"},
		{"Dec 1984", "Jan 2006", "1984-12"},
		{"31/12/1984", "02/01/2006", "1984-12-31"},
		{"12/31/1984", "01/02/2006", "1984-12-31"},
		{"17/05/84", "02/01/06", "1984-05-17"},
		{"17-May-1984", "2-Jan-2006", "1984-05-17"},
		{"1984", "02/01/2006", "1984"},
		{"1984-5-7", "", "1984-05-07"},
		{"3/4/1984", "1/2/2006", "1984-03-04"},
		{"3/4/1984", "", ""},
		{"30/02/1984", "02/01/2006", ""},
		{"12/00/1984", "02/01/2006", ""},
		{"198405", "02/01/2006", ""},
	} {
		dates := cell.Dates{Order: OrderOf(c[1]), Today: now}
		if d, err := dates.Read(applyLayout(c[0], c[1], dates)); d.String() != c[2] || (err == nil) != (c[2] != "") {
			t.Errorf("%s as %q: %s %v, want %s", c[0], c[1], d, err, c[2])
		}
	}
}

// TestOtherEncodings: what is no Windows-1252 and is called so in the mapping.
func TestOtherEncodings(t *testing.T) {
	windows := mapping(t, strings.Replace(ExampleMapping, "encoding: utf-8 ", "encoding: windows-1252 ", 1))
	arabic := mapping(t, strings.Replace(ExampleMapping, "encoding: utf-8 ", "encoding: windows-1256 ", 1))
	for name, c := range map[string]struct {
		in   *charmap.Charmap
		list string
		m    *Mapping
		want string
	}{
		"Windows":   {charmap.Windows1252, people, windows, ""},
		"MS-DOS":    {charmap.CodePage850, people, windows, "line 2: the letters come out garbled"},
		"Macintosh": {charmap.Macintosh, people, windows, "line 2: the letters come out garbled"},
		"Arabic":    {charmap.Windows1256, strings.NewReplacer("KANTÉ", "محمد", "Aïssata", "فاطمة").Replace(people), arabic, ""},
		"Arabic as Western": {
			charmap.Windows1256, strings.NewReplacer("KANTÉ", "محمد", "Aïssata", "فاطمة").Replace(people), windows,
			"line 2: the letters come out garbled",
		},
	} {
		list, err := c.in.NewEncoder().String(c.list)
		if err != nil {
			t.Fatal(name, err)
		}
		got, bad := read(t, list, c.m)
		if c.want == "" && (bad != "" || !strings.Contains(got, "Fodé")) || !strings.HasPrefix(bad, c.want) {
			t.Errorf("%s: %s, problems: %s", name, got, bad)
		}
	}
	for _, name := range []string{
		"João Évora", "Noël Créée", "Nguyễn Trường", "Škrijelj", "İnönü", "Þórður", "ÂNGELO", "Oumar BÂ", "N’Diaye", "محمد", "Kossi Aƒi",
	} {
		if sheet.Misread(name) {
			t.Errorf("%s is taken for misread", name)
		}
	}
}

// TestSpecimenIsNeverGuessed: an exercise's entry must not become a live one.
func TestSpecimenIsNeverGuessed(t *testing.T) {
	m := mapping(t, ExampleMapping+"specimen: LIEU\n")
	for cell, want := range map[string]string{"VRAI": "true ", "non": "false ", "": "false ", "peut-être": "line 2: LIEU: " +
		"use true or false"} {
		recs, bad := collect(t, CSV([]byte(header+"A-1;arrestation;x;03/02/2026;N;P;;;"+cell+";;;;;\n"), m, now))
		if len(recs) == 1 {
			bad = fmt.Sprint(recs[0].Entry.Specimen, " ", bad)
		}
		if bad != want {
			t.Errorf("%q: %s, want %s", cell, bad, want)
		}
	}
}

func TestAliasesOnLinesOfTheirOwn(t *testing.T) {
	recs, bad := collect(t,
		CSV([]byte(header+"A-1;arrestation;x;03/02/2026;N;P;\"Foday\nLe Grand / Fo\";;;;;;;\n"), mapping(t, ExampleMapping), now))
	if bad != "" || len(recs) != 1 || len(recs[0].Entry.Names) != 4 || recs[0].Entry.Names[2].Full != "Le Grand" {
		t.Errorf("%+v, problems: %s", recs, bad)
	}
}

// TestDoubts: zeros and digits that a spreadsheet takes away leave no trace in one number.
func TestDoubts(t *testing.T) {
	file := "type;number;issuer;status;reported;reference\n"
	for _, n := range []string{
		"12345678", "1234567", "87654321", "A23", "MLI 1234567", "MLI 7654321", "GIN 01234567", "GIN 123456", "GMB 1011988051200010",
		"GMB 1011988051200020", "GNB 1011988051200010", "GNB 1011988051200025",
	} {
		issuer, number, found := strings.Cut(n, " ")
		if !found {
			issuer, number = "SEN", issuer
		}
		file += "passport;" + number + ";" + issuer + ";lost;02/01/2026;PV\n"
	}
	var list []*Report
	for r, err := range readReportTable([]byte(file), "02/01/2006") {
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, r)
	}
	if d := list[0].Document.Reported.String(); d != "2026-01-02" {
		t.Errorf("reported %s", d)
	}
	var got []string
	for _, p := range ReportDoubts(list) {
		got = append(got, p.Error()[:40])
	}
	if d := cmp.Diff([]string{"line 3: /number: shorter than most numbe", "line 10: /number: all long numbers of th"}, got); d != "" {
		t.Error(d)
	}
}

// TestDocumentNumbersInOneCell: two numbers never become one, which is on no passport, and
// words beside a number no part of it.
func TestDocumentNumbersInOneCell(t *testing.T) {
	plain := mapping(t, ExampleMapping)
	split := mapping(t, strings.Replace(ExampleMapping, "number: PASSEPORT,", `number: {column: PASSEPORT, split: "/"},`, 1))
	for _, c := range []struct {
		m          *Mapping
		cell, want string
	}{
		{plain, "A0123456 / A0234567", "A0123456 MLI, A0234567 MLI"},
		{plain, "A0123456, A0234567", "A0123456 MLI, A0234567 MLI"},
		{plain, "\"A0123456\nA0234567\"", "A0123456 MLI, A0234567 MLI"},
		{plain, "A0123456 et A0234567", "A0123456 MLI, A0234567 MLI"},
		{plain, "A0123456 - A0123499", "two document numbers"},
		{plain, "A0123456 ancien A0234567", "two document numbers"},
		{plain, "A0123456 (ancien : 284 1678)", "two document numbers"},
		{plain, "A0123456 ou PP A0234567", "A0123456 MLI, A0234567 MLI"},
		{plain, "A01 ordinaire 23456", "there are words"},
		{plain, "Kayes 004512", "there are words"},
		// Labels and remarks are taken off.
		{plain, "Passeport n° A0123456", "A0123456 MLI"},
		{plain, "A0123456 (périmé)", "A0123456 MLI"},
		{plain, "A0123456, délivré le 12.03.2020", "A0123456 MLI"},
		{plain, "1.75112E12", "a spreadsheet has rounded"},
		{split, "A0123456 / A0234567", "A0123456 MLI, A0234567 MLI"},
		{split, "\"A0123456\nA0234567\"", "A0123456 MLI, A0234567 MLI"},
		{split, "A0123456", "A0123456 MLI"},
		// What numbers look like.
		{plain, "1 751 1984 00123", "1 751 1984 00123 MLI"},
		{plain, "004512/2019/DPAF", "004512/2019/DPAF MLI"},
		{plain, "BE 123456", "BE 123456 MLI"},
		{plain, "ab123456", "ab123456 MLI"},
		{plain, "A123456(7)", "A123456(7) MLI"},
		{plain, "12E45678", "12E45678 MLI"},
		{plain, "oui", "a word stands in place"},
	} {
		recs, got := collect(t, CSV([]byte(header+"A-1;arrestation;x;03/02/2026;N;P;;;;;;"+c.cell+";MLI;\n"), c.m, now))
		if got == "" {
			var out []string
			for _, d := range recs[0].Entry.Documents {
				out = append(out, d.Number+" "+string(d.Issuer))
			}
			got = strings.Join(out, ", ")
		}
		if got = strings.TrimPrefix(got, "line 2: PASSEPORT: "); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: %s, want %s", c.cell, got, c.want)
		}
	}
}

// TestSeveralNamesInOne: each becomes a name of its own.
func TestSeveralNamesInOne(t *testing.T) {
	m := mapping(t, strings.Replace(ExampleMapping, "surname: NOM, given: PRENOMS", "full: NOM", 1))
	for name, want := range map[string]bool{
		"Aïssata SOW / Aïcha BA": true, "Aïssata SOW alias Aïcha BA": true, "Aïssata SOW ou SO": true, "SOW | BA": true,
		"SOW, Aïssata": false, "Mamadou dit Papa DIALLO": true, "A/Rahman OULD SIDI": false, "Wei OU": false,
	} {
		recs, bad := collect(t, CSV([]byte(header+"A-1;arrestation;x;03/02/2026;"+name+";;;;;;;;;\n"), m, now))
		if bad != "" || len(recs) != 1 {
			t.Fatalf("%s: %s", name, bad)
		}
		if got := recs[0].Entry.Names; (len(got) > 1) != want || len(Doubts(recs)) > 0 {
			t.Errorf("%s: %v", name, got)
		}
	}
}
