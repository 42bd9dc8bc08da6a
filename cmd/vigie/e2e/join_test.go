//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/cluster/member/pki"
)

func createToken(t *testing.T, v *cli) string {
	t.Helper()
	var out struct{ Token string }
	must(t, json.Unmarshal([]byte(v.ok("token", "create", "--role", "nonvoter", "--json")), &out))
	return out.Token
}

// TestE2EJoinTakesTheOrigin: a node gets country and authority from its cluster, and a mistyped one never stops it.
func TestE2EJoinTakesTheOrigin(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	v := newCLI(t, c)
	join := func(dir, token, api string) []string {
		args := []string{"join", "--token", token, "--config", filepath.Join(dir, "vigie.yaml"), "--data-dir", filepath.Join(dir, "data")}
		return append(args, strings.Fields(nodeFlags(t, api))...)
	}
	r, token, api := terminal{v, t.TempDir()}, createToken(t, v), freeAddr(t)
	config := filepath.Join(r.dir, "vigie.yaml")
	for _, wrong := range [][]string{{"--authority", "Clustertset"}, {"--country", "MLI"}} {
		v.fails(exitUsage, `belongs to SEN, "Clustertest"`, append(join(r.dir, token, api), wrong...)...)
		if left, _ := os.ReadDir(r.dir); len(left) > 0 {
			t.Errorf("%v left %v", wrong, left)
		}
	}
	v.has(v.ok(join(r.dir, token, api)...), "SEN, Clustertest")

	// The released program wrote a mistyped authority down, and compared it once the node had the list.
	r.serve("vigie serve", api)()
	writeFile(t, config, []byte(strings.Replace(string(readFile(t, config)), "Clustertest", "Clustertset", 1)))
	r.serve("vigie serve", api)
	_, out, _ := v.run(t.Context(), "", "doctor", "--config", config)
	v.has(out, `the configuration says SEN, "Clustertset"`)

	// A token of the first release does not name the owner.
	parsed, err := pki.ParseToken(createToken(t, v))
	must(t, err)
	parsed.Origin = nil
	token, err = parsed.Text()
	must(t, err)
	v.fails(exitUsage, "before 1.5.0", join(t.TempDir(), token, freeAddr(t))...)
}
