package listfile

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
)

const header = "DOSSIER;MESURE;MOTIF;DATE;NOM;PRENOMS;ALIAS;NAISSANCE;LIEU;SEXE;NATIONALITE;PASSEPORT;EMETTEUR;PHOTO\n"

var now = time.Date(2026, 11, 23, 0, 0, 0, 0, time.UTC)

func mapping(t *testing.T, text string) *Mapping {
	t.Helper()
	m, err := ParseMapping("m.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// collect reads everything and gives the records and the text of all problems.
func collect(t *testing.T, seq func(func(*Record, error) bool)) ([]*Record, string) {
	t.Helper()
	var recs []*Record
	var bad []string
	for r, err := range seq {
		if err != nil {
			bad = append(bad, err.Error())
			continue
		}
		for _, p := range r.Check(now) {
			bad = append(bad, p.Error())
		}
		recs = append(recs, r)
	}
	return recs, strings.Join(bad, "\n")
}

func TestCSVToEntry(t *testing.T) {
	in := header +
		"A-1;Arrestation;Passage en bande;03/02/2026;KANTÉ;Fodé;Le Grand / Foday ;17/05/1984;Kayes;h;mli, gin;a 12-34;mli;a.jpg;b.png\n"
	in = strings.Replace(in, "a.jpg;b.png", `"a.jpg;b.png"`, 1)
	recs, bad := collect(t, CSV([]byte(in), mapping(t, ExampleMapping), now))
	if bad != "" || len(recs) != 1 {
		t.Fatalf("%d records, problems:\n%s", len(recs), bad)
	}
	issued := time.Date(2026, 2, 3, 0, 0, 0, 0, time.UTC)
	want := &Record{
		Line: 2, Photos: []string{"a.jpg", "b.png"},
		Entry: watchlist.Entry{
			Category: "smuggler", Action: "arrest", Status: "active",
			Names: []watchlist.Name{
				{Kind: "primary", Full: "Fodé KANTÉ", Surname: "KANTÉ", Given: "Fodé"},
				{Kind: "alias", Full: "Le Grand"},
				{Kind: "alias", Full: "Foday"},
			},
			Births: []watchlist.Birth{{From: watchlist.PartialDate{Year: 1984, Month: 5, Day: 17}, Place: "Kayes"}},
			Sex:    "M", Nationalities: []watchlist.Country{"MLI", "GIN"},
			Documents:  []watchlist.Document{{Type: "passport", Number: "a 12-34", Issuer: "MLI"}},
			LegalBasis: "Mandat d'arret", Offence: "Passage en bande", CaseReference: "A-1",
			Issued: issued.UnixMilli(), ExpiresAt: issued.AddDate(0, 0, 1095).UnixMilli(), ReviewBy: issued.AddDate(0, 0, 1095).UnixMilli(),
		},
	}
	if d := cmp.Diff(want, recs[0]); d != "" {
		t.Errorf("-want +got\n%s", d)
	}
}

func TestCSVProblemsNameTheLine(t *testing.T) {
	good := "A-1;arrestation;x;03/02/2026;N;P;;;;;;;;\n"
	for _, tc := range []struct{ name, in, want string }{
		{"empty file", "", "line 1: the file is empty"},
		{"a broken workbook", "PK\x03\x04", "line 1: the workbook is damaged"},
		{
			"no headers", "KANTÉ;Fodé\n",
			`line 1: no line has the headers that the mapping names: "DOSSIER" (mapping line 9), "MESURE" (mapping line 11), "MOTIF" (mapping ` +
				`line 13)`,
		},
		{"missing column", "DOSSIER;NOM\n", `line 1: the mapping names columns that the file lacks: "MESURE" (mapping line`},
		{"twice the header", strings.Replace(header, "LIEU", "NOM", 1) + good, "line 1: the mapping names columns that the file lacks: " +
			"\"LIEU\""},
		{"twice the header besides", strings.Replace(header, "\n", ";NOM\n", 1), "line 1: NOM: two columns have this header"},
		{"short line", header + good + "A-2;x\n" + good, "line 3: 2 columns, and the headers have 14"},
		{"bare quote", header + good + "A\"2;arrestation;x;03/02/2026;N;P;;;;;;;;\n", "line 3: " +
			"a quotation mark within a text is written twice"},
		{"untranslated", header + strings.Replace(good, "arrestation", "SECRET", 1), "line 2: MESURE: " +
			"the cell is not in the mapping's values"},
		{"date", header + strings.Replace(good, "03/02/2026", "hier", 1), "line 2: DATE: this is not read as a date"},
		{"no name", header + strings.Replace(good, ";N;P;", ";;;", 1), "line 2: /names: an entry needs a name"},
		{"over", header + strings.Replace(good, "03/02/2026", "03/02/2016", 1), "line 2: /expires_at: the end date has passed"},
		{"multi-line cell", header + strings.Replace(good, ";x;", ";\"x\ny\";", 1) + strings.Replace(good, ";N;P;", ";;;", 1), "line " +
			"4: /names"},
		{
			"a birth to come", header + strings.Replace(good, ";N;P;;;", ";N;P;;2058-05-17;", 1),
			"line 2: NAISSANCE: the date of birth lies in the future",
		},
		{"an ambiguous country", header + strings.Replace(good, ";N;P;;;;;;", ";N;P;;;;;NIG;", 1), "line 2: NATIONALITE: this may mean"},
		{
			"a rounded number", header + strings.Replace(good, ";N;P;;;;;;;", ";N;P;;;;;;1,75112E+12;", 1),
			"line 2: PASSEPORT: a spreadsheet has rounded",
		},
		{
			"a quotation mark that swallows lines",
			header + strings.Replace(good, ";x;", ";\"x;", 1) + good + strings.Replace(good, ";x;", ";y\";", 1),
			"line 2: a quotation mark seems not to be closed",
		},
		{
			"a quotation mark that swallows the rest", header + good + strings.Replace(good, ";x;", ";\"x;", 1) + good + good,
			"line 3: a quotation mark is not closed",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, bad := collect(t, CSV([]byte(tc.in), mapping(t, ExampleMapping), now))
			if !strings.Contains(bad, tc.want) {
				t.Errorf("got  %s\nwant %s", bad, tc.want)
			}
			if strings.Contains(bad, "SECRET") {
				t.Error("the problem shows the cell")
			}
		})
	}
}

func TestCSVGoesOnAfterABadLine(t *testing.T) {
	good := "A-1;arrestation;x;03/02/2026;N;P;;;;;;;;\n"
	recs, bad := collect(t, CSV([]byte(header+good+"A-2;x\n"+good), mapping(t, ExampleMapping), now))
	if len(recs) != 2 || recs[1].Line != 4 || !strings.HasPrefix(bad, "line 3: 2 columns") {
		t.Errorf("%d records, problems:\n%s", len(recs), bad)
	}
}

func TestCSVEncoding(t *testing.T) {
	text := strings.Replace(ExampleMapping, "encoding: utf-8 ", "encoding: windows-1252 ", 1)
	recs, bad := collect(t, CSV([]byte(header+"A-1;arrestation;x;03/02/2026;N\xe9n\xe9;P;;;;;;;;\n"), mapping(t, text), now))
	if bad != "" || recs[0].Entry.Names[0].Surname != "Néné" {
		t.Errorf("%d records, problems: %s", len(recs), bad)
	}
}

// TestCSVEncodingIsWrong: a file in UTF-8 is not read as another encoding.
func TestCSVEncodingIsWrong(t *testing.T) {
	m := mapping(t, strings.Replace(ExampleMapping, "encoding: utf-8 ", "encoding: windows-1252 ", 1))
	for _, mark := range []string{"", "\ufeff"} {
		if recs, bad := collect(t, CSV([]byte(mark+header+"A-1;arrestation;x;03/02/2026;Néné;P;;;;;;;;\n"), m, now)); len(recs) != 0 ||
			!strings.Contains(bad, "line 1: the file is Unicode, not windows-1252") {
			t.Errorf("%d records, problems: %s", len(recs), bad)
		}
	}
	if recs, bad := collect(t, JSONLines([]byte("{\"facts\":\"Fod\x8e\"}\n"), now)); len(recs) != 0 ||
		!strings.Contains(bad, "line 1: the letters come out garbled") {
		t.Errorf("JSON: %d records, problems: %s", len(recs), bad)
	}
}

// TestSpreadsheetsLeftovers: what spreadsheets write around a list is no problem, and
// lines keep their numbers.
func TestSpreadsheetsLeftovers(t *testing.T) {
	good := "A-1;arrestation;x;03/02/2026;N;P;;;;;;;;\n"
	for name, in := range map[string]string{
		"rows of separators": header + good + ";;;;;;;;;;;;;\n;;;\n   \n" + good,
		"old Mac line ends":  strings.ReplaceAll(header+good+good, "\n", "\r"),
		"Excel's first line": "sep=;\r\n" + header + good + good,
	} {
		recs, bad := collect(t, CSV([]byte(in), mapping(t, ExampleMapping), now))
		if len(recs) != 2 || bad != "" {
			t.Errorf("%s: %d records, problems: %s", name, len(recs), bad)
		}
	}
	recs, _ := collect(t, CSV([]byte("sep=;\n"+header+good), mapping(t, ExampleMapping), now))
	if len(recs) != 1 || recs[0].Line != 3 {
		t.Errorf("%+v", recs)
	}
	text := "sep=;\ntype;number;issuer;status;reported;reference;\npassport;A1;SEN;lost;2026-01-02;PV 1;\n;;;;;;\n" +
		"passport;1,7E+12;SEN;lost;2026-01-02;PV 1;\npassport;A3;SEN;lost;2026-01-02;PV 1;x\n"
	numbers, problems, err := outcome(t, text)
	if d := cmp.Diff([]string{"3 A1 2036", "6 A3 2036"}, numbers); d != "" || err != nil {
		t.Errorf("reported documents: %v\n%s", err, d)
	}
	if d := cmp.Diff([]string{"5 number"}, problems); d != "" {
		t.Error(d)
	}
}

func TestMappingErrors(t *testing.T) {
	for _, tc := range []struct{ name, in, want string }{
		{"empty", "", "m.yaml: the mapping is empty"},
		{"unknown key", "nmaes: []\n", "m.yaml:1: field nmaes not found in Mapping"},
		{"unknown source key", "sex:\n  colunm: X\n", `m.yaml:2: unknown key "colunm"; known here: column, value`},
		{"two documents", "sex: A\n---\nsex: B\n", "m.yaml: more than one document"},
		{"nothing to find", "sex: A\n", "m.yaml: map names, documents or photos"},
		{"no legal basis", "names: [{full: A}]\ncategory: B\naction: C\n", "m.yaml: legal_basis: map a column"},
		{"name of nothing", "names: [{kind: A}]\n", "m.yaml: a name needs full"},
		{"delimiter", "delimiter: ';;'\n", "m.yaml: delimiter"},
		{"encoding", "encoding: ebcdic\n", "m.yaml: encoding"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, err := ParseMapping("m.yaml", []byte(tc.in))
			if err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("got  %v\nwant %s", err, tc.want)
			}
		})
	}
}

