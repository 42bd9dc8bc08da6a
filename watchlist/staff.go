package watchlist

import (
	"slices"
	"strings"
)

// Posting says which edge posts may have an account's password. Apply sets it, from feature level 11 on.
type Posting struct {
	// Offices has the OfficeKey of each post to which the account was assigned with its present password, separated by spaces.
	// It is empty for an account that nobody has assigned since the upgrade.
	Offices string `cbor:"1,keyasint,omitempty"`
	// IssuedAt is when the password was last set or ended at home, in Unix milliseconds.
	IssuedAt int64 `cbor:"2,keyasint,omitempty"`
	// ChosenHash is the hash of the password that the person has since chosen at the edge post ChosenAt. It opens nothing at home, which
	// keeps it only for a machine that replaces that post.
	ChosenHash string `cbor:"3,keyasint,omitempty"`
	ChosenAt   string `cbor:"4,keyasint,omitempty"`
	// FromHome marks an edge post's copy of an account that its home keeps.
	FromHome bool `cbor:"5,keyasint,omitempty"`
}

// Includes reports whether a post may have got the present password.
func (p Posting) Includes(post string) bool {
	key := OfficeKey(post)
	return key != "" && slices.Contains(strings.Split(p.Offices, " "), key)
}

// Add lets a post have the present password.
func (p *Posting) Add(post string) {
	if !p.Includes(post) {
		p.Offices = strings.Trim(p.Offices+" "+OfficeKey(post), " ")
	}
}

// CanBeStaff reports whether an edge post may hold this kind of account.
func (u *User) CanBeStaff() bool {
	return (u.Role == RoleOfficer || u.Role == RoleSupervisor) && u.Provider == ""
}

// IsStaffOf reports whether the account is assigned to an edge post. It may be disabled, or lack a password.
func (u *User) IsStaffOf(post string) bool {
	return u.CanBeStaff() && SameOffice(u.Post, post) && u.Posting.Includes(post)
}

// NeedsPassword reports whether a move or a theft has ended the account's password.
func (u *User) NeedsPassword() bool {
	return u.Provider == "" && u.PasswordHash == "" && u.Posting.ChosenHash == ""
}

// StaffLogin returns the name under which an edge post finds its copy of a home's account. No login has a space, so a local account
// with the same login keeps working.
func StaffLogin(login string) string { return "home " + login }

// LoginKey returns the name under which the registry finds the account.
func (u *User) LoginKey() string {
	if u.Posting.FromHome {
		return StaffLogin(u.Login)
	}
	return u.Login
}

// SameAccount reports whether two names mean one account. The staff of an edge post have the same id there as at home.
func SameAccount(a, b string) bool {
	_, idA := SplitAccount(a)
	_, idB := SplitAccount(b)
	return idA == idB
}

// HeldAccount is an account as an edge post holds it under its home's orders.
type HeldAccount struct {
	// Account has Staff, Decides and Disabled as they hold at the post.
	Account PostAccount `cbor:"1,keyasint"`
	// The other fields are those of the User, and are given for staff only.
	PasswordHash string `cbor:"2,keyasint,omitempty"`
	IssuedAt     int64  `cbor:"3,keyasint,omitempty"`
	LastSignInAt int64  `cbor:"4,keyasint,omitempty"`
	// DisabledAt is set while a dismissal is the post's own, and not yet the home's. It needs feature level 12.
	DisabledAt int64 `cbor:"5,keyasint,omitempty"`
}
