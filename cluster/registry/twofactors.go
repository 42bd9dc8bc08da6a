package registry

import (
	"errors"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// keyTwoFactors is in bucketCluster once a member has demanded two factors of a role.
var keyTwoFactors = []byte("two-factors")

// TwoFactorDemands lists what the present members demand whose files are not among the settings yet. A former member's demand is
// left out, since nobody could lift it.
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

// TwoFactorRoles lists, in order, the roles of which the settings or a member's file demand two factors.
func (s *Store) TwoFactorRoles() (roles []watchlist.Role, err error) {
	demands, err := read(s, (*View).TwoFactorDemands)
	if err != nil {
		return nil, err
	}
	// The settings are read last, since a demand ends when it moves there.
	settings, err := Settings.Get(s)
	for role := range strings.SplitSeq(settings.Values[watchlist.SettingTwoFactors].Value, ", ") {
		if role != "" {
			roles = append(roles, watchlist.Role(role))
		}
	}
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
