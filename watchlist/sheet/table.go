package sheet

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// titles is how many rows may stand above the headers.
const titles = 20

// Table is a table whose rows are read one after the other.
type Table struct {
	// Heads are the headers and Line is where they stand; none in a table without.
	Heads  []string
	Line   int
	rows   *csv.Reader
	comma  rune
	sheet  *Sheet // nil for a text
	read   bool   // rest holds all rows that Next has not given yet
	fitted bool   // the rows in rest were checked against the headers
	rest   []Row
}

// Open finds the headers of a table: the first row that names all wanted columns. comma
// is tried first as what separates cells, if not 0. Where no row names them all, lacks
// says which are missing in the one that names most; the table is nil when the text has
// no row.
func Open(text []byte, comma rune, wanted ...string) (t *Table, lacks []string) {
	for _, c := range []rune{comma, ',', ';', '\t', '|'} {
		if c == 0 {
			continue
		}
		rows := reader(quoteFormulas(text, c), c)
		for range titles {
			cells, err := rows.Read()
			if errors.Is(err, io.EOF) {
				break
			}
			if err != nil || tidy(cells) {
				continue // a title may hold a quotation mark
			}
			line, _ := rows.FieldPos(0)
			this := &Table{Heads: cells, Line: line, rows: rows, comma: c}
			if without := this.findLacking(wanted); t == nil || len(without) < len(lacks) {
				t, lacks = this, without
			}
			if len(lacks) == 0 {
				return t, nil
			}
		}
	}
	return t, lacks
}

// findLacking returns the wanted headers that the table does not have.
func (t *Table) findLacking(wanted []string) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(w string) bool {
		at, _ := t.Column(w)
		return at >= 0
	})
}

// Headless reads a table without headers; what separates its cells is what the first row
// has of comma, semicolon and tab.
func Headless(text []byte) *Table {
	first, _, _ := bytes.Cut(bytes.TrimSpace(text), []byte("\n"))
	for _, c := range ",;\t" {
		if bytes.ContainsRune(first, c) {
			return &Table{rows: reader(quoteFormulas(text, c), c), comma: c}
		}
	}
	return &Table{rows: reader(quoteFormulas(text, ','), ','), comma: ','}
}

func reader(text []byte, comma rune) *csv.Reader {
	r := csv.NewReader(bytes.NewReader(text))
	r.Comma, r.FieldsPerRecord = comma, -1
	r.TrimLeadingSpace = comma != '\t' // else it would pass over empty cells
	return r
}

// Pictures returns the pictures in a workbook's row.
func (t *Table) Pictures(line int) [][]byte {
	if t.sheet == nil || t.sheet.findRow(line) == nil {
		return nil
	}
	return t.sheet.findRow(line).Pictures
}

// Comma is what separates the cells.
func (t *Table) Comma() rune { return t.comma }

// Column gives the place of the column with a header, -1 for none: the one that is
// written so, else the one that differs in case, accents, spaces, - or _ alone. twice says
// that another column could be meant as well.
func (t *Table) Column(head string) (at int, twice bool) {
	for _, like := range []func(string) bool{
		func(h string) bool { return h == head },
		func(h string) bool { return Fold(h) == Fold(head) },
	} {
		if at = slices.IndexFunc(t.Heads, like); at >= 0 {
			return at, slices.ContainsFunc(t.Heads[at+1:], like)
		}
	}
	return -1, false
}

// Fold gives the form in which headers are compared: small letters without accents, and
// single spaces for spaces, - and _.
func Fold(head string) string {
	plain := strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Mn, r):
			return -1
		case r == '-' || r == '_':
			return ' '
		}
		return unicode.ToLower(r)
	}, norm.NFD.String(head))
	return strings.Join(strings.Fields(plain), " ")
}

