package cell

import (
	"strconv"
	"strings"
	"time"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// clockTime matches the time of day at the end of a folded date. Its groups are hour, minute, second, "a" or "p", and the zone.
var clockTime = lazyregexp.New(`(?:t|,? (?:a |as |at )?)(\d{1,2})(?:h|[:h](\d\d)(?::(\d\d(?:[.,]\d+)?))?)` +
	`(?: ?([ap])m)?(?: ?(z|utc|gmt|[+-]\d\d(?::?\d\d)?))?$`)

// The errors of times.
var (
	ErrNoSuchTime = &Error{"time_form", "the day has no such time: write it like 2029-12-31T18:00, which is in UTC"}
	ErrNeedsDay   = &Error{"time_needless", "this takes a day, and can't keep an hour: leave the time out"}
)

// Clock is the time of day that a text gives with a date.
type Clock struct {
	// IsSet tells that the text has a time, and HasZone that it also names the zone. A time without one is in UTC.
	IsSet, HasZone bool
	// SinceMidnight is the time as it is written, and Offset how far its zone lies east of UTC.
	SinceMidnight, Offset time.Duration
}

// ReadClock reads the time of day at the end of a date, or in the fraction of a spreadsheet's count of days. Dates.Read passes
// over it, so whoever keeps or refuses an hour asks here.
func ReadClock(text string) (Clock, *Error) {
	if len(text) <= len(time.DateOnly) && !strings.ContainsAny(text, ".,") {
		return Clock{}, nil
	}
	text = Fold(docnum.Digits(text))
	if m := dayNumber.FindStringSubmatch(text); m != nil && m[3] != "" {
		fraction := time.Duration(readDecimal("0"+m[3]) * float64(24*time.Hour))
		return Clock{IsSet: true, SinceMidnight: fraction.Round(time.Second)}, nil
	}
	m := clockTime.FindStringSubmatch(text)
	if m == nil {
		return Clock{}, nil
	}
	hour, minute, second, half, zone := atoi(m[1]), atoi(m[2]), readDecimal(m[3]), m[4], m[5]
	if half != "" && hour == 12 {
		hour = 0
	}
	if half == "p" && hour < 12 {
		hour += 12
	}
	c := Clock{IsSet: true, HasZone: zone != "", Offset: readOffset(zone)}
	c.SinceMidnight = time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute + time.Duration(second*float64(time.Second))
	if c.SinceMidnight > 24*time.Hour || minute > 59 || second >= 60 || c.Offset.Abs() > 14*time.Hour {
		return Clock{}, ErrNoSuchTime
	}
	c.SinceMidnight = c.SinceMidnight.Round(time.Millisecond)
	return c, nil
}

// ReadDay is Read for a field that keeps no hour. It refuses any time but midnight.
func (r Dates) ReadDay(text string) (watchlist.PartialDate, *Error) {
	d, err := r.Read(text)
	if clock, badTime := ReadClock(text); err == nil && (badTime != nil || clock.SinceMidnight != 0) {
		return watchlist.PartialDate{}, ErrNeedsDay
	}
	return d, err
}

// readDecimal returns the value of digits with a point or a comma, or 0 for "".
func readDecimal(text string) float64 {
	number, _ := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	return number
}

// readOffset reads a zone such as "+01:00" or "-01". Any zone without a sign is UTC.
func readOffset(zone string) time.Duration {
	if !strings.ContainsAny(zone, "+-") {
		return 0
	}
	offset := time.Duration(atoi(zone[1:3]))*time.Hour + time.Duration(atoi(strings.TrimPrefix(zone[3:], ":")))*time.Minute
	if zone[0] == '-' {
		return -offset
	}
	return offset
}
