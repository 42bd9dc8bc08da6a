package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var testLimits = Limits{Rows: 100}

func readFixture(t testing.TB, name string) []byte {
	t.Helper()
	file, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// pack returns an archive of parts, together with the other parts of base.
func pack(base []byte, parts map[string]string) []byte {
	if archive, err := zip.NewReader(bytes.NewReader(base), int64(len(base))); err == nil {
		for _, f := range archive.File {
			if content, _ := fs.ReadFile(archive, f.Name); parts[f.Name] == "" {
				parts[f.Name] = string(content)
			}
		}
	}
	var file bytes.Buffer
	w := zip.NewWriter(&file)
	for name, content := range parts {
		part, _ := w.CreateHeader(&zip.FileHeader{Name: name})
		fmt.Fprint(part, content)
	}
	_ = w.Close() // A buffer takes every write.
	return file.Bytes()
}

// expectRows compares the first sheet. A struck cell begins with ~, a note stands in brackets, and each picture is a *.
func expectRows(t *testing.T, file []byte, loose int, want ...string) *Book {
	t.Helper()
	book, err := Load(file, testLimits)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range book.Sheets[0].Rows {
		cells := slices.Clone(row.Cells)
		for _, column := range row.Struck {
			cells[column] = "~" + cells[column]
		}
		got = append(got, strings.Join(cells, "|")+strings.TrimSuffix(fmt.Sprint(row.Notes), "[]")+strings.Repeat("*", len(row.Pictures)))
	}
	if d := cmp.Diff(want, got); d != "" || book.Sheets[0].LoosePictures != loose {
		t.Fatalf("%d loose pictures; -want +got\n%s", book.Sheets[0].LoosePictures, d)
	}
	return book
}

func TestWorkbooksAgree(t *testing.T) {
	for _, name := range []string{"list.xlsx", "list.xls", "list.ods"} {
		t.Run(name, func(t *testing.T) {
			sheets := expectRows(t, readFixture(t, name), 0,
				"SPÉCIMEN محمد|1984-03-17|~K-1", "~Awa TEST|1984-03|~K-1[arrêtée]*", "~ESSAI|~1.5|~-7", "K12|00042").Sheets
			if sheets[0].Hidden || !sheets[1].Hidden || sheets[0].Rows[1].Hidden || !sheets[0].Rows[2].Hidden {
				t.Error("the wrong sheets or rows are hidden")
			}
			if sheets[1].Rows[0].Cells[0] != strings.Repeat("é", 9000)+"م" {
				t.Error("a long text has changed")
			}
			visible, _, err := image.Decode(bytes.NewReader(sheets[0].Rows[1].Pictures[0]))
			if err != nil {
				t.Fatal(err)
			}
			if red, _, blue, _ := visible.At(0, 0).RGBA(); red > blue || visible.Bounds().Dx() < 9 || visible.Bounds().Dx() > 11 {
				t.Errorf("the picture is not its right quarter: %v", visible.Bounds())
			}
		})
	}
}

func TestPicturesInCells(t *testing.T) {
	file := readFixture(t, "in-cell.xlsx")
	expectRows(t, file, 0, "TEST", "ESSAI*")
	expectRows(t, pack(file, map[string]string{
		"xl/cellimages.xml":            `<all><pic><cNvPr name="ID_1"/><blip embed="a"/></pic></all>`,
		"xl/_rels/cellimages.xml.rels": `<all><Relationship Id="a" Target="media/image1.png"/></all>`,
		"xl/worksheets/sheet1.xml": `<worksheet><sheetData><row><c t="inlineStr"><is><r><rPr><strike/></rPr><t>A </t></r><r><t>B</t></r>` +
			`</is></c><c t="str"><f>_xlfn.DISPIMG("ID_1",1)</f><v>=DISPIMG</v></c><c><f>DISPIMG("ID_2",1)</f></c>` +
			`</row></sheetData></worksheet>`,
	}), 1, "~B*")
}

func TestGroupedPicturesGoToTheirOwnRows(t *testing.T) {
	picture := func(y int) string {
		return fmt.Sprintf(`<pic><blip embed="rId1"/><spPr><xfrm><off y="%d"/></xfrm></spPr></pic>`, y)
	}
	expectRows(t, pack(readFixture(t, "list.xlsx"), map[string]string{
		"xl/drawings/drawing1.xml": `<all><twoCellAnchor><from><row>0</row></from><grpSp><grpSpPr><xfrm><ext cy="571500"/><chOff y="5"/>` +
			`<chExt cy="30"/></xfrm></grpSpPr>` + picture(5) + picture(26) + `</grpSp></twoCellAnchor><absoluteAnchor>` + picture(0) +
			`</absoluteAnchor></all>`,
	}), 1, "SPÉCIMEN محمد|1984-03-17|~K-1*", "~Awa TEST|1984-03|~K-1[arrêtée]", "~ESSAI|~1.5|~-7", "K12|00042*")
}

const webPage = `<style>tr.gone td {text-decoration: line-through}</style><h1>LISTE</h1><table><tr><td>
<table><caption>VICTIMES</caption><tr><th rowspan=2>K-1<td colspan=2>A&eacute;
 B<br>C<td title="arrêté">="007"<tr><td><s>Marie</s> Awa<td><img src="data:image/png;base64,QUJD"><img src="a.jpg">
<tr class=gone><td><b>TEST</table></table>Fin`

func TestHTML(t *testing.T) {
	expectRows(t, []byte(webPage), 1, "LISTE", "VICTIMES", "K-1|Aé B\nC||007[arrêté]", "K-1|~Awa*", "~TEST", "Fin")
}

const xmlWorkbook = `<Workbook><Style ID="a"><Font StrikeThrough="1"/></Style><Style ID="b" Parent="a"/>
<Style ID="m"><NumberFormat Format="mm/yyyy"/></Style><Worksheet><Table>
<Row><Cell MergeDown="1" MergeAcross="1"><Data>K-1</Data></Cell><Cell><Data><S>Marie</S> Awa</Data><Comment><Data>levé</Data></Comment>
</Cell><Cell StyleID="m"><Data Type="DateTime">1984-03-01T00:00:00.000</Data></Cell></Row>
<Row StyleID="b"><Cell Index="3"><Data Type="Number">1.2E3</Data></Cell></Row></Table></Worksheet></Workbook>`

func TestXML2003(t *testing.T) {
	expectRows(t, []byte(xmlWorkbook), 0, "K-1||~Awa|1984-03[levé]", "K-1||~1200")
}

const wordBody = `<body><p><r><t>LISTE</t></r></p><tbl>
<tr><tc><tcPr><vMerge val="restart"/><gridSpan val="2"/></tcPr><p><r><t>K-</t></r><r><t>1</t></r></p></tc>
<tc><p><del><r><delText>Marie</delText></r></del><ins><r><t>Awa</t><commentReference id="1"/></r></ins></p></tc></tr>
<tr><tc><tcPr><vMerge/><gridSpan val="2"/></tcPr></tc><tc><p><r><rPr><dstrike/></rPr><t>Ali</t>
<inline><blipFill><blip embed="a"/></blipFill></inline><Fallback><imagedata id="a"/></Fallback>
<anchor><positionV relativeFrom="page"/><blipFill><blip embed="a"/></blipFill></anchor></r></p></tc></tr></tbl>
<p><r><rPr><strike val="0"/></rPr><t>VICTIMES</t></r></p><tbl><tr><trPr><del/></trPr><tc><p><r><t>TEST</t></r></p></tc></tr></tbl></body>`

func packWord(body string) []byte {
	return pack(nil, map[string]string{
		"word/document.xml": body, "word/media/a.png": "photo", "word/comments.xml": `<all><comment id="1"><p>levé</p></comment></all>`,
		"word/_rels/document.xml.rels": `<all><Relationship Id="a" Target="media/a.png"/></all>`,
	})
}

func TestDOCX(t *testing.T) {
	expectRows(t, packWord(wordBody), 1, "LISTE", "K-1||~Awa[levé]", "K-1||~Ali*", "VICTIMES", "~TEST")
}

func TestCellsWrittenAsFormulas(t *testing.T) {
	expectRows(t, []byte(`="a",="b,c",=""`+"\n"+`"=""007""","x,=""y""",="0"`), 0, "a|b,c|", `007|x,="y"|0`)
}

func makeExcel95() (stream []byte) {
	add := func(kind uint16, data string) {
		stream = append(binary.LittleEndian.AppendUint16(binary.LittleEndian.AppendUint16(stream, kind), uint16(len(data))), data...)
	}
	add(xlsBegin, "\x00\x05")
	add(xlsSheetName, "\x16\x00\x00\x00\x00\x00\x01L")
	add(xlsEnd, "")
	add(xlsBegin, "\x00\x05")
	add(xlsLabel, "\x00\x00\x00\x00\x00\x00\x02\x00A\xe9")
	add(xlsFormula, "\x00\x00\x01\x00\x00\x00"+"\x00\x00\x00\x00\x00\x00\xff\xff")
	add(xlsFormulaText, "\x02\x0007")
	add(xlsEnd, "")
	return stream
}

func TestExcel95(t *testing.T) {
	if book, err := readXLSStream(makeExcel95(), testLimits); err != nil || fmt.Sprint(book.Sheets[0].Rows[0].Cells) != "[Aé 07]" {
		t.Error(book, err)
	}
}

func TestLimitsAndDamage(t *testing.T) {
	for i, c := range [][2]string{
		{"cut off", webPage[:200]},
		{"cut off", xmlWorkbook[:200]},
		{"cut off", string(readFixture(t, "list.xls")[:9000])},
		{"no table", "<p>Awa"},
		{"no table", string(packWord("<p/>"))},
		{"200 levels", strings.Repeat("<table>", 300)},
		{"200 levels", string(packWord(strings.Repeat("<p>", 300)))},
		{"100 rows", "<table>" + strings.Repeat("<tr><td>a", 300) + "</table>"},
		{"256 columns", "<table><td colspan=99999999999>a<td>b</table>"},
		{"256 columns", strings.Replace(xmlWorkbook, `Index="3"`, `Index="999999999"`, 1)},
	} {
		if _, err := Load([]byte(c[1]), testLimits); !strings.Contains(fmt.Sprint(err), c[0]) {
			t.Errorf("case %d: got %v, want %s", i, err, c[0])
		}
	}
}

// fuzzReader checks that a reader gives one of the package's errors, or rows that keep the promises of Row.
func fuzzReader(f *testing.F, load func([]byte, Limits) (*Book, error), seeds ...[]byte) {
	for _, seed := range seeds {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		book, err := load(file, testLimits)
		if errors.As(err, new(Error)) || errors.As(err, new(TooLargeError)) {
			return
		} else if err != nil {
			t.Fatal(err)
		}
		for _, s := range book.Sheets {
			for i, row := range s.Rows {
				isEmpty := func(column int) bool { return getItem(row.Cells, column) == "" }
				if row.Line <= getItem(s.Rows, i-1).Line || len(row.Cells) > MaxColumns || slices.ContainsFunc(row.Struck, isEmpty) {
					t.Errorf("%+v", row)
				}
			}
		}
	})
}

func FuzzHTML(f *testing.F)    { fuzzReader(f, loadHTML, []byte(webPage)) }
func FuzzXML2003(f *testing.F) { fuzzReader(f, loadXML2003, []byte(xmlWorkbook)) }
func FuzzXLS(f *testing.F)     { fuzzReader(f, loadXLS, readFixture(f, "list.xls")) }

func FuzzXLSRecords(f *testing.F) {
	stream, err := readWorkbookStream(readFixture(f, "list.xls"))
	if err != nil {
		f.Fatal(err)
	}
	fuzzReader(f, readXLSStream, stream, makeExcel95())
}

func FuzzDOCX(f *testing.F) {
	fuzzReader(f, func(body []byte, limits Limits) (*Book, error) { return Load(packWord(string(body)), limits) }, []byte(wordBody))
}
