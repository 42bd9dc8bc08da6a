package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist/command"
)

// putTroubles merges, so that a node that led before, or that was cut off, can still say what it has sent.
func (s *step) putTroubles(c command.TroublesPut) (command.Result, error) {
	for _, t := range c.Put {
		stored, err := registry.Troubles.GetOr(s.tx, t.ID, t)
		if err == nil {
			err = registry.Troubles.Put(s.tx, stored.Merge(t))
		}
		if err != nil {
			return command.Result{}, err
		}
	}
	for _, id := range c.Drop {
		if err := registry.Troubles.Drop(s.tx, id); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}
