package manifest

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/mrz"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// maxNames is the most names that are searched for one person.
const maxNames = 10

// columnFields gives the field that a warning about a column's cell names. It is only read.
var columnFields = map[roster.Field]string{
	roster.FullName: FieldName, roster.Surname: FieldName, roster.Given: FieldName, roster.Middle: FieldName,
	roster.OtherSurname: FieldName, roster.Alias: FieldName,
	roster.Birth: FieldBirth, roster.BirthPlace: FieldBirthPlace, roster.Sex: FieldSex, roster.Nationality: FieldNationality,
	roster.DocumentNumber: FieldDocument, roster.Passport: FieldDocument, roster.IdentityCard: FieldDocument,
	roster.Residence: FieldDocument, roster.Visa: FieldDocument, roster.Licence: FieldDocument,
	roster.DocumentType: FieldDocumentType, roster.DocumentIssuer: FieldIssuer, roster.DocumentExpiry: FieldExpiry,
}

// readTable reads a table with package roster, and words its problems for an officer.
func readTable(file []byte, opt Options) (*Manifest, error) {
	book, list, isTyped, err := loadTable(file, opt)
	if err != nil {
		return nil, convertTableError(err)
	}
	m := &Manifest{Format: FormatTable}
	unread := surveyUnread(list.Rows, opt.Today)
	fields := mapFields(list.Columns)
	for _, c := range list.Columns {
		field := columnFields[c.Field]
		if c.Field == roster.Unused && unread.get(c.Sheet, c.Name()).kind == cell.DocumentNumbers {
			field = FieldDocument
		}
		if !isTyped {
			m.Columns = append(m.Columns, Column{Header: c.Name(), Field: field})
		}
	}
	halfNames := map[string]bool{} // halfNames is indexed by sheet.
	for _, p := range list.Warnings {
		halfNames[p.Sheet] = halfNames[p.Sheet] || p.Code == "names_single_word"
	}
	usesCapitals := slices.ContainsFunc(list.Rows, func(row roster.Row) bool { return slices.ContainsFunc(nameCells(&row), isCapitalised) })
	for i := range list.Rows {
		if err := sheet.CheckCancelled(opt.Done); err != nil {
			return nil, err
		}
		p := convertRow(&list.Rows[i], fields, opt.Today.Year())
		unread.addDocuments(&p, &list.Rows[i])
		unread.warn(&p, &list.Rows[i])
		p.warnOfReplacement(&list.Rows[i], unread)
		lacksSurname := len(list.Rows[i].Texts(roster.Surname))+len(list.Rows[i].Texts(roster.FullName)) == 0
		if !p.PartlyRead() && len(p.Names) > 0 && (lacksSurname || halfNames[p.Sheet] && len(list.Rows) > 1 &&
			(isHalfName(p.Names[0]) || len(list.Rows[i].Texts(roster.FullName)) == 0)) {
			p.warn(warnHalfName(p.Line))
		}
		if !p.PartlyRead() && p.hasPlaceholderName(&list.Rows[i], usesCapitals) {
			p.warn(warnHalfName(p.Line))
		}
		p.addUntitledNames()
		p.warnOfMissingName()
		m.Persons = append(m.Persons, p)
	}
	m.Persons = append(m.Persons, listReplacementNotes(book, list.Skipped)...)
	skipped := m.addNotedPersons(list, opt)
	if len(m.Persons) > MaxPersons {
		return nil, convertTableError(sheet.TooLargeError{Detail: "those in its titles and notes count too"})
	}
	if len(skipped) > 0 {
		m.Warnings = append(m.Warnings, warnLinesSkipped(listLines(skipped)))
	}
	for _, p := range list.Warnings {
		if w, ok := convertTableWarning(p); ok {
			m.Warnings = appendWarning(m.Warnings, w)
		}
	}
	return m, nil
}

// mapFields returns the field of each column, by sheet and name.
func mapFields(columns []roster.Column) map[[2]string]string {
	fields := map[[2]string]string{}
	for _, c := range columns {
		fields[[2]string{c.Sheet, c.Name()}] = columnFields[c.Field]
	}
	return fields
}

func (opt Options) makeTableOptions() roster.Options {
	order := map[string]cell.Order{"dmy": cell.DayFirst, "mdy": cell.MonthFirst}[opt.DateOrder]
	return roster.Options{Kind: roster.Travellers, Today: opt.Today, MaxRows: MaxPersons, Order: order, Done: opt.Done}
}

