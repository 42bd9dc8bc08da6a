//go:build e2e

package e2e

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/node/account/authtest"
)

// providerVisitor is a browser at the first node of a cluster whose identity provider maps "chiefs" to supervisors.
type providerVisitor struct {
	t        *testing.T
	c        *clustertest.Cluster
	provider *authtest.Provider
}

func startWithProvider(t *testing.T, nodes int) providerVisitor {
	p, err := authtest.NewProvider()
	must(t, err)
	t.Cleanup(p.Close)
	c := startNodes(t, clustertest.Options{Nodes: nodes, Set: map[string]string{
		"sign_in.provider.name": "Police nationale", "sign_in.provider.client_id": authtest.ClientID,
		"sign_in.provider.issuer": p.URL, "sign_in.provider.roles": "{chiefs: supervisor, heads: administrator}",
	}})
	return providerVisitor{t, c, p}
}

func (v providerVisitor) get(address string, cookies ...*http.Cookie) *http.Response {
	v.t.Helper()
	browser := *v.c.Client()
	browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	req, err := http.NewRequestWithContext(v.t.Context(), "GET", address, nil)
	must(v.t, err)
	for _, x := range cookies {
		req.AddCookie(x)
	}
	res, err := browser.Do(req)
	must(v.t, err)
	res.Body.Close()
	return res
}

func (v providerVisitor) enter(roles ...string) *http.Response {
	v.t.Helper()
	v.provider.Be(map[string]any{"sub": "7", "preferred_username": "awa.diop", "roles": roles})
	away := v.get(v.c.URL(0) + "/v1/sessions/provider")
	back, err := v.provider.Visit(away.Header.Get("Location"))
	must(v.t, err)
	return v.get(back.String(), away.Cookies()...)
}

// TestE2EProvider: a node sends people to the identity provider of its configuration, and
// takes them back with the role that their claims are mapped to.
func TestE2EProvider(t *testing.T) {
	t.Parallel()
	v := startWithProvider(t, 1)
	c, enter := v.c, v.enter
	if res := enter("drivers"); res.StatusCode != 303 || res.Header.Get("Location") != "/?provider=provider_unmapped" || len(res.Cookies()) != 0 {
		t.Errorf("without a role here: %d %v", res.StatusCode, res.Header)
	}
	res := enter("drivers", "chiefs")
	if res.StatusCode != 303 || res.Header.Get("Location") != "/?provider=in" || len(res.Cookies()) != 2 {
		t.Fatalf("%d %v", res.StatusCode, res.Header)
	}
	var me client.Me
	call(t, c, 0, "GET", "/v1/me", nil, "Authorization", "Bearer "+res.Cookies()[0].Value).decode(t, &me)
	if me.Name != "awa.diop" || me.Role != client.RoleSupervisor {
		t.Errorf("%+v", me)
	}
}

