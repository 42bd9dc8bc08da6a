package watchlist

import (
	"cmp"
	"time"
)

// Birth is one recorded date of birth: a partial date, or the range From..To
// when To is set ("about 1980 to 1984").
type Birth struct {
	From PartialDate `json:"date" cbor:"1,keyasint"`
	To   PartialDate `json:"to,omitzero" cbor:"2,keyasint,omitzero"`
	// Place is free text, "" when unknown.
	Place string `json:"place,omitempty" cbor:"3,keyasint,omitempty"`
}

// lastPlaceholderYear is the last year of the dates that programs write for none: spreadsheets count their days from 1899, 1900 or
// 1904, and show a bare year as a day of 1905.
const lastPlaceholderYear = 1905

// IsTooOld reports whether nobody who was born then lives. An entry that is stored with such a birth has an unknown one.
func (b Birth) IsTooOld() bool { return !b.From.IsZero() && b.From.Year <= lastPlaceholderYear }

// MayBeMinor reports whether a date of birth may mean a minor at now, Unix milliseconds. An unknown date does not.
func (b Birth) MayBeMinor(now int64) bool { return b.lastDay().After(findAdultsLastDay(now)) }

// Overlaps reports whether two dates of birth may mean the same day.
func (b Birth) Overlaps(other Birth) bool {
	return !b.firstDay().After(other.lastDay()) && !other.firstDay().After(b.lastDay())
}

func (b Birth) firstDay() time.Time {
	return time.Date(b.From.Year, time.Month(max(1, b.From.Month)), max(1, b.From.Day), 0, 0, 0, 0, time.UTC)
}

func (b Birth) lastDay() time.Time { return cmp.Or(b.To, b.From).latest() }
