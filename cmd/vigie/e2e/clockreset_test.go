//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// leapBy is longer than a node's certificate lasts.
const leapBy = 300 * 24 * time.Hour

// leapt is a cluster whose nodes run with a wrong date that they trust.
type leapt struct {
	t      *testing.T
	c      *clustertest.Cluster
	binary string
	key    string
	nodes  []*exec.Cmd
}

func startLeap(t *testing.T, c *clustertest.Cluster) *leapt {
	l := &leapt{t: t, c: c, binary: shiftedBinary(t, leapBy)}
	t.Cleanup(l.stop)
	var made struct{ Secret string }
	must(t, json.Unmarshal([]byte(newCLI(t, c).ok("key", "create", "leap", "--role", "administrator", "--days", "0", "--json")), &made))
	l.key = made.Secret
	for i := range c.Len() {
		must(t, c.Stop(i))
	}
	for i := range c.Len() {
		anchor := fmt.Appendf(nil, `{"time_ms":%d}`, time.Now().Add(leapBy).UnixMilli())
		writeFile(t, filepath.Join(c.Dir(i), "data", "identity", "trusted-time"), anchor)
		node := exec.Command(l.binary, "serve", "--config", filepath.Join(c.Dir(i), "vigie.yaml"))
		must(t, node.Start())
		l.nodes = append(l.nodes, node)
	}
	l.run("token", "create") // Any write carries the cluster's time ahead.
	return l
}

// run repeats a command, with the same wrong date, until it succeeds.
func (l *leapt) run(args ...string) string {
	l.t.Helper()
	for late := time.Now().Add(patience / 4); ; time.Sleep(200 * time.Millisecond) {
		cmd := exec.Command(l.binary, args...)
		cmd.Env = []string{"VIGIE_CONTEXT=" + l.c.Admin.ContextFile, "VIGIE_KEY=" + l.key}
		if out, err := cmd.CombinedOutput(); err == nil {
			return string(out)
		} else if time.Now().After(late) {
			l.t.Fatalf("%v: %s", args, out)
		}
	}
}

func (l *leapt) stop() {
	for _, node := range l.nodes {
		_ = node.Process.Signal(os.Interrupt)
		_ = node.Wait()
	}
	l.nodes = nil
}

// enrolForDays adds an entry that may go to Mali, and returns its id.
func enrolForDays(t *testing.T, c *clustertest.Cluster, name string, days int) string {
	t.Helper()
	var in map[string]any
	must(t, json.Unmarshal(releasable(t), &in))
	end := time.Now().AddDate(0, 0, days)
	in["issued"], in["review_by"], in["expires_at"] = time.Now().AddDate(0, 0, -1), end, end
	in["names"] = []map[string]string{{"kind": "primary", "script": "Latn", "full": name}}
	delete(in, "documents")
	var w client.EntryWritten
	r := call(t, c, 0, "POST", "/v1/entries", mustJSON(t, in))
	if r.decode(t, &w); w.Id == "" {
		t.Fatalf("%d %s", r.status, r.body)
	}
	return w.Id
}

// awaitSureMatch waits until every node finds an entry, without a doubt about its clock.
func awaitSureMatch(t *testing.T, name, id string, clusters ...*clustertest.Cluster) {
	t.Helper()
	probe := mustJSON(t, client.MatchRequest{Names: []client.ProbeName{{Full: name}}, Purpose: "test", Reason: "end-to-end test"})
	for k, c := range clusters {
		for i := range c.Len() {
			until(t, patience, fmt.Sprintf("node %d of cluster %d does not find %s", i, k, name), func() bool {
				time.Sleep(200 * time.Millisecond)
				lead := string(call(t, c, i, "POST", "/v1/match", probe).body)
				return strings.Contains(lead, id) && !strings.Contains(lead, "clock_doubt")
			})
		}
	}
}

func formatToday() string { return time.Now().UTC().Format(time.DateOnly) }

// resetClockAt resets the stopped node 0 twice, checks its folder, starts it, and returns what the first reset printed.
func resetClockAt(t *testing.T, c *clustertest.Cluster) string {
	t.Helper()
	v, conf := newCLI(t, c), filepath.Join(c.Dir(0), "vigie.yaml")
	reset := []string{"clock", "reset", "--config", conf, "--reason", "year mistyped", "--today", formatToday()}
	out := v.ok(reset...)
	v.has(v.ok(reset...), "no leap")
	v.ok("fsck", "--config", conf)
	v.ok("audit", "verify", "--config", conf)
	must(t, c.Restart(t.Context(), 0))
	return out
}

