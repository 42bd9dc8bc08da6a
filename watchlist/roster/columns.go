package roster

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
	"vigie/watchlist/sheet"
)

// Column says how one column was read.
type Column struct {
	Sheet string
	// Index counts from 1. Header is "" for a column that has values but no header.
	Index  int
	Header string
	Field  Field
	// Order is the order of day and month, where it matters. OrderBy says what settled it: "option", "values", "header",
	// "other_columns" or "language". It is "open" when nothing did.
	Order   cell.Order
	OrderBy string

	meaning meaning
	// key is the headerKey of Header, and group is the header above it that spans several columns.
	key, group string
	// source is the column's number in the sheet. While a block is read, Index counts within the block.
	source int
	// assigned tells that Options.Columns names the column.
	assigned bool
	part     birthPart
	// namePart is the number in a header such as "Name 2", or 0.
	namePart int
	// continuesName tells that the column holds a further word of the whole name. isProse tells that it may hold labelled values.
	continuesName, isProse bool
	// owner is the index in the table's columns of the numbers that a document's attribute belongs to, or -1 for all numbers.
	owner int
}

// Name returns the header, or "column N" for a column without one.
func (c *Column) Name() string {
	if c.Header == "" {
		return "column " + strconv.Itoa(cmp.Or(c.source, c.Index))
	}
	return strings.Join(strings.Fields(c.Header), " ")
}

// IsLeftOut reports whether Options.Columns has said that the column is not to be used.
func (c *Column) IsLeftOut() bool { return c.Field == Unused && c.assigned }

// columns are those of one table, from left to right.
type columns []Column

// newColumns reads a row as headers. The options' own assignments come first.
func newColumns(headers []string, opt *Options) columns {
	all := make(columns, len(headers))
	for i, header := range headers {
		m := readRoleHeader(header, opt.Kind)
		for name, field := range opt.Columns {
			if header != "" && cell.Fold(name) == cell.Fold(header) || name == strconv.Itoa(i+1) {
				m.field, m.document, m.order = field, "", cell.UnknownOrder
			}
		}
		all[i] = Column{Index: i + 1, Header: header, Field: m.field, meaning: m, owner: -1, source: i + 1, key: headerKey(header)}
		all[i].assigned = opt.assigns(&all[i])
	}
	// "Nombre" is a name in Spanish and a count in French.
	isSpanish := slices.ContainsFunc(all, func(c Column) bool {
		return c.key != "nombre" && c.Field != Unused && c.meaning.language&(spanish|french) == spanish
	})
	for i := range all {
		if c := &all[i]; !c.assigned && (c.key == "nombre" && !isSpanish ||
			c.Field == Given && countHeader.MatchString(joinWords(c.Header))) {
			c.Field = Unused
		}
	}
	return all
}

func (all columns) has(fields ...Field) bool {
	return slices.ContainsFunc(all, func(c Column) bool { return slices.Contains(fields, c.Field) })
}

// score counts the fields that the headers name. It is 0 unless one of them identifies a person or a document.
func (all columns) score() int {
	if !all.has(FullName, Surname, Given) && !all.has(numberFields...) {
		return 0
	}
	fields := map[Field]bool{}
	for _, c := range all {
		if fields[c.Field] = true; ageHeader.MatchString(c.key) {
			fields[Birth] = true
		}
	}
	delete(fields, Unused)
	return len(fields)
}

// findLanguage returns the language that most headers are in, or "" when two have as many.
func (all columns) findLanguage() string {
	var votes [len(languages)]int
	for _, c := range all {
		for i := range votes {
			votes[i] += int(c.meaning.language >> i & 1)
		}
	}
	best := slices.Index(votes[:], slices.Max(votes[:]))
	if slices.Contains(votes[best+1:], votes[best]) {
		return ""
	}
	return languages[best]
}

