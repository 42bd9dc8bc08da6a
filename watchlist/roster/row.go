package roster

import (
	"cmp"
	"errors"
	"html"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
	"vigie/watchlist/sheet"
)

// Row is one person or reported document.
type Row struct {
	// Sheet is "" unless several sheets were read.
	Sheet string
	Line  int
	// Cells are those of the person's own columns and the shared ones, with ditto marks filled in and further lines joined.
	Cells    []string
	Pictures [][]byte

	Names []watchlist.Name
	// Births have BirthPlace as their place, unless their own cell names one. BirthPlace is set without a birth too.
	Births        []watchlist.Birth
	BirthPlace    string
	Sex           watchlist.Sex
	Nationalities []watchlist.Country
	// Documents have the type "other" where the table does not say, except in a list of documents, where it is "".
	Documents []watchlist.Document
	Parents   watchlist.Parents

	// Problems are about what could not be read and is missing above. Warnings are about what was read but is doubtful.
	Problems []Problem
	Warnings []Problem

	// Headings are the texts above the row that may say who its person is.
	Headings []Heading
	// Remarks are the words that were taken out of the cells of an identity and fit no field, such as "(décédé)" behind a name.
	Remarks []Text
	// Hidden tells that a spreadsheet does not show the row.
	Hidden bool
	// isAbsorbed tells that the row has become a further row of another.
	isAbsorbed bool
	// Doubts are reasons to ask before the person is listed, such as "struck_through", "two_persons" and "name_is_header".
	Doubts []Problem

	table *table
	// further are the person's other rows.
	further []*Row
	// ages wait until it is known whether the row has a birth.
	ages []Text
	// mapped stands in for Cells in a row of ReadMapped.
	mapped []Text
}

// Heading is a text that stands above some rows.
type Heading struct {
	// Kind is "sheet" for the sheet's name, "title" for a line above the headers, "subtitle" for a line between rows, "header" for
	// the header above the person's block or name, and "footer" for a legend or a line below the table.
	Kind string
	Text string
}

// Columns returns the columns of Cells. All rows of a table share the slice, so the caller must not change it.
func (r *Row) Columns() []Column { return r.table.columns }

// PlaceCells returns Cells, each under its column's number in the sheet. The two differ where persons stand side by side.
func (r *Row) PlaceCells() []string {
	var placed []string
	for i, text := range r.Cells {
		number := i + 1
		if i < len(r.table.columns) {
			number = cmp.Or(r.table.columns[i].source, number)
		}
		placed = append(placed, make([]string, max(0, number-len(placed)))...)
		placed[number-1] = text
	}
	return placed
}

// Headers returns the headers above Cells.
func (r *Row) Headers() []string {
	return watchlist.Map(r.table.columns, func(c Column) string { return c.Header })
}

// Text is the unread text of a cell: its Value, its Column, and the Dates that read it if it is a date.
type Text field.Text

// ReadMapped reads a row whose columns a mapping has assigned: texts[i] holds fields[i]. A document's attributes describe all
// of the row's numbers. Names are left to the caller, since a mapping says their kind and script.
func ReadMapped(line int, fields []Field, texts []Text) Row {
	r := Row{Line: line, mapped: texts, table: &table{}}
	for i, f := range fields {
		r.table.columns = append(r.table.columns, Column{Index: i + 1, Header: texts[i].Column, Field: f, owner: -1})
	}
	r.readDetails()
	return r
}

// Texts returns the cells of a field that are not empty, from left to right. It omits the columns that Options.Columns leaves unused.
// The cells of the person's further rows follow, where they differ.
func (r *Row) Texts(field Field) (texts []Text) {
	for i := range r.table.columns {
		if c := &r.table.columns[i]; c.Field == field && (field != Unused || !c.assigned) {
			if text := r.readText(c); text.Mapped || !cell.Empty(text.Value) {
				texts = append(texts, text)
			}
		}
	}
	if len(r.further) == 0 || r.table.columns[r.table.idColumn].Field == field && field != Unused {
		return texts
	}
	for _, further := range r.further {
		texts = watchlist.AppendMissing(texts, further.Texts(field)...)
	}
	return texts
}

