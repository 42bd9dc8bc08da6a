package roster

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

const (
	// maxPersonLines is how many lines one person may take.
	maxPersonLines = 8
	digits         = "0123456789"
)

var (
	dittoMark = lazyregexp.New(`^(?:[-–( ]*(?:["“”„«»〃″ ]+|''|’’|,,|//|(?i:idem|[ií]dem\.?|ditto|same as above|as above)|id\.|` +
		`same|même)[-–) ]*|- ?(?i:do|ii|d°) ?-|d°)$`)
	errDitto = &cell.Error{Code: "ditto_unresolved", Detail: "a ditto mark has no value above it: write the value"}
)

func isDitto(text string) bool {
	// Most cells fail before the pattern, since no mark has a digit or these letters.
	return len(text) < 16 && !strings.ContainsAny(text, "0123456789cfghjklnpqruwyCFGHJKLNPQRUWY") && dittoMark.MatchString(text)
}

// fillDittos replaces each ditto mark by the value of the person above.
func (r *record) fillDittos(above *record) {
	if above.Err != nil || !slices.ContainsFunc(r.Cells, isDitto) {
		return
	}
	r.Cells = slices.Clone(r.Cells)
	for i, text := range r.Cells {
		if isDitto(text) && cellAt(above.Row, i) != "" {
			r.Cells[i] = above.Cells[i]
		}
	}
}

// readCounter returns the number of a row, or "".
func (t *table) readCounter(row sheet.Row) string {
	for i := range t.columns {
		if text := cellAt(row, i); t.columns[i].Field == Counter && strings.ContainsAny(text, digits) {
			return text
		}
	}
	return ""
}

// continues reports whether a row says more about the person on the line above it.
func (t *table) continues(above *record, row sheet.Row) bool {
	counter, counterAbove := t.readCounter(row), t.readCounter(above.Row)
	if t.opt.Kind == Documents || row.Line != above.lastLine+1 || row.Line-above.Line >= maxPersonLines || above.doubtful ||
		row.Err != nil || above.Err != nil || counter != "" && counter != counterAbove || t.notes[row.Line] != "" {
		return false
	}
	marked, named, identifies, conflicts := false, false, len(row.Pictures) > 0, false
	for i := range t.columns {
		field, text, have := t.columns[i].Field, cellAt(row, i), cellAt(above.Row, i)
		switch {
		case text == "":
		case text == have:
			named, identifies = named || isMainName(field), identifies || isPersonField(field)
		case isMainName(field) && !t.isPlainName(text) && (beginsWithClause(text) || t.opt.Kind == Entries && isOutcome(text)):
			marked = true
		case isMainName(field), field == Counter, field == Sex && have != "",
			field == Birth && have != "" && strings.ContainsAny(text, digits):
			return false
		case slices.Contains(numberFields, field) || field == Photo || field == Birth || field == Alias:
			identifies, conflicts = true, conflicts || have != "" && field != Birth
		case field == CaseReference && have != "":
			conflicts = true
		case t.opt.Kind == Travellers && have != "" && !remarkHeader.MatchString(joinWords(t.columns[i].Header)):
			conflicts = true // Another seat or ticket is another traveller's.
		}
	}
	values, first := t.listValues(row)
	switch {
	case counter != "":
		return true
	case marked:
		return !conflicts || counterAbove != "" || t.sharesBirthAndCase(above.Row, row)
	case len(values) == 0:
		return false
	case len(values) == 1 && !strings.ContainsAny(values[0], digits) && !beginsWithClause(values[0]):
		// A subtitle may stand in any column.
		c, words := &t.columns[first], joinWords(values[0])
		isRemark := remarkHeader.MatchString(joinWords(c.Header)) || isCaseField(c.Field) || c.Field == Alias
		return first > 0 && isRemark && !(headingWord.MatchString(words) && strings.HasSuffix(words, "s"))
	case roleWord.MatchString(joinWords(values[0])) || first == 0:
		return false
	}
	return !named && !conflicts && (!identifies || counterAbove != "" && t.opt.Kind == Entries)
}

// sharesBirthAndCase reports whether a row of a list repeats the birth above it, as a merged cell does, and names no other case.
func (t *table) sharesBirthAndCase(above, row sheet.Row) bool {
	sharesBirth := false
	for i := range t.columns {
		field, text := t.columns[i].Field, cellAt(row, i)
		if field == CaseReference && text != "" && text != cellAt(above, i) {
			return false
		}
		sharesBirth = sharesBirth || field == Birth && strings.ContainsAny(text, digits) && text == cellAt(above, i)
	}
	return sharesBirth && t.opt.Kind == Entries
}

// isOutcome reports whether a text may say what has become of one person, as "Arrêté le 03/11/2026" does.
func isOutcome(text string) bool {
	first, _, _ := strings.Cut(joinWords(text), " ")
	return stateWord.MatchString(first) && !roleWord.MatchString(first) && !strings.HasSuffix(first, "s") &&
		(text != strings.ToUpper(text) || strings.ContainsAny(text, digits)) && !hasCapitalSurname(text)
}

// join adds the cells of a row below to the person's.
func (r *record) join(row sheet.Row) {
	r.Cells = append(slices.Clone(r.Cells), make([]string, max(0, len(row.Cells)-len(r.Cells)))...)
	for i, text := range row.Cells {
		if text != "" && !isDitto(text) && !strings.Contains("\n"+r.Cells[i]+"\n", "\n"+text+"\n") {
			r.Cells[i] = strings.TrimSpace(r.Cells[i] + "\n" + text)
		}
	}
	r.Notes = slices.Concat(r.Notes, row.Notes)
	r.Pictures, r.Struck, r.lastLine = slices.Concat(r.Pictures, row.Pictures), slices.Concat(r.Struck, row.Struck), row.Line
}

// markHalves notes two rows with one number and one birth, or with one word of a name each. They may be one person or two.
func (t *table) markHalves(above, next *record) {
	counter, counterAbove := t.readCounter(next.Row), t.readCounter(above.Row)
	if counterAbove == "" || counter != "" && counter != counterAbove || next.Line != above.lastLine+1 {
		return
	}
	for i := range t.columns {
		field, text, have := t.columns[i].Field, cellAt(next.Row, i), cellAt(above.Row, i)
		if text != "" && (field == Birth && text == have || field == FullName && len(strings.Fields(have)) == 1) {
			above.halved, next.halved = true, true
		}
		// One word in a row without a number may be the trade or the village of the person above.
		next.halved = next.halved || counter == "" && field == FullName && len(strings.Fields(text)) == 1
	}
}
