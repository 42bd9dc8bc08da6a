package account

import (
	"errors"
	"testing"
	"time"

	"vigie/internal/testkit"
	"vigie/node/account/authtest"
	"vigie/node/config"
	"vigie/watchlist"
)

// TestProviderClaims: names of claims may hold dots, and a token must say when the person was asked.
func TestProviderClaims(t *testing.T) {
	remote, err := authtest.NewProvider()
	testkit.Must(t, err)
	defer remote.Close()
	p := NewProvider(config.Provider{
		Issuer: remote.URL, ClientID: authtest.ClientID, Console: remote.URL,
		Login: "https://id.example/login", Role: "resource_access.vigie.example.roles",
		Roles: map[string]string{"agent": "officer"},
	}, NewTickets(func() ([][]byte, error) { return [][]byte{make([]byte, 32)}, nil }), time.Now)
	for asked, want := range map[any]error{time.Now().Unix(): nil, nil: ErrProviderRefused, "now": ErrProviderRefused} {
		remote.Be(map[string]any{
			"sub": "1", "auth_time": asked, "https://id.example/login": "awa",
			"resource_access": map[string]any{"vigie.example": map[string]any{"roles": []string{"agent"}}},
		})
		address, ticket, err := p.Begin(t.Context())
		testkit.Must(t, err)
		back, err := remote.Visit(address)
		testkit.Must(t, err)
		person, err := p.Identify(t.Context(), ticket, back.Query().Get("state"), back.Query().Get("code"))
		u := person.User
		if !errors.Is(err, want) || err == nil && (u.Login != "awa" || u.Role != watchlist.RoleOfficer) {
			t.Errorf("auth_time %v: %+v, %v", asked, u, err)
		}
	}
}
