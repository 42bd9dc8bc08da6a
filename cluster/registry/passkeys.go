package registry

import "vigie/watchlist"

// keyring is the record of an account's passkeys.
type keyring struct {
	User watchlist.UserID    `cbor:"1,keyasint"`
	List []watchlist.Passkey `cbor:"2,keyasint"`
}

// Passkeys lists the passkeys of an account, oldest first; there may be none.
func (s *Store) Passkeys(user watchlist.UserID) ([]watchlist.Passkey, error) {
	return read(s, func(v *View) ([]watchlist.Passkey, error) { return v.Passkeys(user) })
}

// Passkeys lists the passkeys of an account, oldest first; there may be none.
func (v *View) Passkeys(user watchlist.UserID) ([]watchlist.Passkey, error) {
	k, err := getOr(v, bucketPasskeys, []byte(user), keyring{})
	return k.List, err
}

// PutPasskeys stores all passkeys of an account; with none its record goes.
func (t *Tx) PutPasskeys(user watchlist.UserID, list []watchlist.Passkey) error {
	if len(list) == 0 {
		return t.drop(bucketPasskeys, []byte(user))
	}
	return t.putAs(bucketPasskeys, []byte(user), keyring{User: user, List: list})
}