// Next gives the next row that holds anything and the line where it begins. Its cells
// have no space around them. The error is io.EOF after the last row, else an Error on one
// row, after which the next can be read.
func (t *Table) Next() (line int, cells []string, err error) {
	if !t.read {
		t.load()
	}
	if len(t.rest) == 0 {
		return 0, nil, io.EOF
	}
	r := t.rest[0]
	t.rest = t.rest[1:]
	if r.Err == nil && t.Heads != nil && !t.fitted {
		r.Err = t.misfit(r)
	}
	if r.Err != nil {
		return 0, nil, r.Err
	}
	return r.Line, r.Cells, nil
}

// load reads all rows that hold anything.
func (t *Table) load() {
	t.read = true
	for {
		cells, err := t.rows.Read()
		switch {
		case errors.Is(err, io.EOF):
			t.fill()
			return
		case err != nil:
			t.rest = append(t.rest, Row{Err: broken(err)})
		case !tidy(cells):
			line, _ := t.rows.FieldPos(0)
			t.rest = append(t.rest, Row{Line: line, Cells: cells})
		}
	}
}

// block is how many rows Excel writes at a time, 16, less some that may be empty.
const block = 12

// fill adds the empty cells that Excel leaves out at the end of rows: it writes some rows
// at a time, no wider than the widest of them. A single short row has lost something else,
// and two of them may be one that a line break has cut.
func (t *Table) fill() {
	width := len(t.Heads)
	for from := 0; from < len(t.rest); {
		to, n := from+1, len(t.rest[from].Cells)
		for to < len(t.rest) && len(t.rest[to].Cells) == n {
			to++
		}
		last := to == len(t.rest) && to-from > 1 && 2*n != width+1
		if n < width && 2*n > width && (to-from >= block || last) {
			for i := range t.rest[from:to] {
				r := &t.rest[from+i]
				r.Cells = append(r.Cells, make([]string, width-n)...)
			}
		}
		from = to
	}
}

// misfit says why a row does not fit the headers, nil when it does.
func (t *Table) misfit(r Row) error {
	width := len(t.Heads)
	switch {
	case len(r.Cells) > width:
		return Error{Line: r.Line, Detail: fmt.Sprintf("%d columns, and the headers have %d: "+
			"a text that holds a %q stands in quotation marks", len(r.Cells), width, t.comma)}
	case len(r.Cells) < width:
		return Error{Line: r.Line, Detail: fmt.Sprintf("%d columns, and the headers have %d: "+
			"a text with a line break stands in quotation marks", len(r.Cells), width)}
	case swallowed(r.Cells, t.comma):
		return Error{Line: r.Line, Detail: "a quotation mark seems not to be closed: the lines after it were read as one cell"}
	}
	return nil
}

// tidy takes the spaces around cells away, also those that nobody sees, and reports
// whether nothing is left: spreadsheets leave rows of mere separators.
func tidy(cells []string) (empty bool) {
	empty = true
	for i, c := range cells {
		c = strings.TrimFunc(strings.ReplaceAll(c, "\u00a0", " "+
			""), func(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) })
		c = unwrapFormula(c)
		cells[i] = c
		empty = empty && c == ""
	}
	return empty
}

// swallowed tells that a cell holds what looks like whole lines of the file: a quotation
// mark began it, and another far below ended it. Then it has as many separators as so
// many lines have. Of few columns, a text of several lines may have that by chance.
func swallowed(cells []string, comma rune) bool {
	return len(cells) > 3 && slices.ContainsFunc(cells, func(c string) bool {
		lines := strings.Count(c, "\n")
		return lines > 0 && strings.Count(c, string(comma)) == lines*(len(cells)-1)
	})
}

// broken drops the cells from the reader's error and keeps line and rule.
func broken(err error) error {
	var pe *csv.ParseError
	switch {
	case !errors.As(err, &pe):
		return err
	case errors.Is(pe.Err, csv.ErrQuote) && pe.Line > pe.StartLine:
		return Error{Line: pe.StartLine, Detail: fmt.Sprintf("a quotation mark is not closed: nothing up to line %d was read", pe.Line)}
	}
	return Error{Line: pe.Line, Detail: "a quotation mark within a text is written twice, and the text stands in quotation marks"}
}
