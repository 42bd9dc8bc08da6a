//go:build e2e

package e2e

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

const ministryHost = "dakar.vigie.example"

// issueMinistryCertificate writes chain.pem and key.pem into a folder, and returns a tablet that trusts only that certificate.
func issueMinistryCertificate(t *testing.T, dir string, days int) *http.Transport {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	template := &x509.Certificate{
		DNSNames:  []string{ministryHost, "localhost"},
		NotBefore: time.Now().AddDate(-1, 0, 0), NotAfter: time.Now().AddDate(0, 0, days),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	must(t, err)
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	must(t, err)
	chain := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	writeFile(t, filepath.Join(dir, "chain.pem"), chain)
	writeFile(t, filepath.Join(dir, "key.pem"), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}))
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(chain)
	return &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, ServerName: ministryHost}, DisableKeepAlives: true}
}

// fetchStatus returns the HTTP status of a GET, with a credential unless that is "".
func fetchStatus(t *testing.T, via http.RoundTripper, url, credential string) int {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	must(t, err)
	if credential != "" {
		req.Header.Set("Authorization", "Bearer "+credential)
	}
	res, err := via.RoundTrip(req)
	must(t, err)
	must(t, res.Body.Close())
	return res.StatusCode
}

// hangUp sends SIGHUP to the first node, and waits for one more log line with the given words.
func hangUp(t *testing.T, c *clustertest.Cluster, words string) {
	t.Helper()
	count := func() int { return strings.Count(string(readFile(t, c.LogFile(0))), words) }
	before := count()
	must(t, syscall.Kill(c.PID(0), syscall.SIGHUP))
	until(t, patience, "the log does not say: "+words, func() bool { return count() > before })
}

// restartWith restarts the first node with one text of its configuration replaced.
func restartWith(t *testing.T, c *clustertest.Cluster, old, replacement string) {
	must(t, c.Stop(0))
	path := filepath.Join(c.Dir(0), "vigie.yaml")
	writeFile(t, path, []byte(strings.Replace(string(readFile(t, path)), old, replacement, 1)))
	must(t, c.Restart(t.Context(), 0))
}

func TestE2EOwnCertificate(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	chain, key := filepath.Join(dir, "chain.pem"), filepath.Join(dir, "key.pem")
	tablet := issueMinistryCertificate(t, dir, 10)
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"api.certificate_file": chain, "api.key_file": key}})
	admin := newCLI(t, c)
	check := func(endsSoon bool) {
		t.Helper()
		if status := fetchStatus(t, tablet, c.URL(0), ""); status != http.StatusOK {
			t.Errorf("the console answers %d", status)
		}
		if out := admin.ok("status"); strings.Contains(out, "server's HTTPS certificate") != endsSoon {
			t.Errorf("the certificate ends soon: %v, but the status is:\n%s", endsSoon, out)
		}
	}
	check(true)

	oldKey := readFile(t, key)
	for _, spoil := range []func(){
		func() { issueMinistryCertificate(t, dir, -1) },
		func() {
			issueMinistryCertificate(t, dir, 90)
			writeFile(t, chain, append(readFile(t, chain), readFile(t, chain)[:200]...))
		},
		func() { writeFile(t, key, oldKey) },
		func() { writeFile(t, chain, []byte("half a file")) },
		func() { must(t, os.Remove(chain)) },
	} {
		spoil()
		hangUp(t, c, "the old one stays in use")
		check(true)
		admin.has(admin.ok("status"), "has a problem (api.certificate_file")
		admin.fails(1, "api.certificate_file", "config", "check", "--config", filepath.Join(c.Dir(0), "vigie.yaml"))
	}
	restartWith(t, c, "", "")
	_, findings, _ := admin.run(t.Context(), "", "doctor", "--config", filepath.Join(c.Dir(0), "vigie.yaml"))
	admin.has(findings, "api.certificate_file")

	tablet = issueMinistryCertificate(t, dir, 90)
	hangUp(t, c, "the certificate was reloaded")
	check(false)
	// The command line trusts only the cluster's authority, also at a name that the own certificate covers.
	byHostName := strings.Replace(c.URL(0), "127.0.0.1", "localhost", 1)
	if out := admin.ok("status", "--server", byHostName); strings.Contains(out, "certificate has a problem") {
		t.Errorf("the problem stays:\n%s", out)
	}
}

func TestE2ELocalMetricsNeedAKey(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	hangUp(t, c, "there is no certificate to reload")
	if status := fetchStatus(t, c.Client().Transport, c.URL(0)+"/metrics", ""); status != http.StatusUnauthorized {
		t.Errorf("a new configuration answers %d", status)
	}
	restartWith(t, c, "metrics_need_key: true", "")
	if status := fetchStatus(t, c.Client().Transport, c.URL(0)+"/metrics", ""); status != http.StatusUnauthorized {
		t.Errorf("a configuration without the setting answers %d", status)
	}
	restartWith(t, c, "trusted_proxies: []", "trusted_proxies: []\n  metrics_need_key: false")
	if status := fetchStatus(t, c.Client().Transport, c.URL(0)+"/metrics", ""); status != http.StatusOK {
		t.Errorf("a configuration that asks for no key answers %d", status)
	}
}

