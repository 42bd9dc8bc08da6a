package api

import (
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/node/account"
	"vigie/node/config"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestEveryOperationAcceptsJSON(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for key, op := range r.s.pipeline.Operations {
		method, path, _ := strings.Cut(key, " ")
		a := ask{method: method, path: samplePath.Replace(path), role: admin}
		want := r.do(a).Code
		a.header = map[string]string{"Accept": request.MediaJSON}
		if got := r.do(a).Code; got != want {
			t.Errorf("%s answers %d, and %d without Accept", op.ID, got, want)
		}
	}
}

// demandAtMember has another member demand two factors of some roles.
func (r *rig) demandAtMember(roles []watchlist.Role) {
	r.propose(command.TwoFactorsPut{Node: r.addSilentMember("b"), Roles: roles})
}

// demandAtHome makes the accounts those of an edge post whose home demands two factors of some roles.
func (r *rig) demandAtHome(roles []watchlist.Role) {
	r.node.Accounts.FindHome = func() *watchlist.Home { return &watchlist.Home{TwoFactors: roles} }
}

func (r *rig) readAccessWarnings() string {
	status := decode[client.ClusterStatus](r, r.want(200, ask{method: "GET", path: "/v1/cluster", role: admin}))
	return jsonText(r, status.AccessWarnings)
}

// TestIdleSessions runs on a node that can store no use of a session, as when it is cut off.
func TestIdleSessions(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.SignIn.Idle = config.Duration(30 * time.Minute) })
	r.person("awa", watchlist.RoleSupervisor)
	signIn := func(a ask) string { return decode[client.Session](t, r.want(201, a)).Token }
	get := func(token, path string) ask { return ask{method: "GET", path: path, token: token} }
	inBackground := func(a ask) ask {
		a.header = map[string]string{"X-Vigie-Background": "1"}
		return a
	}
	awa := login("awa", goodPassword)
	busy, forgotten, screen := signIn(awa), signIn(awa), signIn(inBackground(awa))
	stream := ask{method: "GET", path: judgedPath + "/stream?since=0.0", header: map[string]string{
		"Cookie": request.SessionCookie + "=" + screen, "Accept": request.MediaEvents,
	}}

	r.tap.writeErr = watchlist.ErrNoLeader
	r.advance(29 * time.Minute)
	r.want(200, get(busy, "/v1/me"))
	r.problem("screen_locked", inBackground(get(screen, "/v1/cluster")))
	r.want(200, stream)

	r.advance(time.Minute)
	for _, token := range []string{busy, r.tokens[admin]} {
		r.want(200, get(token, "/v1/cluster"))
	}
	r.problem("unauthenticated", get(forgotten, "/v1/me"))
	r.problem("unauthenticated", inBackground(get(forgotten, "/v1/me")))
	r.problem("unauthenticated", get(screen, "/v1/me"))
	r.want(200, inBackground(get(screen, "/v1/me/referrals")))
	r.want(200, stream)
	unlock := func(password string) ask {
		return inBackground(ask{method: "POST", path: "/v1/me/presence", token: screen, body: client.PresenceInput{Password: password}})
	}
	r.problem("invalid_credentials", unlock("wrong password 1"))
	r.problem("unauthenticated", inBackground(get(screen, "/v1/cluster")))
	r.want(204, unlock(goodPassword))
	r.want(200, get(screen, "/v1/cluster"))
}

// TestLockedScreens: neither polling, a wrong password nor writes that the screen sends by itself keep or make a session unlocked.
func TestLockedScreens(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", admin)
	background := map[string]string{"X-Vigie-Background": "1"}
	signIn := login("awa", goodPassword)
	signIn.header = background
	screen := decode[client.Session](t, r.want(201, signIn)).Token
	isLockedFor := func(method, path string, header map[string]string) bool {
		answer := r.do(ask{method: method, path: path, token: screen, header: header})
		return strings.Contains(answer.Body.String(), `"code":"screen_locked"`)
	}
	const importPart = "/v1/imports/batch-1/entries"
	for minute := range int64(9) {
		if isLockedFor("POST", importPart, background) || isLockedFor("GET", "/v1/entries", background) != (minute >= 5) {
			t.Errorf("after %d minutes the import stops, or the lock is wrong", minute)
		}
		r.advance(time.Minute)
	}
	r.problem("invalid_credentials", ask{method: "POST", path: "/v1/me/presence", token: screen, body: client.PresenceInput{Password: "wrong"}})
	r.advance(time.Minute)
	for key, op := range r.s.pipeline.Operations {
		method, path, _ := strings.Cut(key, " ")
		goesOn := op.Permission == account.Public || op.ServesLockedScreen || op.ID == "giveVerdict" || op.ID == "attachTraveller"
		if !goesOn && !isLockedFor(method, samplePath.Replace(path), nil) {
			t.Errorf("a locked screen may %s", op.ID)
		}
	}
	if isLockedFor("POST", judgedPath, background) {
		t.Error("a referral that has waited for the link is refused")
	}
}

