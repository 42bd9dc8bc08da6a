package api

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// signOutOfTablet signs in at the provider and out again, and returns where the browser is sent.
func (v visitor) signOutOfTablet(change map[string]any, meanwhile func()) string {
	v.p.Be(claims(change))
	var cookies []string
	for _, line := range v.want(303, v.back()).Header().Values("Set-Cookie") {
		cookie, _, _ := strings.Cut(line, ";")
		cookies = append(cookies, cookie)
	}
	meanwhile()
	header := map[string]string{"Cookie": strings.Join(cookies, "; ")}
	v.want(200, ask{path: "/v1/me", header: header})
	next := v.want(204, ask{method: http.MethodDelete, path: "/v1/sessions/current", header: header}).Header().Get("X-Vigie-Next")
	v.problem("unauthenticated", ask{path: "/v1/me", header: header})
	return next
}

func TestSignOutGoesOnToTheProvider(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	for padding, hasHint := range map[int]bool{0: true, 4000: false} {
		next, err := url.Parse(v.signOutOfTablet(map[string]any{"groups": strings.Repeat("g", padding)}, func() {}))
		query := next.Query()
		if err != nil || next.Path != "/logout" || query.Get("tenant") != "police" || query.Has("id_token_hint") != hasHint {
			t.Fatalf("with %d bytes of groups the browser is sent to %s", padding, next)
		}
		back := strings.TrimPrefix(query.Get("post_logout_redirect_uri"), "https://vigie.example") + "?state=" + query.Get("state")
		if _, told := v.enter(ask{path: back}); told != "" {
			t.Errorf("after the sign-out the console is told %q", told)
		}
	}
	if next := v.signOutOfTablet(nil, v.p.Close); next != "/?provider=still_in" {
		t.Errorf("without the provider the browser is sent to %s", next)
	}
}

func TestProviderLogoutEndsOneSignIn(t *testing.T) {
	t.Parallel()
	v := newVisitor(t)
	tokens := map[string]string{}
	for _, sid := range []string{"first", "second", "third", ""} {
		v.p.Be(claims(map[string]any{"sid": sid}))
		tokens[sid], _ = v.enter(v.back())
	}
	id := decode[client.Me](t, v.want(200, ask{path: "/v1/me", token: tokens["first"]})).Id
	device := v.enrolDevice(tokens["first"], watchlist.UserID(id))
	tokens["passkey"] = decode[client.Session](t, v.want(201, byPasskey(device.prove()))).Token
	for _, step := range []struct {
		named map[string]any
		ended []string
	}{
		{map[string]any{"sub": "7", "sid": "first"}, []string{"first", ""}},
		{map[string]any{"sid": "second"}, []string{"second"}},
		{map[string]any{"sub": "7"}, []string{"third", "passkey"}},
	} {
		body := url.Values{"logout_token": {v.p.LogoutOf(step.named)}}.Encode()
		v.want(204, ask{method: "POST", path: "/v1/sessions/provider/logout", kind: request.MediaURLForm, body: body})
		for _, name := range step.ended {
			v.problem("unauthenticated", ask{path: "/v1/me", token: tokens[name]})
			delete(tokens, name)
		}
		for _, token := range tokens {
			v.want(200, ask{path: "/v1/me", token: token})
		}
	}
}
