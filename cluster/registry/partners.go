package registry

import (
	"encoding/binary"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

var keyBorder = []byte("border")

// SharingDecision is a sharing policy that was put in force: by whom, when (stamped,
// Unix milliseconds) and at which raft index.
type SharingDecision struct {
	Policy sharing.Policy `cbor:"1,keyasint"`
	By     string         `cbor:"2,keyasint"`
	At     int64          `cbor:"3,keyasint"`
	Index  uint64         `cbor:"4,keyasint"`
}

// Border gives what this country is to its partners, or watchlist.ErrNotFound.
func (s *Store) Border() (watchlist.Border, error) { return read(s, (*View).Border) }

// Border gives what this country is to its partners, or watchlist.ErrNotFound.
func (v *View) Border() (watchlist.Border, error) {
	return getAs[watchlist.Border](v, bucketBorder, keyBorder)
}

// PutBorder stores what this country is to its partners.
func (t *Tx) PutBorder(b watchlist.Border) error { return t.putAs(bucketBorder, keyBorder, b) }

// SharingDecisions lists the sharing policies so far, oldest first; the last is in
// force.
func (s *Store) SharingDecisions() ([]SharingDecision, error) {
	return read(s, (*View).SharingDecisions)
}

// SharingDecisions lists the sharing policies so far, oldest first.
func (v *View) SharingDecisions() ([]SharingDecision, error) {
	return allAs[SharingDecision](v, bucketSharing)
}

// PutSharing stores a sharing policy under its version.
func (t *Tx) PutSharing(d SharingDecision) error {
	return t.putAs(bucketSharing, binary.BigEndian.AppendUint64(nil, d.Policy.Version), d)
}

// Partner gives the record of a partner, or watchlist.ErrNotFound.
func (s *Store) Partner(c watchlist.Country) (watchlist.Partner, error) {
	return read(s, func(v *View) (watchlist.Partner, error) { return v.Partner(c) })
}

// Partner gives the record of a partner, or watchlist.ErrNotFound.
func (v *View) Partner(c watchlist.Country) (watchlist.Partner, error) {
	return getAs[watchlist.Partner](v, bucketPartners, []byte(c))
}

// Partners lists the partners by country.
func (s *Store) Partners() ([]watchlist.Partner, error) { return read(s, (*View).Partners) }

// Partners lists the partners by country.
func (v *View) Partners() ([]watchlist.Partner, error) {
	return allAs[watchlist.Partner](v, bucketPartners)
}

// PutPartner stores the record of a partner under its country.
func (t *Tx) PutPartner(p watchlist.Partner) error {
	return t.putAs(bucketPartners, []byte(p.Card.Country), p)
}

// DropPartner removes the record of a partner; there must be one.
func (t *Tx) DropPartner(c watchlist.Country) error { return t.drop(bucketPartners, []byte(c)) }
