//go:build e2e

package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EReleasedControlCharacters: what the release stored reaches no terminal and no export, and blocks no change.
func TestE2EReleasedControlCharacters(t *testing.T) {
	t.Parallel()
	c := startReleased(t, clustertest.Options{Nodes: 1})
	e := plainEntry()
	e.Facts, e.Caveats, e.Reason = "a\u202eb", []string{"c\u2066d"}, "e\x1b[2J\x00\u009bf"
	var w client.EntryWritten
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, e)).decode(t, &w)
	upgradeNode(t, c, 0)
	v, file := newCLI(t, c), filepath.Join(t.TempDir(), "list.csv")
	v.until([]string{"a\ufffdb"}, "entry", "get", w.Id)
	v.ok("export", "--to", file, "--format", "csv", "--reason", "end-to-end test")
	shown := string(readFile(t, file))
	v.has(v.ok("import", "file", file, "--json"), `"unchanged": 1`)
	v.ok("entry", "edit", w.Id, "--set", "offence=another")
	v.ok("entry", "withdraw", w.Id, "--reason", "levé")
	for _, args := range [][]string{{"entry", "get", w.Id}, {"entry", "history", w.Id}, {"audit", "list"}} {
		shown += v.ok(args...) + v.ok(append(args, "--json")...)
	}
	if v.has(shown, "e\ufffd[2J\ufffd\ufffdf", `a\u{202e}b`, `a\u202eb`); strings.ContainsAny(shown, "\x1b\x00\u009b\u202e\u2066") {
		t.Errorf("%+q", shown)
	}
}
