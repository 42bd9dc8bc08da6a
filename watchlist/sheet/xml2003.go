package sheet

import (
	"bytes"
	"cmp"
	"strconv"
	"strings"
)

// xml2003Reader reads the "XML Spreadsheet 2003" of Excel, also called SpreadsheetML.
type xml2003Reader struct {
	budget  budget
	styles  styleTree
	formats map[string]numberFormat
	sheets  []Sheet
}

// loadXML2003 reads a text that is in UTF-8, whatever its declaration says.
func loadXML2003(text []byte, limits Limits) (*Book, error) {
	r := xml2003Reader{budget: budget{Limits: limits}, styles: styleTree{}, formats: map[string]numberFormat{}}
	err := visitNodes(newTokens(bytes.NewReader(text), limits), func(n *node) error {
		if n.name == "Worksheet" {
			return r.readSheet(n)
		}
		code := n.findChild("NumberFormat").get("Format")
		r.styles[n.get("ID")] = namedStyle{n.get("Parent"), n.findChild("Font").get("StrikeThrough"), code}
		if code != "Fixed" && code != "Yes/No" && !strings.HasSuffix(code, "Currency") { // These names have letters of date codes.
			r.formats[code] = parseNumberFormat(code)
		}
		return nil
	}, "Style", "Worksheet")
	if err != nil {
		return nil, err
	}
	return &Book{Format: "xml", Sheets: r.sheets}, nil
}

func (r *xml2003Reader) readSheet(n *node) error {
	s := Sheet{Name: n.get("Name"), Hidden: strings.HasSuffix(n.findChild("WorksheetOptions", "Visible").readText(), "Hidden")}
	for _, text := range n.findChild("WorksheetOptions", "PageSetup").findAll("Header", "Footer") {
		s.page.addExcelText(text.get("Data"), text.name == "Header")
	}
	table := n.findChild("Table")
	var columnStyles [MaxColumns]string
	column := 0
	for _, c := range table.findAll("Column") {
		column = max(column, parseCount(c.get("Index"))-1)
		for end := min(column+1+parseCount(c.get("Span")), MaxColumns); column < end; column++ {
			columnStyles[column] = c.get("StyleID")
		}
	}
	var merges []merge
	line := 0
	for _, element := range table.findAll("Row") {
		line, column = max(line+1, parseCount(element.get("Index"))), 0
		row := Row{Line: line, Hidden: element.get("Hidden") == "1"}
		for _, c := range element.findAll("Cell") {
			if c.get("Formula") != "" && c.findChild("Data") == nil {
				return Error{Line: line, Detail: noResult}
			}
			column = max(column, parseCount(c.get("Index"))-1)
			style := cmp.Or(c.get("StyleID"), element.get("StyleID"), getItem(columnStyles[:], column), table.get("StyleID"), "Default")
			if err := row.setCell(column, r.readData(c.findChild("Data"), style)); err != nil {
				return err
			}
			row.addNote(c.findChild("Comment").readText())
			if down := parseCount(c.get("MergeDown")); down > 0 {
				merges = append(merges, merge{column, line, line + down})
			}
			column += 1 + parseCount(c.get("MergeAcross"))
		}
		if err := r.budget.addRow(&s, row); err != nil {
			return err
		}
		line += parseCount(element.get("Span"))
	}
	r.sheets = append(r.sheets, s)
	return r.budget.fillMerges(&s, merges)
}

// parseCount reads a number of rows or columns, bounded so that no sum of them overflows.
func parseCount(text string) int { return min(max(0, atoi(cmp.Or(text, "0"))), 1<<24) }

func (r *xml2003Reader) readData(data *node, style string) cellValue {
	if data == nil {
		return cellValue{}
	}
	var text richText
	addMarkedRuns(&text, data, false)
	v, format := text.toValue(), r.formats[r.styles.findFormat(style)]
	v.struck = v.struck || r.styles.isStruck(style, false)
	switch data.get("Type") {
	case "Number":
		if number, err := strconv.ParseFloat(v.text, 64); err == nil {
			v.text = formatNumber(number, format, false)
		}
	case "DateTime":
		if strings.HasPrefix(v.text, "1899-12-31") { // Excel writes its day 0 so.
			v.text = ""
		} else if t, err := parseStoredTime(v.text); err == nil {
			const unixEpoch = 25569
			v.text = formatDays(float64(t.Unix())/86400+unixEpoch, cmp.Or(format.precision, "day"), false)
		}
	case "Boolean":
		v.text = describeBoolOrError(atoi(v.text), false).text
	}
	return v
}

// addMarkedRuns adds a text in which the element S strikes through.
func addMarkedRuns(text *richText, n *node, struck bool) {
	text.add(n.text, struck)
	for _, child := range n.children {
		addMarkedRuns(text, child, struck || child.name == "S")
	}
}
