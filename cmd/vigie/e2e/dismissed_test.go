//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/node/account"
	"vigie/node/account/authtest"
	"vigie/watchlist"
)

const holderPassword = "une longue phrase de poste"

// holder is a person with every credential that he can get at one machine.
type holder struct {
	signInWorld
	login, role string
	// group is what the identity provider says of him, or "" for an account with a password.
	group    string
	provider *authtest.Provider
	// opens tells for each credential whether it gives more than a desk has.
	opens map[string]func() bool
	// gates are the secrets of the keys that must outlast him.
	gates []string
}

// listCredentialKinds returns what the contract accepts as a credential, and the ways in which it lets somebody sign in.
func listCredentialKinds(t *testing.T) []string {
	contract, err := openapi3.NewLoader().LoadFromFile(repoRoot + "/api/openapi.yaml")
	must(t, err)
	kinds := slices.Collect(maps.Keys(contract.Components.SecuritySchemes))
	for _, item := range contract.Paths.Map() {
		for _, op := range item.Operations() {
			if op.Extensions["x-permission"] == "public" && op.Extensions["x-audit"] == "login" {
				kinds = append(kinds, op.OperationID)
			}
		}
	}
	return kinds
}

// readsNoList reports whether a role has only the rights of a gate or of monitoring.
func readsNoList(role watchlist.Role) bool {
	harmless := []account.Permission{
		account.MatchRun, account.VerdictsGive, account.ClusterRead, account.MetricsRead, account.CalibrationRead,
	}
	isOther := func(p account.Permission) bool { return !slices.Contains(harmless, p) }
	return !slices.ContainsFunc(account.Granted(watchlist.Principal{Role: role}), isOther)
}

// readRole returns the role that a header gives, or "" if it is refused.
func (h *holder) readRole(headers ...string) watchlist.Role {
	var me client.Me
	if r := call(h.T, h.c, 0, "GET", "/v1/me", nil, headers...); r.status == http.StatusOK {
		r.decode(h.T, &me)
	}
	return watchlist.Role(me.Role)
}

func (h *holder) opensList(token string) bool {
	return token != "" && !readsNoList(h.readRole("Authorization", "Bearer "+token))
}

// signIn returns a session's token, or "" if that is refused. A limit on attempts is no refusal, and fails the test.
func (h *holder) signIn(path string, body any) string {
	var s client.Session
	switch r := h.as("", 0, "POST", path, body); r.status {
	case http.StatusCreated:
		r.decode(h.T, &s)
	case http.StatusUnauthorized, http.StatusForbidden:
	default:
		h.Fatalf("%s: %d %s", path, r.status, r.body)
	}
	return s.Token
}

func (h *holder) signInByPassword() string {
	return h.signIn("/v1/sessions", client.SessionCreate{Login: h.login, Password: holderPassword})
}

func (h *holder) signInByProvider() (token string) {
	browser := *h.c.Client()
	browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	get := func(address string, cookies ...*http.Cookie) *http.Response {
		req, err := http.NewRequestWithContext(h.Context(), "GET", address, nil)
		must(h.T, err)
		for _, cookie := range cookies {
			req.AddCookie(cookie)
		}
		res, err := browser.Do(req)
		must(h.T, err)
		must(h.T, res.Body.Close())
		if res.StatusCode != http.StatusSeeOther {
			h.Fatalf("the way to the provider and back answers %d", res.StatusCode)
		}
		return res
	}
	h.provider.Be(map[string]any{"sub": h.login, "preferred_username": h.login, "roles": []string{h.group}})
	away := get(h.c.URL(0) + "/v1/sessions/provider")
	back, err := h.provider.Visit(away.Header.Get("Location"))
	must(h.T, err)
	for _, cookie := range get(back.String(), away.Cookies()...).Cookies() {
		if cookie.Name == "vigie_session" {
			token = cookie.Value
		}
	}
	return token
}

