package api

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/api/internal/account"
	"vigie/api/internal/request"
	"vigie/node/account/authtest"
	"vigie/node/config"
	"vigie/watchlist"
)

// visitor signs in by a provider that a test started.
type visitor struct {
	*rig
	p *authtest.Provider
}

func newVisitor(t *testing.T) visitor {
	t.Helper()
	p, err := authtest.NewProvider()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	r := newRig(t, withPasskeys, func(o *setup) {
		o.SignIn.Provider = config.Provider{
			Name: "Police nationale", Trust: config.Duration(7 * 24 * time.Hour),
			Issuer: p.URL, ClientID: authtest.ClientID, ClientSecret: "s", Console: "https://vigie.example",
			Login: "preferred_username", Role: "realm_access.roles", Post: "post", Authority: "service",
			Roles:       map[string]string{"vigie-officer": "officer", "vigie-chief": "supervisor"},
			Authorities: map[string]string{"police": "", "customs": "Douanes"},
		}
	})
	p.Now = r.now
	return visitor{r, p}
}

func claims(change map[string]any) map[string]any {
	c := map[string]any{"sub": "7", "preferred_username": "Awa.Diop", "post": "rosso", "service": "customs", "realm_access": map[string]any{"roles": []any{"x", "vigie-officer"}}}
	for k, v := range change {
		c[k] = v
	}
	return c
}

// back gives the request with which the provider leads a person back.
func (v visitor) back() ask {
	v.Helper()
	rec := v.want(303, ask{method: "GET", path: "/v1/sessions/provider"})
	res := rec.Result()
	defer res.Body.Close()
	if len(res.Cookies()) != 1 || res.Cookies()[0].SameSite != http.SameSiteLaxMode || !res.Cookies()[0].HttpOnly {
		v.Fatalf("cookies %v", res.Cookies())
	}
	to, err := v.p.Visit(rec.Header().Get("Location"))
	if err != nil {
		v.Fatal(err)
	}
	return ask{method: "GET", path: to.RequestURI(), header: map[string]string{"Cookie": res.Cookies()[0].Name + "=" + res.Cookies()[0].Value, "Sec-Fetch-Site": "cross-site", "Sec-Fetch-Mode": "navigate"}}
}

// enter follows the way back, and gives the session's token and the word for the console.
func (v visitor) enter(a ask) (token, told string) {
	v.Helper()
	rec := v.want(303, a)
	to, err := url.Parse(rec.Header().Get("Location"))
	if err != nil || to.Path != "/" || to.Host != "" {
		v.Fatalf("leads to %s %v", to, err)
	}
	res := rec.Result()
	defer res.Body.Close()
	for _, c := range res.Cookies() {
		if c.Name == request.SessionCookie {
			token = c.Value
		}
	}
	return token, to.Query().Get("provider")
}

// TestProviderSignIn: a person whom the provider knows gets an account of the role, post and
// service that the claims are mapped to, and no other; it follows the provider.
func TestProviderSignIn(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	v.p.Be(claims(nil))
	a := v.back()
	token, told := v.enter(a)
	if told != "in" {
		t.Fatalf("told %q: %s", told, v.log)
	}
	if e := v.lastEvent(); e.Kind != watchlist.AuditLogin || e.Outcome != "ok" || !slices.Equal(e.Changes, []string{"way=provider"}) {
		t.Errorf("event %+v", e)
	}
	me := decode[client.Me](t, v.want(200, ask{method: "GET", path: "/v1/me", token: token}))
	u := v.user(watchlist.UserID(me.Id))
	if u.Login != "awa.diop" || u.Role != officer || u.Post != "rosso" || u.Authority != "Douanes" || u.Provider != v.p.URL || u.PasswordHash != "" {
		t.Errorf("account %+v", u)
	}
	if _, told := v.enter(a); told != "provider_refused" { // heard on the way
		t.Errorf("a second time: %s", told)
	}
	if e := v.lastEvent(); e.Kind != watchlist.AuditLogin || e.Outcome != "provider_refused" {
		t.Errorf("event %+v", e)
	}
	foreign := v.back()
	foreign.header["Cookie"] = v.back().header["Cookie"]
	if _, told := v.enter(foreign); told != "provider_refused" {
		t.Errorf("another's ticket: %s", told)
	}
	v.problem("invalid_credentials", login("awa.diop", goodPassword))
	v.problem("of_provider", ask{method: "PATCH", path: "/v1/users/" + me.Id, role: admin, kind: mediaPatch, body: map[string]string{"role": "administrator"}})

	v.p.Be(claims(map[string]any{"realm_access": map[string]any{"roles": []any{"vigie-officer", "vigie-chief"}}, "service": "police"}))
	if _, told := v.enter(v.back()); told != "in" || v.user(u.ID).Role != watchlist.RoleSupervisor || v.user(u.ID).Authority != "" {
		t.Errorf("%s %+v", told, v.user(u.ID))
	}
	for name, c := range map[string]map[string]any{
		"no role":    {"sub": "8", "preferred_username": "b", "realm_access": map[string]any{"roles": []any{"admin", "administrator"}}},
		"no login":   {"sub": "8", "preferred_username": "<script>"},
		"no service": {"sub": "8", "preferred_username": "bb", "service": "army"},
	} {
		v.p.Be(claims(c))
		if token, told := v.enter(v.back()); told != "provider_unmapped" || token != "" {
			t.Errorf("%s: %s", name, told)
		}
	}
	v.person("binta", officer)
	v.p.Be(claims(map[string]any{"sub": "9", "preferred_username": "binta"}))
	if token, told := v.enter(v.back()); told != "exists" || token != "" {
		t.Errorf("the login of an account that was made here: %s", told)
	}
	if strings.Contains(v.log.String(), "<script>") {
		t.Error("the log repeats a claim")
	}
}