// loadTable reads a file by its headers or, if it is a text without any, as one traveller a line.
func loadTable(file []byte, opt Options) (book *sheet.Book, list *roster.List, isTyped bool, err error) {
	options := opt.makeTableOptions()
	book, err = roster.Load(file, options)
	if err != nil {
		return nil, nil, false, err
	}
	if err := checkLongCells(book); err != nil {
		return nil, nil, false, err
	}
	list, err = roster.ReadBook(book, options)
	if book.Format != "csv" || list == nil || !lacksHeaders(list) {
		return book, list, false, err
	}
	typed, titles := tabulateTyped(file, opt.Today)
	if typed == nil {
		return book, list, false, err
	}
	list, err = roster.ReadBook(typed, options)
	if err != nil {
		return nil, nil, false, err
	}
	list.Skipped = append(titles, list.Skipped...)
	for i := range list.Rows { // A name alone is an ordinary line here.
		list.Rows[i].Problems = slices.DeleteFunc(list.Rows[i].Problems, func(p roster.Problem) bool { return p.Code == "name_alone" })
	}
	return typed, list, true, nil
}

// A manifest may have maxLongBytes in cells of more than longCell bytes, which is room for any carrier's notes.
const longCell, maxLongBytes = 1000, 128 << 10

// checkLongCells refuses a table whose long texts would keep a node from its searches.
func checkLongCells(book *sheet.Book) error {
	total := 0
	for _, s := range book.Sheets {
		for _, row := range s.Rows {
			for _, text := range slices.Concat(row.Cells, row.Notes) {
				if len(text) > longCell {
					total += len(text)
				}
			}
		}
	}
	if total > maxLongBytes {
		return sheet.TooLargeError{Detail: "the cells of over 1,000 bytes hold more than 128 KiB together: delete the long texts"}
	}
	return nil
}

func convertRow(row *roster.Row, fields map[[2]string]string, year int) Person {
	p := Person{Sheet: row.Sheet, Line: row.Line, Sex: row.Sex}
	cells := nameCells(row)
	hasZone := slices.ContainsFunc(cells, mrz.InName)
	if hasZone {
		row.Names = nil
	}
	for _, doubt := range row.Doubts {
		if doubt.Code == "two_persons" && !hasZone {
			// The details of one person could rule the other one out.
			p.Sex, row.Births, row.Nationalities = "", nil, nil
			p.warn(warnSeveralPersons(row.Line))
		} else if doubt.Code == "struck_through" {
			p.warn(warnStruck(row.Line))
		}
	}
	for _, problem := range row.Problems {
		switch field := fields[[2]string{problem.Sheet, problem.Column}]; {
		case problem.Code == "row_unidentified": // warnOfMissingName says so.
		case hasZone && (problem.Code == "name_digits" || problem.Code == "name_alone"):
		case problem.Code == "name_encoding":
			p.warn(warnGarbledName(row.Line))
		case problem.Code == "date_ambiguous":
			p.warn(warnDateOrder(field, row.Line))
		case field == "":
			p.warn(warnDoubtfulRow(row.Line))
		default:
			p.warn(warnUnreadable(field, row.Line))
		}
	}
	for _, doubt := range row.Warnings {
		if doubt.Code == cell.DoubtBirthHour.Code && len(row.Births) == 2 {
			row.Births = []watchlist.Birth{{From: row.Births[0].From, To: row.Births[1].From, Place: row.Births[0].Place}}
			p.warn(warnBirthHour(row.Line))
		} else if field := fields[[2]string{doubt.Sheet, doubt.Column}]; field != "" {
			p.warn(warnDoubtful(field, row.Line))
		}
	}
	for _, name := range row.Names[:min(len(row.Names), maxNames)] {
		p.addName(name, row.Line)
	}
	if !hasZone {
		p.addRemarks(row, fields)
	}
	if len(row.Names) > maxNames {
		p.warn(warnDoubtful(FieldName, row.Line))
	}
	// A search takes one date of birth and one nationality. Picking one of several could rule a listed person out.
	switch {
	case len(row.Births) == 1:
		p.Birth.From, p.Birth.To = row.Births[0].From, row.Births[0].To
		p.setBirthPlace(row.Births[0].Place, row.Line)
	case len(row.Births) > 1:
		p.warn(warnUnreadable(FieldBirth, row.Line))
	}
	if len(row.Nationalities) == 1 {
		p.Nationality = row.Nationalities[0]
	}
	for _, d := range row.Documents {
		d.Status = ""
		p.addDocument(d, row.Line)
	}
	if hasZone {
		p.addZone(cells, year)
	}
	return p
}

// placeholderName matches the folded words that a booking has in place of a name. The list is model-written.
var placeholderName = lazyregexp.New(`^(?:(?:tb[acdn]|[fl]nu|no|sans|sem|name|nome?|pax|passager|passenger|bebe|enfant|infant|child|` +
	`illisible|a confirmer|mrs?|mme|\d+)(?: |$))+$`)

