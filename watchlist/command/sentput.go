package command

import "vigie/watchlist"

// SentPut stores what senders have last sent. It changes no item, and skips those that are gone or are another service's.
type SentPut struct {
	Versions []watchlist.SentVersion `cbor:"1,keyasint"`
}
