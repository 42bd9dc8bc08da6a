package command

import "vigie/watchlist"

// TroublesPut records what the alarm has found and sent. Each of Put is merged with the stored trouble of its id, and the troubles
// with the ids in Drop are forgotten.
type TroublesPut struct {
	Put  []watchlist.Trouble `cbor:"1,keyasint,omitempty"`
	Drop []string            `cbor:"2,keyasint,omitempty"`
}
