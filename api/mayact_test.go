package api

import (
	"testing"

	"vigie/watchlist"
)

// TestWholeStopNeedsEveryRecord: the police hold a traveller on an entry of customs, and on one that customs may not read.
func TestWholeStopNeedsEveryRecord(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	own, hidden := r.keptEntry("b", watchlist.ActionArrest), r.keptEntry("c", watchlist.ActionArrest)
	own.Origin.Authority, hidden.Person = "Douanes", own.ID
	r.plantEntries(own, hidden)
	r.limitCustoms("", 0)
	ids := []watchlist.AdjudicationID{
		watchlist.NewAdjudicationID(testOwner, "q", own.ID), watchlist.NewAdjudicationID(testOwner, "q", hidden.ID),
	}
	var records []watchlist.Adjudication
	for i, e := range []*watchlist.Entry{own, hidden} {
		records = append(records, watchlist.Adjudication{
			ID: ids[i], Siblings: []watchlist.AdjudicationID{ids[1-i]}, Action: e.Action, Status: watchlist.VerdictPossible, Service: "Police",
			Encounter: watchlist.Encounter{
				Query: "q", Entry: e.ID, Revision: e.Revision, Band: watchlist.BandStrong, Node: "n", By: "chief", At: testNow.UnixMilli(),
			},
			Steps: []watchlist.VerdictStep{{Verdict: watchlist.VerdictPossible, Role: officer}}, ChangedAt: testNow.UnixMilli(),
		})
	}
	r.plantRecords(records...)
	// The account that searched has moved to customs since, and the stop stays with the police.
	customs := r.account("chief", watchlist.RoleSupervisor)
	r.edit("chief", func(u *watchlist.User) { u.Authority = "Douanes" })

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
	records[1].Service = "douanes"
	r.plantRecords(records[1])
	r.want(200, ask{path: hiddenPath, token: customs})
}
