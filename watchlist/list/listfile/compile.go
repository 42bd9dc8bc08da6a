package listfile

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// This file compiles a mapping to columns of package roster, whose cells are then read like those of any table.

// mappedColumns gives the source of each field.
type mappedColumns map[roster.Field]*Source

// compile returns the columns that an entry has once. Each birth and each document has columns of its own.
func (m *Mapping) compile() mappedColumns {
	columns := mappedColumns{
		roster.Sex: &m.Sex, roster.Nationality: &m.Nationalities, roster.Category: &m.Category, roster.Action: &m.Action,
		roster.Status: &m.Status, roster.Issued: &m.Issued, roster.ReviewBy: &m.ReviewBy, roster.ExpiresAt: &m.ExpiresAt,
		roster.ReleasableTo: &m.ReleasableTo, roster.Caveats: &m.Caveats, roster.Warnings: &m.Warnings, roster.Specimen: &m.Specimen,
	}
	for _, d := range watchlist.Details {
		columns[roster.Field(d.Key)] = d.Field(m).Addr().Interface().(*Source)
	}
	return columns
}

func (d *DocumentMap) compile() mappedColumns {
	return mappedColumns{
		roster.DocumentNumber: &d.Number, roster.DocumentType: &d.Type, roster.DocumentIssuer: &d.Issuer,
		roster.DocumentExpiry: &d.Expiry, roster.DocumentStatus: &d.Status,
	}
}

// mappedRow applies a mapping's options to the cells of one line, and collects its problems.
type mappedRow struct {
	values
	byHeader map[string]string
	today    time.Time
}

// readRow makes a record from one line of cells. positions says where each header stands.
func (m *Mapping) readRow(in sheet.Row, positions map[string]int, today time.Time) (*Record, error) {
	r := &mappedRow{values: values{line: in.Line}, byHeader: map[string]string{}, today: today}
	for header, i := range positions {
		r.byHeader[header] = in.Cells[i]
	}
	row := r.readColumns(m.compile())
	row.Parents = watchlist.Parents{Father: r.readOne(&m.Parents.Father), Mother: r.readOne(&m.Parents.Mother)}
	for _, n := range m.Names {
		row.Names = append(row.Names, r.readNames(&n, row.Names)...)
	}
	for _, b := range m.Births {
		for _, birth := range r.readColumns(mappedColumns{roster.Birth: &b.Date}).Births {
			until := r.toCells(r.readTexts(roster.Birth, &b.To)).ReadDate()
			birth.To, birth.Place = cmp.Or(until, birth.To), cmp.Or(birth.Place, r.readOne(&b.Place))
			row.Births = append(row.Births, birth)
		}
	}
	if len(m.Births) > 0 {
		row.BirthPlace = r.readOne(&m.Births[0].Place)
	}
	for _, d := range m.Documents {
		// Without a number, the document's other cells may say anything.
		if len(r.readColumns(mappedColumns{roster.DocumentNumber: &d.Number}).Documents) > 0 {
			row.Documents = append(row.Documents, r.readColumns(d.compile()).Documents...)
		}
	}
	r.texts, row.Pictures = row.Texts, in.Pictures
	rec := r.readRecord(&row)
	addDangers(&rec.Entry, []string{rec.Entry.Facts, rec.Entry.Assessments}, false)
	rec.Assessment, rec.Photos, rec.Warnings = r.readOne(&m.Assessment), r.translate(&m.Photos, cell.Empty), r.warnings
	if len(r.found) > 0 {
		return nil, explainDates(slices.Compact(r.found))
	}
	for s, date := range map[*Source]*int64{&m.ReviewBy: &rec.Entry.ReviewBy, &m.ExpiresAt: &rec.Entry.ExpiresAt} {
		if r.countsFromIssue(s) {
			*date = time.UnixMilli(rec.Entry.Issued).AddDate(0, 0, s.PlusDays).UnixMilli()
		}
	}
	rec.deriveFields()
	return rec, nil
}

func (r *mappedRow) countsFromIssue(s *Source) bool {
	return s.PlusDays != 0 && cell.Empty(r.byHeader[s.Column])
}

// readColumns has package roster read the line's values of some columns.
func (r *mappedRow) readColumns(columns mappedColumns) roster.Row {
	var fields []roster.Field
	var texts []roster.Text
	for _, f := range slices.Sorted(maps.Keys(columns)) {
		for _, text := range r.readTexts(f, columns[f]) {
			fields, texts = append(fields, f), append(texts, text)
		}
	}
	row := roster.ReadMapped(r.line, fields, texts)
	r.found, r.warnings = append(r.found, fromTable(row.Problems...)...), append(r.warnings, fromTable(row.Warnings...)...)
	return row
}

