//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// restartReconfigured restarts the first node after replacing pairs of texts in its configuration.
func restartReconfigured(t *testing.T, c *clustertest.Cluster, pairs ...string) {
	t.Helper()
	path := filepath.Join(c.Dir(0), "vigie.yaml")
	must(t, c.Stop(0))
	writeFile(t, path, []byte(strings.NewReplacer(pairs...).Replace(string(readFile(t, path)))))
	must(t, c.Restart(t.Context(), 0))
}

// TestE2ETwoFactorsEverywhere sets the rule at one node, and never restarts a member.
func TestE2ETwoFactorsEverywhere(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.join()
	_, err := o.home.Admit(t.Context(), "nonvoter")
	must(t, err)
	must(t, o.home.Restart(t.Context(), 1))
	atNode, atPost := newAccount(t, o.home, "awa", "auditor", 1), newAccount(t, o.post, "binta", "auditor", 0)
	o.homeV.set("sign_in.domain=localhost", "sign_in.both=auditor")
	o.homeV.awaitSetting("sign_in.both", "auditor", "--server", o.home.URL(1))
	atNode.fails(exitFailure, "passkey_due", "status")
	o.postV.until([]string{"a password alone opens this post"}, "status")
	atPost.ok("status")
	restartStating(t, o.post, 0, "sign_in.domain=localhost")
	atPost.fails(exitFailure, "passkey_due", "status")

	o.homeV.set("sign_in.both=")
	for _, person := range []*cli{atNode, atPost} {
		o.until("the rule is lifted", func() bool {
			code, _, _ := person.run(t.Context(), "", "status")
			return code == exitOK
		})
	}
}

func TestE2EAGateRefersAtAnEdgePost(t *testing.T) {
	t.Parallel()
	const name = "Zerbinetta Wxohalt"
	o := newOutpost(t)
	o.enrols(name, watchlist.ActionArrest)
	o.join()
	o.until("the list arrives", func() bool { return o.finds(name) })
	var lead client.Lead
	must(t, json.Unmarshal([]byte(o.matchPapers(o.postV, name)), &lead))
	verdict := map[string]string{"receipt": lead.Receipt, "entry_id": o.entries[name], "verdict": "possible"}
	var taken client.VerdictTaken
	call(t, o.post, 0, "POST", "/v1/adjudications", mustJSON(t, verdict)).decode(t, &taken)
	if taken.AttachToken == "" {
		t.Fatalf("no referral: %+v", taken)
	}
	o.homeV.until([]string{taken.Id, `"officer"`}, "hit", "list", "--json")
}

func TestE2EKeysAndTheirMakers(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	v, leaver := newCLI(t, c), newAdministrator(t, c, "leaver", 0)
	newAdministrator(t, c, "stayer", 0).ok("key", "create", "unrelated")
	var first client.KeyCreated
	must(t, json.Unmarshal([]byte(leaver.ok("key", "create", "script", "--role", "administrator", "--days", "2", "--json")), &first))
	v.has(v.ok("key", "create", "endless", "--days", "0", "--key", first.Secret), "after the end of the key that made it")
	v.has(v.ok("user", "list"), "LAST SIGN-IN")
	v.has(v.ok("user", "list", "--json"), "last_sign_in_at")

	var second client.KeyCreated
	must(t, json.Unmarshal([]byte(leaver.ok("key", "create", "spare", "--role", "administrator", "--json")), &second))
	v.ok("key", "create", "register", "--role", "keeper", "--key", second.Secret)
	v.has(v.ok("key", "revoke", second.Key.Id, "--key", second.Secret), "STILL WORK", "register")

	for _, change := range [][]string{{"disable"}, {"edit", "--role", "auditor"}, {"edit", "--service", "Douanes"}} {
		preview := v.ok(append(append([]string{"user"}, change...), "leaver", "--dry-run")...)
		v.has(preview, "The program script will stop", "The program register will stop", "cannot be undone")
		v.lacks(preview, "endless", "unrelated", "spare")
	}
	v.ok("status", "--key", first.Secret)
	said := v.ok("user", "disable", "leaver")
	v.has(said, "STILL WORK", "endless")
	v.lacks(said, "unrelated", first.Key.Id)
	v.has(v.ok("key", "list"), "leaver", "MAKER GONE: key ")
	v.has(v.ok("status"), "their maker is gone: 1")
	v.has(v.ok("user", "renew", "leaver"), "STAYS CLOSED")
	v.ok("user", "enable", "leaver")
	v.fails(exitFailure, "401", "status", "--key", first.Secret)

	if code, _, errs := v.run(t.Context(), "another long sentence\nmotdepasse123\n", "login", "stayer", "--new-password"); code == exitOK {
		t.Error("a common password is taken")
	} else {
		v.has(errs, "among the first that an attacker tries")
	}
	v.run(t.Context(), "another long sentence\n", "login", "stayer")
	v.has(v.ok("logout"), "Commands now use the API key")
}
