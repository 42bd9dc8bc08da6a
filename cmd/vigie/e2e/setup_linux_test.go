//go:build e2e

package e2e

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"golang.org/x/sys/unix"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestE2ESetUpChecksFirst: no way of setting a node up spends or writes anything where the node's files could not be written.
func TestE2ESetUpChecksFirst(t *testing.T) {
	t.Parallel()
	readOnly, small := testkit.NewDisk(t, "1g", unix.MS_RDONLY), testkit.NewDisk(t, "64k", 0)
	o := newOutpost(t)
	v, key, file := o.homeV, t.TempDir()+"/key", t.TempDir()+"/backup"
	v.ok("backup", "--config", o.home.Dir(0)+"/vigie.yaml", "--to", file,
		"--recipient", guideWords["RECIPIENT"].FindString(v.ok("backup", "key", "--out", key)))
	for _, way := range [][]string{
		{"init", "--country", "SEN", "--authority", "Police"},
		{"join", "--feed", v.invitePostAt("kidira", o.served)},
		{"join", "--token", guideWords["TOKEN"].FindString(v.ok("token", "create", "--role", "nonvoter"))},
		{"restore", file, "--identity", key, "--reason", "a fire"},
	} {
		dir := t.TempDir()
		setUp := func(config, data string, more ...string) []string {
			return slices.Concat(way, []string{"--config", config + "/vigie.yaml", "--data-dir", data}, more)
		}
		for _, fault := range [][]string{
			setUp(dir, readOnly),
			setUp(dir, small+"/data"),
			setUp(dir, file),
			setUp(dir, "data", "--set", "node.node_key_file="+readOnly+"/keys/node.key"),
			setUp(readOnly, dir),
		} {
			v.fails(exitFailure, "still works", fault...)
			if left, _ := os.ReadDir(dir); len(left) > 0 {
				t.Fatalf("%s left %v", fault, left)
			}
		}
		v.ok(setUp(dir, "data")...)
	}
}

// TestE2ELostAddress: a post and a member whose machines lack their address answer on loopback, and say what to do.
func TestE2ELostAddress(t *testing.T) {
	t.Parallel()
	const wanted = "Zerbinetta Wxohalt"
	const lost = "203.0.113.77" // This range is reserved for documentation, and nothing is sent to it.
	o := newOutpost(t)
	o.enrols(wanted, watchlist.ActionArrest)
	o.join()
	o.until("the list", func() bool { return o.finds(wanted) })
	for _, c := range []*clustertest.Cluster{o.post, o.home} {
		must(t, c.Stop(0))
		file := filepath.Join(c.Dir(0), "vigie.yaml")
		writeFile(t, file, bytes.ReplaceAll(readFile(t, file), []byte("127.0.0.1"), []byte(lost)))
		must(t, c.Restart(t.Context(), 0))
		// The commands find the context beside the configuration, and the node although that file names the lost address.
		writeFile(t, c.Dir(0)+"/context.json", bytes.ReplaceAll(readFile(t, c.Admin.ContextFile), []byte("127.0.0.1"), []byte(lost)))
		v := &cli{t: t, env: map[string]string{"HOME": t.TempDir(), "VIGIE_CONFIG": file}}
		v.has(v.ok("status"), "does not have the address", lost, file)
		v.has(o.matchPapers(v, wanted), o.entries[wanted])
		if c == o.post {
			o.untilSays(o.homeV, "kidira has lost its network address", "status")
		}
	}
}

// TestE2EBackupOnAFullDisk: backups beyond --keep make room, and those within it stay until there is a new one.
func TestE2EBackupOnAFullDisk(t *testing.T) {
	t.Parallel()
	dir := testkit.NewDisk(t, "5m", 0)
	c := startNodes(t, clustertest.Options{Nodes: 1})
	v := newCLI(t, c)
	var newest string
	for day := range 5 {
		newest = writeFile(t, fmt.Sprintf("%s/%s-2026010%dT020000Z.vigie", dir, c.Name(0), day+1), make([]byte, 1<<20))
	}
	recipient := guideWords["RECIPIENT"].FindString(v.ok("backup", "key", "--out", t.TempDir()+"/key"))
	backUp := []string{"backup", "--config", c.Dir(0) + "/vigie.yaml", "--dir", dir, "--recipient", recipient, "--keep"}
	v.fails(exitFailure, "lower --keep", append(backUp, "5")...)
	v.has(v.ok(append(backUp, "2")...), "20260101T")
	if left, _ := filepath.Glob(dir + "/*"); len(left) != 2 || left[0] != newest {
		t.Errorf("%v are left", left)
	}
}
