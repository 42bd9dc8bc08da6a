package cell

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// ApproximateYears is how far "vers 1980" reaches to either side.
const ApproximateYears = 2

// maxAlternatives is how many dates one cell may offer.
const maxAlternatives = watchlist.MaxBirths

// The errors and doubts of births.
var (
	ErrAge       = &Error{"birth_age", "an age changes with time: give the year of birth, such as vers 1990"}
	ErrRange     = &Error{"birth_range", "the range ends before it begins: write it like 1980-1985"}
	DoubtYearDay = &Error{
		"year_as_day", "a spreadsheet has turned a bare year into a day of 1905; it is read as that year again: check it in the source",
	}
	DoubtBirthHour = &Error{"birth_hour", "a late hour may be the next midnight in another time zone, so the birth may be on either day: " +
		"give the day without an hour"}
)

const aboutWords = `vers|v|ver|circa|ca|c|env|environ|autour de|about|abt|around|approx|approximately|approximativement|est|estimated|` +
	`presume|presumee|cerca de|por volta de|aprox|aproximadamente|hacia`

var (
	// approximate matches a folded date with a sign of doubt before or after it.
	approximate = lazyregexp.New(
		`^(?:(?:nee?|born|nascid[oa]) )?(?:(?:(?:` + aboutWords + `)\b\.?|~|≈|±|\+/?-) ?)+(.+)$|^(.*\d),? ?\(?(?:` + aboutWords + `|` +
			`\?)\.?\)?$`)
	age       = lazyregexp.New(`\b\d{1,2} ?(ans|years?|yrs|anos)\b`)
	yearRange = lazyregexp.New(`^((?:19|20)\d\d) ?[-/–] ?((?:19|20)\d\d|1[3-9]|[2-9]\d)$`)
	dateRange = lazyregexp.New(`^(?:(?:entre|between) (.+) (?:et|and|e)|(?:de |du |from )?(.*\d{4}(?:-\d\d){0,2}) ?(?:a|au|to|ate|` +
		` -|–|\.\.)) ?(\d.*)$`)
	// dateSeparator matches what stands between alternative dates. A slash counts only between two whole dates.
	dateSeparator = lazyregexp.New(`(?i)\s(?:ou|or)\s|[;|\n]`)
	slashedDates  = lazyregexp.New(`(\d[-/.]\d{4})(?: ?/ |, ?| )(\d{1,2}[-/.]\d)`)
	// birthPlace matches a date that is followed by its place: "12/03/1984 à Thiès", "1984, Mbour", "1984 (Kayes)".
	birthPlace = lazyregexp.New(`^(.*\d\d)(?:,?\s+(?i:à|a|au|at|in|em|en)\s+|\s*[,(/-]\s*|\s+)(\pL[^\d]{2,}?)\)?$`)
)

// cutPlace separates a place of birth from the date before it.
func cutPlace(text string) (date, place string) {
	if !strings.ContainsFunc(text, unicode.IsLetter) {
		return text, ""
	}
	m := birthPlace.FindStringSubmatch(text)
	if m == nil || approximate.MatchString("1980 "+Fold(m[2])) || age.MatchString(Fold(text)) || findMonth(key(m[2])) != "" ||
		fillerWords[key(m[2])] || unknownParts[strings.Fields(key(m[2]))[0]] || key(m[2]) == "utc" || key(m[2]) == "gmt" {
		return text, ""
	}
	if strings.Contains(m[2], "(") {
		m[2] += ")"
	}
	return m[1], m[2]
}