// TestE2EProviderLogout: a bad token gets 400, a token counts once, and a logout, the provider's or a person's own, outlasts the lack
// of a quorum and a restart.
func TestE2EProviderLogout(t *testing.T) {
	t.Parallel()
	v := startWithProvider(t, 2)
	signIn := func() (token string) {
		until(t, patience, "no sign-in", func() bool {
			cookies := v.enter("chiefs").Cookies()
			if len(cookies) == 2 {
				token = cookies[0].Value
			}
			return token != ""
		})
		return token
	}
	sendLogout := func(token string) int {
		res, err := v.c.Client().PostForm(v.c.URL(0)+"/v1/sessions/provider/logout", url.Values{"logout_token": {token}})
		must(t, err)
		res.Body.Close()
		return res.StatusCode
	}
	askMe := func(node int, token string) int {
		return fetchStatus(t, v.c.Client().Transport, v.c.URL(node)+"/v1/me", token)
	}

	first, logout := signIn(), v.provider.Logout("7")
	expectEqual(t, "a bad token", sendLogout("a.b.c"), http.StatusBadRequest)
	expectEqual(t, "a logout", sendLogout(logout), http.StatusNoContent)
	expectEqual(t, "its session", askMe(0, first), http.StatusUnauthorized)
	second := signIn()
	expectEqual(t, "the same token again", sendLogout(logout), http.StatusNoContent)
	expectEqual(t, "a later session", askMe(0, second), http.StatusOK)

	newAccount(t, v.c, "binta", "officer", 0)
	w := signInWorld{T: t, c: v.c}
	signInHere := func() string {
		return w.session(0, "/v1/sessions", client.SessionCreate{Login: "binta", Password: "another long sentence"}).Token
	}
	leaving, staying := signInHere(), signInHere()
	until(t, patience, "the other node lacks the sessions", func() bool { return askMe(1, staying) == http.StatusOK })
	must(t, v.c.Stop(1))
	until(t, patience, "the node does not notice", func() bool {
		var me client.Me
		call(t, v.c, 0, "GET", "/v1/me", nil).decode(t, &me)
		return !me.Stamp.Connected
	})
	expectEqual(t, "a logout without a quorum", sendLogout(v.provider.Logout("7")), http.StatusServiceUnavailable)
	expectEqual(t, "its session", askMe(0, second), http.StatusUnauthorized)
	expectEqual(t, "a person's own logout", w.as(leaving, 0, "DELETE", "/v1/sessions/current", nil).status, http.StatusNoContent)

	must(t, v.c.Stop(0))
	var restarts errgroup.Group
	for node := range 2 {
		restarts.Go(func() error { return v.c.Restart(t.Context(), node) })
	}
	must(t, restarts.Wait())
	until(t, patience, "a session that nobody ended is gone", func() bool { return askMe(1, staying) == http.StatusOK })
	for _, token := range []string{second, leaving} {
		until(t, patience, "the session lives on at the other node", func() bool { return askMe(1, token) != http.StatusOK })
		expectEqual(t, "the session after a restart", askMe(0, token), http.StatusUnauthorized)
	}
}

// TestE2EKeysWaitForTheProvidersWord: an administrator whom the provider has closed can't keep the list open with a key.
func TestE2EKeysWaitForTheProvidersWord(t *testing.T) {
	t.Parallel()
	v := startWithProvider(t, 1)
	w := signInWorld{T: t, c: v.c}
	makeKey := func(maker string, role client.Role) string {
		var key client.KeyCreated
		w.as(maker, 0, "POST", "/v1/keys", map[string]any{"label": "a program", "role": role}).decode(t, &key)
		return key.Secret
	}
	session := v.enter("heads").Cookies()[0].Value
	own, gate := makeKey(session, client.RoleAdministrator), makeKey(session, client.RoleOfficer)
	handedOn := makeKey(own, client.RoleKeeper)
	expectStatus := func(when string, want int, keys ...string) {
		t.Helper()
		for _, key := range keys {
			expectEqual(t, when, w.as(key, 0, "GET", "/v1/me", nil).status, want)
		}
	}
	expectStatus("at first", http.StatusOK, own, gate, handedOn)

	// An hour past the twelve of a session, which is the least trust.
	newCLI(t, v.c).set("sign_in.provider.trust=1h")
	restartShifted(t, v.c, 0, 13*time.Hour)
	newCLI(t, v.c).ok("clock", "confirm", time.Now().Add(13*time.Hour).UTC().Format(time.DateOnly))
	until(t, patience, "the key goes on", func() bool {
		return strings.Contains(string(w.as(own, 0, "GET", "/v1/me", nil).body), "must sign in at the identity provider")
	})
	expectStatus("a key that was made with it", http.StatusUnauthorized, handedOn)
	expectStatus("a gate", http.StatusOK, gate)
	newCLI(t, v.c).ok("user", "list")

	newCLI(t, v.c).set("sign_in.provider.trust=14h")
	expectStatus("within the trust", http.StatusOK, own, handedOn)
	program := newCLI(t, v.c)
	program.env["VIGIE_KEY"] = own
	if _, _, notes := program.run(t.Context(), "", "user", "list"); !strings.Contains(notes, "Your API key expires") {
		t.Errorf("its holder is not warned: %q", notes)
	}
}
