package field

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

func textColumn[T ~string](name string, field func(*Record) *T) Field {
	return Field{
		Key:    name,
		Format: func(r *Record) string { return escapeText(string(*field(r)), "") },
		Restore: func(r *Record, text string) error {
			*field(r) = T(unescapeText(text))
			return nil
		},
	}
}

// codesColumn holds codes with commas between them.
func codesColumn[T ~string](name string, field func(*Record) *[]T, restore func(string) ([]T, error)) Field {
	return Field{
		Key: name,
		Format: func(r *Record) string {
			return strings.Join(watchlist.Map(*field(r), func(code T) string { return string(code) }), ", ")
		},
		Restore: func(r *Record, text string) error {
			codes, err := restore(text)
			*field(r) = append(*field(r), codes...)
			return err
		},
	}
}

// linesColumn holds one text on each line of the cell.
func linesColumn(name string, field func(*Record) *[]string) Field {
	return Field{
		Key: name,
		Format: func(r *Record) string {
			return strings.Join(watchlist.Map(*field(r), func(text string) string { return escapeText(text, "\n") }), "\n")
		},
		Restore: func(r *Record, text string) error {
			for line := range strings.Lines(text) {
				if line = unescapeText(line); line != "" {
					*field(r) = append(*field(r), line)
				}
			}
			return nil
		},
	}
}

// partsColumn holds one item on each line of the cell, with bars between its parts. Empty parts at the end are left out.
func partsColumn[T any](
	name, layout string, field func(*Record) *[]T, split func(T) []string, join func(*Record, []string) ([]T, error),
) Field {
	count := strings.Count(layout, "|") + 1
	return Field{
		Key: name, Layout: layout,
		Format: func(r *Record) string {
			var lines []string
			for _, item := range *field(r) {
				parts := split(item)
				for i := range parts {
					parts[i] = escapeText(parts[i], "|\n")
				}
				lines = append(lines, strings.TrimRight(strings.Join(parts, " | "), " |"))
			}
			return strings.Join(lines, "\n")
		},
		Restore: func(r *Record, text string) error {
			for line := range strings.Lines(text) {
				if strings.TrimSpace(line) == "" {
					continue
				}
				parts := strings.Split(line, "|")
				if len(parts) > count {
					return fmt.Errorf("a line of the cell has more than %d parts: write each on a line of its own, as %s", count, layout)
				}
				for i := range parts {
					parts[i] = unescapeText(parts[i])
				}
				items, err := join(r, slices.Concat(parts, make([]string, count-len(parts))))
				if err != nil {
					return fmt.Errorf("%w; each line of the cell reads %s", err, layout)
				}
				*field(r) = append(*field(r), items...)
			}
			return nil
		},
	}
}

func namesColumn() Field {
	return partsColumn("names", "full | kind | surname | given | script", func(r *Record) *[]watchlist.Name { return &r.Names },
		func(n watchlist.Name) []string {
			return []string{n.Full, string(n.Kind), n.Surname, n.Given, string(n.Script)}
		},
		restoreNames)
}

func birthsColumn() Field {
	return partsColumn("births", "date | place | until", func(r *Record) *[]watchlist.Birth { return &r.Births },
		func(b watchlist.Birth) []string { return []string{b.From.String(), b.Place, b.To.String()} },
		restoreBirths)
}

func documentsColumn() Field {
	return partsColumn("documents", "type | number | issuer | expiry | status",
		func(r *Record) *[]watchlist.Document { return &r.Documents },
		func(d watchlist.Document) []string {
			return []string{d.Type, d.Number, string(d.Issuer), d.Expiry.String(), string(d.Status)}
		},
		restoreDocuments)
}

func distinctionsColumn() Field {
	return partsColumn("distinct_from", "entry | reason", func(r *Record) *[]watchlist.Distinction { return &r.Distinct },
		func(d watchlist.Distinction) []string { return []string{string(d.Entry), d.Reason} },
		func(_ *Record, p []string) ([]watchlist.Distinction, error) {
			return []watchlist.Distinction{{Entry: watchlist.EntryID(p[0]), Reason: p[1]}}, nil
		})
}

func restoreSpecimen(r *Record, text string) error {
	yes, understood := sheet.Yes(text)
	if !understood && text != "" {
		return errors.New("this is neither yes nor no: write true or false")
	}
	r.Specimen = yes
	return nil
}

func restoreRevision(r *Record, text string) (err error) {
	if r.Revision, err = strconv.ParseUint(text, 10, 63); err != nil && text != "" {
		return errors.New("this is no number: leave it as it was exported")
	}
	return nil
}

func formatSpecimen(r *Record) string { return strconv.FormatBool(r.Specimen) }