const line = `{"category":"smuggler","action":"arrest","legal_basis":"b","offence":"o","case_reference":"c","issued":"2026-01-02","expires_at":"2027-01-02T00:00:00Z","names":[{"full":"Fodé Kanté"}],"births":[{"date":"1984-05"}],"photos":["a.jpg"]}`

func TestJSONLines(t *testing.T) {
	recs, bad := collect(t, JSONLines([]byte("\n"+line+"\n"), now))
	if bad != "" || len(recs) != 1 {
		t.Fatalf("%d records: %s", len(recs), bad)
	}
	e := recs[0].Entry
	if recs[0].Line != 2 || e.Names[0].Kind != "primary" || e.Births[0].From.Month != 5 || e.ReviewBy != e.ExpiresAt {
		t.Errorf("%+v", recs[0])
	}
	for _, tc := range []struct{ name, in, want string }{
		{"unknown field", strings.Replace(line, `"names"`, `"nmaes"`, 1), "line 1: nmaes: unknown field"},
		{"wrong type", strings.Replace(line, `"c"`, `7`, 1), "line 1: /case_reference: a string is expected"},
		{"a list where an object is expected", strings.Replace(line, `{"full":"Fodé Kanté"}`, `[]`, 1), "line 1: /names/0: " +
			"an object is expected"},
		{"an object where a list is expected", strings.Replace(line, `["a.jpg"]`, `{}`, 1), "line 1: /photos: a list is expected"},
		{"no object", "[]", "line 1: one JSON object a line"},
		{"null", "null", "line 1: one JSON object a line"},
		{"cut", line[:50], "line 1: the JSON object is cut off"},
		{"broken", "{]", "line 1: not JSON, at byte 2"},
		{"two objects", line + line, "line 1: one JSON object a line"},
		{"bad date", strings.Replace(line, "2026-01-02", "02.01.26", 1), "line 1: /issued: day and month can be read either way"},
		{"too long", strings.Repeat(" ", maxLine+1), "line 1: the line is longer"},
		{"second line", line + "\n{}\n", "line 2: /category: not one of the allowed values"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if _, bad := collect(t, JSONLines([]byte(tc.in), now)); !strings.Contains(bad, tc.want) {
				t.Errorf("got  %s\nwant %s", bad, tc.want)
			}
		})
	}
}

