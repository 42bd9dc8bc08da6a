//go:build e2e

package e2e

import (
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/node/account/authtest"
)

// signInWorld is a cluster whose people sign in by passkey, and one device of theirs.
type signInWorld struct {
	*testing.T
	c *clustertest.Cluster
	d *authtest.Authenticator
}

func (w signInWorld) origin(node int) string {
	return "https://localhost:" + w.c.Addr(node)[strings.LastIndex(w.c.Addr(node), ":")+1:]
}

// as sends a request in the name of a session, "" for nobody.
func (w signInWorld) as(token string, node int, method, path string, body any) reply {
	w.Helper()
	credential := ""
	if token != "" {
		credential = "Bearer " + token
	}
	var b []byte
	if body != nil {
		b = mustJSON(w.T, body)
	}
	return call(w.T, w.c, node, method, path, b, "Authorization", credential)
}

func (w signInWorld) session(node int, path string, body any) client.Session {
	w.Helper()
	var s client.Session
	r := w.as("", node, "POST", path, body)
	if r.status != 201 {
		w.Fatalf("%s: %d %s", path, r.status, r.body)
	}
	r.decode(w.T, &s)
	return s
}

// enrol adds the device to the account of a session.
func (w *signInWorld) enrol(s client.Session, password string) {
	w.Helper()
	var o client.PasskeyOffer
	w.as(s.Token, 0, "POST", "/v1/me/passkeys/challenge", client.PasskeyBegin{Password: password}).decode(w.T, &o)
	handle, err := base64.RawURLEncoding.DecodeString(o.User)
	must(w.T, err)
	d, err := authtest.NewAuthenticator(handle)
	must(w, err)
	made, attestation, err := d.Create(o.Challenge, o.Domain, w.origin(0))
	must(w, err)
	if r := w.as(s.Token, 0, "POST", "/v1/me/passkeys", client.PasskeyCreate{
		Ticket: o.Ticket, Id: authtest.Text(d.ID), Name: "tablette", ClientData: authtest.Text(made), Attestation: authtest.Text(attestation),
	}); r.status != 201 {
		w.Fatalf("add a passkey: %d %s", r.status, r.body)
	}
	w.d = d
}

// prove answers a challenge that one node gave, at the page of another.
func (w signInWorld) prove(from, at int) client.PasskeyProof {
	w.Helper()
	var o client.PasskeyChallenge
	w.as("", from, "POST", "/v1/passkeys/challenge", nil).decode(w.T, &o)
	made, data, signature, err := w.d.Sign(o.Challenge, o.Domain, w.origin(at))
	must(w, err)
	return client.PasskeyProof{
		Ticket: o.Ticket, Id: authtest.Text(w.d.ID), User: authtest.Text(w.d.User),
		ClientData: authtest.Text(made), AuthenticatorData: authtest.Text(data), Signature: authtest.Text(signature),
	}
}

// TestE2ESignIn: a passkey that was added at one node opens another; at a node that is cut
// off people sign in by what it knows, and are signed in everywhere once the link is back;
// an administrator takes a lost passkey away.
func TestE2ESignIn(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2, Set: map[string]string{"sign_in.domain": "localhost"}})
	w := signInWorld{T: t, c: c}
	const password = "une longue phrase de poste"
	call(t, c, 0, "POST", "/v1/users",
		mustJSON(t, map[string]any{"login": "awa", "password": password, "role": "officer", "must_change": false}), "Idempotency-Key",
		"e2e-signin-awa").expect(t, 201)
	byPassword := map[string]string{"login": "awa", "password": password}
	first := w.session(0, "/v1/sessions", byPassword)
	w.enrol(first, password)
	st, err := c.Status(t.Context(), 0)
	if err == nil {
		_, err = c.Converge(t.Context(), st.Stamp.AppliedIndex) // the other node has it in a moment
	}
	must(t, err)
	s := w.session(1, "/v1/sessions/passkey", w.prove(0, 1))
	for node := range 2 {
		if r := w.as(s.Token, node, "GET", "/v1/me", nil); r.status != 200 {
			t.Errorf("%s: %d %s", c.Name(node), r.status, r.body)
		}
	}
	if r := w.as("", 1, "POST", "/v1/sessions/passkey", w.prove(0, 0)); r.status != 401 {
		t.Errorf("an answer from another node's page: %d %s", r.status, r.body)
	}

	c.Kill9(1)
	alone := []client.Session{w.session(0, "/v1/sessions/passkey", w.prove(0, 0)), w.session(0, "/v1/sessions", byPassword)}
	for _, s := range alone {
		if r := w.as(s.Token, 0, "POST", "/v1/match", map[string]any{"names": []any{map[string]any{"full": "Awa Wxo"}}, "purpose": "border_check", "reason": "lane 3"}); r.status != 200 {
			t.Errorf("match at a node that is cut off: %d %s", r.status, r.body)
		}
	}
	must(t, c.Restart(t.Context(), 1))
	for _, s := range alone {
		for late := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) {
			here, there := w.as(s.Token, 0, "GET", "/v1/me", nil), w.as(s.Token, 1, "GET", "/v1/me", nil)
			if here.status == 200 && there.status == 200 {
				break
			}
			if here.status == 401 || time.Now().After(late) {
				t.Fatalf("the cluster did not take a session over: %d %s, %d %s", here.status, here.body, there.status, there.body)
			}
		}
	}

	boss := newCLI(t, c)
	var list client.PasskeyList
	if err := json.Unmarshal([]byte(boss.ok("user", "passkey", "list", "awa", "--json")), &list); err != nil || len(list.Items) != 1 || list.Items[0].Name != "tablette" {
		t.Fatalf("%+v %v", list, err)
	}
	boss.ok("user", "passkey", "remove", "awa", list.Items[0].Id)
	boss.fails(exitFailure, "404", "user", "passkey", "remove", "awa", list.Items[0].Id)
	for _, s := range slices.Concat(alone, []client.Session{first}) {
		if r := w.as(s.Token, 0, "GET", "/v1/me", nil); r.status != 401 {
			t.Errorf("a session outlived the lost passkey: %d", r.status)
		}
	}
	if r := w.as("", 0, "POST", "/v1/sessions/passkey", w.prove(0, 0)); r.status != 401 {
		t.Errorf("a passkey that was removed: %d %s", r.status, r.body)
	}
}
