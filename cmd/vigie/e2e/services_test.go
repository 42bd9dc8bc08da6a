//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// testE2EServices: financial intelligence keeps its entries in the police's cluster. Customs
// see them whole until a rule says otherwise, and from then on whom to call, on every node
// and by every way of asking; the audit log says what was shown.
func testE2EServices(t *testing.T, c *clustertest.Cluster) {
	v := newCLI(t, c)
	as := func(service, role string) *cli {
		t.Helper()
		var k client.KeyCreated
		must(t, json.Unmarshal([]byte(v.ok("key", "create", service+" "+role, "--role", role, "--service", service, "--json")), &k))
		if _, err := c.Converge(t.Context(), uint64(k.Index)); err != nil {
			t.Fatal(err)
		}
		out := newCLI(t, c)
		out.env["VIGIE_KEY"] = k.Secret
		return out
	}
	centif, customs, officer := as("CENTIF", "administrator"), as("Douanes", "supervisor"), as("Douanes", "officer")

	text := strings.NewReplacer("Mamadou", "Zacharie", "DIALLO", "KEPTBACK", "O00012345", "KEPTBACK704",
		"Labé", "Keptbackville", "Convicted in 2024.", "keptback facts").Replace(exampleEntry(t))
	var w client.EntryWritten
	must(t, json.Unmarshal([]byte(centif.ok("entry", "add", writeFile(t, filepath.Join(t.TempDir(), "entry.json"), []byte(text)), "--json")), &w))
	if _, err := c.Converge(t.Context(), uint64(w.Index)); err != nil {
		t.Fatal(err)
	}
	customs.has(customs.ok("entry", "get", w.Id), "SEN, CENTIF", "keptback facts")
	v.fails(exitFailure, "only that service changes it", "entry", "withdraw", w.Id, "--reason", "not theirs")
	customs.fails(exitFailure, "403", "user", "list")

	v.has(v.ok("partner", "preview", w.Id, "--service", "Douanes"), "no rule stands between")
	setPolicy(t, c, "grants: []\ncaveats: []\nservices:\n  - service: Douanes\n    of: CENTIF\n    groups: [core]\n")
	defer setPolicy(t, c, "grants: []\ncaveats: []\n")
	v.has(v.ok("partner", "preview", w.Id, "--service", "Douanes"), "core", "identity", "no rule between the two services shows it")
	if _, err := c.Converge(t.Context(), 0); err != nil {
		t.Fatal(err)
	}

	for i := range c.Len() {
		on := []string{"--server", c.URL(i)}
		for _, args := range [][]string{
			{"match", "name", "Zacharie", "KEPTBACK", "--purpose", "test", "--reason", "end-to-end", "--explain"},
			{"match", "document", "KEPTBACK704", "--purpose", "test", "--reason", "end-to-end"},
		} {
			out := officer.ok(append(args, on...)...)
			officer.has(out, w.Id, "CENTIF", "Call them before you act", "locate")
			if low := strings.ToLower(out); strings.Contains(low, "keptback") || strings.Contains(low, "zacharie") {
				t.Errorf("%s tells an officer of customs:\n%s", c.Name(i), out)
			}
		}
		read := customs.ok(append([]string{"entry", "get", w.Id, "--local"}, on...)...)
		customs.has(read, "shown here", "Call them")
		found := customs.ok(append([]string{"entry", "list", "--text", "keptback", "--purpose", "test", "--reason", "end-to-end", "--json"}, on...)...) + customs.ok(append([]string{"entry", "list", "--json"}, on...)...)
		if strings.Contains(strings.ToLower(read+found), "keptback") {
			t.Errorf("%s shows customs what is kept from them:\n%s\n%s", c.Name(i), read, found)
		}
	}
	centif.has(centif.ok("entry", "get", w.Id), "keptback facts")
	v.has(v.ok("entry", "get", w.Id), "keptback facts") // the rule is about customs
	said := false
	for i := range c.Len() {
		said = said || strings.Contains(string(call(t, c, i, "GET", "/v1/audit?newest=true&limit=200", nil).body), `"authority":"Douanes","entries":["`+w.Id+`"]`)
	}
	if !said {
		t.Error("no node's audit log names the service that asked")
	}
	centif.ok("entry", "withdraw", w.Id, "--reason", "found")
}
