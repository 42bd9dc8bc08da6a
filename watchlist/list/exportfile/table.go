package exportfile

import (
	"errors"
	"iter"
	"slices"
	"strings"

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

	columns []field.Field
}

// ReadTable finds the export in a sheet. It returns nil and no error for any other sheet, and a *FieldError if a column
// is missing or stands twice.
func ReadTable(s *sheet.Sheet) (*Table, error) {
	namesHeader := field.Exported(false)[0].Header()
	at := slices.IndexFunc(s.Rows[:min(len(s.Rows), maxTitles+1)], func(row sheet.Row) bool {
		return slices.ContainsFunc(row.Cells, func(text string) bool { return isHeader(text, field.ID) || isHeader(text, namesHeader) })
	})
	if at < 0 {
		return nil, nil
	}
	headers := s.Rows[at].Cells
	t := &Table{Sheet: s, Headers: headers, Titles: s.Rows[:at], Body: s.Rows[at+1:]}
	t.Fields, t.columns = make([]string, len(headers)), make([]field.Field, len(headers))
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
			return nil, &FieldError{c.Key, errors.New("two columns have this header: delete or rename one")}
		case i >= 0:
			t.Fields[i], t.columns[i] = c.Key, c
		case !slices.Contains(optional, c.Key):
			return nil, &FieldError{c.Key, errors.New("the export has lost this column, so every entry would lose the field: put it back")}
		}
	}
	return t, nil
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
	record := &field.Record{Dates: t.Dates}
	for i, text := range row.Cells[:min(len(row.Cells), width)] {
		if t.Fields[i] == "" {
			continue
		}
		if err := t.columns[i].Restore(record, field.UnguardFormula(strings.ReplaceAll(text, "\r\n", "\n"))); err != nil {
			return nil, &FieldError{t.Fields[i], err}
		}
	}
	return toLine(record), nil
}
