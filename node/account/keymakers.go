package account

import (
	"cmp"
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// KeyMakers knows who made which key, as of one moment.
type KeyMakers struct {
	// Keys has the newest first.
	Keys []watchlist.APIKey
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

// ReadKeyMakers reads who has made which key.
func (s *Sessions) ReadKeyMakers() (*KeyMakers, error) {
	keys, err := registry.APIKeys.List(s.accounts)
	if err != nil {
		return nil, err
	}
	users, err := s.accounts.Users()
	if err != nil {
		return nil, err
	}
	m := &KeyMakers{Keys: slices.Clone(keys), byID: map[string]maker{}}
	slices.SortStableFunc(m.Keys, func(a, b watchlist.APIKey) int { return cmp.Compare(b.CreatedAt, a.CreatedAt) })
	for _, u := range users {
		m.byID[string(u.ID)] = maker{name: u.Login, isActive: u.Administers(), isPerson: true}
	}
	for _, k := range keys {
		hasExpired := k.ExpiresAt != 0 && k.ExpiresAt <= s.now().UnixMilli()
		isShutOut := s.accounts.IsShutOut(string(k.ID))
		m.byID[string(k.ID)] = maker{name: k.Label, isActive: !k.Revoked && !hasExpired && !isShutOut, madeBy: k.By, expiresAt: k.ExpiresAt}
	}
	return m, nil
}

// listMakers returns the ids of a working key's maker, of that one's maker and so on, as far as they are known.
func (m *KeyMakers) listMakers(k *watchlist.APIKey) (ids []string) {
	if !m.byID[string(k.ID)].isActive {
		return nil
	}
	for id := k.By; m.byID[id] != (maker{}) && !slices.Contains(ids, id); id = m.byID[id].madeBy {
		ids = append(ids, id)
	}
	return ids
}

// ListMadeBy returns the working keys that an account or a key has made, also through other keys.
func (m *KeyMakers) ListMadeBy(id string) []watchlist.APIKey {
	return slices.DeleteFunc(slices.Clone(m.Keys), func(k watchlist.APIKey) bool { return !slices.Contains(m.listMakers(&k), id) })
}

// CountWorrying counts the working keys that have outlived a person, and the administrators' keys that have outlived another key.
// A gate's key that was made with the key of 'vigie init' is no cause for a standing warning.
func (m *KeyMakers) CountWorrying() (count int) {
	for _, k := range m.Keys {
		if slices.ContainsFunc(m.listMakers(&k), func(id string) bool {
			return !m.byID[id].isActive && (m.byID[id].isPerson || k.Role == watchlist.RoleAdministrator)
		}) {
			count++
		}
	}
	return count
}

// KeyMaker says who has made a key, and whether the key has outlived him or will.
type KeyMaker struct {
	Name                string
	IsGone, EndsEarlier bool
}

// Describe returns what is known of a key's maker.
func (m *KeyMakers) Describe(k *watchlist.APIKey) KeyMaker {
	makers := m.listMakers(k)
	return KeyMaker{
		Name:        m.byID[k.By].name,
		IsGone:      slices.ContainsFunc(makers, func(id string) bool { return !m.byID[id].isActive }),
		EndsEarlier: len(makers) > 0 && EndsLater(k.ExpiresAt, m.byID[k.By].expiresAt),
	}
}

// ListKeysLeft returns the keys that go on although their account does not administer any more.
func (m *KeyMakers) ListKeysLeft(u *watchlist.User) []watchlist.APIKey {
	if u.Administers() {
		return nil
	}
	m.byID[string(u.ID)] = maker{name: u.Login, isPerson: true} // This node may not have applied the change yet.
	return slices.DeleteFunc(m.ListMadeBy(string(u.ID)), func(k watchlist.APIKey) bool { return k.EndsWithMaker() })
}

// EndsLater compares the ends of two keys, where 0 is never.
func EndsLater(end, other int64) bool { return other != 0 && (end == 0 || end > other) }

// checkKeyMaker refuses a key that would end with its maker while the identity provider, which tells of no dismissal, has not vouched for
// him lately. His next sign-in ends the key or lets it go on. An outage does not count, since the node would not hear of that sign-in.
func (s *Sessions) checkKeyMaker(who *Identity) error {
	if key := (watchlist.APIKey{Role: who.Role}); !key.EndsWithMaker() {
		return nil
	}
	person, err := s.findPersonBehind(who.ID)
	if err != nil || person.Provider == "" {
		return err
	}
	trust := max(s.Settings().SignIn.Provider.Trust.Std(), SessionLife).Milliseconds()
	endsAt, now := person.ProvedAt+trust, s.now().UnixMilli()
	switch {
	case now-s.consensus.Stamp().AgeMillis >= endsAt:
		return ErrMakerUnproved
	case now >= endsAt-trust/2 && EndsLater(who.KeyExpiresAt, endsAt):
		who.KeyExpiresAt = endsAt // Every answer warns the holder.
	}
	return nil
}

// findPersonBehind returns the account that made a key, also through other keys, or the zero value.
func (s *Sessions) findPersonBehind(id string) (watchlist.User, error) {
	var seen []string
	for !slices.Contains(seen, id) {
		key, err := s.accounts.APIKey(watchlist.KeyID(id))
		if errors.Is(err, watchlist.ErrNotFound) {
			break
		} else if err != nil || key.By == "" {
			return watchlist.User{}, err
		}
		seen, id = append(seen, id), key.By
	}
	person, err := s.accounts.User(watchlist.UserID(id))
	if errors.Is(err, watchlist.ErrNotFound) {
		return watchlist.User{}, nil
	}
	return person, err
}
