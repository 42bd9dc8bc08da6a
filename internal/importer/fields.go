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

// fieldReader reads the fields of one line and collects its problems.
type fieldReader struct {
	line    int
	columns map[string]int
	cells   []string
	found   Problems
}

func (r *fieldReader) addProblem(field, detail string) {
	r.found = append(r.found, Problem{Line: r.line, Field: field, Detail: detail})
}

// readList returns the values of a source; there are none if the cell is empty and the source has no constant.
func (r *fieldReader) readList(s *Source) []string {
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
		r.addProblem(s.Column, sheet.NoValue)
		return nil
	}
	parts := []string{cell}
	if s.Split != "" {
		parts = strings.Split(strings.ReplaceAll(cell, "\n", s.Split), s.Split) // people also put each value on its own line
	}
	var out []string
	for _, v := range parts {
		if v = strings.TrimSpace(v); v == "" {
			continue
		}
		if len(s.Values) > 0 {
			t, ok := s.Values[normalizeTerm(v)]
			if !ok {
				r.addProblem(s.Column, "the cell is not in the mapping's values")
				continue
			}
			v = t
		}
		out = append(out, v)
	}
	return out
}

// readOne returns the single value of a source, or "".
func (r *fieldReader) readOne(s *Source) string {
	v := r.readList(s)
	if len(v) == 0 {
		return ""
	}
	if len(v) > 1 {
		r.addProblem(s.Column, "one value is expected")
	}
	return v[0]
}

// readDate returns a partial date in the source's format.
func (r *fieldReader) readDate(s *Source) watchlist.PartialDate {
	v := r.readOne(s)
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
		r.addProblem(s.Column, detail)
	}
	return d
}

// readBool reads true or false; an empty source is false.
func (r *fieldReader) readBool(s *Source) bool {
	v := r.readOne(s)
	yes, ok := sheet.Yes(v)
	if v != "" && !ok {
		r.addProblem(s.Column, "use true or false")
	}
	return yes
}

// readDayStart returns the start of a full date (UTC), in Unix milliseconds.
func (r *fieldReader) readDayStart(s *Source, issued int64) int64 {
	if s.PlusDays != 0 && r.readOne(&Source{Column: s.Column}) == "" {
		return time.UnixMilli(issued).AddDate(0, 0, s.PlusDays).UnixMilli()
	}
	d := r.readDate(s)
	if d.IsZero() {
		return 0
	}
	if d.Day == 0 {
		r.addProblem(s.Column, "a full date is needed: YYYY-MM-DD")
		return 0
	}
	return time.Date(d.Year, time.Month(d.Month), d.Day, 0, 0, 0, 0, time.UTC).UnixMilli()
}

// readDayEnd is readDayStart for an end date, whose whole day counts. A date given as days after the issue is exact.
func (r *fieldReader) readDayEnd(s *Source, issued int64) int64 {
	at := r.readDayStart(s, issued)
	if at == 0 || s.PlusDays != 0 && r.readOne(&Source{Column: s.Column}) == "" {
		return at
	}
	return EndOf(time.UnixMilli(at).UTC()).UnixMilli()
}

func (r *fieldReader) readCountries(s *Source) []watchlist.Country {
	var out []watchlist.Country
	for _, v := range r.readList(s) {
		out = append(out, watchlist.Country(strings.ToUpper(v)))
	}
	return out
}

// readWarnings returns each safety warning of a source once. A mapping may translate a cell such as "néant" into "",
// which is no warning.
func (r *fieldReader) readWarnings(s *Source) []watchlist.SafetyWarning {
	var out []watchlist.SafetyWarning
	for _, v := range r.readList(s) {
		switch w := watchlist.SafetyWarning(strings.ToLower(v)); {
		case w == "" || slices.Contains(out, w):
		case w == watchlist.WarningArmed || w == watchlist.WarningViolent || w == watchlist.WarningEscapeRisk:
			out = append(out, w)
		default:
			r.addProblem(s.Column,
				"a warning is armed, violent or escape_risk: translate other words by the mapping's values, and part several by split")
		}
	}
	return out
}

// readRecord makes a record from one line of cells.
func (m *Mapping) readRecord(line int, columns map[string]int, cells []string) (*Record, error) {
	r := &fieldReader{line: line, columns: columns, cells: cells}
	rec := &Record{Line: line}
	e := &rec.Entry
	e.Category = watchlist.Category(r.readOne(&m.Category))
	e.Action = watchlist.Action(r.readOne(&m.Action))
	e.Status = watchlist.Status(r.readOne(&m.Status))
	e.Sex = watchlist.Sex(strings.ToUpper(r.readOne(&m.Sex)))
	e.Nationalities = r.readCountries(&m.Nationalities)
	e.Facts, e.Assessments = r.readOne(&m.Facts), r.readOne(&m.Assessments)
	e.LegalBasis, e.Offence, e.CaseReference = r.readOne(&m.LegalBasis), r.readOne(&m.Offence), r.readOne(&m.CaseReference)
	e.Issued = r.readDayStart(&m.Issued, 0)
	e.ExpiresAt = r.readDayEnd(&m.ExpiresAt, e.Issued)
	e.ReviewBy = r.readDayStart(&m.ReviewBy, e.Issued)
	e.ReleasableTo = r.readCountries(&m.ReleasableTo)
	e.Caveats = r.readList(&m.Caveats)
	e.Parents = watchlist.Parents{Father: r.readOne(&m.Parents.Father), Mother: r.readOne(&m.Parents.Mother)}
	e.Warnings, e.Contact = r.readWarnings(&m.Warnings), r.readOne(&m.Contact)
	e.Specimen = r.readBool(&m.Specimen)
	rec.Assessment = r.readOne(&m.Assessment)
	m.readIdentity(r, e)
	for _, name := range r.readList(&m.Photos) {
		if detail := CheckPhotoName(name); detail != "" {
			r.addProblem(m.Photos.Column, detail)
			continue
		}
		rec.Photos = append(rec.Photos, name)
	}
	if len(r.found) > 0 {
		return nil, r.found
	}
	rec.deriveFields()
	return rec, nil
}

// readIdentity fills names, births and documents.
func (m *Mapping) readIdentity(r *fieldReader, e *watchlist.Entry) {
	for i := range m.Names {
		n := &m.Names[i]
		base := watchlist.Name{
			Kind: watchlist.NameKind(r.readOne(&n.Kind)), Script: watchlist.Script(r.readOne(&n.Script)),
			Surname: r.readOne(&n.Surname), Given: r.readOne(&n.Given),
		}
		full := r.readList(&n.Full)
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
		if d := r.readDate(&b.Date); !d.IsZero() {
			e.Births = append(e.Births, watchlist.Birth{From: d, To: r.readDate(&b.To), Place: r.readOne(&b.Place)})
		}
	}
	for i := range m.Documents {
		d := &m.Documents[i]
		numbers := r.readList(&d.Number)
		if len(numbers) == 0 {
			continue
		}
		doc := watchlist.Document{
			Type: r.readOne(&d.Type), Issuer: watchlist.Country(strings.ToUpper(r.readOne(&d.Issuer))),
			Expiry: r.readDate(&d.Expiry), Status: watchlist.DocumentStatus(r.readOne(&d.Status)),
		}
		for _, doc.Number = range numbers {
			e.Documents = append(e.Documents, doc)
		}
	}
}

// CheckPhotoName says what is wrong with a photo's file name, or returns "". The name must stay inside the photo
// folder and have an image's extension.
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