// readText returns a column's cell after the options' replacements.
func (r *Row) readText(c *Column) Text {
	if r.mapped != nil {
		return r.mapped[c.Index-1]
	}
	t := r.table
	text := Text{Column: c.Name(), Dates: cell.Dates{Order: c.Order, Today: t.opt.Today}}
	text.Dates.Future = c.Field != Birth && c.Field != Issued && c.Field != Reported
	if c.Index <= len(r.Cells) && (!sheet.Failed(r.Cells[c.Index-1]) || cell.Empty(r.Cells[c.Index-1])) {
		text.Value = dropMarkup(r.Cells[c.Index-1])
	}
	if len(t.values) > 0 && !slices.Contains(nameFields, c.Field) && !slices.Contains(numberFields, c.Field) {
		if to, ok := t.values[cell.Fold(text.Value)]; ok {
			text.Value = to
		}
	}
	return text
}

var (
	styleTag = lazyregexp.New(`</?(?:b|i|u|em|strong|span|font)(?: [^<>]*)?>`)
	entity   = lazyregexp.New(`&#?\w{2,8};`)
)

// dropMarkup removes the HTML that an export from a web page leaves in a cell. A tag that strikes text out stays, since it has a meaning.
func dropMarkup(text string) string {
	if !strings.ContainsAny(text, ">&") {
		return text
	}
	text = styleTag.ReplaceAllString(text, "")
	text = entity.ReplaceAllStringFunc(text, html.UnescapeString)
	return strings.TrimSpace(strings.ReplaceAll(text, "\u00a0", " "))
}

// addProblem records an error of a column's cell, if there is one.
func (r *Row) addProblem(column string, err *cell.Error) {
	if err != nil {
		r.Problems = append(r.Problems, Problem{r.Sheet, r.Line, column, err.Code, err.Detail})
	}
}

func (r *Row) addWarning(column string, doubt *cell.Error) {
	if doubt != nil {
		r.Warnings = watchlist.AppendMissing(r.Warnings, Problem{r.Sheet, r.Line, column, doubt.Code, doubt.Detail})
	}
}

func (r *Row) addDoubt(column string, doubt *cell.Error) {
	if !slices.ContainsFunc(r.Doubts, func(p Problem) bool { return p.Code == doubt.Code }) {
		r.Doubts = append(r.Doubts, Problem{r.Sheet, r.Line, column, doubt.Code, doubt.Detail})
	}
}

var (
	doubtStruck = &cell.Error{Code: "struck_through", Detail: "text is struck through: delete it, or remove the line through it"}
	doubtHalved = &cell.Error{Code: "two_persons", Detail: "this row and its neighbour may be one person or two: give each person one row"}
	doubtBlock  = &cell.Error{Code: "two_persons", Detail: "the row names several persons, and no header says who each one is: " +
		"add the role to the header, or leave the columns out with --column"}
	errAlone = &cell.Error{Code: "name_alone", Detail: "the row holds one name and nothing else: delete it if it is a title, " +
		"or add what is known of the person"}
	errNoValue = &cell.Error{Code: "cell_error", Detail: "a spreadsheet shows an error or ### here: " +
		"fix the formula or widen the column, and save again"}
	errEncoding = &cell.Error{Code: "name_encoding", Detail: "a wrong encoding has changed its letters: " +
		"save the list as .xlsx from its source"}
	errNobody = &cell.Error{Code: "row_unidentified", Detail: "the row has no name and no document number: add one, or delete the row"}
	errDigits = &cell.Error{Code: "name_digits", Detail: "a number or date stands in the name: " +
		"check whether the row's cells have shifted"}
	errParents = &cell.Error{Code: "parents_form", Detail: "father and mother can't be told apart: " +
		"write them like de Modou et de Awa DIOP"}

	longDigits = lazyregexp.New(`\d{3}|^\d+$`)
)