// collect gets all credentials that the holder's account can have.
func (h *holder) collect(isAtPost bool) *holder {
	h.opens = map[string]func() bool{}
	way, signIn := "createSession", h.signInByPassword
	if h.group != "" {
		way, signIn = "finishProviderSession", h.signInByProvider
	}
	token := signIn()
	h.opens[way] = func() bool { return h.opensList(signIn()) }
	h.opens["session"] = func() bool { return h.opensList(token) }
	h.opens["cookie"] = func() bool { return !readsNoList(h.readRole("Authorization", "", "Cookie", "vigie_session="+token)) }
	if h.group == "" {
		h.enrol(client.Session{Token: token}, holderPassword)
		h.opens["createPasskeySession"] = func() bool { return h.opensList(h.signIn("/v1/sessions/passkey", h.prove(0, 0))) }
	}
	if h.role != "administrator" {
		return h
	}
	makeKey := func(with string, role watchlist.Role) string {
		var key client.KeyCreated
		h.as(with, 0, "POST", "/v1/keys", client.KeyCreate{Label: h.login + " " + string(role), Role: client.Role(role)}).decode(h.T, &key)
		return key.Secret
	}
	makers := map[string]string{"key": token, "key of a key": makeKey(token, watchlist.RoleAdministrator)}
	for kind, maker := range makers {
		for _, role := range account.Roles() {
			switch {
			case role == watchlist.RoleKeeper && isAtPost:
			case readsNoList(role):
				h.gates = append(h.gates, makeKey(maker, role))
			default:
				secret := makeKey(maker, role)
				h.opens[kind+" for "+string(role)] = func() bool { return h.opensList(secret) }
			}
		}
	}
	return h
}

// expectOpen tries every credential of some people.
func expectOpen(when string, opens bool, people ...*holder) {
	for _, h := range people {
		for kind, try := range h.opens {
			if try() != opens {
				h.Errorf("%s: %s of %s opens the list: %t", when, kind, h.login, !opens)
			}
		}
	}
}

func expectGates(when string, work bool, people ...*holder) {
	for _, h := range people {
		for _, secret := range h.gates {
			if works := h.readRole("Authorization", "Bearer "+secret) != ""; works != work {
				h.Errorf("%s: a gate's key of %s works: %t", when, h.login, works)
			}
		}
	}
}

// restoreInPlace replaces a node by its backup, and returns the command line of whoever has done so.
func restoreInPlace(t *testing.T, c *clustertest.Cluster, file, key string) *cli {
	must(t, c.Stop(0))
	must(t, os.RemoveAll(filepath.Join(c.Dir(0), "data")))
	v := &cli{t: t, env: map[string]string{"HOME": t.TempDir(), "VIGIE_CONTEXT": filepath.Join(t.TempDir(), "context.json")}}
	var made struct {
		CAFile string `json:"ca_file"`
	}
	restore := []string{"restore", file, "--identity", key, "--config", filepath.Join(c.Dir(0), "vigie.yaml"), "--reason", "fire", "--json"}
	must(t, json.Unmarshal([]byte(v.ok(restore...)), &made))
	must(t, c.Trust(readFile(t, made.CAFile)))
	must(t, c.Restart(t.Context(), 0))
	return v
}

// TestE2EDismissedStayOut tries every kind of credential after a dismissal, a demotion, an old staff sheet and a restore.
func TestE2EDismissedStayOut(t *testing.T) {
	t.Parallel()
	for _, place := range []string{"voter", "post"} {
		t.Run(place, func(t *testing.T) {
			t.Parallel()
			keepOut(t, place == "post")
		})
	}
}

// workplace is a voter or an edge post with an identity provider and passkeys.
type workplace struct {
	*outpost
	c        *clustertest.Cluster
	v        *cli
	provider *authtest.Provider
}

