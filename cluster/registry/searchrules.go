package registry

import (
	"vigie/watchlist"
)

// RuleChanges lists the decisions on the search rules in the order of their numbers, which
// begin at 1 and leave none out.
func (s *Store) RuleChanges() ([]watchlist.RuleChange, error) {
	return RuleChanges.List(s)
}
