package api

import (
	"context"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"vigie/api/client"
	"vigie/api/internal/account"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	accounts "vigie/node/account"
	"vigie/watchlist"
)

const goodPassword = "correct horse battery"

// hashed gives the hash of a password.
func (r *rig) hashed(password string) string {
	r.Helper()
	h, err := r.newHasher().Hash(context.Background(), password)
	if err != nil {
		r.Fatal(err)
	}
	return h
}

// person adds an account and gives its id.
func (r *rig) person(login string, role watchlist.Role, change ...func(*watchlist.User)) watchlist.UserID {
	r.Helper()
	h := r.hashed(goodPassword)
	u := watchlist.User{ID: watchlist.UserID(uuid.NewString()), Login: login, Role: role, PasswordHash: h, Revision: 1}
	for _, f := range change {
		f(&u)
	}
	plantEach(r, (*registry.Tx).PutUser, u)
	return u.ID
}

func login(name, password string) ask {
	return ask{method: "POST", path: "/v1/sessions", body: map[string]string{"login": name, "password": password}}
}

func TestSignIn(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.person("awa", officer)
	rec := r.want(201, login("awa", goodPassword))
	s := decode[client.Session](t, rec)
	if e := r.lastEvent(); e.Kind != watchlist.AuditLogin || e.Principal != string(id) || e.Outcome != "ok" {
		t.Errorf("event %+v", e)
	}
	if s.User.Login != "awa" || !s.ExpiresAt.Equal(testNow.Add(12*time.Hour)) || strings.Contains(rec.Body.String(), "argon2") {
		t.Errorf("session %+v", s)
	}
	for _, hash := range r.listSessions() {
		if strings.Contains(s.Token, hash) || len(hash) != 64 {
			t.Error("the token itself is stored")
		}
	}
	res := rec.Result()
	defer res.Body.Close()
	cookies := res.Cookies()
	if len(cookies) != 1 || !cookies[0].Secure || !cookies[0].HttpOnly || cookies[0].SameSite != http.SameSiteStrictMode || cookies[0].Value != s.Token {
		t.Errorf("cookies %v", cookies)
	}
	me := decode[client.Me](t, r.want(200, ask{method: "GET", path: "/v1/me", token: s.Token}))
	if me.Name != "awa" || me.Kind != "user" || len(me.Permissions) != 2 || me.Permissions[0] != "match.run" || me.Stamp.AppliedIndex == 0 {
		t.Errorf("me %+v", me)
	}
	r.want(200, ask{method: "POST", path: "/v1/match", token: s.Token, body: probeInput()})

	rec = r.want(204, ask{method: "DELETE", path: "/v1/sessions/current", token: s.Token})
	if !strings.Contains(rec.Header().Get("Set-Cookie"), "Max-Age=0") {
		t.Errorf("cookie %q", rec.Header().Get("Set-Cookie"))
	}
	r.problem("unauthenticated", ask{method: "GET", path: "/v1/me", token: s.Token})
	r.problem("people_only", ask{method: "DELETE", path: "/v1/sessions/current", role: officer})
}

func TestSignInRefused(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.person("awa", officer)
	r.person("off", officer, func(u *watchlist.User) { u.Disabled = true })
	a := r.problem("invalid_credentials", login("awa", "wrong password 1"))
	if e := r.lastEvent(); e.Kind != watchlist.AuditLogin || e.Principal != string(id) || e.Outcome != "invalid_credentials" {
		t.Errorf("event %+v", e)
	}
	b := r.problem("invalid_credentials", login("nobody", "wrong password 1"))
	if e := r.lastEvent(); e.Principal != "unknown" {
		t.Errorf("event %+v", e)
	}
	c := r.problem("invalid_credentials", login("off", goodPassword))
	a.TraceId, b.TraceId, c.TraceId = "", "", ""
	if jsonText(t, a) != jsonText(t, b) || jsonText(t, a) != jsonText(t, c) {
		t.Error("the answer tells which logins exist")
	}
	if len(r.listSessions()) != 0 {
		t.Error("a session was made")
	}
	r.tap.writeErr = watchlist.ErrNoLeader
	r.problem("no_leader", login("awa", goodPassword))
}

