package fsm

import (
	"vigie/internal/lifecycle"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// hasLifecycle reports whether every member applies the rules of the package lifecycle.
func (s *step) hasLifecycle() bool { return s.reader >= command.LifecycleReader }

// recheck brings records up to date with their entries. Storing a record is what tells the queue, the officer and the webhooks.
func (s *step) recheck(c command.Recheck) (command.Result, error) {
	for _, id := range c.Records {
		a, found, err := optional(s.tx.Adjudication(id))
		if err != nil {
			return command.Result{}, err
		}
		if !found {
			continue
		}
		old := a
		changed, err := s.refreshRecord(&a)
		if err == nil && changed {
			err = s.storeRefreshed(&a, &old)
		}
		if err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}

// storeRefreshed stores a record that a recheck has changed. After an upgrade each older record gains its extract. It then keeps its
// place, so that no webhook announces an old hit again.
func (s *step) storeRefreshed(a, old *watchlist.Adjudication) error {
	if lifecycle.IsNews(a, old) {
		_, err := s.storeAdjudication(a)
		return err
	}
	if err := s.updateDependents(a); err != nil {
		return err
	}
	return s.tx.PutAdjudication(*a)
}

func (s *step) refreshRecord(a *watchlist.Adjudication) (changed bool, err error) {
	if !s.hasLifecycle() {
		return s.recheckAtLevel9(a)
	}
	if !lifecycle.IsWatched(a, s.now) {
		return false, nil
	}
	alert, err := s.tx.Alert(a, s.now)
	if err != nil {
		return false, err
	}
	return lifecycle.Refresh(a, alert, s.now), nil
}

// takeVerdict adds a verdict on a revision to a record, after checking the entry as it is now.
func (s *step) takeVerdict(a *watchlist.Adjudication, v watchlist.VerdictStep, revision uint64) (watchlist.VerdictRefusal, error) {
	if !s.hasLifecycle() {
		return s.takeVerdictAtLevel9(a, v)
	}
	alert, err := s.tx.Alert(a, s.now)
	if err != nil {
		return "", err
	}
	v.Revision, v.Void = revision, false
	return lifecycle.TakeVerdict(a, alert, v, s.now), nil
}

// takeKept adds a verdict or a measure that has taken effect at its post. An edge post decides on its own records alone.
func (s *step) takeKept(a *watchlist.Adjudication, f *watchlist.Finding) (command.Result, error) {
	sender, _ := watchlist.SplitAccount(f.Encounter.By)
	if owner, _ := watchlist.SplitAccount(a.Encounter.By); sender != "" && sender != owner {
		return refused(command.ForeignOrigin)
	}
	alert, err := s.tx.Alert(a, s.now)
	if err != nil {
		return command.Result{}, err
	}
	if !lifecycle.TakeKept(a, alert, f, s.now) {
		return invalid("/verdict", "too_many", "the record is full")
	}
	return command.Result{Code: command.OK}, nil
}
