package registry

import (
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// SharingDecision is a sharing policy that was put in force: by whom, when (stamped,
// Unix milliseconds) and at which raft index.
type SharingDecision struct {
	Policy sharing.Policy `cbor:"1,keyasint"`
	By     string         `cbor:"2,keyasint"`
	At     int64          `cbor:"3,keyasint"`
	Index  uint64         `cbor:"4,keyasint"`
}

// Border gives what this country is to its partners, or watchlist.ErrNotFound.
func (s *Store) Border() (watchlist.Border, error) { return Border.Get(s) }

// SharingDecisions lists the sharing policies so far, oldest first; the last is in
// force.
func (s *Store) SharingDecisions() ([]SharingDecision, error) {
	return SharingDecisions.List(s)
}

// Partner gives the record of a partner, or watchlist.ErrNotFound.
func (s *Store) Partner(c watchlist.Country) (watchlist.Partner, error) {
	return Partners.Get(s, c)
}

// Partners lists the partners by country.
func (s *Store) Partners() ([]watchlist.Partner, error) { return Partners.List(s) }
