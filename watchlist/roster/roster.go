package roster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// DefaultMaxRows is the most rows of a table unless Options says otherwise.
const DefaultMaxRows = 200_000

// Options says how to read a table. Only Today is required.
type Options struct {
	Kind Kind
	// Today settles years of two digits, and which births lie in the future.
	Today time.Time
	// MaxRows is the most rows of data; more give a sheet.TooLargeError.
	MaxRows int
	// Sheet names the sheet to read where several hold a list.
	Sheet string
	// Sheets names further sheets to read. AllSheets reads every sheet that holds a list and is not hidden.
	Sheets    []string
	AllSheets bool
	// Order settles the order of day and month for all columns.
	Order cell.Order
	// Columns says what columns hold, by their header or their number from 1, against what the header suggests.
	Columns map[string]Field
	// Values replaces whole cells before they are read, as in NIG → NER. Names and numbers are never replaced.
	Values map[string]string
	// Done, when it is closed, ends the reading of a table with context.Canceled.
	Done <-chan struct{}
}

func (opt *Options) assigns(c *Column) bool {
	for name := range opt.Columns {
		if c.Header != "" && cell.Fold(name) == cell.Fold(c.Header) || name == strconv.Itoa(c.Index) {
			return true
		}
	}
	return false
}

// Problem is one thing that is wrong or doubtful in a file. Line is 0 when it concerns no single row.
type Problem struct {
	Sheet  string
	Line   int
	Column string
	Code   string
	Detail string
}

// Error implements error as "sheet S: line N: column: detail", without the parts that are empty.
func (p Problem) Error() string {
	var parts []string
	if p.Sheet != "" {
		parts = append(parts, "sheet "+p.Sheet)
	}
	if p.Line > 0 {
		parts = append(parts, "line "+strconv.Itoa(p.Line))
	}
	if p.Column != "" {
		parts = append(parts, p.Column)
	}
	return strings.Join(append(parts, p.Detail), ": ")
}

// List is a table as it was read.
type List struct {
	// Format, Encoding and Separator are those of sheet.Book. Language is "fr", "en", "pt", or "" when the headers tell none of these.
	Format, Encoding, Separator, Language string
	// Sheets names the sheets that have the headers of a list, whether they were read or not.
	Sheets  []string
	Columns []Column
	Rows    []Row
	// NoPersons counts the companies and ships of a list of wanted persons, which have no Rows.
	NoPersons int
	// Skipped lists the titles and footers, so that no line is left out silently.
	Skipped []Problem
	// Notes has what the skipped lines say.
	Notes []Note
	// Warnings concern a sheet or a column.
	Warnings []Problem
}

// Note is a title, subtitle or footer with its filled cells.
type Note struct {
	Sheet string
	Line  int
	Cells []string
}

// skipLine records a line that is no row of a table.
func (list *List) skipLine(why Problem, cells []string) {
	filled := slices.DeleteFunc(slices.Clone(cells), func(text string) bool { return text == "" })
	list.Skipped = append(list.Skipped, why)
	list.Notes = append(list.Notes, Note{why.Sheet, why.Line, slices.Compact(filled)})
}

// Read reads a table. The error is a Problem, or a sheet.TooLargeError. With CodeChooseSheet, the list has its Sheets.
func Read(file []byte, opt Options) (*List, error) {
	book, err := Load(file, opt)
	if err != nil {
		return nil, err
	}
	return ReadBook(book, opt)
}

// Load is the first half of Read: it returns the file's cells.
func Load(file []byte, opt Options) (*sheet.Book, error) {
	book, err := sheet.Load(file, sheet.Limits{Rows: cmp.Or(opt.MaxRows, DefaultMaxRows), Done: opt.Done})
	if bad := new(sheet.Error); errors.As(err, bad) {
		return nil, Problem{Line: bad.Line, Code: cmp.Or(bad.Code, "file_unreadable"), Detail: bad.Detail}
	}
	return book, err
}

