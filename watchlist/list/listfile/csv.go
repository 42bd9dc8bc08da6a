package listfile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"vigie/watchlist"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// maxLine is the most bytes of one record, in CSV or JSON lines.
const maxLine = 1 << 20

func (m *Mapping) delimiter() (rune, error) {
	switch m.Delimiter {
	case "":
		return ',', nil
	case "tab":
		return '\t', nil
	}
	r, n := utf8.DecodeRuneInString(m.Delimiter)
	if n != len(m.Delimiter) || r == utf8.RuneError || strings.ContainsRune("\r\n\"", r) {
		return 0, errors.New(" delimiter: use one character, or tab")
	}
	return r, nil
}

// readEncoding returns the code page that the mapping declares, or "" if the content tells.
func (m *Mapping) readEncoding() (string, error) {
	switch name := strings.ToLower(m.Encoding); name {
	case "", "utf-8", "utf8":
		return "", nil
	case "windows-1252", "windows-1256", "iso-8859-15":
		return name, nil
	}
	return "", errors.New(" encoding: use utf-8, windows-1252, windows-1256 (Arabic) or iso-8859-15")
}

// decodeText converts a file from the mapping's encoding to UTF-8.
func (m *Mapping) decodeText(b []byte) ([]byte, error) {
	declared, err := m.readEncoding()
	if err != nil {
		return nil, err
	}
	text, encoding, err := sheet.Decode(b, declared)
	if declared != "" && (encoding != declared || utf8.Valid(b) && utf8.RuneCount(b) < len(b)) {
		return nil, Problem{Line: 1, Detail: "the file is Unicode, not " + m.Encoding + ": say encoding: utf-8 in the mapping"}
	}
	if bad, ok := errors.AsType[sheet.Error](err); ok {
		return nil, fromSheet(bad)
	}
	return text, err
}

// findHeaders opens a text, or the one sheet of a workbook, at the row that names the wanted columns.
func (m *Mapping) findHeaders(b []byte, wanted []string) (t *sheet.Table, lacks []string, _ error) {
	if !sheet.IsWorkbook(b) {
		comma, err := m.delimiter()
		if err != nil {
			return nil, nil, err
		}
		text, err := m.decodeText(b)
		if err != nil {
			return nil, nil, err
		}
		if err := sheet.CheckLines(text, cmp.Or(comma, ',')); err != nil {
			return nil, nil, err
		}
		t, lacks = sheet.Open(text, comma, wanted...)
		if t != nil {
			err = sheet.CheckWidth(t.Heads)
		}
		return t, lacks, err
	}
	book, err := sheet.Load(b, sheet.Limits{Rows: roster.DefaultMaxRows})
	if err != nil {
		return nil, nil, err
	}
	for i := range book.Sheets {
		this, without := book.Sheets[i].Open(wanted...)
		if this != nil && t != nil && len(without)+len(lacks) == 0 {
			return nil, nil, Problem{Detail: "several sheets have the mapping's columns: save the one to import as a file of its own"}
		}
		if this != nil && (t == nil || len(without) < len(lacks)) {
			t, lacks = this, without
		}
	}
	return t, lacks, nil
}

// CSV reads a text or a workbook; the header is the first line that names the mapping's columns. For each line it yields a
// record or Problems, never both. Any other error ends the sequence: the mapping does not fit the file.
func CSV(b []byte, m *Mapping, today time.Time) iter.Seq2[*Record, error] {
	return func(yield func(*Record, error) bool) {
		t, columns, err := m.openTable(b)
		if err != nil {
			yield(nil, err)
			return
		}
		rows := readRows(t)
		if slices.ContainsFunc(rows, func(r sheet.Row) bool { return slices.ContainsFunc(r.Cells, sheet.IsTooLong) }) {
			yield(nil, sheet.ErrLongCell)
			return
		}
		if last := len(rows) - 1; last > 0 && roster.IsFooter(rows[last].Cells) {
			rows = rows[:last]
		}
		for _, s := range m.sources() {
			if err := checkDayMonthOrder(t, rows, s.Column, s.Format, today); err != nil {
				yield(nil, err)
				return
			}
		}
		for _, r := range rows {
			var rec *Record
			if r.Err == nil {
				rec, r.Err = m.readRow(r, columns, today)
			}
			if !yield(rec, r.Err) {
				return
			}
		}
	}
}

