package registry

import (
	"vigie/watchlist"
)

// FamilyChanges lists the changes to the table of spelling families in the order of
// their numbers, which begin at 1 and leave none out.
func (s *Store) FamilyChanges() ([]watchlist.FamilyChange, error) {
	return FamilyChanges.List(s)
}
