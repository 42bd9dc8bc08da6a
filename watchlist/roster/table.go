package roster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// maxTitles is how many rows may stand above the headers.
const maxTitles = 40

// table is a run of rows under one row of headers.
type table struct {
	sheet *sheet.Sheet
	// name is the sheet's name where problems need it.
	name    string
	columns columns
	titles  []sheet.Row
	rows    []sheet.Row
	// values is Options.Values by folded cell.
	values map[string]string
	opt    *Options
	// next is the table below this one in the sheet, or nil.
	next *table
	// refusal says why the table can't be read, or is nil.
	refusal error

	// These texts become the headings of the rows. topTitles are those of the sheet's first table.
	topTitles, titleTexts, footers []string
	label                          string
	nameColumns                    []*Column
	// plainWords remembers the answers of isPlainName for each word.
	plainWords map[string]bool
	// detailed tells that most rows say much more than a name.
	detailed bool

	// idColumn is the index of the column that ties a person's rows together, or -1. Without hasPersonIDs it may hold case numbers.
	// trustsIDs tells that no two persons share one of its values.
	idColumn                int
	hasPersonIDs, trustsIDs bool
	// isPublished is the result of Row.IsPublished.
	isPublished bool

	// The rest is for a block. notes has, by line, the subtitles that stand in the columns of another block.
	notes map[int]string
	// unexplained tells that nothing says who the block's persons are.
	unexplained bool
	// sharedPictures counts the pictures in rows with several persons.
	sharedPictures int
}

// findTablesWithNotes is findTables for a sheet with comments and text boxes. One that is on no full row may be a title or a legend,
// so all tables get it as a footer. The header of the printed page is a title.
func findTablesWithNotes(s sheet.Sheet, opt *Options) []*table {
	pageHeaders, notes := s.PageTexts()
	s.Rows = slices.DeleteFunc(slices.Clone(s.Rows), func(row sheet.Row) bool {
		if len(row.Notes) > 0 && countFilled(row.Cells) < 2 {
			notes = append(notes, row.Notes...)
		}
		return len(row.Notes) > 0 && countFilled(row.Cells)+len(row.Pictures) == 0
	})
	tables := findTables(&s, opt)
	for _, t := range tables {
		t.topTitles = slices.Concat(pageHeaders, t.topTitles)
		t.footers = append(t.footers, notes...)
	}
	return tables
}

// findTables finds the headers of a sheet, and further tables below the first, such as the crew below the passengers.
func findTables(s *sheet.Sheet, opt *Options) []*table {
	if opt.Kind != Documents && isForm(s, opt.Kind) {
		return []*table{turnForm(s, opt)}
	}
	var best columns
	at, height := 0, 0
	for i := range min(len(s.Rows), maxTitles) {
		found, rows := readHeaders(s.Rows[i:], opt)
		isTitle := countFilled(s.Rows[i].Cells) == 1 && i+1 < len(s.Rows) && countFilled(s.Rows[i+1].Cells) > 1 &&
			slices.ContainsFunc(found, func(c Column) bool { return c.meaning.onlyRole || c.assigned })
		isData := holdsValues(s.Rows[i].Cells) || opt.numbersColumns() && resemblesRowsBelow(s.Rows[i:])
		if isTitle || isData && (best.score() > 1 || len(opt.Columns) == 0 && !found.areSure()) {
			found = nil
		} else if isData && !newColumns(s.Rows[i].Cells, &Options{Kind: opt.Kind}).areSure() {
			found, rows = newColumns(make([]string, len(s.Rows[i].Cells)), opt), 0 // The columns are given by number, and have no headers.
		}
		// A single known word is a header only in the first row: further down it may be a cell.
		if found.score() > best.score() && (found.score() > 1 || i == 0 || len(s.Rows[i].Cells) > 1 && best == nil) {
			best, at, height = found, i, rows
		}
		if best.score() > 2 && i > at+height && countFilled(s.Rows[i].Cells) > 2 && found.score() == 0 {
			break // the data has begun
		}
	}
	if best.score() == 0 {
		return nil
	}
	for i := max(0, at-1); i <= at && i+1 < len(s.Rows); i++ {
		if isStacked(s.Rows[i], s.Rows[i+1], opt.Kind) {
			return []*table{unstack(s, i, opt)}
		}
	}
	t := &table{sheet: s, name: s.Name, columns: best, titles: s.Rows[:at], opt: opt}
	tables := []*table{t}
	headers := s.Rows[at : at+height]
	for i := at + height; i < len(s.Rows); i++ {
		row := s.Rows[i]
		if slices.ContainsFunc(headers, func(h sheet.Row) bool { return slices.Equal(h.Cells, row.Cells) }) {
			continue // printed lists repeat their headers on every page
		}
		if mayBeHeaders(row.Cells) {
			if found, rows := readHeaders(s.Rows[i:], &Options{Kind: opt.Kind}); found.areSure() {
				found, _ = readHeaders(s.Rows[i:], opt)
				t.next = &table{sheet: s, name: s.Name, columns: found, opt: opt}
				t = t.next
				tables, headers = append(tables, t), s.Rows[i:i+rows]
				i += rows - 1
				continue
			}
		}
		t.rows = append(t.rows, row)
	}
	return tables
}

