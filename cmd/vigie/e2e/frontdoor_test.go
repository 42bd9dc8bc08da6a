//go:build e2e

package e2e

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"regexp"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// TestE2ETrustedProxyRange: the audit log has the client that a proxy within the range names, and believes no other proxy.
func TestE2ETrustedProxyRange(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	admin, setting := newCLI(t, c), "trusted_proxies: []"
	searchFor := func(proxies, client string) (log string) {
		restartWith(t, c, setting, "trusted_proxies: "+proxies)
		setting = "trusted_proxies: " + proxies
		probe := mustJSON(t, object{"names": []object{{"full": "Nobody Atall"}}, "purpose": "test", "reason": "end-to-end"})
		expectEqual(t, "the search", call(t, c, 0, "POST", "/v1/match", probe, "X-Forwarded-For", client).status, http.StatusOK)
		return admin.ok("audit", "list", "--newest", "--json")
	}
	admin.has(searchFor("[10.42.0.1, 127.0.0.0/8]", "192.0.2.7"), "192.0.2.7")
	admin.lacks(searchFor("[10.42.0.0/16]", "192.0.2.8"), "192.0.2.8")
}

// TestE2ESilentConnectionsMakeWay: more silent connections than an address may have keep none of its searches out.
func TestE2ESilentConnectionsMakeWay(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	for range 3 {
		for range 600 {
			conn, err := net.Dial("tcp", c.Addr(0))
			must(t, err)
			t.Cleanup(func() { conn.Close() })
		}
		fresh := c.Client().Transport.(*http.Transport).Clone()
		expectEqual(t, "a new connection", fetchStatus(t, fresh, c.URL(0)+"/v1/me", c.Admin.Key), http.StatusOK)
		fresh.CloseIdleConnections()
	}
}

// TestDemoAsksForItsSecret: nobody enters without the secret, here or through a bare proxy, and the printed address is enough.
func TestDemoAsksForItsSecret(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	cmd, _, _ := demoCommand(t)
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	defer func() {
		must(t, cmd.Process.Signal(os.Interrupt))
		_, _ = io.Copy(io.Discard, out)
	}()
	var printed string
	for lines, start := bufio.NewScanner(out), regexp.MustCompile(`^ +start +(\S+)`); printed == "" && lines.Scan(); {
		if found := start.FindStringSubmatch(lines.Text()); found != nil {
			printed = found[1]
		}
	}
	page, err := url.Parse(printed)
	must(t, err)
	proxy := freeAddr(t)
	startNginx(t, proxy, fmt.Sprintf("server { listen %s; location / { proxy_pass http://%s; } }", proxy, page.Host))

	for _, host := range []string{page.Host, proxy} {
		jar, err := cookiejar.New(nil)
		must(t, err)
		ask := func(method, path string) int {
			req, err := http.NewRequestWithContext(t.Context(), method, "http://"+host+path, nil)
			must(t, err)
			res, err := (&http.Client{Jar: jar}).Do(req)
			must(t, err)
			res.Body.Close()
			return res.StatusCode
		}
		expectEqual(t, "the page without the secret", ask("GET", "/"), http.StatusForbidden)
		expectEqual(t, "a role without the secret", ask("POST", "/demo/api/roles/officer"), http.StatusForbidden)
		expectEqual(t, "the health check", ask("GET", "/demo/health"), http.StatusNoContent)
		expectEqual(t, "the printed address", ask("GET", page.RequestURI()), http.StatusOK)
		expectEqual(t, "a role", ask("POST", "/demo/api/roles/officer"), http.StatusOK)
		expectEqual(t, "its session", ask("GET", "/v1/me"), http.StatusOK)
	}
}
