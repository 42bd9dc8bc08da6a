package sheet

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/xuri/excelize/v2"

	"vigie/watchlist"
)

// cellValue is the text of a cell, and whether any of it is or was struck through.
type cellValue struct {
	text   string
	struck bool
}

// richText collects the runs of a cell's text.
type richText struct {
	all, kept []byte
	struck    bool
}

func (t *richText) add(text string, struck bool) {
	t.all = append(t.all, text...)
	switch {
	case !struck || strings.TrimSpace(text) == "":
		t.kept = append(t.kept, text...)
	case strings.TrimSpace(text) != text: // The words on both sides must stay apart.
		t.kept, t.struck = append(t.kept, ' '), true
	default:
		t.struck = true
	}
}

// toValue leaves out the struck runs, unless no word would be left.
func (t *richText) toValue() cellValue {
	if t.struck && strings.ContainsFunc(string(t.kept), func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
		return cellValue{collapseSpaces(string(t.kept)), true}
	}
	return cellValue{strings.TrimSpace(string(t.all)), t.struck}
}

// collapseSpaces leaves single spaces between words, and no empty lines.
func collapseSpaces(text string) string {
	var lines []string
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) > 0 {
			lines = append(lines, strings.Join(words, " "))
		}
	}
	return strings.Join(lines, "\n")
}

// setCell puts a value that is not empty into a column, which counts from 0.
func (r *Row) setCell(column int, v cellValue) error {
	if strings.TrimSpace(v.text) == "" {
		return nil
	}
	if column < 0 || column >= MaxColumns {
		return errTooWide
	}
	r.Cells = append(r.Cells, make([]string, max(0, column+1-len(r.Cells)))...)
	r.Cells[column] = v.text
	if at, found := slices.BinarySearch(r.Struck, column); v.struck && !found {
		r.Struck = slices.Insert(r.Struck, at, column)
	}
	return nil
}

func (r *Row) addNote(text string) {
	if text = strings.TrimSpace(text); text != "" {
		r.Notes = append(r.Notes, text)
	}
}

// rowsByLine collects rows whose parts a file gives in any order.
type rowsByLine map[int]*Row

func (rows rowsByLine) getRow(line int) *Row {
	return watchlist.GetOrMake(rows, line, func() *Row { return &Row{Line: line} })
}

// addRows appends rows to a sheet in the order of their lines.
func (b *budget) addRows(s *Sheet, rows rowsByLine) error {
	for _, line := range slices.Sorted(maps.Keys(rows)) {
		if err := b.addRow(s, *rows[line]); err != nil {
			return err
		}
	}
	return nil
}

// merge is a cell that reaches from one line down to another.
type merge struct{ column, top, bottom int }

// fillMerges repeats each merged cell in the rows below it that it covers.
func (b *budget) fillMerges(s *Sheet, merges []merge) error {
	for _, m := range merges {
		i, ok := slices.BinarySearchFunc(s.Rows, m.top, func(row Row, line int) int { return row.Line - line })
		if !ok {
			continue
		}
		value := cellValue{getItem(s.Rows[i].Cells, m.column), slices.Contains(s.Rows[i].Struck, m.column)}
		for i++; value.text != "" && i < len(s.Rows) && s.Rows[i].Line <= m.bottom; i++ {
			if b.merged++; b.merged > b.maxCells() {
				return errTooWide
			}
			if err := cmp.Or(b.addTexts(value.text), s.Rows[i].setCell(m.column, value)); err != nil {
				return err
			}
		}
	}
	return nil
}

// unwrapFormula returns the text of ="0123", which programs write so that a spreadsheet keeps leading zeros.
func unwrapFormula(cell string) string {
	if len(cell) < 3 || !strings.HasPrefix(cell, `="`) || !strings.HasSuffix(cell, `"`) {
		return cell
	}
	text := cell[2 : len(cell)-1]
	if strings.Contains(strings.ReplaceAll(text, `""`, ""), `"`) {
		return cell
	}
	return strings.TrimSpace(strings.ReplaceAll(text, `""`, `"`))
}

// formatNumber writes a number by its value. Its format only tells whether it is a date or has leading zeros.
func formatNumber(number float64, format numberFormat, from1904 bool) string {
	if format.precision != "" {
		return formatDays(number, format.precision, from1904)
	}
	if number >= 1e15 { // A spreadsheet keeps 15 digits, and the exponent says so to the reader of numbers.
		return strconv.FormatFloat(number, 'E', -1, 64)
	}
	text := strconv.FormatFloat(number, 'f', -1, 64)
	return strings.Repeat("0", max(0, format.digits-len(text))) + text
}

// numberFormat has a key of dateLayouts, or the number of digits that leading zeros fill.
type numberFormat struct {
	precision string
	digits    int
}

func parseNumberFormat(code string) numberFormat {
	if zeroPadded.MatchString(code) {
		return numberFormat{digits: min(strings.Count(code, "0"), 40)}
	}
	return numberFormat{precision: findDatePrecision(code)}
}

// formatDays writes a spreadsheet's count of days as a date with the year first. A day keeps its hour, even if the cell hides it.
func formatDays(days float64, precision string, from1904 bool) string {
	t, err := excelize.ExcelDateToTime(days, from1904)
	switch {
	case days == 0: // a formula that refers to an empty cell
		return ""
	case err != nil || t.Year() > 9999 || days >= 1900 && days <= 2100: // a bare year, or digits, typed into a column of dates
		return strconv.FormatFloat(days, 'f', -1, 64)
	}
	return formatTime(t, precision)
}

func formatTime(t time.Time, precision string) string {
	if t = t.Round(time.Second); precision == "day" && !t.Equal(t.Truncate(24*time.Hour)) {
		return t.Format(time.DateTime)
	}
	return t.Format(dateLayouts[precision])
}

// parseStoredTime reads a date as XML workbooks store it, with or without a time. It passes over a zone, as spreadsheets do.
func parseStoredTime(value string) (time.Time, error) {
	const layout = "2006-01-02T15:04:05"
	if len(value) < len(layout) {
		return time.Parse(time.DateOnly, value[:min(len(value), len(time.DateOnly))])
	}
	return time.Parse(layout, value[:len(layout)])
}

// styleTree holds named styles, which inherit from a parent what they do not set.
type styleTree map[string]namedStyle

// namedStyle has "" for each property that the style does not set.
type namedStyle struct{ parent, strike, format string }

func (t styleTree) findProperty(name string, get func(namedStyle) string) string {
	for i := 0; i < 16 && name != ""; i++ { // Parents may form a circle.
		if value := get(t[name]); value != "" {
			return value
		}
		name = t[name].parent
	}
	return ""
}

// isStruck reports whether a style strikes text through. It returns around for a style that does not say.
func (t styleTree) isStruck(name string, around bool) bool {
	strike := t.findProperty(name, func(s namedStyle) string { return s.strike })
	return strike == "" && around || !slices.Contains([]string{"", "none", "0", "false"}, strike)
}

func (t styleTree) findFormat(name string) string {
	return t.findProperty(name, func(s namedStyle) string { return s.format })
}