func newWorkplace(t *testing.T, isPost bool) *workplace {
	provider, err := authtest.NewProvider()
	must(t, err)
	t.Cleanup(provider.Close)
	w := &workplace{outpost: newOutpost(t), provider: provider}
	w.c, w.v = w.home, w.homeV
	if isPost {
		w.join()
		w.c, w.v = w.post, w.postV
	}
	settings := []string{
		"sign_in.domain=localhost", "sign_in.provider.issuer=" + provider.URL, "sign_in.provider.name=Police",
		"sign_in.provider.client_id=" + authtest.ClientID, "sign_in.provider.roles={chiefs: administrator, desks: officer}",
	}
	if isPost {
		restartStating(t, w.c, 0, settings...)
	} else {
		w.v.set(settings...)
	}
	return w
}

// employ makes an account. One for a supervisor is the home's, even at a post.
func (w *workplace) employ(login, role, group string) *holder {
	h := &holder{signInWorld: signInWorld{T: w.t, c: w.c}, login: login, role: role, group: group, provider: w.provider}
	account, maker := map[string]any{"login": login, "password": holderPassword, "role": role, "must_change": false}, w.c
	if role == "supervisor" {
		account["post"], maker = "kidira", w.home
	}
	if group == "" {
		call(w.t, maker, 0, "POST", "/v1/users", mustJSON(w.t, account))
		awaitAccount(w.v, login, func(client.User) bool { return true })
	}
	return h.collect(w.post != nil)
}

func keepOut(t *testing.T, isPost bool) {
	w := newWorkplace(t, isPost)
	dismissed := []*holder{
		w.employ("dismissed", "administrator", ""), w.employ("dismissed.chief", "supervisor", ""),
		w.employ("dismissed.guest", "administrator", "chiefs"),
	}
	demoted := []*holder{
		w.employ("demoted", "administrator", ""), w.employ("demoted.chief", "supervisor", ""),
		w.employ("demoted.guest", "administrator", "chiefs"),
	}
	all := slices.Concat(dismissed, demoted)
	for _, kind := range listCredentialKinds(t) {
		if !slices.ContainsFunc(all, func(h *holder) bool { return h.opens[kind] != nil }) {
			t.Errorf("nobody holds a credential of the kind %s", kind)
		}
	}
	expectOpen("at first", true, all...)
	file, key := backUpNode(w.v, w.c)

	if isPost {
		w.untilSays(w.homeV, "dismissed.guest", "cluster", "post", "list", "--json")
		w.homeV.ok("cluster", "post", "account", "kidira", "dismissed", "--disabled")
	} else {
		w.v.ok("user", "disable", "dismissed")
	}
	w.v.ok("user", "disable", "dismissed.guest")
	w.homeV.ok("user", "disable", "dismissed.chief")
	w.v.ok("user", "edit", "demoted", "--role", "officer")
	w.homeV.ok("user", "edit", "demoted.chief", "--role", "officer")
	demoted[2].group = "desks"
	demoted[2].signInByProvider()
	awaitAccount(w.v, "dismissed", func(u client.User) bool { return u.Disabled })
	awaitAccount(w.v, "demoted.chief", func(u client.User) bool { return u.Role == client.RoleOfficer })
	restartReconfigured(t, w.c) // That renews the limits on attempts, which these trials would exhaust.
	expectOpen("after the dismissal and the demotion", false, all...)
	expectGates("after the dismissal and the demotion", true, all...)

	for _, h := range all {
		table := fmt.Appendf(nil, "Login,Role,Status\n%s,%s,active\n", h.login, h.role)
		sheet, keeper := writeFile(t, filepath.Join(t.TempDir(), "staff.csv"), table), w.v
		if h.role == "supervisor" {
			keeper = w.homeV
		}
		keeper.has(keeper.ok("user", "import", sheet, "--yes"), "LEFT OUT", h.login)
	}
	restartReconfigured(t, w.c)
	expectOpen("after an old staff sheet", false, all...)

	restorer := restoreInPlace(t, w.c, file, key)
	if isPost { // Its staff follow the home.
		awaitAccount(restorer, "dismissed.chief", func(u client.User) bool { return u.Disabled })
		awaitAccount(restorer, "demoted.chief", func(u client.User) bool { return u.Role == client.RoleOfficer })
	}
	expectOpen("after a restore", false, all...)
	expectGates("after a restore", false, all...)

	confirm := []string{"cluster", "confirm", "--access", "--reason", "compared with the staff list"}
	shown := restorer.ok(append(confirm, "--dry-run")...)
	restorer.has(shown, "account demoted (administrator", "dismissed.guest", "demoted auditor")
	for _, h := range all {
		if strings.Contains(shown, "account "+h.login+" ") {
			confirm = append(confirm, "--except", h.login)
		}
	}
	restorer.fails(exitUsage, "no account or key", append(confirm, "--except", "mistyped")...)
	restorer.ok(confirm...)
	restartReconfigured(t, w.c)
	expectOpen("after the confirmation", false, all...)
	expectGates("after the confirmation", true, all...)
	w.v.ok("status", "--ca", filepath.Join(w.c.Dir(0), "ca.pem"))
}

