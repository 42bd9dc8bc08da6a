package demo

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// fakeDemo has one role, and a node that answers with the credentials that it got.
type fakeDemo struct {
	node    *httptest.Server
	actions []string
}

func (*fakeDemo) Describe() any                    { return "state" }
func (*fakeDemo) ReadPhoto(string) ([]byte, error) { return nil, ErrUnknown }

func (*fakeDemo) SignIn(_ context.Context, role string) (string, error) {
	if role != "officer" {
		return "", ErrUnknown
	}
	return "user", nil
}

func (d *fakeDemo) Route(role string) Route {
	route := Route{Address: d.node.Listener.Addr().String(), Transport: d.node.Client().Transport}
	if role == "officer" {
		route.Token = "session"
	}
	return route
}

func (d *fakeDemo) Run(_ context.Context, action string, _ []byte) (string, error) {
	d.actions = append(d.actions, action)
	return "", nil
}

func newServer(t *testing.T) (*fakeDemo, http.Handler) {
	node := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "frame-ancestors 'none'")
		_, _ = io.WriteString(w, "node:"+r.Header.Get("Authorization")+r.Header.Get("Cookie"))
	}))
	t.Cleanup(node.Close)
	demo := &fakeDemo{node: node}
	return demo, (&StartPage{Demo: demo, Secret: "printed", Port: "80"}).Handler(t.Context())
}

const (
	here      = "127.0.0.1:4000"
	elsewhere = "192.0.2.7:4000"
	andSecret = "; vigie-demo-80-secret=printed"
	asOfficer = "vigie-demo-80-role=officer"
)

// ask hands the handler a request as if it came from peer. headers are pairs of name and value.
func ask(h http.Handler, method, address, peer string, headers ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, address, nil)
	r.RemoteAddr = peer
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

func TestOnlyAVisitorPressesButtonsOrGetsASession(t *testing.T) {
	for name, c := range map[string]struct {
		host, peer, cookie string
		headers            []string
		isAdmitted         bool
	}{
		"here with the secret":       {host: "127.0.0.1", peer: here, cookie: andSecret, isAdmitted: true},
		"here, or by a bare proxy":   {host: "127.0.0.1", peer: here},
		"by the name localhost":      {host: "localhost:80", peer: "[::1]:4000"},
		"elsewhere with the secret":  {host: "demo.example", peer: elsewhere, cookie: "; vigie-demo-80-secret=printed", isAdmitted: true},
		"elsewhere":                  {host: "127.0.0.1", peer: elsewhere},
		"with a wrong secret":        {host: "demo.example", peer: elsewhere, cookie: "; vigie-demo-80-secret=guessed"},
		"by a name that points here": {host: "stranger.example", peer: here},
		"through a proxy":            {host: "127.0.0.1", peer: here, headers: []string{"X-Forwarded-For", "192.0.2.7"}},
		"from another site":          {host: "127.0.0.1", peer: here, cookie: andSecret, headers: []string{"Sec-Fetch-Site", "cross-site"}},
		"from another port":          {host: "127.0.0.1", peer: here, cookie: andSecret, headers: []string{"Sec-Fetch-Site", "same-site"}},
		"with some key":              {host: "127.0.0.1", peer: elsewhere, headers: []string{"Authorization", "Bearer own"}},
	} {
		t.Run(name, func(t *testing.T) {
			demo, h := newServer(t)
			headers := append(c.headers, "Cookie", asOfficer+c.cookie)
			ask(h, "POST", "http://"+c.host+"/demo/api/actions/kill", c.peer, headers...)
			if hasRun := len(demo.actions) > 0; hasRun != c.isAdmitted {
				t.Errorf("the action has run: %v", hasRun)
			}
			got := ask(h, "GET", "http://"+c.host+"/v1/me", c.peer, headers...).Body.String()
			if hasSession := got == "node:Bearer session"; hasSession != c.isAdmitted {
				t.Errorf("the answer: %s", got)
			}
		})
	}
}

func TestAnOldBrowserIsKnownByItsOrigin(t *testing.T) {
	demo, h := newServer(t)
	ask(h, "POST", "http://127.0.0.1/demo/api/actions/kill", here, "Origin", "http://stranger.example", "Cookie", asOfficer+andSecret)
	if len(demo.actions) > 0 {
		t.Error("another site has pressed a button")
	}
}

func TestThePrintedAddressLeadsToARole(t *testing.T) {
	_, h := newServer(t)
	entered := ask(h, "GET", "http://demo.example/?secret=printed", elsewhere, "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "document")
	secret, _, _ := strings.Cut(entered.Header().Get("Set-Cookie"), ";")
	page := ask(h, "GET", "http://demo.example"+entered.Header().Get("Location"), elsewhere, "Cookie", secret)
	if !strings.Contains(page.Body.String(), "<title>Vigie") || page.Header().Get("Content-Security-Policy") != pagePolicy {
		t.Fatalf("the start page: %d %v %s", page.Code, page.Header(), page.Body)
	}
	unknown := ask(h, "POST", "http://demo.example/demo/api/roles/king", elsewhere, "Cookie", secret)
	if unknown.Code != http.StatusNotFound {
		t.Errorf("an unknown role: %d", unknown.Code)
	}
	chosen := ask(h, "POST", "http://demo.example/demo/api/roles/officer", elsewhere, "Cookie", secret)
	role, _, _ := strings.Cut(chosen.Header().Get("Set-Cookie"), ";")
	console := ask(h, "GET", "http://demo.example/?console", elsewhere, "Cookie", secret+"; "+role)
	if console.Body.String() != "node:Bearer session" || console.Header().Get("Content-Security-Policy") != "frame-ancestors 'self'" {
		t.Errorf("the console: %v %s", console.Header(), console.Body)
	}
}
