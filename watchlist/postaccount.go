package watchlist

import "strings"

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

	// The remaining fields need feature level 11.

	// Staff tells that the home keeps the account, and sets all of this record. Left then tells that the account must no longer work at
	// the post, and Closed that the post does not hold it.
	Staff bool `cbor:"10,keyasint,omitempty"`
	Left  bool `cbor:"11,keyasint,omitempty"`
	// ChangedAt is the EdgePost.AccountsVersion of the home's last change, and GrantedAt that of the last one which gave a right.
	ChangedAt int64 `cbor:"12,keyasint,omitempty"`
	GrantedAt int64 `cbor:"13,keyasint,omitempty"`
	// Renewed tells that the account has lost its appointment, because somebody else has set its password at the post.
	Renewed bool `cbor:"14,keyasint,omitempty"`

	// AppointedAt takes the place of GrantedAt for an appointment, from feature level 12 on. GrantedAt then dates the opening alone.
	AppointedAt int64 `cbor:"15,keyasint,omitempty"`

	// DisabledAt and DemotedAt are when the home set Disabled and cleared Decides. They are 0 if that was before feature level 15.
	DisabledAt int64 `cbor:"16,keyasint,omitempty"`
	DemotedAt  int64 `cbor:"17,keyasint,omitempty"`
}

// AsOf returns the account with the rights that it had at a time, as far as it has lost some since.
func (a PostAccount) AsOf(at int64) PostAccount {
	a.Disabled = a.Disabled && at >= a.DisabledAt
	a.Decides = a.Decides || (a.AppointedAt <= at && at < a.DemotedAt)
	return a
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
func (a PostAccount) MayDecide() bool { return a.Decides && !a.Disabled && !a.Renewed }

// MayHaveDecided reports whether a home accepts the account's decisions. Those from before a renewal may arrive after the news of it,
// and the post allows no later ones.
func (a PostAccount) MayHaveDecided() bool { return (a.Decides || a.Renewed) && !a.Disabled }

// HasNotHeard reports whether the post has yet to take over the last change of an account. A post of release 1.1.0 does not tell.
func (p *EdgePost) HasNotHeard(a PostAccount) bool {
	return p.AccountsHeard > 0 && a.ChangedAt > p.AccountsHeard
}

// FindPostAccount returns the account with an id, or the zero value.
func FindPostAccount(accounts []PostAccount, id string) PostAccount {
	return FindOrZero(accounts, func(a PostAccount) bool { return a.ID == id })
}

// SplitAccount takes apart the name "POST/ID" under which a home knows an edge post's account. For other accounts, post is "".
func SplitAccount(name string) (post, id string) {
	if post, id, ok := strings.Cut(name, "/"); ok {
		return post, id
	}
	return "", name
}
