package command

import "vigie/watchlist"

// SessionTouch notes that a session was used At, in Unix milliseconds. Unlike SessionPut, it can't bring an ended session back.
type SessionTouch struct {
	TokenHash string `cbor:"1,keyasint"`
	At        int64  `cbor:"2,keyasint"`
}

// TwoFactorsPut records the roles of which a member's configuration demands two factors. All members then demand them.
// Only release 1.5.0 and earlier ones write it.
type TwoFactorsPut struct {
	Node  watchlist.NodeID `cbor:"1,keyasint"`
	Roles []watchlist.Role `cbor:"2,keyasint,omitempty"`
}

// Ends reports whether a session may have begun with the command's ProviderSignIn. That holds for a session of User that names none.
func (c SessionDrop) Ends(s *watchlist.Session) bool {
	return s.ProviderSignIn == c.ProviderSignIn || s.ProviderSignIn == "" && s.User == c.User
}
