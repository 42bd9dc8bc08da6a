package feed

import "vigie/watchlist/sharing"

// Unfit says why a record that its origin shows can't be used: its leaf counts like any
// other, but there is no copy. "" is for one that can. The words are stable.
type Unfit string

// The reasons, beside those of sharing.Beyond.
const (
	// UnfitRecord: Validate refuses what the origin wrote.
	UnfitRecord Unfit = "invalid_record"
	// UnfitIssuer: a reported document that another country has issued.
	UnfitIssuer = Unfit(sharing.CodeForeignDocument)
	// UnfitRun: a reported run of more than sharing.MaxRun numbers.
	UnfitRun = Unfit(sharing.CodeLongRun)
)
