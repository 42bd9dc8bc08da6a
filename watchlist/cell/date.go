package cell

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// Order says in which order a date that consists of numbers gives day, month and year.
type Order string

// The orders. A year of four digits at the beginning is always followed by the month, whatever the order.
const (
	UnknownOrder Order = ""
	DayFirst     Order = "day_first"
	MonthFirst   Order = "month_first"
	YearFirst    Order = "year_first"
)

// Dates reads the dates of one column or field.
type Dates struct {
	// Order settles dates such as 03/04/1984. With UnknownOrder they are refused.
	Order Order
	// Today settles years of two digits: they lie in the past, or with Future up to 30 years ahead.
	Today  time.Time
	Future bool
}

// The errors of dates.
var (
	ErrDateForm      = &Error{"date_form", "this is not read as a date: write it like 1984-03-17, 17 mars 1984, 03/1984 or 1984"}
	ErrNoSuchDay     = &Error{"date_calendar", "the calendar has no such date: check day, month and year"}
	ErrDateAmbiguous = &Error{
		"date_ambiguous", "day and month can be read either way: say which comes first, or write the date like 1984-03-17 or 17 mars 1984",
	}
	ErrDateOrder = &Error{"date_order", "day and month stand the other way round than in the other dates: write it like 1984-03-17"}
)

var (
	// dayNumber matches a spreadsheet's count of days, which may have a fraction for the time of day.
	dayNumber = lazyregexp.New(`^(\d\d) ?(\d{3})([.,]\d{1,3}|[.,]\d{5,})?$`)
	// yearNumber matches a year, also one that a spreadsheet has formatted as an amount: 1 984 or 1984,00.
	yearNumber = lazyregexp.New(`^([12])[ ,.]?(\d{3})([.,]0+)?$`)
	dateToken  = lazyregexp.New(`\d+|\pL+|[?*_]+|--|\.\.`)
	dateMarks  = lazyregexp.New(`^[\pL\d?*_ ./,'’°º\\–—-]*$`)

	fillerWords = makeSet(`le, en, de, du, of, the, on, in, em, a, er, eme, e, st, nd, rd, th, o, º, ne, nee, born, nascido, nascida,
		lundi, mardi, mercredi, jeudi, vendredi, samedi, dimanche, monday, tuesday, wednesday, thursday, friday, saturday, sunday,
		segunda, terca, quarta, quinta, sexta, feira, sabado, domingo, aos, el, del, nacido, nacida`)
	unknownParts = makeSet("x, xx, jj, mm, dd, nn, unk")
	monthNames   = [12]string{
		"janvier january janeiro enero يناير",
		"fevrier february fevereiro febrero فبراير",
		"mars march marco marzo مارس",
		"avril april abril ابريل",
		"mai may maio mayo مايو",
		"juin june junho junio يونيو",
		"juillet july julho julio يوليو يوليوز",
		"aout august agosto اغسطس اغشت غشت",
		"septembre september setembro septiembre سبتمبر شتنبر",
		"octobre october outubro octubre اكتوبر",
		"novembre november novembro noviembre نوفمبر نونبر",
		"decembre december dezembro diciembre ديسمبر دجمبر دجنبر",
	}
)

// dayZero is the day from which spreadsheets count.
var dayZero = time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)

// FromDayNumber returns the date that a spreadsheet means by a count of days.
func FromDayNumber(days int) watchlist.PartialDate {
	t := dayZero.AddDate(0, 0, days)
	return watchlist.PartialDate{Year: t.Year(), Month: int(t.Month()), Day: t.Day()}
}

// Read reads one date, of which day and month may be unknown. An empty text gives the zero date.
func (r Dates) Read(text string) (watchlist.PartialDate, *Error) {
	if d, err := watchlist.ParsePartialDate(text); err == nil {
		return d, nil
	}
	if Empty(text) {
		return watchlist.PartialDate{}, nil
	}
	readings, err := r.findReadings(text)
	if err != nil {
		return watchlist.PartialDate{}, err
	}
	if d, ok := readings[r.Order]; ok {
		return d, nil
	}
	if r.Order != UnknownOrder {
		return watchlist.PartialDate{}, ErrDateOrder
	}
	var only watchlist.PartialDate
	for _, d := range readings {
		if !only.IsZero() && d != only {
			return watchlist.PartialDate{}, ErrDateAmbiguous
		}
		only = d
	}
	return only, nil
}

// findReadings returns the date that a text means in each order in which it is one. There is at least one, or an error.
func (r Dates) findReadings(text string) (map[Order]watchlist.PartialDate, *Error) {
	if isUsualDate(text) {
		return r.readParts(strings.Split(text, "/"))
	}
	text = clockTime.ReplaceAllString(Fold(docnum.Digits(text)), "")
	if m := yearNumber.FindStringSubmatch(text); m != nil {
		return inEveryOrder(r.makeDate(m[1]+m[2], "", ""))
	}
	if m := dayNumber.FindStringSubmatch(text); m != nil {
		return inEveryOrder(FromDayNumber(atoi(m[1] + m[2])))
	}
	parts, month, ok := splitDate(text)
	switch {
	case !ok:
		return nil, ErrDateForm
	case month != "":
		return r.readWithMonthName(parts, month)
	}
	return r.readParts(parts)
}

// isUsualDate reports whether a text has the form 17/03/1984. Most dates have, and need no patterns.
func isUsualDate(text string) bool {
	return len(text) == len("02/01/2006") && text[2] == '/' && text[5] == '/' && isDigits(text[:2]+text[3:5]+text[6:])
}

