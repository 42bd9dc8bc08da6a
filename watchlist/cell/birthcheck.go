package cell

import (
	"time"

	"vigie/watchlist"
)

// The errors of births that no traveller or wanted person has.
var (
	ErrNotBorn = &Error{"birth_future", "the date of birth lies in the future: check the year, and write it with four digits"}
	ErrTooOld  = &Error{"birth_too_old", "nobody who was born then lives, and programs write such a date for an unknown one: " +
		"correct it, or leave it out"}
	ErrBornToday = &Error{"birth_today", "this day lies in the last week, and programs write today for an unknown date: " +
		"correct it, leave it out, or give a newborn's month alone"}
)

// newbornDays is how long a file may have been under way since a program filled in its own date.
const newbornDays = 7

// CheckBirth is the one judge of a birth that was read, from whatever source. A birth that fails would rule a listed person out, so
// the caller refuses it where somebody can correct it, and otherwise takes the birth for unknown. An unknown birth passes.
func CheckBirth(b watchlist.Birth, today time.Time) *Error {
	switch {
	case b.From.IsZero():
		return nil
	case b.IsTooOld():
		return ErrTooOld
	case b.From.Year < today.Year()-1: // Nearly all births end here, without the work of the calendar.
		return nil
	case b.From.String() > today.AddDate(0, 0, 1).Format(time.DateOnly): // It may be tomorrow further east.
		return ErrNotBorn
	case b.From.Day != 0 && b.From.String() >= today.AddDate(0, 0, -newbornDays).Format(time.DateOnly):
		return ErrBornToday
	}
	return nil
}

// minSharers is the fewest persons whose common birthday is no coincidence. Two may be twins.
const minSharers = 3

// FindSharedBirth returns the day that a program has written into a file for the births that it did not know, or the zero date.
// births has each person's birth by name. Such a day is that of most persons. For the day from which computers count, a tenth of
// them is enough, although registers write it too, for those born in 1970.
func FindSharedBirth(births map[string]watchlist.Birth) watchlist.PartialDate {
	sharers, dated := map[watchlist.PartialDate]int{}, 0
	for _, b := range births {
		if !b.From.IsZero() {
			dated++
		}
		if b.From.Day != 0 {
			sharers[b.From]++
		}
	}
	for day, n := range sharers {
		if n >= minSharers && 2*n > dated {
			return day
		}
	}
	for _, day := range []watchlist.PartialDate{{Year: 1970, Month: 1, Day: 1}, {Year: 1969, Month: 12, Day: 31}} {
		if n := sharers[day]; n >= minSharers && 10*n > dated {
			return day
		}
	}
	return watchlist.PartialDate{}
}
