package api

import (
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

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
	awa, binta := r.account("awa", admin), r.account("binta", admin)
	c := decode[client.RuleChange](t, r.want(200, ask{method: "POST", path: "/v1/search-rules", token: awa, body: body}))
	if c.Number != 1 || c.Status != "proposed" || !c.ReviewedAt.IsZero() {
		t.Errorf("%+v", c)
	}
	if e := r.lastEvent(); e.Subject != "search-rules:1" || e.Reason != "second look at each" || len(e.Changes) != 2 || e.Changes[0] != "target_fpir=0.02" {
		t.Errorf("%+v", e)
	}
	review := ask{method: "POST", path: "/v1/search-rules/1/review", token: awa, body: map[string]any{"accept": true, "reason": "agreed for the trial"}}
	r.problem("same_person", review)
	review.token = binta
	if c = decode[client.RuleChange](t, r.want(200, review)); c.Status != "accepted" || c.Review != "agreed for the trial" || c.ReviewedAt.IsZero() {
		t.Errorf("%+v", c)
	}
	if g := get(); g.TargetFpir != 0.02 || g.NodeFpir != 0.02 || g.MinorsFpir != 0.001 || len(g.History) != 1 {
		t.Errorf("%+v", g)
	}
	body["target_fpir"] = 0.7
	r.problem("invalid_request", ask{method: "POST", path: "/v1/search-rules", role: admin, body: body})
}
