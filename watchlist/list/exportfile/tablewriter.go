package exportfile

import (
	"encoding/csv"
	"fmt"
	"io"
	"time"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/list/field"
	"vigie/watchlist/sheet"
)

// TableWriter writes the rows of a workbook or a CSV file. The cells are those of sheet.XLSXStream.
type TableWriter interface {
	WriteRow(cells []any) error
	Close() error
}

// NewTableWriter begins a table with its headers. The language is that of the person who will open it, or "" for a program.
func NewTableWriter(w io.Writer, format Format, language string, columns []sheet.Column) (TableWriter, error) {
	if format == XLSX {
		return sheet.NewXLSXStream(w, columns)
	}
	table := csvWriter{csv.NewWriter(w), language != ""}
	if language == "fr" || language == "pt" {
		table.out.Comma = ';' // Their spreadsheets keep the comma for decimals.
	}
	// Excel reads a file as UTF-8 only after a byte order mark.
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return table, err
	}
	headers := watchlist.Map(columns, func(c sheet.Column) any { return c.Header })
	return table, table.WriteRow(headers)
}

type csvWriter struct {
	out         *csv.Writer
	isForPeople bool
}

// likeAValue matches the texts that a spreadsheet takes for a number, a date, a time or a truth value when it opens a CSV file.
var likeAValue = lazyregexp.New(`(?i)^(\PL*\d\PL*(e[+-]?\d+|[ap]m?|t\d\PL*)?|true|false|vrai|faux|verdadeiro|falso|` +
	`(\d+[ ./-]*)?(jan|f[eé][bv]|mar|a[pbv]r|ma[iy]|ju[inl]|a[uog]|se[pt]|o[cu]t|nov|d[eé][cz])\pL*[ .,/-]*\d[\d ,/-]*|` +
	`\d+[ ./-]+\pL{3,9}\.?)$`)

// WriteRow writes days with the year first, which every spreadsheet reads alike.
func (c csvWriter) WriteRow(cells []any) error {
	row := make([]string, len(cells))
	for i, value := range cells {
		switch value := value.(type) {
		case string:
			if row[i] = field.GuardFormula(value); c.isForPeople && row[i] == value && likeAValue.MatchString(value) {
				row[i] = "'" + value
			}
		case time.Time:
			row[i] = value.Format(time.DateOnly)
		case int64:
			row[i] = fmt.Sprint(value)
		}
	}
	return c.out.Write(row)
}

func (c csvWriter) Close() error {
	c.out.Flush()
	return c.out.Error()
}
