package registry

import "vigie/watchlist"

// holdKey names a hold. Those on one person lie together.
func holdKey(person watchlist.EntryID, record watchlist.AdjudicationID) []byte {
	return []byte(string(person) + "/" + string(record))
}

// Holds lists the holds on a person.
func (s *Store) Holds(person watchlist.EntryID) ([]watchlist.Hold, error) {
	return read(s, func(v *View) ([]watchlist.Hold, error) { return v.Holds(person) })
}

// Holds lists the holds on a person.
func (v *View) Holds(person watchlist.EntryID) ([]watchlist.Hold, error) {
	return allWithPrefix[watchlist.Hold](v, bucketHolds, holdKey(person, ""))
}

// PutHold stores a hold.
func (t *Tx) PutHold(h watchlist.Hold) error {
	return t.putAs(bucketHolds, holdKey(h.Person, h.Record), h)
}

// DropHold deletes the hold of a hit or a hit report, if there is one.
func (t *Tx) DropHold(person watchlist.EntryID, record watchlist.AdjudicationID) error {
	return t.dropAny(bucketHolds, holdKey(person, record))
}
