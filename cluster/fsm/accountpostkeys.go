package fsm

import (
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/account/staff"
	"vigie/watchlist/command"
)

// The key of a gate at an edge post is made at home, and travels with the post's staff.

// trackPostKeys notes in the records of the edge posts which keys they are to hold.
func (s *step) trackPostKeys() error {
	if s.reader < command.CountryLevel || s.setup.home {
		return nil
	}
	keys, errKeys := registry.APIKeys.List(s.tx)
	posts, errPosts := s.tx.EdgePosts()
	if err := errors.Join(errKeys, errPosts); err != nil {
		return err
	}
	for _, p := range posts {
		if p.JoinedAt == 0 || p.RemovedAt > 0 || !staff.TrackKeys(&p, keys, s.now, s.reader) {
			continue
		}
		if err := s.tx.PutEdgePost(p); err != nil {
			return err
		}
	}
	return nil
}

// revokeReportedKeys revokes the keys that a post holds as revoked: at the post itself, or before a restore of this cluster.
func (s *step) revokeReportedKeys(post string, held []watchlist.HeldAccount) error {
	for _, h := range held {
		if !h.Account.Key || !h.Account.Staff || !h.Account.Disabled {
			continue
		}
		k, found, err := optional(registry.APIKeys.Get(s.tx, watchlist.KeyID(h.Account.ID)))
		if found && !k.Revoked && k.IsKeyOf(post) {
			k.Revoked = true
			_, err = s.apiKeyPut(k)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// copyHomeKeys stores at an edge post all the keys that its home has for it. A copy that a restore of the home has lost becomes a local
// key, which the home sees and can disable.
func (s *step) copyHomeKeys(sent []watchlist.APIKey) error {
	held, err := registry.APIKeys.List(s.tx)
	if err != nil {
		return err
	}
	changed := slices.DeleteFunc(slices.Clone(sent), func(k watchlist.APIKey) bool {
		isHeld := slices.ContainsFunc(held, func(h watchlist.APIKey) bool { return h.ID == k.ID })
		return isHeld || k.SecretHash == "" || !k.IsKeyOf(k.Post)
	})
	for _, k := range held {
		before := k
		i := slices.IndexFunc(sent, func(s watchlist.APIKey) bool { return s.ID == k.ID })
		k.FromHome = i >= 0
		k.Revoked = k.Revoked || (i >= 0 && sent[i].Revoked)
		if k != before {
			changed = append(changed, k)
		}
	}
	for _, k := range changed {
		if _, err := s.apiKeyPut(k); err != nil {
			return err
		}
	}
	return nil
}
