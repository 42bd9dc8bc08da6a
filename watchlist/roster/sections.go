package roster

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// lineKind says what a row below the headers is.
type lineKind int

const (
	personLine lineKind = iota
	emptyLine
	// countLine is a total or a page number.
	countLine
	footerLine
	subtitleLine
	// doubtfulLine may be a name or a subtitle.
	doubtfulLine
)

// These patterns match folded texts.
var (
	countText = lazyregexp.New(`^((sous.|sub.?|grand )?tota(l|ux)\b|(page|pagina) ?:? ?\d|nombre\b|number of|a reporter|المجموع)`)
	// legendText matches a note that may be about any row, and closingText the date and signature of a list.
	legendText  = lazyregexp.New(`^(\(?[*†]+[^*]*$|n\.b\b|(nb|ps|note|nota|legende|legend) ?[:0-9])`)
	closingText = lazyregexp.New(`^(arretee? (la|le|a) (presente?|liste|nombre)|fait a|fait le|feito em|done at|etabli|certifi|` +
		`prepared|signed|signature|assinatura|cachet|confidenti|le (chef|commissaire|directeur|commandant|capitaine|juge|greffier))`)
	// titleWord matches what titles have and names rarely do.
	titleWord = lazyregexp.New(`\b(du|des|les|en|non|sans|par|pour|of|the|not|to|for)\b|^[a-e][.)] |:$|^\pL+s$`)
	emptySeat = lazyregexp.New(`^(libre|place libre|vide|vacant|empty|livre|neant|nil|ras)$`)
	// enumerator matches the number of a line or section: "1.", "B)", "II -".
	enumerator = lazyregexp.New(`^(?:\d{1,3}(?:°\)?|\s?[.)-])\s*|(?:[A-E]|[IVX]{1,4})\s?[.)-]?$)`)
)

// listValues returns the different texts of a row without its number, and the column of the first.
func (t *table) listValues(row sheet.Row) (values []string, first int) {
	for i, text := range row.Cells {
		counts := i < len(t.columns) && t.columns[i].Field == Counter
		if text == "" || counts && len(text) < 7 && (text[0] <= '9' || !letters.MatchString(text) || enumerator.MatchString(text)) {
			continue
		}
		if len(values) == 0 {
			first = i
		}
		values = append(values, text)
	}
	if len(values) > 2 && !slices.ContainsFunc(values, func(text string) bool { return text != values[0] }) {
		values = values[:1] // Some programs repeat a cell that is merged across.
	}
	return values, first
}

// classifyLine tells persons from the lines between them.
func (t *table) classifyLine(row sheet.Row) lineKind {
	values, first := t.listValues(row)
	if note := t.notes[row.Line]; note != "" {
		values = []string{note}
	}
	switch {
	case len(row.Cells) == 0 && row.Err != nil, len(row.Pictures) > 0:
		return personLine
	case len(values) == 0:
		return emptyLine
	}
	folded := cell.Fold(values[0])
	if len(values) > 3 && !countText.MatchString(folded) {
		return personLine
	}
	identifies, namesOther := t.findIdentity(row, values[0])
	lone := len(values) == 1
	starred := identifies && folded != "" && folded[0] == '*' && !headingWord.MatchString(joinWords(folded)) && t.opt.Kind == Travellers
	switch {
	case namesOther, starred, t.opt.Kind == Travellers && !lone && first > 0 && t.readCounter(row) != "" && !countText.MatchString(folded):
		return personLine
	case countText.MatchString(folded), lone && emptySeat.MatchString(folded):
		return countLine
	case legendText.MatchString(folded) && (lone || !identifies), closingText.MatchString(folded):
		return footerLine
	case t.opt.Kind == Travellers && !identifies && !footer.MatchString(folded) && t.isNamelessTraveller(row, first):
		return personLine
	case footer.MatchString(folded) && (lone || folded[0] != '*') && (len(values) < 3 || first == 0),
		!t.isPlainName(values[0]) && isHeading(values[0]), lone && !identifies:
		return subtitleLine
	case !t.isPlainName(values[0]) && t.opt.Kind == Entries && first < len(t.columns) && isMainName(t.columns[first].Field) &&
		isHeading(letters.FindString(folded)) && !strings.Contains(folded, ":"):
		return doubtfulLine
	case (lone && t.readCounter(row) == "" || !identifies) && !hasClause(values[0]) && headingWord.MatchString(joinWords(values[0])):
		return doubtfulLine
	case lone && t.opt.Kind == Entries && first < len(t.columns) && isMainName(t.columns[first].Field) && t.readCounter(row) == "" &&
		!birthClause.MatchString(values[0]) && (t.detailed || titleWord.MatchString(folded) ||
		t.columns.has(Counter) || t.columns.has(Surname) && t.columns.has(Given)):
		return doubtfulLine
	}
	return personLine
}

