package fsm

import (
	"bytes"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// checkpoint remembers how far a node's audit log has come, and adds what was counted in
// it. Each event counts once: a checkpoint that does not go on where the last one ended is
// refused, unless it is that one again, or the log is another one than it was: that begins
// with the oldest event that the node has.
func (s *step) checkpoint(c *command.Checkpoint) (command.Result, error) {
	p := c.Checkpoint
	last, found, err := optional(s.tx.LastCheckpoint(p.Node))
	switch {
	case err != nil:
		return command.Result{}, err
	case found && last.Last == p.Last && bytes.Equal(last.Head, p.Head):
		return command.Result{Code: command.OK, Replayed: true}, nil
	case p.Node == "" || p.Last < p.First || len(c.Tallies) > watchlist.MaxTallies:
		return invalid("/checkpoint", "malformed", "a node, and events in their order")
	case p.First != last.Last+1 && !(c.Anew && (p.First == 1 || s.reader >= command.WitnessLevel)):
		return command.Result{Code: command.Conflict, Revision: last.Last}, nil
	}
	p.Number, p.At = last.Number+1, s.now
	for _, t := range c.Tallies {
		if err := s.tx.AddTally(t); err != nil {
			return command.Result{}, err
		}
	}
	if err := s.noteServedPosts(c); err != nil {
		return command.Result{}, err
	}
	key, err := s.tx.PutCheckpoint(p)
	if err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK}, s.queue(s.now+watchlist.KeepCheckpoint, registry.DueCheckpoint, key)
}
