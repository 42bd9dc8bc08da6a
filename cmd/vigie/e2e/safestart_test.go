//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"vigie/node/config"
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

// TestE2ESealedNodeStoresNoKey sets nodes up that would listen on all addresses. It starts none of them.
func TestE2ESealedNodeStoresNoKey(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	v, key, file := o.homeV, t.TempDir()+"/key", t.TempDir()+"/backup"
	v.ok("backup", "--config", o.home.Dir(0)+"/vigie.yaml", "--to", file,
		"--recipient", guideWords["RECIPIENT"].FindString(v.ok("backup", "key", "--out", key)))
	secrets := filepath.Dir(writeFile(t, t.TempDir()+"/master", []byte(strings.Repeat("a secret ", 8))))
	for _, c := range []struct {
		way               []string
		isShown, isStored bool
	}{
		{way: []string{"init", "--country", "SEN", "--authority", "Police"}},
		{way: []string{"init", "--country", "SEN", "--authority", "Police", "--no-key=false"}, isShown: true, isStored: true},
		{way: []string{"join", "--feed", v.invitePostAt("kidira", o.served)}},
		{way: []string{"restore", file, "--identity", key, "--reason", "a fire"}, isShown: true},
	} {
		dir := t.TempDir()
		cmd := exec.Command(vigieBinary(t), slices.Concat(c.way, []string{
			"--config", dir + "/vigie.yaml", "--data-dir", dir + "/data", "--cluster", freeAddr(t), "--api", "0.0.0.0:8443",
			"--set", "advertise.api=localhost:8443", "--set", "faces.engine=off", "--context", dir + "/context.json", "--json",
		})...)
		cmd.Env = []string{"HOME=" + dir, "VIGIE_MASTER_KEY=credential:master", "CREDENTIALS_DIRECTORY=" + secrets}
		out, err := cmd.Output()
		must(t, err)
		expectEqual(t, fmt.Sprint(c.way, " shows a key"), regexp.MustCompile(`"admin_key": *"\w`).Match(out), c.isShown)
		expectEqual(t, fmt.Sprint(c.way, " stores a key"), strings.Contains(string(readFile(t, dir+"/context.json")), `"key"`), c.isStored)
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

// TestE2EExistingNodeRunsWithATask opens a node with bare keys to other machines, in a network of its own that has none.
func TestE2EExistingNodeRunsWithATask(t *testing.T) {
	t.Parallel()
	isolate := []string{"--net", "--pid", "--fork", "--kill-child", "sh", "-ec"}
	if exec.Command("unshare", append(isolate, "ip link set lo up")...).Run() != nil {
		loudSkip(t, "only root with iproute2 can make a network")
	}
	const script = `ip link set lo up
"$0" init --config vigie.yaml --data-dir data --country SEN --authority Police --set faces.engine=off >/dev/null
sed -i 's/^  partners: ""/  partners: 0.0.0.0:8445/' vigie.yaml
"$0" serve --config vigie.yaml 2>serve.log &
until "$0" today 2>/dev/null; do sleep 0.2; done
"$0" status || true
cat serve.log`
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, "unshare", append(isolate, script, vigieBinary(t))...)
	cmd.Dir = t.TempDir()
	cmd.Env = []string{"HOME=" + cmd.Dir, "PATH=" + os.Getenv("PATH")}
	out, err := cmd.CombinedOutput()
	shown := strings.Count(string(out), "Whoever gets this server's disk reads the list.")
	if err != nil || shown != 3 || !strings.Contains(string(out), "setup_unsafe") {
		t.Errorf("today, status and the log must each have the task: %v\n%s", err, out)
	}
}
