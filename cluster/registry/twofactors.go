package registry

import (
	"errors"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// keyTwoFactors is in bucketCluster once a member has demanded two factors of a role.
var keyTwoFactors = []byte("two-factors")

// TwoFactorDemands lists what the present members demand. A former member's demand is left out, since nobody could lift it.
func (v *View) TwoFactorDemands() (demands []command.TwoFactorsPut, err error) {
	stored, err := getOr(v, bucketCluster, keyTwoFactors, []command.TwoFactorsPut(nil))
	for _, demand := range stored {
		if _, err := Members.Get(v, demand.Node); err == nil {
			demands = append(demands, demand)
		} else if !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
	}
	return demands, err
}

// TwoFactorDemands is View.TwoFactorDemands on the present state.
func (s *Store) TwoFactorDemands() ([]command.TwoFactorsPut, error) {
	return read(s, (*View).TwoFactorDemands)
}

// TwoFactorRoles lists, in order, the roles of which any member demands two factors.
func (s *Store) TwoFactorRoles() (roles []watchlist.Role, err error) {
	demands, err := s.TwoFactorDemands()
	for _, demand := range demands {
		roles = append(roles, demand.Roles...)
	}
	slices.Sort(roles)
	return slices.Compact(roles), err
}

// PutTwoFactorDemands stores what the members demand.
func (t *Tx) PutTwoFactorDemands(demands []command.TwoFactorsPut) error {
	return t.putAs(bucketCluster, keyTwoFactors, demands)
}
