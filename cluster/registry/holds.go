package registry

import "vigie/watchlist"

// Holds lists the holds on a person.
func (s *Store) Holds(person watchlist.EntryID) ([]watchlist.Hold, error) {
	return Holds.ListOf(s, person)
}
