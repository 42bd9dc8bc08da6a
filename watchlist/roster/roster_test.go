package roster

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/png"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"vigie/internal/testkit"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

var today = time.Date(2026, 12, 26, 0, 0, 0, 0, time.UTC)

func read(t *testing.T, file []byte, opt Options) *List {
	t.Helper()
	opt.Today = today
	list, err := Read(file, opt)
	testkit.Must(t, err)
	return list
}

// show writes each row on one line: names, births, sex, nationalities, documents and the codes of its problems.
func show(list *List) []string {
	var lines []string
	for _, r := range list.Rows {
		parts := []string{fmt.Sprint(r.Sheet, r.Line)}
		for _, n := range r.Names {
			parts = append(parts, n.Full)
		}
		for _, b := range r.Births {
			parts = append(parts, strings.Join(strings.Fields(fmt.Sprint(b.From, " ", b.To, " ", b.Place)), " "))
		}
		parts = append(parts, string(r.Sex), r.Parents.Father, r.Parents.Mother)
		for _, c := range r.Nationalities {
			parts = append(parts, string(c))
		}
		for _, d := range r.Documents {
			parts = append(parts, strings.Join(strings.Fields(fmt.Sprint(d.Type, " ", d.Number, " ", d.Issuer, " ", d.Expiry)), " "))
		}
		for _, p := range r.Problems {
			parts = append(parts, "!"+p.Code)
		}
		lines = append(lines, strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "|"))
	}
	return lines
}

func expect(t *testing.T, list *List, want ...string) {
	t.Helper()
	if d := cmp.Diff(want, show(list)); d != "" {
		t.Errorf("-want +got\n%s", d)
	}
}

const office = `MINISTÈRE DE L'INTÉRIEUR;;;;;;;;

N°;NOM;PRÉNOM(S);Né(e) le;Lieu de naissance;Sexe;Nationalité;N° CNI;Pointure
1;KANTÉ;Fodé dit Foday;03/04/1984;Kédougou;H;Guinéenne;CNI 1751198400001;770000000
2;SÈNE;Aïssata;vers 1990;Thiès;Féminin;SN;Néant;
3;;;;;;;;
Arrêtée la présente liste à deux personnes;;;;;;;;
`

var officeRows = []string{
	"4|Fodé KANTÉ|Foday|Foday KANTÉ|1984-04-03 Kédougou|M|GIN|identity_card 1751198400001", "5|Aïssata SÈNE|1988 1992 Thiès|F|SEN",
}

func TestOfficeListInEveryEncodingAndSeparator(t *testing.T) {
	for name, e := range map[string]encoding.Encoding{
		"utf-8": unicode.UTF8BOM, "windows-1252": charmap.Windows1252,
		"utf-16": unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
	} {
		for _, separator := range []string{";", ",", "\t", "|"} {
			file, err := e.NewEncoder().String(strings.ReplaceAll(office, ";", separator))
			testkit.Must(t, err)
			list := read(t, []byte(file), Options{Kind: Entries})
			if expect(t, list, officeRows...); list.Encoding != name || list.Separator != separator || len(list.Skipped) != 2 {
				t.Errorf("%s %q: read as %s %q, skipped %v", name, separator, list.Encoding, list.Separator, list.Skipped)
			}
		}
	}
	arabic, _ := charmap.Windows1256.NewEncoder().String("Nom;Prénom\nديالو;مامادو\n")
	if _, err := Load([]byte(arabic), Options{}); err == nil || !strings.Contains(err.Error(), "save it from its source as CSV UTF-8") {
		t.Errorf("Windows-1256: %v", err)
	}
}

func TestReportSaysHowColumnsWereRead(t *testing.T) {
	var got []string
	for _, c := range read(t, []byte(office), Options{Kind: Entries}).Columns {
		got = append(got, strings.TrimSpace(fmt.Sprint(c.Field, " ", c.Order, " ", c.OrderBy)))
	}
	want := "row_counter,surname,given,birth day_first language,birth_place,sex,nationality,identity_card,unused"
	if strings.Join(got, ",") != want {
		t.Error(got)
	}
}

