package watchlist

import (
	"slices"
	"strings"
)

// PostAccount is an account of an edge post, with what the post's home has decided about it.
type PostAccount struct {
	// ID, Login and Role are as the post has reported them.
	ID    string `cbor:"1,keyasint"`
	Login string `cbor:"2,keyasint,omitempty"`
	Role  Role   `cbor:"3,keyasint,omitempty"`
	// Decides tells that the home has appointed the account to the second line, and Disabled that the home has shut it out.
	Decides  bool `cbor:"4,keyasint,omitempty"`
	Disabled bool `cbor:"5,keyasint,omitempty"`
	// Key tells that it is an API key, whose label is in Login. Closed tells that the post itself has disabled, revoked or deleted it.
	Key    bool `cbor:"6,keyasint,omitempty"`
	Closed bool `cbor:"7,keyasint,omitempty"`
	// Service is as User.Authority. A post reports it from feature level 11 on.
	Service string `cbor:"8,keyasint,omitempty"`
	// FullName is as in User, and is reported from the same level on.
	FullName string `cbor:"9,keyasint,omitempty"`
}

// MaxPostAccounts bounds the accounts that a post reports, and also those that its home appoints or disables.
const MaxPostAccounts = 250

// HasOrder reports whether the home has appointed or disabled the account.
func (a PostAccount) HasOrder() bool { return a.Decides || a.Disabled }

// Validate lists what is wrong with an account that a post reports.
func (a PostAccount) Validate() ValidationError {
	k := &checker{}
	k.text("/id", a.ID, MaxShort, true)
	k.text("/login", a.Login, MaxShort, false)
	k.text("/service", a.Service, MaxShort, false)
	k.text("/full_name", a.FullName, MaxShort, false)
	oneOf(k, "/role", a.Role, RoleOfficer, RoleSupervisor, RoleAdministrator, RolePartner, RoleAuditor, RoleNode)
	return k.errs
}

// MayDecide reports whether the account's verdicts and measures count as the second line's.
func (a PostAccount) MayDecide() bool { return a.Decides && !a.Disabled }

// FindPostAccount returns the account with an id, or the zero value.
func FindPostAccount(accounts []PostAccount, id string) PostAccount {
	if i := slices.IndexFunc(accounts, func(a PostAccount) bool { return a.ID == id }); i >= 0 {
		return accounts[i]
	}
	return PostAccount{}
}

// SplitAccount takes apart the name "POST/ID" under which a home knows an edge post's account. For other accounts, post is "".
func SplitAccount(name string) (post, id string) {
	if post, id, ok := strings.Cut(name, "/"); ok {
		return post, id
	}
	return "", name
}
