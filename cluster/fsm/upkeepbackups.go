package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist/command"
)

// putBackups replaces the state of the backups, unless it has changed since the proposer read it.
func (s *step) putBackups(c command.BackupsPut) (command.Result, error) {
	stored, err := registry.Backups.Get(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	if c.State.Revision != stored.Revision {
		return command.Result{Code: command.Conflict, Revision: stored.Revision}, nil
	}
	c.State.Revision++
	return command.Result{Code: command.OK, Revision: c.State.Revision}, registry.Backups.Put(s.tx, c.State)
}