// TestE2EInvitationsEndWithTheirMaker: neither a join token nor the invitation of a post brings a dismissed administrator the list.
func TestE2EInvitationsEndWithTheirMaker(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	leaver := newAdministrator(t, o.home, "leaver", 0)
	var token struct{ Token string }
	must(t, json.Unmarshal([]byte(leaver.ok("token", "create", "--json")), &token))
	var his, others client.EdgePostInvitation
	must(t, json.Unmarshal([]byte(leaver.ok("cluster", "post", "add", "rosso", "--address", o.served, "--json")), &his))
	must(t, json.Unmarshal([]byte(o.homeV.ok("cluster", "post", "add", "diama", "--address", o.served, "--json")), &others))
	o.homeV.has(o.homeV.ok("user", "disable", "leaver", "--dry-run"), "Invitations of posts that will end: 1")
	o.homeV.ok("user", "disable", "leaver")

	join := func(flag, secret string) int {
		dir := t.TempDir()
		code, _, _ := (&cli{t: t, env: map[string]string{"HOME": dir}}).run(t.Context(), "", "join", flag, secret, "--name", "newcomer",
			"--config", dir+"/vigie.yaml", "--data-dir", dir+"/data", "--api", freeAddr(t), "--cluster", freeAddr(t),
			"--set", "faces.engine=off")
		return code
	}
	if a, b, c := join("--token", token.Token), join("--feed", his.Invitation), join("--feed", others.Invitation); a != exitFailure ||
		b != exitFailure || c != exitOK {
		t.Errorf("his token exits %d, his invitation %d, and another's %d", a, b, c)
	}
}

// TestE2ERestorerAlwaysGetsIn: without the key that the restore has written, the node's machine is the way in.
func TestE2ERestorerAlwaysGetsIn(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	old := newCLI(t, c)
	forOfficer, forOther := issuePassword(old, "user", "add", "first.line"), issuePassword(old, "user", "add", "other")
	file, key := backUpNode(old, c)
	restorer, ca := restoreInPlace(t, c, file, key), filepath.Join(c.Dir(0), "ca.pem")
	old.fails(exitFailure, "cluster confirm --access", "status", "--ca", ca)
	restorer.has(restorer.ok("status"), "WAIT, and open nothing", "first.line")
	signIn := func(login, password string) (*cli, string) {
		v := &cli{t: t, env: map[string]string{"HOME": t.TempDir()}}
		_, out, errs := v.run(t.Context(), password+"\n"+holderPassword+"\n", "login", login, "--server", c.URL(0), "--ca", ca)
		return v, out + errs
	}
	_, said := signIn("first.line", forOfficer)
	old.has(said, "access_unconfirmed")
	restorer.ok("user", "enable", "first.line")
	_, said = signIn("first.line", forOfficer)
	old.has(said, "Signed in")

	reset := issuePassword(old, "user", "reset-password", "admin", "--config", filepath.Join(c.Dir(0), "vigie.yaml"), "--reason", "no key")
	admin, _ := signIn("admin", reset)
	admin.ok("cluster", "confirm", "--access", "--reason", "compared with the staff list")
	_, said = signIn("other", forOther)
	old.has(said, "Signed in")
	said = old.ok("status", "--ca", ca)
	old.has(said, "every lead says to call the centre")
	old.lacks(said, "WAIT, and open nothing")
}

