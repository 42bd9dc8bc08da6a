package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// noteExport stores the notice of an export as a case that is closed already, and queues its deletion.
func (s *step) noteExport(in *watchlist.Case) (command.Result, error) {
	_, err := registry.Cases.Get(s.tx, in.ID)
	switch known, err := exists(err); {
	case err != nil:
		return command.Result{}, err
	case in.ID == "":
		return invalid("/id", "required", "the notice of an export comes with its id")
	case known:
		return command.Result{Code: command.OK, Case: in.ID, Replayed: true}, nil
	}
	c := watchlist.Case{
		ID: in.ID, Kind: watchlist.CaseExport, Export: in.Export,
		KnownAt: s.now, Due: s.now, MetAt: s.now, ClosedAt: s.now, ChangedAt: s.now,
	}
	if err := s.queue(c.KeepUntil(), registry.DueCase, []byte(c.ID)); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, Case: c.ID}, registry.Cases.Put(s.tx, c)
}
