package config

import (
	"net"
	"net/url"
	"slices"
	"strings"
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
	// Offline is how old the list may be while people sign in at a node that is cut off,
	// default 72h; 0s: nobody does.
	Offline Duration `yaml:"offline"`
}

// Provider is an identity provider (OpenID Connect), with what its claims mean here.
type Provider struct {
	// Issuer is its address, "" (the default) for none.
	Issuer string `yaml:"issuer"`
	// Name is what people call it, on the button of the sign-in page.
	Name string `yaml:"name"`
	// ClientID is this cluster's name there; SecretFile holds the secret, "" for none.
	ClientID   string `yaml:"client_id"`
	SecretFile string `yaml:"client_secret_file"`
	// CAFile holds the authority of its certificate, "" for those of the system.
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
	// Roles gives roles by the values of Role, Authorities services by those of Authority,
	// "" for the service that runs the cluster. What is not listed is refused.
	Roles       map[string]string `yaml:"roles"`
	Authorities map[string]string `yaml:"authorities"`
	// Trust is how long after it vouched for a person their passkeys go on working,
	// default 168h.
	Trust Duration `yaml:"trust"`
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
	add(err != nil || u.Host == "" || u.Scheme != "https" && !(u.Scheme == "http" && u.Hostname() == "127.0.0.1"), "issuer", "give the provider's address as it names itself, such as https://id.police.example/realms/vigie")
	add(p.ClientID == "", "client_id", "give the name under which the provider knows this cluster")
	add(p.Name == "" || len(p.Name) > 60, "name", "say in at most 60 bytes what people call the provider")
	add(len(p.Roles) == 0, "roles", "say which values of the claim give which role, such as vigie-officer: officer")
	for _, r := range p.Roles {
		add(!slices.Contains(peopleRoles, r), "roles", "use officer, supervisor, administrator or auditor")
	}
	add((p.Authority == "") != (len(p.Authorities) == 0), "authorities", "authority_claim and authorities go together")
	add(p.Trust.Std() < 0, "trust", "use 0s or more")
	return out
}

// peopleRoles are those that a person can have.
var peopleRoles = []string{"officer", "supervisor", "administrator", "auditor"}

// resolve finds the node's own addresses in the domain.
func (s *SignIn) resolve(a *Advertise) {
	if s.Domain == "" || len(s.Origins) > 0 {
		return
	}
	host, port, err := net.SplitHostPort(a.API)
	if err != nil {
		return // checkAddresses says so
	}
	for _, h := range append([]string{host, "localhost"}, a.Hosts...) {
		if !s.holds(h) {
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

// holds tells whether a host name lies in the domain.
func (s *SignIn) holds(host string) bool {
	return host == s.Domain || strings.HasSuffix(host, "."+s.Domain)
}

func (s *SignIn) check() []finding {
	out := s.Provider.check()
	add := func(bad bool, path, detail string) {
		if bad {
			out = append(out, finding{"sign_in." + path, detail})
		}
	}
	add(s.Offline.Std() < 0, "offline", "use 0s or more")
	for _, r := range s.Both {
		add(!slices.Contains(peopleRoles, r), "both", "list officer, supervisor, administrator or auditor")
	}
	if s.Domain == "" {
		add(len(s.Both) > 0, "both", "passkeys need sign_in.domain")
		add(len(s.Origins) > 0, "origins", "passkeys need sign_in.domain")
		return out
	}
	add(net.ParseIP(s.Domain) != nil || s.Domain != strings.ToLower(s.Domain) || strings.ContainsAny(s.Domain, ":/ "), "domain", "give a host name in small letters, without port or scheme; browsers take no passkeys at an IP address")
	add(len(s.Origins) == 0, "domain", "no address of this node lies in that domain: add its host name to advertise.hosts")
	for _, o := range s.Origins {
		u, err := url.Parse(o)
		add(err != nil || u.Scheme != "https" || u.Path != "" || !s.holds(u.Hostname()), "origins", "list addresses in the domain as browsers show them, such as https://"+s.Domain+":8443")
	}
	return out
}
