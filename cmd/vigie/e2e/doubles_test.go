//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

func TestE2ECloneOfARunningVoterIsRefused(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	admin, clone := newCLI(t, c), newTerminal(t)
	must(t, c.Stop(2))
	must(t, exec.CommandContext(t.Context(), "cp", "-a", c.Dir(2)+"/.", clone.dir).Run())
	must(t, c.Restart(t.Context(), 2))

	api, address, config := freeAddr(t), freeAddr(t), filepath.Join(clone.dir, "vigie.yaml")
	moved := strings.NewReplacer(c.Dir(2), clone.dir, c.Addr(2), api, c.ClusterAddr(2), address)
	writeFile(t, config, []byte(moved.Replace(string(readFile(t, config)))))
	serve := clone.command(t.Context(), "vigie serve --config vigie.yaml")
	must(t, serve.Start())
	t.Cleanup(func() { _ = serve.Wait() })

	admin.until([]string{"a copy of " + c.Name(2), address}, "status")
	until(t, patience, "the copy does not say what it is", func() bool {
		_, out, _ := admin.run(t.Context(), "", "status", "--server", "https://"+api)
		return strings.Contains(out, "this node is a copy")
	})
	admin.has(admin.ok("cluster", "members", "--json"), c.ClusterAddr(2))

	// Without its original, the copy is a member that has moved.
	must(t, c.Stop(2))
	admin.until([]string{api}, "cluster", "members", "--json")
}

func TestE2EWipedVoterDoesNotJoinTwice(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	admin := newCLI(t, c)
	var token struct{ Token string }
	must(t, json.Unmarshal([]byte(admin.ok("token", "create", "--role", "voter", "--json")), &token))
	must(t, c.Stop(2))
	must(t, os.RemoveAll(filepath.Join(c.Dir(2), "data")))
	config := filepath.Join(c.Dir(2), "vigie.yaml")
	join := []string{"join", "--token", token.Token, "--config", config}
	admin.fails(1, "vigie cluster remove", join...)

	// At another address it may be another machine, so it is let in and named.
	writeFile(t, config, bytes.ReplaceAll(readFile(t, config), []byte(c.ClusterAddr(2)), []byte(freeAddr(t))))
	admin.ok(join...)
	must(t, c.Restart(t.Context(), 2))
	admin.until([]string{"several members are called " + c.Name(2)}, "status")
}

func TestE2EVoterWithoutAMajorityLogsLittle(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2})
	c.Kill9(1)
	began := time.Now()
	// The test takes the place of the dead member, and counts how often the other calls.
	dead, err := net.Listen("tcp", c.ClusterAddr(1))
	must(t, err)
	defer dead.Close()
	for range 40 {
		conn, err := dead.Accept()
		must(t, err)
		must(t, conn.Close())
	}
	log, allowed := string(readFile(t, c.LogFile(0))), 2+int(time.Since(began).Minutes())
	for _, message := range []string{"Election timeout reached", "failed to make requestVote"} {
		if n := strings.Count(log, message); n > allowed {
			t.Errorf("%q is logged %d times", message, n)
		}
	}
}
