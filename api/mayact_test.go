package api

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// TestWholeStopNeedsEveryRecord: the police hold a traveller on an entry of customs, and on one that customs may not read.
func TestWholeStopNeedsEveryRecord(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	own, hidden := keptEntry(r.w, "b", watchlist.ActionArrest), keptEntry(r.w, "c", watchlist.ActionArrest)
	own.Origin.Authority, hidden.Person = "Douanes", own.ID
	r.w.partners.policy = sharing.Policy{
		Format: sharing.Format, Owner: testOwner, Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Authority, Authority: "Douanes"}}},
	}
	ids := []watchlist.AdjudicationID{
		watchlist.NewAdjudicationID(testOwner, "q", own.ID), watchlist.NewAdjudicationID(testOwner, "q", hidden.ID),
	}
	r.w.judged.list = nil
	for i, e := range []*watchlist.Entry{own, hidden} {
		r.w.judged.list = append(r.w.judged.list, watchlist.Adjudication{
			ID: ids[i], Siblings: []watchlist.AdjudicationID{ids[1-i]}, Action: e.Action, Status: watchlist.VerdictPossible, Service: "Police",
			Encounter: watchlist.Encounter{
				Query: "q", Entry: e.ID, Revision: e.Revision, Band: watchlist.BandStrong, Node: "n", By: "chief", At: testNow.UnixMilli(),
			},
			Steps: []watchlist.VerdictStep{{Verdict: watchlist.VerdictPossible, Role: officer}}, ChangedAt: testNow.UnixMilli(),
		})
	}
	// The account that searched has moved to customs since, and the stop stays with the police.
	customs := r.account("chief", watchlist.RoleSupervisor)
	chief := r.w.users["chief"]
	chief.Authority = "Douanes"
	r.w.users["chief"] = chief

	path, hiddenPath := judgedPath+"/"+string(ids[0]), judgedPath+"/"+string(ids[1])
	r.want(200, ask{path: path, token: customs})
	r.problem("not_found", ask{path: hiddenPath, token: customs})
	for _, act := range []ask{
		{method: "POST", path: path + "/follow-ups", body: map[string]any{"measure": "released"}},
		{method: "POST", path: path + "/follow-ups", body: map[string]any{"measure": "refused"}},
		{method: "POST", path: path + "/verdicts", body: map[string]any{"verdict": "not_same_person", "grounds": []string{"interview"}}},
		{method: "PUT", path: path + "/attachment/correction", body: map[string]any{"traveller": map[string]any{"names": []string{"Another"}}}},
	} {
		act.token = customs
		r.problem("not_shared", act)
	}
	r.w.judged.list[1].Service = "douanes"
	r.want(200, ask{path: hiddenPath, token: customs})
}
