package listfile

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/list/field"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// This file reads Vigie's own exports, whose texts are taken as they stand unless somebody has retyped them.

// IsExport reports whether the file is one of Vigie's own exports.
func (l *List) IsExport() bool { return l.isExport }

// openExportedJSON returns the records of an export in JSON lines or FollowTheMoney, or nil for any other file.
func (l *List) openExportedJSON(file []byte, opt *Options) (iter.Seq2[*Record, error], error) {
	if !isJSONLines(file) {
		return nil, nil
	}
	text, err := sheet.Text(file)
	if err != nil {
		return nil, nil // The reader of JSON lines refuses it.
	}
	format := exportfile.DetectJSON(text)
	if format == "" {
		return nil, nil
	}
	l.Format = string(format)
	return l.readExportedRows(exportfile.ReadJSON(text, format), opt)
}

// openExportedTable returns the records of an exported table, or nil for any other book.
func (l *List) openExportedTable(book *sheet.Book, opt *Options) (iter.Seq2[*Record, error], error) {
	for i := range book.Sheets {
		s := &book.Sheets[i]
		if l.exported != nil || opt.Sheet != "" && cell.Fold(opt.Sheet) != cell.Fold(s.Name) {
			continue
		}
		var bad *exportfile.FieldError
		table, err := exportfile.ReadTable(s)
		if errors.As(err, &bad) {
			return nil, Problem{Field: bad.Field, Code: "export_columns", Detail: bad.Cause.Error()}
		}
		l.exported = table
	}
	if l.exported == nil {
		return nil, nil
	}
	l.describeExportedTable(book)
	if err := checkRowCount(len(l.exported.Body), opt); err != nil {
		return nil, err
	}
	opt.Order = cmp.Or(opt.Order, l.exported.SettleOrder(opt.Today))
	l.exported.Dates = cell.Dates{Order: opt.Order, Today: opt.Today}
	return l.readExportedRows(l.exported.Rows(), opt)
}

// isInPoorEncoding reports whether the file is a clerk's sheet that was saved as a text which need not hold every letter.
func (l *List) isInPoorEncoding(file []byte) bool {
	if l.exported == nil || !l.exported.IsClerks || !l.exported.Sheet.IsText() {
		return false
	}
	return !strings.HasPrefix(l.Encoding, "utf") || !slices.ContainsFunc(file, func(b byte) bool { return b >= utf8.RuneSelf })
}

// checkRowCount refuses a table of Vigie's own with too many rows. The reader of the file leaves room for titles, so it lets some pass.
func checkRowCount(rows int, opt *Options) error {
	if limit := cmp.Or(opt.MaxRows, roster.DefaultMaxRows); rows > limit {
		return sheet.TooLargeError{Detail: fmt.Sprintf("the file has more than %d rows: split it", limit)}
	}
	return nil
}

// describeExportedTable says how the table is read, and names what is not.
func (l *List) describeExportedTable(book *sheet.Book) {
	table := l.exported
	if l.Format, l.Encoding = book.Format, book.Encoding; book.Separator != 0 {
		l.Separator = string(book.Separator)
	}
	for i, header := range table.Headers {
		if table.Fields[i] == "" {
			l.Warnings = append(l.Warnings, Problem{
				Field: cmp.Or(header, "column "+strconv.Itoa(i+1)), Code: "column_unread",
				Detail: "an export has no such column, so it goes into the facts, unless it is about victims or sensitive",
			})
		}
	}
	for _, title := range table.Titles {
		l.Skipped = append(l.Skipped, Problem{Line: title.Line, Code: "title", Detail: "this line stands above the headers"})
	}
	for i := range book.Sheets {
		if s := &book.Sheets[i]; s != table.Sheet && len(s.Rows) > 0 {
			l.Warnings = append(l.Warnings, Problem{Field: "sheet " + s.Name, Code: "sheet_unread", Detail: "this sheet was not read"})
		}
	}
}

func (l *List) readExportedRows(rows iter.Seq[exportfile.Row], opt *Options) (iter.Seq2[*Record, error], error) {
	if len(opt.Only)+len(opt.Columns)+len(opt.Values) > 0 {
		return nil, Problem{Code: "export_exact", Detail: "an export is read as it stands, without choosing ids, columns or values: " +
			"correct the file instead"}
	}
	l.isExport = true
	return func(yield func(*Record, error) bool) {
		lineOf, warned := map[watchlist.EntryID]int{}, false
		for row := range rows {
			record, problem := makeExportedRecord(row, opt)
			if problem == nil && record.Entry.ID != "" {
				if earlier, twice := lineOf[record.Entry.ID]; twice {
					problem = &Problem{Field: "vigie_id", Code: "duplicate_line", Detail: fmt.Sprintf(
						"line %d has the same id: for a new person, leave the id and the revision empty", earlier)}
				}
				lineOf[record.Entry.ID] = row.Number
				if !warned && record.CountPhotos() == 0 && l.exported != nil && l.exported.HasPhotos() {
					l.Warnings, warned = append(l.Warnings, photosStay), true
				}
			}
			var err error
			if problem != nil {
				problem.Line = row.Number
				record, err = nil, Problems{*problem}
			} else {
				record.StatesDescription = record.Entry.ID != "" && (l.exported == nil || l.exported.HasDescription())
			}
			if !yield(record, err) {
				return
			}
		}
	}, nil
}

