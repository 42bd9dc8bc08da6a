//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
)

// TestE2EBackup backs a follower up while the others take writes, destroys the
// cluster, restores into a new one and finds everything that the backup promised.
func TestE2EBackup(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	v := newCLI(t, c)
	entries := demo.SpecimenEntries(30, time.Now())
	var first, last client.EntryWritten
	for i := range entries {
		in := list.EntryInput(&entries[i])
		in.CaseReference = fmt.Sprintf("BACKUP-%d", i)
		r := call(t, c, 0, "POST", "/v1/entries", mustJSON(t, in), "Idempotency-Key", in.CaseReference)
		r.expect(t, http.StatusCreated)
		r.decode(t, &last)
		if i == 0 {
			first = last
		}
	}
	if _, err := c.Converge(t.Context(), uint64(last.Index)); err != nil {
		t.Fatal(err)
	}
	leader, err := c.Leader(t.Context())
	must(t, err)
	node := (leader + 1) % 3
	conf, dir := filepath.Join(c.Dir(node), "vigie.yaml"), t.TempDir()
	file, key := filepath.Join(dir, "b.vigie"), filepath.Join(dir, "key.txt")
	var made struct {
		Recipient string `json:"recipient"`
	}
	must(t, json.Unmarshal([]byte(v.ok("backup", "key", "--out", key, "--json")), &made))
	args := []string{"backup", "--config", conf, "--to", file, "--recipient", made.Recipient}
	testOnline(t, v, c, node, made.Recipient, key)
	must(t, c.Stop(node))
	rep := v.backup(args...)
	if !rep.Verified || rep.Entries != 30 || rep.Blobs == 0 {
		t.Fatalf("%+v", rep)
	}
	v.fails(exitUsage, "never replaces", args...)
	must(t, c.Restart(t.Context(), node))
	v.until([]string{fmt.Sprintf("old, at index %d", rep.Index)}, "status", "--server", c.URL(node))
	if left, _ := filepath.Glob(filepath.Join(dir, "*.partial")); len(left) > 0 {
		t.Errorf("left: %v", left)
	}
	noPlainText(t, file)
	verifyBackups(t, v, file, key, dir, rep)
	must(t, c.Close())
	testIncomplete(t, v, filepath.Join(c.Dir(node), "data"), append(args[:4:4], filepath.Join(dir, "i.vigie"), "--recipient", made.Recipient), rep.Blobs)
	testRestore(t, v, c, file, key, rep, first.Id)
}

// testOnline backs a running node up twice into a folder, keeping one file.
func testOnline(t *testing.T, v *cli, c *clustertest.Cluster, node int, recipient, key string) {
	conf, dir := filepath.Join(c.Dir(node), "vigie.yaml"), t.TempDir()
	v.has(v.ok("status", "--server", c.URL(node)), "Backup: NONE", "KEYS: the key files are not sealed")
	v.has(exported(t, c, node), "vigie_backup_age_seconds +Inf")
	old := writeFile(t, filepath.Join(dir, c.Name(node)+"-20260101T000000Z.vigie"), nil)
	args := []string{"backup", "--config", conf, "--dir", dir, "--keep", "1", "--recipients-file"}
	v.fails(exitUsage, "not a list of public keys", append(args, key)...)
	rep := v.backup(append(args, writeFile(t, filepath.Join(t.TempDir(), "recipients"), []byte("# safe 1\n"+recipient+"\n")))...)
	if left, _ := filepath.Glob(filepath.Join(dir, "*")); len(left) != 1 || left[0] != rep.File || left[0] == old {
		t.Errorf("left: %v", left)
	}
	if got := v.backup("backup", "verify", rep.File, "--identity", key); !got.Verified || got.Entries != 30 || got.Blobs == 0 {
		t.Errorf("%+v", got)
	}
	v.has(v.ok("status", "--server", c.URL(node)), fmt.Sprintf("old, at index %d", rep.Index))
	v.has(v.ok("audit", "list", "--newest", "--json", "--server", c.URL(node)), "takeBackup")
	_, said, _ := v.run(t.Context(), "", "doctor", "--config", conf)
	v.has(said, "the last verified backup is")
	if strings.Contains(exported(t, c, node), "vigie_backup_age_seconds +Inf") {
		t.Error("the metric knows of no backup")
	}
}

// testIncomplete: the last node, whose photos are lost, can still be backed up.
func testIncomplete(t *testing.T, v *cli, data string, args []string, blobs int) {
	photos, err := filepath.Glob(filepath.Join(data, "blobs", "??", "*"))
	if err != nil || len(photos) == 0 {
		t.Fatal(photos, err)
	}
	for _, path := range photos {
		must(t, os.Truncate(path, 10))
	}
	v.fails(exitFailure, "--incomplete", args...)
	if rep := v.backup(append(args, "--incomplete")...); !rep.Verified || rep.Lacks != blobs || len(rep.LackedBy) != blobs {
		t.Errorf("%+v", rep)
	}
}

// backup runs a command that prints a backupReport.
func (c *cli) backup(args ...string) (rep backupReport) {
	c.t.Helper()
	must(c.t, json.Unmarshal([]byte(c.ok(append(args, "--json")...)), &rep))
	return rep
}

func noPlainText(t *testing.T, file string) {
	b := string(readFile(t, file))
	for _, word := range []string{"BACKUP-", "SPECIMEN", "manifest.json", "state_hash"} {
		if strings.Contains(b, word) {
			t.Errorf("%q stands in the backup in clear", word)
		}
	}
}

