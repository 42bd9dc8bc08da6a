package api

import (
	"context"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/node/search"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// fixedCounts is an AlertCounter with one census.
type fixedCounts struct {
	census         search.AlertCensus
	unchangedSince int64
}

func (f *fixedCounts) Latest() search.AlertCensus { return f.census }

func (f *fixedCounts) Count(_ context.Context, unchangedSince int64) (search.AlertCensus, error) {
	f.unchangedSince = unchangedSince
	return f.census, nil
}

// neverAlerts forecasts that every entry is displaced and never alerts.
type neverAlerts struct{ nothing }

func (neverAlerts) ForecastAlerts() func(*watchlist.Entry) watchlist.AlertForecast {
	return func(*watchlist.Entry) watchlist.AlertForecast {
		toAdd := []watchlist.Settle{{Code: watchlist.SettleBirthOfListed}}
		return watchlist.AlertForecast{When: watchlist.AlertsNever, Displaced: true, ToAdd: toAdd}
	}
}

// limitCustoms lets the service Douanes see only the core of the entries of CENTIF.
func (r *rig) limitCustoms() {
	r.w.partners.policy = sharing.Policy{Format: sharing.Format, Version: 1, Owner: testOwner, Grants: []sharing.Grant{
		{To: sharing.Recipient{Kind: sharing.Authority, Authority: "Douanes"}, Of: "CENTIF", Groups: sharing.Core},
	}}
}

func TestAlertCountsFollowTheReadersRights(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	centif, customs := watchlist.Origin{Country: testOwner, Authority: "CENTIF"}, watchlist.Origin{Country: testOwner, Authority: "Douanes"}
	counts := &fixedCounts{census: search.AlertCensus{At: testNow.UnixMilli(), Groups: map[search.AlertGroup]search.AlertTally{
		{Owner: centif}:                           {Always: 10, Never: 2, Displaced: 2, LastChange: 30},
		{Owner: customs, Unchanged: true}:         {AfterQuestion: 3, WithDocument: 1, Displaced: 1, LastChange: 20},
		{Owner: customs, Public: true}:            {Always: 7, LastChange: 40},
		{Owner: watchlist.Origin{Country: "GMB"}}: {Never: 5, LastChange: 50},
	}}}
	r.deps.AlertCounts = counts
	r.restart()
	count := func(token string) client.AlertCounts {
		return decode[client.AlertCounts](t, r.want(200, ask{path: "/v1/alert-counts?unchanged_since=20", token: token}))
	}
	ofCustoms := client.AlertTally{AfterQuestion: 3, WithDocument: 1}
	all := count(r.of("CENTIF", admin))
	if all.Own != (client.AlertTally{Always: 10, AfterQuestion: 3, WithDocument: 1, Never: 2}) || all.PublicLists.Always != 7 ||
		all.Partners.Never != 5 || all.Unchanged != ofCustoms || all.Displaced != 3 || all.LastChange != 30 || counts.unchangedSince != 20 {
		t.Errorf("all counts: %+v, unchanged since %d", all, counts.unchangedSince)
	}
	if status := decode[client.ClusterStatus](t, r.want(200, ask{path: "/v1/cluster", role: admin})); status.Alerts.Own != all.Own {
		t.Errorf("the status counts %+v", status.Alerts)
	}

	r.limitCustoms()
	if part := count(r.of("Douanes", admin)); part.Own != ofCustoms || part.Displaced != 1 || part.LastChange != 20 {
		t.Errorf("a service counts entries that it sees in part: %+v", part)
	}
	r.want(403, ask{path: "/v1/alert-counts", role: watchlist.RoleOfficer})
	if body := r.do(ask{path: "/v1/cluster", role: watchlist.RoleOfficer}).Body.String(); strings.Contains(body, "after_question") {
		t.Errorf("an officer gets counts: %s", body)
	}
}

// An entry's condition tells whether it has a date of birth, a photo or a document.
func TestConditionOnlyForWhoSeesTheWholeEntry(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.deps.Forecasts = neverAlerts{}
	r.restart()
	e := keptEntry(r.w, "b", watchlist.ActionArrest)
	r.limitCustoms()
	for service, told := range map[string]bool{"CENTIF": true, "Douanes": false} {
		token := r.of(service, admin)
		for _, path := range []string{"/v1/entries/" + string(e.ID), "/v1/entries"} {
			body := r.want(200, ask{path: path, token: token}).Body.String()
			if strings.Contains(body, `"alerts":"never"`) != told || strings.Contains(body, `"displaced":true`) != told {
				t.Errorf("%s reads %s: %s", service, path, body)
			}
		}
		for _, filter := range []string{"indistinct", "displaced"} {
			page := decode[client.EntryList](t, r.want(200, ask{path: "/v1/entries?" + filter + "=true", token: token}))
			if len(page.Items) > 0 != told {
				t.Errorf("%s finds %d %s entries", service, len(page.Items), filter)
			}
		}
	}
}