// TestAccountIsLimited: whoever guesses at one account's password from ever new addresses is
// stopped, and its owner is not, where they have signed in before.
func TestAccountIsLimited(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", officer)
	r.person("binta", officer)
	from := func(host int, who, password string) ask {
		a := login(who, password)
		a.remote = "192.0.2." + strconv.Itoa(host) + ":1"
		return a
	}
	r.want(201, from(1, "awa", goodPassword))
	for i := range account.GuessBurst - 1 {
		r.problem("invalid_credentials", from(100+i, "awa", "wrong password 1"))
	}
	if rec := r.want(429, from(200, "awa", goodPassword)); rec.Header().Get("Retry-After") != "600" {
		t.Errorf("Retry-After %q", rec.Header().Get("Retry-After"))
	}
	r.want(201, from(1, "awa", goodPassword))
	r.want(201, from(200, "binta", goodPassword)) // another account
	r.advance(account.GuessEvery)
	r.want(201, from(200, "awa", goodPassword))
	r.advance(account.PlaceKept + time.Minute)
	for i := range account.GuessBurst {
		r.problem("invalid_credentials", from(100+i, "awa", "wrong password 1"))
	}
	r.want(429, from(1, "awa", goodPassword)) // that was long ago
}

func TestSignInIsLimited(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", officer)
	for range account.LoginBurst {
		r.problem("invalid_credentials", login("awa", "wrong password 1"))
	}
	before := r.eventCount()
	rec := r.want(429, login("awa", goodPassword))
	if rec.Header().Get("Retry-After") != "12" || r.eventCount() != before {
		t.Errorf("Retry-After %q, %d events", rec.Header().Get("Retry-After"), r.eventCount()-before)
	}
	other := login("awa", goodPassword)
	other.remote = "192.0.2.99:1"
	r.want(201, other) // another address is another limit
	r.advance(account.LoginEvery)
	r.want(201, login("awa", goodPassword))
	r.want(201, login("awa", goodPassword)) // a success gives the allowance back

	for range request.DeniedBurst {
		r.problem("unauthenticated", ask{method: "GET", path: "/v1/me", token: "vk_0000000000000001_" + strings.Repeat("A", 43)})
	}
	before = r.eventCount()
	r.problem("too_many_attempts", ask{method: "GET", path: "/v1/me", token: "vk_0000000000000001_" + strings.Repeat("A", 43)})
	if r.eventCount() != before {
		t.Error("a stranger can fill the audit log")
	}
	r.want(200, ask{method: "GET", path: "/v1/me", role: officer}) // good credentials aren't counted

	for i := range account.AddrBurst + 1 {
		a := login("user"+strconv.Itoa(i), "wrong password 1")
		a.remote = "192.0.2.200:1"
		if rec := r.do(a); i < account.AddrBurst && rec.Code == 429 || i == account.AddrBurst && rec.Code != 429 {
			t.Fatalf("try %d from one address: %d", i, rec.Code)
		}
	}
}