// A key that a leap has ended can't read the status, so its refusal names the way back.
func TestE2EKeyEndedByLeap(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	v := newCLI(t, c)
	var made struct{ Secret string }
	must(t, json.Unmarshal([]byte(v.ok("key", "create", "short", "--role", "administrator", "--days", "100", "--json")), &made))
	startLeap(t, c).stop()
	must(t, c.Restart(t.Context(), 0))
	status := exec.Command(shiftedBinary(t, 0), "status")
	status.Env = []string{"VIGIE_CONTEXT=" + c.Admin.ContextFile, "VIGIE_KEY=" + made.Secret}
	refusal, _ := status.CombinedOutput()
	v.has(string(refusal), "expired by the cluster's time", "vigie clock reset")
}

// A home and its post have run with a wrong date. After the reset they and their partner find what was not erased.
func TestE2EClockReset(t *testing.T) {
	t.Parallel()
	o := &outpost{t: t, link: clustertest.NewLink(t), served: freeAddr(t)}
	o.home = startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"listen.partners": o.served}})
	o.homeV = newCLI(t, o.home)
	o.link.LeadTo(o.served)
	o.join()
	mali := startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	v, dir, conf := o.homeV, t.TempDir(), filepath.Join(o.home.Dir(0), "vigie.yaml")
	card, fingerprint := countrySetup(t, o.home)
	maliCard, maliPrint := countrySetup(t, mali)
	v.ok("partner", "add", maliCard, "--fingerprint", maliPrint)
	newCLI(t, mali).ok("partner", "add", card, "--fingerprint", fingerprint)
	setPolicy(t, o.home, "grants:\n  - partner: MLI\n    groups: [identity]\ncaveats: []\n")
	const name, later = "Zerbinetta Wxohalt", "Quirinella Wxowatch"
	erased, hidden := enrolForDays(t, o.home, "Osmodia Wxogone", 10), enrolForDays(t, o.home, name, 15)
	awaitSureMatch(t, name, hidden, o.home, o.post, mali)

	o.link.LeadTo(freeAddr(t)) // The post must not hear the right time from its home first.
	post, home := startLeap(t, o.post), startLeap(t, o.home)
	o.link.LeadTo(o.served)
	home.run("entry", "erase", erased, "--reason", "ended")
	until(t, patience, "the post is not linked", func() bool { return strings.Contains(post.run("status", "--json"), `"connected": true`) })
	v.fails(exitFailure, "Stop this node", "clock", "reset", "--config", conf)
	post.stop()
	home.stop()
	key, file := filepath.Join(dir, "key.txt"), filepath.Join(dir, "b.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(v.ok("backup", "key", "--out", key, "--json")), &made))
	home.run("backup", "--config", conf, "--to", file, "--recipient", made.Recipient)

	v.has(v.ok("clock", "reset", "--config", conf), "Nothing was changed", erased, hidden)
	v.fails(exitFailure, "another date", "clock", "reset", "--config", conf, "--reason", "test", "--today", "2026-01-01")
	battery := exec.Command(shiftedBinary(t, time.Until(time.Unix(3600, 0))),
		"clock", "reset", "--config", conf, "--reason", "test", "--today", "1970-01-01")
	refusal, _ := battery.CombinedOutput()
	v.has(string(refusal), "Nothing was changed")
	v.has(resetClockAt(t, o.home), "erased entries", erased, "kidira", "offline key")
	v.has(resetClockAt(t, o.post), "dropped copies", hidden)
	certifyCountry(t, v, filepath.Join(filepath.Dir(card), "country.key"), filepath.Join(dir, "again.txt"))
	awaitSureMatch(t, later, enrolForDays(t, o.home, later, 5), o.home, o.post, mali)
	awaitSureMatch(t, name, hidden, o.home, o.post, mali)
	v.has(newAccount(t, o.home, "audit.awa", "auditor", 0).ok("audit", "list", "--limit", "500", "--json"), "erased_entry="+erased)

	conf = filepath.Join(dir, "vigie.yaml")
	restore := []string{
		"restore", file, "--identity", key, "--config", conf, "--data-dir", filepath.Join(dir, "data"), "--name", "phoenix",
		"--set", "faces.engine=off", "--context", filepath.Join(dir, "context.json"), "--reason", "test",
	}
	v.fails(exitFailure, "--today", restore...)
	v.has(v.ok(append(restore, "--today", formatToday())...), erased, hidden)
	v.has(v.ok("clock", "reset", "--config", conf), "no leap")
	v.ok("fsck", "--config", conf)
}

// A reset on one voter sets back the two that run on.
func TestE2EClockResetOfThree(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	const name, later = "Zerbinetta Wxohalt", "Quirinella Wxowatch"
	hidden := enrolForDays(t, c, name, 15)
	startLeap(t, c).stop()
	restartTogether(t, c, 1, 2)
	newCLI(t, c).has(resetClockAt(t, c), hidden, c.Name(1))
	awaitSureMatch(t, later, enrolForDays(t, c, later, 5), c)
	awaitSureMatch(t, name, hidden, c)
	_, err := c.Converge(t.Context(), 1)
	must(t, err)
}
