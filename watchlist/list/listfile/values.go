package listfile

import (
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
	"vigie/watchlist/roster"
)

// values reads the fields beside a person's identity, from a row or from Options.Set, and collects the problems.
type values struct {
	line     int
	texts    func(roster.Field) []roster.Text
	found    Problems
	warnings Problems
	// blank is what the cells of all fields have in common. toCells makes it once.
	blank field.Cells
}

func (v *values) addProblem(column string, err *cell.Error) {
	if err != nil {
		v.found = append(v.found, Problem{Line: v.line, Field: column, Code: err.Code, Detail: err.Detail})
	}
}

func (v *values) addWarning(column string, doubt *cell.Error) {
	v.warnings = append(v.warnings, Problem{Line: v.line, Field: column, Code: doubt.Code, Detail: doubt.Detail})
}

// ReadInstant reads a day with or without a time. With end, a bare day gives its last second, so that the whole day counts.
// An empty text gives the zero time.
func ReadInstant(text string, dates cell.Dates, end bool) (time.Time, *cell.Error) {
	return field.ReadInstant(field.Text{Value: text, Dates: dates}, end)
}

func (v *values) cells(of roster.Field) field.Cells { return v.toCells(v.texts(of)) }

func (v *values) toCells(texts []roster.Text) field.Cells {
	if v.blank.Refuse == nil {
		v.blank = field.Cells{Refuse: v.addProblem, Warn: v.addWarning}
	}
	c := v.blank
	for _, text := range texts {
		c.Texts = append(c.Texts, field.Text(text))
	}
	return c
}

// readCase returns an entry with what the texts say about the case.
func (v *values) readCase() watchlist.Entry {
	var r field.Record
	for _, f := range field.Case {
		f.Parse(&r, v.cells(roster.Field(f.Key)))
	}
	return r.Entry
}

// readRecord makes the record of a row, without its photos.
func (v *values) readRecord(row *roster.Row) *Record {
	e := v.readCase()
	e.Names, e.Births, e.Sex, e.Parents = row.Names, row.Births, row.Sex, row.Parents
	e.Nationalities, e.Documents = row.Nationalities, row.Documents
	r := &Record{Line: row.Line, Pictures: row.Pictures, Entry: e}
	r.keepBirthPlace(row.BirthPlace)
	return r
}

// readReport reads what a report says beside the document itself.
func (v *values) readReport(d *watchlist.ReportedDocument) {
	d.Status, d.Reported = field.ReadTerm(v.cells(roster.Status), cell.ReportStatuses), v.cells(roster.Reported).ReadDate()
	d.Reference, d.KeepUntil = v.cells(roster.CaseReference).ReadText(), v.cells(roster.KeepUntil).ReadInstant(true)
	d.ReleasableTo, d.Specimen = v.cells(roster.ReleasableTo).ReadCountries(), v.cells(roster.Specimen).ReadBool()
}