// holdsValues reports whether a row has a date or a document number for a cell.
func holdsValues(cells []string) bool {
	return slices.ContainsFunc(cells, func(text string) bool {
		return text != "" && numericDate.FindString(text) == text || valueDigits.MatchString(text)
	})
}

// numbersColumns reports whether the caller names columns, and all by their numbers, as a file without headers needs.
func (opt *Options) numbersColumns() bool {
	for name := range opt.Columns {
		if !isInteger(name) {
			return false
		}
	}
	return len(opt.Columns) > 0
}

func isInteger(text string) bool { return text != "" && strings.Trim(text, digits) == "" }

// resemblesRowsBelow reports whether the first row is data like the others: in some column, it and a row below both have a number or
// a year, or the same value. Headers that are known, or that are repeated as a whole, are none.
func resemblesRowsBelow(rows []sheet.Row) bool {
	first := rows[0].Cells
	if newColumns(first, &Options{Kind: Entries}).areSure() {
		return false
	}
	for _, row := range rows[1:min(len(rows), maxTitles)] {
		for i, text := range first {
			below := cellAt(row, i)
			isRepeated := text != "" && text == below && !slices.Equal(first, row.Cells)
			if isRepeated || numberOrYear.MatchString(text) && numberOrYear.MatchString(below) {
				return true
			}
		}
	}
	return false
}

var numberOrYear = lazyregexp.New(`^\d+$|\b19\d\d\b`)

// areSure reports whether headers can't be the cells of a person, among which "Passeur" and "Passeport" may be.
func (all columns) areSure() bool {
	hasName := slices.ContainsFunc(all, func(c Column) bool { return isMainName(c.Field) && !c.meaning.onlyRole || c.Field == Birth })
	hasHeader := slices.ContainsFunc(all, func(c Column) bool { return personalHeader.FindString(c.key) == c.key && c.key != "" })
	return (all.score() > 1 || all.score() > 0 && hasHeader) && hasName || all.score() > 3 || all.score() > 2 && !all.has(FullName)
}

// mayBeHeaders is a quick test that most rows of data fail.
func mayBeHeaders(cells []string) bool {
	known := loadVocabulary().words
	hasValue := slices.ContainsFunc(cells, func(text string) bool {
		return strings.ContainsAny(text, "0456789") || len(text) == 1 && text != "#" && text != "N"
	})
	return !hasValue && countFilled(cells) > 1 && slices.ContainsFunc(cells, func(text string) bool {
		return slices.ContainsFunc(cell.Words(text), func(word string) bool { return known[strings.TrimSuffix(word, "s")] }) ||
			isHeading(text)
	})
}

func countFilled(cells []string) (n int) {
	return watchlist.Count(cells, func(text string) bool { return text != "" })
}

// footer matches the beginning of a folded line that closes or divides a list. Words that are also surnames, such as
// Page and Fonte, count only before a colon or a number.
var footer = lazyregexp.New(`^((arretee?|fait a|fait le|feito em|done at|etabli|certifie|certified|prepared|signed|sous.total|total|` +
	`totaux|nombre|number of|signature|assinatura|cachet|n\.b|fin de|end of|liste? (de|des|of)|lista d[aeo]s?|region d[eu]|equipage|` +
	`passagers|passengers|confidentiel|confidential|le (chef|commissaire|directeur|commandant|capitaine)|the master|o (chefe|diretor))\b|` +
	`(date|data|page|pagina|nb|note|nota|source|fonte) ?[:0-9]|crew( list)?$|\*)`)

// IsFooter reports whether a row holds nothing but a closing line, such as "Arrêtée la présente liste à huit personnes".
func IsFooter(cells []string) bool {
	return countFilled(cells) == 1 && footer.MatchString(cell.Fold(strings.Join(cells, "")))
}

