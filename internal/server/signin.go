package server

import (
	"crypto/x509"
	"fmt"
	"os"
	"strings"

	"vigie/api"
	"vigie/api/auth"
	"vigie/internal/config"
	"vigie/watchlist"
)

// signInOptions converts the sign_in section of the configuration for the API.
func signInOptions(c *config.Config) (api.SignIn, error) {
	in := api.SignIn{Domain: c.SignIn.Domain, Origins: c.SignIn.Origins, Name: "Vigie", Offline: c.SignIn.Offline.Std()}
	for _, r := range c.SignIn.Both {
		in.Both = append(in.Both, watchlist.Role(r))
	}
	if c.SignIn.Provider.Issuer == "" {
		return in, nil
	}
	var err error
	in.ProviderName, in.Trust = c.SignIn.Provider.Name, c.SignIn.Provider.Trust.Std()
	in.Provider, err = loadProvider(&c.SignIn.Provider)
	return in, err
}

// loadProvider converts an identity provider's configuration and reads the files that it names.
func loadProvider(p *config.Provider) (*auth.ProviderConfig, error) {
	out := &auth.ProviderConfig{
		Issuer: p.Issuer, ClientID: p.ClientID, Redirect: p.Console + "/v1/sessions/provider/return",
		Scopes: append([]string{"openid"}, p.Scopes...),
		Login:  p.Login, Role: p.Role, Post: p.Post, Authority: p.Authority, Roles: map[string]watchlist.Role{}, Authorities: p.Authorities,
	}
	for value, role := range p.Roles {
		out.Roles[value] = watchlist.Role(role)
	}
	if p.SecretFile != "" {
		b, err := os.ReadFile(p.SecretFile)
		if err != nil {
			return nil, fmt.Errorf("the secret of the identity provider: %w", err)
		}
		out.ClientSecret = strings.TrimSpace(string(b))
	}
	if p.CAFile != "" {
		b, err := os.ReadFile(p.CAFile)
		if err != nil {
			return nil, fmt.Errorf("the authority of the identity provider: %w", err)
		}
		if out.CA = x509.NewCertPool(); !out.CA.AppendCertsFromPEM(b) {
			return nil, fmt.Errorf("%s holds no certificate", p.CAFile)
		}
	}
	return out, nil
}
