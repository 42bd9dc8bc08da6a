package fsm

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// alertOverridePut takes one step of an entry's alert override, as a change of the entry.
func (s *step) alertOverridePut(c *command.AlertOverridePut) (command.Result, error) {
	old, err := s.tx.Entry(c.Entry)
	if err != nil {
		return refuseMissing(err)
	}
	if v := watchlist.CheckFamilyReason(c.Reason); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v}, nil
	}
	code, err := s.refuseOverride(c, old)
	if err != nil || code != command.OK {
		return command.Result{Code: code, Entry: old.ID, Revision: old.Revision}, err
	}
	e := old.Clone()
	switch c.Step {
	case watchlist.OverridePropose:
		e.AlertOverride = &watchlist.AlertOverride{Reason: c.Reason, ProposedBy: s.env.Actor, ProposedAt: s.now, NameAlerts: c.NameAlerts}
	case watchlist.OverrideApprove:
		e.AlertOverride.ApprovedBy, e.AlertOverride.ApprovedAt, e.AlertOverride.NameAlerts = s.env.Actor, s.now, c.NameAlerts
	case watchlist.OverrideWithdraw:
		e.AlertOverride = nil
	default:
		return invalid("/step", "unknown_value", "not one of the allowed values")
	}
	s.stamp(e, old)
	if err := s.keepChange(string(c.Step), e, old, c.Reason, ""); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, Entry: e.ID, Revision: e.Revision}, s.writeEntry(e)
}

// refuseOverride checks the actor, the owner, the revision and the order of the steps.
func (s *step) refuseOverride(c *command.AlertOverridePut, e *watchlist.Entry) (command.Code, error) {
	person, err := s.administrator()
	if err != nil {
		return "", err
	}
	theirs, err := s.foreign(e.Origin)
	if err != nil {
		return "", err
	}
	proposes, approves := c.Step == watchlist.OverridePropose, c.Step == watchlist.OverrideApprove
	switch {
	case !person:
		return command.PeopleOnly, nil
	case theirs || e.Origin.Country != s.setup.origin.Country:
		return command.ForeignOrigin, nil
	case c.IfRevision != e.Revision:
		return command.Conflict, nil
	case e.Status == watchlist.StatusWithdrawn, !proposes && e.AlertOverride == nil:
		return command.BadTransition, nil
	case proposes && e.AlertOverride != nil, approves && e.AlertsAnyway():
		return command.Exists, nil
	case approves && e.AlertOverride.ProposedBy == s.env.Actor:
		return command.SamePerson, nil
	}
	return command.OK, nil
}
