package account

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// keyMakers knows who made which key, as of one moment.
type keyMakers struct {
	// keys has the newest first.
	keys []watchlist.APIKey
	// byID has every account and key.
	byID map[string]maker
}

// maker is an account or a key.
type maker struct {
	name string
	// isActive tells that an account still administers, or that a key still works.
	isActive, isPerson bool
	// madeBy and expiresAt are those of a key.
	madeBy    string
	expiresAt int64
}

func (h *Handler) readKeyMakers() (*keyMakers, error) {
	keys, err := h.Node.Accounts.APIKeys()
	if err != nil {
		return nil, err
	}
	users, err := h.Node.Accounts.Users()
	if err != nil {
		return nil, err
	}
	m := &keyMakers{keys: slices.Clone(keys), byID: map[string]maker{}}
	slices.SortStableFunc(m.keys, func(a, b watchlist.APIKey) int { return cmp.Compare(b.CreatedAt, a.CreatedAt) })
	for _, u := range users {
		m.byID[string(u.ID)] = maker{name: u.Login, isActive: u.Administers(), isPerson: true}
	}
	for _, k := range keys {
		hasExpired := k.ExpiresAt != 0 && k.ExpiresAt <= h.Now().UnixMilli()
		isShutOut := h.Node.Accounts.IsShutOut(string(k.ID))
		m.byID[string(k.ID)] = maker{name: k.Label, isActive: !k.Revoked && !hasExpired && !isShutOut, madeBy: k.By, expiresAt: k.ExpiresAt}
	}
	return m, nil
}

// listMakers returns the ids of a working key's maker, of that one's maker and so on, as far as they are known.
func (m *keyMakers) listMakers(k *watchlist.APIKey) (ids []string) {
	if !m.byID[string(k.ID)].isActive {
		return nil
	}
	for id := k.By; m.byID[id] != (maker{}) && !slices.Contains(ids, id); id = m.byID[id].madeBy {
		ids = append(ids, id)
	}
	return ids
}

// listMadeBy returns the working keys that an account or a key has made, also through other keys.
func (m *keyMakers) listMadeBy(id string) []watchlist.APIKey {
	return slices.DeleteFunc(slices.Clone(m.keys), func(k watchlist.APIKey) bool { return !slices.Contains(m.listMakers(&k), id) })
}

// countWorrying counts the working keys that have outlived a person, and the administrators' keys that have outlived another key.
// A gate's key that was made with the key of 'vigie init' is no cause for a standing warning.
func (m *keyMakers) countWorrying() (count int) {
	for _, k := range m.keys {
		if slices.ContainsFunc(m.listMakers(&k), func(id string) bool {
			return !m.byID[id].isActive && (m.byID[id].isPerson || k.Role == watchlist.RoleAdministrator)
		}) {
			count++
		}
	}
	return count
}

func (m *keyMakers) describeKey(k watchlist.APIKey) client.APIKey {
	out, makers := keyOut(&k), m.listMakers(&k)
	out.MadeByName = m.byID[k.By].name
	out.MakerGone = slices.ContainsFunc(makers, func(id string) bool { return !m.byID[id].isActive })
	out.OutlivesMaker = len(makers) > 0 && endsLater(k.ExpiresAt, m.byID[k.By].expiresAt)
	return out
}

// endsLater compares the ends of two keys, where 0 is never.
func endsLater(end, other int64) bool { return other != 0 && (end == 0 || end > other) }

// listKeysLeft returns the keys that go on although their account does not administer any more, or nil.
func (m *keyMakers) listKeysLeft(u *watchlist.User) *[]client.APIKey {
	if u.Administers() {
		return nil
	}
	m.byID[string(u.ID)] = maker{name: u.Login, isPerson: true} // This node may not have applied the change yet.
	left := slices.DeleteFunc(m.listMadeBy(string(u.ID)), func(k watchlist.APIKey) bool { return k.EndsWithMaker() })
	if len(left) == 0 {
		return nil
	}
	return new(wire.Map(left, m.describeKey))
}

// revokeKeysOf revokes the keys that end with an administrator's account.
func (m *keyMakers) revokeKeysOf(ctx context.Context, env *request.Env, id watchlist.UserID) error {
	for _, k := range m.listMadeBy(string(id)) {
		if !k.EndsWithMaker() {
			continue
		}
		k.Revoked = true
		if _, err := env.Propose(ctx, request.Idempotency{}, command.APIKeyPut{Key: k}); err != nil {
			return err
		}
	}
	return nil
}

// checkKeyMaker refuses a key that would end with its maker while the identity provider, which tells of no dismissal, has not vouched for
// him lately. His next sign-in ends the key or lets it go on. An outage does not count, since the node would not hear of that sign-in.
func (h *Handler) checkKeyMaker(who *account.Identity) error {
	if key := (watchlist.APIKey{Role: who.Role}); !key.EndsWithMaker() {
		return nil
	}
	person, err := h.findPersonBehind(who.ID)
	if err != nil || person.Provider == "" {
		return err
	}
	trust := max(h.Node.SignIn.Trust, h.SessionLife).Milliseconds()
	endsAt, now := person.ProvedAt+trust, h.Now().UnixMilli()
	switch {
	case now-h.Node.Consensus.Stamp().AgeMillis >= endsAt:
		return account.ErrMakerUnproved
	case now >= endsAt-trust/2 && endsLater(who.KeyExpiresAt, endsAt):
		who.KeyExpiresAt = endsAt // Every answer warns the holder.
	}
	return nil
}

// findPersonBehind returns the account that made a key, also through other keys, or the zero value.
func (h *Handler) findPersonBehind(id string) (watchlist.User, error) {
	var seen []string
	for !slices.Contains(seen, id) {
		key, err := h.Node.Accounts.APIKey(watchlist.KeyID(id))
		if errors.Is(err, watchlist.ErrNotFound) {
			break
		} else if err != nil || key.By == "" {
			return watchlist.User{}, err
		}
		seen, id = append(seen, id), key.By
	}
	person, err := h.Node.Accounts.User(watchlist.UserID(id))
	if errors.Is(err, watchlist.ErrNotFound) {
		return watchlist.User{}, nil
	}
	return person, err
}