// TestProviderAccountsEnd: a session ends with the account, here or at the provider. While
// the provider can't be reached, a passkey opens the account for as long as it is trusted.
func TestProviderAccountsEnd(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	v.p.Be(claims(nil))
	token, _ := v.enter(v.back())
	me := func(token string) ask { return ask{method: "GET", path: "/v1/me", token: token} }
	id := decode[client.Me](t, v.want(200, me(token))).Id
	d := v.enrolDevice(token, watchlist.UserID(id))

	end := func(logout string) ask {
		return ask{
			method: "POST", path: "/v1/sessions/provider/logout", kind: request.MediaURLForm,
			body: url.Values{"logout_token": {logout}}.Encode(),
		}
	}
	v.want(400, end("x"))
	v.want(204, end(v.p.Logout("another")))
	v.want(200, me(token))
	v.want(204, end(v.p.Logout("7")))
	v.problem("unauthenticated", me(token))

	v.p.Close()
	v.want(201, byPasskey(d.prove()))
	v.person("binta", officer)
	v.want(201, login("binta", goodPassword))
	v.advance(8 * 24 * time.Hour)
	v.problem("provider_due", byPasskey(d.prove()))

	// A node that starts without the provider says so, and goes on.
	v.restart()
	rec := v.want(303, ask{method: "GET", path: "/v1/sessions/provider"})
	if to := rec.Header().Get("Location"); to != "/?provider=provider_down" {
		t.Errorf("leads to %s", to)
	}
	v.edit(watchlist.UserID(id), func(u *watchlist.User) { u.Disabled = true })
	v.problem("invalid_credentials", byPasskey(d.prove()))

	off := newRig(t)
	off.problem("provider_off", ask{method: "GET", path: "/v1/sessions/provider"})
}

// TestProviderSignsEverybodyOut: each person whom the provider signs out is signed out here, however
// many there are, and whoever else shares its address. What is not its word is soon not looked at.
func TestProviderSignsEverybodyOut(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	v.p.Be(claims(nil))
	token, _ := v.enter(v.back())
	end := func(logout string) ask {
		return ask{
			method: "POST", path: "/v1/sessions/provider/logout", kind: request.MediaURLForm,
			body: url.Values{"logout_token": {logout}}.Encode(),
		}
	}
	for range account.AddrBurst {
		v.want(204, end(v.p.Logout("another")))
	}
	v.want(204, end(v.p.Logout("7")))
	v.problem("unauthenticated", ask{method: "GET", path: "/v1/me", token: token})
	for range request.DeniedBurst {
		v.want(400, end("x"))
	}
	v.problem("too_many_attempts", end("x"))
}

// TestProviderAccountHasNoPassword: no text unlocks the screen of such an account, however new its session is.
func TestProviderAccountHasNoPassword(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	v.p.Be(claims(nil))
	token, _ := v.enter(v.back())
	v.want(403, ask{method: "POST", path: "/v1/me/presence", token: token, body: map[string]any{"password": "anything"}})
	v.advance(time.Minute)
	if me := decode[client.Me](t, v.want(200, ask{path: "/v1/me", token: token})); !me.Provider || me.SessionAgeMs != 60_000 {
		t.Errorf("provider %v, session of %d ms", me.Provider, me.SessionAgeMs)
	}
	if me := decode[client.Me](t, v.want(200, ask{path: "/v1/me", role: officer})); me.Provider {
		t.Error("an API key comes from the provider")
	}
}

