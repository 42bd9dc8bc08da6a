package api

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
)

func (f *countedFake) CountActivity(context.Context, int64) ([]evidence.NodeActivity, error) {
	return f.recent, nil
}

func (r *rig) readToday(t *testing.T, post string) (client.Today, client.PostActivity) {
	day := decode[client.Today](t, r.want(200, ask{method: "GET", path: "/v1/today", role: watchlist.RoleSupervisor}))
	return day, day.Posts[slices.IndexFunc(day.Posts, func(p client.PostActivity) bool { return p.Post == post })]
}

func checkActivity(t *testing.T, counts client.ActivityCounts, want string) {
	t.Helper()
	if got, err := json.Marshal(counts); err != nil || string(got) != want {
		t.Errorf("got %s (%v), want %s", got, err, want)
	}
}

func TestTodayCountsOnlyWhatWasReferred(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	type record = watchlist.Adjudication
	for i, change := range []func(*record){
		func(*record) {},
		func(a *record) { a.Status = watchlist.VerdictConfirmed },
		func(a *record) { a.Encounter.At = testNow.Add(-23 * time.Hour).UnixMilli() },
		// None of the following counts.
		func(a *record) { a.Encounter.At = testNow.Add(-23*time.Hour).UnixMilli() - 1 },
		func(a *record) { a.Status, a.Encounter.Discreet = watchlist.VerdictConfirmed, true },
		func(a *record) { a.Steps = nil },
		func(a *record) { a.Steps[0].By = "supervisor" }, // skipped, then taken up
		func(a *record) { a.Steps[0].Verdict = watchlist.VerdictNotSamePerson },
	} {
		a := record{
			Status: watchlist.VerdictPossible, Index: uint64(i + 1),
			Steps:     []watchlist.VerdictStep{{By: "officer", Verdict: watchlist.VerdictPossible}},
			Encounter: watchlist.Encounter{At: testNow.UnixMilli(), Post: "Diama", By: "officer", Node: r.w.Stamp().Node},
		}
		a.Encounter.Query = watchlist.QueryID(strconv.Itoa(i))
		change(&a)
		r.w.judged.list = append(r.w.judged.list, a)
	}
	_, post := r.readToday(t, "Diama")
	checkActivity(t, post.Total, `{"hits":1,"leads":0,"referrals":3,"searches":0}`)
	checkActivity(t, post.Hours[0], `{"hits":0,"leads":0,"referrals":1,"searches":0}`)
}

func TestTodayGivesNoZeroForWhatIsMissing(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for reason, want := range map[string]string{
		"":               `{"hits":0,"leads":0,"referrals":0,"searches":7}`,
		"log_incomplete": `{"hits":0,"referrals":0,"searches":7}`,
		"unreachable":    `{"searches":7}`,
	} {
		r.w.counted.recent = []evidence.NodeActivity{
			{Node: "a", Hours: []evidence.HourCount{{Hour: testNow.UnixMilli(), Post: "Diama", Searches: 7}}}, {Node: "b", Missing: reason},
		}
		day, post := r.readToday(t, "Diama")
		checkActivity(t, post.Hours[23], want)
		if post.SearchesComplete != (reason == "") || (day.Missing[0].Name == "b") != (reason != "") {
			t.Errorf("%q: complete: %v, missing: %+v", reason, post.SearchesComplete, day.Missing)
		}
	}
	r.w.counted.recent = nil
	day, edge := r.readToday(t, "kidira")
	checkActivity(t, edge.Total, `{"hits":0,"referrals":0}`)
	checkActivity(t, day.All.Total, `{}`) // Another edge post has never called.
}
