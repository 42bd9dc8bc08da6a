//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// dropLink cuts the post off and waits until it knows. The function that it returns brings the link back.
func (o *outpost) dropLink() (restore func()) {
	o.link.Close()
	o.untilSays(o.postV, "NO LINK", "status")
	return func() {
		o.link = clustertest.NewLinkAt(o.t, o.link.Addr())
		o.link.LeadTo(o.served)
	}
}

func (o *outpost) powerCycle() {
	o.post.Kill9(0)
	must(o.t, o.post.Restart(o.t.Context(), 0))
}

// TestE2EHomeDisablesPostAccounts: the home's word ends a session and a key, holds without a link, and only the home takes it back.
func TestE2EHomeDisablesPostAccounts(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.join()
	chief := newAccount(t, o.post, "post.chief", "supervisor", 0)
	var key struct{ Secret string }
	must(t, json.Unmarshal([]byte(o.postV.ok("key", "create", "kiosk", "--role", "supervisor", "--json")), &key))
	useKey := func() int {
		return call(t, o.post, 0, "GET", "/v1/entries", nil, "Authorization", "Bearer "+key.Secret).status
	}
	signIn := func() int {
		code, _, _ := chief.run(t.Context(), "another long sentence\n", "login", "post.chief")
		return code
	}
	account := func(args ...string) []string {
		return append([]string{"cluster", "post", "account", "kidira"}, args...)
	}

	o.homeV.until([]string{"post.chief", "kiosk", "Nobody may decide at kidira"}, "cluster", "post", "list")
	o.postV.has(o.postV.ok("status"), "Nobody may decide")
	o.homeV.fails(exitUsage, "--decides or --disabled", account("post.chief")...)
	o.homeV.fails(exitUsage, "reported no account", account("nobody", "--decides")...)
	o.homeV.fails(exitFailure, "key never decides", account("kiosk", "--decides")...)
	o.homeV.ok(account("post.chief", "--decides")...)
	o.untilSays(o.postV, "decide at this post: 1", "status")
	// The home warns until the post's confirmation has come back.
	o.until("the end of the warning", func() bool {
		return !strings.Contains(o.homeV.ok("cluster", "post", "list"), "Nobody may decide")
	})

	o.homeV.ok(account("post.chief", "--disabled")...)
	o.homeV.ok(account("kiosk", "--disabled")...)
	o.until("the order", func() bool { return useKey() == http.StatusUnauthorized })
	restoreLink := o.dropLink()
	o.powerCycle()
	chief.fails(exitFailure, "401", "hit", "list")
	o.postV.fails(exitFailure, "home cluster has disabled", "user", "renew", "post.chief")
	if signIn() == exitOK || useKey() != http.StatusUnauthorized || o.readHome().Supervisors != 0 {
		t.Error("a restart without a link has undone the home's orders")
	}

	restoreLink()
	o.homeV.ok(account("kiosk", "--disabled=false")...)
	o.homeV.ok(account("post.chief", "--disabled=false")...)
	// Polling with the disabled key would use up this address's failed attempts.
	o.untilSays(o.postV, "decide at this post: 1", "status")
	if useKey() != http.StatusOK {
		t.Error("the key is not back")
	}
	chief.fails(exitFailure, "401", "hit", "list")
	if signIn() != exitOK || o.readHome().Supervisors != 1 {
		t.Error("the supervisor is not back")
	}
}

// TestE2EPostIncidentsReachTheHome: each arrives once after an outage and a restart, and again at a home that was restored.
func TestE2EPostIncidentsReachTheHome(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.enrols(referredName, watchlist.ActionLocate)
	decoy, keeper := o.entries[referredName], newAccount(t, o.home, "list.keeper", "administrator", 0)
	keeper.ok("audit", "canary", decoy, "--reason", "made up")
	o.join()
	key, backup := filepath.Join(t.TempDir(), "key.txt"), filepath.Join(t.TempDir(), "home.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(o.homeV.ok("backup", "key", "--out", key, "--json")), &made))
	o.homeV.ok("backup", "--config", filepath.Join(o.home.Dir(0), "vigie.yaml"), "--to", backup, "--recipient", made.Recipient)

	chief := newAccount(t, o.post, "post.chief", "administrator", 0)
	o.until("the decoy's incident", func() bool {
		chief.run(t.Context(), "", "entry", "show", decoy)
		return strings.Contains(keeper.ok("incident", "list", "--json"), "canary")
	})
	if strings.Contains(chief.ok("audit", "canary"), decoy) {
		t.Error("the post's administrator sees which entry is the home's decoy")
	}
	restoreLink := o.dropLink()
	o.postV.ok(resetArgs(o.post, 0, "admin")...)
	restoreLink()
	keeper.until([]string{"kidira: the password of admin"}, "incident", "list")
	o.powerCycle()
	chief.ok("incident", "open", "a tablet is missing", "--text", "since the night shift")
	checkEachOnce := func(home *cli) {
		var list client.CaseList
		must(t, json.Unmarshal([]byte(home.until([]string{"night shift"}, "incident", "list", "--json")), &list))
		for _, c := range list.Items {
			if len(list.Items) != 3 || len(c.Steps) != 1 || c.EdgePost != "kidira" {
				t.Errorf("one of %d incidents: %+v", len(list.Items), c)
			}
		}
	}
	checkEachOnce(keeper)

	must(t, o.home.Stop(0))
	address := freeAddr(t)
	restored := serveRestored(t, o.homeV, backup, key, address)
	o.link.LeadTo(address)
	restored.until([]string{"post.chief"}, "cluster", "post", "list")
	checkEachOnce(restored)
}