// TestE2EPostsGoOnWhileAccessWaits: a post's staff finish a case while their accounts wait at the restored home, which takes it.
func TestE2EPostsGoOnWhileAccessWaits(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.enrols(referredName, watchlist.ActionArrest)
	o.join()
	forOfficer, forChief := o.addStaff("first.line", "officer"), o.addStaff("post.chief", "supervisor")
	o.until("the list", func() bool { return o.finds(referredName) })
	restartReconfigured(t, o.home, "127.0.0.1:0", o.served)
	file, key := backUpNode(o.homeV, o.home)
	restorer := restoreInPlace(t, o.home, file, key)
	o.untilSays(o.postV, "NO NEW ENTRIES", "status")

	d := newDesk(t, o.post, mustSignIn(t, o.post, "first.line", forOfficer), mustSignIn(t, o.post, "post.chief", forChief))
	hit := d.makeHit(o.matchPapers(d.officer, referredName))
	o.until("the hit at home", func() bool {
		_, out, _ := restorer.run(t.Context(), "", "hit", "show", hit, "--json")
		return strings.Contains(out, `"confirmed"`)
	})
	awaitAccount(restorer, "post.chief", func(u client.User) bool { return u.Unconfirmed })
}

// TestE2ELongOutageOpensNoList: a post that is cut off for longer than sign_in.offline finishes a case, and shows nobody the list.
func TestE2ELongOutageOpensNoList(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.enrols(referredName, watchlist.ActionArrest)
	o.enrols("Quirinella Wxowatchful", watchlist.ActionArrest)
	o.join()
	forOfficer, forChief := o.addStaff("first.line", "officer"), o.addStaff("post.chief", "supervisor")
	o.until("the list", func() bool { return o.finds(referredName) && o.finds("Quirinella Wxowatchful") })
	restoreLink := o.dropLink()
	o.postV.has(o.postV.ok("entry", "list"), "Quirinella")

	restartStating(t, o.post, 0, "sign_in.offline=1ms")
	d := newDesk(t, o.post, mustSignIn(t, o.post, "first.line", forOfficer), mustSignIn(t, o.post, "post.chief", forChief))
	hit := d.makeHit(o.matchPapers(d.officer, referredName))
	d.second.ok("hit", "list")
	d.second.ok("hit", "show", hit)
	d.second.ok("entry", "get", o.entries[referredName])
	for _, v := range []*cli{d.second, o.postV} {
		v.fails(exitFailure, "offline_too_long", "entry", "list")
		v.fails(exitFailure, "offline_too_long", "entry", "get", o.entries["Quirinella Wxowatchful"])
		v.fails(exitFailure, "offline_too_long", "document", "list")
		v.ok("status")
	}
	o.postV.fails(exitFailure, "offline_too_long", "export", "--format", "csv", "--to", t.TempDir()+"/list.csv", "--reason", "a copy")

	restoreLink()
	o.until("the list opens again", func() bool {
		_, out, _ := d.second.run(t.Context(), "", "entry", "list")
		return strings.Contains(out, "Quirinella")
	})
}

