package exportfile

import (
	"bufio"
	"encoding/csv"
	"fmt"
	"io"
	"iter"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/list/field"
	"vigie/watchlist/plaintext"
	"vigie/watchlist/sheet"
)

// Format is a form of the list, and the extension of its file.
type Format string

// The formats.
const (
	JSONLines      Format = "jsonl"
	CSV            Format = "csv"
	XLSX           Format = "xlsx"
	FollowTheMoney Format = "ftm"
)

// Formats lists all formats.
func Formats() []Format { return []Format{JSONLines, CSV, XLSX, FollowTheMoney} }

// Options says how to write an export.
type Options struct {
	Format Format
	// Now decides which entries are shown as expired.
	Now time.Time
	// ReadPhoto returns a stored photo. If it is set, the export is a ZIP archive of the list and its photos.
	ReadPhoto func(watchlist.BlobID) ([]byte, error)
	// ReviewSheet is "fr", "en" or "pt" for the review sheet in that language, as CSV or XLSX.
	ReviewSheet string
}

// Write writes the entries to w. After an error the output is incomplete, and the caller must discard it.
func Write(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt Options) error {
	buffered := bufio.NewWriterSize(w, 64<<10)
	var err error
	if opt.ReviewSheet != "" {
		err = writeReviewSheet(buffered, entries, opt)
	} else if opt.ReadPhoto != nil {
		err = writeArchive(buffered, entries, opt)
	} else {
		err = writeList(buffered, entries, opt, func(*watchlist.Entry) []string { return nil })
	}
	if err != nil {
		return err
	}
	return buffered.Flush()
}

// writeList writes the list itself. namePhotos returns the paths of an entry's photos.
func writeList(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt Options, namePhotos func(*watchlist.Entry) []string) error {
	out, err := newLineWriter(w, opt)
	if err != nil {
		return err
	}
	for e, err := range entries {
		if err != nil {
			return err
		}
		line := newLine(e, opt.Now)
		line.Photos = namePhotos(e)
		if err := out.write(line); err != nil {
			return err
		}
	}
	return out.finish()
}

// lineWriter writes the lines of one format.
type lineWriter struct {
	write  func(*Line) error
	finish func() error
}

func newLineWriter(w io.Writer, opt Options) (lineWriter, error) {
	encoder := plaintext.NewJSONEncoder(w)
	doNothing := func() error { return nil }
	columns := field.Exported(opt.ReadPhoto != nil)
	switch opt.Format {
	case JSONLines:
		return lineWriter{func(l *Line) error { return encoder.Encode(l) }, doNothing}, nil
	case FollowTheMoney:
		return lineWriter{func(l *Line) error { return writeEntities(encoder, l) }, doNothing}, nil
	case CSV, XLSX:
		table, err := newTableWriter(w, opt.Format, listHeaders(columns))
		return lineWriter{func(l *Line) error { return table.write(formatRow(columns, l)) }, table.finish}, err
	}
	return lineWriter{}, fmt.Errorf("format: use one of %v", Formats())
}

func writeReviewSheet(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt Options) error {
	table, err := newTableWriter(w, opt.Format, ListHeaders(opt.ReviewSheet))
	if err != nil {
		return err
	}
	for e, err := range entries {
		if err != nil {
			return err
		}
		if err := table.write(FormatRow(e)); err != nil {
			return err
		}
	}
	return table.finish()
}

// tableWriter writes the rows of a workbook or a CSV file.
type tableWriter struct {
	write  func(cells []string) error
	finish func() error
}

func newTableWriter(w io.Writer, format Format, headers []string) (tableWriter, error) {
	if format == XLSX {
		book, err := sheet.NewXLSXStream(w, headers)
		return tableWriter{book.WriteRow, book.Close}, err
	}
	// Excel reads a file as UTF-8 only after a byte order mark.
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return tableWriter{}, err
	}
	table := csv.NewWriter(w)
	return tableWriter{
		write: func(cells []string) error {
			for i := range cells {
				cells[i] = field.GuardFormula(cells[i])
			}
			return table.Write(cells)
		},
		finish: func() error {
			table.Flush()
			return table.Error()
		},
	}, table.Write(headers)
}

func listHeaders(columns []field.Field) (headers []string) {
	for _, c := range columns {
		headers = append(headers, c.Header())
	}
	return headers
}

func formatRow(columns []field.Field, l *Line) []string {
	cells, record := make([]string, len(columns)), l.toRecord()
	for i, c := range columns {
		cells[i] = c.Format(record)
	}
	return cells
}
