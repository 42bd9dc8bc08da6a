package backend

import (
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// Calendar confirms the node's date, and knows what ends when. It needs no quorum.
type Calendar interface {
	// ConfirmDate ends a doubt about the clock. It refuses with ErrOtherDate, ErrClockJump or ErrDateContradicted.
	ConfirmDate(day watchlist.PartialDate) error
	// CountEnding counts the active entries that end if the clock in doubt is right.
	CountEnding(doubt watchlist.ClockDoubt) (int, error)
	// ListExpiries returns the ends that are due to be announced, the earliest first.
	ListExpiries() []upkeep.Expiry
	// DescribeCertificateProblem says what is wrong with the organisation's own certificate.
	DescribeCertificateProblem() string
	// CheckDate refuses a day as ConfirmDate would, and changes nothing.
	CheckDate(day watchlist.PartialDate) error
}
