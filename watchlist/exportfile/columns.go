package exportfile

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

// column is one column of a table.
type column struct {
	name string
	// layout names the parts of each line of a cell, or is "" for a cell without parts.
	layout string
	format func(*Line) string
	parse  func(*Line, string) error
}

func (c column) header() string {
	if c.layout == "" {
		return c.name
	}
	return c.name + " (" + c.layout + ")"
}

// The names of the columns that a table may lack.
const (
	idColumn         = "vigie_id"
	revisionColumn   = "vigie_revision"
	assessmentColumn = "extension_assessment"
	photosColumn     = "photos"
)

func listColumns(withPhotos bool) []column {
	columns := []column{
		namesColumn(),
		birthsColumn(),
		textColumn("sex", func(l *Line) *watchlist.Sex { return &l.Sex }),
		codesColumn("nationalities", func(l *Line) *[]watchlist.Country { return &l.Nationalities }),
		textColumn("father", func(l *Line) *string { return &l.Parents.Father }),
		textColumn("mother", func(l *Line) *string { return &l.Parents.Mother }),
		documentsColumn(),
		textColumn("status", func(l *Line) *watchlist.Status { return &l.Status }),
		textColumn("category", func(l *Line) *watchlist.Category { return &l.Category }),
		textColumn("action", func(l *Line) *watchlist.Action { return &l.Action }),
		textColumn("legal_basis", func(l *Line) *string { return &l.LegalBasis }),
		textColumn("offence", func(l *Line) *string { return &l.Offence }),
		textColumn("case_reference", func(l *Line) *string { return &l.CaseReference }),
		dateColumn("issued", "T00:00:00Z", func(l *Line) *string { return &l.Issued }),
		dateColumn("review_by", "T00:00:00Z", func(l *Line) *string { return &l.ReviewBy }),
		dateColumn("expires_at", "T23:59:59Z", func(l *Line) *string { return &l.ExpiresAt }),
		textColumn(assessmentColumn, func(l *Line) *string { return &l.ExtensionAssessment }),
		textColumn("facts", func(l *Line) *string { return &l.Facts }),
		textColumn("assessments", func(l *Line) *string { return &l.Assessments }),
		codesColumn("warnings", func(l *Line) *[]watchlist.SafetyWarning { return &l.Warnings }),
		textColumn("contact", func(l *Line) *string { return &l.Contact }),
		linesColumn("caveats", func(l *Line) *[]string { return &l.Caveats }),
		codesColumn("releasable_to", func(l *Line) *[]watchlist.Country { return &l.ReleasableTo }),
		{name: "specimen", format: func(l *Line) string { return strconv.FormatBool(l.Specimen) }, parse: parseSpecimen},
		distinctionsColumn(),
		textColumn("source_format", func(l *Line) *string { return &l.Source.Format }),
		textColumn("source_list", func(l *Line) *string { return &l.Source.List }),
		textColumn("source_id", func(l *Line) *string { return &l.Source.ID }),
		textColumn("withdrawn_reason", func(l *Line) *string { return &l.WithdrawnReason }),
		textColumn(idColumn, func(l *Line) *watchlist.EntryID { return &l.ID }),
		{name: revisionColumn, format: func(l *Line) string { return strconv.FormatUint(l.Revision, 10) }, parse: parseRevision},
	}
	if withPhotos {
		columns = append(columns, linesColumn(photosColumn, func(l *Line) *[]string { return &l.Photos }))
	}
	return columns
}

func listHeaders(columns []column) (headers []string) {
	for _, c := range columns {
		headers = append(headers, c.header())
	}
	return headers
}

func formatRow(columns []column, l *Line) []string {
	cells := make([]string, len(columns))
	for i, c := range columns {
		cells[i] = c.format(l)
	}
	return cells
}

func textColumn[T ~string](name string, field func(*Line) *T) column {
	return column{
		name:   name,
		format: func(l *Line) string { return escapeText(string(*field(l)), "") },
		parse: func(l *Line, text string) error {
			*field(l) = T(unescapeText(text))
			return nil
		},
	}
}

// dateColumn leaves out the time that the importer gives to a bare day.
func dateColumn(name, usualTime string, field func(*Line) *string) column {
	c := textColumn(name, field)
	c.format = func(l *Line) string { return strings.TrimSuffix(*field(l), usualTime) }
	return c
}

