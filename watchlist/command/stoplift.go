package command

import "vigie/watchlist"

// StopLift lets an account go on that was stopped for browsing too much: it sets the account's
// StopLiftedAt. The actor must be neither that account nor an API key that the account made.
type StopLift struct {
	User watchlist.UserID `cbor:"1,keyasint"`
}
