package api

import (
	"context"
	"slices"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// RuleReader reads this node's copy of the decisions on the search rules.
type RuleReader interface {
	// RuleChanges lists them in the order of their numbers.
	RuleChanges() ([]watchlist.RuleChange, error)
}

// GetSearchRules tells what is in force, and every decision, the newest first.
func (s *service) GetSearchRules(context.Context, gen.GetSearchRulesRequestObject) (gen.GetSearchRulesResponseObject, error) {
	changes, err := s.deps.SearchRules.RuleChanges()
	if err != nil {
		return nil, err
	}
	now := watchlist.RulesInForce(changes)
	out := gen.GetSearchRules200JSONResponse{
		TargetFpir: now.TargetFPIR, MinorsFpir: now.MinorsFPIR, FloorFpir: watchlist.FloorTargetFPIR,
		NodeFpir: now.Target(s.opt.TargetFPIR), NodeSetting: s.opt.TargetFPIR, History: mapAll(changes, ruleChangeOut),
	}
	slices.Reverse(out.History)
	return out, nil
}

func ruleChangeOut(c watchlist.RuleChange) gen.RuleChange {
	return gen.RuleChange{
		Number: int64(c.Number), TargetFpir: c.Rules.TargetFPIR, MinorsFpir: c.Rules.MinorsFPIR, Reason: c.Reason,
		ProposedBy: c.ProposedBy, ProposedAt: timeAt(c.ProposedAt), Status: gen.FamilyChangeStatus(c.Status), ReviewedBy: c.ReviewedBy, Review: c.Review,
		ReviewedAt: optionalTime(c.ReviewedAt),
	}
}

// ProposeSearchRules proposes other search rules.
func (s *service) ProposeSearchRules(ctx context.Context, req gen.ProposeSearchRulesRequestObject) (gen.ProposeSearchRulesResponseObject, error) {
	c, in := callOf(ctx), req.Body
	number := func(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }
	c.event.Reason, c.event.Changes = in.Reason, []string{"target_fpir=" + number(in.TargetFpir), "minors_fpir=" + number(in.MinorsFpir)}
	r, err := s.propose(ctx, idempotency{}, command.RulesPropose{Rules: watchlist.SearchRules{TargetFPIR: in.TargetFpir, MinorsFPIR: in.MinorsFpir}, Reason: in.Reason})
	if err != nil {
		return nil, explainRulesRefusal(err)
	}
	change, err := s.readRuleChange(ctx, r)
	return gen.ProposeSearchRules200JSONResponse(change), err
}

// ReviewSearchRules decides on a proposal.
func (s *service) ReviewSearchRules(ctx context.Context, req gen.ReviewSearchRulesRequestObject) (gen.ReviewSearchRulesResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Reason, c.event.Changes = in.Reason, []string{"accept=" + strconv.FormatBool(in.Accept)}
	r, err := s.propose(ctx, idempotency{}, command.RulesReview{Number: uint64(req.Change), Accept: in.Accept, Reason: in.Reason})
	if err != nil {
		return nil, explainRulesRefusal(err)
	}
	change, err := s.readRuleChange(ctx, r)
	return gen.ReviewSearchRules200JSONResponse(change), err
}

// readRuleChange returns a decision as it is after a command.
func (s *service) readRuleChange(ctx context.Context, r command.Result) (gen.RuleChange, error) {
	callOf(ctx).event.Subject = "search-rules:" + strconv.FormatUint(r.Change, 10)
	if err := s.deps.Consistency.WaitIndex(ctx, r.Index); err != nil {
		return gen.RuleChange{}, err
	}
	changes, err := s.deps.SearchRules.RuleChanges()
	if err == nil && (r.Change == 0 || r.Change > uint64(len(changes))) {
		err = watchlist.ErrNotFound
	}
	if err != nil {
		return gen.RuleChange{}, err
	}
	return ruleChangeOut(changes[r.Change-1]), nil
}

// explainRulesRefusal explains a refusal of the state machine.
func explainRulesRefusal(err error) error {
	e := asAPIError(err)
	switch e.code {
	case "exists":
		e.detail = "These rules are in force already, or another proposal waits: decide on that first."
	case "people_only":
		e.detail = "Search rules are proposed and decided by administrators in person: sign in with an account."
	case "bad_transition":
		e.detail = "It was decided on already."
	}
	return e
}
