package api

import (
	"testing"

	"vigie/api/client"
	"vigie/api/internal/account"
	"vigie/watchlist"
)

// TestPresence: a locked screen opens with the password of its own account, also at a
// post that is cut off, and guessing is limited.
func TestPresence(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", officer)
	r.person("binta", officer)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	try := func(password string) ask {
		return ask{method: "POST", path: "/v1/me/presence", token: s.Token, body: map[string]string{"password": password}}
	}
	r.tap.writeErr = watchlist.ErrNoLeader
	r.want(204, try(goodPassword))
	if e := r.lastEvent(); e.Kind != watchlist.AuditLogin || e.Outcome != "ok" {
		t.Errorf("event %+v", e)
	}
	for range account.LoginBurst {
		r.problem("invalid_credentials", try("wrong password 1"))
	}
	r.problem("too_many_attempts", try(goodPassword))
	r.problem("people_only", ask{method: "POST", path: "/v1/me/presence", role: officer, body: map[string]string{"password": goodPassword}})
}
