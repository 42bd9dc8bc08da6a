package authtest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"
)

// ClientID is who may ask for people.
const ClientID = "vigie"

// Provider signs in whoever Claims describe, without asking.
type Provider struct {
	*httptest.Server
	// Now is the provider's clock.
	Now func() time.Time

	key *ecdsa.PrivateKey
	std *oidctest.Server

	mu     sync.Mutex
	claims map[string]any
	visits map[string]url.Values // by code
}

// NewProvider starts a provider; Close ends it.
func NewProvider() (*Provider, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	p := &Provider{
		Now: time.Now, key: key, visits: map[string]url.Values{},
		std: &oidctest.Server{Algorithms: []string{oidc.ES256}, PublicKeys: []oidctest.PublicKey{{PublicKey: key.Public(), KeyID: "k", Algorithm: oidc.ES256}}},
	}
	p.Server = httptest.NewServer(p)
	p.std.SetIssuer(p.URL)
	return p, nil
}

// Be sets who signs in next: sub and other claims of the ID token.
func (p *Provider) Be(claims map[string]any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.claims = claims
}

// ServeHTTP implements http.Handler.
func (p *Provider) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/auth":
		p.auth(w, r)
	case "/.well-known/openid-configuration":
		p.describe(w, r)
	case "/token":
		p.token(w, r)
	default:
		p.std.ServeHTTP(w, r)
	}
}

// describe adds the page for signing out to the discovery document.
func (p *Provider) describe(w http.ResponseWriter, r *http.Request) {
	standard := httptest.NewRecorder()
	p.std.ServeHTTP(standard, r)
	document := map[string]any{"end_session_endpoint": p.URL + "/logout?tenant=police"}
	_ = json.Unmarshal(standard.Body.Bytes(), &document)
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(document)
}

func (p *Provider) auth(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	if q.Get("client_id") != ClientID || q.Get("code_challenge_method") != "S256" || q.Get("prompt") != "login" || q.Get("nonce") == "" {
		http.Error(w, "not what a careful client asks", http.StatusBadRequest)
		return
	}
	p.mu.Lock()
	code := fmt.Sprintf("code-%d", len(p.visits))
	p.visits[code] = q
	p.mu.Unlock()
	http.Redirect(w, r, q.Get("redirect_uri")+"?"+url.Values{"code": {code}, "state": {q.Get("state")}, "iss": {p.URL}}.Encode(), http.StatusFound)
}

// token gives the ID token of a code, once, to whoever has the verifier of its challenge.
func (p *Provider) token(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	q, ok := p.visits[r.PostFormValue("code")]
	sum := sha256.Sum256([]byte(r.PostFormValue("code_verifier")))
	if !ok || q == nil || base64.RawURLEncoding.EncodeToString(sum[:]) != q.Get("code_challenge") {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusBadRequest)
		_, _ = w.Write([]byte(`{"error":"invalid_grant"}`))
		return
	}
	p.visits[r.PostFormValue("code")] = nil
	now := p.Now()
	claims := map[string]any{"iss": p.URL, "aud": ClientID, "iat": now.Unix(), "exp": now.Add(time.Hour).Unix(), "auth_time": now.Unix(), "nonce": q.Get("nonce")}
	if q.Get("max_age") == "0" { // Entra does so.
		claims["exp"] = now.Unix() - 1
	}
	maps.Copy(claims, p.claims)
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(map[string]any{"access_token": "a", "token_type": "Bearer", "id_token": p.sign(claims)})
}

func (p *Provider) sign(claims map[string]any) string {
	b, err := json.Marshal(claims)
	if err != nil {
		panic(err) // a test gave what is no JSON
	}
	return oidctest.SignIDToken(p.key, "k", oidc.ES256, string(b))
}

// Logout is the provider's word that a person is signed out.
func (p *Provider) Logout(subject string) string { return p.LogoutOf(map[string]any{"sub": subject}) }

// LogoutOf is a logout token with the claims sub, sid or both.
func (p *Provider) LogoutOf(named map[string]any) string {
	now := p.Now()
	claims := map[string]any{
		"iss": p.URL, "aud": ClientID, "iat": now.Unix(), "exp": now.Add(time.Minute).Unix(), "jti": rand.Text(),
		"events": map[string]any{"http://schemas.openid.net/event/backchannel-logout": map[string]any{}},
	}
	maps.Copy(claims, named)
	return p.sign(claims)
}

// Visit goes to the provider's page as a browser does, and gives the address that it leads
// back to.
func (p *Provider) Visit(address string) (*url.URL, error) {
	c := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	res, err := c.Get(address)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusFound {
		return nil, errors.New("the provider refuses the visit: " + res.Status)
	}
	return res.Location()
}
