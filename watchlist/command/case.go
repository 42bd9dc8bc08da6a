package command

import "vigie/watchlist"

// CaseOpen begins a case. Apply sets its id, its steps but for one to begin with, and of
// an incident the deadline. With a Watch, a case that is open for the same thing is the
// result. The notice of an export brings its own id, and is closed at once.
type CaseOpen struct {
	Case watchlist.Case `cbor:"1,keyasint"`
}

// CaseAdd adds a step to a case. The actor must be the account of an administrator.
type CaseAdd struct {
	ID   watchlist.CaseID   `cbor:"1,keyasint"`
	Step watchlist.CaseStep `cbor:"2,keyasint"`
}

// CanaryPut marks an entry as one that nobody has business with, or, with Drop, no more.
type CanaryPut struct {
	Canary watchlist.Canary `cbor:"1,keyasint"`
	Drop   bool             `cbor:"2,keyasint,omitempty"`
}
