package config

import (
	"crypto/x509"
	"fmt"
	"net"
	"net/url"
	"os"
	"slices"
	"strings"

	"vigie/watchlist"
)

// SignIn says how people sign in.
type SignIn struct {
	// Domain is the relying party's id of passkeys, or "" for none.
	Domain string `yaml:"domain"`
	// Origins are the machine's: the console's addresses, such as "https://dakar.vigie.example:8443"; default those of this node
	// that lie in the domain.
	Origins []string `yaml:"origins"`
	// Both lists the roles that need their password and a passkey.
	Both     []string `yaml:"both"`
	Provider Provider `yaml:"provider"`
	// Offline is how old a cut-off node's list may be while that node still lets people browse. At a member it also bounds the
	// sign-ins of other roles than officer and supervisor. With 0, nobody signs in there.
	Offline Duration `yaml:"offline"`
	// Idle is how long a session may go unused, or 0 for no limit.
	Idle Duration `yaml:"idle"`
}

// HasPasskeys reports whether this node takes passkeys: there is a domain, and one of the node's addresses lies in it.
func (s *SignIn) HasPasskeys() bool { return s.Domain != "" && len(s.Origins) > 0 }

// Provider is an OpenID Connect identity provider, and the meaning of its claims. What is not mapped is refused.
type Provider struct {
	// Issuer is the provider's address, or "" for none.
	Issuer       string   `yaml:"issuer"`
	Name         string   `yaml:"name"`
	ClientID     string   `yaml:"client_id"`
	ClientSecret Secret   `yaml:"client_secret"`
	CA           string   `yaml:"ca"`
	Scopes       []string `yaml:"scopes"`
	// Login, Role, Post and Authority name claims, with dots for those within others. Post and Authority may be "".
	Login     string `yaml:"login_claim"`
	Role      string `yaml:"role_claim"`
	Post      string `yaml:"post_claim"`
	Authority string `yaml:"authority_claim"`
	// Roles and Authorities say what the values of these claims mean here.
	Roles        map[string]string `yaml:"roles"`
	Authorities  map[string]string `yaml:"authorities"`
	Trust        Duration          `yaml:"trust"`
	TwoFactorACR []string          `yaml:"two_factor_acr"`

	// The keys below are the machine's.

	// SecretFile and CAFile hold what counts on this machine in the place of ClientSecret and CA, or are "".
	SecretFile string `yaml:"client_secret_file"`
	CAFile     string `yaml:"ca_file"`
	// Console is the address that people come back to, default this node's.
	Console string `yaml:"console"`
}

// ReadProviderFiles reads the secret and the authority of the identity provider from the files that the configuration names.
func (c *Config) ReadProviderFiles() error {
	for key, path := range map[string]string{keySecret: c.SignIn.Provider.SecretFile, keyCA: c.SignIn.Provider.CAFile} {
		if path == "" {
			continue
		}
		content, err := os.ReadFile(path)
		if err != nil && c.SignIn.Provider.Issuer == "" {
			continue // The path may be left from a provider that is gone.
		}
		if err != nil {
			return fmt.Errorf("%s_file: %w", key, err)
		}
		if key == keySecret {
			c.SignIn.Provider.ClientSecret = Secret(strings.TrimSpace(string(content)))
		} else if c.SignIn.Provider.CA = strings.TrimSpace(string(content)); checkProviderCA(&c.Settings) != "" {
			return fmt.Errorf("%s holds no certificate", path)
		}
		// A bundle that is too long for a setting stays the machine's.
		if r := FindRow(key); r.Parse(new(Settings), r.Format(&c.Settings)) == nil {
			c.stated[key] = r.Format(&c.Settings)
		}
	}
	return nil
}

// completeSignIn fills in the machine's keys for a domain and a provider, which may be other than those of its file.
func (c *Config) completeSignIn(s *SignIn) {
	own := &c.SignIn.Provider
	isSameProvider := own.Issuer == "" || own.Issuer == s.Provider.Issuer
	if isSameProvider && own.SecretFile != "" && own.ClientSecret != "" {
		s.Provider.ClientSecret = own.ClientSecret
	}
	if isSameProvider && own.CAFile != "" && own.CA != "" {
		s.Provider.CA = own.CA
	}
	if s.Provider.Issuer != "" && s.Provider.Console == "" {
		s.Provider.Console = "https://" + strings.TrimSuffix(c.Advertise.API, ":443") // Providers compare the address letter by letter.
	}
	s.Origins = slices.DeleteFunc(slices.Clone(c.origins), func(origin string) bool { return !s.holdsOrigin(origin) })
}

