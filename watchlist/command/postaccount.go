package command

import "vigie/watchlist"

// PostAccountPut records what a home has decided about an account of one of its edge posts.
type PostAccountPut struct {
	Post     string `cbor:"1,keyasint"`
	Account  string `cbor:"2,keyasint"`
	Decides  bool   `cbor:"3,keyasint,omitempty"`
	Disabled bool   `cbor:"4,keyasint,omitempty"`
}

// PostAccountsReport records which accounts an edge post has. What the home has decided about them stays as it is.
type PostAccountsReport struct {
	// Feed tells the post from an earlier one of the same name.
	Feed     string                  `cbor:"1,keyasint"`
	Accounts []watchlist.PostAccount `cbor:"2,keyasint,omitempty"`
}

// StaffReport records at home how an edge post holds its accounts. It can take rights away, and gives none.
type StaffReport struct {
	Feed string `cbor:"1,keyasint"`
	// Heard is the version of the accounts that the post has taken over, or 0.
	Heard int64                   `cbor:"2,keyasint,omitempty"`
	Held  []watchlist.HeldAccount `cbor:"3,keyasint,omitempty"`
}

// HomeStaff stores at an edge post what its home says of its accounts. A long one is applied in parts, of which the last has Version.
type HomeStaff struct {
	// Staff are copies of the home's accounts. One that is disabled has nothing but its id.
	Staff []watchlist.User `cbor:"1,keyasint,omitempty"`
	// Unknown are the copies whose accounts a restore of the home has lost. They become local accounts.
	Unknown []watchlist.UserID `cbor:"2,keyasint,omitempty"`
	// Orders say who decides and which local accounts are disabled. They count only with Version.
	Orders  []watchlist.PostAccount `cbor:"3,keyasint,omitempty"`
	Version int64                   `cbor:"4,keyasint,omitempty"`
	// Reopened are the Staff that the home sends as working although the post has reported them as disabled. The post fills it in.
	// Any other disabled copy stays so: it was disabled after the report, and the home has yet to hear of that.
	Reopened []watchlist.UserID `cbor:"5,keyasint,omitempty"`
	// Keys are copies of all the home's keys for this post. They count only with Version, and need feature level 15.
	Keys []watchlist.APIKey `cbor:"6,keyasint,omitempty"`
}
