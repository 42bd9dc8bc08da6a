package api

import (
	"errors"
	"slices"
	"testing"
	"time"

	"vigie/api/client"
	accounts "vigie/node/account"
	"vigie/node/config"
	"vigie/watchlist"
)

// TestShiftsChangeWithoutTheCluster: where sessions can't be written, since the post is cut off
// or no disk has room, whoever leaves is signed out at that node, and whoever comes signs in
// there. The cluster is told of both once it takes them.
func TestShiftsChangeWithoutTheCluster(t *testing.T) {
	t.Parallel()
	for _, why := range []error{watchlist.ErrNoLeader, watchlist.ErrDiskFull} {
		cut := errors.Is(why, watchlist.ErrNoLeader)
		r := newRig(t, func(o *setup) {
			if cut {
				o.SignIn.Offline = config.Duration(72 * time.Hour)
			}
		})
		r.person("awa", officer)
		r.person("binta", officer)
		me := func(s client.Session) ask { return ask{method: "GET", path: "/v1/me", token: s.Token} }
		leave := func(s client.Session) ask { return ask{method: "DELETE", path: "/v1/sessions/current", token: s.Token} }
		early := decode[client.Session](t, r.want(201, login("awa", goodPassword)))

		r.tap.cut(cut)
		r.tap.writeErr = why
		r.want(204, leave(early))
		if e := r.lastEvent(); e.Kind != watchlist.AuditLogout || !slices.Contains(e.Changes, "offline") {
			t.Errorf("%v: event %+v", why, e)
		}
		r.problem("unauthenticated", me(early))
		late := decode[client.Session](t, r.want(201, login("binta", goodPassword)))
		r.want(200, ask{method: "POST", path: "/v1/match", token: late.Token, body: probeInput()})
		if len(r.listSessions()) != 1 {
			t.Errorf("%v: %d sessions are written", why, len(r.listSessions()))
		}

		r.tap.cut(false)
		for range 2 { // one with each request
			r.advance(accounts.HandoverPause)
			r.want(200, me(late))
		}
		token, _ := accounts.ParseSessionToken(late.Token)
		if ok := slices.Contains(r.listSessions(), token.Hash()); !ok || len(r.listSessions()) != 1 {
			t.Errorf("%v: of %d sessions in the cluster is hers: %t", why, len(r.listSessions()), ok)
		}
		r.problem("unauthenticated", me(early))
		r.want(204, leave(late))
		r.problem("unauthenticated", me(late))
	}
}

// TestALongOutageClosesNoCrossingOnAMember: beyond the limit, the next shift still signs in, and nobody else does.
func TestALongOutageClosesNoCrossingOnAMember(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.SignIn.Offline = config.Duration(time.Millisecond) })
	r.person("awa", officer)
	r.person("binta", watchlist.RoleSupervisor)
	r.person("coumba", watchlist.RoleAdministrator)
	r.tap.cut(true)
	for _, name := range []string{"awa", "binta"} {
		s := decode[client.Session](t, r.want(201, login(name, goodPassword)))
		r.want(200, ask{method: "POST", path: "/v1/match", token: s.Token, body: probeInput()})
		r.want(204, ask{method: "DELETE", path: "/v1/sessions/current", token: s.Token})
	}
	r.problem("no_leader", login("coumba", goodPassword))
}

// TestSignOutWaitsWhereNobodySignsIn: at a post that is cut off and lets nobody in, the session
// of whoever works there goes on.
func TestSignOutWaitsWhereNobodySignsIn(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", officer)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	r.tap.cut(true)
	r.problem("no_leader", ask{method: "DELETE", path: "/v1/sessions/current", token: s.Token})
	r.want(200, ask{method: "GET", path: "/v1/me", token: s.Token})
}

// TestUntakenSessionHoldsNobodyUp: a cluster that does not take a session is not asked again with
// every request of its officer, who would wait each time.
func TestUntakenSessionHoldsNobodyUp(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", officer)
	r.tap.writeErr = watchlist.ErrDiskFull
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	me := ask{method: "GET", path: "/v1/me", token: s.Token}
	r.want(200, me)
	r.tap.writeErr = nil
	r.want(200, me)
	if len(r.listSessions()) != 0 {
		t.Error("it was asked at once")
	}
	r.advance(accounts.HandoverPause)
	r.want(200, me)
	if len(r.listSessions()) != 1 {
		t.Error("the session was not taken over")
	}
}
