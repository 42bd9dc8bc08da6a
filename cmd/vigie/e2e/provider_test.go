//go:build e2e

package e2e

import (
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/auth/providertest"
	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EProvider: a node sends people to the identity provider of its configuration, and
// takes them back with the role that their claims are mapped to.
func TestE2EProvider(t *testing.T) {
	t.Parallel()
	p, err := providertest.New()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{
		"sign_in.provider.name": "Police nationale", "sign_in.provider.client_id": providertest.ClientID,
	}})
	if err := c.Stop(0); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(c.Dir(0), "vigie.yaml")
	conf := string(readFile(t, path))
	for old, fresh := range map[string]string{`issuer: ""`: "issuer: " + p.URL, "roles: {}": "roles: {chiefs: supervisor}"} {
		if strings.Count(conf, old) != 1 {
			t.Fatalf("the configuration has no %q", old)
		}
		conf = strings.Replace(conf, old, fresh, 1)
	}
	writeFile(t, path, []byte(conf))
	if err := c.Restart(t.Context(), 0); err != nil {
		t.Fatal(err)
	}
	browser := *c.Client()
	browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	get := func(address string, cookies ...*http.Cookie) *http.Response {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), "GET", address, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, x := range cookies {
			req.AddCookie(x)
		}
		res, err := browser.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		res.Body.Close()
		return res
	}
	enter := func(roles ...string) *http.Response {
		t.Helper()
		p.Be(map[string]any{"sub": "7", "preferred_username": "awa.diop", "roles": roles})
		away := get(c.URL(0) + "/v1/sessions/provider")
		back, err := p.Visit(away.Header.Get("Location"))
		if err != nil {
			t.Fatal(err)
		}
		return get(back.String(), away.Cookies()...)
	}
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
