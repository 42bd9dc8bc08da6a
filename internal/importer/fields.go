package importer

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

// reader takes the fields of one line and collects its problems.
type reader struct {
	line    int
	columns map[string]int
	cells   []string
	found   Problems
}

func (r *reader) add(field, detail string) {
	r.found = append(r.found, Problem{Line: r.line, Field: field, Detail: detail})
}

// list gives the values of a source: none when the cell is empty and there is no
// constant.
func (r *reader) list(s *Source) []string {
	cell := ""
	if i, ok := r.columns[s.Column]; ok && s.Column != "" {
		cell = r.cells[i]
	}
	if cell == "" {
		if s.Value == "" {
			return nil
		}
		return []string{s.Value}
	}
	if sheet.Failed(cell) {
		r.add(s.Column, sheet.NoValue)
		return nil
	}
	parts := []string{cell}
	if s.Split != "" {
		parts = strings.Split(strings.ReplaceAll(cell, "\n", s.Split), s.Split) // people also put several on lines of their own
	}
	var out []string
	for _, v := range parts {
		if v = strings.TrimSpace(v); v == "" {
			continue
		}
		if len(s.Values) > 0 {
			t, ok := s.Values[term(v)]
			if !ok {
				r.add(s.Column, "the cell is not in the mapping's values")
				continue
			}
			v = t
		}
		out = append(out, v)
	}
	return out
}

// one gives the single value of a source, "" for none.
func (r *reader) one(s *Source) string {
	v := r.list(s)
	if len(v) == 0 {
		return ""
	}
	if len(v) > 1 {
		r.add(s.Column, "one value is expected")
	}
	return v[0]
}

// date gives a partial date in the source's format.
func (r *reader) date(s *Source) watchlist.PartialDate {
	v := r.one(s)
	if v == "" {
		return watchlist.PartialDate{}
	}
	d, detail := readDate(v, s.Format)
	switch {
	case detail == dateForm && s.Format == "":
		detail += "; for another order give the column its format in the mapping, such as 02/01/2006"
	case detail == dateForm:
		detail += ", or as the mapping's format"
	}
	if detail != "" {
		r.add(s.Column, detail)
	}
	return d
}

// yes gives a source that says true or false; nothing is false.
func (r *reader) yes(s *Source) bool {
	v := r.one(s)
	yes, ok := sheet.Yes(v)
	if v != "" && !ok {
		r.add(s.Column, "use true or false")
	}
	return yes
}

// instant gives when a full date begins (UTC), as Unix milliseconds.
func (r *reader) instant(s *Source, issued int64) int64 {
	if s.PlusDays != 0 && r.one(&Source{Column: s.Column}) == "" {
		return time.UnixMilli(issued).AddDate(0, 0, s.PlusDays).UnixMilli()
	}
	d := r.date(s)
	if d.IsZero() {
		return 0
	}
	if d.Day == 0 {
		r.add(s.Column, "a full date is needed: YYYY-MM-DD")
		return 0
	}
	return time.Date(d.Year, time.Month(d.Month), d.Day, 0, 0, 0, 0, time.UTC).UnixMilli()
}

// end is instant for the last day of something, which counts whole; so many days from its
// beginning are that and no more.
func (r *reader) end(s *Source, issued int64) int64 {
	at := r.instant(s, issued)
	if at == 0 || s.PlusDays != 0 && r.one(&Source{Column: s.Column}) == "" {
		return at
	}
	return EndOf(time.UnixMilli(at).UTC()).UnixMilli()
}

func (r *reader) countries(s *Source) []watchlist.Country {
	var out []watchlist.Country
	for _, v := range r.list(s) {
		out = append(out, watchlist.Country(strings.ToUpper(v)))
	}
	return out
}

// warnings gives each safety warning of a source once. A mapping's values may translate a cell
// such as "néant" into "", which is none.
func (r *reader) warnings(s *Source) []watchlist.SafetyWarning {
	var out []watchlist.SafetyWarning
	for _, v := range r.list(s) {
		switch w := watchlist.SafetyWarning(strings.ToLower(v)); {
		case w == "" || slices.Contains(out, w):
		case w == watchlist.WarningArmed || w == watchlist.WarningViolent || w == watchlist.WarningEscapeRisk:
			out = append(out, w)
		default:
			r.add(s.Column, "a warning is armed, violent or escape_risk: translate other words by the mapping's values, and part several by split")
		}
	}
	return out
}

