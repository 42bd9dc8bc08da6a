//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
)

const chosenPassword = "a sentence chosen after the reset"

type passwordReset struct {
	Password string `json:"one_time_password"`
	Incident string
	Kept     int `json:"passkeys_kept"`
	Removed  int `json:"passkeys_removed"`
}

func resetArgs(c *clustertest.Cluster, node int, login string, more ...string) []string {
	config := filepath.Join(c.Dir(node), "vigie.yaml")
	return append([]string{"user", "reset-password", login, "--config", config, "--reason", "forgotten on leave", "--json"}, more...)
}

// resetAdmin resets the first administrator's password without any credential.
func resetAdmin(t *testing.T, c *clustertest.Cluster, node int, more ...string) (r passwordReset) {
	t.Helper()
	must(t, json.Unmarshal([]byte((&cli{t: t}).ok(resetArgs(c, node, c.Admin.Login, more...)...)), &r))
	return r
}

// signInAfterReset changes the one-time password, and returns the administrator's terminal.
func signInAfterReset(t *testing.T, c *clustertest.Cluster, node int, r passwordReset) *cli {
	t.Helper()
	v := &cli{t: t, env: map[string]string{"HOME": t.TempDir()}}
	code, out, errs := v.run(t.Context(), r.Password+"\n"+chosenPassword+"\n",
		"login", c.Admin.Login, "--server", c.URL(node), "--ca", c.Admin.CAFile)
	if code != exitOK {
		t.Fatalf("login: exit %d %s %s", code, out, errs)
	}
	return v
}

func TestE2EResetPasswordAlone(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.join()
	for _, c := range []*clustertest.Cluster{o.home, o.post} { // The post's turn comes when its home is off.
		newCLI(t, c).ok("cluster", "rotate", "node", "--reason", "the key changes while the node runs")
		r := resetAdmin(t, c, 0)
		v := signInAfterReset(t, c, 0, r)
		v.has(v.ok("status"), "Incident "+r.Incident, "was reset")
		v.has(v.ok("audit", "list", "--newest", "--json"), "resetPassword", "forgotten on leave")
		for _, act := range []string{"harmless", "closed"} {
			v.ok("incident", "add", r.Incident, act, "it was me")
		}
		v.fails(exitFailure, "administrators are: "+c.Admin.Login, resetArgs(c, 0, "nobody")...)
		v.fails(exitUsage, "--reason", resetArgs(c, 0, c.Admin.Login, "--reason", " ")...)
		if again := resetAdmin(t, c, 0); again.Incident == r.Incident {
			t.Error("a second reset hides in the closed incident")
		}
		v.fails(exitFailure, "401", "user", "list")
		must(t, c.Stop(0))
		v.fails(exitFailure, "Start the node", resetArgs(c, 0, c.Admin.Login)...)
	}
}

func TestE2EResetPasswordAmongOthers(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3, Set: map[string]string{"sign_in.domain": "localhost"}})
	leader, err := c.Leader(t.Context())
	must(t, err)
	follower := (leader + 1) % 3
	other := newAccount(t, c, "awa", "administrator", leader)
	r := resetAdmin(t, c, follower)
	v := signInAfterReset(t, c, follower, r)
	other.until([]string{"Incident " + r.Incident}, "status")
	v.fails(exitFailure, "same_person", "incident", "add", r.Incident, "harmless", "it was me")
	other.ok("incident", "add", r.Incident, "harmless", "she has confirmed it")

	w := signInWorld{T: t, c: c}
	w.enrol(w.session(0, "/v1/sessions", map[string]string{"login": c.Admin.Login, "password": chosenPassword}), chosenPassword)
	if kept, lost := resetAdmin(t, c, follower), resetAdmin(t, c, follower, "--remove-passkeys"); kept.Kept != 1 || lost.Removed != 1 {
		t.Errorf("%d passkeys kept, then %d removed", kept.Kept, lost.Removed)
	}
	if got := w.as("", follower, "POST", "/v1/sessions/passkey", w.prove(follower, follower)); got.status != 401 {
		t.Errorf("the lost passkey: %d", got.status)
	}
}

// TestE2EDoctorFindsTheFirstKey: once a person can sign in, doctor names the command that removes the key of 'vigie init'.
func TestE2EDoctorFindsTheFirstKey(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	v := newCLI(t, c)
	doctor := func() string {
		_, out, _ := v.run(t.Context(), "", "doctor", "--config", filepath.Join(c.Dir(0), "vigie.yaml"))
		return out
	}
	if out := doctor(); strings.Contains(out, "key forget") || strings.Contains(out, "calibration adopt") {
		t.Errorf("advice that a new cluster can't follow:\n%s", out)
	}
	v.fails(exitFailure, "this node re-encodes nothing", "faces", "reencode", "--server", c.URL(0))
	newAccount(t, c, "awa", "administrator", 0)
	v.has(doctor(), "vigie key forget --revoke --context "+c.Admin.ContextFile)

	before := readFile(t, c.Admin.ContextFile)
	v.ok("key", "forget")
	v.ok("user", "list", "--key", c.Admin.Key)
	v.has(doctor(), "holds no API key", "nobody is signed in")

	writeFile(t, c.Admin.ContextFile, before)
	v.ok("key", "forget", "--revoke")
	v.fails(exitFailure, "401", "user", "list", "--key", c.Admin.Key)
	writeFile(t, c.Admin.ContextFile, before)
	v.has(doctor(), "holds no working key")
}
