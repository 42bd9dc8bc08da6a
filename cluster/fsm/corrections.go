package fsm

import "vigie/watchlist/command"

// noteCorrection notes in records when their traveller was corrected. That is a change, so their edge post hears of it.
func (s *step) noteCorrection(c command.Recheck) (command.Result, error) {
	for _, id := range c.Records {
		a, found, err := optional(s.tx.Adjudication(id))
		if err != nil {
			return command.Result{}, err
		}
		if !found || c.CorrectedAt <= a.CorrectedAt {
			continue
		}
		a.CorrectedAt = c.CorrectedAt
		if err := s.placeAdjudication(&a); err != nil {
			return command.Result{}, err
		}
		if err := s.tx.PutAdjudication(a); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}
