package importer

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/sheet"
)

const (
	dateForm = "a date is YYYY, YYYY-MM or YYYY-MM-DD"
	serial   = "a spreadsheet has made a number of this date: format the column as a date"
)

var (
	// midnight matches the time that databases and spreadsheets append to a date.
	midnight = regexp.MustCompile(`[T ]0?0:00(:00(\.0+)?)?Z?$`)
	numeric  = regexp.MustCompile(`^[0-9]+([-/. ][0-9]+){0,2}$`)
)

// readDate reads a date as people and spreadsheets write it. Unless the year comes first, layout (in Go's form, such
// as 02/01/2006) must tell day from month: 03/04/1984 is another day in Dakar than in Washington. A day or month 00 is
// unknown. detail says what is wrong, or is "".
func readDate(text, layout string) (d watchlist.PartialDate, detail string) {
	if text = midnight.ReplaceAllString(docnum.Digits(text), ""); text == "" {
		return d, ""
	}
	if t, err := time.Parse(layout, text); err == nil && layout != "" {
		return toPartialDate(t, layout), ""
	}
	part := splitNumbers(text)
	last := len(part) - 1
	switch dayFirst, known := isDayFirst(layout); {
	case last == 0 && len(text) == 5:
		return d, serial
	case last >= 0 && text[:min(4, len(text))] == strconv.Itoa(part[0]):
		part = append(part, 0, 0)
		d = watchlist.PartialDate{Year: part[0], Month: part[1], Day: part[2]}
	case last == 1:
		d = watchlist.PartialDate{Year: part[1], Month: part[0]}
	case last == 2 && known && dayFirst:
		d = watchlist.PartialDate{Year: part[2], Month: part[1], Day: part[0]}
	case last == 2 && known:
		d = watchlist.PartialDate{Year: part[2], Month: part[0], Day: part[1]}
	}
	if d.IsZero() || !d.Valid() {
		return watchlist.PartialDate{}, dateForm
	}
	return d, ""
}

// toPartialDate keeps the parts of a date that its layout has: 01/2006 has no day.
func toPartialDate(t time.Time, layout string) watchlist.PartialDate {
	d := watchlist.PartialDate{Year: t.Year()}
	if t.Format(layout) != t.AddDate(0, 1, 0).Format(layout) {
		d.Month = int(t.Month())
	}
	if first := t.AddDate(0, 0, 1-t.Day()); first.Format(layout) != first.AddDate(0, 0, 1).Format(layout) {
		d.Day = t.Day()
	}
	return d
}

// splitNumbers returns the numbers that a date consists of, or nil if it contains anything else.
func splitNumbers(text string) []int {
	if !numeric.MatchString(text) {
		return nil
	}
	var out []int
	for _, s := range strings.FieldsFunc(text, func(r rune) bool { return r < '0' || r > '9' }) {
		n, err := strconv.Atoi(s)
		if err != nil {
			return nil
		}
		out = append(out, n)
	}
	return out
}

// isDayFirst reports whether a layout has the day before the month. known is false unless the layout writes both as
// numbers.
func isDayFirst(layout string) (dayFirst, known bool) {
	example := time.Date(2033, 11, 22, 0, 0, 0, 0, time.UTC).Format(layout)
	day, month := strings.Index(example, "22"), strings.Index(example, "11")
	return day < month, day >= 0 && month >= 0
}

// checkDayMonthOrder refuses a column in which more dates are valid only with day and month swapped than only as the
// layout says. All its dates are then wrong, including those like 03/04/1984 that look right.
func checkDayMonthOrder(t *sheet.Table, rows []row, column, layout string) error {
	at, _ := t.Column(column)
	dayFirst, known := isDayFirst(layout)
	if at < 0 || !known {
		return nil
	}
	against, line := 0, 0
	for _, r := range rows {
		if r.err != nil {
			continue
		}
		part := splitNumbers(midnight.ReplaceAllString(docnum.Digits(r.cells[at]), ""))
		if len(part) != 3 || part[0] > 31 || (part[0] > 12) == (part[1] > 12) {
			continue
		}
		if (part[0] > 12) == dayFirst {
			against--
		} else if against++; line == 0 {
			line = r.line
		}
	}
	if against <= 0 {
		return nil
	}
	return Problem{
		Line: line, Field: column,
		Detail: "day and month stand the other way round than the format " + layout + " says: other dates of this column would be read wrong",
	}
}