// TestE2ETheNodeLocksAndAsksForProof moves a node's clock six minutes on.
func TestE2ETheNodeLocksAndAsksForProof(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, plainEntry()))
	keeper, w := newAccount(t, c, "awa", "keeper", 0), signInWorld{T: t, c: c}
	const password = "another long sentence"
	var screen client.Session
	call(t, c, 0, "POST", "/v1/sessions", mustJSON(t, client.SessionCreate{Login: "awa", Password: password}),
		"X-Vigie-Background", "1").decode(t, &screen)
	expectCode := func(want, method, path string, body any) {
		t.Helper()
		if r := w.as(screen.Token, 0, method, path, body); r.code() != want || (want == "") != (r.status < 300) {
			t.Errorf("%s %s: %d %s, want %q", method, path, r.status, r.body, want)
		}
	}
	expectCode("", "GET", "/v1/entries", nil)
	expectCode("", "DELETE", "/v1/me/presence", nil)
	expectCode("screen_locked", "GET", "/v1/entries", nil)
	expectCode("", "POST", "/v1/me/presence", client.PresenceInput{Password: password})
	expectCode("", "GET", "/v1/entries", nil)

	restartShifted(t, c, 0, 7*time.Minute)
	expectCode("", "GET", "/v1/me", nil)
	expectCode("screen_locked", "GET", "/v1/entries", nil)
	export := []string{"export", "--format", "csv", "--to", filepath.Join(t.TempDir(), "list.csv"), "--reason", "yearly review"}
	keeper.expectAskedForPassword(false, "entry", "list")
	keeper.expectAskedForPassword(true, export...)
	if code, _, _ := keeper.run(t.Context(), "a wrong sentence\n", export...); code != exitFailure {
		t.Errorf("an export with a wrong password exits %d", code)
	}
	if code, _, errs := keeper.run(t.Context(), password+"\n", export...); code != exitOK {
		t.Errorf("an export with the password exits %d: %s", code, errs)
	}
	newCLI(t, c).ok("export", "--format", "csv", "--to", filepath.Join(t.TempDir(), "list.csv"), "--reason", "a program's copy")
}

// TestE2EAnOpenSessionGivesNoAccess: whoever finds an administrator's session can't get around the proof that an export needs.
func TestE2EAnOpenSessionGivesNoAccess(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	newAccount(t, c, "awa", "administrator", 0)
	admin, w := newAccount(t, c, "omar", "administrator", 0), signInWorld{T: t, c: c}
	const password = "another long sentence"
	found := w.session(0, "/v1/sessions", client.SessionCreate{Login: "awa", Password: password})
	restartShifted(t, c, 0, 7*time.Minute)
	for _, request := range []string{
		"POST /v1/keys", "POST /v1/users", "PATCH /v1/users/" + found.User.Id, "POST /v1/staff-imports", "POST /v1/cluster/tokens",
		"POST /v1/edge-posts", "PUT /v1/edge-posts/kidira/accounts/a", "POST /v1/partners", "PUT /v1/sharing-policy",
		"POST /v1/cluster/confirmations", "POST /v1/adjudications/a/dossier", "PATCH /v1/settings",
	} {
		method, path, _ := strings.Cut(request, " ")
		expectEqual(t, request, w.as(found.Token, 0, method, path, struct{}{}).code(), "proof_required")
	}
	create := []string{"key", "create", "a program", "--role", "administrator"}
	admin.expectAskedForPassword(true, create...)
	if code, _, errs := admin.run(t.Context(), password+"\n", create...); code != exitOK {
		t.Errorf("a key with the password exits %d: %s", code, errs)
	}
	admin.expectAskedForPassword(false, "user", "add", "binta", "--role", "administrator")
	newCLI(t, c).expectAskedForPassword(false, create...)
}

// expectAskedForPassword runs a command without a password. It must fail for the lack of one if isAsked, and succeed otherwise.
func (c *cli) expectAskedForPassword(isAsked bool, args ...string) {
	c.t.Helper()
	code, _, errs := c.run(c.t.Context(), "", args...)
	if strings.Contains(errs, asksForPassword) != isAsked || (code == exitOK) == isAsked {
		c.t.Errorf("vigie %s: exit %d\n%s", strings.Join(args, " "), code, errs)
	}
}
