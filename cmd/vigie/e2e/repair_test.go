//go:build e2e

package e2e

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// TestE2ERepair: a node is killed in the midst of writes and started with a damaged log, then with
// a damaged registry; then a record goes bad while it runs. Nobody does anything about it, and it
// ends with all that the others have.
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
			must(t, c.Restart(t.Context(), node))
			must(t, c.Repaired(t.Context(), node))
			if n := bytes.Count(readFile(t, c.LogFile(node)), []byte("disk_set_aside")); n != round+1 {
				t.Errorf("%s: the log tells of damage %d times", pattern, n)
			}
		}
	})
	if _, err := c.Converge(t.Context(), uint64(got.last)); err != nil {
		t.Fatal(err)
	}
	id := got.entries["FSCK-0-0"]
	spoilRecord(t, filepath.Join(data, "registry.db"), id)
	for late := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		code, _, errs := v.run(t.Context(), "", "entry", "get", id, "--local", "--server", c.URL(node))
		if code == exitOK {
			break
		}
		if !c.Running(node) || time.Now().After(late) {
			t.Fatalf("the record stays damaged: %s", errs)
		}
	}
	if n := bytes.Count(readFile(t, c.LogFile(node)), []byte("event=repaired")); n != 3 {
		t.Errorf("the log tells of %d repairs", n)
	}
	must(t, c.Stop(node))
	if rep := v.fsck(exitOK, data); int(rep.Entries) < len(got.entries) {
		t.Errorf("%d entries of %d acknowledged ones", rep.Entries, len(got.entries))
	}
}

// spoilRecord flips a bit in what follows a key in a registry, wherever the file has it.
func spoilRecord(t *testing.T, path, key string) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	must(t, err)
	defer f.Close()
	b := readFile(t, path)
	// Behind the key of an entry stands its sealed value, which begins with this byte; in a page
	// that only leads there, the next key.
	for _, at := range regexp.MustCompile(regexp.QuoteMeta(key)+`\x01`).FindAllIndex(b, -1) {
		if _, err := f.WriteAt([]byte{b[at[1]+40] ^ 1}, int64(at[1]+40)); err != nil {
			t.Fatal(err)
		}
	}
}
