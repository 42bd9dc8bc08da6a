package staff

import (
	"vigie/watchlist"
)

// MakeKeyCopy returns a key as an edge post gets it. Of one that is revoked, or that waits since a restore, the post gets no hash: it
// then ends its copy, or leaves it as it is.
func MakeKeyCopy(k *watchlist.APIKey) watchlist.APIKey {
	if k.Revoked || k.Unconfirmed {
		return watchlist.APIKey{ID: k.ID, Revoked: k.Revoked}
	}
	return watchlist.APIKey{
		ID: k.ID, SecretHash: k.SecretHash, Role: k.Role, Label: k.Label, Post: k.Post, Authority: k.Authority,
		ExpiresAt: k.ExpiresAt, Templates: k.Templates, FromHome: true,
	}
}

// TrackKeys notes in a post's record each of its keys that is new or was revoked, and reports whether there is one.
func TrackKeys(p *watchlist.EdgePost, keys []watchlist.APIKey, now int64, level uint16) (isChanged bool) {
	for _, k := range keys {
		if !k.IsKeyOf(p.Name) {
			continue
		}
		account := watchlist.FindPostAccount(p.Accounts, string(k.ID))
		isNew := !account.Staff && !k.Revoked && !k.Unconfirmed
		if isNew {
			account = watchlist.PostAccount{
				ID: string(k.ID), Login: k.Label, Role: k.Role, Service: k.Authority, Key: true, Staff: true, Closed: true,
			}
		}
		if isNew || (account.Staff && k.Revoked && !account.Left) {
			account.Disabled, account.Left = k.Revoked, k.Revoked
			Order(p, account, now, level)
			isChanged = true
		}
	}
	return isChanged
}

// ListHeldKeys returns a post's report on its copies of keys.
func ListHeldKeys(keys []watchlist.APIKey) (held []watchlist.HeldAccount) {
	for _, k := range keys {
		if k.FromHome {
			account := watchlist.PostAccount{ID: string(k.ID), Role: k.Role, Key: true, Staff: true, Disabled: k.Revoked}
			held = append(held, watchlist.HeldAccount{Account: account})
		}
	}
	return held
}
