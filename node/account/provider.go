package account

import (
	"context"
	"crypto/rand"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/google/uuid"
	"golang.org/x/oauth2"

	"vigie/node/config"
	"vigie/watchlist"
)

// The time that people have at the provider's page, and that the provider has for an answer.
const (
	ProviderLife     = 10 * time.Minute
	providerPatience = 10 * time.Second
	// recent is how long ago a person may have proved to the provider who they are.
	recent = 5 * time.Minute
)

const purposeProvider = "provider"

// What goes wrong with an identity provider.
var (
	// ErrProviderDown: it can't be reached, or does not answer as one.
	ErrProviderDown = errors.New("the identity provider does not answer")
	// ErrProviderRefused: what came back does not hold.
	ErrProviderRefused = errors.New("the identity provider's answer does not hold")
	// ErrUnmapped: the person is known to the provider, and has no role here.
	ErrUnmapped = errors.New("the identity provider's claims give no role here")
)

// Provider signs people in by an identity provider, with the authorization code flow and
// PKCE (RFC 7636). It asks the provider when it is needed and not before, so that a node
// starts without it. Safe for concurrent use.
type Provider struct {
	cfg     config.Provider
	client  *http.Client
	tickets *Tickets
	now     func() time.Time

	mu    sync.Mutex
	known *oidc.Provider // once it has answered
}

// NewProvider prepares the use of a provider.
func NewProvider(cfg config.Provider, tickets *Tickets, now func() time.Time) *Provider {
	t := http.DefaultTransport.(*http.Transport).Clone()
	if cfg.CA != "" {
		t.TLSClientConfig.RootCAs = x509.NewCertPool()
		t.TLSClientConfig.RootCAs.AppendCertsFromPEM([]byte(cfg.CA))
	}
	return &Provider{cfg: cfg, client: &http.Client{Timeout: providerPatience, Transport: t}, tickets: tickets, now: now}
}

// visit is what a ticket remembers of a person who was sent to the provider.
type visit struct{ State, Nonce, Verifier string }

func (p *Provider) discover(ctx context.Context) (context.Context, *oidc.Provider, error) {
	ctx = oidc.ClientContext(ctx, p.client)
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.known == nil {
		found, err := oidc.NewProvider(ctx, p.cfg.Issuer)
		if err != nil {
			return ctx, nil, fmt.Errorf("%w: %w", ErrProviderDown, err)
		}
		p.known = found
	}
	return ctx, p.known, nil
}

func (p *Provider) oauth(known *oidc.Provider) *oauth2.Config {
	return &oauth2.Config{
		ClientID: p.cfg.ClientID, ClientSecret: string(p.cfg.ClientSecret), Endpoint: known.Endpoint(), RedirectURL: p.nameReturn(),
		Scopes: append([]string{"openid"}, p.cfg.Scopes...),
	}
}

// nameReturn returns the address to which the provider sends people back.
func (p *Provider) nameReturn() string { return p.cfg.Console + "/v1/sessions/provider/return" }

// Begin gives the address of the provider's page to send a person to, and the ticket that
// their browser keeps meanwhile. The provider asks for their password also when it knows
// them: screens at a post are shared.
func (p *Provider) Begin(ctx context.Context) (address, ticket string, err error) {
	_, known, err := p.discover(ctx)
	if err != nil {
		return "", "", err
	}
	v := visit{State: draw(), Nonce: draw(), Verifier: oauth2.GenerateVerifier()}
	if ticket, err = p.tickets.Give(purposeProvider, v, p.now().Add(ProviderLife)); err != nil {
		return "", "", err
	}
	options := []oauth2.AuthCodeOption{
		oidc.Nonce(v.Nonce), oauth2.S256ChallengeOption(v.Verifier),
		oauth2.SetAuthURLParam("prompt", "login"),
		// Entra answers a max_age of 0 with a token that has expired already.
		oauth2.SetAuthURLParam("max_age", strconv.Itoa(int(recent.Seconds()))),
	}
	if len(p.cfg.TwoFactorACR) > 0 { // Many providers ask for a second factor only on request.
		options = append(options, oauth2.SetAuthURLParam("acr_values", strings.Join(p.cfg.TwoFactorACR, " ")))
	}
	return p.oauth(known).AuthCodeURL(v.State, options...), ticket, nil
}