// verifyBackups: a sound backup verifies, with the right key; a changed or cut one
// does not.
func verifyBackups(t *testing.T, v *cli, file, key, dir string, want backupReport) {
	if got := v.backup("backup", "verify", file, "--identity", key); !got.Verified || got.StateHash != want.StateHash || got.AuditEvents != want.AuditEvents {
		t.Errorf("%+v, want %+v", got, want)
	}
	other := filepath.Join(dir, "other.txt")
	v.ok("backup", "key", "--out", other)
	v.fails(exitFailure, "made for other keys", "backup", "verify", file, "--identity", other)
	sound := readFile(t, file)
	for what, bad := range map[string][]byte{
		"bit": append(append(append([]byte(nil), sound[:len(sound)/2]...), sound[len(sound)/2]^1), sound[len(sound)/2+1:]...),
		"cut": sound[:len(sound)-100], "half": sound[:len(sound)/2], "empty": nil,
	} {
		path := writeFile(t, filepath.Join(dir, what), bad)
		if code, _, errs := v.run(t.Context(), "", "backup", "verify", path, "--identity", key); code != exitFailure {
			t.Errorf("%s: exit %d %s", what, code, errs)
		}
		into := filepath.Join(dir, what+"-restored")
		if code, _, _ := v.run(t.Context(), "", "restore", path, "--identity", key, "--reason", "test", "--config", filepath.Join(dir, what+".yaml"), "--data-dir", into); code == exitOK {
			t.Errorf("%s: a damaged backup was restored", what)
		}
		if _, err := os.Stat(filepath.Join(into, "identity")); err == nil {
			t.Errorf("%s: something is left of a failed restore", what)
		}
	}
}

// testRestore restores into a new cluster, serves it, and asks it.
func testRestore(t *testing.T, v *cli, c *clustertest.Cluster, file, key string, rep backupReport, entry string) {
	dir := t.TempDir()
	conf, api, peers := filepath.Join(dir, "vigie.yaml"), freeAddr(t), freeAddr(t)
	context0 := filepath.Join(dir, "context.json")
	args := []string{"restore", file, "--identity", key, "--config", conf, "--data-dir", filepath.Join(dir, "data"), "--name", "phoenix", "--api", api, "--cluster", peers, "--set", "faces.engine=off", "--context", context0}
	v.fails(exitUsage, "--reason is required", args...)
	var out restoreOutput
	must(t, json.Unmarshal([]byte(v.ok(append(args, "--reason", "the test burnt down", "--json")...)), &out))
	if out.ClusterID == out.FromCluster || out.FromCluster != rep.Cluster || out.Entries != rep.Entries || out.Index != rep.Index {
		t.Errorf("%+v", out)
	}
	v.fails(exitFailure, "not empty", "restore", file, "--identity", key, "--config", conf, "--reason", "again")
	data := filepath.Join(dir, "data")
	if got := v.fsck(exitOK, data); !got.Replayed || got.Entries != rep.Entries {
		t.Errorf("fsck of the restored folder: %+v", got)
	}
	v.has(v.ok("audit", "verify", "--dir", filepath.Join(data, "audit-before"), "--key-file", filepath.Join(data, "keys", "audit-before.key")), "none changed")

	ctx, stop := context.WithCancel(t.Context())
	served := make(chan int, 1)
	go func() {
		code, _, errs := v.run(ctx, "", "serve", "--config", conf)
		if code != exitOK {
			t.Log(errs)
		}
		served <- code
	}()
	defer func() {
		stop()
		if code := <-served; code != exitOK {
			t.Errorf("serve ended with %d", code)
		}
	}()
	n := &cli{t: t, env: map[string]string{"VIGIE_CONTEXT": context0, "HOME": dir}}
	deadline := time.Now().Add(patience)
	for {
		code, text, errs := n.run(t.Context(), "", "status")
		if code == exitOK && strings.Contains(text, "leader (asked)") {
			n.has(text, "phoenix", "30 entries")
			break
		}
		if time.Now().After(deadline) {
			t.Fatalf("the restored node does not answer: %s %s", text, errs)
		}
		time.Sleep(50 * time.Millisecond)
	}
	n.has(n.ok("entry", "get", entry), "BACKUP-0", "SPECIMEN")
	n.has(n.ok("audit", "list", "--newest", "--json"), "restoreBackup", "the test burnt down", rep.Cluster)
	// The old administrator's key works under the new authority, once it is confirmed.
	old := &cli{t: t, env: map[string]string{"VIGIE_SERVER": "https://" + api, "VIGIE_CA": out.CAFile, "VIGIE_KEY": c.Admin.Key, "HOME": t.TempDir()}}
	old.fails(exitFailure, "waits for a confirmation", "status")
	n.ok("cluster", "confirm", "--access", "--reason", "nobody has left")
	old.has(old.ok("status"), "administrator")
	n.has(n.ok("token", "create"), "vigie1.")
	in := list.EntryInput(&demo.SpecimenEntries(31, time.Now())[30])
	in.CaseReference = "AFTER-RESTORE"
	n.ok("entry", "add", writeFile(t, filepath.Join(dir, "e.json"), mustJSON(t, in)))
}

// freeAddr gives an address of this machine that is the test's until it ends, whether
// somebody listens there or not.
func freeAddr(t *testing.T) string {
	t.Helper()
	addrs, release, err := clustertest.Reserve(1)
	must(t, err)
	t.Cleanup(release)
	return addrs[0]
}
