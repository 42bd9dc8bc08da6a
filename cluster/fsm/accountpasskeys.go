package fsm

import (
	"bytes"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxTransports is more than WebAuthn names.
const maxTransports = 8

func checkPasskey(k *watchlist.Passkey) watchlist.ValidationError {
	var v watchlist.ValidationError
	add := func(bad bool, pointer, code, detail string) {
		if bad {
			v = append(v, watchlist.FieldError{Pointer: pointer, Code: code, Detail: detail})
		}
	}
	add(len(k.ID) == 0 || len(k.ID) > watchlist.MaxPasskeyID, "/id", "malformed", "a passkey has an id of at most 1023 bytes")
	add(len(k.PublicKey) == 0 || len(k.PublicKey) > watchlist.MaxPasskeyKey, "/public_key", "malformed", "a passkey has a public key of at most 2048 bytes")
	add(k.Name == "" || len(k.Name) > watchlist.MaxShort, "/name", "required", "name the device, in at most 200 bytes")
	add(len(k.Model) > 16 || len(k.Transports) > maxTransports, "/model", "too_long", "an authenticator says less of itself")
	for _, t := range k.Transports {
		add(len(t) > watchlist.MaxShort, "/transports", "too_long", "at most 200 bytes")
	}
	return v
}

// passkeyPut gives an account one passkey more.
func (s *step) passkeyPut(c *command.PasskeyPut) (command.Result, error) {
	if v := checkPasskey(&c.Passkey); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v}, nil
	}
	u, err := registry.Users.Get(s.tx, c.User)
	if err != nil || u.Disabled {
		return refuseMissing(err)
	}
	list, err := s.tx.Passkeys(c.User)
	if err != nil {
		return command.Result{}, err
	}
	if passkeyAt(list, c.Passkey.ID) >= 0 {
		return refused(command.Exists)
	}
	if len(list) >= watchlist.MaxPasskeys {
		return invalid("/passkeys", "too_many", "an account has at most 10 passkeys: remove one first")
	}
	k := c.Passkey
	k.CreatedAt, k.UsedAt = s.now, 0
	return command.Result{Code: command.OK}, s.tx.PutPasskeys(c.User, append(list, k))
}

// passkeyDrop takes a passkey from an account.
func (s *step) passkeyDrop(c *command.PasskeyDrop) (command.Result, error) {
	list, err := s.tx.Passkeys(c.User)
	if err != nil {
		return command.Result{}, err
	}
	i := passkeyAt(list, c.ID)
	if i < 0 {
		return refused(command.NotFound)
	}
	return command.Result{Code: command.OK}, s.tx.PutPasskeys(c.User, slices.Delete(list, i, i+1))
}

// passkeyUse begins a session that a passkey has opened. A counter that does not rise says
// that there is a copy of the authenticator (WebAuthn Level 3, §6.1.1): nobody gets in.
func (s *step) passkeyUse(c *command.PasskeyUse) (command.Result, error) {
	list, err := s.tx.Passkeys(c.Session.User)
	if err != nil {
		return command.Result{}, err
	}
	i := passkeyAt(list, c.ID)
	if i < 0 {
		return refused(command.NotFound)
	}
	if c.Counter <= list[i].Counter && (c.Counter != 0 || list[i].Counter != 0) {
		return refused(command.Exists)
	}
	r, err := s.signIn(&command.SessionPut{Session: c.Session, Account: c.Account})
	if err != nil || r.Code != command.OK {
		return r, err
	}
	list[i].Counter, list[i].UsedAt = c.Counter, s.now
	return r, s.tx.PutPasskeys(c.Session.User, list)
}

func passkeyAt(list []watchlist.Passkey, id []byte) int {
	return slices.IndexFunc(list, func(k watchlist.Passkey) bool { return bytes.Equal(k.ID, id) })
}
