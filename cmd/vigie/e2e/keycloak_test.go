//go:build e2e

package e2e

import (
	"fmt"
	"html"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// keycloakRealm registers the node at %[1]s as the guide says, and has two officers.
const keycloakRealm = `{"realm": "police", "enabled": true, "roles": {"realm": [{"name": "agents"}]},
"clients": [{"clientId": "vigie", "publicClient": true, "redirectUris": ["%[1]s/v1/sessions/provider/return"],
  "attributes": {"backchannel.logout.url": "%[1]s/v1/sessions/provider/logout", "backchannel.logout.session.required": "true"},
  "protocolMappers": [{"name": "roles", "protocol": "openid-connect", "protocolMapper": "oidc-usermodel-realm-role-mapper",
    "config": {"claim.name": "roles", "multivalued": "true", "id.token.claim": "true"}}]}],
"users": [%[2]s, %[3]s]}`

const keycloakUser = `{"username": "%[1]s", "firstName": "Test", "lastName": "Specimen", "email": "%[1]s@vigie.example", "enabled": true,
"realmRoles": ["agents"], "credentials": [{"type": "password", "value": "%[1]s-password"}]}`

// startKeycloak runs a copy of $VIGIE_KEYCLOAK on loopback, and returns its issuer.
func startKeycloak(t *testing.T, c *clustertest.Cluster) string {
	dir, address := filepath.Join(t.TempDir(), "keycloak"), freeAddr(t)
	runOutside(t, ".", "cp", "-rL", os.Getenv("VIGIE_KEYCLOAK"), dir)
	must(t, os.MkdirAll(filepath.Join(dir, "data/import"), 0o700))
	realm := fmt.Sprintf(keycloakRealm, c.URL(0), fmt.Sprintf(keycloakUser, "first"), fmt.Sprintf(keycloakUser, "second"))
	writeFile(t, filepath.Join(dir, "data/import/police-realm.json"), []byte(realm))
	host, port, err := net.SplitHostPort(address)
	must(t, err)
	cmd := exec.CommandContext(t.Context(), filepath.Join(dir, "bin/kc.sh"), "start-dev", "--import-realm", "--log-level=warn",
		"--http-host="+host, "--http-port="+port, "--truststore-paths="+c.Admin.CAFile)
	cmd.Stdout, cmd.Stderr = os.Stderr, os.Stderr
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	issuer := "http://" + address + "/realms/police"
	until(t, 5*patience, "Keycloak does not start", func() bool {
		time.Sleep(time.Second)
		res, err := (&http.Client{Transport: &http.Transport{}}).Get(issuer)
		return err == nil && res.Body.Close() == nil && res.StatusCode == http.StatusOK
	})
	return issuer
}

// sharedTablet is a browser, which keeps the cookies of the node and of the provider.
type sharedTablet struct {
	t      *testing.T
	node   string
	client *http.Client
}

func newSharedTablet(t *testing.T, c *clustertest.Cluster) *sharedTablet {
	jar, err := cookiejar.New(nil)
	must(t, err)
	return &sharedTablet{t, c.URL(0), &http.Client{Transport: c.Client().Transport, Jar: jar}}
}

func (b *sharedTablet) send(method, address string, form url.Values) (*http.Response, string) {
	b.t.Helper()
	req, err := http.NewRequestWithContext(b.t.Context(), method, address, strings.NewReader(form.Encode()))
	must(b.t, err)
	if form != nil {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	res, err := b.client.Do(req)
	must(b.t, err)
	defer res.Body.Close()
	page, err := io.ReadAll(res.Body)
	must(b.t, err)
	return res, string(page)
}

func (b *sharedTablet) signIn(login string) {
	b.t.Helper()
	_, page := b.send(http.MethodGet, b.node+"/v1/sessions/provider", nil)
	action := regexp.MustCompile(`id="kc-form-login"[^>]* action="([^"]+)"`).FindStringSubmatch(page)
	if action == nil || strings.Contains(page, "re-authenticate") {
		b.t.Fatalf("Keycloak does not ask who %s is:\n%s", login, page)
	}
	res, _ := b.send(http.MethodPost, html.UnescapeString(action[1]), url.Values{"username": {login}, "password": {login + "-password"}})
	expectEqual(b.t, "the page after the sign-in", res.Request.URL.String(), b.node+"/?provider=in")
}

func (b *sharedTablet) isSignedIn() bool {
	res, _ := b.send(http.MethodGet, b.node+"/v1/me", nil)
	return res.StatusCode == http.StatusOK
}

// TestKeycloakSharedTablet has an officer sign in on two tablets, and leave one of them to a colleague.
func TestKeycloakSharedTablet(t *testing.T) {
	if os.Getenv("VIGIE_KEYCLOAK") == "" {
		t.Skip("make test-keycloak runs this")
	}
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{
		"sign_in.provider.name": "Police", "sign_in.provider.client_id": "vigie",
	}})
	issuer := startKeycloak(t, c)
	newCLI(t, c).set("sign_in.provider.issuer="+issuer, "sign_in.provider.roles=agents: officer")
	shared, own := newSharedTablet(t, c), newSharedTablet(t, c)
	shared.signIn("first")
	own.signIn("first")

	ended, _ := shared.send(http.MethodDelete, c.URL(0)+"/v1/sessions/current", nil)
	res, _ := shared.send(http.MethodGet, ended.Header.Get("X-Vigie-Next"), nil)
	expectEqual(t, "the page after the sign-out", res.Request.URL.String(), c.URL(0)+"/")
	shared.signIn("second")
	log := string(readFile(t, filepath.Join(c.Dir(0), "serve.log")))
	if !strings.Contains(log, "endProviderSessions method=POST status=204") {
		t.Errorf("Keycloak has sent no logout:\n%s", log)
	}
	expectEqual(t, "the first officer is still at work on the other tablet", own.isSignedIn(), true)

	// She signs out at the provider's own page.
	_, page := own.send(http.MethodGet, issuer+"/protocol/openid-connect/logout", nil)
	form := regexp.MustCompile(`(?s)action="([^"]+)".*name="session_code" value="([^"]+)"`).FindStringSubmatch(page)
	confirm := strings.TrimSuffix(issuer, "/realms/police") + html.UnescapeString(form[1])
	own.send(http.MethodPost, confirm, url.Values{"session_code": {form[2]}})
	expectEqual(t, "signed in after the provider's logout", own.isSignedIn(), false)
	expectEqual(t, "the colleague is still at work", shared.isSignedIn(), true)
}
