package fsm

import (
	"vigie/watchlist/command"
)

// hasLifecycle reports whether every member knows kinds of ending, merges and what a verdict has compared.
func (s *step) hasLifecycle() bool { return s.reader >= command.LifecycleLevel }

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
		if s.reader >= command.StopsLevel {
			err = s.recheckStop(&a)
		} else {
			err = s.recheckAtLevel10(&a)
		}
		if err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}

// hasReversals reports whether every member knows the rules by which people take their mistakes back.
func (s *step) hasReversals() bool { return s.reader >= command.ReversalsLevel }