func TestHeaders(t *testing.T) {
	for want, headers := range map[Field]string{
		Surname:        "Nom¦NOMS¦Family name¦last_name¦LastName¦Apelido¦Nom / Surname¦Nom\nName¦Nom de famille (en majuscules)",
		Given:          "Prénoms¦PRENOM(S)¦Given names¦First Name¦Nome próprio¦PRÉNOM（S）¦Prénom du suspect¦Prenon",
		FullName:       "Prénoms et Nom¦Nom & Prénom(s)¦Nom/Prénom¦Full name¦Nome completo",
		Birth:          "Né le¦Née le¦Date de naissance (JJ/MM/AAAA)¦D.O.B.¦Birth date¦Data de nascimento¦Date et lieu de naissance",
		BirthPlace:     "Né à¦Né(e) à¦Place of birth¦Naturalidade",
		Father:         "Nom du père¦Father's name¦Fils de",
		Passport:       "N° Passeport¦Passport No.¦Passport #¦Numéro de passeport¦N.º do passaporte¦PPT",
		IdentityCard:   "N° CNI¦Carte d'identité¦National ID¦ID number¦N.º BI¦NIN¦N° C.N.I.",
		Visa:           "Visa number if appropriate",
		DocumentNumber: "Serial number of identity or travel document¦N° pièce¦CNI / Passeport¦Doc No",
		DocumentType:   "Type of identity or travel document¦Type de pièce d'identité ou de document de voyage¦Nature de la pièce",
		DocumentIssuer: "Issuing State of identity or travel document¦État de délivrance¦Pays émetteur¦Country of issue¦Passport country",
		DocumentExpiry: "Expiry date of identity or travel document¦Date d'expiration¦Passport expiry¦Validade",
		CaseReference:  "N° DOSSIER¦Case No¦Processo",
		Unused: "Date de délivrance¦Passport issue date¦Lieu de délivrance¦Port of embarkation¦Profession¦ID¦" +
			"Ethnie¦" +
			"Pays de naissance¦Transit passenger or not¦N° siège¦Pays¦Nom de l'agent¦Date¦Âge¦Délivré le¦Code pays",
	} {
		for header := range strings.SplitSeq(headers, "¦") {
			if got := readHeader(header, Entries).field; got != want {
				t.Errorf("%q is read as %s, want %s", header, got, want)
			}
		}
	}
}

func TestSurnamesAloneAreNoticed(t *testing.T) {
	list := read(t, []byte("Nom;Nationnalité;Date de naissance présumée\nSOW;SEN;1984\n"), Options{Kind: Entries})
	if expect(t, list, "2|SOW|1984|SEN"); len(list.Warnings) != 1 || list.Warnings[0].Code != "names_single_word" {
		t.Error(list.Warnings)
	}
}

func TestTables(t *testing.T) {
	for name, c := range map[string]struct {
		file string
		opt  Options
		want []string
	}{
		"English dates are asked about": {
			"Name,Date of birth\nEbrima JALLOW,03/04/1984\n", Options{}, []string{"2|Ebrima JALLOW|!date_ambiguous"},
		},
		"and answered": {
			"Name,Date of birth,Nationality\nEbrima JALLOW,03/04/1984,NIG\n",
			Options{Order: cell.MonthFirst, Values: map[string]string{"nig": "NER"}},
			[]string{"2|Ebrima JALLOW|1984-03-04|NER"},
		},
		"values beat the language": {
			"Nom;Né le\nA B;03/04/1984\nC D;03/17/1984\n", Options{}, []string{"2|A B|1984-03-04", "3|C D|1984-03-17"},
		},
		"another column settles the order": {
			"Surname,Name,DOB,Passport,Expiry,Issuing state\nSOW,Awa,03/04/1984,A1234567,17/05/31,SN\n",
			Options{},
			[]string{"2|Awa SOW|1984-04-03|passport A1234567 SEN 2031-05-17"},
		},
		"two rows of headers": {
			"Nom;Prénom;Naissance;;Pièce;\n;;Date;Lieu;Type;N°\nSOW;Awa;17/03/1984;Podor;CNI;2751198400002\n",
			Options{},
			[]string{"3|Awa SOW|1984-03-17 Podor|identity_card 2751198400002"},
		},
		"the crew below the passengers": {
			"Surname,Given names,Sex\nSOW,Awa,F\nCREW,,\nGiven names,Surname,Gender\nOmar,BA,M\n",
			Options{},
			[]string{"2|Awa SOW|F", "5|Omar BA|M"},
		},
		"a signature is nobody": {
			"Nom;Prénom;Né le;Sexe;Nationalité\nSOW;Awa;1984;F;SEN\nBA;Omar;1985;M;SEN\nLe Commissaire;;;;\nModou FALL;;;;\n",
			Options{},
			[]string{"2|Awa SOW|1984|F|SEN", "3|Omar BA|1985|M|SEN", "5|Modou FALL|!name_alone"},
		},
		"bad cells leave the rest": {
			"Nom;Prénom;Né le;Sexe\nSOW;Awa;31/02/1984;F\nBA;Omar;####;M\nSY;Ali;1984;M;SEN\n;;1984;M\n",
			Options{},
			[]string{"2|Awa SOW|F|!date_calendar", "3|Omar BA|M|!cell_error", "4|Ali SY|!row_shifted", "5|1984|M|!row_unidentified"},
		},
		"Portuguese": {
			"Nome;Sexo;Filiação\nJoão MENDES;H;Paulo Mendes e Ana Gomes\nAna GOMES;M;\n",
			Options{Kind: Entries},
			[]string{"2|João MENDES|M|Paulo Mendes|Ana Gomes", "3|Ana GOMES|F"},
		},
		"columns by hand": {
			"Qui;Nom\nAwa SOW;Le Joola\n", Options{Columns: map[string]Field{"qui": FullName, "2": Unused}}, []string{"2|Awa SOW"},
		},
		"documents": {
			"Type;Numéro;Pays;Statut\nPasseport;n° A0771293;Sénégal;Volé\n", Options{Kind: Documents}, []string{"2|passport A0771293 SEN"},
		},
	} {
		t.Run(name, func(t *testing.T) { expect(t, read(t, []byte(c.file), c.opt), c.want...) })
	}
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	testkit.Must(t, errors.Join(errs...))
}

