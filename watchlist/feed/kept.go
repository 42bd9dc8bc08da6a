package feed

import (
	"bytes"
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Kept is what an origin stores of a leaf beside its records: enough to serve the leaf
// again as long as its record has not changed. Once it has, the hash alone is kept, and
// with it go the salts, so that nobody can test a guess against the hash.
type Kept struct {
	Hash []byte `cbor:"1,keyasint"`
	// Leaf has no commitment here; nil for an elided leaf, which has nothing below.
	Leaf *Leaf `cbor:"2,keyasint,omitempty"`
	// Seed and Withheld are as in Item.
	Seed     []byte `cbor:"3,keyasint,omitempty"`
	Withheld []byte `cbor:"4,keyasint,omitempty"`
	// Salts are those of the withheld groups, joined in their order: a group can be
	// disclosed later, also when the secret that they came from is gone.
	Salts []byte `cbor:"5,keyasint,omitempty"`
	// Wrapped is the wrapped content key, of a Key.
	Wrapped []byte `cbor:"6,keyasint,omitempty"`
	// Extras are those of the entry that the leaf commits to; the entry may have more.
	Extras Extras `cbor:"7,keyasint,omitempty"`
	// End is what revocation sets say of the ending behind an entry's tombstone, or nil. It outlasts the entry's erasure.
	End *watchlist.AlertEnd `cbor:"8,keyasint,omitempty"`
	// Corrects tells that a recipient without this leaf may stop somebody on a wrong identity.
	Corrects bool `cbor:"9,keyasint,omitempty"`
}

// Keep gives what is to be stored of a leaf that was just published.
func (p Published) Keep() Kept {
	k := Kept{Hash: p.Hash, Leaf: p.Item.Leaf, Seed: p.Item.Seed, Withheld: p.Item.Withheld, Salts: p.salts, Extras: p.extras, End: p.End}
	k.Corrects = p.Corrects
	if p.Leaf.Type == Key {
		k.Wrapped = p.Item.Bodies[0]
	}
	return k
}

// Elided is what is kept of a leaf whose record changed.
func (k Kept) Elided() Kept { return Kept{Hash: k.Hash} }

// Live reports whether the leaf shows a record that has not changed since.
func (k Kept) Live() bool { return k.Leaf != nil && k.Leaf.Type == Put }

// Item gives the leaf as it travels. A live one needs its record as it was published:
// e for an entry, r for a reported document.
func (k Kept) Item(e *watchlist.Entry, r *watchlist.ReportedDocument) (Item, error) {
	if k.Leaf == nil {
		return Elide(k.Hash), nil
	}
	b := Bodies{k.Wrapped}
	if k.Live() {
		var err error
		switch {
		case k.Leaf.Kind == KindEntry && e != nil && string(e.ID) == k.Leaf.Record && e.Revision == k.Leaf.Revision:
			b, err = EntryBodies(k.Extras.limit(e))
		case k.Leaf.Kind == KindReport && r != nil && string(r.ID) == k.Leaf.Record && r.Revision == k.Leaf.Revision:
			b, err = ReportBodies(k.Extras.limitReport(r))
		default:
			err = errors.New("feed: the record is not the one that was published")
		}
		if err != nil {
			return Item{}, err
		}
	}
	return newItem(*k.Leaf, k.Seed, k.Withheld, b), nil
}

// withheldSalts joins the salts of the groups that are not shown.
func withheldSalts(shown sharing.Groups, salts [6][]byte) []byte {
	var out [][]byte
	for i, g := range sharing.Each() {
		if !shown.Has(g) {
			out = append(out, salts[i])
		}
	}
	return bytes.Join(out, nil)
}

// IsWithdrawal reports whether the leaf takes an entry or a reported document off the list.
func (k Kept) IsWithdrawal() bool {
	return k.Leaf != nil && k.Leaf.Type == Tombstone && k.Leaf.Kind != KindHit
}

// IsUrgent reports whether the leaf withdraws a record or corrects its identity, so that whoever lacks it must be called.
func (k Kept) IsUrgent() bool { return k.IsWithdrawal() || k.Corrects }