func TestCredentialsThatDontHold(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.person("awa", officer)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	k := accounts.NewAPIKeyToken("00000000000000aa")
	put := func(change func(*watchlist.APIKey)) {
		rec := watchlist.APIKey{ID: k.ID, SecretHash: k.Hash(), Role: officer}
		change(&rec)
		plantEach(r, registry.APIKeys.Put, rec)
	}
	me := func(token string) ask { return ask{method: "GET", path: "/v1/me", token: token} }
	put(func(*watchlist.APIKey) {})
	r.want(200, me(k.String()))
	put(func(a *watchlist.APIKey) { a.Revoked = true })
	r.problem("unauthenticated", me(k.String()))
	put(func(a *watchlist.APIKey) { a.ExpiresAt = testNow.UnixMilli() })
	r.problem("unauthenticated", me(k.String()))
	put(func(a *watchlist.APIKey) { a.SecretHash = strings.Repeat("0", 64) })
	r.problem("unauthenticated", me(k.String()))
	for _, bad := range []string{"x", "vk_", "vs_", "vs_a.b", s.Token + "0x", strings.Replace(s.Token, "vs_", "vk_", 1), "vs_" + strings.Repeat("A", 43) + ".1"} {
		r.problem("unauthenticated", me(bad))
	}
	r.problem("unauthenticated", ask{method: "GET", path: "/v1/me", header: map[string]string{"Authorization": "Basic YTpi"}})

	r.edit(id, func(u *watchlist.User) { u.Disabled = true })
	r.problem("unauthenticated", me(s.Token))
	r.edit(id, func(u *watchlist.User) { u.Disabled, u.Role = false, watchlist.RoleAuditor })
	if got := decode[client.Me](t, r.want(200, me(s.Token))); got.Role != "auditor" {
		t.Errorf("a changed role doesn't hold at once: %s", got.Role)
	}
	r.advance(12 * time.Hour)
	r.problem("unauthenticated", me(s.Token))
	plantEach(r, (*registry.Tx).DropUser, r.user(id))
	r.problem("unauthenticated", me(s.Token))
	r.node.Accounts.Store = r.openUnreadable()
	r.restart()
	r.problem("internal", me(s.Token))
}

// lagBehind makes the node one that has not applied its only session yet, and returns that session.
func (r *rig) lagBehind() watchlist.Session {
	session := mustRead(r.node.Registry.Session(r.listSessions()[0]))
	plantEach(r, registry.Sessions.Drop, session.TokenHash)
	r.tap.changeStamp = func(s *watchlist.ListStamp) { s.AppliedIndex = 1 }
	return session
}

// TestSessionOfAnotherNode: a node that hasn't received the session yet waits
// for its index instead of refusing it.
func TestSessionOfAnotherNode(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", officer)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	session := r.lagBehind()
	r.tap.waitIndex = func() error {
		plantEach(r, registry.Sessions.Put, session)
		return nil
	}
	r.want(200, ask{method: "GET", path: "/v1/me", token: s.Token})
}

// TestSessionThatIsNotHereYet: a node that does not get so far in time says that it is
// behind. Whoever has just signed in is not signed out by it.
func TestSessionThatIsNotHereYet(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", officer)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	r.lagBehind()
	r.tap.waitIndex = func() error { return context.DeadlineExceeded }
	events := r.eventCount()
	r.problem("index_not_reached", ask{method: "GET", path: "/v1/me", token: s.Token})
	if r.eventCount() != events {
		t.Error("it is audited as a refusal")
	}
}

// TestPasswordOfAnotherNode: a password that was changed at another node a moment ago opens
// a session here, although this node has not heard of it.
func TestPasswordOfAnotherNode(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.person("awa", officer)
	const next = "another long secret"
	r.tap.beforeRead = atCall(1, func() { r.edit(id, func(u *watchlist.User) { u.PasswordHash = r.hashed(next) }) })
	r.want(201, login("awa", next))
	r.problem("invalid_credentials", login("awa", goodPassword))
}

