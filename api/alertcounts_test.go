package api

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

func TestAlertCountsFollowTheReadersRights(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	centif, customs := r.of("CENTIF", admin), r.of("Douanes", admin)
	for _, token := range []string{customs, centif, centif} {
		r.advance(time.Second)
		r.want(201, ask{method: "POST", path: "/v1/entries", token: token, body: entryInput()})
	}
	firstChange := testNow.Add(time.Second).UnixMilli()
	count := func(token string) client.AlertCounts {
		return decode[client.AlertCounts](t, r.want(200, ask{
			path: fmt.Sprint("/v1/alert-counts?unchanged_since=", firstChange), token: token,
		}))
	}
	sum := func(t client.AlertTally) int { return t.Always + t.AfterQuestion + t.WithDocument + t.Never }
	all := count(centif)
	if sum(all.Own) != 3 || sum(all.Unchanged) != 1 || all.LastChange != r.now().UnixMilli() {
		t.Errorf("all counts: %+v", all)
	}
	if status := decode[client.ClusterStatus](t, r.want(200, ask{path: "/v1/cluster", role: admin})); status.Alerts.Own != all.Own {
		t.Errorf("the status counts %+v", status.Alerts)
	}
	r.limitCustoms("CENTIF", sharing.Core)
	if part := count(customs); part.Own != all.Unchanged || part.LastChange != firstChange {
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
	r.tap.forecast = func(*watchlist.Entry) watchlist.AlertForecast {
		toAdd := []watchlist.Settle{{Code: watchlist.SettleBirthOfListed}}
		return watchlist.AlertForecast{When: watchlist.AlertsNever, Displaced: true, ToAdd: toAdd}
	}
	e := r.keptEntry("b", watchlist.ActionArrest)
	r.limitCustoms("CENTIF", sharing.Core)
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
