package exportfile

import (
	"bufio"
	"encoding/csv"
	"fmt"
	"io"
	"iter"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/internal/field"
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
}

// Write writes the entries to w. After an error the output is incomplete, and the caller must discard it.
func Write(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt Options) error {
	buffered := bufio.NewWriterSize(w, 64<<10)
	var err error
	if opt.ReadPhoto != nil {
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
	case CSV:
		return newCSVWriter(w, columns)
	case XLSX:
		book, err := sheet.NewXLSXStream(w, listHeaders(columns))
		if err != nil {
			return lineWriter{}, err
		}
		return lineWriter{func(l *Line) error { return book.WriteRow(formatRow(columns, l)) }, book.Close}, nil
	}
	return lineWriter{}, fmt.Errorf("format: use one of %v", Formats())
}

func newCSVWriter(w io.Writer, columns []field.Field) (lineWriter, error) {
	// Excel reads a file as UTF-8 only after a byte order mark.
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return lineWriter{}, err
	}
	table := csv.NewWriter(w)
	return lineWriter{
		write: func(l *Line) error {
			cells := formatRow(columns, l)
			for i := range cells {
				cells[i] = field.GuardFormula(cells[i])
			}
			return table.Write(cells)
		},
		finish: func() error {
			table.Flush()
			return table.Error()
		},
	}, table.Write(listHeaders(columns))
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