// TestLastDayCounts: whoever is wanted until a day is wanted on that day too.
func TestLastDayCounts(t *testing.T) {
	want := time.Date(2027, 12, 31, 23, 59, 59, 0, time.UTC)
	recs, bad := collect(t, JSONLines([]byte(strings.Replace(line, "2027-01-02T00:00:00Z", "2027-12-31", 1)), now))
	if bad != "" || recs[0].Entry.ExpiresAt != want.UnixMilli() {
		t.Errorf("JSON: %s %+v", bad, recs)
	}
	text := strings.NewReplacer("issued: {column: DATE, format: 02/01/2006}", "issued: {value: 2026-01-02}", "expires_at: {plus_days: "+
		"1095}",
		"expires_at: {column: DATE, format: 02/01/2006}").Replace(ExampleMapping)
	recs, bad = collect(t,
		CSV([]byte(header+"A-1;Arrestation;Passage en bande;31/12/2027;KANTÉ;Fodé;;17/05/1984;Kayes;h;mli;a "+
			"12-34;mli;\n"), mapping(t, text), now))
	if bad != "" || recs[0].Entry.ExpiresAt != want.UnixMilli() {
		t.Errorf("CSV: %s %+v", bad, recs)
	}
}

// TestMappedValuesStayAsTheyAre: the table reader neither drops nor cuts what a mapping has settled.
func TestMappedValuesStayAsTheyAre(t *testing.T) {
	m := mapping(t, `
category: {value: smuggler}
action: {value: locate}
legal_basis: {value: inconnu}
offence: {value: x}
case_reference: {value: A-1}
issued: {value: "2026-02-03T10:00:00Z"}
expires_at: {plus_days: 400}
caveats: {value: "one\ncaveat"}
documents: [{number: NUMBER, type: TYPE}]`)
	recs, bad := collect(t, CSV([]byte("NUMBER,TYPE\nCNI 1234567890,zzz\nA0123456,zzz\nA0123457,\n"), m, now))
	if !strings.HasPrefix(bad, "line 3: TYPE: this is not known as a type") || !strings.Contains(bad, "line 4: /documents/0/type") {
		t.Fatalf("problems: %s", bad)
	}
	if e := recs[0].Entry; e.LegalBasis != "inconnu" || len(e.Caveats) != 1 || e.Documents[0].Type != "identity_card" ||
		e.Issued != time.Date(2026, 2, 3, 10, 0, 0, 0, time.UTC).UnixMilli() {
		t.Errorf("%+v", e)
	}
}

func FuzzCSV(f *testing.F) {
	f.Add([]byte(header + "A-1;Arrestation;x;03/02/2026;N;P;;17/05/1984;;h;;;;\n"))
	m, err := ParseMapping("m.yaml", []byte(ExampleMapping))
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		for r, err := range CSV(b, m, now) {
			if (r == nil) == (err == nil) {
				t.Fatal("a line gives a record or a problem, never both or none")
			}
			if r != nil {
				r.Check(now)
			}
		}
	})
}