// record makes a record from one line of cells.
func (m *Mapping) record(line int, columns map[string]int, cells []string) (*Record, error) {
	r := &reader{line: line, columns: columns, cells: cells}
	rec := &Record{Line: line}
	e := &rec.Entry
	e.Category = watchlist.Category(r.one(&m.Category))
	e.Action = watchlist.Action(r.one(&m.Action))
	e.Status = watchlist.Status(r.one(&m.Status))
	e.Sex = watchlist.Sex(strings.ToUpper(r.one(&m.Sex)))
	e.Nationalities = r.countries(&m.Nationalities)
	e.Facts, e.Assessments = r.one(&m.Facts), r.one(&m.Assessments)
	e.LegalBasis, e.Offence, e.CaseReference = r.one(&m.LegalBasis), r.one(&m.Offence), r.one(&m.CaseReference)
	e.Issued = r.instant(&m.Issued, 0)
	e.ExpiresAt = r.end(&m.ExpiresAt, e.Issued)
	e.ReviewBy = r.instant(&m.ReviewBy, e.Issued)
	e.ReleasableTo = r.countries(&m.ReleasableTo)
	e.Caveats = r.list(&m.Caveats)
	e.Parents = watchlist.Parents{Father: r.one(&m.Parents.Father), Mother: r.one(&m.Parents.Mother)}
	e.Warnings, e.Contact = r.warnings(&m.Warnings), r.one(&m.Contact)
	e.Specimen = r.yes(&m.Specimen)
	rec.Assessment = r.one(&m.Assessment)
	m.identity(r, e)
	for _, name := range r.list(&m.Photos) {
		if detail := CheckPhotoName(name); detail != "" {
			r.add(m.Photos.Column, detail)
			continue
		}
		rec.Photos = append(rec.Photos, name)
	}
	if len(r.found) > 0 {
		return nil, r.found
	}
	rec.finish()
	return rec, nil
}

// identity fills names, births and documents.
func (m *Mapping) identity(r *reader, e *watchlist.Entry) {
	for i := range m.Names {
		n := &m.Names[i]
		base := watchlist.Name{
			Kind: watchlist.NameKind(r.one(&n.Kind)), Script: watchlist.Script(r.one(&n.Script)),
			Surname: r.one(&n.Surname), Given: r.one(&n.Given),
		}
		full := r.list(&n.Full)
		if len(full) == 0 && base.Surname+base.Given != "" {
			e.Names = append(e.Names, base)
		}
		for _, f := range full {
			one := base
			one.Full = f
			e.Names = append(e.Names, one)
		}
	}
	for i := range m.Births {
		b := &m.Births[i]
		if d := r.date(&b.Date); !d.IsZero() {
			e.Births = append(e.Births, watchlist.Birth{From: d, To: r.date(&b.To), Place: r.one(&b.Place)})
		}
	}
	for i := range m.Documents {
		d := &m.Documents[i]
		numbers := r.list(&d.Number)
		if len(numbers) == 0 {
			continue
		}
		doc := watchlist.Document{
			Type: r.one(&d.Type), Issuer: watchlist.Country(strings.ToUpper(r.one(&d.Issuer))),
			Expiry: r.date(&d.Expiry), Status: watchlist.DocumentStatus(r.one(&d.Status)),
		}
		for _, doc.Number = range numbers {
			e.Documents = append(e.Documents, doc)
		}
	}
}

// CheckPhotoName says what is wrong with a photo's file name, "" for nothing: it
// must stay inside the photo folder and be an image by its extension.
func CheckPhotoName(name string) string {
	if !filepath.IsLocal(name) {
		return "a photo is named relative to the photo folder, without .."
	}
	switch strings.ToLower(filepath.Ext(name)) {
	case ".jpg", ".jpeg", ".png", ".webp":
		return ""
	}
	return fmt.Sprintf("a photo is a .jpg, .jpeg, .png or .webp file, not %q", filepath.Ext(name))
}
