package api

import (
	"strconv"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/audit"
	"vigie/cluster/registry"
	"vigie/node/account"
	"vigie/watchlist"
)

// TestL29StatisticsNameNobody: sums per post and period, those of deleted records among
// them, with what is missing, and without a number by which a person could be told.
func TestL29StatisticsNameNobody(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.addSilentMember("b")
	plantEach(r, (*registry.Tx).PutEdgePost, watchlist.EdgePost{Name: "kidira", Feed: "SEN/post/x", JoinedAt: 1})
	plantEach(r, (*registry.Tx).AddTally, []watchlist.Tally{
		{Month: "2026-10", Post: "Rosso", Searches: 1203, Leads: 12, NotSamePerson: 9},
		{Month: "2026-11", Post: "Rosso", Searches: 40, Leads: 2, Confirmed: 1},
		{Month: "2026-11", Post: "Kidira", Searches: 31, Leads: 3, Confirmed: 2},
		{Month: "2025-11", Post: "Kidira", Searches: 500},
	}...)
	records := make([]watchlist.Adjudication, audit.CountPage+1) // more than one page
	for i := range records {
		records[i] = watchlist.Adjudication{
			Status: watchlist.VerdictNotSamePerson, DecidedAt: testNow.UnixMilli() + 90_000,
			Encounter: watchlist.Encounter{
				Query: watchlist.QueryID(strconv.Itoa(i)), At: testNow.UnixMilli(), Post: "Rosso", By: "planted-officer", Entry: "SEN-planted",
			},
		}
	}
	r.plantRecords(records...)
	rec := r.want(200, ask{method: "GET", path: "/v1/statistics?since=2026-10", role: watchlist.RoleAuditor})
	if strings.Contains(rec.Body.String(), "planted") {
		t.Errorf("somebody is named: %s", rec.Body)
	}
	st := decode[client.Statistics](t, rec)
	if st.Complete || len(st.Nodes) != 3 || !st.Nodes[2].EdgePost || st.Nodes[2].Name != "kidira" || len(st.Rows) != 5 {
		t.Fatalf("%+v", st)
	}
	want := []client.StatisticsRow{
		{Period: "2026-10", Post: "Rosso", Searches: 1205, Leads: 10, NotSamePerson: 10},
		{Period: "2026-10", AllPosts: true, Searches: 1205, Leads: 10, NotSamePerson: 10},
		{Period: "2026-11", Post: "Kidira", Running: true, Searches: 30, Leads: 5},
		{Period: "2026-11", Post: "Rosso", Running: true, Searches: 40, NotSamePerson: 1000, HalfWithinS: 120, NineTenthsWithinS: 120},
		{Period: "2026-11", AllPosts: true, Running: true, Searches: 70, Leads: 5, Confirmed: 5, NotSamePerson: 1000, HalfWithinS: 120, NineTenthsWithinS: 120},
	}
	for i := range want {
		if st.Rows[i] != want[i] {
			t.Errorf("row %d: %+v\nwant %+v", i, st.Rows[i], want[i])
		}
	}
	year := decode[client.Statistics](t, r.want(200, ask{method: "GET", path: "/v1/statistics?since=2026-10&period=year", role: admin}))
	if len(year.Rows) != 3 || year.Rows[2].Searches != 1275 {
		t.Errorf("a year: %+v", year.Rows)
	}
	r.problem("forbidden", ask{method: "GET", path: "/v1/statistics", role: officer})
	r.problem("invalid_request", ask{method: "GET", path: "/v1/statistics?since=2026-13", role: admin})
}

