package listfile

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// fieldReader reads the fields of one line and collects its problems.
type fieldReader struct {
	line     int
	columns  map[string]int
	cells    []string
	today    time.Time
	found    Problems
	warnings Problems
}

func (r *fieldReader) addProblem(field, detail string) {
	r.found = append(r.found, Problem{Line: r.line, Field: field, Detail: detail})
}

// addError records the error of a source's cell, if there is one.
func (r *fieldReader) addError(s *Source, err *cell.Error) {
	if err != nil {
		r.found = append(r.found, Problem{Line: r.line, Field: s.Column, Code: err.Code, Detail: err.Detail})
	}
}

func (r *fieldReader) addWarning(s *Source, doubt *cell.Error) {
	if doubt != nil {
		r.warnings = append(r.warnings, Problem{Line: r.line, Field: s.Column, Code: doubt.Code, Detail: doubt.Detail})
	}
}

// readList returns the values of a source; there are none if the cell is empty and the source has no constant.
func (r *fieldReader) readList(s *Source) []string {
	return r.readListBy(s, cell.Empty)
}

// readListBy is readList with its own test for cells that say "nothing". The source's values go before that test.
func (r *fieldReader) readListBy(s *Source, isEmpty func(string) bool) []string {
	text := ""
	if i, ok := r.columns[s.Column]; ok && s.Column != "" {
		text = r.cells[i]
	}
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
		r.addProblem(s.Column, sheet.NoValue)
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
func (r *fieldReader) readOne(s *Source) string { return r.takeOne(s, r.readList(s)) }

func (r *fieldReader) takeOne(s *Source, v []string) string {
	if len(v) == 0 {
		return ""
	}
	if len(v) > 1 {
		r.addProblem(s.Column, "one value is expected")
	}
	return v[0]
}

// readRequired is readOne for a text that an entry must have. There, "inconnu" is an answer.
func (r *fieldReader) readRequired(s *Source) string {
	return r.takeOne(s, r.readListBy(s, sheet.IsNotAvailable))
}

// readDate returns a partial date in the source's format, or in any form that leaves no doubt.
func (r *fieldReader) readDate(s *Source, future bool) watchlist.PartialDate {
	dates := cell.Dates{Order: OrderOf(s.Format), Today: r.today, Future: future}
	d, err := dates.Read(applyLayout(r.readOne(s), s.Format, dates))
	r.addError(s, explainDate(err))
	return d
}

// readMapped returns the term that a source names. An unknown one is passed on, for the entry's rules to refuse.
func readMapped[T ~string](r *fieldReader, s *Source, terms cell.Terms[T]) T {
	text := r.readOne(s)
	if term, err := terms.Read(text); err == nil {
		return term
	}
	return T(text)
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
	d := r.readDate(s, issued != 0)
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
		countries, err := cell.Countries(v)
		r.addError(s, err)
		out = append(out, countries...)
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
func (m *Mapping) readRecord(in row, columns map[string]int, today time.Time) (*Record, error) {
	r := &fieldReader{line: in.line, columns: columns, cells: in.cells, today: today}
	rec := &Record{Line: in.line, Pictures: in.pictures}
	e := &rec.Entry
	e.Category = readMapped(r, &m.Category, cell.Categories)
	e.Action = readMapped(r, &m.Action, cell.Actions)
	e.Status = readMapped(r, &m.Status, cell.Statuses)
	for _, text := range r.readListBy(&m.Sex, sheet.IsNotAvailable) { // X is a sex, and no placeholder
		var err *cell.Error
		e.Sex, err = cell.Sexes.Read(text)
		r.addError(&m.Sex, err)
	}
	e.Nationalities = r.readCountries(&m.Nationalities)
	e.Facts, e.Assessments = r.readOne(&m.Facts), r.readOne(&m.Assessments)
	e.LegalBasis, e.Offence, e.CaseReference = r.readRequired(&m.LegalBasis), r.readRequired(&m.Offence), r.readRequired(&m.CaseReference)
	e.Issued = r.readDayStart(&m.Issued, 0)
	e.ExpiresAt = r.readDayEnd(&m.ExpiresAt, e.Issued)
	e.ReviewBy = r.readDayStart(&m.ReviewBy, e.Issued)
	e.ReleasableTo = r.readCountries(&m.ReleasableTo)
	e.Caveats = r.readList(&m.Caveats)
	e.Parents = watchlist.Parents{Father: r.readOne(&m.Parents.Father), Mother: r.readOne(&m.Parents.Mother)}
	e.Warnings, e.Contact = r.readWarnings(&m.Warnings), r.readOne(&m.Contact)
	e.Specimen = r.readBool(&m.Specimen)
	rec.Assessment = r.readOne(&m.Assessment)
	for i := range m.Names {
		e.Names = append(e.Names, r.readNames(&m.Names[i], e.Names)...)
	}
	for i := range m.Births {
		e.Births = append(e.Births, r.readBirths(&m.Births[i])...)
	}
	if len(m.Births) > 0 {
		rec.keepBirthPlace(r.readOne(&m.Births[0].Place))
	}
	for i := range m.Documents {
		e.Documents = append(e.Documents, r.readDocuments(&m.Documents[i])...)
	}
	rec.Photos, rec.Warnings = r.readList(&m.Photos), r.warnings
	if len(r.found) > 0 {
		return nil, r.found
	}
	rec.deriveFields()
	return rec, nil
}

// readNamePart reads a surname or given names, and warns when the cell says that they are unknown.
func (r *fieldReader) readNamePart(s *Source) string {
	part := strings.Join(r.readListBy(s, cell.EmptyName), " ")
	if i, ok := r.columns[s.Column]; ok && part == "" && len(cell.Words(r.cells[i])) > 0 {
		r.addWarning(s, cell.DoubtNamePart)
	}
	return part
}

// readNames returns the names of one entry of the mapping; before are those of the entries above it.
func (r *fieldReader) readNames(n *NameMap, before []watchlist.Name) (names []watchlist.Name) {
	kind, script := watchlist.NameKind(r.readOne(&n.Kind)), watchlist.Script(r.readOne(&n.Script))
	surname, given := r.readNamePart(&n.Surname), r.readNamePart(&n.Given)
	isAlias := kind == watchlist.NameAlias || kind == watchlist.NameWeak || kind == "" && len(before) > 0
	for _, full := range r.readList(&n.Full) {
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

func (r *fieldReader) readBirths(b *BirthMap) []watchlist.Birth {
	dates := cell.Dates{Order: OrderOf(b.Date.Format), Today: r.today}
	births, doubt, err := dates.ReadBirths(applyLayout(r.readOne(&b.Date), b.Date.Format, dates))
	r.addError(&b.Date, explainDate(err))
	r.addWarning(&b.Date, doubt)
	for i := range births {
		births[i].To, births[i].Place = cmp.Or(r.readDate(&b.To, false), births[i].To), cmp.Or(births[i].Place, r.readOne(&b.Place))
	}
	return births
}

func (r *fieldReader) readDocuments(d *DocumentMap) (documents []watchlist.Document) {
	for _, text := range r.readList(&d.Number) {
		found, err := cell.Documents(text)
		r.addError(&d.Number, err)
		documents = append(documents, found...)
	}
	if len(documents) == 0 {
		return nil
	}
	kind, status := readMapped(r, &d.Type, cell.DocumentTypes), readMapped(r, &d.Status, cell.DocumentStatuses)
	expiry := r.readDate(&d.Expiry, true)
	issuer, err := cell.Country(r.readOne(&d.Issuer))
	r.addError(&d.Issuer, err)
	for i := range documents {
		doc := &documents[i]
		doc.Type, doc.Issuer, doc.Expiry, doc.Status = cmp.Or(doc.Type, kind), cmp.Or(doc.Issuer, issuer), expiry, status
	}
	return documents
}