// listOrigins returns the addresses at which browsers may reach the node.
func listOrigins(a *Advertise) (origins []string) {
	host, port, _ := net.SplitHostPort(a.API) // checkAddresses reports an error.
	for _, h := range append([]string{host, "localhost"}, a.Hosts...) {
		origin := "https://" + strings.TrimSuffix(net.JoinHostPort(h, port), ":443")
		origins = watchlist.AppendMissing(origins, origin)
	}
	return origins
}

// holdsOrigin reports whether an address is written as browsers show it, and lies in the domain.
func (s *SignIn) holdsOrigin(origin string) bool {
	u, err := url.Parse(origin)
	if err != nil || u.Scheme != "https" || u.Path != "" || s.Domain == "" {
		return false
	}
	return u.Hostname() == s.Domain || strings.HasSuffix(u.Hostname(), "."+s.Domain)
}

// peopleRoles lists the roles that a person can have.
var peopleRoles = []string{"officer", "supervisor", "administrator", "keeper", "auditor"}

// adviseIf returns the remedy if something is wrong, and otherwise "".
func adviseIf(isWrong bool, remedy string) string {
	if isWrong {
		return remedy
	}
	return ""
}

func checkDomain(s *Settings) string {
	domain := s.SignIn.Domain
	if net.ParseIP(domain) != nil || domain != strings.ToLower(domain) || strings.ContainsAny(domain, ":/ ") {
		return "give a host name in small letters, without port or scheme; browsers take no passkeys at an IP address"
	}
	return adviseIf(domain != "" && !s.SignIn.HasPasskeys(),
		"no address of this node lies in that domain: add its host name to advertise.hosts")
}

func checkBoth(s *Settings) string {
	if slices.ContainsFunc(s.SignIn.Both, func(role string) bool { return !slices.Contains(peopleRoles, role) }) {
		return "list officer, supervisor, administrator, keeper or auditor"
	}
	return adviseIf(len(s.SignIn.Both) > 0 && s.SignIn.Domain == "", "passkeys need sign_in.domain")
}

func checkIssuer(s *Settings) string {
	issuer := s.SignIn.Provider.Issuer
	u, err := url.Parse(issuer)
	isProtected := err == nil && u.Host != "" && (u.Scheme == "https" || u.Scheme == "http" && u.Hostname() == "127.0.0.1")
	return adviseIf(issuer != "" && !isProtected,
		"give the provider's address as it names itself, such as https://id.police.example/realms/vigie")
}

// adviseOnProvider is adviseIf for a rule that holds only while there is a provider.
func (s *Settings) adviseOnProvider(isWrong bool, remedy string) string {
	return adviseIf(s.SignIn.Provider.Issuer != "" && isWrong, remedy)
}

func checkProviderName(s *Settings) string {
	name := s.SignIn.Provider.Name
	return s.adviseOnProvider(name == "" || len(name) > 60, "say in at most 60 bytes what people call the provider")
}

func checkClientID(s *Settings) string {
	return s.adviseOnProvider(s.SignIn.Provider.ClientID == "", "give the name under which the provider knows this cluster")
}

func checkProviderCA(s *Settings) string {
	ca := s.SignIn.Provider.CA
	return adviseIf(ca != "" && !x509.NewCertPool().AppendCertsFromPEM([]byte(ca)), "give a certificate as PEM")
}

func checkProviderRoles(s *Settings) string {
	for _, role := range s.SignIn.Provider.Roles {
		if !slices.Contains(peopleRoles, role) {
			return s.adviseOnProvider(true, "list officer, supervisor, administrator, keeper or auditor")
		}
	}
	return s.adviseOnProvider(len(s.SignIn.Provider.Roles) == 0,
		"say which values of the claim give which role, such as vigie-officer: officer")
}

func checkAuthorities(s *Settings) string {
	p := &s.SignIn.Provider
	return s.adviseOnProvider((p.Authority == "") != (len(p.Authorities) == 0), "authority_claim and authorities go together")
}

func checkLevels(s *Settings) string {
	return s.adviseOnProvider(slices.Contains(s.SignIn.Provider.TwoFactorACR, ""),
		"an empty value would match every token without acr: take it out")
}