func TestCookieNeedsItsOwnOrigin(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", admin)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	write := ask{
		method: "POST", path: "/v1/entries", body: entryInput(), header: map[string]string{"Cookie": request.SessionCookie + "=" + s.Token},
	}
	r.want(201, write)
	for _, h := range []map[string]string{{"Sec-Fetch-Site": "cross-site"}, {"Origin": "https://elsewhere.example"}} {
		for k, v := range h {
			write.header[k] = v
		}
		r.problem("cross_origin", write)
		if e := r.lastEvent(); e.Kind != watchlist.AuditDenied || e.Outcome != "cross_origin" {
			t.Errorf("event %+v", e)
		}
		for k := range h {
			delete(write.header, k)
		}
	}
	read := ask{
		method: "GET", path: "/v1/me",
		header: map[string]string{"Cookie": request.SessionCookie + "=" + s.Token, "Sec-Fetch-Mode": "navigate"},
	}
	r.problem("cross_origin", read) // typed into the address bar of a locked screen
	read.header["Sec-Fetch-Mode"] = "cors"
	r.want(200, read)
	write.header["Sec-Fetch-Site"] = "same-origin"
	r.want(201, write)
	// A bearer token can't be sent by a foreign page.
	r.want(201, ask{method: "POST", path: "/v1/entries", body: entryInput(), token: s.Token, header: map[string]string{"Origin": "https://elsewhere.example"}})
}

func TestPasswordMustChange(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.person("awa", officer, func(u *watchlist.User) { u.MustChange = true })
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	r.problem("password_change_required", ask{method: "POST", path: "/v1/match", token: s.Token, body: probeInput()})
	if me := decode[client.Me](t, r.want(200, ask{method: "GET", path: "/v1/me", token: s.Token})); !me.MustChange {
		t.Error("me doesn't tell")
	}
	change := func(old, fresh string) ask {
		return ask{method: "PUT", path: "/v1/me/password", token: s.Token, body: map[string]string{"old": old, "new": fresh}}
	}
	for _, c := range []struct{ old, fresh, pointer, rule string }{
		{"wrong password 1", "another long secret", "/old", "wrong_password"},
		{goodPassword, goodPassword, "/new", "unchanged"},
		{goodPassword, "my name is Awa Ndiaye", "/new", "contains_login"},
		{goodPassword, "aaaaaaaaaaaaaaaa", "/new", "too_simple"},
	} {
		p := r.problem("invalid", change(c.old, c.fresh))
		if p.Errors[0].Pointer != c.pointer || p.Errors[0].Code != c.rule {
			t.Errorf("%+v, want %s %s", p.Errors, c.pointer, c.rule)
		}
	}
	r.problem("invalid_request", change(goodPassword, "short"))
	r.want(204, change(goodPassword, "another long secret"))
	if e := r.lastEvent(); e.Kind != watchlist.AuditPolicy || e.Operation != "changeMyPassword" {
		t.Errorf("event %+v", e)
	}
	r.problem("unauthenticated", ask{method: "GET", path: "/v1/me", token: s.Token})
	if u := r.user(id); u.MustChange || r.newHasher().Verify(context.Background(), u.PasswordHash, "another long secret") != nil {
		t.Errorf("account %+v", u)
	}
	r.problem("invalid_credentials", login("awa", goodPassword))
	r.want(201, login("awa", "another long secret"))
	r.problem("people_only", ask{method: "PUT", path: "/v1/me/password", role: officer, body: map[string]string{"old": "x", "new": "another long secret"}})
}

// TestForgedSessionsAreLimitedBeforeTheWait: each made-up token that could be
// waited for costs a try first.
func TestForgedSessionsAreLimitedBeforeTheWait(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	waits := 0
	r.s.node.Sessions.Authenticator.Wait = func(context.Context, uint64) error { waits++; return context.DeadlineExceeded }
	forged := func(ahead uint64) ask {
		tok := accounts.NewSessionToken()
		tok.Index = r.stamp().AppliedIndex + ahead
		return ask{method: "GET", path: "/v1/me", token: tok.String()}
	}
	r.problem("unauthenticated", forged(1<<40))
	if waits != 0 {
		t.Error("waits for an index that is far off")
	}
	for range request.DeniedBurst - 1 {
		r.problem("index_not_reached", forged(1))
	}
	for range 3 {
		r.problem("too_many_attempts", forged(1))
	}
	if waits != request.DeniedBurst-1 {
		t.Errorf("%d waits", waits)
	}
}