// ReadBook is the second half of Read: it interprets the cells.
func ReadBook(book *sheet.Book, opt Options) (*List, error) {
	opt.MaxRows = cmp.Or(opt.MaxRows, DefaultMaxRows)
	if opt.Today.IsZero() {
		return nil, errors.New("roster: Options.Today is not set")
	}
	for name, field := range opt.Columns {
		if !slices.Contains(opt.Kind.Fields(), field) {
			return nil, Problem{Column: name, Code: "field_unknown", Detail: "a column is read as one of " + joinFields(opt.Kind.Fields())}
		}
	}
	list := &List{Format: book.Format, Encoding: book.Encoding}
	if book.Separator != 0 {
		list.Separator = string(book.Separator)
	}
	tables, err := list.chooseTables(book, &opt)
	if err != nil {
		return list, err
	}
	if countFullRows(tables) > opt.MaxRows {
		return nil, opt.refuseRows()
	}
	for _, t := range tables {
		if err := t.read(list, &opt); err != nil {
			return nil, err
		}
	}
	for _, t := range tables {
		t.sheet.Rows, t.titles, t.rows = nil, nil, nil // The list's rows keep their table in memory, and need none of this.
	}
	for name := range opt.Columns {
		one := Options{Columns: map[string]Field{name: Unused}}
		if !slices.ContainsFunc(list.Columns, func(c Column) bool { return one.assigns(&c) }) {
			return nil, Problem{Column: name, Code: "column_missing", Detail: "the file has no such column: give its header, or its number"}
		}
	}
	if len(list.Rows) > opt.MaxRows {
		return nil, opt.refuseRows()
	}
	return list, nil
}

// countFullRows counts the rows that have too many cells for a subtitle or a closing line, so that too many are refused unread.
func countFullRows(tables []*table) (n int) {
	for _, t := range tables {
		for _, row := range t.rows {
			if filled := countFilled(row.Cells); filled > 2 || filled == 2 && len(t.columns) == 2 {
				n++
			}
		}
	}
	return n
}

func (opt *Options) refuseRows() error {
	return sheet.TooLargeError{Detail: fmt.Sprintf("the file has more than %d rows: split it into several files", opt.MaxRows)}
}

// chooseTables returns the tables to read. A list's other sheets may hold persons who are no longer wanted, so among
// several the caller must choose; a manifest's other sheets hold the crew.
func (list *List) chooseTables(book *sheet.Book, opt *Options) (chosen []*table, _ error) {
	read := 0
	named := slices.DeleteFunc(append([]string{opt.Sheet}, opt.Sheets...), func(name string) bool { return name == "" })
	for i := range book.Sheets {
		s := &book.Sheets[i]
		tables := findTablesWithNotes(*s, opt)
		if len(tables) > 0 && s.Name != "" {
			list.Sheets = append(list.Sheets, s.Name)
		}
		switch {
		case len(tables) > 0 && ((len(named) == 0 || opt.AllSheets) && (!s.Hidden || opt.Kind == Travellers) || hasName(named, s.Name)):
			chosen, read = append(chosen, tables...), read+1
		case len(s.Rows) > 0 && len(book.Sheets) > 1:
			list.Warnings = append(list.Warnings, Problem{Sheet: s.Name, Code: "sheet_unread", Detail: "this sheet was not read"})
		}
	}
	lacksSheet := slices.ContainsFunc(named, func(name string) bool { return !hasName(list.Sheets, name) })
	switch {
	case lacksSheet && len(list.Sheets) > 0, read > 1 && opt.Kind != Travellers && len(named) == 0 && !opt.AllSheets:
		return nil, Problem{Code: CodeChooseSheet, Detail: "say which sheet to read, of: " + strings.Join(list.Sheets, ", ")}
	case read == 0 && !slices.ContainsFunc(book.Sheets, func(s sheet.Sheet) bool { return len(s.Rows) > 0 }):
		return nil, Problem{Code: "file_empty", Detail: "the file is empty: it needs a row of headers, and the rows below it"}
	case read == 0 && opt.Kind == Documents:
		return nil, Problem{Code: "headers_missing", Detail: "no row has known headers: add one with Type, Number, Issuer, Status, " +
			"Reported"}
	case read == 0:
		return nil, Problem{
			Code: "headers_missing", Detail: "no row has known headers: add one above the persons, such as Surname, Given names, " +
				"Date of birth, or say what the columns hold, as in --column 2=name --column 3=birth",
		}
	}
	if read == 1 {
		for _, t := range chosen {
			t.name = "" // lines need no sheet to tell them apart
		}
	}
	return chosen, nil
}

func hasName(names []string, name string) bool {
	return slices.ContainsFunc(names, func(have string) bool { return cell.Fold(have) == cell.Fold(name) })
}

// CodeChooseSheet is the code of the Problem that asks which sheet to read.
const CodeChooseSheet = "sheet_ambiguous"