// TestKeysEndDuringAnUpgrade runs at a feature level whose state machine does not end them.
func TestKeysEndDuringAnUpgrade(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.addSilentMember("older")
	plantEach(r, registry.Level.Put, command.DismissalsLevel-1)
	r.person("stayer", admin)
	leaver := r.person("leaver", admin)
	works := map[watchlist.Role]bool{admin: false, officer: true}
	secrets := map[watchlist.Role]string{}
	for role := range works {
		made := decode[client.KeyCreated](t, r.want(201, ask{
			method: "POST", path: "/v1/keys", role: admin, body: client.KeyCreate{Label: "a program", Role: client.Role(role)},
		}))
		r.editKey(watchlist.KeyID(made.Key.Id), func(k *watchlist.APIKey) { k.By = string(leaver) })
		secrets[role] = made.Secret
	}
	r.want(200, ask{method: "PATCH", path: "/v1/users/" + string(leaver), role: admin, kind: mediaPatch, body: `{"role":"auditor"}`})
	for role, want := range works {
		if got := r.do(ask{method: "GET", path: "/v1/me", token: secrets[role]}).Code == 200; got != want {
			t.Errorf("his key for %s works: %t", role, got)
		}
	}
	if level := r.node.Cluster.Status().Level; level >= command.DismissalsLevel {
		t.Errorf("the upgrade has ended, at level %d", level)
	}
}

func TestTwoFactorsOfOtherMachines(t *testing.T) {
	t.Parallel()
	roles := []watchlist.Role{admin}
	plain := newRig(t)
	plain.person("awa", admin)
	plain.demandAtHome(roles)
	users := ask{method: "GET", path: "/v1/users", token: decode[client.Session](t, plain.want(201, login("awa", goodPassword))).Token}
	plain.want(200, users)
	if got := plain.readAccessWarnings(); !strings.Contains(got, "a password alone opens this post") {
		t.Errorf("a post without passkeys warns %s", got)
	}
	plain.node.Accounts.FindHome = func() *watchlist.Home { return nil }
	plain.demandAtMember(roles)
	plain.problem("passkey_due", users)
	plain.problem("passkey_due", login("awa", goodPassword))

	post := newRig(t, withPasskeys)
	id := post.person("awa", admin)
	post.enrolDevice(decode[client.Session](t, post.want(201, login("awa", goodPassword))).Token, id)
	post.advance(time.Minute)
	users.token = decode[client.Session](t, post.want(201, login("awa", goodPassword))).Token
	post.want(200, users)
	post.demandAtHome(roles)
	post.problem("unauthenticated", users)
	post.problem("passkey_required", login("awa", goodPassword))
}

func TestTwoFactorsAtTheProvider(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	v.set(map[string]string{"sign_in.provider.two_factor_acr": "gold"})
	v.demandAtMember([]watchlist.Role{officer})
	to := v.want(303, ask{method: "GET", path: "/v1/sessions/provider"}).Header().Get("Location")
	if !strings.Contains(to, "acr_values=gold") {
		t.Errorf("the provider is not asked for two factors: %s", to)
	}
	for want, cases := range map[string][]map[string]any{
		"provider_one_factor": {nil, {"amr": []any{"pwd"}}, {"amr": []any{"pwd", "pin"}}, {"amr": []any{"otp"}}, {"acr": "1"}},
		"in":                  {{"amr": []any{"mfa"}}, {"amr": []any{"pwd", "otp"}}, {"acr": "gold"}},
	} {
		for _, said := range cases {
			v.p.Be(claims(said))
			token, told := v.enter(v.back())
			if told != want || (token != "") != (want == "in") {
				t.Errorf("%v: %s, want %s", said, told, want)
			} else if token != "" {
				v.want(200, ask{method: "GET", path: "/v1/me/referrals", token: token})
			}
		}
	}
}

func TestAKeyRefersAndNeverDecides(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	gate := r.tokens[watchlist.RoleSupervisor]
	lead := r.leadFor(gate)
	give := func(token, verdict string) ask {
		return ask{method: "POST", path: judgedPath, token: token, body: verdictOn(&lead, verdict)}
	}
	for _, verdict := range []string{"confirmed", "not_same_person", "inconclusive"} {
		r.problem("people_only", give(gate, verdict))
	}
	r.problem("people_only", give(r.tokens[officer], "possible"))
	if decode[client.VerdictTaken](t, r.want(200, give(gate, "possible"))).AttachToken == "" {
		t.Error("the gate can't attach its traveller")
	}
}