// startBehindNginx starts a node and the guide's nginx, and returns the proxy's address with a tablet that trusts it.
func startBehindNginx(t *testing.T) (c *clustertest.Cluster, url string, tablet *http.Transport) {
	c = startNodes(t, clustertest.Options{Nodes: 1})
	restartWith(t, c, "trusted_proxies: []", "trusted_proxies: [127.0.0.1]")
	dir, address := t.TempDir(), freeAddr(t)
	tablet = issueMinistryCertificate(t, dir, 90)
	local := strings.NewReplacer(
		"listen 443", "listen "+address, "127.0.0.1:8443", c.Addr(0), "/etc/vigie/tls", dir, "/etc/vigie/ca.pem", c.Admin.CAFile)
	startNginx(t, address, local.Replace(readCodeBlock(t, "docs/guide/operations.md", "nginx")))
	return c, "https://" + address, tablet
}

// TestE2ENginxPassesRefusalsOn sends large uploads that the node refuses before it has read them.
func TestE2ENginxPassesRefusalsOn(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	c, url, tablet := startBehindNginx(t)
	tablet.ForceAttemptHTTP2 = true
	body, statuses := make([]byte, 30<<20), map[int]int{}
	for i := range 150 {
		credential, size := "vk_wrong", (3+i%28)<<20
		if i%2 == 0 {
			credential = c.Admin.Key
		}
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url+"/v1/users", bytes.NewReader(body[:size]))
		must(t, err)
		req.Header = http.Header{"Authorization": {"Bearer " + credential}, "Content-Type": {"application/json"}}
		res, err := tablet.RoundTrip(req)
		must(t, err)
		must(t, res.Body.Close())
		statuses[res.StatusCode]++
	}
	if t.Log(statuses); statuses[401]+statuses[413]+statuses[429] != 150 {
		t.Error("not all refusals have reached the client")
	}
}

// TestE2EClientAddress: a header names the client only if a trusted proxy has sent it.
func TestE2EClientAddress(t *testing.T) {
	t.Parallel()
	c, url, tablet := startBehindNginx(t)
	for from, route := range map[byte]struct {
		url string
		via *http.Transport
	}{2: {url, tablet.Clone()}, 3: {c.URL(0), c.Client().Transport.(*http.Transport).Clone()}} {
		route.via.DialContext = (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, from)}}).DialContext
		for path, credential := range map[string]string{"/v1/sessions": "", "/v1/users": "vk_wrong", "/v1/keys": c.Admin.Key} {
			body := map[string]string{"login": "nobody", "password": "a wrong password"}
			if path == "/v1/keys" {
				body = map[string]string{"label": fmt.Sprint("gate ", from), "role": "officer"}
			}
			req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, route.url+path, bytes.NewReader(mustJSON(t, body)))
			must(t, err)
			req.Header = http.Header{
				"Authorization": {"Bearer " + credential}, "Content-Type": {"application/json"}, "X-Forwarded-For": {"192.0.2.1"},
			}
			res, err := route.via.RoundTrip(req)
			must(t, err)
			must(t, res.Body.Close())
		}
	}
	var log struct{ Items []client.AuditEvent }
	call(t, c, 0, "GET", "/v1/audit?limit=100", nil).decode(t, &log)
	operations := map[string][]string{}
	for _, e := range log.Items {
		operations[e.Address] = append(operations[e.Address], e.Operation)
	}
	for _, address := range []string{"127.0.0.2", "127.0.0.3"} {
		got := slices.Sorted(slices.Values(operations[address]))
		if !slices.Equal(got, []string{"createKey", "createSession", "createUser"}) {
			t.Errorf("from %s: %v; all: %v", address, got, operations)
		}
	}
}

func TestE2ENginxAsInTheGuide(t *testing.T) {
	t.Parallel()
	c, url, tablet := startBehindNginx(t)
	d, stream := openStreamDesk(t, c)
	d.enrols(referredName, watchlist.ActionArrest)
	stream.client, stream.url = &http.Client{Transport: tablet}, url
	stream.checkResumes(d, func() {})
	for path, want := range map[string]int{"/": 200, "/metrics": 404, "//metrics": 404, "/%6detrics": 404} {
		if status := fetchStatus(t, tablet, url+path, ""); status != want {
			t.Errorf("%s answers %d, want %d", path, status, want)
		}
	}

	// One tablet with a wrong key does not shut the others out.
	careless := tablet.Clone()
	careless.DialContext = (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}}).DialContext
	until(t, patience, "wrong keys are not limited", func() bool {
		return fetchStatus(t, careless, url+"/v1/me", "vk_wrong") == http.StatusTooManyRequests
	})
	if status := fetchStatus(t, tablet, url+"/v1/me", "vk_wrong"); status != http.StatusUnauthorized {
		t.Errorf("another tablet's first mistake answers %d", status)
	}
}
