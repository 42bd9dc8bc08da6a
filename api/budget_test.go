package api

import (
	"net/http"
	"strconv"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

// TestStoppedAccountKeepsItsDeskWork: an account whose browsing is stopped checks travellers and
// works off its queue, and does nothing else that shows the list.
func TestStoppedAccountKeepsItsDeskWork(t *testing.T) {
	t.Parallel()
	facesSpent := false
	r := newRig(t, func(o *setup) {
		o.Spent, o.FacesSpent = func(string) bool { return true }, func(string) bool { return facesSpent }
	})
	const supervisor = watchlist.RoleSupervisor
	listed := r.enrolled()
	for i, role := range []watchlist.Role{officer, supervisor, auditor, admin} {
		r.tokens[role] = r.account("0192f0c1-4444-7abc-8def-0123456789a"+strconv.Itoa(i), role) // API keys are never stopped
	}
	match := func(role watchlist.Role, change map[string]any) ask {
		return ask{method: "POST", path: "/v1/match", role: role, body: probeInput(change)}
	}
	get := func(role watchlist.Role, path string) ask { return ask{method: "GET", path: path, role: role} }
	withPhoto := match(officer, map[string]any{"photos": []any{map[string]any{"image": "/9j/4AAQ"}}})
	zone := []string{"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<<<<10"}
	for _, a := range []ask{
		match(officer, nil), match(supervisor, nil), withPhoto,
		{method: "POST", path: "/v1/mrz", role: officer, body: map[string]any{"lines": zone}},
		get(supervisor, "/v1/adjudications"), get(supervisor, "/v1/hit-reports"), get(admin, "/v1/entries"),
	} {
		r.want(http.StatusOK, a)
	}
	facesSpent = true
	r.want(http.StatusOK, match(officer, nil))
	for _, a := range []ask{
		withPhoto, match(officer, map[string]any{"purpose": "test"}), match(supervisor, map[string]any{"purpose": "investigation"}),
		get(supervisor, "/v1/entries"), get(supervisor, "/v1/entries/"+listed), get(auditor, "/v1/adjudications"),
		get(officer, "/v1/entries/"+listed+"/faces/0192f0c1-4444-7abc-8def-0123456789ab/photo"),
	} {
		r.problem("budget_spent", a)
		if e := r.lastEvent(); e.Kind != watchlist.AuditDenied || e.Outcome != "budget_spent" {
			t.Errorf("%s %s: event %+v", a.method, a.path, e)
		}
	}
	for _, u := range decode[client.UserList](t, r.want(http.StatusOK, get(admin, "/v1/users"))).Items {
		if u.Stopped != (u.Role != client.RoleAdministrator) {
			t.Errorf("the %s is listed as stopped: %v", u.Role, u.Stopped)
		}
	}
}
