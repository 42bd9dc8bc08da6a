package sheet

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"

	"vigie/internal/lazyregexp"
)

// loadText reads a table of separated values.
func loadText(file []byte, limits Limits) (*Book, error) {
	text, encoding, err := Decode(file, "")
	if err != nil {
		return nil, err
	}
	if isMarkup(text) && workbookTag.Match(text[:min(len(text), 4096)]) {
		return loadXML2003(text, limits)
	} else if isMarkup(text) {
		return loadHTML(text, limits)
	} else if bytes.HasPrefix(text, []byte("MIME-Version:")) {
		return nil, Error{Line: 1, Detail: "this is a web archive or a mail, not a table: open it in a spreadsheet and save it as .xlsx"}
	}
	separator := findSeparator(text)
	if err := CheckLines(text, separator); err != nil {
		return nil, err
	}
	text = quoteFormulas(text, separator)
	s := Sheet{separator: separator}
	rows := reader(text, separator)
	for {
		if err := limits.checkCancelled(); err != nil {
			return nil, err
		}
		from := rows.InputOffset()
		cells, err := rows.Read()
		if errors.Is(err, io.EOF) {
			return &Book{Format: "csv", Encoding: encoding, Separator: separator, Sheets: []Sheet{s}}, nil
		}
		var row Row
		if bad, ok := errors.AsType[*csv.ParseError](err); ok {
			row = readBrokenRow(text[from:rows.InputOffset()], separator, bad)
		} else {
			row.Cells = cells
			row.Line, _ = rows.FieldPos(0)
		}
		if err := checkLengths(row.Line, row.Cells); err != nil {
			return nil, err
		}
		switch {
		case tidy(row.Cells) && row.Err == nil || row.Line == 1 && bytes.HasPrefix(text, []byte("sep=")):
		case CheckWidth(row.Cells) != nil:
			return nil, errTooWide
		case len(s.Rows) == limits.Rows+spareRows:
			return nil, limits.tooManyRows()
		default:
			row.Cells = row.Cells[:min(len(row.Cells), MaxColumns)]
			s.Rows = append(s.Rows, row)
		}
	}
}

// CheckWidth returns a TooLargeError for a text's row that has a value beyond MaxColumns, or far more cells than that.
func CheckWidth(cells []string) error {
	hasValueBeyond := len(cells) > MaxColumns && !tidy(cells[MaxColumns:])
	if hasValueBeyond || len(cells) > maxWrittenColumns {
		return errTooWide
	}
	return nil
}

// CheckLines returns a TooLargeError for a text with a line that no row explains, before the CSV reader copies it. That reader would
// also allocate a cell for each separator.
func CheckLines(text []byte, separator rune) error {
	for line := range bytes.Lines(text) {
		if bytes.Count(line, []byte{byte(separator)}) > 1<<16 {
			return errTooWide
		} else if len(line) > maxCellSource {
			return ErrLongCell
		}
	}
	return nil
}

var workbookTag = lazyregexp.New(`<(\w+:)?Workbook[\s>]`)

// isMarkup reports whether a file begins as HTML and XML do.
func isMarkup(file []byte) bool { return bytes.HasPrefix(Peek(file, 4096), []byte("<")) }

// quoteFormulas turns the cells that are written ="0123" into ordinary quoted ones.
func quoteFormulas(text []byte, separator rune) []byte {
	if !bytes.Contains(text, []byte(`="`)) {
		return text
	}
	out := make([]byte, 0, len(text))
	atStart, quotedCell, inQuotes := true, false, false
	for i, c := range text {
		if atStart && c == '=' && getItem(text, i+1) == '"' {
			continue
		}
		if atStart {
			quotedCell = c == '"'
		}
		if quotedCell && c == '"' {
			inQuotes = !inQuotes
		}
		atStart = !inQuotes && (rune(c) == separator || c == '\n' || atStart && c == ' ')
		out = append(out, c)
	}
	return out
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
		rows, byWidth := reader(quoteFormulas(text[:min(len(text), 256<<10)], separator), separator), map[int]int{}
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
