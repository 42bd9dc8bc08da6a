package api

import (
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// rulesFake is the search rules of a test's world: who may decide is the state machine's.
type rulesFake struct{ changes []watchlist.RuleChange }

// RuleChanges implements RuleReader.
func (f *rulesFake) RuleChanges() ([]watchlist.RuleChange, error) { return f.changes, nil }

func (f *rulesFake) propose(p command.RulesPropose) command.Result {
	n := uint64(len(f.changes)) + 1
	f.changes = append(f.changes, watchlist.RuleChange{Number: n, Rules: p.Rules, Reason: p.Reason, ProposedBy: "u1", ProposedAt: 1, Status: watchlist.FamilyProposed})
	return command.Result{Code: command.OK, Change: n}
}

func (f *rulesFake) review(r command.RulesReview) command.Result {
	if r.Number > uint64(len(f.changes)) {
		return command.Result{Code: command.NotFound}
	}
	c := &f.changes[r.Number-1]
	if c.ReviewedBy != "" {
		return command.Result{Code: command.SamePerson}
	}
	c.Status, c.ReviewedBy, c.ReviewedAt, c.Review = watchlist.FamilyAccepted, "u2", 2, r.Reason
	return command.Result{Code: command.OK, Change: r.Number}
}

func TestL11SearchRules(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	get := func() client.SearchRules {
		return decode[client.SearchRules](t, r.want(200, ask{method: "GET", path: "/v1/search-rules", role: watchlist.RoleAuditor}))
	}
	if g := get(); g.TargetFpir != 0.01 || g.MinorsFpir != 0 || g.NodeFpir != 0.01 || g.NodeSetting != 0.03 || len(g.History) != 0 {
		t.Errorf("%+v", g)
	}
	body := map[string]any{"target_fpir": 0.02, "minors_fpir": 0.001, "reason": "second look at each"}
	c := decode[client.RuleChange](t, r.want(200, ask{method: "POST", path: "/v1/search-rules", role: admin, body: body}))
	if c.Number != 1 || c.Status != "proposed" || !c.ReviewedAt.IsZero() {
		t.Errorf("%+v", c)
	}
	if e := r.lastEvent(); e.Subject != "search-rules:1" || e.Reason != "second look at each" || len(e.Changes) != 2 || e.Changes[0] != "target_fpir=0.02" {
		t.Errorf("%+v", e)
	}
	review := ask{method: "POST", path: "/v1/search-rules/1/review", role: admin, body: map[string]any{"accept": true, "reason": "agreed for the trial"}}
	if c = decode[client.RuleChange](t, r.want(200, review)); c.Status != "accepted" || c.Review != "agreed for the trial" || c.ReviewedAt.IsZero() {
		t.Errorf("%+v", c)
	}
	if g := get(); g.TargetFpir != 0.02 || g.NodeFpir != 0.02 || g.MinorsFpir != 0.001 || len(g.History) != 1 {
		t.Errorf("%+v", g)
	}
	r.problem("same_person", review)
	body["target_fpir"] = 0.7
	r.problem("invalid_request", ask{method: "POST", path: "/v1/search-rules", role: admin, body: body})
}
