//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// newKeyHolder creates an API key with the given flags, and returns a command line that uses it.
func newKeyHolder(t *testing.T, c *clustertest.Cluster, flags ...string) *cli {
	t.Helper()
	v := newCLI(t, c)
	var key client.KeyCreated
	must(t, json.Unmarshal([]byte(v.ok(append([]string{"key", "create", "machine", "--json"}, flags...)...)), &key))
	_, err := c.Converge(t.Context(), uint64(key.Index))
	must(t, err)
	v.env["VIGIE_KEY"] = key.Secret
	return v
}

func searchForNobody(v *cli, url string) {
	v.ok("match", "name", "Nobody", "Wxonone", "--purpose", "test", "--reason", "end-to-end", "--server", url)
}

func TestE2EKnownNames(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Authority: "DPAF"})
	v := newCLI(t, c)
	v.ok("user", "add", "d.fall", "--service", "Douanes", "--post", "Saint-Louis")
	policy := "revision: 0\nservices: [{service: Douanes, groups: [core]}, {service: Duanes}]\n"
	v.has(v.ok("partner", "policy", "set", writeFile(t, filepath.Join(t.TempDir(), "policy.yaml"), []byte(policy))),
		`Nobody works for "Duanes"`, `Did you mean "Douanes"?`)
	setPolicy(t, c, "services: [{service: Douanes, groups: [core]}]\n")

	v.has(v.ok("user", "add", "m.sow", "--service", "Douane"), `"Douane" is new. Did you mean "Douanes"?`)
	v.has(v.ok("key", "create", "gate", "--post", "St Louis"), `"St Louis" is new. Did you mean "Saint-Louis"?`)
	rules := []byte(`{"revision":2,"grants":[],"caveats":[],"services":[{"service":"Douanes","groups":["core"]}]}`)
	v.has(string(call(t, c, 0, "PUT", "/v1/sharing-policy", rules).body), `"code":"no_rule"`, `"nearest":"Douanes"`)
	v.has(v.ok("user", "list"), "FLAGGED: m.sow")
	for _, command := range []string{"status", "today", "doctor"} {
		_, out, _ := v.run(t.Context(), "", command) // The doctor also finds fault with a test machine.
		v.has(out, `"Douane" has no sharing rule`)
	}
	out := v.ok("user", "edit", "m.sow", "--service", "DOUANES", "--post", "saint louis") + v.ok("user", "offices") + v.ok("user", "list")
	if strings.Contains(out, "WARNING") || strings.Contains(out, "FLAGGED") {
		t.Errorf("a doubt outlasts the correction:\n%s", out)
	}
	v.fails(exitFailure, "runs the cluster", "user", "edit", "m.sow", "--service", "D.P.A.F.")
	v.ok("user", "edit", "m.sow", "--service", "", "--post", "")
	if out := newKeyHolder(t, c, "--role", "supervisor").ok("user", "offices"); !strings.Contains(out, "Saint-Louis") ||
		strings.Contains(out, "Douanes") {
		t.Errorf("a supervisor should read the posts alone:\n%s", out)
	}

	var entry client.EntryWritten
	file := writeFile(t, filepath.Join(t.TempDir(), "entry.json"), []byte(exampleEntry(t)))
	owner := newKeyHolder(t, c, "--role", "administrator", "--service", "Sûreté")
	must(t, json.Unmarshal([]byte(owner.ok("entry", "add", file, "--json")), &entry))
	v.has(newKeyHolder(t, c, "--role", "supervisor", "--service", "Dou-anés").ok("entry", "get", entry.Id), "Call them")
	newKeyHolder(t, c, "--role", "administrator", "--service", "surete").ok("entry", "withdraw", entry.Id, "--reason", "found")

	searchForNobody(newKeyHolder(t, c, "--post", "Sélé ti"), c.URL(0))
	searchForNobody(newKeyHolder(t, c, "--post", "seleti"), c.URL(0))
	var day client.Today
	call(t, c, 0, "GET", "/v1/today", nil).decode(t, &day)
	var months client.Statistics
	call(t, c, 0, "GET", "/v1/statistics?exact=true&period=year", nil).decode(t, &months)
	if len(day.Posts) != 1 || months.Rows[0].Searches != 2 {
		t.Errorf("two spellings of a post are counted apart: %d posts today, %+v", len(day.Posts), months.Rows)
	}
}

func TestE2EStolenNodeEndsItsPostsKeys(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3, Set: map[string]string{"node.post": "Rosso"}})
	admin := newAccount(t, c, "list.keeper", "administrator", 0)
	named, served := newKeyHolder(t, c, "--post", "Node"), newKeyHolder(t, c, "--post", "Podor")
	other := newKeyHolder(t, c, "--post", "Diama")
	readMe := func(v *cli) reply {
		return call(t, c, 0, "GET", "/v1/me", nil, "Authorization", "Bearer "+v.env["VIGIE_KEY"])
	}
	searchForNobody(served, c.URL(2))
	// An export makes every node write a checkpoint.
	admin.ok("audit", "export", "--since", time.Now().Add(-time.Hour).Format(time.RFC3339), "--post", "PODOR",
		"--to", filepath.Join(t.TempDir(), "journal.zip"), "--recipient", "Parquet", "--reason", "requisition")
	must(t, c.Stop(2))
	_, err := c.Leader(t.Context())
	must(t, err)

	admin.until([]string{"keys are revoked: Node, Rosso, Podor.", "still search: Diama."}, "cluster", "stolen", c.Name(2))
	if readMe(named).status != http.StatusUnauthorized || readMe(served).status != http.StatusUnauthorized {
		t.Error("a key of the stolen node's posts still works")
	}
	var me client.Me
	readMe(other).decode(t, &me)
	if len(me.OtherNodes) != 1 || me.OtherNodes[0].Url != c.URL(1) {
		t.Errorf("other nodes %+v", me.OtherNodes)
	}

	admin.fails(exitFailure, "no API key has this post", "cluster", "stolen", c.Name(2), "--post", "Diamma")
	admin.has(admin.ok("cluster", "stolen", c.Name(2), "--post", "diama"), "Podor, diama.")
	var replacement client.KeyCreated
	must(t, json.Unmarshal([]byte(admin.ok("key", "create", "new gate", "--post", "Diama", "--json")), &replacement))
	again := admin.ok("cluster", "stolen", c.Name(2), "--post", "Diama")
	if readMe(other).status != http.StatusUnauthorized || strings.Contains(again, replacement.Key.Id) {
		t.Errorf("only the named post's old key should be revoked:\n%s", again)
	}
}

func TestE2ENodeTellsItsPost(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3, Set: map[string]string{"node.post": "Rosso"}})
	must(t, c.Stop(2))
	config := filepath.Join(c.Dir(2), "vigie.yaml")
	writeFile(t, config, bytes.ReplaceAll(readFile(t, config), []byte("Rosso"), []byte("Podor")))
	must(t, c.Restart(t.Context(), 2))
	v := newCLI(t, c)
	v.ok("user", "list", "--server", c.URL(2)) // A checkpoint needs an audit event.
	v.until([]string{"Podor"}, "user", "offices", "--server", c.URL(0))
}
