package registry

import (
	"iter"

	"vigie/watchlist"
)

// ClearanceKey names a clearance: those of one entry lie together.
func ClearanceKey(entry watchlist.EntryID, id watchlist.AdjudicationID) []byte {
	return []byte(string(entry) + "/" + string(id))
}

// Clearances lists the travellers who are known to be others than the person of an
// entry, also those whose time is over.
func (s *Store) Clearances(entry watchlist.EntryID) ([]watchlist.Clearance, error) {
	return read(s, func(v *View) ([]watchlist.Clearance, error) { return v.Clearances(entry) })
}

// Clearances lists the clearances on an entry, or on all entries if entry is "".
func (v *View) Clearances(entry watchlist.EntryID) ([]watchlist.Clearance, error) {
	if entry == "" {
		return allAs[watchlist.Clearance](v, bucketClearances)
	}
	return allWithPrefix[watchlist.Clearance](v, bucketClearances, ClearanceKey(entry, ""))
}

// Clearance gives the one of an adjudication, or watchlist.ErrNotFound.
func (v *View) Clearance(entry watchlist.EntryID, id watchlist.AdjudicationID) (watchlist.Clearance, error) {
	return v.ClearanceAt(ClearanceKey(entry, id))
}

// ClearanceAt is Clearance for the key of a queue line.
func (v *View) ClearanceAt(key []byte) (watchlist.Clearance, error) {
	return getAs[watchlist.Clearance](v, bucketClearances, key)
}

// PutClearance stores a clearance in the place of that of its adjudication.
func (t *Tx) PutClearance(c watchlist.Clearance) error {
	return t.putAs(bucketClearances, ClearanceKey(c.Entry, c.Adjudication), c)
}

// DropClearance deletes a clearance, if there is one.
func (t *Tx) DropClearance(c watchlist.Clearance) error {
	return t.dropAny(bucketClearances, ClearanceKey(c.Entry, c.Adjudication))
}

// NewestClearances iterates over the clearances on all entries, the newest first.
func (s *Store) NewestClearances() iter.Seq2[watchlist.Clearance, error] {
	return listNewest[watchlist.Clearance](s, bucketClearances, term{kind: allClearances})
}