// hasPlaceholderName reports whether a row's name seems to be none. Without a birth or a document, that goes for any single word
// given as a whole name, and for small letters in a file whose other names have capitals.
func (p *Person) hasPlaceholderName(row *roster.Row, usesCapitals bool) bool {
	if len(p.Names) == 0 {
		return false
	}
	name := p.Names[0].Full
	isSmall := usesCapitals && name == strings.ToLower(name) && name != strings.ToUpper(name)
	isBare := len(p.Names) == 1 && p.Birth.From.IsZero() && len(p.Documents) == 0 && len(row.Texts(roster.FullName)) > 0
	words := cell.Words(name)
	return placeholderName.MatchString(strings.Join(words, " ")) || isBare && (isSmall || len(words) == 1)
}

// companion matches a remark that names somebody who travels along.
var companion = lazyregexp.New(`^(?i:\+|et|avec|and|with) ?(?:[\p{Ll}\d]+ )*(\p{Lu}\pL+(?: \p{Lu}\pL+)+)$`)

// addRemarks searches what the table reader took out of a name: a companion, or a word that may be a name too, such as MENOR.
func (p *Person) addRemarks(row *roster.Row, fields map[[2]string]string) {
	for _, remark := range row.Remarks {
		if fields[[2]string{row.Sheet, remark.Column}] != FieldName || len(p.Names) == 0 || len(p.Names) == maxNames {
			continue
		}
		words := nameWord.FindAllString(remark.Value, 4)
		if m := companion.FindStringSubmatch(remark.Value); m != nil {
			p.addName(watchlist.Name{Kind: watchlist.NameAlias, Full: m[1]}, row.Line)
			p.Sex, row.Births, row.Nationalities = "", nil, nil
			p.warn(warnSeveralPersons(row.Line))
		} else if strings.Join(words, " ") == strings.ReplaceAll(remark.Value, "/", " ") && len(remark.Value) > 1 {
			p.addName(watchlist.Name{Kind: watchlist.NameAlias, Full: p.Names[0].Full + " " + strings.Join(words, " ")}, row.Line)
		}
	}
}

// nameCells returns the filled cells of a row's name columns.
func nameCells(row *roster.Row) (cells []string) {
	for _, field := range []roster.Field{roster.FullName, roster.Surname, roster.Given, roster.Middle, roster.OtherSurname, roster.Alias} {
		for _, text := range row.Texts(field) {
			cells = append(cells, text.Value)
		}
	}
	return cells
}

// listLines lists the first lines of some problems, such as "1, 2, Crew 40".
func listLines(problems []roster.Problem) string {
	var lines []string
	for _, p := range problems[:min(len(problems), MaxWarnings)] {
		lines = append(lines, strings.TrimSpace(p.Sheet+" "+strconv.Itoa(p.Line)))
	}
	if len(problems) > MaxWarnings {
		lines = append(lines, "…")
	}
	return strings.Join(lines, ", ")
}

// convertTableWarning words a warning about a sheet or a column. It reports false for one that asks nothing of an officer.
func convertTableWarning(p roster.Problem) (Warning, bool) {
	w := Warning{Code: p.Code, Line: p.Line}
	switch p.Code {
	case "rows_hidden", "sex_mulher", "sex_ambiguous":
		return w, false
	case "names_single_word":
		w.Advice = texts.Get("manifest.names_single_word", p.Column)
	case "sheet_unread":
		w.Advice = texts.Get("manifest.sheet_unread", p.Sheet)
	case "dates_swapped":
		w.Advice = texts.Get("manifest.dates_swapped", p.Column)
	default:
		w.Advice = texts.Get("manifest.check_table", p.Error())
	}
	return w, true
}

// convertTableError words the refusal of a table. The table reader gives its details in English only.
func convertTableError(err error) error {
	if errors.Is(err, context.Canceled) {
		return err
	}
	if large, ok := errors.AsType[sheet.TooLargeError](err); ok {
		return &Error{"table_too_large", true, texts.Get("manifest.table_too_large", MaxPersons, large.Detail)}
	}
	problem, _ := errors.AsType[roster.Problem](err)
	switch problem.Code {
	case "file_empty":
		return errNobody()
	case sheet.CodeEncoding:
		return &Error{problem.Code, false, texts.Get("manifest.garbled_file", problem.Line)}
	case "headers_missing":
		return &Error{problem.Code, false, texts.Get("manifest.headers_missing")}
	}
	return &Error{cmp.Or(problem.Code, "file_unreadable"), false, texts.Get("manifest.unreadable_file", err)}
}
