package upstream_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func serveCurrentPost(t *testing.T) (*lone, *watchlist.Home, *upstream.Puller) {
	home, h := served(t)
	return home, &h, upstream.New(newLone(t), upstream.PullOptions{})
}

func TestReportsNeverChangeTheHomesOrders(t *testing.T) {
	home, h, post := serveCurrentPost(t)
	check := func(want watchlist.PostAccount, report ...watchlist.PostAccount) {
		t.Helper()
		must(t, post.ReportAccounts(t.Context(), h, report))
		p, err := home.reg.EdgePost("kidira")
		want.ChangedAt = p.AccountsVersion
		if err != nil || !slices.Equal(p.Accounts, []watchlist.PostAccount{want}) {
			t.Errorf("%+v, %v", p.Accounts, err)
		}
	}
	plain := watchlist.PostAccount{ID: "u1", Login: "awa", Role: watchlist.RoleSupervisor}
	appointed, disabled := plain, plain
	appointed.Decides, disabled.Disabled = true, true
	deleted := disabled
	deleted.Closed = true
	check(plain, appointed)
	home.do(command.PostAccountPut{Post: "kidira", Account: "u1", Disabled: true})
	check(deleted)
	check(disabled, appointed)

	var many []watchlist.PostAccount
	for i := range watchlist.MaxPostAccounts + 1 {
		many = append(many, watchlist.PostAccount{ID: fmt.Sprint(i), Role: plain.Role})
	}
	for i, bad := range [][]watchlist.PostAccount{
		many, {plain, plain}, {{ID: "u2", Role: "king"}}, {{Role: plain.Role}}, {{ID: "u2", Login: "a\x1b[2J", Role: plain.Role}},
	} {
		if post.ReportAccounts(t.Context(), h, bad) == nil {
			t.Errorf("bad report %d was taken", i)
		}
	}
}

func TestPostOutOfServiceFilesNothing(t *testing.T) {
	for _, end := range []command.Body{command.EdgePostDrop{Name: "kidira"}, command.TheftReport{Machine: "kidira", IsPost: true}} {
		home, h, post := serveCurrentPost(t)
		home.do(end)
		ctx := t.Context()
		photos, err := post.OpenSmallPhotos(h)
		must(t, err)
		_, photoErr := photos.Fetch(ctx, "entry", "photo")
		photos.Close()
		_, notesErr := post.AskNotes(ctx, h, feedserve.NotesQuery{})
		_, recordsErr := upstream.AskRecords(ctx, h, feedserve.RecordsQuery{}, upstream.PullOptions{})
		for i, err := range []error{photoErr, notesErr, recordsErr, post.ReportAccounts(ctx, h, nil), post.ReportIncidents(ctx, h, nil)} {
			if err == nil || !strings.Contains(err.Error(), "410 removed") {
				t.Errorf("after %T, route %d: %v", end, i, err)
			}
		}
		r, err := upstream.Tell(ctx, h, command.Adjudicate{Findings: []watchlist.Finding{{
			Measure: &watchlist.FollowUp{Measure: watchlist.MeasureReleased, By: "u1", At: 1, ID: "m1"}, Basis: &watchlist.Basis{},
		}}}, upstream.PullOptions{})
		if err == nil && r.Items[0].Code != command.Expired {
			t.Errorf("after %T, a measure: %+v", end, r)
		}
	}
}

func TestOpenIncidentsOfAPostAreBounded(t *testing.T) {
	home, h, post := serveCurrentPost(t)
	var incidents []feedserve.Incident
	for i := range 101 {
		incidents = append(incidents, feedserve.Incident{
			ID: fmt.Sprint(i), Watch: fmt.Sprint("guesses:", i), Title: strings.Repeat("é", 100), Text: "x", At: time.Now().UnixMilli(),
		})
	}
	refusal := post.ReportIncidents(t.Context(), h, incidents)
	must(t, post.ReportIncidents(t.Context(), h, incidents[:100]))
	if cases, err := registry.Cases.List(home.reg); refusal == nil || len(cases) != 100 {
		t.Errorf("%d incidents, %v, %v", len(cases), refusal, err)
	}
}
