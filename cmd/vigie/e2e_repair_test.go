package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/clustertest"
)

// TestE2ERepair: a node is killed in the midst of writes and started with a damaged log, then with
// a damaged registry. Nobody does anything about it, and it ends with all that the others have.
func TestE2ERepair(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	v := newCLI(t, c)
	const node = 1
	data := filepath.Join(c.Dir(node), "data")
	got := writeWhile(t, c, func(got *acked) {
		for round, pattern := range []string{"raft/*.wal", "registry.db"} {
			got.waitFor(t, got.count.Load()+60)
			c.Kill9(node)
			files, err := filepath.Glob(filepath.Join(data, pattern))
			if err != nil || len(files) == 0 {
				t.Fatalf("%s: %v", pattern, err)
			}
			writeFile(t, files[0], readFile(t, files[0])[:4*os.Getpagesize()])
			v.fails(exitFailure, "Start the node", "fsck", data)
			if err := c.Restart(t.Context(), node); err != nil {
				t.Fatal(err)
			}
			if err := c.Repaired(t.Context(), node); err != nil {
				t.Fatal(err)
			}
			if n := bytes.Count(readFile(t, c.LogFile(node)), []byte("disk_set_aside")); n != round+1 {
				t.Errorf("%s: the log tells of damage %d times", pattern, n)
			}
		}
	})
	if _, err := c.Converge(t.Context(), uint64(got.last)); err != nil {
		t.Fatal(err)
	}
	if err := c.Stop(node); err != nil {
		t.Fatal(err)
	}
	if rep := v.fsck(exitOK, data); int(rep.Entries) < len(got.entries) {
		t.Errorf("%d entries of %d acknowledged ones", rep.Entries, len(got.entries))
	}
}
