package command

import "vigie/watchlist"

// PasskeyPut gives an account one passkey more. Apply sets its times.
type PasskeyPut struct {
	User    watchlist.UserID  `cbor:"1,keyasint"`
	Passkey watchlist.Passkey `cbor:"2,keyasint"`
}

// PasskeyDrop takes a passkey from an account, by its id.
type PasskeyDrop struct {
	User watchlist.UserID `cbor:"1,keyasint"`
	ID   []byte           `cbor:"2,keyasint"`
}

// PasskeyUse begins a session that a passkey has opened, and notes the authenticator's
// counter, in one step: of two copies of an authenticator only one gets in.
type PasskeyUse struct {
	ID      []byte            `cbor:"1,keyasint"`
	Counter uint32            `cbor:"2,keyasint,omitempty"`
	Session watchlist.Session `cbor:"3,keyasint"`
	// Account is as in SessionPut.
	Account uint64 `cbor:"4,keyasint,omitempty"`
}