func TestWorkbookCellsAreReadByValue(t *testing.T) {
	f := excelize.NewFile()
	zeros := "00000000"
	american, _ := f.NewStyle(&excelize.Style{NumFmt: 14})
	padded, _ := f.NewStyle(&excelize.Style{CustomNumFmt: &zeros})
	scientific, _ := f.NewStyle(&excelize.Style{NumFmt: 11})
	var picture bytes.Buffer
	must(t, png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8))),
		f.SetSheetRow("Sheet1", "A2", &[]any{"Nom", "Né le", "CNI", "Passeport", "Nationalité"}),
		f.SetSheetRow("Sheet1", "A3", &[]any{"Awa SOW", 30775, 1751198400001, 123457, "SEN"}),
		f.SetSheetRow("Sheet1", "A4", &[]any{"Omar BA", 1984}),
		f.SetSheetRow("Sheet1", "A5", &[]any{"Ali SY", "vers 1980", 1.0119840312001234e16}),
		f.SetCellStyle("Sheet1", "B3", "B5", american), f.SetCellStyle("Sheet1", "C3", "C3", scientific),
		f.SetCellStyle("Sheet1", "D3", "D3", padded), f.MergeCell("Sheet1", "E3", "E4"))
	// The picture begins at the lower edge of row 3, and so belongs to row 4.
	slipped := &excelize.Picture{Extension: ".png", File: picture.Bytes(), Format: &excelize.GraphicOptions{OffsetY: 17}}
	must(t, f.AddPictureFromBytes("Sheet1", "F3", slipped))
	file, err := f.WriteToBuffer()
	must(t, err)
	list := read(t, file.Bytes(), Options{Kind: Entries})
	expect(t, list, "3|Awa SOW|1984-04-03|SEN|identity_card 1751198400001|passport 00123457", "4|Omar BA|1984|SEN",
		"5|Ali SY|1978 1982|!number_rounded")
	if len(list.Rows[0].Pictures) != 0 || len(list.Rows[1].Pictures) != 1 {
		t.Error("the picture is not in the second person's row")
	}

	_, err = f.NewSheet("Levées")
	must(t, err, f.SetSheetRow("Levées", "A1", &[]any{"Nom", "Prénom"}), f.SetSheetRow("Levées", "A2", &[]any{"KA", "Demba"}))
	file, _ = f.WriteToBuffer()
	if _, err := Read(file.Bytes(), Options{Kind: Entries, Today: today}); !strings.Contains(fmt.Sprint(err), "which sheet") {
		t.Errorf("two lists in one workbook: %v", err)
	}
	expect(t, read(t, file.Bytes(), Options{Kind: Entries, Sheet: "levees"}), "2|Demba KA")
	if got := show(read(t, file.Bytes(), Options{Kind: Travellers})); len(got) != 4 || got[3] != "Levées2|Demba KA" {
		t.Errorf("a manifest is read whole: %v", got)
	}

	must(t, f.SetCellFormula("Levées", "A3", "A2"))
	file, _ = f.WriteToBuffer()
	broken := rewrite(t, file.Bytes(), func(s string) string { return strings.ReplaceAll(s, ` t="str"`, "") })
	if _, err := Read(broken, Options{Today: today}); !strings.Contains(fmt.Sprint(err), "line 3: a formula was saved without its result") {
		t.Errorf("a formula without a result: %v", err)
	}
	broken = rewrite(t, file.Bytes(), func(s string) string { return strings.Replace(s, `<row r="4"`, `<row <`, 1) })
	if _, err := Read(broken, Options{Today: today}); !strings.Contains(fmt.Sprint(err), "damaged") {
		t.Errorf("a sheet that breaks off: %v", err)
	}
}

