package watchlist

import (
	"fmt"
	"unicode/utf8"

	"vigie/watchlist/frozen"
)

// FirstNoticeDays is how long before an entry ends its owner is first told: four months, after SIS Regulation (EU) 2018/1862, Art. 39.
const FirstNoticeDays = 122

// HorizonDays is how many days ahead an end or a review is due, for the console, the commands and the metrics alike. It includes
// that article's last notice, fifteen days ahead.
const HorizonDays = 30

// The bounds of an extension. They are part of the replicated behaviour.
const (
	// MaxExtensions is how often one entry can be extended: it is entered anew after.
	MaxExtensions = 20
	// MinAssessment and MaxAssessment are what the assessment has, in characters.
	MinAssessment = 20
	MaxAssessment = 500
)

// Extension says that an entry is kept longer than was decided before, and on which
// individual assessment. Times are Unix milliseconds.
type Extension struct {
	At int64  `json:"at" cbor:"1,keyasint"`
	By string `json:"by" cbor:"2,keyasint"`
	// ReviewBy and ExpiresAt are the dates until then.
	ReviewBy   int64  `json:"review_by" cbor:"3,keyasint"`
	ExpiresAt  int64  `json:"expires_at" cbor:"4,keyasint"`
	Assessment string `json:"assessment" cbor:"5,keyasint"`
}

// Extends reports whether a version of an entry is to be reviewed or to end later than
// the one before. A draft has no dates to keep to yet, a withdrawn entry none any more.
func (e *Entry) Extends(before *Entry) bool {
	return before != nil && before.Status != StatusDraft && e.Status != StatusWithdrawn &&
		(e.ReviewBy > before.ReviewBy || e.ExpiresAt > before.ExpiresAt)
}

// CheckAssessment lists what is wrong with the assessment that an extension rests on.
func CheckAssessment(text string) ValidationError {
	c := &checker{}
	const at = "/extension_assessment"
	if n := utf8.RuneCountInString(frozen.TrimSpace(text)); n < MinAssessment {
		c.add(at, "required", fmt.Sprintf("the review or end date moves back: say in %d characters or more why this entry is still needed", MinAssessment))
	} else {
		c.text(at, text, MaxAssessment, true)
	}
	return c.errs
}

// counts reports whether the entry is held to its dates at now.
func (e *Entry) counts(now int64) bool {
	s := e.EffectiveStatus(now)
	return s == StatusActive || s == StatusSuspended
}

const dayMillis = 24 * 3600 * 1000

// EndsWithin reports whether the entry counts at now and will have ended after so many
// days more. Now is Unix milliseconds.
func (e *Entry) EndsWithin(days int, now int64) bool {
	return e.counts(now) && e.ExpiresAt <= now+int64(days)*dayMillis
}

// HasRunOut reports whether the entry has ended by its date alone. Its owner has then still to extend it or to end it.
func (e *Entry) HasRunOut(now int64) bool { return e.EffectiveStatus(now) == StatusExpired }

// ReviewWithin is like EndsWithin for the date of review. An earlier one that has passed counts too, and so does an entry that has run out.
func (e *Entry) ReviewWithin(days int, now int64) bool {
	return e.HasRunOut(now) || (e.counts(now) && e.ReviewBy <= now+int64(days)*dayMillis)
}

// Deadlines counts, of a country's own entries that count, those that their owner has to
// look at, and how often entries were extended.
type Deadlines struct {
	// Ending ends within FirstNoticeDays, Soon within HorizonDays.
	Ending, Soon int
	// Overdue should have been reviewed.
	Overdue int
	// RanOut have ended without anybody's decision.
	RanOut int
	// Extended entries were extended once or more, Extensions times in all.
	Extended, Extensions int
	// At is when that was counted, Unix milliseconds.
	At int64
}

// Count takes an entry into account; of it, only status, dates and extensions are read.
func (d *Deadlines) Count(e *Entry) {
	if e.EndsWithin(FirstNoticeDays, d.At) {
		d.Ending++
	}
	if e.EndsWithin(HorizonDays, d.At) {
		d.Soon++
	}
	if e.HasRunOut(d.At) {
		d.RanOut++
	} else if e.ReviewWithin(0, d.At) {
		d.Overdue++
	}
	if n := len(e.Extensions); n > 0 {
		d.Extended++
		d.Extensions += n
	}
}