func draw() string {
	b := make([]byte, 24)
	_, _ = rand.Read(b) // never fails since Go 1.24
	return base64.RawURLEncoding.EncodeToString(b)
}

// Vouched is a person whom the provider has identified.
type Vouched struct {
	User watchlist.User
	// HasTwoFactors tells that the provider says that it asked for two.
	HasTwoFactors bool
	// SignIn is the watchlist.Session.ProviderSignIn of this sign-in.
	SignIn string
	// IDToken is what SignOutAddress takes.
	IDToken string
}

// Identify is like Finish, and also tells how the person signed in.
func (p *Provider) Identify(ctx context.Context, ticket, state, code string) (Vouched, error) {
	refuse := func(err error) (Vouched, error) {
		return Vouched{}, fmt.Errorf("%w: %w", ErrProviderRefused, err)
	}
	var v visit
	if err := p.tickets.Take(purposeProvider, ticket, &v, p.now()); err != nil {
		return refuse(err)
	}
	if state != v.State {
		return refuse(errors.New("another state"))
	}
	ctx, known, err := p.discover(ctx)
	if err != nil {
		return Vouched{}, err
	}
	got, err := p.oauth(known).Exchange(ctx, code, oauth2.VerifierOption(v.Verifier))
	if refused := (*oauth2.RetrieveError)(nil); errors.As(err, &refused) && refused.Response.StatusCode < 500 {
		return refuse(fmt.Errorf("the code was not taken: %s %s: %s", refused.Response.Status, refused.ErrorCode, refused.ErrorDescription))
	} else if err != nil {
		return Vouched{}, fmt.Errorf("%w: %w", ErrProviderDown, err)
	}
	raw, _ := got.Extra("id_token").(string)
	token, err := known.Verifier(&oidc.Config{ClientID: p.cfg.ClientID, Now: p.now}).Verify(ctx, raw)
	if err != nil {
		return refuse(err)
	}
	claims := map[string]any{}
	if err := token.Claims(&claims); err != nil || token.Nonce != v.Nonce {
		return refuse(errors.Join(err, errors.New("another nonce")))
	}
	at, ok := claims["auth_time"].(float64)
	if !ok { // OpenID Connect Core 1.0, 3.1.2.1, requires it in answer to max_age.
		return refuse(errors.New("the ID token does not say when the person was asked: have the provider add the claim auth_time"))
	}
	if p.now().Sub(time.Unix(int64(at), 0)) > recent {
		return refuse(errors.New("the person was not asked again"))
	}
	u, err := p.account(token.Subject, claims)
	hasLevel := slices.Contains(p.cfg.TwoFactorACR, first(claims, "acr"))
	hasTwoFactors := hasLevel || namesTwoFactors(values(claims, "amr"))
	return Vouched{User: u, HasTwoFactors: hasTwoFactors, SignIn: hashSignIn(first(claims, "sid")), IDToken: raw}, err
}

// factorMethods groups the methods of RFC 8176 by what a person knows, has and is.
var factorMethods = [][]string{
	{"pwd", "pin", "kba"}, {"otp", "hwk", "swk", "sc", "sms", "tel", "pop"}, {"face", "fpt", "iris", "retina", "vbm"},
}

// namesTwoFactors reports whether the claim amr says "mfa", or names methods of two kinds.
func namesTwoFactors(methods []string) bool {
	kinds := watchlist.Count(factorMethods, func(kind []string) bool {
		return slices.ContainsFunc(methods, func(method string) bool { return slices.Contains(kind, method) })
	})
	return kinds > 1 || slices.Contains(methods, "mfa")
}

