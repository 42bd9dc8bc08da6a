package fsm

import (
	"cmp"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// apiKeyPut creates or replaces an API key. A revoked key stays revoked, and whoever made
// it answers for it.
func (s *step) apiKeyPut(k watchlist.APIKey) (command.Result, error) {
	switch {
	case k.ID == "" || len(k.ID) > watchlist.MaxShort:
		return invalid("/id", "required", "a key has an id of at most 200 bytes")
	case k.SecretHash == "":
		return invalid("/secret_hash", "required", "a key has the hash of its secret")
	case !knownRole(k.Role):
		return invalid("/role", "unknown_value", "not one of the allowed values")
	}
	if r, err := s.refuseKeeperAtPost(k.Role); err != nil || r.Code != command.OK {
		return r, err
	}
	old, found, err := optional(registry.APIKeys.Get(s.tx, k.ID))
	if err != nil {
		return command.Result{}, err
	}
	k.CreatedAt, k.Unconfirmed = s.now, old.Unconfirmed
	if found {
		if old.Revoked && !k.Revoked {
			return refused(command.BadTransition)
		}
		k.CreatedAt = old.CreatedAt
	}
	if s.guarded() {
		if k.By, k.RevokedAt = s.env.Actor, old.RevokedAt; found {
			k.By = old.By
		}
		if k.Revoked && k.RevokedAt == 0 {
			k.RevokedAt = s.now
		}
		if end := endOfKey(&k); end > 0 && end != endOfKey(&old) {
			if err := s.queue(end+watchlist.KeepAccount, registry.DueKey, []byte(k.ID)); err != nil {
				return command.Result{}, err
			}
		}
	}
	if k.Revoked && !old.Revoked {
		if err := s.journal(watchlist.Decision{Topic: watchlist.TopicKey, Subject: string(k.ID), Revokes: true}); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, cmp.Or(registry.APIKeys.Put(s.tx, k), s.trackPostKeys())
}

// endOfKey is when a key stopped working, or will, Unix milliseconds; 0 for never.
func endOfKey(k *watchlist.APIKey) int64 {
	if k.RevokedAt != 0 && (k.ExpiresAt == 0 || k.RevokedAt < k.ExpiresAt) {
		return k.RevokedAt
	}
	return k.ExpiresAt
}

// expireKey deletes a key that has not worked for long.
func (s *step) expireKey(id watchlist.KeyID) error {
	k, err := registry.APIKeys.Get(s.tx, id)
	if found, err := exists(err); err != nil || !found {
		return err
	}
	if end := endOfKey(&k); end == 0 || end+watchlist.KeepAccount > s.now {
		return nil // it ends later, with a line of its own
	}
	return registry.APIKeys.Drop(s.tx, id)
}

// expireAccount deletes an account that has been disabled for long.
func (s *step) expireAccount(id watchlist.UserID) error {
	u, err := registry.Users.Get(s.tx, id)
	if found, err := exists(err); err != nil || !found {
		return err
	}
	if u.DisabledAt == 0 || u.DisabledAt+watchlist.KeepAccount > s.now {
		return nil // it was enabled again, and has a line of its own if it was disabled after
	}
	if err := s.dropSessions(id); err != nil {
		return err
	}
	return s.tx.DropUser(u)
}

// retire gives the accounts and keys that stopped working under an earlier feature level
// the lines by which they are deleted one day.
func (s *step) retire() error {
	users, err := registry.Users.List(s.tx)
	if err != nil {
		return err
	}
	for _, u := range users {
		if !u.Disabled {
			continue
		}
		u.DisabledAt, u.Revision = s.now, u.Revision+1
		if err := s.tx.PutUser(u); err != nil {
			return err
		}
		if err := s.queue(s.now+watchlist.KeepAccount, registry.DueAccount, []byte(u.ID)); err != nil {
			return err
		}
	}
	keys, err := registry.APIKeys.List(s.tx)
	if err != nil {
		return err
	}
	for _, k := range keys {
		if k.Revoked {
			k.RevokedAt = s.now
			if err := registry.APIKeys.Put(s.tx, k); err != nil {
				return err
			}
		}
		if end := endOfKey(&k); end > 0 {
			if err := s.queue(end+watchlist.KeepAccount, registry.DueKey, []byte(k.ID)); err != nil {
				return err
			}
		}
	}
	return nil
}
