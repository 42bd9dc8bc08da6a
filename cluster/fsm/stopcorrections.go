package fsm

import "vigie/watchlist/command"

func (s *step) applyRecheck(c command.Recheck) (command.Result, error) {
	switch {
	case c.CorrectedAt != 0:
		return s.noteCorrection(c)
	case c.AttachedSteps != 0:
		return s.noteAttachment(c)
	}
	return s.recheck(c)
}

// noteAttachment notes in records that their traveller is stored. That is no news for anybody, so the records keep their place and term.
func (s *step) noteAttachment(c command.Recheck) (command.Result, error) {
	for _, id := range c.Records {
		a, found, err := optional(s.tx.Adjudication(id))
		if err != nil {
			return command.Result{}, err
		}
		if !found || c.AttachedSteps != len(a.Steps) {
			continue
		}
		a.AttachedSteps = c.AttachedSteps
		if err := s.tx.PutAdjudication(a); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}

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
