package api

import (
	"context"
	"encoding/base64"
	"strings"
	"sync"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// hooksFake keeps webhooks like the state machine, and is a receiver that is down.
type hooksFake struct {
	mu    sync.Mutex
	hooks map[string]watchlist.Webhook
}

func (f *hooksFake) put(w watchlist.Webhook, now int64) command.Result {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.hooks == nil {
		f.hooks = map[string]watchlist.Webhook{}
	}
	w.At = now
	f.hooks[w.Name] = w
	return command.Result{Code: command.OK}
}

func (f *hooksFake) drop(name string) command.Result {
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, ok := f.hooks[name]; !ok {
		return command.Result{Code: command.NotFound}
	}
	delete(f.hooks, name)
	return command.Result{Code: command.OK}
}

func (f *hooksFake) clear(name string) command.Result {
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, ok := f.hooks[name]; !ok {
		return command.Result{Code: command.NotFound}
	}
	return command.Result{Code: command.OK}
}

func (f *hooksFake) Webhooks() (out []watchlist.Webhook, _ error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, w := range f.hooks {
		out = append(out, w)
	}
	return out, nil
}

func (f *hooksFake) TestWebhook(context.Context, *watchlist.Webhook) (string, error) {
	return "unreachable", nil
}

// TestWebhooks: the secret is shown once, and drawn anew each time.
func TestWebhooks(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const path = "/v1/webhooks/command-room"
	set := ask{method: "PUT", path: path, role: admin, body: map[string]any{"url": "https://alerts.example/vigie?key=planted"}}
	first := decode[client.WebhookWritten](t, r.want(200, set))
	second := decode[client.WebhookWritten](t, r.want(200, set))
	secret, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(second.Secret, "whsec_"))
	if err != nil || len(secret) != watchlist.WebhookSecretSize || first.Secret == second.Secret {
		t.Fatalf("secrets %q and %q, %v", first.Secret, second.Secret, err)
	}
	res := r.want(200, ask{method: "GET", path: "/v1/webhooks", role: admin})
	if body := res.Body.String(); strings.Contains(body, second.Secret) || !strings.Contains(body, "alerts.example") {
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