// read adds the table's columns and rows to the list.
func (t *table) read(list *List, opt *Options) error {
	if t.refusal != nil {
		return t.refusal
	}
	t.readTitles(list)
	t.rows = t.sheet.Fit(t.rows, len(t.columns))
	for _, row := range t.rows {
		for row.Err == nil && len(t.columns) < len(row.Cells) {
			t.columns = append(t.columns, newColumns(make([]string, len(t.columns)+1), opt)[len(t.columns)])
		}
	}
	t.columns.joinNumberedNames(t.rows)
	firstColumn, firstSkipped := len(list.Columns), len(list.Skipped)
	for _, part := range t.splitBlocks(list) {
		if err := part.readBlock(list, opt); err != nil {
			return err
		}
	}
	list.Columns = sortUnique(list.Columns, firstColumn, func(c Column) int { return c.Index })
	list.Skipped = sortUnique(list.Skipped, firstSkipped, func(p Problem) int { return p.Line })
	return nil
}

// sortUnique sorts the end of a list and removes what several blocks have added to it.
func sortUnique[T any](list []T, from int, key func(T) int) []T {
	slices.SortStableFunc(list[from:], func(a, b T) int { return key(a) - key(b) })
	return list[:from+len(slices.CompactFunc(list[from:], func(a, b T) bool { return key(a) == key(b) }))]
}

// readTitles collects the lines above the headers.
func (t *table) readTitles(list *List) {
	for _, row := range t.titles {
		list.skipLine(Problem{Sheet: t.name, Line: row.Line, Code: "title", Detail: "skipped as a title"}, row.Cells)
		t.topTitles = append(t.topTitles, joinCells(row))
	}
	t.titleTexts = limitTexts(slices.Concat(t.topTitles, t.titleTexts))
	for _, c := range t.columns {
		// A title in several cells right above the headers looks like headers of groups.
		if len(cell.Words(c.group)) > 2 && headingWord.MatchString(joinWords(c.group)) &&
			!slices.ContainsFunc(t.columns, func(o Column) bool { return o.group == c.group && isMainName(o.Field) }) {
			t.titleTexts = append(t.titleTexts, c.group)
		}
	}
}

// readBlock is read for a table that has one person in a row.
func (t *table) readBlock(list *List, opt *Options) error {
	t.values, t.plainWords = map[string]string{}, map[string]bool{}
	for from, to := range opt.Values {
		t.values[cell.Fold(from)] = to
	}
	t.idColumn = -1
	if opt.Kind == Entries {
		t.findRecordColumns()
		list.NoPersons += t.dropThings()
	}
	t.columns.refine(t.rows, opt)
	t.nameColumns = t.columns.listNameColumns()
	language := t.columns.findLanguage()
	if language != "es" && language != "ar" {
		list.Language = cmp.Or(list.Language, language)
	}
	filled, hidden := 0, 0
	filled += watchlist.Sum(t.rows, func(row sheet.Row) int { return countFilled(row.Cells) })
	t.detailed = filled > 2*len(t.rows)
	if err := sheet.CheckCancelled(opt.Done); err != nil {
		return err
	}
	records, below := t.collectRecords(list)
	if t.next == nil {
		t.footers = append(t.footers, below...)
	} else {
		t.next.topTitles, t.next.titleTexts = t.topTitles, append(t.next.titleTexts, below...)
	}
	t.footers = limitTexts(t.footers)
	rows := make([]sheet.Row, len(records))
	for i := range records {
		rows[i] = records[i].Row
	}
	if err := cmp.Or(t.columns.settleOrders(rows, language, opt), t.checkNames(list, rows)); err != nil {
		return err
	}
	t.checkColumns(list, rows, language)
	first := len(list.Rows)
	list.Rows = slices.Grow(list.Rows, len(records))
	for _, raw := range records {
		if err := sheet.CheckCancelled(opt.Done); err != nil {
			return err
		}
		row := t.readRow(raw.Row)
		row.Headings = t.listHeadings(raw.section)
		// Among rows that say much, a lone name may as well be a subtitle, or the officer who signed.
		alone := t.countValues(raw.Row) == 1 && filled > 3*len(rows) && len(raw.Pictures)+len(row.Births)+len(row.Documents) == 0
		if (alone || raw.doubtful) && len(row.Names) > 0 {
			row.addProblem("", errAlone)
		}
		if raw.halved {
			row.addDoubt("", doubtHalved)
		} else if t.unexplained {
			row.addDoubt("", doubtBlock)
		}
		row.Hidden = raw.Hidden
		if list.Rows = append(list.Rows, row); raw.Hidden {
			hidden++
		}
	}
	if opt.Kind == Entries {
		persons := t.mergePersons(list.Rows[first:], records)
		list.Rows = list.Rows[:first+len(persons)]
		for i := range persons {
			persons[i].doubtPerson()
		}
	}
	if hidden > 0 {
		list.Warnings = append(list.Warnings, Problem{Sheet: t.name, Code: "rows_hidden", Detail: fmt.Sprintf("%d hidden rows were "+
			"read too", hidden)})
	}
	if n := t.sheet.LoosePictures + t.sharedPictures; n > 0 && opt.Kind == Entries {
		list.Warnings = append(list.Warnings, Problem{
			Sheet: t.name, Code: "pictures_loose", Detail: fmt.Sprintf("%d pictures belong to no row: "+
				"anchor a photo to a cell of its person's row", n),
		})
	}
	return nil
}

