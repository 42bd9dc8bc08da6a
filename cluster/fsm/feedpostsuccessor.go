package fsm

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// inviteSuccessor invites the next machine of a post. The present one is left as it is, so a mistaken invitation does no harm.
func (s *step) inviteSuccessor(present, next watchlist.EdgePost) (command.Result, error) {
	present.Successor = &watchlist.PostSuccessor{
		Feed: next.Feed, SPKI: next.SPKI, AddedBy: s.env.Actor, AddedAt: s.now,
		EndsAt: next.EndsAt,
	}
	present.Phone = next.Phone
	return command.Result{Code: command.OK}, s.tx.PutEdgePost(present)
}

// retirePost removes a post's present machine and frees its name. The record stays, so that the machine is told when it asks.
func (s *step) retirePost(name string) error {
	if _, err := s.edgePostDrop(name); err != nil {
		return err
	}
	former, err := s.tx.EdgePost(name)
	if err != nil {
		return err
	}
	return s.tx.KeepFormerPost(former)
}