// readRow reads what identifies a person or a document.
func (t *table) readRow(raw sheet.Row) Row {
	r := Row{Sheet: t.name, Line: raw.Line, Cells: raw.Cells, Pictures: raw.Pictures, table: t}
	if bad := new(sheet.Error); errors.As(raw.Err, bad) {
		r.addProblem("", &cell.Error{Code: "row_shifted", Detail: bad.Detail})
		// Names stand in the first columns and have mostly kept their place, so a manifest can still screen by them.
		r.readNames()
		r.Problems = r.Problems[:1]
		return r
	}
	for i := range t.columns {
		if c, text := &t.columns[i], cellAt(raw, i); c.Field != Unused && c.Field != Counter && sheet.Failed(text) && !cell.Empty(text) {
			r.addProblem(c.Name(), errNoValue)
		} else if isMainName(c.Field) && isDitto(text) {
			r.addProblem(c.Name(), errDitto)
		}
		if c := &t.columns[i]; slices.Contains(raw.Struck, i) && (c.Field != Unused || !c.assigned) {
			r.addDoubt(c.Name(), doubtStruck)
		}
	}
	r.readNames()
	r.readDetails()
	r.readLabelledValues()
	for _, note := range raw.Notes {
		r.Remarks = append(r.Remarks, Text{Value: note})
	}
	if len(r.Names)+len(r.Documents)+len(r.Problems) == 0 && (t.opt.Kind != Entries || len(r.Pictures)+len(r.Texts(Photo)) == 0) {
		r.addProblem("", errNobody)
	}
	return r
}

// readDetails reads what identifies a person beside the names.
func (r *Row) readDetails() {
	r.readSex()
	r.readBirths()
	r.readParents()
	for _, text := range r.Texts(Nationality) {
		r.addNationalities(readEach(r, text, cell.Countries))
	}
	for i := range r.table.columns {
		if slices.Contains(numberFields, r.table.columns[i].Field) {
			r.readDocuments(i)
		}
	}
}

func (r *Row) addNationalities(countries []watchlist.Country) {
	r.Nationalities = watchlist.AppendMissing(r.Nationalities, countries...)
}

func (r *Row) readSex() {
	for i := range r.table.columns {
		if c := &r.table.columns[i]; c.Field == Sex && r.Sex == "" {
			var err *cell.Error
			text := r.readText(c)
			if age := text; strings.HasPrefix(c.key, "age ") { // The header is like "Age/Sex".
				age.Value = ageInText.FindString(text.Value)
				r.ages, text.Value = append(r.ages, age), strings.Replace(text.Value, age.Value, "", 1)
			}
			r.Sex, err = cell.Sexes.Read(text.Value) // X is a sex here, and no placeholder
			r.noteUnread(text, err)
		}
	}
}

// readDocuments reads a column of numbers with the columns that describe them.
func (r *Row) readDocuments(index int) {
	t := r.table
	numbers := r.readText(&t.columns[index])
	numbers.Value = cell.DropLinks(numbers.Value)
	documents := r.readNumbers(numbers)
	if len(documents) == 0 {
		return
	}
	var common watchlist.Document
	if field := t.columns[index].Field; field != DocumentNumber {
		common.Type = string(field)
	}
	// A mapping's column of types may say anything beside numbers that name their own.
	skipsType := numbers.Mapped && !slices.ContainsFunc(documents, func(d watchlist.Document) bool { return d.Type == "" })
	for i := range t.columns {
		c := &t.columns[i]
		if (c.owner == index || c.owner < 0) && slices.Contains(attributeFields, c.Field) && (c.Field != DocumentType || !skipsType) {
			r.readAttribute(c, &common)
		}
	}
	for _, d := range documents {
		d.Type, d.Issuer = cmp.Or(d.Type, common.Type), cmp.Or(d.Issuer, common.Issuer)
		d.Expiry, d.Status = common.Expiry, common.Status
		if d.Type == "" && !numbers.Mapped && t.opt.Kind != Documents {
			d.Type = "other"
		}
		r.addDocument(d)
		if number, ok := cell.TrimAffixes(d.Number); ok && r.isListed() {
			d.Number = number
			r.addDocument(d)
		}
	}
}

func (r *Row) readAttribute(c *Column, d *watchlist.Document) {
	text := r.readText(c)
	if cell.Empty(text.Value) {
		return
	}
	var err *cell.Error
	switch c.Field {
	case DocumentType:
		if d.Type, err = cell.DocumentTypes.Read(text.Value); err != nil {
			if d.Type = cell.FindDocumentType(text.Value); d.Type != "" {
				err = nil
			}
		}
	case DocumentIssuer:
		d.Issuer, err = cell.Country(text.Value)
	case DocumentExpiry:
		d.Expiry, err = text.Dates.Read(text.Value)
	case DocumentStatus:
		d.Status, err = cell.DocumentStatuses.Read(text.Value)
	}
	r.noteUnread(text, err)
}
