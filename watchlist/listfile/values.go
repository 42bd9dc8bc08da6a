package listfile

import (
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// values reads the fields beside a person's identity, from a row or from Options.Set, and collects the problems.
type values struct {
	line  int
	texts func(roster.Field) []roster.Text
	found Problems
}

func (v *values) addProblem(column string, err *cell.Error) {
	if err != nil {
		v.found = append(v.found, Problem{Line: v.line, Field: column, Code: err.Code, Detail: err.Detail})
	}
}

// readText returns the cells of a field, joined where there are several.
func (v *values) readText(field roster.Field) string {
	var parts []string
	for _, text := range v.texts(field) {
		parts = append(parts, strings.ReplaceAll(text.Value, "\r", ""))
	}
	return strings.Join(parts, " / ")
}

func readTerm[T ~string](v *values, field roster.Field, terms cell.Terms[T]) (value T) {
	for _, text := range v.texts(field) {
		var err *cell.Error
		if value, err = terms.Read(text.Value); err == nil {
			return value
		}
		v.addProblem(text.Column, err)
	}
	return value
}

func (v *values) readDate(field roster.Field) (d watchlist.PartialDate) {
	for _, text := range v.texts(field) {
		d, err := text.Dates.Read(text.Value)
		v.addProblem(text.Column, err)
		return d
	}
	return d
}

var errFullDate = &cell.Error{Code: "date_partial", Detail: "a full date is needed: write it like 2029-12-31"}

// ReadInstant reads a day, or an RFC 3339 instant. With end, a day gives its last second, so that the whole day counts.
// An empty text gives the zero time.
func ReadInstant(text string, dates cell.Dates, end bool) (time.Time, *cell.Error) {
	if t, err := time.Parse(time.RFC3339, text); err == nil {
		return t, nil
	}
	d, err := dates.Read(text)
	switch {
	case err != nil || d.IsZero():
		return time.Time{}, err
	case d.Day == 0:
		return time.Time{}, errFullDate
	}
	t := time.Date(d.Year, time.Month(d.Month), d.Day, 0, 0, 0, 0, time.UTC)
	if end {
		return EndOf(t), nil
	}
	return t, nil
}

// readInstant returns Unix milliseconds, or 0 for an empty field.
func (v *values) readInstant(field roster.Field, end bool) int64 {
	for _, text := range v.texts(field) {
		t, err := ReadInstant(text.Value, text.Dates, end)
		if v.addProblem(text.Column, err); !t.IsZero() {
			return t.UnixMilli()
		}
	}
	return 0
}

func (v *values) readCountries(field roster.Field) (all []watchlist.Country) {
	for _, text := range v.texts(field) {
		countries, err := cell.Countries(text.Value)
		v.addProblem(text.Column, err)
		all = append(all, countries...)
	}
	return all
}

func (v *values) readBool(field roster.Field) bool {
	texts := v.texts(field)
	if len(texts) == 0 {
		return false
	}
	yes, ok := sheet.Yes(texts[0].Value)
	if !ok {
		v.addProblem(texts[0].Column, &cell.Error{Code: "yes_or_no", Detail: "use true or false"})
	}
	return yes
}

// readCase reads what an entry says about the case.
func (v *values) readCase(e *watchlist.Entry) {
	e.Category, e.Action = readTerm(v, roster.Category, cell.Categories), readTerm(v, roster.Action, cell.Actions)
	e.Status = readTerm(v, roster.Status, cell.Statuses)
	e.LegalBasis, e.Offence, e.CaseReference = v.readText(roster.LegalBasis), v.readText(roster.Offence), v.readText(roster.CaseReference)
	e.Facts, e.Assessments, e.Contact = v.readText(roster.Facts), v.readText(roster.Assessments), v.readText(roster.Contact)
	e.Issued, e.ReviewBy = v.readInstant(roster.Issued, false), v.readInstant(roster.ReviewBy, false)
	e.ExpiresAt = v.readInstant(roster.ExpiresAt, true)
	e.ReleasableTo, e.Specimen = v.readCountries(roster.ReleasableTo), v.readBool(roster.Specimen)
	for _, text := range v.texts(roster.Caveats) {
		for line := range strings.Lines(text.Value) {
			if line = strings.TrimSpace(line); line != "" {
				e.Caveats = append(e.Caveats, line)
			}
		}
	}
	for _, text := range v.texts(roster.Warnings) {
		if yes, ok := sheet.Yes(text.Value); ok && !yes {
			continue
		}
		for _, word := range cell.Split(strings.NewReplacer(" et ", ",", " and ", ",", " e ", ",", "/", ",").Replace(text.Value)) {
			if w, err := cell.SafetyWarnings.Read(word); err != nil {
				// A danger in other words still has to reach the officer.
				e.Caveats = append(e.Caveats, text.Column+": "+word)
			} else if !slices.Contains(e.Warnings, w) {
				e.Warnings = append(e.Warnings, w)
			}
		}
	}
}

// readReport reads what a report says beside the document itself.
func (v *values) readReport(d *watchlist.ReportedDocument) {
	d.Status, d.Reported = readTerm(v, roster.Status, cell.ReportStatuses), v.readDate(roster.Reported)
	d.Reference, d.KeepUntil = v.readText(roster.CaseReference), v.readInstant(roster.KeepUntil, true)
	d.ReleasableTo, d.Specimen = v.readCountries(roster.ReleasableTo), v.readBool(roster.Specimen)
}