// refine settles what a header alone leaves open, by the other headers and by the values.
func (all columns) refine(rows []sheet.Row, opt *Options) {
	if opt.Kind != Documents {
		all.findBirthParts(rows, opt)
	}
	hasSurname, hasGiven := all.has(Surname), all.has(Given)
	for i := range all {
		c := &all[i]
		key := c.key
		if role, rest := cutRole(c.Header); role != "" && (c.Field == Surname || c.Field == Given) {
			key = headerKey(rest)
		}
		if c.assigned || c.Field == RecordType || c.Field == NameType {
			continue
		}
		switch {
		case (c.Field == Unused || c.Field == Counter || key == "no" || key == "no serial") &&
			countsRows(rows, i, c.Field == Counter || key == "no"):
			c.Field = Counter
		case c.Field == Counter:
			c.Field = Unused
		case key == "name" && all.hasOther(i, Given) && !hasSurname:
			c.Field = Surname
		case (key == "name" || key == "nome" || key == "nombre" && c.Field == Given || key == "الاسم") && !hasSurname,
			key == "nom" && !hasGiven:
			c.Field = FullName
		case c.Field == Parents && !all.has(FullName, Surname, Given) && key == "filiacion":
			c.Field = FullName
		case splitHeader(c.Header) == "alias name" && (all.hasOther(i, FullName) || hasSurname && hasGiven):
			c.Field = Alias
		case key == "titre" && opt.Kind == Entries && all.has(Passport) && !holdsMostly(rows, i, valueDigits.MatchString):
			c.Field = Unused // This is a rank.
		case key == "name other" && hasSurname && !hasGiven:
			c.Field = Given
		case key == "name other" && hasSurname && !all.has(Middle) && all.hasOther(i, Alias):
			c.Field = Middle
		case (c.Field == Unused || slices.Contains(numberFields, c.Field)) && holdsDocumentTypes(rows, i):
			c.Field, c.meaning.document = DocumentType, ""
		case key == "type" && opt.Kind == Entries && holdsMostly(rows, i, isHeading):
			c.Field = Unused
		case c.Field == DocumentType && opt.Kind == Documents && !all.has(numberFields...):
			c.Field = DocumentNumber
		}
	}
	for i := range all {
		if c := &all[i]; c.Field == Unused && !c.assigned && headerKey(c.Header) == "no" && i > 0 && all[i-1].Field == DocumentType {
			c.Field = DocumentNumber
		}
	}
	for i := range all {
		if c := &all[i]; slices.Contains(attributeFields, c.Field) {
			all.findOwner(c)
			// "Valid until" behind the columns of the case may as well be the end of the listing.
			if c.Field == DocumentExpiry && !c.assigned && opt.Kind == Entries && c.owner < i && !namesDocument(c.Header) &&
				all[c.owner:i].has(Offence, Action, LegalBasis, CaseReference, Category, Status) {
				c.Field = Unused
			}
		}
	}
}

// namesDocument reports whether a header has a word for a document, or for one of its types.
func namesDocument(header string) bool {
	return cell.FindDocumentType(header) != "" ||
		slices.ContainsFunc(headerKeyWords(header), func(word string) bool { return loadVocabulary().documents[word] != 0 })
}

func (all columns) hasOther(index int, field Field) bool {
	return all[:index].has(field) || all[index+1:].has(field)
}

// findOwner finds the numbers that an attribute describes: those of the type that its header names, else those without a
// type, else the nearest on its left. A visa beside the travel document is not meant. Without numbers it is not used.
func (all columns) findOwner(c *Column) {
	wanted := []Field{Field(c.meaning.document), DocumentNumber}
	for _, field := range wanted {
		for i := range all {
			if all[i].Field == field && (c.owner < 0 || i < c.Index) {
				c.owner = i
			}
		}
		if c.owner >= 0 {
			return
		}
	}
	for i := range all {
		if slices.Contains(numberFields, all[i].Field) && (c.owner < 0 || i < c.Index && all[i].Field != Visa) {
			c.owner = i
		}
	}
	if c.owner < 0 || c.meaning.document != "" {
		c.Field = Unused
	}
}

func cellAt(row sheet.Row, index int) string {
	if index < len(row.Cells) {
		return row.Cells[index]
	}
	return ""
}

// countsRows reports whether most values of a column are one more than the one above, starting low. A column that
// is headed as a counter may also repeat a number, begin again and leave rows out.
func countsRows(rows []sheet.Row, index int, headed bool) bool {
	numbers, steps, last := 0, 0, 0
	for _, row := range rows[:min(len(rows), 200)] {
		text := strings.TrimRight(docnum.Digits(cellAt(row, index)), ".)-")
		if n, err := strconv.Atoi(text); err == nil && len(text) < 6 {
			if numbers++; n == last+1 || headed && (n == last || n == 1 || last == 0 && n < 1000) {
				steps++
			}
			last = n
		}
	}
	return steps*2 > numbers && (headed && numbers > 1 || numbers*2 >= min(len(rows), 200)-4)
}

