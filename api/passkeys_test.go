package api

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/node/account/authtest"
	"vigie/node/config"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	testDomain = "vigie.example"
	testOrigin = "https://rosso.vigie.example:8443"
)

func withPasskeys(o *setup) {
	o.SignIn.Domain = testDomain
}

// device is an authenticator in the hands of somebody who is signed in.
type device struct {
	*rig
	*authtest.Authenticator
	origin string
}

// enrol adds a passkey to the account of a session.
func (r *rig) enrolDevice(token string, id watchlist.UserID) device {
	r.Helper()
	a, err := authtest.NewAuthenticator([]byte(id))
	if err != nil {
		r.Fatal(err)
	}
	d := device{r, a, testOrigin}
	d.want(201, d.create(token, goodPassword))
	return d
}

func (d device) create(token, password string) ask {
	d.Helper()
	o := decode[client.PasskeyOffer](d, d.want(200, ask{method: "POST", path: "/v1/me/passkeys/challenge", token: token, body: map[string]string{"password": password}}))
	clientData, attestation, err := d.Create(o.Challenge, o.Domain, d.origin)
	if err != nil {
		d.Fatal(err)
	}
	return ask{method: "POST", path: "/v1/me/passkeys", token: token, body: client.PasskeyCreate{
		Ticket: o.Ticket, Id: authtest.Text(d.ID), Name: "tablette", ClientData: authtest.Text(clientData), Attestation: authtest.Text(attestation),
	}}
}

// prove answers a new challenge.
func (d device) prove() client.PasskeyProof {
	d.Helper()
	c := decode[client.PasskeyChallenge](d, d.want(200, ask{method: "POST", path: "/v1/passkeys/challenge"}))
	clientData, data, signature, err := d.Sign(c.Challenge, c.Domain, d.origin)
	if err != nil {
		d.Fatal(err)
	}
	return client.PasskeyProof{
		Ticket: c.Ticket, Id: authtest.Text(d.ID), User: authtest.Text(d.User),
		ClientData: authtest.Text(clientData), AuthenticatorData: authtest.Text(data), Signature: authtest.Text(signature),
	}
}

func byPasskey(p client.PasskeyProof) ask {
	return ask{method: "POST", path: "/v1/sessions/passkey", body: p}
}

// TestPasskeySignIn: a passkey opens its own account, at any node, once per answer.
func TestPasskeySignIn(t *testing.T) {
	t.Parallel()
	r := newRig(t, withPasskeys)
	id := r.person("awa", officer)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	r.problem("invalid_credentials", ask{method: "POST", path: "/v1/me/passkeys/challenge", token: s.Token, body: map[string]string{"password": "wrong password 1"}})
	d := r.enrolDevice(s.Token, id)
	if e := r.lastEvent(); e.Kind != watchlist.AuditPolicy || e.Subject != string(id) || len(e.Changes) != 1 || !strings.HasPrefix(e.Changes[0], "passkey+") {
		t.Errorf("event %+v", e)
	}

	proof := d.prove()
	// The answer goes to another node of the cluster than the challenge came from.
	r.restart()
	got := decode[client.Session](t, r.want(201, byPasskey(proof)))
	if e := r.lastEvent(); e.Kind != watchlist.AuditLogin || e.Principal != string(id) || !slices.Equal(e.Changes, []string{"way=passkey"}) {
		t.Errorf("event %+v", e)
	}
	if got.User.Login != "awa" {
		t.Errorf("session %+v", got)
	}
	r.want(200, ask{method: "POST", path: "/v1/match", token: got.Token, body: probeInput()})
	r.problem("invalid_credentials", byPasskey(proof)) // heard on the way

	old := d.prove()
	r.advance(5 * time.Minute)
	r.problem("invalid_credentials", byPasskey(old))
	bad := d
	bad.origin = "https://vigie.example.evil"
	r.problem("invalid_credentials", byPasskey(bad.prove()))
	d.Unverified = true
	r.problem("invalid_credentials", byPasskey(d.prove()))
	d.Unverified = false
	broken := d.prove()
	broken.Signature = authtest.Text([]byte("x"))
	r.problem("invalid_credentials", byPasskey(broken))
	stranger := r.person("binta", officer)
	taken := d.prove()
	taken.User = authtest.Text([]byte(stranger))
	r.problem("invalid_credentials", byPasskey(taken))
	r.want(201, byPasskey(d.prove()))
	d.Counter = 1 // a copy of the authenticator, made earlier
	r.problem("invalid_credentials", byPasskey(d.prove()))
	if e := r.lastEvent(); !slices.Contains(e.Changes, "refused=exists") {
		t.Errorf("event %+v", e)
	}
	r.edit(id, func(u *watchlist.User) { u.Disabled = true })
	d.Counter = 90
	r.problem("invalid_credentials", byPasskey(d.prove()))
}