// Account is the id of the account of a provider's subject.
func (p *Provider) Account(subject string) watchlist.UserID {
	return watchlist.UserID(uuid.NewSHA1(uuid.NameSpaceURL, []byte(p.cfg.Issuer+"\n"+subject)).String())
}

// rank orders roles by what they may; a provider gives no others.
var rank = []watchlist.Role{
	watchlist.RoleAdministrator, watchlist.RoleSupervisor, watchlist.RoleOfficer, watchlist.RoleKeeper, watchlist.RoleAuditor,
}

// account turns claims into an account. Errors name claims, never their values.
func (p *Provider) account(subject string, claims map[string]any) (watchlist.User, error) {
	u := watchlist.User{ID: p.Account(subject), Provider: p.cfg.Issuer, ProvedAt: p.now().UnixMilli()}
	unmapped := func(claim string) (watchlist.User, error) {
		return watchlist.User{}, fmt.Errorf("claim %s: %w", claim, ErrUnmapped)
	}
	var err error
	if u.Login, err = ParseLogin(first(claims, p.cfg.Login)); err != nil {
		return watchlist.User{}, fmt.Errorf("claim %s is missing or no login (%w): %w", p.cfg.Login, err, ErrUnmapped)
	}
	held := watchlist.Map(values(claims, p.cfg.Role), func(v string) watchlist.Role { return watchlist.Role(p.cfg.Roles[v]) })
	u.Role = watchlist.FindOrZero(rank, func(r watchlist.Role) bool { return slices.Contains(held, r) })
	if len(held) == 0 {
		return watchlist.User{}, fmt.Errorf("claim %s is not in the ID token, or empty: %w", p.cfg.Role, ErrUnmapped)
	}
	if u.Role == "" {
		return unmapped(p.cfg.Role)
	}
	if p.cfg.Post != "" {
		if u.Post, err = ParsePost(first(claims, p.cfg.Post)); err != nil {
			return watchlist.User{}, fmt.Errorf("claim %s is no post (%w): %w", p.cfg.Post, err, ErrUnmapped)
		}
	}
	if p.cfg.Authority != "" {
		known := false
		if u.Authority, known = findService(p.cfg.Authorities, first(claims, p.cfg.Authority)); !known {
			return unmapped(p.cfg.Authority)
		}
	}
	return u, nil
}

// values gives the texts of a claim, which may be one or a list.
func values(claims map[string]any, path string) []string {
	at := findClaim(claims, path)
	if one, ok := at.(string); ok {
		return []string{one}
	}
	list, _ := at.([]any)
	var out []string
	for _, v := range list {
		if text, ok := v.(string); ok {
			out = append(out, text)
		}
	}
	return out
}

// findClaim returns the claim at a path, or nil. A dot leads into a claim, or is part of a name, as in the URLs that ADFS
// and Auth0 use for names. The longest name goes first.
func findClaim(claims map[string]any, path string) any {
	if claim, ok := claims[path]; ok {
		return claim
	}
	for dot := strings.LastIndex(path, "."); dot >= 0; dot = strings.LastIndex(path[:dot], ".") {
		if inner, ok := claims[path[:dot]].(map[string]any); ok {
			if claim := findClaim(inner, path[dot+1:]); claim != nil {
				return claim
			}
		}
	}
	return nil
}

func first(claims map[string]any, path string) string {
	if v := values(claims, path); len(v) > 0 {
		return v[0]
	}
	return ""
}

// findService returns the service to which a claim is mapped. Another spelling of a mapped value counts too, unless it could mean two
// services or the one that runs the cluster, whose name is empty.
func findService(services map[string]string, claim string) (found string, ok bool) {
	if service, isMapped := services[claim]; isMapped {
		return service, true
	}
	for value, service := range services {
		if !watchlist.SameOffice(value, claim) {
			continue
		}
		if service == "" || (ok && service != found) {
			return "", false
		}
		found, ok = service, true
	}
	return found, ok
}
