package account

import (
	"context"
	"fmt"
	"net/url"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"

	"vigie/watchlist"
)

// SignedOutState is the state with which the provider sends a person back after a sign-out.
const SignedOutState = "signed-out"

// signOutPatience is how long a sign-out waits to learn whether the provider can be reached.
const signOutPatience = 2 * time.Second

// SignOutAddress returns the provider's page that signs a browser out there (OpenID Connect RP-Initiated Logout 1.0), or "" if the
// provider has none. Without idToken the provider may ask the person to confirm. It fails with ErrProviderDown unless the provider
// answers now, because a tablet that is sent there without a link would be left on an error page.
func (p *Provider) SignOutAddress(ctx context.Context, idToken string) (string, error) {
	ctx, cancel := context.WithTimeout(oidc.ClientContext(ctx, p.client), signOutPatience)
	defer cancel()
	found, err := oidc.NewProvider(ctx, p.cfg.Issuer)
	if err != nil {
		return "", fmt.Errorf("%w: %w", ErrProviderDown, err)
	}
	var offered struct {
		Page string `json:"end_session_endpoint"`
	}
	if err := found.Claims(&offered); err != nil || offered.Page == "" {
		return "", nil
	}
	page, err := url.Parse(offered.Page)
	if err != nil || page.Scheme != "https" && page.Scheme != "http" {
		return "", fmt.Errorf("%w: its end_session_endpoint is no web address", ErrProviderRefused)
	}
	query := page.Query()
	query.Set("client_id", p.cfg.ClientID)
	// Every provider knows this address already, from the sign-in.
	query.Set("post_logout_redirect_uri", p.nameReturn())
	query.Set("state", SignedOutState)
	if idToken != "" {
		query.Set("id_token_hint", idToken)
	}
	page.RawQuery = query.Encode()
	return page.String(), nil
}

// Logout is the provider's word that a person is signed out, or their account closed there. It names a User, a SignIn or both.
type Logout struct {
	User watchlist.UserID
	// SignIn is a watchlist.Session.ProviderSignIn.
	SignIn string
	// TokenID tells the token from all others until Expires, after which it is refused anyway.
	TokenID string
	Expires time.Time
}

// ReadLogout checks a logout token (OpenID Connect Back-Channel Logout 1.0).
func (p *Provider) ReadLogout(ctx context.Context, token string) (Logout, error) {
	ctx, known, err := p.discover(ctx)
	if err != nil {
		return Logout{}, err
	}
	t, err := known.Verifier(&oidc.Config{ClientID: p.cfg.ClientID, Now: p.now}).VerifyLogout(ctx, token)
	if err != nil {
		return Logout{}, fmt.Errorf("%w: %w", ErrProviderRefused, err)
	}
	out := Logout{SignIn: hashSignIn(t.SessionID), TokenID: hashSecret(t.TokenID), Expires: t.Expiry}
	if t.Subject != "" {
		out.User = p.Account(t.Subject)
	}
	return out, nil
}

// hashSignIn gives the claim sid a bounded length. A missing claim stays "".
func hashSignIn(sid string) string {
	if sid == "" {
		return ""
	}
	return hashSecret(sid)
}
