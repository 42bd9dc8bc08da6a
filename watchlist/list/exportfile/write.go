package exportfile

import (
	"bufio"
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
	// ClerkSheet is "fr", "en" or "pt" for the clerk's sheet in that language, as CSV or XLSX. Without it, a table is for programs.
	ClerkSheet string
}

// Write writes the entries to w. After an error the output is incomplete, and the caller must discard it. For the clerk's sheet it
// ranges over the entries twice.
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
	out, err := newLineWriter(w, entries, opt)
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

func newLineWriter(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt Options) (lineWriter, error) {
	encoder := plaintext.NewJSONEncoder(w)
	doNothing := func() error { return nil }
	columns := field.Exported(opt.ReadPhoto != nil)
	switch opt.Format {
	case JSONLines:
		return lineWriter{func(l *Line) error { return encoder.Encode(l) }, doNothing}, nil
	case FollowTheMoney:
		return lineWriter{func(l *Line) error { return writeEntities(encoder, l) }, doNothing}, nil
	case CSV, XLSX:
		if opt.ClerkSheet != "" {
			return newClerkWriter(w, entries, opt)
		}
		table, err := NewTableWriter(w, opt.Format, "", listColumns(columns))
		return lineWriter{func(l *Line) error { return table.WriteRow(formatRow(columns, l)) }, table.Close}, err
	}
	return lineWriter{}, fmt.Errorf("format: use one of %v", Formats())
}

func writeReviewSheet(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt Options) error {
	table, err := NewTableWriter(w, opt.Format, "", listReviewColumns(opt.ReviewSheet))
	if err != nil {
		return err
	}
	for e, err := range entries {
		if err != nil {
			return err
		}
		if err := table.WriteRow(formatReviewRow(e)); err != nil {
			return err
		}
	}
	return table.Close()
}

// packedWidth is the width of a column in the programs' table and in the review sheet, in characters.
const packedWidth = 30

func listColumns(fields []field.Field) (columns []sheet.Column) {
	return watchlist.Map(fields, func(f field.Field) sheet.Column { return sheet.Column{Header: f.Header(), Width: packedWidth} })
}

func formatRow(columns []field.Field, l *Line) []any {
	record := l.toRecord()
	return watchlist.Map(columns, func(c field.Field) any { return c.Format(record) })
}
