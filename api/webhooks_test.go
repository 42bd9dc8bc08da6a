package api

import (
	"encoding/base64"
	"net/http/httptest"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

// TestWebhooks: the secret is shown once, and drawn anew each time.
func TestWebhooks(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	down := httptest.NewServer(nil)
	down.Close()
	r.person("awa", admin)
	r.tokens[admin] = r.signedIn("awa")
	const path = "/v1/webhooks/command-room"
	set := ask{
		method: "PUT", path: path, role: admin,
		body: map[string]any{"url": "https://" + down.Listener.Addr().String() + "/vigie?key=planted"},
	}
	first := decode[client.WebhookWritten](t, r.want(200, set))
	second := decode[client.WebhookWritten](t, r.want(200, set))
	secret, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(second.Secret, "whsec_"))
	if err != nil || len(secret) != watchlist.WebhookSecretSize || first.Secret == second.Secret {
		t.Fatalf("secrets %q and %q, %v", first.Secret, second.Secret, err)
	}
	res := r.want(200, ask{method: "GET", path: "/v1/webhooks", role: admin})
	if body := res.Body.String(); strings.Contains(body, second.Secret) || !strings.Contains(body, "127.0.0.1") {
		t.Errorf("%s", body)
	}
	if got := decode[client.WebhookTested](t, r.want(200, ask{method: "POST", path: path + "/test", role: admin})); got.Taken || got.Fault != "unreachable" {
		t.Errorf("%+v", got)
	}
	if e := r.lastEvent(); e.Subject != "webhook:command-room" || strings.Contains(strings.Join(e.Changes, " ")+e.Reason, "planted") {
		t.Errorf("%+v", e)
	}
	r.want(204, ask{method: "DELETE", path: path, role: admin})
	r.problem("not_found", ask{method: "DELETE", path: path, role: admin})
	r.problem("not_found", ask{method: "POST", path: path + "/test", role: admin})
	r.problem("not_found", ask{method: "POST", path: path + "/secret", role: admin})
	r.problem("not_found", ask{method: "DELETE", path: path + "/set-aside", role: admin})
	for pointer, body := range map[string]map[string]any{
		"/url":          {"url": "https:///vigie"},
		"/certificates": {"url": "https://alerts.example", "certificates": "none"},
	} {
		p := r.problem("invalid", ask{method: "PUT", path: path, role: admin, body: body})
		if len(p.Errors) != 1 || p.Errors[0].Pointer != pointer {
			t.Errorf("%s: %+v", pointer, p.Errors)
		}
	}
}