func TestExactStatisticsAreForSupervisorsAndAdministrators(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	plantEach(r, (*registry.Tx).AddTally, watchlist.Tally{Month: "2026-11", Post: "Rosso", Searches: 41, Leads: 2})
	r.plantRecords(watchlist.Adjudication{
		Status: watchlist.VerdictConfirmed, DecidedAt: testNow.UnixMilli() + 90_000,
		Encounter: watchlist.Encounter{At: testNow.UnixMilli(), Post: "Rosso"},
	})
	exact := decode[client.Statistics](t, r.want(200, ask{method: "GET", path: "/v1/statistics?exact=true", role: admin}))
	want := client.StatisticsRow{
		Period: "2026-11", Post: "Rosso", Running: true, Searches: 41, Leads: 2, Confirmed: 1, HalfWithinS: 120, NineTenthsWithinS: 120,
	}
	if exact.RoundedTo != 1 || exact.Rows[0] != want {
		t.Errorf("exact: %+v", exact)
	}
	rounded := decode[client.Statistics](t, r.want(200, ask{method: "GET", path: "/v1/statistics", role: admin}))
	if want = (client.StatisticsRow{Period: "2026-11", Post: "Rosso", Running: true, Searches: 40}); rounded.Rows[0] != want {
		t.Errorf("by default: %+v", rounded)
	}
	second := decode[client.Statistics](t, r.want(200, ask{
		method: "GET", path: "/v1/statistics?exact=true", role: watchlist.RoleSupervisor,
	}))
	if second.Rows[0] != exact.Rows[0] {
		t.Errorf("for a supervisor: %+v", second)
	}
	r.problem("forbidden", ask{method: "GET", path: "/v1/statistics?exact=true", role: watchlist.RoleAuditor})
	for _, role := range everyone {
		if account.Allowed(watchlist.Principal{Role: role, Authority: "Douanes"}, account.StatisticsExact) {
			t.Errorf("a %s of another service gets exact counts", role)
		}
	}
}

func TestAMonthIsCountedByPostAndByService(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	plantEach(r, (*registry.Tx).AddTally, []watchlist.Tally{
		{Month: "2026-11", Post: "Rosso", Service: "Police", Searches: 40},
		{Month: "2026-11", Post: "Rosso", Service: "=Douanes", Searches: 7},
		{Month: "2026-11", Post: "Kidira", Service: "POLICE", Searches: 3},
		{Month: "2026-11", Post: "Kidira", Searches: 2},
		{Month: "2026-12", Post: "Rosso", Service: "Police", Searches: 900},
	}...)
	r.plantRecords(watchlist.Adjudication{
		Status: watchlist.VerdictConfirmed, Service: "=Douanes", Encounter: watchlist.Encounter{At: testNow.UnixMilli(), Post: "Rosso"},
		Steps: []watchlist.VerdictStep{{Verdict: watchlist.VerdictConfirmed}},
	})
	const path = "/v1/statistics?month=2026-11&format=csv&language=en"
	file := r.want(200, ask{method: "GET", path: path + "&exact=true", role: admin}).Body.String()
	want := "\ufeff" + `Year,Month,Post,Service,Searches,Travellers referred,Ruled out,Confirmed,Arrests
2026,11,Kidira,Not recorded,2,0,0,0,0
2026,11,Kidira,Police,3,0,0,0,0
2026,11,Kidira,All services,5,0,0,0,0
2026,11,Rosso,'=Douanes,7,1,0,1,0
2026,11,Rosso,Police,40,0,0,0,0
2026,11,Rosso,All services,47,1,0,1,0
2026,11,All posts,Not recorded,2,0,0,0,0
2026,11,All posts,'=Douanes,7,1,0,1,0
2026,11,All posts,Police,43,0,0,0,0
2026,11,All posts,All services,52,1,0,1,0
,,`
	if !strings.HasPrefix(strings.ReplaceAll(file, "POLICE", "Police"), want) || !strings.Contains(file, "not for publication") {
		t.Errorf("got:\n%s\nwant:\n%s", file, want)
	}
	rounded := r.want(200, ask{method: "GET", path: path, role: watchlist.RoleAuditor}).Body.String()
	if !strings.Contains(rounded, "Rosso,'=Douanes,5,0,0,0,0") || !strings.Contains(rounded, "rounded") {
		t.Errorf("for an auditor:\n%s", rounded)
	}
	r.problem("invalid_request", ask{method: "GET", path: path + "&since=2026-01", role: admin})
}
