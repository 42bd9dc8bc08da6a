package command

import "vigie/watchlist"

// RulesPropose proposes other search rules. The actor must be the account of an
// administrator. Rules that are stricter only hold at once.
type RulesPropose struct {
	Rules  watchlist.SearchRules `cbor:"1,keyasint"`
	Reason string                `cbor:"2,keyasint"`
}

// RulesReview decides on proposed search rules. The actor must be the account of an
// administrator, and to accept them another one than who proposed them.
type RulesReview struct {
	Number uint64 `cbor:"1,keyasint"`
	Accept bool   `cbor:"2,keyasint"`
	Reason string `cbor:"3,keyasint"`
}
