package regiontest

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"vigie/api/apitest"
	"vigie/watchlist"
)

// caller is a person, an API key or nobody at one site.
type caller struct {
	site *site
	// name is a person's login, and describes any other caller.
	name           string
	role           watchlist.Role
	id, credential string
	// sees is the personal data that a successful answer may show to this caller.
	sees dataKind
}

type request struct {
	method, path, query, media, body string
	headers                          map[string]string
}

type answer struct {
	status int
	header http.Header
	body   string
	// outcome is the code of a refusal, or succeeded.
	outcome string
}

const succeeded = "ok"

func (a answer) String() string { return fmt.Sprintf("%d %.600s", a.status, a.body) }

// read returns a value of a JSON answer by its path, such as "items.0.id", or "" if there is none.
func (a answer) read(path string) string {
	var value any
	if json.Unmarshal([]byte(a.body), &value) != nil {
		return ""
	}
	for step := range strings.SplitSeq(path, ".") {
		switch parent := value.(type) {
		case map[string]any:
			value = parent[step]
		case []any:
			i, err := strconv.Atoi(step)
			if err != nil || i >= len(parent) {
				return ""
			}
			value = parent[i]
		default:
			return ""
		}
	}
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}

// newHTTPClient returns a client that neither retries nor follows a redirect, so that the sweeps see every answer. It speaks
// HTTP/1.1, because over HTTP/2 a node may wait half a second for the rest of a body that it has refused.
func newHTTPClient(t *testing.T, caFile string) *http.Client {
	ca, err := os.ReadFile(caFile)
	must(t, err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(ca)
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableCompression: true}
	t.Cleanup(transport.CloseIdleConnections)
	return &http.Client{
		Transport: transport, Timeout: 2 * time.Minute,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// send makes a request, and checks what holds for every answer: it is no fault, and it leaks nothing.
func (c *caller) send(r request) answer {
	t := c.site.t
	t.Helper()
	a := c.exchange(r)
	if a.outcome == "proof_required" { // On a slow machine, the sign-in is too old.
		c.do("POST", "me/presence", `{"password":"`+Password+`"}`)
		a = c.exchange(r)
	}
	what := fmt.Sprintf("the answer to %s %s for %s", r.method, r.path, c)
	if apitest.IsFault(a.status) {
		t.Errorf("%s is a fault: %s", what, a)
	}
	mayShow := c.sees
	if c.role == keeper && mayShow != 0 && strings.HasSuffix(r.path, "/case") {
		mayShow |= travellerPapers // The owner learns which identity his wanted person has shown.
	}
	if a.outcome != succeeded {
		mayShow = 0
	}
	c.site.data.check(t, what, a.body, mayShow)
	c.site.data.check(t, what, fmt.Sprint(a.header), 0)
	if a.outcome == succeeded && r.method == "DELETE" && r.path == "/v1/sessions/current" {
		c.signIn()
	}
	return a
}

func (c *caller) exchange(r request) answer {
	t := c.site.t
	t.Helper()
	req, err := http.NewRequest(r.method, c.site.URL+r.path+"?"+r.query, strings.NewReader(r.body))
	must(t, err)
	if r.media != "" {
		req.Header.Set("Content-Type", r.media)
	}
	if c.credential != "" {
		req.Header.Set("Authorization", "Bearer "+c.credential)
	}
	for name, value := range r.headers {
		req.Header.Set(name, value)
	}
	response, err := c.site.client.Do(req)
	must(t, err)
	defer response.Body.Close()
	a := answer{status: response.StatusCode, header: response.Header, outcome: succeeded}
	if response.Header.Get("Content-Type") == "text/event-stream" {
		if strings.Contains(r.query, "since=") { // Without a start, no record would come.
			a.body = readFirstRecord(t, response.Body)
		}
		return a
	}
	body, err := io.ReadAll(response.Body)
	must(t, err)
	a.body = string(body)
	if a.status >= http.StatusBadRequest {
		a.outcome = a.read("code")
	}
	return a
}

// readFirstRecord reads a stream up to its first record. The stream itself would go on for minutes.
func readFirstRecord(t *testing.T, stream io.Reader) string {
	for lines := bufio.NewReader(stream); ; {
		line, err := lines.ReadString('\n')
		must(t, err)
		if strings.Contains(line, `"entry_id"`) {
			return line
		}
	}
}

// try sends JSON to a path below /v1.
func (c *caller) try(method, path, body string) answer {
	c.site.t.Helper()
	path, query, _ := strings.Cut(path, "?")
	return c.send(request{method: method, path: "/v1/" + path, query: query, media: "application/json", body: body})
}

// do is try for a request that must succeed.
func (c *caller) do(method, path, body string) answer {
	c.site.t.Helper()
	a := c.try(method, path, body)
	if a.outcome != succeeded {
		c.site.t.Fatalf("%s %s by %s: %s", method, path, c, a)
	}
	return a
}

func (c *caller) signIn() {
	session := c.site.nobody.do("POST", "sessions", fmt.Sprintf(`{"login":%q,"password":%q}`, c.name, Password))
	c.id, c.credential = session.read("user.id"), session.read("token")
}

func (c *caller) String() string { return c.name + " at " + c.site.name }