// countValues counts the filled cells of a row, without its counter.
func (t *table) countValues(row sheet.Row) int {
	n := countFilled(row.Cells)
	for i, c := range t.columns {
		if text := cellAt(row, i); c.Field == Counter && text != "" && len(text) < 7 && text[0] <= '9' {
			n--
		}
	}
	return n
}

// checkNames notices a table that gives half of each name. It refuses a list of wanted persons whose other half may stand in
// the next column.
func (t *table) checkNames(list *List, rows []sheet.Row) error {
	// A column that is empty in most rows gives no part of the names, whatever its header.
	givesNames := func(c Column) bool {
		if !isMainName(c.Field) {
			return false
		}
		filled := watchlist.Count(rows, func(row sheet.Row) bool { return !cell.EmptyName(cellAt(row, c.Index-1)) })
		return filled > 0 && 2*filled >= len(rows)
	}
	at := slices.IndexFunc(t.columns, givesNames)
	if at < 0 || bystanderWord.MatchString(joinWords(t.label)) {
		return nil
	}
	c := &t.columns[at]
	// Beside an empty column of given names, that of the surname may well hold whole names.
	mayBeWhole := c.Field == FullName || c.Field == Surname && t.columns.has(Given)
	hasRest := slices.ContainsFunc(t.columns, func(o Column) bool { return o.Field != c.Field && givesNames(o) || o.continuesName })
	if hasRest || mayBeWhole && !holdsSingleWords(rows, at) {
		return nil
	}
	problem := Problem{
		Sheet: t.name, Column: c.Name(), Code: "names_single_word",
		Detail: "only a part of each name was read: name the column with the rest, as in --column 3=given, " +
			"or read this one as the whole name, as in --column 2=name",
	}
	for _, o := range t.columns[max(0, at-1):min(len(t.columns), at+2)] {
		if t.opt.Kind == Entries && !c.assigned && o.Field == Unused && !o.assigned &&
			holdsMostly(rows, o.Index-1, func(text string) bool { return !strings.ContainsAny(text, digits) }) {
			return problem
		}
	}
	list.Warnings = append(list.Warnings, problem)
	return nil
}

// checkColumns reports the columns that have a header or values, and what is doubtful about them.
func (t *table) checkColumns(list *List, rows []sheet.Row, language string) {
	for i := range t.columns {
		c := &t.columns[i]
		c.Sheet = t.name
		has := func(letter string) bool {
			return slices.ContainsFunc(rows, func(row sheet.Row) bool { return strings.EqualFold(cellAt(row, i), letter) })
		}
		if c.Header != "" || slices.ContainsFunc(rows, func(row sheet.Row) bool { return cellAt(row, i) != "" }) {
			list.Columns = append(list.Columns, *c)
			list.Columns[len(list.Columns)-1].Index = c.source
		}
		if c.Field == Birth && list.Format != "csv" {
			if p := findSwappedDates(rows, c); p != nil {
				list.Warnings = append(list.Warnings, *p)
			}
		}
		if c.Field != Sex || language != "pt" && language != "es" || t.values["m"] != "" || !has("M") || has("F") {
			continue
		}
		if !has("H") && !has("V") && !has("Varón") && !has("Hombre") {
			if language == "es" && !has("Mujer") {
				t.values["m"] = ""
				list.Warnings = append(list.Warnings, Problem{
					Sheet: t.name, Column: c.Name(), Code: "sex_ambiguous",
					Detail: "M may be masculino or mujer, and is left out: write H or F",
				})
			}
		} else {
			t.values["m"] = "F"
			list.Warnings = append(list.Warnings, Problem{
				Sheet: t.name, Column: c.Name(), Code: "sex_mulher", Detail: "beside H for a man, M is read as mulher or mujer",
			})
		}
	}
}
