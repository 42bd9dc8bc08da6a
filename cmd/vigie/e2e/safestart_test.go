//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"vigie/cmd/internal/config"
)

// TestE2ERealNodeStartsSafe sets nodes up that would listen on all addresses. It starts none of them.
func TestE2ERealNodeStartsSafe(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	v, key, file := o.homeV, t.TempDir()+"/key", t.TempDir()+"/backup"
	v.ok("backup", "--config", o.home.Dir(0)+"/vigie.yaml", "--to", file,
		"--recipient", guideWords["RECIPIENT"].FindString(v.ok("backup", "key", "--out", key)))
	bare, weak := []string{"--set", "node.master_key=none"}, []string{"--set", "faces.second.recipe="}
	for _, way := range [][]string{
		{"init", "--country", "SEN", "--authority", "Police"},
		{"join", "--feed", v.invitePostAt("kidira", o.served)},
		{"join", "--token", guideWords["TOKEN"].FindString(v.ok("token", "create", "--role", "nonvoter"))},
		{"restore", file, "--identity", key, "--reason", "a fire"},
	} {
		dir := t.TempDir()
		setUp := slices.Concat(way, []string{
			"--config", dir + "/vigie.yaml", "--data-dir", dir + "/data", "--cluster", freeAddr(t), "--api", "0.0.0.0:8443",
			"--set", "advertise.api=localhost:8443", "--set", "faces.second.dir=" + dir,
		})
		operator := &cli{t: t, env: map[string]string{"HOME": t.TempDir()}}
		operator.fails(exitFailure, "--set node.master_key=none", slices.Concat(setUp, weak)...)
		operator.fails(exitFailure, "vigie models add reid-0095", slices.Concat(setUp, bare)...)
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("%s was refused, and has written %v", way[0], left)
		}
		operator.ok(slices.Concat(setUp, bare, weak)...)
	}
}

// TestE2EWrittenConfigurationStartsSafe holds a configuration that exists to the same rule.
func TestE2EWrittenConfigurationStartsSafe(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	text, err := config.Example(map[string]string{
		"origin.country": "SEN", "origin.authority": "Police", "node.data_dir": dir + "/data", "listen.partners": "0.0.0.0:8445",
	})
	must(t, err)
	file := writeFile(t, filepath.Join(dir, "vigie.yaml"), text)
	v := &cli{t: t, env: map[string]string{"HOME": t.TempDir()}}
	v.fails(exitFailure, "set node.master_key to none in "+file, "init", "--config", file)
	writeFile(t, file, []byte(strings.Replace(string(text), `master_key: ""`, "master_key: none", 1)))
	v.fails(exitFailure, "--set faces.second.recipe=", "init", "--config", file)
	v.ok("init", "--config", file, "--set", "faces.second.recipe=")
}