func isDigits(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r < '0' || r > '9' })
}

// splitDates returns the alternatives in a cell.
func splitDates(text string) []string {
	if isUsualDate(text) || isDigits(text) {
		return []string{text}
	}
	return dateSeparator.Split(slashedDates.ReplaceAllString(text, "$1;$2"), maxAlternatives)
}

// readParts returns the readings of the numbers of a date.
func (r Dates) readParts(parts []string) (map[Order]watchlist.PartialDate, *Error) {
	joined := len(parts) == 1
	if joined {
		parts = splitDigits(parts[0])
	}
	switch {
	case len(parts) == 3 && atoi(parts[0])+atoi(parts[1])+atoi(parts[2]) == 0:
		return map[Order]watchlist.PartialDate{UnknownOrder: {}, DayFirst: {}, MonthFirst: {}, YearFirst: {}}, nil
	case len(parts) > 0 && len(parts) < 4 && len(parts[0]) == 4:
		parts = append(parts, "", "")
		return inEveryOrder(r.makeDate(parts[0], parts[1], parts[2]))
	case len(parts) == 2 && len(parts[1]) == 4:
		return inEveryOrder(r.makeDate(parts[1], parts[0], ""))
	case len(parts) != 3:
		return nil, ErrDateForm
	}
	readings := map[Order]watchlist.PartialDate{}
	for order, at := range map[Order][3]int{DayFirst: {2, 1, 0}, MonthFirst: {2, 0, 1}, YearFirst: {0, 1, 2}} {
		if d := r.makeDate(parts[at[0]], parts[at[1]], parts[at[2]]); !d.IsZero() {
			readings[order] = d
		}
	}
	if !joined && len(readings) > 1 { // with separators, a short year comes first only when nothing else is possible
		delete(readings, YearFirst)
	}
	if len(readings) == 0 {
		return nil, ErrNoSuchDay
	}
	return readings, nil
}

// readWithMonthName reads "12 mars 1984", "March 12, 1984", "12MAR84", "1984 Mar 12" and "mars 1984".
func (r Dates) readWithMonthName(parts []string, month string) (map[Order]watchlist.PartialDate, *Error) {
	switch {
	case len(parts) == 1 && atoi(parts[0]) > 31:
		return inEveryOrder(r.makeDate(parts[0], month, ""))
	case len(parts) == 2 && atoi(parts[0]) > 31:
		return inEveryOrder(r.makeDate(parts[0], month, parts[1]))
	case len(parts) == 2:
		return inEveryOrder(r.makeDate(parts[1], month, parts[0]))
	}
	return nil, ErrDateForm
}

// inEveryOrder returns the readings of a date that does not depend on the order.
func inEveryOrder(d watchlist.PartialDate) (map[Order]watchlist.PartialDate, *Error) {
	if d.IsZero() {
		return nil, ErrNoSuchDay
	}
	return map[Order]watchlist.PartialDate{UnknownOrder: d, DayFirst: d, MonthFirst: d, YearFirst: d}, nil
}

// splitDate returns the numbers of a folded date, with "0" for an unknown part, and the number of a month that is given by name.
func splitDate(text string) (parts []string, month string, ok bool) {
	if !dateMarks.MatchString(text) {
		return nil, "", false
	}
	for _, token := range dateToken.FindAllString(text, -1) {
		switch named := findMonth(token); {
		case token[0] >= '0' && token[0] <= '9':
			parts = append(parts, token)
		case strings.ContainsRune("?*_-.", rune(token[0])) || unknownParts[token] || token == "xxxx":
			parts = append(parts, "0")
		case token == "premier":
			parts = append(parts, "1")
		case named != "" && (month == "" || month == named): // passports name the month in two languages
			month = named
		case !fillerWords[token]:
			return nil, "", false
		}
	}
	return parts, month, true
}

// findMonth returns the number of the only month whose name begins with a word of three letters or more, or "".
func findMonth(word string) (month string) {
	if word == "" || word[0] <= '9' {
		return ""
	}
	for i, names := range monthNames {
		if len(word) >= 3 && slices.ContainsFunc(strings.Fields(names), func(name string) bool { return strings.HasPrefix(name, word) }) {
			if month != "" {
				return ""
			}
			month = strconv.Itoa(i + 1)
		}
	}
	return month
}

// splitDigits cuts a date that is written without separators. A spreadsheet may have dropped its first zero.
func splitDigits(s string) []string {
	if len(s) == 7 {
		s = "0" + s
	}
	switch {
	case len(s) == 6:
		return []string{s[:2], s[2:4], s[4:]}
	case len(s) == 8 && atoi(s[4:6]) <= 12: // no century is that small, so these digits are a month
		return []string{s[:4], s[4:6], s[6:]}
	case len(s) == 8:
		return []string{s[:2], s[2:4], s[4:]}
	}
	return []string{s}
}

// makeDate returns the date with these parts, or the zero date if the calendar has none.
func (r Dates) makeDate(year, month, day string) watchlist.PartialDate {
	d := watchlist.PartialDate{Year: atoi(year), Month: atoi(month), Day: atoi(day)}
	if len(year) == 2 {
		latest := r.Today.Year()
		if r.Future {
			latest += 30
		}
		d.Year = latest - (latest-d.Year)%100
	}
	if len(month) > 2 || len(day) > 2 || !d.Valid() {
		return watchlist.PartialDate{}
	}
	return d
}

// atoi returns the value of a run of digits, or 0 for "".
func atoi(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}
