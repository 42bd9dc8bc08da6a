package fsm

import (
	"cmp"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// This file ends the ways into the cluster that were issued and are not used yet. A theft, a restore and a dismissal call for that.

// endInvitations ends all join tokens, and all invitations of posts that are not used yet.
func (s *step) endInvitations() error {
	if err := s.endJoinTokens(); err != nil {
		return err
	}
	posts, err := s.tx.EdgePosts()
	for _, p := range posts {
		if err == nil {
			err = s.endInvitation(p)
		}
	}
	return err
}

func (s *step) endJoinTokens() error {
	tokens, err := registry.Tokens.List(s.tx)
	for _, token := range tokens {
		err = cmp.Or(err, registry.Tokens.Drop(s.tx, token.Hash))
	}
	return err
}

// endInvitation removes a post that has not joined yet, or else the invitation of the machine that was to replace it.
func (s *step) endInvitation(p watchlist.EdgePost) (err error) {
	switch {
	case p.JoinedAt == 0 && p.RemovedAt == 0:
		_, err = s.edgePostDrop(p.Name)
	case p.Successor != nil:
		p.Successor = nil
		err = s.tx.PutEdgePost(p)
	}
	return err
}
