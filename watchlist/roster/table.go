package roster

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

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
}

// findTables finds the headers of a sheet, and further tables below the first, such as the crew below the passengers.
func findTables(s *sheet.Sheet, opt *Options) []*table {
	var best columns
	at, height := 0, 0
	for i := range min(len(s.Rows), maxTitles) {
		found, rows := readHeaders(s.Rows[i:], opt)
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
	t := &table{sheet: s, name: s.Name, columns: best, titles: s.Rows[:at], opt: opt}
	tables := []*table{t}
	headers := s.Rows[at : at+height]
	for i := at + height; i < len(s.Rows); i++ {
		row := s.Rows[i]
		if slices.ContainsFunc(headers, func(h sheet.Row) bool { return slices.Equal(h.Cells, row.Cells) }) {
			continue // printed lists repeat their headers on every page
		}
		if mayBeHeaders(row.Cells) {
			if found, rows := readHeaders(s.Rows[i:], &Options{Kind: opt.Kind}); found.score() > 2 {
				found, _ = readHeaders(s.Rows[i:], opt)
				t = &table{sheet: s, name: s.Name, columns: found, opt: opt}
				tables, headers = append(tables, t), s.Rows[i:i+rows]
				i += rows - 1
				continue
			}
		}
		t.rows = append(t.rows, row)
	}
	return tables
}

// mayBeHeaders is a quick test that most rows of data fail.
func mayBeHeaders(cells []string) bool {
	return countFilled(cells) > 2 && !slices.ContainsFunc(cells, func(text string) bool {
		return strings.ContainsAny(text, "0456789") || len(text) == 1 && text != "#" && text != "N"
	})
}

func countFilled(cells []string) (n int) {
	for _, text := range cells {
		if text != "" {
			n++
		}
	}
	return n
}

// readHeaders reads the first row as headers, or the first two where the second divides columns of the first
// ("Naissance" above "Date" and "Lieu"). It returns how many rows it took.
func readHeaders(rows []sheet.Row, opt *Options) (columns, int) {
	single := newColumns(rows[0].Cells, opt)
	if len(rows) < 2 || rows[1].Line != rows[0].Line+1 || countFilled(rows[0].Cells) < 2 {
		return single, 1
	}
	joined := make([]string, max(len(rows[0].Cells), len(rows[1].Cells)))
	above, understood := "", 0
	for i := range joined {
		upper, lower := cellAt(rows[0], i), cellAt(rows[1], i)
		above = cmp.Or(upper, above)
		switch {
		case lower == "" || lower == upper:
			joined[i] = upper
		case readHeader(above+" "+lower, opt.Kind).field != Unused && headerKey(lower) != "" &&
			readHeader(above, opt.Kind).field != FullName:
			joined[i], understood = above+" "+lower, understood+1
		case readHeader(lower, opt.Kind).field != Unused:
			joined[i], understood = lower, understood+1
		case strings.ContainsAny(lower, "0123456789") || slices.Contains(nameFields, readHeader(upper, opt.Kind).field):
			return single, 1
		default:
			joined[i] = strings.TrimSpace(upper + " " + lower)
		}
	}
	if double := newColumns(joined, opt); understood > 1 && double.score() >= single.score() {
		return double, 2
	}
	return single, 1
}

// footer matches the beginning of a folded line that closes or divides a list. Words that are also surnames, such as
// Page and Fonte, count only before a colon or a number.
var footer = regexp.MustCompile(`^((arretee?|fait a|fait le|feito em|done at|etabli|certifie|certified|prepared|signed|sous.total|total|` +
	`totaux|nombre|number of|signature|assinatura|cachet|n\.b|fin de|end of|liste? (de|des|of)|lista d[aeo]s?|region d[eu]|equipage|` +
	`passagers|passengers|confidentiel|confidential|le (chef|commissaire|directeur|commandant|capitaine)|the master|o (chefe|diretor))\b|` +
	`(date|data|page|pagina|nb|note|nota|source|fonte) ?[:0-9]|crew( list)?$|\*)`)

// IsFooter reports whether a row holds nothing but a closing line, such as "Arrêtée la présente liste à huit personnes".
func IsFooter(cells []string) bool {
	return countFilled(cells) == 1 && footer.MatchString(cell.Fold(strings.Join(cells, "")))
}

// read adds the table's columns and rows to the list.
func (t *table) read(list *List, opt *Options) error {
	t.values = map[string]string{}
	for from, to := range opt.Values {
		t.values[cell.Fold(from)] = to
	}
	for _, row := range t.titles {
		list.Skipped = append(list.Skipped, Problem{Sheet: t.name, Line: row.Line, Code: "title", Detail: "skipped as a title"})
	}
	rows := t.sheet.Fit(t.rows, len(t.columns))
	for _, row := range rows {
		for row.Err == nil && len(t.columns) < len(row.Cells) {
			t.columns = append(t.columns, newColumns(make([]string, len(t.columns)+1), opt)[len(t.columns)])
		}
	}
	t.columns.refine(rows, opt)
	language := t.columns.findLanguage()
	list.Language = cmp.Or(list.Language, language)
	rows = t.dropNotes(list, rows)
	if err := t.columns.settleOrders(rows, language, opt); err != nil {
		return err
	}
	t.checkColumns(list, rows, language)
	filled, hidden := 0, 0
	for _, row := range rows {
		filled += countFilled(row.Cells)
	}
	for _, raw := range rows {
		row := t.readRow(raw)
		// Among rows that say much, a lone name may as well be a subtitle, or the officer who signed.
		if t.countValues(raw) == 1 && len(row.Names) > 0 && filled > 3*len(rows) && len(raw.Pictures) == 0 {
			row.addProblem("", &cell.Error{
				Code: "name_alone", Detail: "the row holds one name and nothing else: delete it if it is a title, " +
					"or add what is known of the person",
			})
		}
		if list.Rows = append(list.Rows, row); raw.Hidden {
			hidden++
		}
	}
	if hidden > 0 {
		list.Warnings = append(list.Warnings, Problem{Sheet: t.name, Code: "rows_hidden", Detail: fmt.Sprintf("%d hidden rows were "+
			"read too", hidden)})
	}
	if n := t.sheet.LoosePictures; n > 0 && opt.Kind == Entries {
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

// dropNotes takes out footers, subtitles and rows that hold only their number.
func (t *table) dropNotes(list *List, rows []sheet.Row) []sheet.Row {
	return slices.DeleteFunc(rows, func(row sheet.Row) bool {
		values := t.countValues(row)
		if values > 2 && (values > 3 || row.Err != nil) || len(row.Pictures) > 0 && values > 0 || len(row.Cells) == 0 && row.Err != nil {
			return false
		}
		identifies, isFooter := false, false
		for i, text := range row.Cells {
			if text != "" && i < len(t.columns) {
				field := t.columns[i].Field
				isFooter = isFooter || footer.MatchString(cell.Fold(text)) && (values < 3 || i == 0)
				identifies = identifies || slices.Contains(nameFields, field) || slices.Contains(numberFields, field)
			}
		}
		// A text's row that is too short may be a person whose cells have shifted.
		if !isFooter && (identifies || values > 1 || len(row.Pictures) > 0) {
			return false
		}
		if values > 0 {
			list.Skipped = append(list.Skipped, Problem{Sheet: t.name, Line: row.Line, Code: "note", Detail: "skipped as a subtitle or " +
				"footer"})
		}
		return true
	})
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
		}
		if c.Field == Birth && list.Format != "csv" {
			if p := findSwappedDates(rows, c); p != nil {
				list.Warnings = append(list.Warnings, *p)
			}
		}
		if c.Field == FullName && t.columns.has(Unused) && holdsSingleWords(rows, i) {
			list.Warnings = append(list.Warnings, Problem{
				Sheet: t.name, Column: c.Name(), Code: "names_single_word",
				Detail: "it is read as the whole name, but most are one word: if an unused column has the given names, " +
					"read that one as given",
			})
		}
		if c.Field == Sex && language == "pt" && t.values["m"] == "" && has("H") && has("M") && !has("F") {
			t.values["m"] = "F"
			list.Warnings = append(list.Warnings, Problem{
				Sheet: t.name, Column: c.Name(), Code: "sex_mulher", Detail: "beside H for homem, M is read as mulher",
			})
		}
	}
}
