package sheet

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
)

// loadText reads a table of separated values.
func loadText(file []byte, limits Limits) (*Book, error) {
	text, encoding, err := Decode(file)
	if err != nil {
		return nil, err
	}
	if bytes.HasPrefix(bytes.TrimSpace(text), []byte("<")) {
		return nil, Error{Line: 1, Detail: "this is a web page or XML, not a table: open it in a spreadsheet and save it as .xlsx"}
	}
	separator := findSeparator(text)
	s := Sheet{separator: separator}
	rows := reader(text, separator)
	for {
		from := rows.InputOffset()
		cells, err := rows.Read()
		if errors.Is(err, io.EOF) {
			return &Book{Format: "csv", Encoding: encoding, Separator: separator, Sheets: []Sheet{s}}, nil
		}
		var row Row
		var bad *csv.ParseError
		if errors.As(err, &bad) {
			row = readBrokenRow(text[from:rows.InputOffset()], separator, bad)
		} else {
			row.Cells = cells
			row.Line, _ = rows.FieldPos(0)
		}
		switch {
		case tidy(row.Cells) && row.Err == nil || row.Line == 1 && bytes.HasPrefix(text, []byte("sep=")):
		case len(row.Cells) > 4*MaxColumns:
			return nil, errTooWide
		case len(s.Rows) == limits.Rows+spareRows:
			return nil, limits.tooManyRows()
		default:
			s.Rows = append(s.Rows, row)
		}
	}
}

// readBrokenRow reads a row with misplaced quotation marks. Those within a cell, as in Ousmane "Baye Zal", are text.
func readBrokenRow(line []byte, separator rune, bad *csv.ParseError) Row {
	if errors.Is(bad.Err, csv.ErrBareQuote) && bad.Line == bad.StartLine {
		lenient := reader(line, separator)
		lenient.LazyQuotes = true
		if cells, err := lenient.Read(); err == nil {
			return Row{Line: bad.Line, Cells: cells}
		}
	}
	return Row{Line: bad.StartLine, Err: broken(bad)}
}

// findSeparator returns the separator that cuts most of the first rows into the same number of cells, and of those
// the one that makes most cells. Excel's first line "sep=;" names it.
func findSeparator(text []byte) rune {
	if len(text) > 4 && bytes.HasPrefix(text, []byte("sep=")) && bytes.ContainsAny(text[4:5], ",;\t|") {
		return rune(text[4])
	}
	best, bestRows, bestWidth := ';', 0, 0
	for _, separator := range "\t;|," {
		rows, byWidth := reader(text[:min(len(text), 256<<10)], separator), map[int]int{}
		for range 200 {
			cells, err := rows.Read()
			if errors.Is(err, io.EOF) {
				break
			}
			if err == nil && len(cells) > 1 {
				byWidth[len(cells)]++
			}
		}
		for width, n := range byWidth {
			if n > bestRows || n == bestRows && width > bestWidth {
				best, bestRows, bestWidth = separator, n, width
			}
		}
	}
	return best
}