// readRows returns the rows of a table. The Err of a row is its Problems.
func readRows(t *sheet.Table) []sheet.Row {
	var rows []sheet.Row
	for {
		line, cells, err := t.Next()
		if errors.Is(err, io.EOF) {
			return rows
		}
		if bad, ok := errors.AsType[sheet.Error](err); ok {
			err = Problems{fromSheet(bad)}
		}
		rows = append(rows, sheet.Row{Line: line, Cells: cells, Pictures: t.Pictures(line), Err: err})
	}
}

// openTable finds the header and returns the position of each of the mapping's columns.
func (m *Mapping) openTable(b []byte) (*sheet.Table, map[string]int, error) {
	var wanted []string
	for _, s := range m.sources() {
		if s.Column != "" && !slices.Contains(wanted, s.Column) {
			wanted = append(wanted, s.Column)
		}
	}
	t, lacks, err := m.findHeaders(b, wanted)
	switch {
	case err != nil:
		return nil, nil, err
	case t == nil:
		return nil, nil, Problem{Line: 1, Detail: "the file is empty; its first line must hold the headers"}
	case len(lacks) > 0 && len(lacks) == len(wanted):
		return nil, nil, Problem{Line: 1, Detail: "no line has the headers that the mapping names: " + m.locateColumns(lacks)}
	case len(lacks) > 0:
		return nil, nil, Problem{
			Line: t.Line,
			Detail: fmt.Sprintf("the mapping names columns that the file lacks: %s; the file has: %s",
				m.locateColumns(lacks), strings.Join(slices.Sorted(slices.Values(t.Heads)), ", ")),
		}
	}
	columns := map[string]int{}
	for _, w := range wanted {
		at, twice := t.Column(w)
		if twice {
			return nil, nil, Problem{Line: t.Line, Field: w, Detail: "two columns have this header"}
		}
		columns[w] = at
	}
	return t, columns, nil
}

// locateColumns lists columns with the lines of the mapping that name them, in the mapping's order.
func (m *Mapping) locateColumns(columns []string) string {
	named := watchlist.Filter(m.sources(), func(s *Source) bool { return slices.Contains(columns, s.Column) })
	slices.SortStableFunc(named, func(a, b *Source) int { return a.line - b.line })
	return strings.Join(watchlist.Map(named, func(s *Source) string { return fmt.Sprintf("%q (mapping line %d)", s.Column, s.line) }), ", ")
}

// Problems is everything that is wrong in one line.
type Problems []Problem

// Error implements error, one problem a line.
func (p Problems) Error() string {
	return strings.Join(watchlist.Map(p, Problem.Error), "\n")
}

// sources lists every source of the mapping.
func (m *Mapping) sources() []*Source {
	all := []*Source{&m.Assessment, &m.Photos, &m.Parents.Father, &m.Parents.Mother}
	columns := m.compile()
	for _, f := range slices.Sorted(maps.Keys(columns)) {
		all = append(all, columns[f])
	}
	for i := range m.Names {
		n := &m.Names[i]
		all = append(all, &n.Kind, &n.Script, &n.Full, &n.Surname, &n.Given)
	}
	for i := range m.Births {
		b := &m.Births[i]
		all = append(all, &b.Date, &b.To, &b.Place)
	}
	for i := range m.Documents {
		d := &m.Documents[i]
		all = append(all, &d.Type, &d.Number, &d.Issuer, &d.Expiry, &d.Status)
	}
	return all
}
