package importer

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/country"
	"vigie/watchlist/docnum"
	"vigie/watchlist/sheet"
)

// Report is one reported document to be written, as read from one line.
type Report struct {
	// Line is the line of the input, from 1.
	Line int
	// Document has everything but ID, Origin, Revision and stamps.
	Document watchlist.ReportedDocument
}

// ReportColumns are the headers of a CSV file of reported documents, in any order;
// those from "number_to" on may be missing. releasable_to holds codes separated by
// blanks, specimen is true or false.
var ReportColumns = []string{
	"type", "number", "issuer", "status", "reported", "reference", "number_to", "expiry", "keep_until", "releasable_to", "specimen",
}

// requiredColumns is how many of ReportColumns a file must have.
const requiredColumns = 6

// jsonReport is a report with dates as text, as both formats have it.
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
	if d.KeepUntil == 0 {
		d.KeepUntil = keepUntil.UnixMilli()
	}
	whole := *d
	whole.Origin = watchlist.Origin{Country: "XXX", Authority: "import"}
	whole.ID = watchlist.ReportID(watchlist.NewEntryID("XXX", placeholder))
	var out []Problem
	var fields watchlist.ValidationError
	if err := whole.Validate(); errors.As(err, &fields) {
		for _, f := range fields {
			out = append(out, Problem{Line: r.Line, Field: f.Pointer, Detail: f.Detail})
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
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&in); err != nil {
		return nil, Problems{jsonProblem(line, err)}
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return nil, Problems{{Line: line, Detail: "one JSON object a line is expected"}}
	}
	return in.report(line), nil
}

// ReportsCSV reads a CSV file whose headers are among ReportColumns. dates is the layout of its dates, such as
// 02/01/2006, or "" if the year comes first. For each line it yields a report or Problems, never both. Any other error
// ends the sequence.
func ReportsCSV(b []byte, dates string) iter.Seq2[*Report, error] {
	return func(yield func(*Report, error) bool) {
		t, header, err := openReports(b)
		if err != nil {
			yield(nil, err)
			return
		}
		rows := readRows(t)
		for _, column := range []string{"reported", "expiry", "keep_until"} {
			if err := checkDayMonthOrder(t, rows, column, dates); err != nil {
				yield(nil, err)
				return
			}
		}
		for _, in := range rows {
			var r *Report
			if in.err == nil {
				r, in.err = parseCSVReport(in.line, header, in.cells, dates)
			}
			if !yield(r, in.err) {
				return
			}
		}
	}
}

// openReports finds the header and returns its names as ReportColumns spells them.
func openReports(b []byte) (*sheet.Table, []string, error) {
	text, err := sheet.Text(b)
	var bad sheet.Error
	if errors.As(err, &bad) {
		return nil, nil, Problem(bad)
	}
	t, lacks := sheet.Open(text, 0, ReportColumns[:requiredColumns]...)
	switch {
	case t == nil:
		return nil, nil, Problem{Line: 1, Detail: "the file is empty; its first line must hold the headers"}
	case len(lacks) == requiredColumns:
		return nil, nil, Problem{Line: 1, Detail: "no line has the headers " + strings.Join(lacks, ", ")}
	case len(lacks) > 0:
		return nil, nil, Problem{Line: t.Line, Field: lacks[0], Detail: "the file lacks this column"}
	}
	header := make([]string, len(t.Heads))
	for _, c := range ReportColumns {
		at, twice := t.Column(c)
		if twice {
			return nil, nil, Problem{Line: t.Line, Field: c, Detail: "two columns have this header"}
		}
		if at >= 0 {
			header[at] = c
		}
	}
	for i, h := range header {
		if h == "" && t.Heads[i] != "" { // a trailing separator makes an empty header; parseCSVReport refuses what stands there
			return nil, nil, Problem{Line: t.Line, Detail: fmt.Sprintf("column %d is none of %s", i+1, strings.Join(ReportColumns, ", "))}
		}
	}
	return t, header, nil
}

func parseCSVReport(line int, header, cells []string, dates string) (*Report, error) {
	var in jsonReport
	var bad Problems
	date := func(field, s string) (d watchlist.PartialDate) {
		d, detail := readDate(s, dates)
		if detail == dateForm {
			detail += "; --dates 02/01/2006 reads 17/05/2026"
		}
		if detail != "" {
			bad = append(bad, Problem{Line: line, Field: field, Detail: detail})
		}
		return d
	}
	for i, field := range header {
		s := cells[i]
		if field != "" && sheet.Failed(s) {
			bad = append(bad, Problem{Line: line, Field: field, Detail: sheet.NoValue})
			continue
		}
		switch field {
		case "":
			if s != "" {
				bad = append(bad, Problem{Line: line, Detail: fmt.Sprintf("column %d has no header", i+1)})
			}
		case "type":
			in.Type = s
		case "number", "number_to":
			if detail := checkNumberCell(s); detail != "" {
				bad = append(bad, Problem{Line: line, Field: field, Detail: detail})
			}
			if field == "number" {
				in.Number = s
			} else {
				in.NumberTo = s
			}
		case "issuer":
			in.Issuer = watchlist.Country(strings.ToUpper(s))
		case "status":
			in.Status = watchlist.ReportStatus(s)
		case "reported":
			in.Reported = date(field, s)
		case "expiry":
			in.Expiry = date(field, s)
		case "reference":
			in.Reference = s
		case "keep_until":
			if in.KeepUntil.UnmarshalText([]byte(s)) == nil {
				continue
			}
			if d := date(field, s); d.Day > 0 {
				in.KeepUntil = lastDay(EndOf(time.Date(d.Year, time.Month(d.Month), d.Day, 0, 0, 0, 0, time.UTC)).UnixMilli())
			} else if !d.IsZero() {
				bad = append(bad, Problem{Line: line, Field: field, Detail: "a full date is needed: YYYY-MM-DD"})
			}
		case "releasable_to":
			for _, c := range strings.Fields(s) {
				in.ReleasableTo = append(in.ReleasableTo, watchlist.Country(strings.ToUpper(c)))
			}
		case "specimen":
			yes, ok := sheet.Yes(s)
			if s != "" && !ok {
				bad = append(bad, Problem{Line: line, Field: field, Detail: "use true or false"})
			}
			in.Specimen = yes
		}
	}
	if len(bad) > 0 {
		return nil, bad
	}
	return in.report(line), nil
}