// holdsDocumentTypes reports whether most values of a column are types of document, such as "Passeport" or "CNI".
func holdsDocumentTypes(rows []sheet.Row, index int) bool {
	return holdsMostly(rows, index, func(text string) bool {
		kind, _ := cell.DocumentTypes.Read(text)
		return kind != "" && kind != "other" && len(text) > 1
	})
}

// holdsMostly reports whether most of the first values of a column pass a test.
func holdsMostly(rows []sheet.Row, index int, test func(string) bool) bool {
	filled, passed := 0, 0
	for _, row := range rows[:min(len(rows), 200)] {
		if text := cellAt(row, index); !cell.Empty(text) {
			if filled++; test(text) {
				passed++
			}
		}
	}
	return passed*2 > filled
}

// settleOrders decides for each column of dates whether the day or the month comes first.
func (all columns) settleOrders(rows []sheet.Row, language string, opt *Options) error {
	candidates := map[*Column][]cell.Order{}
	var shown []cell.Order
	for i := range all {
		if !slices.Contains(dateFields, all[i].Field) && all[i].Field != FullName {
			continue
		}
		if err := sheet.CheckCancelled(opt.Done); err != nil {
			return err
		}
		var evidence cell.OrderEvidence
		for _, row := range rows {
			text := cellAt(row, i)
			if all[i].Field == FullName || all[i].Field == Birth && strings.ContainsAny(text, "(),") {
				text = cmp.Or(strings.Join(numericDate.FindAllString(text, watchlist.MaxBirths), ";"), text)
			}
			if strings.ContainsFunc(text, unicode.IsDigit) {
				evidence.Add(text, opt.Today)
			}
		}
		if evidence.Matters() {
			candidates[&all[i]] = evidence.Candidates()
			if found := candidates[&all[i]]; len(found) == 1 && !slices.Contains(shown, found[0]) {
				shown = append(shown, found[0])
			}
		}
	}
	for c, possible := range candidates {
		switch {
		case opt.Order != cell.UnknownOrder && len(possible) == 1 && possible[0] != opt.Order:
			return Problem{Column: c.Name(), Code: "date_order_contradicted", Detail: "its dates are written " + string(possible[0]) +
				", against the order that was given: leave the order out, or correct the column"}
		case opt.Order != cell.UnknownOrder:
			c.Order, c.OrderBy = opt.Order, "option"
		case len(possible) == 1:
			c.Order, c.OrderBy = possible[0], "values"
		case slices.Contains(possible, c.meaning.order):
			c.Order, c.OrderBy = c.meaning.order, "header"
		case len(shown) == 1 && slices.Contains(possible, shown[0]):
			c.Order, c.OrderBy = shown[0], "other_columns"
		case language != "" && language != "en" && slices.Contains(possible, cell.DayFirst):
			c.Order, c.OrderBy = cell.DayFirst, "language"
		default: // English is written day first in Banjul and month first by American software
			c.OrderBy = "open"
		}
	}
	return nil
}

// findSwappedDates notices a workbook that was typed day first into a spreadsheet that expects the month first, or the
// reverse. It made dates of what it could, with day and month swapped, and kept the rest as text.
func findSwappedDates(rows []sheet.Row, c *Column) *Problem {
	dates, texts, first := 0, 0, 0
	for _, row := range rows {
		text := cellAt(row, c.Index-1)
		var a, b, year int
		if t, err := time.Parse(time.DateOnly, text); err == nil && t.Day() > 12 {
			return nil
		} else if err == nil && t.Day() != int(t.Month()) {
			if dates++; first == 0 {
				first = row.Line
			}
		} else if n, _ := fmt.Sscanf(text, "%d/%d/%d", &a, &b, &year); n == 3 && a*b > 0 {
			if max(a, b) <= 12 {
				return nil
			}
			texts++
		}
	}
	if dates < 2 || texts < 2 {
		return nil
	}
	return &Problem{
		Sheet: c.Sheet, Line: first, Column: c.Name(), Code: "dates_swapped",
		Detail: "only the dates up to the 12th are stored as dates, the others as text: the spreadsheet may have swapped day and month; " +
			"check them against the source",
	}
}

// holdsSingleWords reports whether most values of a column are one word.
func holdsSingleWords(rows []sheet.Row, index int) bool {
	single := 0
	for _, row := range rows {
		if text := cellAt(row, index); len(strings.Fields(text)) == 1 && !strings.ContainsAny(text, "/,<") {
			single++
		}
	}
	return single*2 > len(rows)
}