// readTexts returns a source's values for a field. A constant is reported under the field's name.
func (r *mappedRow) readTexts(f roster.Field, s *Source) (texts []roster.Text) {
	dates := cell.Dates{Order: OrderOf(s.Format), Today: r.today, Future: f != roster.Birth && f != roster.Issued}
	var found []string
	switch f {
	case roster.Nationality, roster.ReleasableTo, roster.Caveats, roster.Warnings, roster.DocumentNumber:
		found = r.translate(s, cell.Empty)
	case roster.Sex, roster.LegalBasis, roster.Offence, roster.CaseReference: // X is a sex, and "inconnu" answers a required text
		found = []string{r.takeOne(s, r.translate(s, sheet.IsNotAvailable))}
	case roster.Birth, roster.DocumentExpiry, roster.Issued, roster.ReviewBy, roster.ExpiresAt:
		if f == roster.Birth || f == roster.DocumentExpiry || !r.countsFromIssue(s) {
			found = []string{applyLayout(r.readOne(s), s.Format, dates)}
		}
	default:
		found = []string{r.readOne(s)}
	}
	for _, value := range found {
		if value != "" {
			texts = append(texts, roster.Text{Value: value, Column: cmp.Or(s.Column, string(f)), Dates: dates, Mapped: true})
		}
	}
	return texts
}

// translate returns the values of a source; there are none if the cell is empty and the source has no constant. isEmpty tells
// the cells that say "nothing", unless the source's values translate them.
func (r *mappedRow) translate(s *Source, isEmpty func(string) bool) []string {
	text := r.byHeader[s.Column]
	isNothing := func(v string) bool {
		_, translated := s.Values[normalizeTerm(v)]
		return v == "" || !translated && isEmpty(v)
	}
	switch {
	case isNothing(text) && s.Value == "":
		return nil
	case isNothing(text):
		return []string{s.Value}
	case sheet.Failed(text):
		r.addProblem(s.Column, &cell.Error{Detail: sheet.NoValue})
		return nil
	}
	parts := []string{text}
	if s.Split != "" {
		parts = strings.Split(strings.ReplaceAll(text, "\n", s.Split), s.Split) // people also put each value on its own line
	}
	var out []string
	for _, v := range parts {
		if v = strings.TrimSpace(v); isNothing(v) {
			continue
		}
		if len(s.Values) > 0 {
			t, ok := s.Values[normalizeTerm(v)]
			if !ok {
				r.addProblem(s.Column, &cell.Error{Detail: "the cell is not in the mapping's values"})
				continue
			}
			v = t
		}
		out = append(out, v)
	}
	return out
}

// readOne returns the single value of a source, or "".
func (r *mappedRow) readOne(s *Source) string { return r.takeOne(s, r.translate(s, cell.Empty)) }

func (r *mappedRow) takeOne(s *Source, found []string) string {
	if len(slices.Compact(found)) > 1 {
		r.addProblem(s.Column, &cell.Error{Detail: "one value is expected"})
	}
	return cmp.Or(found...)
}

// readNamePart reads a surname or given names, and warns when the cell says that they are unknown.
func (r *mappedRow) readNamePart(s *Source) string {
	part := strings.Join(r.translate(s, cell.EmptyName), " ")
	if part == "" && len(cell.Words(r.byHeader[s.Column])) > 0 {
		r.warnings = append(r.warnings, Problem{r.line, s.Column, cell.DoubtNamePart.Code, cell.DoubtNamePart.Detail})
	}
	return part
}

// readNames returns the names of one entry of the mapping; before are those of the entries above it.
func (r *mappedRow) readNames(n *NameMap, before []watchlist.Name) (names []watchlist.Name) {
	kind, script := watchlist.NameKind(r.readOne(&n.Kind)), watchlist.Script(r.readOne(&n.Script))
	surname, given := r.readNamePart(&n.Surname), r.readNamePart(&n.Given)
	isAlias := kind == watchlist.NameAlias || kind == watchlist.NameWeak || kind == "" && len(before) > 0
	for _, full := range r.translate(&n.Full, cell.Empty) {
		found := cell.FullNames(full)
		if isAlias {
			found = cell.Aliases(full)
		}
		if len(found) == 1 && surname+given != "" {
			found[0].Surname, found[0].Given = surname, given
		}
		names = cell.AppendNames(names, found...)
	}
	if len(names) == 0 {
		names = cell.Names(surname, given)
	}
	for i := range names {
		if names[i].Script = script; i == 0 || kind == watchlist.NameWeak {
			names[i].Kind = kind // deriveFields fills it if the mapping says none
		}
	}
	return names
}