// ReadBirths reads a date of birth, a range ("vers 1980", "1984/1985") or alternatives ("1980 ou 1985"), with a place that
// may follow. An empty text gives none. doubt is set when a birth was read but should be checked.
func (r Dates) ReadBirths(text string) (births []watchlist.Birth, doubt, err *Error) {
	if Empty(text) {
		return nil, nil, nil
	}
	text, place := cutPlace(docnum.Digits(text))
	for _, part := range splitDates(text) {
		b, err := r.readBirth(strings.TrimSpace(part))
		if err != nil {
			return nil, nil, err
		}
		b.Place = place
		readings := []watchlist.Birth{b}
		if year := r.findYearInDay(b); year != 0 {
			readings[0].From, doubt = watchlist.PartialDate{Year: year}, DoubtYearDay
		} else if next, ok := findShiftedBirth(b, part); ok {
			readings, doubt = append(readings, next), DoubtBirthHour
		}
		for _, b := range readings {
			if err := CheckBirth(b, r.Today); err != nil {
				return nil, nil, err
			}
			if !b.To.IsZero() && b.To.String() < b.From.String() {
				return nil, nil, ErrRange
			}
			if !b.From.IsZero() && !slices.Contains(births, b) {
				births = append(births, b)
			}
		}
	}
	return births, doubt, nil
}

// findShiftedBirth returns the day after a birth whose text has an hour past noon. Programs store a birthday as its midnight, and
// export that in another zone: 23:00 UTC on the 11th is the 12th in Lagos. But a register may also give the hour of the birth.
func findShiftedBirth(b watchlist.Birth, text string) (next watchlist.Birth, ok bool) {
	if clock, _ := ReadClock(text); clock.SinceMidnight <= 12*time.Hour || b.From.Day == 0 || !b.To.IsZero() {
		return next, false
	}
	day := time.Date(b.From.Year, time.Month(b.From.Month), b.From.Day+1, 0, 0, 0, 0, time.UTC)
	b.From = watchlist.PartialDate{Year: day.Year(), Month: int(day.Month()), Day: day.Day()}
	return b, true
}

func (r Dates) readBirth(text string) (b watchlist.Birth, err *Error) {
	if d, err := watchlist.ParsePartialDate(text); err == nil {
		return watchlist.Birth{From: d}, nil
	}
	if len(text) == len("02/01/2006") && strings.Count(text, "/") == 2 && text[len(text)-1] != '?' { // the usual form needs no patterns
		b.From, err = r.Read(text)
		return b, err
	}
	text = Fold(text)
	if m := approximate.FindStringSubmatch(text); m != nil {
		if b, err = r.readBirth(m[1] + m[2]); err != nil || b.From.IsZero() || !b.To.IsZero() {
			return b, err
		}
		year := b.From.Year
		b.From, b.To = watchlist.PartialDate{Year: year - ApproximateYears}, watchlist.PartialDate{Year: year + ApproximateYears}
		return b, nil
	}
	from, to := text, ""
	if m := yearRange.FindStringSubmatch(text); m != nil {
		from, to = m[1], m[1][:4-len(m[2])]+m[2]
	} else if m := dateRange.FindStringSubmatch(clockTime.ReplaceAllString(text, "")); m != nil {
		from, to = m[1]+m[2], m[3]
	} else if age.MatchString(text) {
		return b, ErrAge
	}
	if b.From, err = r.Read(from); err == nil {
		b.To, err = r.Read(to)
	}
	return b, err
}

// findYearInDay returns the year that somebody typed into a column of dates, which then showed it as a day: day 1984 is
// 6 June 1905. It returns 0 for any other birth.
func (r Dates) findYearInDay(b watchlist.Birth) int {
	if b.From.Year != 1905 || b.From.Day == 0 || !b.To.IsZero() {
		return 0
	}
	days := int(time.Date(1905, time.Month(b.From.Month), b.From.Day, 0, 0, 0, 0, time.UTC).Sub(dayZero).Hours() / 24)
	if days < 1900 || days > r.Today.Year() {
		return 0
	}
	return days
}

// ReadOneBirth is ReadBirths for a field that takes a single birth, and has nowhere to show a doubt. An empty text gives
// the zero birth.
func (r Dates) ReadOneBirth(text string) (watchlist.Birth, *Error) {
	births, doubt, err := r.ReadBirths(text)
	switch {
	case doubt == DoubtYearDay:
		return watchlist.Birth{}, ErrTooOld
	case doubt != nil:
		return watchlist.Birth{}, doubt
	case len(births) > 1:
		return watchlist.Birth{}, &Error{"birth_several", "several dates stand where one is expected: keep one, " +
			"or write a range like 1980-1985"}
	case len(births) == 0:
		return watchlist.Birth{}, err
	}
	return births[0], nil
}