// TestProviderReturn: whatever a provider adds to the way back, a browser gets the console, and the log gets the cause.
func TestProviderReturn(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	v.p.Be(claims(nil))
	extra := v.back()
	extra.path += "&authuser=0&hd=police.sn&x=1&x=2&%zz&error_uri="
	if _, told := v.enter(extra); told != "in" {
		t.Errorf("with unknown parameters: %s", told)
	}
	const back = "/v1/sessions/provider/return?"
	long := "AADSTS65004;" + url.QueryEscape("declined\r\nforged\x1b[2J\u202e\xff") + strings.Repeat("x", 5000)
	cancelled := ask{path: back + "error=access_denied&error_subcode=cancel&error_description=" + long}
	if _, told := v.enter(cancelled); told != "provider_refused" {
		t.Errorf("cancelled: %s", told)
	}
	log := v.log.String()
	if !strings.Contains(log, "access_denied: AADSTS65004;declined  forged [2J ") ||
		strings.Contains(log, strings.Repeat("x", request.MaxProviderWords)) {
		t.Errorf("the log has: %s", log)
	}
	wrong := v.back()
	wrong.path = strings.Replace(wrong.path, "code=", "code=x", 1)
	if _, told := v.enter(wrong); told != "provider_refused" || !strings.Contains(v.log.String(), "invalid_grant") {
		t.Errorf("a code that is not taken: %s: %s", told, v.log)
	}
	page := map[string]string{"Accept": "text/html,*/*;q=0.8"}
	if _, told := v.enter(ask{path: back + "code=1&code=2", header: page}); told != "invalid_request" {
		t.Errorf("two codes: %s", told)
	}
	told := ""
	for range account.AddrBurst {
		_, told = v.enter(ask{path: back + "error=access_denied", header: page})
	}
	if told != "too_many_attempts" {
		t.Errorf("too often: %s", told)
	}
}

// TestLoginSpellings: all spellings of a login are one account, and no second account looks like it.
func TestLoginSpellings(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	for _, typed := range []string{"M.N’Diaye@police.sn", "m.n'diaye@police.sn"} {
		v.p.Be(claims(map[string]any{"preferred_username": typed, "post": "N’Djamena"}))
		token, _ := v.enter(v.back())
		me := decode[client.Me](t, v.want(200, ask{path: "/v1/me", token: token}))
		if me.Name != "m.n'diaye@police.sn" || me.Post != "N'Djamena" {
			t.Errorf("%s: %+v", typed, me)
		}
	}
	create := func(login string) ask {
		body := map[string]any{"login": login, "password": goodPassword, "role": "officer", "post": "Se\u0301libaby"}
		return ask{method: "POST", path: "/v1/users", role: admin, body: body}
	}
	u := decode[client.UserWritten](t, v.want(201, create("Ai\u0308ssatou.Ba"))).User
	if u.Login != "aïssatou.ba" || u.Post != "Sélibaby" {
		t.Errorf("%+v", u)
	}
	v.want(201, login("aïssatou.ba", goodPassword))
	v.want(201, login("ai\u0308ssatou.ba", goodPassword))
	for i, c := range []struct{ login, api, provider string }{
		{"aïssatou.ba", "exists", "exists"},
		{"aîssatou.ba", "exists", "exists"},
		{"aissatou.ɓa", "exists", "exists"},
		{"\u0430ïssatou.ba", "invalid_request", "provider_unmapped"},
	} {
		v.problem(c.api, create(c.login))
		v.p.Be(claims(map[string]any{"sub": fmt.Sprint("other", i), "preferred_username": c.login}))
		if token, told := v.enter(v.back()); told != c.provider || token != "" {
			t.Errorf("%+q by the provider: %s", c.login, told)
		}
	}
	v.p.Be(claims(map[string]any{"preferred_username": "aissatou.ba"}))
	if _, told := v.enter(v.back()); told != "exists" {
		t.Errorf("renamed at the provider to a look-alike: %s", told)
	}
	move := func(post string) ask {
		return ask{method: "PATCH", path: "/v1/users/" + u.Id, role: admin, kind: mediaPatch, body: map[string]string{"post": post}}
	}
	v.problem("invalid_request", move("<b>"))
	if got := decode[client.UserWritten](t, v.want(200, move("N’Djamena"))).User.Post; got != "N'Djamena" {
		t.Errorf("post %q", got)
	}
}
