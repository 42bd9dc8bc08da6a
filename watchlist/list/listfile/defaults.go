package listfile

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
	"vigie/watchlist/roster"
)

// The keys of Options.Set.
var (
	EntryKeys = []string{
		"category", "action", "legal_basis", "offence", "case_reference", "status", "issued", "review_by", "expires_at", "releasable_to",
		"issuer", "nationality", "facts", "assessments", "caveats", "warnings", "contact", "specimen", field.Assessment,
	}
	ReportKeys = []string{"type", "issuer", "status", "reported", "reference", "keep_until", "releasable_to", "specimen"}
)

// reviewYears is the usual time until an entry is reviewed.
const reviewYears = 1

// newSetValues returns a reader of Options.Set, after checking its keys.
func newSetValues(opt *Options, keys []string) (*values, error) {
	for _, key := range slices.Sorted(maps.Keys(opt.Set)) {
		if !slices.Contains(keys, key) {
			return nil, Problem{Field: key, Code: "field_unknown", Detail: "this field can't be set; these can: " +
				"" + strings.Join(keys, ", ")}
		}
	}
	return &values{texts: func(field roster.Field) []roster.Text {
		key := string(field)
		if field == roster.CaseReference && opt.Kind == roster.Documents {
			key = "reference"
		}
		if opt.Set[key] == "" {
			return nil
		}
		dates := cell.Dates{Order: opt.Order, Today: opt.Today, Future: field != roster.Issued && field != roster.Reported}
		return []roster.Text{{Value: strings.TrimSpace(opt.Set[key]), Column: key, Dates: dates}}
	}}, nil
}

func (v *values) readIssuer() watchlist.Country {
	for _, text := range v.texts(roster.DocumentIssuer) {
		issuer, err := cell.Country(text.Value)
		v.addProblem(text.Column, err)
		return issuer
	}
	return ""
}

// entryDefaults is what the lines of a list get where they say nothing.
type entryDefaults struct {
	watchlist.Entry
	issuer     watchlist.Country
	today      time.Time
	assessment string
}

func readEntryDefaults(opt *Options) (*entryDefaults, error) {
	v, err := newSetValues(opt, EntryKeys)
	if err != nil {
		return nil, err
	}
	d := &entryDefaults{issuer: v.readIssuer(), today: opt.Today.UTC().Truncate(24 * time.Hour)}
	d.Entry, d.assessment = v.readCase(), opt.Set[field.Assessment]
	if name := NameList(opt.Source); name != "" {
		d.Source = watchlist.Source{Format: watchlist.SourceOffice, ID: name}
	}
	d.Nationalities = v.cells(roster.Nationality).ReadCountries()
	if d.ExpiresAt > 0 && d.ExpiresAt <= opt.Today.UnixMilli() {
		v.addProblem("expires_at", &cell.Error{Code: "date_passed", Detail: "this day has passed, so no entry could match: " +
			"give a day to come"})
	}
	if len(v.found) > 0 {
		return nil, v.found[0]
	}
	return d, nil
}

// orList returns a copy of the default where a list is empty.
func orList[T any](list, fallback []T) []T {
	if len(list) == 0 {
		return slices.Clone(fallback)
	}
	return list
}

func (d *entryDefaults) apply(r *Record) {
	e := &r.Entry
	e.Category, e.Action, e.Status = cmp.Or(e.Category, d.Category), cmp.Or(e.Action, d.Action), cmp.Or(e.Status, d.Status)
	for _, detail := range watchlist.Details {
		*detail.Of(e) = cmp.Or(*detail.Of(e), *detail.Of(&d.Entry))
	}
	e.Source, r.Assessment = cmp.Or(e.Source, d.Source), cmp.Or(r.Assessment, d.assessment)
	e.Issued, e.ExpiresAt = cmp.Or(e.Issued, d.Issued, d.today.UnixMilli()), cmp.Or(e.ExpiresAt, d.ExpiresAt)
	usual := max(d.today.AddDate(reviewYears, 0, 0).UnixMilli(), e.Issued)
	e.ReviewBy = cmp.Or(e.ReviewBy, d.ReviewBy, min(usual, e.ExpiresAt))
	e.ReleasableTo, e.Nationalities = orList(e.ReleasableTo, d.ReleasableTo), orList(e.Nationalities, d.Nationalities)
	e.Caveats, e.Warnings = orList(e.Caveats, d.Caveats), orList(e.Warnings, d.Warnings)
	e.Specimen = e.Specimen || d.Specimen
	for i := range e.Documents {
		e.Documents[i].Issuer = cmp.Or(e.Documents[i].Issuer, d.issuer)
	}
}

// reportDefaults is what the lines of a list of documents get where they say nothing.
type reportDefaults struct{ watchlist.ReportedDocument }

func readReportDefaults(opt *Options) (*reportDefaults, error) {
	v, err := newSetValues(opt, ReportKeys)
	if err != nil {
		return nil, err
	}
	d := &reportDefaults{}
	v.readReport(&d.ReportedDocument)
	if d.Type, d.Issuer = field.ReadTerm(v.cells(roster.DocumentType), cell.DocumentTypes), v.readIssuer(); len(v.found) > 0 {
		return nil, v.found[0]
	}
	return d, nil
}

func (d *reportDefaults) apply(report *Report) {
	r := &report.Document
	r.Type, r.Issuer, r.Status = cmp.Or(r.Type, d.Type), cmp.Or(r.Issuer, d.Issuer), cmp.Or(r.Status, d.Status)
	r.Reported, r.Reference, r.KeepUntil = cmp.Or(r.Reported, d.Reported), cmp.Or(r.Reference, d.Reference), cmp.Or(r.KeepUntil,
		d.KeepUntil)
	r.ReleasableTo, r.Specimen = orList(r.ReleasableTo, d.ReleasableTo), r.Specimen || d.Specimen
}
