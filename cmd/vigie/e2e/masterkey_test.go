//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cluster/store/seal"
)

// TestE2EMasterKey: a node's key files are put under a credential of its service. Nothing on
// the disk opens without it, the node starts only with it, and keys are replaced under it.
func TestE2EMasterKey(t *testing.T) {
	secrets := t.TempDir()
	secret := filepath.Join(secrets, "vigie-master")
	writeFile(t, secret, bytes.Repeat([]byte("s3"), 32))
	c := startNodes(t, clustertest.Options{Nodes: 1, Env: append(os.Environ(), "CREDENTIALS_DIRECTORY="+secrets)})
	files := []string{filepath.Join(c.Dir(0), "data", "keys", "node.key"), filepath.Join(c.Dir(0), "data", "keys", "cluster.key")}
	bare := map[string]string{}
	for _, path := range files {
		k, err := seal.Load(path)
		must(t, err)
		bare[path] = k.Name()
	}
	boss := newCLI(t, c)
	conf := filepath.Join(c.Dir(0), "vigie.yaml")
	again := func() {
		t.Helper()
		must(t, c.Stop(0))
		must(t, c.Restart(t.Context(), 0))
	}
	text := string(readFile(t, conf))
	if !strings.Contains(text, `master_key: ""`) {
		t.Fatal("init wrote no master_key")
	}
	writeFile(t, conf, []byte(strings.Replace(text, `master_key: ""`, `master_key: "credential:vigie-master"`, 1)))
	again()
	for _, key := range []string{"node", "cluster"} {
		boss.ok("cluster", "rotate", key, "--reason", "the disk has held it bare")
	}
	for late := time.Now().Add(4 * time.Minute); ; time.Sleep(500 * time.Millisecond) {
		var st client.DataKeys
		must(t, json.Unmarshal([]byte(boss.ok("cluster", "keys", "--json")), &st))
		if !st.Node.Resealing && !st.Cluster.Retiring {
			break
		}
		if time.Now().After(late) {
			t.Fatalf("old keys are still there: %+v", st)
		}
	}
	again()
	boss.ok("status")

	for _, path := range files {
		if _, err := seal.Load(path); err == nil {
			t.Errorf("%s opens without the credential", path)
		}
	}
	must(t, c.Stop(0))
	boss.fails(exitFailure, "LoadCredentialEncrypted", "serve", "--config", conf)
	t.Setenv("CREDENTIALS_DIRECTORY", secrets)
	for _, path := range files {
		if k, err := seal.Load(path); err != nil || k.Name() == bare[path] {
			t.Errorf("%s was not replaced: %v", path, err)
		}
	}
	boss.ok("fsck", "--config", conf)
}
