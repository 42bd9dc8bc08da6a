package registry

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// Disclosure lets a partner see more of one entry than the sharing policy grants.
type Disclosure struct {
	To     watchlist.Country `cbor:"1,keyasint"`
	Entry  watchlist.EntryID `cbor:"2,keyasint"`
	Groups sharing.Groups    `cbor:"3,keyasint"`
	// By decided it last, at a stamped time, for Reason.
	By     string `cbor:"4,keyasint"`
	At     int64  `cbor:"5,keyasint"`
	Reason string `cbor:"6,keyasint"`
	// Index is the raft index of the decision, or of the entry's newest leaf: the partner
	// needs the groups anew with each.
	Index uint64 `cbor:"7,keyasint"`
}

// DisclosureKey names what is disclosed of an entry to a partner.
func DisclosureKey(to watchlist.Country, e watchlist.EntryID) []byte {
	return []byte(string(to) + "/" + string(e))
}

// Disclosed is what a partner has disclosed of one of its entries here.
type Disclosed struct {
	Entry watchlist.EntryID `cbor:"1,keyasint"`
	Parts []DisclosedPart   `cbor:"2,keyasint"`
}

// ListPhotos returns the photos that are disclosed.
func (d Disclosed) ListPhotos() []watchlist.BlobID {
	for _, p := range d.Parts {
		var x feed.Disclosure
		if p.Group != sharing.Photo || command.Unmarshal(p.Disclosure, &x) != nil {
			continue
		}
		if e, err := x.Entry(); err == nil {
			return photosOf(e)
		}
	}
	return nil
}

// DisclosedPart is one group of fields, the newest version that came.
type DisclosedPart struct {
	Group sharing.Groups `cbor:"1,keyasint"`
	// Disclosure is the encoded feed.Disclosure, which held against the entry's signed
	// leaf At, a stamped time in Unix milliseconds.
	Disclosure []byte `cbor:"2,keyasint"`
	At         int64  `cbor:"3,keyasint"`
}

// Disclosures lists what is disclosed to partners, in the order of Index.
func (s *Store) Disclosures() ([]Disclosure, error) { return read(s, (*View).Disclosures) }

// Disclosures lists what is disclosed to partners, in the order of Index.
func (v *View) Disclosures() ([]Disclosure, error) {
	list, err := Disclosures.List(v)
	slices.SortStableFunc(list, func(a, b Disclosure) int { return cmp.Compare(a.Index, b.Index) })
	return list, err
}