var photosStay = Problem{Field: "photos", Code: "photos_stay", Detail: "where this cell is empty, an entry that is on the list keeps " +
	"its photos: remove a photo in the entry itself"}

func makeExportedRecord(row exportfile.Row, opt *Options) (*Record, *Problem) {
	if row.Err != nil {
		if malformed := new(exportfile.JSONError); errors.As(row.Err.Cause, malformed) {
			problem := jsonProblem(row.Number, malformed.Err)
			return nil, &problem
		}
		problem := &Problem{Field: row.Err.Field, Detail: row.Err.Cause.Error()}
		if unread, ok := errors.AsType[*cell.Error](row.Err.Cause); ok && strings.HasPrefix(unread.Code, "date_") {
			problem.Code = unread.Code
		}
		return nil, problem
	}
	line := row.Line
	switch {
	case line.Status == watchlist.StatusWithdrawn || line.Status == watchlist.StatusExpired:
		return nil, &Problem{Field: "status", Code: errOver.Code, Detail: "a withdrawn or expired entry is not imported, and an import " +
			"withdraws nobody: delete the row, and withdraw the entry itself if need be"}
	case line.WithdrawnReason != "":
		return nil, &Problem{Field: "withdrawn_reason", Detail: "only a withdrawn entry has this: empty it, or withdraw the entry itself"}
	case line.End != watchlist.AlertEnd{}:
		return nil, &Problem{Field: "end_kind", Detail: "only a withdrawn entry has this: empty it, or withdraw the entry itself"}
	case exportfile.SaysLifted(line.ExtensionAssessment):
		return nil, &Problem{Field: field.Assessment, Code: "review_contradicted", Detail: exportfile.DetailLifted}
	case (line.ID == "") != (line.Revision == 0) || line.ID != "" && !line.ID.Valid():
		return nil, &Problem{Field: "vigie_id", Detail: "it or vigie_revision was changed: leave both as they were exported, " +
			"or empty both for a new person"}
	}
	r := &Record{Line: row.Number, Entry: line.Entry(), Assessment: line.ExtensionAssessment, Photos: line.Photos, Pictures: row.Pictures}
	for _, date := range []struct {
		field, text string
		into        *int64
	}{
		{"issued", line.Issued, &r.Entry.Issued},
		{"review_by", line.ReviewBy, &r.Entry.ReviewBy},
		{"expires_at", line.ExpiresAt, &r.Entry.ExpiresAt},
	} {
		dates := cell.Dates{Order: opt.Order, Today: opt.Today, Future: date.field != "issued"}
		t, err := ReadInstant(date.text, dates, date.field == "expires_at")
		if err != nil {
			return nil, &Problem{Field: date.field, Code: err.Code, Detail: err.Detail}
		}
		if !t.IsZero() {
			*date.into = t.UnixMilli()
		} else if line.ID != "" {
			return nil, &Problem{Field: date.field, Code: field.ErrFullDate.Code, Detail: field.ErrFullDate.Detail}
		}
	}
	return r, nil
}

// readArchive reads an export with photos, and puts the photos into the records.
func readArchive(archive *exportfile.Archive, opt Options) (*List, error) {
	var paths []string
	position := map[string]int{}
	for i, f := range archive.Files {
		paths, position[f.Name] = append(paths, f.Name), i
	}
	opt.Photos = NewPhotoIndex(paths)
	list, err := readEntryList(archive.List, opt)
	if err != nil {
		return list, err
	}
	room := sheet.MaxFileBytes
	for _, r := range list.Records {
		for _, path := range r.Photos {
			photo, err := exportfile.Unpack(archive.Files[position[path]], room)
			if err != nil {
				return nil, explainArchive(err)
			}
			r.Pictures, room = append(r.Pictures, photo), room-len(photo)
		}
		r.Photos = nil
	}
	return list, nil
}

func explainArchive(err error) error {
	if errors.Is(err, exportfile.ErrArchiveDamaged) {
		return Problem{Code: "file_unreadable", Detail: err.Error()}
	}
	return err
}
