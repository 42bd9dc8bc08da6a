//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// TestE2EHonestWorkRaisesNoAlarm lets a key screen a crowd and an administrator watch Today, both beyond the limits. Only the key that
// hides a harvest in its manifest gets an incident.
func TestE2EHonestWorkRaisesNoAlarm(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"watch.searches_per_day": "3", "watch.entries_per_day": "1"}})
	h, boss := &hitWorld{t: t, c: c}, newAccount(t, c, "honest.bineta", "administrator", 0)
	var cleared []string
	for login, name := range map[string]string{"honest.awa": "Zerbinetta Wxohalt", "honest.omar": "Quirinella Pfytzor"} {
		h.enrols(name, watchlist.ActionArrest)
		second := newAccount(t, c, login, "supervisor", 0)
		record := h.report(second, h.match(second, name), "not_same_person").Id
		until := time.Now().AddDate(0, 3, 0).Format(time.DateOnly)
		second.ok("hit", "clear", record, "--document", "L898902C3", "--until", until, "--reason", "stopped for her name alone")
		cleared = append(cleared, record)
	}
	readNewest := func(query string) (list client.ClearanceList) {
		call(t, c, 0, "GET", "/v1/clearances?origin=SEN&limit=1"+query, nil).decode(t, &list)
		return list
	}
	first := readNewest("")
	if len(first.Items) != 1 || first.Items[0].Id != cleared[1] || !first.More {
		t.Fatalf("the newest clearance: %+v", first)
	}
	refreshed := readNewest("&seen=" + first.Version)
	if logged := strings.Count(boss.ok("audit", "list", "--newest", "--json"), "listClearances"); len(refreshed.Items) > 0 || logged != 1 {
		t.Errorf("a refresh has sent %d clearances, and %d reads are logged", len(refreshed.Items), logged)
	}
	boss.has(boss.ok("today"), "Clearances in force: 2")
	boss.ok("hit", "list")
	boss.ok("hit", "clear", cleared[1], "--withdraw", "--reason", "at the traveller's wish")
	if next := readNewest("&seen=" + first.Version); len(next.Items) != 1 || next.Items[0].Id != cleared[0] || next.More {
		t.Errorf("after a withdrawal: %+v", next)
	}

	screen := func(name, hidden string) {
		var key struct{ Secret string }
		must(t, json.Unmarshal([]byte(boss.ok("key", "create", name, "--role", "officer", "--json")), &key))
		flags := []string{"--purpose", "border_check", "--reason", "flight 401", "--key", key.Secret}
		for range 4 {
			boss.ok(append([]string{"match", "name", "Nobody Atall"}, flags...)...)
		}
		flight := "Nom;Prénom;Date de naissance\n" + strings.Repeat("SOW;Awa;17/05/1984\n", 400) + hidden
		boss.ok(append([]string{"match", "manifest", writeFile(t, filepath.Join(t.TempDir(), "list"), []byte(flight))}, flags...)...)
	}
	screen("airport", "WXOHALT;Zerbinetta;\n")
	screen("harvester", "WXOHALT;Zerbinetta;\nPFYTZOR;Quirinella;\n")
	// Alerts are delivered in order, so a false one would be there by now.
	boss.until([]string{"2 different entries within a day, in its work on travellers"}, "incident", "list", "--json")
	if list := boss.ok("incident", "list"); strings.Count(list, "an account looks through the list") != 1 {
		t.Errorf("honest work has opened an incident:\n%s", list)
	}
}
