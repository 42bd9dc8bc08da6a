package backend

import (
	"errors"
	"time"

	"vigie/watchlist"
)

// Calendar confirms the node's date, and knows what ends when. It needs no quorum.
type Calendar interface {
	// ConfirmDate ends a doubt about the clock. It refuses with ErrOtherDate, ErrClockJump or ErrDateContradicted.
	ConfirmDate(day watchlist.PartialDate) error
	// CountEnding counts the active entries that end if the clock in doubt is right.
	CountEnding(doubt watchlist.ClockDoubt) (int, error)
	// ListExpiries returns the ends that are due to be announced, the earliest first.
	ListExpiries() []Expiry
	// DescribeCertificateProblem says what is wrong with the organisation's own certificate.
	DescribeCertificateProblem() string
	// CheckDate refuses a day as ConfirmDate would, and changes nothing.
	CheckDate(day watchlist.PartialDate) error
}

// The refusals of Calendar.ConfirmDate.
var (
	ErrOtherDate        = errors.New("the clock shows another date")
	ErrClockJump        = errors.New("the clock is too far ahead")
	ErrDateContradicted = errors.New("a time source contradicts the date")
)

// Expiry is the end of a certificate or key.
type Expiry struct {
	// Kind is one of those that the contract lists for Expiry. Name tells several of a kind apart.
	Kind, Name string
	At         time.Time
}