// TestPasskeysAreManaged: people see and remove their own, administrators lost ones, which
// ends what these have opened.
func TestPasskeysAreManaged(t *testing.T) {
	t.Parallel()
	r := newRig(t, withPasskeys)
	id := r.person("awa", officer)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	a, b := r.enrolDevice(s.Token, id), r.enrolDevice(s.Token, id)
	mine := ask{method: "GET", path: "/v1/me/passkeys", token: s.Token}
	list := decode[client.PasskeyList](t, r.want(200, mine))
	if len(list.Items) != 2 || list.Items[0].Name != "tablette" {
		t.Fatalf("%+v", list)
	}
	r.want(204, ask{method: "DELETE", path: "/v1/me/passkeys/" + list.Items[0].Id, token: s.Token})
	r.problem("not_found", ask{method: "DELETE", path: "/v1/me/passkeys/" + list.Items[0].Id, token: s.Token})
	r.problem("invalid_credentials", byPasskey(a.prove()))
	lost := decode[client.Session](t, r.want(201, byPasskey(b.prove())))

	path := "/v1/users/" + string(id) + "/passkeys"
	if got := decode[client.PasskeyList](t, r.want(200, ask{method: "GET", path: path, role: admin})); len(got.Items) != 1 {
		t.Errorf("%+v", got)
	}
	r.want(204, ask{method: "DELETE", path: path + "/" + list.Items[1].Id, role: admin})
	r.problem("unauthenticated", ask{method: "GET", path: "/v1/me", token: lost.Token})
	r.problem("invalid_credentials", byPasskey(b.prove()))
	r.problem("people_only", ask{method: "GET", path: "/v1/me/passkeys", role: admin})

	off := newRig(t)
	off.problem("passkeys_off", ask{method: "POST", path: "/v1/passkeys/challenge"})
	if ways := decode[client.SignInWays](t, off.want(200, ask{method: "GET", path: "/v1/sign-in"})); ways.Passkeys {
		t.Error("offered without a domain")
	}
}

// TestBothFactors: where a role needs both, neither a password nor a passkey is enough, and
// who has no passkey yet can do nothing but add one.
func TestBothFactors(t *testing.T) {
	t.Parallel()
	r := newRig(t, withPasskeys, func(o *setup) { o.SignIn.Both = []string{"administrator"} })
	id := r.person("awa", admin)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	r.problem("passkey_due", ask{method: "GET", path: "/v1/users", token: s.Token})
	if me := decode[client.Me](t, r.want(200, ask{method: "GET", path: "/v1/me", token: s.Token})); !me.MustEnrol {
		t.Error("me doesn't tell")
	}
	d := r.enrolDevice(s.Token, id)
	r.want(200, ask{method: "GET", path: "/v1/users", token: s.Token})
	r.problem("passkey_required", login("awa", goodPassword))
	r.problem("password_required", byPasskey(d.prove()))
	both := func(password string, p client.PasskeyProof) ask {
		return ask{method: "POST", path: "/v1/sessions", body: client.SessionCreate{Login: "awa", Password: password, Passkey: p}}
	}
	r.problem("invalid_credentials", both("wrong password 1", d.prove()))
	other, err := authtest.NewAuthenticator([]byte(id))
	if err != nil {
		t.Fatal(err)
	}
	r.problem("invalid_credentials", both(goodPassword, device{r, other, testOrigin}.prove()))
	r.want(201, both(goodPassword, d.prove()))
	if e := r.lastEvent(); !slices.Equal(e.Changes, []string{"way=password", "way=passkey"}) {
		t.Errorf("event %+v", e)
	}
	r.person("binta", officer) // whose role needs one
	r.want(201, login("binta", goodPassword))
}

