package account

import (
	"crypto/x509"
	"fmt"
	"os"
	"strings"

	"vigie/node/config"
	"vigie/watchlist"
)

// ReadSignIn reads the sign_in section of the configuration.
func ReadSignIn(c *config.Config) (SignIn, error) {
	in := SignIn{Domain: c.SignIn.Domain, Origins: c.SignIn.Origins, Name: "Vigie", Offline: c.SignIn.Offline.Std()}
	in.Idle, in.Trust = c.SignIn.Idle.Std(), c.SignIn.Provider.Trust.Std()
	for _, r := range c.SignIn.Both {
		in.Both = append(in.Both, watchlist.Role(r))
	}
	if c.SignIn.Provider.Issuer == "" {
		return in, nil
	}
	var err error
	in.ProviderName = c.SignIn.Provider.Name
	in.Provider, err = loadProvider(&c.SignIn.Provider)
	return in, err
}

// loadProvider converts an identity provider's configuration and reads the files that it names.
func loadProvider(p *config.Provider) (*ProviderConfig, error) {
	out := &ProviderConfig{
		Issuer: p.Issuer, ClientID: p.ClientID, Redirect: p.Console + "/v1/sessions/provider/return",
		Scopes: append([]string{"openid"}, p.Scopes...), TwoFactorACR: p.TwoFactorACR,
		Login: p.Login, Role: p.Role, Post: p.Post, Authority: p.Authority, Roles: map[string]watchlist.Role{}, Authorities: p.Authorities,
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
