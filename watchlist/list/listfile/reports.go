package listfile

import (
	"cmp"
	"errors"
	"iter"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/country"
	"vigie/watchlist/docnum"
	"vigie/watchlist/roster"
)

// Report is one reported document to be written, as read from one line.
type Report struct {
	// Line is the line of the input, from 1.
	Line int
	// Document has everything but ID, Origin, Revision and stamps.
	Document watchlist.ReportedDocument
	// Fields are those of the API's ReportInput that the file itself states. The others only complete a new report.
	Fields []string

	// columns are those of the row's own table. The sheets of a workbook may have different ones.
	columns []roster.Column
}

// listFields returns Fields, before the report gets its defaults. An empty cell states that an optional field has no value.
func (r *Report) listFields() []string {
	d, fields := &r.Document, []string{"number"}
	add := func(field string, isStated bool) {
		if isStated {
			fields = append(fields, field)
		}
	}
	add("status", d.Status != "")
	add("reported", !d.Reported.IsZero())
	add("reference", d.Reference != "")
	add("keep_until", d.KeepUntil != 0)
	add("expiry", !d.Expiry.IsZero() || r.hasColumn(roster.DocumentExpiry))
	add("releasable_to", d.ReleasableTo != nil || r.hasColumn(roster.ReleasableTo))
	add("specimen", d.Specimen || r.hasColumn(roster.Specimen))
	return fields
}

func (r *Report) hasColumn(field roster.Field) bool {
	return slices.ContainsFunc(r.columns, func(c roster.Column) bool { return c.Field == field })
}

// jsonReport is a report with dates as text, as JSON lines have it.
type jsonReport struct {
	Type         string                 `json:"type"`
	Number       string                 `json:"number"`
	NumberTo     string                 `json:"number_to"`
	Issuer       watchlist.Country      `json:"issuer"`
	Status       watchlist.ReportStatus `json:"status"`
	Reported     watchlist.PartialDate  `json:"reported"`
	Expiry       watchlist.PartialDate  `json:"expiry"`
	Reference    string                 `json:"reference"`
	KeepUntil    lastDay                `json:"keep_until"`
	ReleasableTo []watchlist.Country    `json:"releasable_to"`
	Specimen     bool                   `json:"specimen"`
}

func (j *jsonReport) report(line int) *Report {
	return &Report{Line: line, Document: watchlist.ReportedDocument{
		Type: j.Type, Number: docnum.Digits(j.Number), NumberTo: docnum.Digits(j.NumberTo), Issuer: j.Issuer,
		Status: j.Status, Reported: j.Reported,
		Expiry: j.Expiry, Reference: j.Reference, KeepUntil: int64(j.KeepUntil), ReleasableTo: j.ReleasableTo, Specimen: j.Specimen,
	}}
}

// Check applies the rules to the report. A report without an end gets keepUntil;
// one that is over already is refused, since it would never count.
func (r *Report) Check(now, keepUntil time.Time) []Problem {
	d := &r.Document
	d.KeepUntil = cmp.Or(d.KeepUntil, keepUntil.UnixMilli())
	whole := *d
	whole.Origin = watchlist.Origin{Country: "XXX", Authority: "import"}
	whole.ID = watchlist.ReportID(watchlist.NewEntryID("XXX", placeholder))
	var out []Problem
	var fields watchlist.ValidationError
	if err := whole.Validate(); errors.As(err, &fields) {
		for _, f := range fields {
			out = append(out, Problem{Line: r.Line, Field: f.Pointer, Code: f.Code, Detail: f.Detail})
		}
	}
	if d.Number != "" && !strings.ContainsAny(d.Number, "0123456789") {
		const detail = "a word stands in place of the number: give the number, or leave the line out"
		out = append(out, Problem{Line: r.Line, Field: "/number", Detail: detail})
	}
	if d.Issuer.Valid() && !country.Assigned(d.Issuer) {
		out = append(out, Problem{Line: r.Line, Field: "/issuer", Detail: "neither ISO 3166-1 nor ICAO Doc 9303 has this code"})
	}
	if d.KeepUntil > 0 && d.KeepUntil <= now.UnixMilli() {
		out = append(out, Problem{Line: r.Line, Field: "/keep_until", Detail: "the end has passed: the report would never count"})
	}
	return out
}

// ReportsJSONLines reads one JSON object a line; empty lines are skipped. It yields
// a report, or the problems of a line, never both.
func ReportsJSONLines(b []byte) iter.Seq2[*Report, error] {
	return readJSONLines(b, parseJSONReport)
}

func parseJSONReport(line int, b []byte) (*Report, error) {
	var in jsonReport
	if err := decodeLine(line, b, &in); err != nil {
		return nil, err
	}
	return in.report(line), nil
}