// pack makes a zip file of names and contents.
func pack(t testing.TB, parts ...string) []byte {
	var file bytes.Buffer
	w := zip.NewWriter(&file)
	for i := 0; i < len(parts); i += 2 {
		part, err := w.Create(parts[i])
		testkit.Must(t, err)
		fmt.Fprint(part, parts[i+1])
	}
	w.Close()
	return file.Bytes()
}

func rewrite(t *testing.T, file []byte, change func(string) string) []byte {
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	must(t, err)
	var parts []string
	for _, f := range archive.File {
		var content bytes.Buffer
		r, _ := f.Open()
		_, err := content.ReadFrom(r)
		must(t, err)
		parts = append(parts, f.Name, change(content.String()))
	}
	return pack(t, parts...)
}

func packODS(t testing.TB, content string) []byte {
	return pack(t, "mimetype", "application/vnd.oasis.opendocument.spreadsheet", "content.xml", content, "Pictures/1.png", "picture")
}

const odsTable = `<d><table name="L"><table-row><table-cell><p>Nom</p></table-cell><table-cell number-columns-repeated="2"/>
<table-cell><p>Né le</p></table-cell><table-cell><p>CNI</p></table-cell><table-cell number-columns-repeated="16000"/></table-row>
<table-row number-rows-repeated="2"><table-cell/></table-row>
<table-row><table-cell><annotation><p>à vérifier</p></annotation><p>Awa<s/><span>SOW</span></p></table-cell>
<table-cell><frame><image href="Pictures/1.png"><p>x</p></image></frame></table-cell><covered-table-cell/>
<table-cell date-value="1984-04-03"><p>04/03/84</p></table-cell><table-cell value="1751198400001"><p>1,75E+12</p></table-cell></table-row>
<table-row number-rows-repeated="1048000"><table-cell number-columns-repeated="1024"/></table-row></table></d>`

func TestOpenDocument(t *testing.T) {
	list := read(t, packODS(t, odsTable), Options{Kind: Entries})
	if expect(t, list, "4|Awa SOW|1984-04-03|identity_card 1751198400001"); len(list.Rows[0].Pictures) != 1 {
		t.Error("no picture")
	}
}

func TestRefusals(t *testing.T) {
	for name, c := range map[string]struct {
		file     []byte
		tooLarge bool
		want     string
	}{
		"empty":      {nil, false, "the file is empty"},
		"no headers": {[]byte("SOW;Awa;1984\n"), false, "no row has known headers"},
		"xls":        {[]byte("\xd0\xcf\x11\xe0"), false, "save it as .xlsx"},
		"cut off":    {packODS(t, odsTable)[:200], false, "damaged"},
		"entities":   {packODS(t, `<!DOCTYPE d [<!ENTITY a "aa">]><d>&a;</d>`), false, "damaged"},
		"many rows":  {[]byte("Nom;Prénom\n" + strings.Repeat("SOW;Awa\n", 51)), true, "more than 50 rows"},
		"zip bomb":   {pack(t, "xl/workbook.xml", strings.Repeat(" ", 20<<20)), true, "unpacks to more than"},
		"repeated rows": {
			packODS(t, strings.Replace(odsTable, "<table-row><table-cell><ann",
				`<table-row number-rows-repeated="999999999"><table-cell><ann`, 1)),
			true, "more than 50 rows",
		},
	} {
		_, err := Read(c.file, Options{Today: today, MaxRows: 50})
		if !strings.Contains(fmt.Sprint(err), c.want) || errors.As(err, new(sheet.TooLargeError)) != c.tooLarge {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// FuzzRead checks that no text and no content of a workbook makes the reader panic.
func FuzzRead(f *testing.F) {
	f.Add(office)
	f.Add(odsTable)
	f.Fuzz(func(t *testing.T, text string) {
		for kind := range fieldsOf {
			_, _ = Read([]byte(text), Options{Kind: kind, Today: today, MaxRows: 50})
		}
		_, _ = Read(packODS(t, text), Options{Today: today, MaxRows: 50})
	})
}
