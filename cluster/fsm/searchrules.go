package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// rulesPropose records proposed search rules. Those that show no more strangers than is in
// force, or than the floor that anybody may go to, need no second person.
func (s *step) rulesPropose(p *command.RulesPropose) (command.Result, error) {
	list, err := registry.RuleChanges.List(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	person, err := s.administrator()
	if err != nil {
		return command.Result{}, err
	}
	c := watchlist.RuleChange{
		Number: uint64(len(list)) + 1, Rules: p.Rules, Reason: p.Reason, ProposedBy: s.env.Actor, ProposedAt: s.now, Status: watchlist.FamilyProposed,
	}
	inForce, v := watchlist.RulesInForce(list), c.Validate()
	switch {
	case !person:
		return refused(command.PeopleOnly)
	case len(v) > 0:
		return command.Result{Code: command.Invalid, Fields: v}, nil
	case len(list) >= watchlist.MaxRuleChanges:
		return invalid("", "too_many", "the history is full: no more changes can be recorded")
	case c.Rules == inForce || len(list) > 0 && list[len(list)-1].Status == watchlist.FamilyProposed:
		return refused(command.Exists)
	}
	if !c.Rules.NeedTwo(inForce) {
		c.Status = watchlist.FamilyAccepted
	}
	return command.Result{Code: command.OK, Change: c.Number}, registry.RuleChanges.Put(s.tx, c)
}

// rulesReview decides on proposed search rules.
func (s *step) rulesReview(r *command.RulesReview) (command.Result, error) {
	list, err := registry.RuleChanges.List(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	no, err := s.refuseReview(r.Number, len(list), r.Reason, r.Accept, func(i int) (watchlist.FamilyStatus, string) { return list[i].Status, list[i].ProposedBy })
	if err != nil || no.Code != command.OK {
		return no, err
	}
	c := list[r.Number-1]
	c.ReviewedBy, c.ReviewedAt, c.Review, c.Status = s.env.Actor, s.now, r.Reason, watchlist.FamilyRefused
	if r.Accept {
		c.Status = watchlist.FamilyAccepted
	}
	return command.Result{Code: command.OK, Change: c.Number}, registry.RuleChanges.Put(s.tx, c)
}
