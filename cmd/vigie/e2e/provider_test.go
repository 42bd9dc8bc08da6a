//go:build e2e

package e2e

import (
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/auth/providertest"
	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// providerVisitor is a browser at the first node of a cluster whose identity provider maps "chiefs" to supervisors.
type providerVisitor struct {
	t        *testing.T
	c        *clustertest.Cluster
	provider *providertest.Provider
}

func startWithProvider(t *testing.T, nodes int) providerVisitor {
	p, err := providertest.New()
	must(t, err)
	t.Cleanup(p.Close)
	c := startNodes(t, clustertest.Options{Nodes: nodes, Set: map[string]string{
		"sign_in.provider.name": "Police nationale", "sign_in.provider.client_id": providertest.ClientID,
	}})
	must(t, c.Stop(0))
	path := filepath.Join(c.Dir(0), "vigie.yaml")
	conf := string(readFile(t, path))
	for old, fresh := range map[string]string{`issuer: ""`: "issuer: " + p.URL, "roles: {}": "roles: {chiefs: supervisor}"} {
		if strings.Count(conf, old) != 1 {
			t.Fatalf("the configuration has no %q", old)
		}
		conf = strings.Replace(conf, old, fresh, 1)
	}
	writeFile(t, path, []byte(conf))
	must(t, c.Restart(t.Context(), 0))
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

// TestE2EProviderLogout: a bad token gets 400, a token counts once, and a logout outlasts the lack of a quorum.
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

	until(t, patience, "the other node lacks the session", func() bool { return askMe(1, second) == http.StatusOK })
	must(t, v.c.Stop(1))
	until(t, patience, "the node does not notice", func() bool {
		var me client.Me
		call(t, v.c, 0, "GET", "/v1/me", nil).decode(t, &me)
		return !me.Stamp.Connected
	})
	expectEqual(t, "a logout without a quorum", sendLogout(v.provider.Logout("7")), http.StatusServiceUnavailable)
	expectEqual(t, "its session", askMe(0, second), http.StatusUnauthorized)
	must(t, v.c.Restart(t.Context(), 1))
	until(t, patience, "the session lives on at the other node", func() bool { return askMe(1, second) != http.StatusOK })
}