// isNamelessTraveller reports whether a row without a name stands for somebody: it is numbered, or its first value is a person's
// detail or a number, such as a ticket's. A subtitle usually begins in the first column.
func (t *table) isNamelessTraveller(row sheet.Row, first int) bool {
	if first == 0 || first >= len(t.columns) || isHeading(row.Cells[first]) {
		return false
	}
	isNumber := strings.ContainsAny(row.Cells[first], digits) && letters.MatchString(row.Cells[first])
	return t.readCounter(row) != "" || isPersonField(t.columns[first].Field) || isNumber
}

// findIdentity reports whether a row has anything in a column of names or numbers, and whether that is more than its first text.
func (t *table) findIdentity(row sheet.Row, first string) (identifies, more bool) {
	for i := range t.columns {
		text, field := cellAt(row, i), t.columns[i].Field
		isName, isNumber := slices.Contains(nameFields, field), slices.Contains(numberFields, field)
		if text == "" || !isName && !isNumber {
			continue
		}
		identifies = identifies || isName || t.opt.Kind != Entries || strings.ContainsAny(text, digits)
		if text != first && (isNumber && len(text) > 6 && strings.ContainsAny(text, digits) ||
			isName && t.isPlainName(text) ||
			isName && letters.MatchString(text) && !isHeading(text) && !closingText.MatchString(cell.Fold(text))) {
			return true, true
		}
	}
	return identifies, false
}

// section is the subtitles in force above some rows.
type section struct {
	subtitles []string
	// doubtful is the last line that may be a subtitle. It ends none.
	doubtful string
	// headings is built once, for all rows of the section.
	headings []Heading
}

// openSection returns the section below some subtitles. They replace as many of the innermost ones, so "Femmes" replaces "Hommes"
// and leaves "VICTIMES" above it. A subtitle that names a role lasts until another one does.
func (s *section) openSection(subtitles []string) *section {
	hasRole := func(text string) bool {
		words := joinWords(text[:min(len(text), 400)])
		return roleWord.MatchString(words) || stateWord.MatchString(words)
	}
	next, newRole := &section{}, slices.ContainsFunc(subtitles, hasRole)
	for i, text := range s.subtitles {
		if role := hasRole(text); role && !newRole || !role && i < len(s.subtitles)-len(subtitles) {
			next.subtitles = append(next.subtitles, text)
		}
	}
	next.subtitles = append(next.subtitles, limitTexts(subtitles)...)
	return next
}

// marginHeading is a subtitle that stands in the first column, beside the first of its persons.
type marginHeading struct{ outer, inner *section }

// apply returns the section of a row that stands in the section outer.
func (m *marginHeading) apply(t *table, row sheet.Row, outer *section) *section {
	text, field := cellAt(row, 0), t.columns[0].Field
	switch {
	case field != Unused && field != Category && field != Status || t.columns[0].assigned:
	case text == "" && m.outer == outer:
		return m.inner
	case strings.HasSuffix(joinWords(text), "s") && isHeading(text):
		m.outer, m.inner = outer, &section{subtitles: append(slices.Clip(outer.subtitles), text), doubtful: outer.doubtful}
		return m.inner
	}
	m.outer = nil
	return outer
}

