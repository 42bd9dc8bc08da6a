package exportfile

import (
	"errors"
	"iter"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
	"vigie/watchlist/sheet"
)

// maxTitles is how many rows somebody may have added above the headers.
const maxTitles = 20

// Table is an exported table, which an office may have corrected, sorted and saved in another format since.
type Table struct {
	Sheet   *sheet.Sheet
	Headers []string
	// Fields has the field of each header, or "" for a column that is not one of an export.
	Fields []string
	// Titles are the rows above the headers, and Body those below.
	Titles, Body []sheet.Row
	// Dates reads the dates that somebody has retyped.
	Dates cell.Dates
	// IsClerks tells the clerk's sheet from the programs' table.
	IsClerks bool

	// restore reads the cells of a row, and dated lists the columns that hold dates.
	restore func(*field.Record, []string) *FieldError
	dated   []int
}

var (
	errTwoColumns = errors.New("two columns have this header: delete or rename one")
	errLostColumn = errors.New("the export has lost this column, so every entry would lose the field: put it back")
)

// ReadTable finds the export in a sheet. It returns nil and no error for any other sheet, and a *FieldError if a column
// is missing or stands twice.
func ReadTable(s *sheet.Sheet) (*Table, error) {
	namesHeader := field.Exported(false)[0].Header()
	isProgramsHeader := func(text string) bool { return isHeader(text, field.ID) || isHeader(text, namesHeader) }
	at := slices.IndexFunc(s.Rows[:min(len(s.Rows), maxTitles+1)], func(row sheet.Row) bool {
		return slices.ContainsFunc(row.Cells, isProgramsHeader) || slices.ContainsFunc(row.Cells, isClerkHeader)
	})
	if at < 0 {
		return nil, nil
	}
	headers := s.Rows[at].Cells
	t := &Table{Sheet: s, Headers: headers, Fields: make([]string, len(headers)), Titles: s.Rows[:at], Body: s.Rows[at+1:]}
	placeColumns := t.placeClerkColumns
	if slices.ContainsFunc(headers, isProgramsHeader) {
		placeColumns = t.placePackedColumns
	}
	if err := placeColumns(); err != nil {
		return nil, err
	}
	return t, nil
}

// placePackedColumns fills in what the headers of the programs' table say.
func (t *Table) placePackedColumns() *FieldError {
	headers, columns := t.Headers, make([]field.Field, len(t.Headers))
	optional := []string{
		field.ID, field.Revision, field.Assessment, field.Photos, field.Objects, field.EndKind, field.MergedInto, field.SamePerson,
	}
	for _, d := range watchlist.DescriptionDetails {
		optional = append(optional, d.Key)
	}
	for _, c := range field.Exported(true) {
		names := func(header string) bool { return isHeader(header, c.Key) || isHeader(header, c.Header()) }
		switch i := slices.IndexFunc(headers, names); {
		case i >= 0 && slices.ContainsFunc(headers[i+1:], names):
			return &FieldError{c.Key, errTwoColumns}
		case i >= 0:
			t.Fields[i], columns[i] = c.Key, c
		case !slices.Contains(optional, c.Key):
			return &FieldError{c.Key, errLostColumn}
		}
	}
	for _, key := range []string{"births", "issued", "review_by", "expires_at"} {
		t.dated = append(t.dated, slices.Index(t.Fields, key))
	}
	t.restore = func(record *field.Record, cells []string) *FieldError {
		for i, text := range cells {
			if t.Fields[i] == "" {
				continue
			}
			if err := columns[i].Restore(record, field.UnguardFormula(text)); err != nil {
				return &FieldError{t.Fields[i], err}
			}
		}
		return nil
	}
	return nil
}

// SettleOrder returns the order of day and month that the check date shows, or else the table's other dates, or cell.UnknownOrder.
func (t *Table) SettleOrder(today time.Time) cell.Order {
	at := slices.Index(t.Fields, checkDateKey)
	if i := slices.IndexFunc(t.Body, func(row sheet.Row) bool { return at >= 0 && at < len(row.Cells) && row.Cells[at] != "" }); i >= 0 {
		orders := slices.DeleteFunc([]cell.Order{cell.DayFirst, cell.MonthFirst, cell.YearFirst}, func(order cell.Order) bool {
			read, _ := cell.Dates{Order: order, Today: today}.Read(t.Body[i].Cells[at])
			return read != checkDate
		})
		if len(orders) == 1 {
			return orders[0]
		}
	}
	return field.SettleOrder(t.Body, today, t.dated...)
}

func isHeader(text, header string) bool { return strings.EqualFold(strings.TrimSpace(text), header) }

// HasDescription reports whether the table has all columns of a watchlist.Description, which those of 1.5.0 lack.
func (t *Table) HasDescription() bool {
	return !slices.ContainsFunc(watchlist.DescriptionDetails, func(d watchlist.Detail) bool { return !slices.Contains(t.Fields, d.Key) })
}

// HasPhotos reports whether the table has a column of photos.
func (t *Table) HasPhotos() bool { return slices.Contains(t.Fields, field.Photos) }

// Rows yields the rows below the headers.
func (t *Table) Rows() iter.Seq[Row] {
	return func(yield func(Row) bool) {
		for _, row := range t.Body {
			if len(row.Notes) > 0 && len(row.Cells)+len(row.Pictures) == 0 {
				continue // a text box beside the table
			}
			line, err := t.parseRow(row)
			if !yield(Row{Number: row.Line, Line: line, Err: err, Pictures: row.Pictures}) {
				return
			}
		}
	}
}

func (t *Table) parseRow(row sheet.Row) (*Line, *FieldError) {
	if broken := new(sheet.Error); errors.As(row.Err, broken) {
		return nil, &FieldError{Cause: errors.New(broken.Detail)}
	}
	width := len(t.Headers)
	if len(row.Cells) > width && strings.Join(row.Cells[width:], "") != "" {
		return nil, &FieldError{Cause: errors.New("a cell stands beyond the last header: move it to its column, or delete it")}
	}
	if t.Sheet.IsText() && len(row.Cells) < width {
		return nil, &FieldError{Cause: errors.New("the row has fewer cells than there are headers, so it is cut off: export the list again")}
	}
	record, cells := &field.Record{Dates: t.Dates}, slices.Clone(row.Cells[:min(len(row.Cells), width)])
	for i := range cells {
		cells[i] = strings.ReplaceAll(cells[i], "\r\n", "\n")
	}
	if err := t.restore(record, cells); err != nil {
		return nil, err
	}
	return toLine(record), nil
}
