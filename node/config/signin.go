package config

import (
	"net"
	"net/url"
	"slices"
	"strings"
	"time"
)

// SignIn says how people sign in. Write the same on all nodes.
type SignIn struct {
	// Domain is the relying party's id of passkeys, "" (the default) for none: a host name
	// at which people open the console, or a domain that holds those of all nodes.
	Domain string `yaml:"domain"`
	// Origins are the console's addresses, such as "https://dakar.vigie.example:8443";
	// default those of this node that lie in the domain.
	Origins []string `yaml:"origins"`
	// Both lists the roles that need their password and a passkey; default none.
	Both []string `yaml:"both"`
	// Provider is an identity provider at which people may sign in; off by default.
	Provider Provider `yaml:"provider"`
	// Offline is how old a cut-off node's list may be while that node still lets people browse; default 72h. At a
	// member it also bounds the sign-ins of other roles than officer and supervisor.
	Offline Duration `yaml:"offline"`
	// Idle is how long a session may go unused; default 30m, and 0s for no limit.
	Idle Duration `yaml:"idle"`
}

// Provider is an OpenID Connect identity provider, and the meaning of its claims.
type Provider struct {
	// Issuer is the provider's address, or "" (the default) for none.
	Issuer string `yaml:"issuer"`
	// Name labels the provider's button on the sign-in page.
	Name string `yaml:"name"`
	// ClientID is this cluster's name at the provider. SecretFile holds the client secret, or is "" for none.
	ClientID   string `yaml:"client_id"`
	SecretFile string `yaml:"client_secret_file"`
	// CAFile holds the CA of the provider's certificate, or is "" for the system's CAs.
	CAFile string `yaml:"ca_file"`
	// Console is the address that people come back to, default this node's.
	Console string `yaml:"console"`
	// Scopes are asked for beside openid; default profile.
	Scopes []string `yaml:"scopes"`
	// Login, Role, Post and Authority name claims; default preferred_username, roles, and
	// none.
	Login     string `yaml:"login_claim"`
	Role      string `yaml:"role_claim"`
	Post      string `yaml:"post_claim"`
	Authority string `yaml:"authority_claim"`
	// Roles maps the values of the Role claim to roles. Authorities maps the values of the Authority claim to services,
	// with "" for the service that runs the cluster. Unlisted values are refused.
	Roles       map[string]string `yaml:"roles"`
	Authorities map[string]string `yaml:"authorities"`
	// Trust is how long a person's passkeys keep working after the provider last vouched for the person; default 168h.
	Trust Duration `yaml:"trust"`
	// TwoFactorACR lists the values of the claim acr that stand for two factors, for a provider that does not say so in amr.
	TwoFactorACR []string `yaml:"two_factor_acr"`
}

func (p *Provider) check() []finding {
	var out []finding
	add := func(bad bool, path, detail string) {
		if bad {
			out = append(out, finding{"sign_in.provider." + path, detail})
		}
	}
	if p.Issuer == "" {
		return nil
	}
	u, err := url.Parse(p.Issuer)
	add(err != nil || u.Host == "" || u.Scheme != "https" && !(u.Scheme == "http" && u.Hostname() == "127.0.0.1"), "issuer",
		"give the provider's address as it names itself, such as https://id.police.example/realms/vigie")
	add(p.ClientID == "", "client_id", "give the name under which the provider knows this cluster")
	add(p.Name == "" || len(p.Name) > 60, "name", "say in at most 60 bytes what people call the provider")
	add(len(p.Roles) == 0, "roles", "say which values of the claim give which role, such as vigie-officer: officer")
	for _, r := range p.Roles {
		add(!slices.Contains(peopleRoles, r), "roles", "use officer, supervisor, administrator, keeper or auditor")
	}
	add((p.Authority == "") != (len(p.Authorities) == 0), "authorities", "authority_claim and authorities go together")
	add(slices.Contains(p.TwoFactorACR, ""), "two_factor_acr", "an empty value would match every token without acr: take it out")
	add(p.Trust.Std() < 0, "trust", "use 0s or more")
	return out
}

// peopleRoles lists the roles that a person can have.
var peopleRoles = []string{"officer", "supervisor", "administrator", "keeper", "auditor"}

// resolve defaults Origins to those addresses of the node that lie in the domain.
func (s *SignIn) resolve(a *Advertise) {
	if s.Domain == "" || len(s.Origins) > 0 {
		return
	}
	host, port, err := net.SplitHostPort(a.API)
	if err != nil {
		return // checkAddresses reports this.
	}
	for _, h := range append([]string{host, "localhost"}, a.Hosts...) {
		if !s.inDomain(h) {
			continue
		}
		origin := "https://" + h
		if port != "443" {
			origin += ":" + port
		}
		if !slices.Contains(s.Origins, origin) {
			s.Origins = append(s.Origins, origin)
		}
	}
}

// inDomain reports whether a host name lies in the domain.
func (s *SignIn) inDomain(host string) bool {
	return host == s.Domain || strings.HasSuffix(host, "."+s.Domain)
}

func (s *SignIn) check() []finding {
	out := s.Provider.check()
	add := func(bad bool, path, detail string) {
		if bad {
			out = append(out, finding{"sign_in." + path, detail})
		}
	}
	add(s.Idle != 0 && s.Idle.Std() < time.Second, "idle", "use a duration such as 30m, or 0s for no limit")
	add(s.Offline.Std() < 0, "offline", "use 0s or more")
	for _, r := range s.Both {
		add(!slices.Contains(peopleRoles, r), "both", "list officer, supervisor, administrator, keeper or auditor")
	}
	if s.Domain == "" {
		add(len(s.Both) > 0, "both", "passkeys need sign_in.domain")
		add(len(s.Origins) > 0, "origins", "passkeys need sign_in.domain")
		return out
	}
	add(net.ParseIP(s.Domain) != nil || s.Domain != strings.ToLower(s.Domain) || strings.ContainsAny(s.Domain, ":/ "), "domain",
		"give a host name in small letters, without port or scheme; browsers take no passkeys at an IP address")
	add(len(s.Origins) == 0, "domain", "no address of this node lies in that domain: add its host name to advertise.hosts")
	for _, o := range s.Origins {
		u, err := url.Parse(o)
		add(err != nil || u.Scheme != "https" || u.Path != "" || !s.inDomain(u.Hostname()),
			"origins", "list addresses in the domain as browsers show them, such as https://"+s.Domain+":8443")
	}
	return out
}