// limitTexts joins the texts beyond maxTitles into one, which bounds the headings of a row.
func limitTexts(texts []string) []string {
	if len(texts) <= maxTitles {
		return texts
	}
	return append(texts[:maxTitles:maxTitles], strings.Join(texts[maxTitles:], "\n"))
}

// record is the row of a person, put together from the lines of the sheet.
type record struct {
	sheet.Row
	section  *section
	lastLine int
	// doubtful tells that the row may be a subtitle, and halved that it may be half of a person.
	doubtful, halved bool
}

// collectRecords separates the persons from the subtitles and footers. It returns the lines below the last person too.
func (t *table) collectRecords(list *List) (records []record, below []string) {
	current := &section{}
	records = make([]record, 0, len(t.rows))
	var pending []string
	var margin marginHeading
	for _, row := range t.rows {
		kind := t.classifyLine(row)
		var above *record
		if len(records) > 0 {
			above = &records[len(records)-1]
		}
		// Identifiers say which rows belong together, so their place says nothing.
		isIdentified := t.isPublished && countFilled(row.Cells) > 1 && strings.ContainsAny(t.readID(row.Cells), digits)
		if above != nil && !isIdentified && kind != emptyLine && kind != countLine && kind != footerLine && t.continues(above, row) {
			above.join(row)
			// A lone "Arrested" may be about the person above or about those below.
			if text := joinCells(row); kind == subtitleLine && isHeading(text) && !strings.ContainsAny(text, digits) {
				if _, first := t.listValues(row); isMainName(t.columns[first].Field) || !hasMixedCase(text) {
					pending = append(pending, text)
				}
			}
			continue
		}
		if kind == personLine || kind == doubtfulLine {
			if len(pending) > 0 {
				current, pending = current.openSection(pending), nil
			}
			next := record{Row: row, section: current, lastLine: row.Line, doubtful: kind == doubtfulLine}
			if above != nil && !above.doubtful {
				if !isIdentified {
					t.markHalves(above, &next)
				}
				next.fillDittos(above)
			}
			next.section = margin.apply(t, next.Row, current)
			records = append(records, next)
		} else if kind != emptyLine {
			list.skipLine(Problem{Sheet: t.name, Line: row.Line, Code: "note", Detail: "skipped as a subtitle or footer"}, row.Cells)
		}
		if kind == personLine {
			below = nil
			continue
		}
		switch text := joinCells(row) + t.notes[row.Line]; kind {
		case footerLine:
			t.footers = append(t.footers, text)
		case subtitleLine:
			pending, below = append(pending, text), append(below, text)
		case doubtfulLine:
			current, below = &section{subtitles: current.subtitles, doubtful: text}, append(below, text)
		}
	}
	return records, below
}

// listHeadings returns the headings of a section's rows.
func (t *table) listHeadings(s *section) []Heading {
	if s.headings != nil {
		return s.headings
	}
	add := func(kind string, texts ...string) {
		for _, text := range texts {
			if h := (Heading{kind, text}); text != "" && !slices.Contains(s.headings, h) {
				s.headings = append(s.headings, h)
			}
		}
	}
	add("sheet", t.sheet.Name)
	add("title", t.titleTexts...)
	add("subtitle", s.subtitles...)
	add("subtitle", s.doubtful)
	add("header", t.label)
	add("footer", t.footers...)
	s.headings = slices.Clip(s.headings)
	return s.headings
}

// joinCells returns a row as one line of text.
func joinCells(row sheet.Row) string {
	return tidySpaces(strings.Join(slices.Compact(slices.Clone(row.Cells)), " "))
}

func tidySpaces(text string) string { return strings.Join(strings.Fields(text), " ") }
