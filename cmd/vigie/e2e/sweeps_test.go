//go:build e2e

package e2e

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// testE2EL25Sweeps: whoever opens an entry that nobody has business with is noticed, once,
// on every node, and does not learn of it.
func testE2EL25Sweeps(t *testing.T, c *clustertest.Cluster) {
	h := &hitWorld{t, c, nil, newAccount(t, c, "sweep.binta", "supervisor", 1), nil}
	boss := newAccount(t, c, "sweep.awa", "administrator", 0)
	bait := h.enrols("Xzwolfgangus Qqyfantome", watchlist.ActionLocate)
	var w client.CaseWritten
	must(t, json.Unmarshal([]byte(boss.ok("audit", "canary", bait, "--reason", "made up", "--json")), &w))
	if _, err := c.Converge(t.Context(), uint64(w.Index)); err != nil {
		t.Fatal(err)
	}
	boss.has(boss.ok("audit", "canary"), bait, "made up")
	h.second.fails(exitFailure, "403", "audit", "canary")
	time.Sleep(5 * time.Second) // a node caches the canaries that long, and shows no sign of reading them again
	h.second.ok("entry", "list")
	for range 2 {
		if out := h.second.ok("entry", "get", bait); strings.Contains(out, "made up") || strings.Contains(out, "canary") {
			t.Errorf("the entry tells:\n%s", out)
		}
	}
	account := func(login string) string {
		var list client.UserList
		must(t, json.Unmarshal([]byte(boss.ok("user", "list", "--json")), &list))
		for _, u := range list.Items {
			if u.Login == login {
				return u.Id
			}
		}
		t.Fatalf("no account %s", login)
		return ""
	}
	// incident waits until what an account did has led to one, and gives those on its matter.
	incident := func(about string) (found []client.Case) {
		t.Helper()
		for deadline := time.Now().Add(patience); len(found) == 0; time.Sleep(50 * time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatalf("nobody noticed %s", about)
			}
			var list client.CaseList
			must(t, json.Unmarshal([]byte(boss.ok("incident", "list", "--json")), &list))
			for _, x := range list.Items {
				if strings.HasPrefix(x.Watch, "canary:") && strings.Contains(x.Steps[0].Text, about) {
					found = append(found, x)
				}
			}
		}
		return found
	}
	binta := account("sweep.binta")
	found := incident(binta)[0]
	if !strings.Contains(found.Steps[0].Text, bait) {
		t.Errorf("%+v", found)
	}
	// A node tells of one thing after the other: once it has told of somebody else, nothing
	// more comes of what was before.
	for range 3 {
		h.second.ok("entry", "get", bait)
	}
	newAccount(t, c, "sweep.codou", "supervisor", 1).ok("entry", "get", bait)
	incident(account("sweep.codou"))
	if all := incident(binta); len(all) != 1 || len(all[0].Steps) != 1 {
		t.Errorf("told more than once: %+v", all)
	}
	boss.has(boss.ok("status"), "Incident "+found.Id)
	boss.ok("incident", "add", found.Id, "harmless", "she was asked to try it")
	boss.ok("incident", "add", found.Id, "closed", "a test")
	must(t, c.Stop(1))
	must(t, c.Restart(t.Context(), 1))
	newAccount(t, c, "sweep.dior", "supervisor", 1).ok("entry", "get", bait)
	incident(account("sweep.dior"))
	if all := incident(binta); len(all) != 1 || len(all[0].Steps) != len(found.Steps)+2 {
		t.Errorf("told again after a restart: %+v", all)
	}
	boss.ok("audit", "canary", bait, "--drop", "--reason", "known by now")
}