// codesColumn holds codes with commas between them.
func codesColumn[T ~string](name string, field func(*Line) *[]T) column {
	return column{
		name: name,
		format: func(l *Line) string {
			var codes []string
			for _, code := range *field(l) {
				codes = append(codes, string(code))
			}
			return strings.Join(codes, ", ")
		},
		parse: func(l *Line, text string) error {
			for code := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(",; \r\n", r) }) {
				*field(l) = append(*field(l), T(code))
			}
			return nil
		},
	}
}

// linesColumn holds one text on each line of the cell.
func linesColumn(name string, field func(*Line) *[]string) column {
	return column{
		name: name,
		format: func(l *Line) string {
			var lines []string
			for _, text := range *field(l) {
				lines = append(lines, escapeText(text, "\n"))
			}
			return strings.Join(lines, "\n")
		},
		parse: func(l *Line, text string) error {
			for line := range strings.Lines(text) {
				if line = unescapeText(line); line != "" {
					*field(l) = append(*field(l), line)
				}
			}
			return nil
		},
	}
}

// partsColumn holds one item on each line of the cell, with bars between its parts. Empty parts at the end are left out.
func partsColumn[T any](name, layout string, field func(*Line) *[]T, split func(T) []string, join func([]string) (T, error)) column {
	count := strings.Count(layout, "|") + 1
	return column{
		name: name, layout: layout,
		format: func(l *Line) string {
			var lines []string
			for _, item := range *field(l) {
				parts := split(item)
				for i := range parts {
					parts[i] = escapeText(parts[i], "|\n")
				}
				lines = append(lines, strings.TrimRight(strings.Join(parts, " | "), " |"))
			}
			return strings.Join(lines, "\n")
		},
		parse: func(l *Line, text string) error {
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
				item, err := join(slices.Concat(parts, make([]string, count-len(parts))))
				if err != nil {
					return fmt.Errorf("%w; each line of the cell reads %s", err, layout)
				}
				*field(l) = append(*field(l), item)
			}
			return nil
		},
	}
}

func namesColumn() column {
	return partsColumn("names", "full | kind | surname | given | script", func(l *Line) *[]watchlist.Name { return &l.Names },
		func(n watchlist.Name) []string {
			return []string{n.Full, string(n.Kind), n.Surname, n.Given, string(n.Script)}
		},
		func(p []string) (watchlist.Name, error) {
			return watchlist.Name{
				Full: p[0], Kind: watchlist.NameKind(p[1]), Surname: p[2], Given: p[3], Script: watchlist.Script(p[4]),
			}, nil
		})
}

func birthsColumn() column {
	return partsColumn("births", "date | place | until", func(l *Line) *[]watchlist.Birth { return &l.Births },
		func(b watchlist.Birth) []string { return []string{b.From.String(), b.Place, b.To.String()} },
		func(p []string) (b watchlist.Birth, err error) {
			if b.From, err = watchlist.ParsePartialDate(p[0]); err == nil {
				b.To, err = watchlist.ParsePartialDate(p[2])
			}
			b.Place = p[1]
			return b, err
		})
}

func documentsColumn() column {
	return partsColumn("documents", "type | number | issuer | expiry | status",
		func(l *Line) *[]watchlist.Document { return &l.Documents },
		func(d watchlist.Document) []string {
			return []string{d.Type, d.Number, string(d.Issuer), d.Expiry.String(), string(d.Status)}
		},
		func(p []string) (watchlist.Document, error) {
			expiry, err := watchlist.ParsePartialDate(p[3])
			return watchlist.Document{
				Type: p[0], Number: p[1], Issuer: watchlist.Country(p[2]), Expiry: expiry, Status: watchlist.DocumentStatus(p[4]),
			}, err
		})
}

func distinctionsColumn() column {
	return partsColumn("distinct_from", "entry | reason", func(l *Line) *[]watchlist.Distinction { return &l.Distinct },
		func(d watchlist.Distinction) []string { return []string{string(d.Entry), d.Reason} },
		func(p []string) (watchlist.Distinction, error) {
			return watchlist.Distinction{Entry: watchlist.EntryID(p[0]), Reason: p[1]}, nil
		})
}

func parseSpecimen(l *Line, text string) error {
	yes, understood := sheet.Yes(text)
	if !understood && text != "" {
		return errors.New("this is neither yes nor no: write true or false")
	}
	l.Specimen = yes
	return nil
}

func parseRevision(l *Line, text string) (err error) {
	if l.Revision, err = strconv.ParseUint(text, 10, 63); err != nil && text != "" {
		return errors.New("this is no number: leave it as it was exported")
	}
	return nil
}