// TestPresenceByPasskey: a locked screen opens by a passkey of its own account.
func TestPresenceByPasskey(t *testing.T) {
	t.Parallel()
	r := newRig(t, withPasskeys)
	awa, binta := r.person("awa", officer), r.person("binta", officer)
	s := decode[client.Session](t, r.want(201, login("awa", goodPassword)))
	d := r.enrolDevice(s.Token, awa)
	foreign := r.enrolDevice(decode[client.Session](t, r.want(201, login("binta", goodPassword))).Token, binta)
	unlock := func(p client.PasskeyProof) ask {
		return ask{method: "POST", path: "/v1/me/presence", token: s.Token, body: client.PresenceInput{Passkey: p}}
	}
	proof := d.prove()
	r.want(204, unlock(proof))
	r.problem("invalid_credentials", unlock(proof))
	r.problem("invalid_credentials", unlock(foreign.prove()))
	r.problem("invalid_request", ask{method: "POST", path: "/v1/me/presence", token: s.Token, body: "{}"})
}

// TestCutOffSignIn: at a post that is cut off people sign in by what the node knows, for as
// long as is configured. The cluster takes the session over when the link is back, unless
// what it rests on does not hold any more.
func TestCutOffSignIn(t *testing.T) {
	t.Parallel()
	r := newRig(t, withPasskeys, func(o *setup) { o.SignIn.Offline = config.Duration(72 * time.Hour) })
	id, gone := r.person("awa", officer), r.person("binta", officer)
	d := r.enrolDevice(decode[client.Session](t, r.want(201, login("awa", goodPassword))).Token, id)
	r.propose(command.SessionDrop{User: id})
	r.tap.cut(true)
	r.problem("invalid_credentials", login("awa", "wrong password 1"))
	proof := d.prove()
	tokens := []string{}
	for _, a := range []ask{login("awa", goodPassword), byPasskey(proof), login("binta", goodPassword)} {
		s := decode[client.Session](t, r.want(201, a))
		if e := r.lastEvent(); !slices.Contains(e.Changes, "offline") {
			t.Errorf("event %+v", e)
		}
		r.want(200, ask{method: "POST", path: "/v1/match", token: s.Token, body: probeInput()})
		tokens = append(tokens, s.Token)
	}
	r.problem("invalid_credentials", byPasskey(proof))
	if len(r.listSessions()) != 0 {
		t.Error("a session was written without a leader")
	}

	r.tap.cut(false)
	r.edit(gone, func(u *watchlist.User) { u.PasswordHash = r.hashed("another long secret") })
	me := func(token string) ask { return ask{method: "GET", path: "/v1/me", token: token} }
	r.want(200, me(tokens[0]))
	r.want(200, me(tokens[1]))
	r.problem("unauthenticated", me(tokens[2]))
	if len(r.listSessions()) != 2 {
		t.Errorf("%d sessions were taken over", len(r.listSessions()))
	}
	r.want(204, ask{method: "DELETE", path: "/v1/sessions/current", token: tokens[0]})
	r.problem("unauthenticated", me(tokens[0]))

	strict := newRig(t)
	strict.person("awa", officer)
	strict.tap.leaderErr = watchlist.ErrNoLeader
	strict.problem("no_leader", login("awa", goodPassword))
}

// TestRemovingAPasskeyTwice: what a lost passkey has opened ends also when the first request
// came no further than the passkey itself.
func TestRemovingAPasskeyTwice(t *testing.T) {
	t.Parallel()
	r := newRig(t, withPasskeys)
	id := r.person("awa", officer)
	d := r.enrolDevice(decode[client.Session](t, r.want(201, login("awa", goodPassword))).Token, id)
	lost := decode[client.Session](t, r.want(201, byPasskey(d.prove())))
	r.propose(command.PasskeyDrop{User: id, ID: d.ID})
	r.want(200, ask{method: "GET", path: "/v1/me", token: lost.Token})
	r.problem("not_found",
		ask{method: "DELETE", path: "/v1/users/" + string(id) + "/passkeys/" + fmt.Sprintf("%.8x", sha256.Sum256(d.ID)), role: admin})
	r.problem("unauthenticated", ask{method: "GET", path: "/v1/me", token: lost.Token})
}
