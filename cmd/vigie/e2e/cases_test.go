//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// testE2EL22L30Cases: an incident's clock is seen on every node until the authority was
// told, and whoever asks about their own data gets an answer that gives nobody away.
func testE2EL22L30Cases(t *testing.T, c *clustertest.Cluster) {
	boss, second := newAccount(t, c, "case.awa", "administrator", 0), newAccount(t, c, "case.binta", "supervisor", 1)
	written := func(out string) string {
		var w client.CaseWritten
		must(t, json.Unmarshal([]byte(out), &w))
		if _, err := c.Converge(t.Context(), uint64(w.Index)); err != nil {
			t.Fatal(err)
		}
		return w.Id
	}
	id := written(boss.ok("incident", "open", "a tablet was stolen", "--text", "signed in as an officer", "--json"))
	second.has(second.ok("status"), "TO DO: Incident "+id, "a tablet was stolen", "must be dealt with by")
	second.fails(exitFailure, "403", "incident", "list")
	boss.fails(exitFailure, "409", "incident", "add", id, "closed", "done")
	written(boss.ok("incident", "add", id, "notified", "letter 12 to the CDP", "--json"))
	if out := second.ok("status"); strings.Contains(out, "Incident") {
		t.Errorf("told, and the clock still runs:\n%s", out)
	}
	boss.ok("incident", "add", id, "closed", "nothing more to do")
	boss.has(boss.ok("incident", "show", id), "letter 12 to the CDP", "met ")

	h := &hitWorld{t, c, nil, nil, nil}
	entry := h.enrols("Ottokar Wxoasks", watchlist.ActionLocate)
	letters := make([]string, 2)
	for i, name := range []string{"Ottokar Wxoasks", "Nobody Wxounknown"} {
		id := written(boss.ok("request", "open", "--name", name, "--contact", "BP 12, Dakar", "--proof", "passport shown", "--json"))
		out := boss.ok("request", "search", id)
		if found := strings.Contains(out, entry); found != (i == 0) {
			t.Errorf("%s: found %t\n%s", name, found, out)
		}
		file := filepath.Join(t.TempDir(), "letter.html")
		boss.has(boss.ok("request", "answer", id, "--to", file, "--office", "DPAF, Dakar"), "answered")
		b, err := os.ReadFile(file)
		must(t, err)
		letters[i] = regexp.MustCompile(`\d\d/\d\d/\d{4}`).ReplaceAllString(strings.NewReplacer(name, "", id, "").Replace(string(b)), "") // days end
		boss.ok("request", "close", id)
		boss.has(boss.ok("request", "show", id), name, "answered, restricted", "met ")
	}
	if letters[0] != letters[1] || !strings.Contains(letters[0], "DPAF, Dakar") {
		t.Errorf("the letters tell who is listed:\n%s\nand\n%s", letters[0], letters[1])
	}
	second.fails(exitFailure, "403", "request", "list")
}
