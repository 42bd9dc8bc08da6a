package api

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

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
			Status: watchlist.VerdictPossible, ChangedAt: testNow.UnixMilli(),
			Steps:     []watchlist.VerdictStep{{By: "officer", Verdict: watchlist.VerdictPossible}},
			Encounter: watchlist.Encounter{At: testNow.UnixMilli(), Post: "Diama", By: "officer", Node: r.stamp().Node},
		}
		a.Encounter.Query = watchlist.QueryID(strconv.Itoa(i))
		change(&a)
		r.plantRecords(a)
	}
	_, post := r.readToday(t, "Diama")
	checkActivity(t, post.Total, `{"hits":1,"leads":0,"referrals":3,"searches":0}`)
	checkActivity(t, post.Hours[0], `{"hits":0,"leads":0,"referrals":1,"searches":0}`)
}

func TestTodayGivesNoZeroForWhatIsMissing(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.logEvents(7, watchlist.AuditEvent{Kind: watchlist.AuditSearch, Operation: "match", Outcome: "ok", Post: "Diama"})
	check := func(want, missing string) {
		t.Helper()
		day, post := r.readToday(t, "Diama")
		checkActivity(t, post.Hours[23], want)
		isNamed := slices.ContainsFunc(day.Missing, func(m client.MissingActivity) bool { return m.Name == missing })
		if post.SearchesComplete != (missing == "") || isNamed != (missing != "") {
			t.Errorf("without %q: complete: %v, missing: %+v", missing, post.SearchesComplete, day.Missing)
		}
	}
	check(`{"hits":0,"leads":0,"referrals":0,"searches":7}`, "")
	r.plant(func(tx *registry.Tx) error {
		_, err := tx.PutCheckpoint(watchlist.AuditCheckpoint{Node: "removed", Until: testNow.UnixMilli()})
		return err
	})
	check(`{"hits":0,"referrals":0,"searches":7}`, "removed")
	r.addSilentMember("b")
	check(`{"searches":7}`, "b")

	r = newRig(t, listenForPosts)
	r.certifyCountry()
	for name, heardAt := range map[string]int64{"kidira": testNow.UnixMilli(), "rosso": 0} {
		r.want(201, askToInvite(name, "127.0.0.1:1"))
		post := mustRead(r.node.Registry.EdgePost(name))
		_, recipient := feedtest.Recipient(t)
		keys := mustRead(feedserve.NewKeys(feed.ID(post.Feed), 1, 1, recipient))
		r.propose(command.EdgePostJoin{Name: name, Invited: post.SPKI, SPKI: fmt.Sprintf("%064x", name), Recipient: recipient, Keys: keys})
		post = mustRead(r.node.Registry.EdgePost(name))
		post.Contact.At = heardAt
		plantEach(r, (*registry.Tx).PutEdgePost, post)
	}
	day, edge := r.readToday(t, "kidira")
	checkActivity(t, edge.Total, `{"hits":0,"referrals":0}`)
	checkActivity(t, day.All.Total, `{}`) // Another edge post has never called.
}
