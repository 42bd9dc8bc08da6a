package sheet

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

func packODS(styles, table string) []byte {
	return pack(nil, map[string]string{
		"mimetype": "spreadsheet", "styles.xml": "<all>" + styles + "</all>",
		"content.xml": `<all><style name="t" master-page-name="M"/><table style-name="t">` + table + "</table></all>",
	})
}

func packXLSX(t *testing.T, content string) []byte {
	return pack(readFixture(t, "list.xlsx"), map[string]string{"xl/worksheets/sheet1.xml": "<worksheet>" + content + "</worksheet>"})
}

func TestPageTexts(t *testing.T) {
	const header = `&L&A&C&"Arial,Bold"&14&KFF0000VICTIMES&RPage &P sur &N`
	escaped := strings.ReplaceAll(header, "&", "&amp;")
	check := func(book *Book, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(book.Sheets[0].PageTexts()); got != "[VICTIMES] [fin]" {
			t.Errorf("%s: %s", book.Format, got)
		}
	}
	check(Load(packXLSX(t, "<headerFooter><oddHeader>"+escaped+"</oddHeader><firstFooter>fin</firstFooter></headerFooter>"), testLimits))
	check(Load(packODS(`<master-page name="M"><header><p><sheet-name>L</sheet-name></p><p>VICTIMES</p></header>`+
		`<header-left display="false"><p>old</p></header-left>`+
		`<footer><p>fin<s/>Page <page-number>1</page-number></p></footer></master-page>`+
		`<master-page name="Report"><header><p>other</p></header></master-page>`, ""), testLimits))
	check(Load([]byte(`<Workbook><Worksheet><WorksheetOptions><PageSetup><Header Data='`+escaped+`'/><Footer Data="fin"/>`+
		`</PageSetup></WorksheetOptions></Worksheet></Workbook>`), testLimits))
	stream := makeExcel95()
	end := len(stream) - 4
	records := fmt.Sprintf("\x14\x00%c\x00%c%s\x15\x00\x04\x00\x03fin", len(header)+1, len(header), header)
	check(readXLSStream([]byte(string(stream[:end])+records+string(stream[end:])), testLimits))
}

func TestTicksAndCheckBoxes(t *testing.T) {
	for content, want := range map[string]string{
		`<r><sym font="Wingdings" char="F0FC"/></r>`:                                       "☒",
		`<r><sym font="Wingdings 2" char="00A3"/></r>`:                                     "☐",
		`<r><sym font="Other" char="F04A"/></r>`:                                           "■",
		`<r><rPr><rFonts ascii="Wingdings"/></rPr><t>þ</t></r>`:                            "☒",
		`<r><rPr><rFonts ascii="Webdings"/></rPr><t>Omar</t></r>`:                          "Omar",
		`<r><checkBox><default val="0"/><checked/></checkBox></r>`:                         "☒",
		`<r><checkBox><default val="1"/><checked val="0"/></checkBox></r>`:                 "☐",
		`<sdt><sdtPr><checkbox><checked val="1"/></checkbox></sdtPr><r><t>R</t></r></sdt>`: "☒",
	} {
		expectRows(t, packWord("<tr><tc><p>"+content+"</p></tc></tr>"), 0, want)
	}
	expectRows(t, []byte(`<table><tr><td><input type=checkbox><td><input type=checkbox checked></table>`), 0, "|☒")
	expectRows(t, packODS("", `<checkbox id="a"/><checkbox id="b" current-state="checked"/><table-row>`+
		`<table-cell><control control="a"/></table-cell><table-cell><control control="b"/></table-cell></table-row>`), 0, "|☒")
}

func TestRowsHiddenByAStyleSheet(t *testing.T) {
	const table = `<table class=list><tr><td>a<tr class=old id=r2 data-gone=1><td class=off>b</table>`
	for css, want := range map[string]bool{
		".old{display:none}": true, "/* a.b */ table.list tr.old { DISPLAY : none !important }": true, "p,#r2{visibility:collapse}": true,
		"@media screen{.old>td{display:none}}": true, `tr[data-gone="1"]{display:none}`: true, ".off{visibility:hidden}": true,
		".old{display:none}.old{text-decoration:line-through}": true, ".list thead,.old::after,.list td:nth-child(3){display:none}": false,
	} {
		book, err := Load([]byte("<style>"+css+"</style>"+table), testLimits)
		if err != nil || book.Sheets[0].Rows[0].Hidden || book.Sheets[0].Rows[1].Hidden != want {
			t.Errorf("%s: %+v, %v", css, book, err)
		}
	}
}

func TestColumnLimit(t *testing.T) {
	for _, n := range []int{MaxColumns, MaxColumns + 1, 2000} {
		for format, file := range map[string][]byte{
			"csv":  []byte(strings.Repeat("a;", n) + ";;"),
			"html": []byte("<table><tr>" + strings.Repeat("<td>a", n) + "</table>"),
			"docx": packWord("<tr>" + strings.Repeat("<tc><t>a</t></tc>", n) + "</tr>"),
			"ods":  packODS("", "<table-row>"+strings.Repeat("<table-cell><p>a</p></table-cell>", n)+"</table-row>"),
			"xlsx": packXLSX(t, "<sheetData><row>"+strings.Repeat("<c><v>1</v></c>", n)+"</row></sheetData>"),
			"xml": []byte("<Workbook><Worksheet><Table><Row>" + strings.Repeat("<Cell><Data>a</Data></Cell>", n) +
				"</Row></Table></Worksheet></Workbook>"),
		} {
			if _, err := Load(file, testLimits); n > MaxColumns && !errors.Is(err, errTooWide) || n == MaxColumns && err != nil {
				t.Errorf("%s with %d columns: %v", format, n, err)
			}
		}
	}
}
