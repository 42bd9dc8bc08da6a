//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

var servedAt = regexp.MustCompile(`partners are served.*?(127\.0\.0\.1:\d+)`)

// partnerAddr is where node i serves partners; the cluster was started with
// listen.partners 127.0.0.1:0.
func partnerAddr(t *testing.T, c *clustertest.Cluster, i int) string {
	t.Helper()
	for late := time.Now().Add(patience); time.Now().Before(late); {
		if m := servedAt.FindAllSubmatch(readFile(t, c.LogFile(i)), -1); m != nil {
			return string(m[len(m)-1][1])
		}
		time.Sleep(100 * time.Millisecond)
	}
	t.Fatal("the node serves no partners")
	return ""
}

// countrySetup makes an offline key, sets the cluster's country up with the addresses of
// its nodes, has it certified, and gives the file of its card and the fingerprint.
func countrySetup(t *testing.T, c *clustertest.Cluster) (card, fingerprint string) {
	t.Helper()
	v, dir := newCLI(t, c), t.TempDir()
	key, request := filepath.Join(dir, "country.key"), filepath.Join(dir, "request.txt")
	v.ok("country", "key", key)
	args := []string{"country", "setup", "--name", "Police nationale", "--country-key", key + ".pub"}
	for i := range c.Len() {
		args = append(args, "--address", partnerAddr(t, c, i))
	}
	v.ok(args...)
	certifyCountry(t, v, key, request)
	card = filepath.Join(dir, "country.card")
	var out struct{ Fingerprint string }
	must(t, json.Unmarshal([]byte(v.ok("partner", "card", card, "--json")), &out))
	return card, out.Fingerprint
}

func certifyCountry(t *testing.T, v *cli, key, request string) {
	t.Helper()
	v.ok("country", "request", request)
	v.ok("country", "sign", request, "--with", key)
	v.ok("country", "install", request)
	v.has(v.ok("country", "show"), "in force")
	// After a new epoch, the leader draws each feed's secrets a moment later.
	until(t, patience, "a feed is not certified", func() bool {
		var partners struct{ Items []client.Partner }
		must(t, json.Unmarshal([]byte(v.ok("partner", "list", "--json")), &partners))
		return !slices.ContainsFunc(partners.Items, func(p client.Partner) bool { return p.Sending.Feed != "" && !p.Sending.Certified })
	})
}

// setPolicy puts a sharing policy in force, given as grants and caveats in YAML.
func setPolicy(t *testing.T, c *clustertest.Cluster, rest string) {
	t.Helper()
	v := newCLI(t, c)
	var now client.SharingPolicy
	must(t, json.Unmarshal([]byte(v.ok("partner", "policy", "show", "--json")), &now))
	v.ok("partner", "policy", "set", writeFile(t, filepath.Join(t.TempDir(), "policy.yaml"), fmt.Appendf(nil, "revision: %d\n%s", now.Revision, rest)))
}

// partnerSettled waits until a partner's feed has looked at all entries and shows as many
// records.
func partnerSettled(t *testing.T, v *cli, country string, records int64) client.Partner {
	t.Helper()
	var p client.Partner
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
		p = client.Partner{}
		must(t, json.Unmarshal([]byte(v.ok("partner", "show", country, "--json")), &p))
		if !p.Sending.Unfinished && p.Sending.Records == records {
			return p
		}
	}
	t.Fatalf("the feed to %s has not settled: %+v", country, p.Sending)
	return p
}
