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
