package sheet

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"
)

const namespace = ` xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`

// listWriters returns, for each format, what makes a file of rows with one cell each.
func listWriters(t *testing.T) map[string]func(cells ...string) []byte {
	join := func(before, after string, cells []string) string {
		return before + strings.Join(cells, after+before) + after
	}
	return map[string]func(cells ...string) []byte{
		"xlsx": func(cells ...string) []byte {
			return packXLSX(t, "<sheetData>"+join(`<row><c t="inlineStr"><is><t>`, "</t></is></c></row>", cells)+"</sheetData>")
		},
		"xlsx, shared": func(cells ...string) []byte {
			return pack(packXLSX(t, `<sheetData><row><c t="s"><v>0</v></c></row></sheetData>`),
				map[string]string{"xl/sharedStrings.xml": "<sst" + namespace + ">" + join("<si><t>", "</t></si>", cells) + "</sst>"})
		},
		"ods": func(cells ...string) []byte {
			return packODS("", join("<table-row><table-cell><p>", "</p></table-cell></table-row>", cells))
		},
		"docx": func(cells ...string) []byte {
			return packWord("<body><tbl>" + join("<tr><tc><p><r><t>", "</t></r></p></tc></tr>", cells) + "</tbl></body>")
		},
		"xml": func(cells ...string) []byte {
			return []byte("<Workbook><Worksheet><Table>" + join("<Row><Cell><Data>", "</Data></Cell></Row>", cells) +
				"</Table></Worksheet></Workbook>")
		},
		"html": func(cells ...string) []byte { return []byte("<table>" + join("<tr><td>", "", cells) + "</table>") },
		"csv":  func(cells ...string) []byte { return []byte(join("a;", "\n", cells)) },
	}
}

func TestACellHasTheLengthThatExcelAllows(t *testing.T) {
	for format, write := range listWriters(t) {
		book, err := Load(write(strings.Repeat("é", MaxCellLength)), testLimits)
		if err != nil || !strings.Contains(fmt.Sprint(book.Sheets[0].Rows[0].Cells), strings.Repeat("é", MaxCellLength)) {
			t.Errorf("%s, at the limit: %v", format, err)
		}
		if _, err := Load(write(strings.Repeat("é", MaxCellLength+1)), testLimits); !strings.Contains(fmt.Sprint(err), "32,767") {
			t.Errorf("%s, beyond the limit: %v", format, err)
		}
	}
}

// TestAHugeCellIsNotUnpacked: what a refusal allocates does not grow with the cell, whether that is one text or very many.
func TestAHugeCellIsNotUnpacked(t *testing.T) {
	const size = 32 << 20
	for _, format := range []string{"xlsx", "xlsx, shared", "ods", "docx"} {
		for _, piece := range []string{"1", "<![CDATA[<<<<<<<<<<<<<<<<<<<<]]>"} {
			file := listWriters(t)[format](strings.Repeat(piece, size/len(piece)))
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			_, err := Load(file, Limits{Rows: 200_000})
			runtime.ReadMemStats(&after)
			if allocated := after.TotalAlloc - before.TotalAlloc; !errors.Is(err, ErrLongCell) || allocated > size/2 {
				t.Errorf("%s of %q: %d bytes for %v", format, piece, allocated, err)
			}
		}
	}
}

func TestOneLongTextInEveryRowIsRefused(t *testing.T) {
	long := strings.Repeat("1", MaxCellLength)
	for format, file := range map[string][]byte{
		"xlsx": pack(packXLSX(t, "<sheetData>"+strings.Repeat(`<row><c t="s"><v>0</v></c></row>`, 5000)+"</sheetData>"),
			map[string]string{"xl/sharedStrings.xml": "<sst" + namespace + "><si><t>" + long + "</t></si></sst>"}),
		"ods":  packODS("", `<table-row number-rows-repeated="5000"><table-cell><p>`+long+"</p></table-cell></table-row>"),
		"html": []byte(`<table><tr><td rowspan="0">` + long + strings.Repeat("<tr><td>a", 5000) + "</table>"),
	} {
		if _, err := Load(file, Limits{Rows: 200_000}); !errors.Is(err, errMuchText) {
			t.Errorf("%s: %v", format, err)
		}
	}
}

func TestADateKeepsItsHour(t *testing.T) {
	for format, file := range map[string][]byte{
		"xlsx": pack(packXLSX(t, `<sheetData><row><c s="1"><v>30752.958333333332</v></c><c s="1"><v>30753</v></c></row></sheetData>`),
			map[string]string{"xl/styles.xml": "<styleSheet" + namespace + `><fonts><font/></fonts><fills><fill/></fills>` +
				`<borders><border/></borders><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>`}),
		"ods": packODS("", `<table-row><table-cell date-value="1984-03-11T23:00:00"><p>11/03/84</p></table-cell>`+
			`<table-cell date-value="1984-03-12T00:00:00"><p>12/03/84</p></table-cell></table-row>`),
		"xml": []byte(`<Workbook><Worksheet><Table><Row><Cell><Data Type="DateTime">1984-03-11T23:00:00.000</Data></Cell>` +
			`<Cell><Data Type="DateTime">1984-03-12T00:00:00.000</Data></Cell></Row></Table></Worksheet></Workbook>`),
	} {
		book, err := Load(file, testLimits)
		if err != nil {
			t.Fatal(format, err)
		}
		if got := strings.Join(book.Sheets[0].Rows[0].Cells, "|"); got != "1984-03-11 23:00:00|1984-03-12" {
			t.Errorf("%s: %s", format, got)
		}
	}
}
