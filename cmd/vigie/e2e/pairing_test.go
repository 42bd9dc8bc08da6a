//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

var fingerprintRE = regexp.MustCompile(`[A-Z2-7]{4}(-[A-Z2-7]{4}){4}`)

// awaitObstacles waits until the obstacles to the only partner have exactly the given codes, each with its words.
func awaitObstacles(t *testing.T, v *cli, want ...string) {
	t.Helper()
	var seen []string
	defer func() {
		if t.Failed() {
			t.Logf("obstacles %v, want %v", seen, want)
		}
	}()
	until(t, patience, "other obstacles", func() bool {
		var page client.PartnerPage
		must(t, json.Unmarshal([]byte(v.ok("partner", "status", "--json")), &page))
		seen = nil
		for _, o := range page.Items[0].Obstacles {
			if seen = append(seen, o.Code); o.Detail == "" || o.Remedy == "" {
				t.Fatalf("%+v", o)
			}
		}
		return slices.Equal(seen, want)
	})
}

// TestE2EPairingByTheGuide: two countries pair by the guide's commands, and each is told at every step why nothing flows.
func TestE2EPairingByTheGuide(t *testing.T) {
	t.Parallel()
	lines := documented(t, "docs/guide/partners.md", "vigie partner init")
	if len(lines) > 3 {
		t.Fatalf("pairing takes %d commands a side", len(lines))
	}
	start := func(country string) (r terminal, fingerprint string) {
		r, address := newTerminal(t), freeAddr(t)
		r.startFromReadme(country, " --set listen.partners="+address)
		return r, fingerprintRE.FindString(r.typeIn(strings.Replace(lines[0], "HOST:8445", address, 1)))
	}
	add := func(from terminal, fingerprint string) string {
		return strings.NewReplacer("mali.card", filepath.Join(from.dir, "senegal.card"), "FINGERPRINT", fingerprint).Replace(lines[1])
	}
	sen, senPrint := start("SEN")
	mali, maliPrint := start("MLI")
	sen.fails(exitFailure, "another fingerprint", "partner", "add", filepath.Join(mali.dir, "senegal.card"),
		"--fingerprint", senPrint, "--share", "identity")
	sen.has(sen.ok("partner", "policy", "show"), "grants: []")
	sen.typeIn(add(mali, maliPrint))
	awaitObstacles(t, sen.cli, "never_fetched", "no_entry", "not_paired")
	mali.typeIn(add(sen, senPrint))

	firstDay := documented(t, "README.md", "vigie user add")
	for _, line := range firstDay {
		sen.typeIn(line)
	}
	awaitObstacles(t, sen.cli, "not_releasable", "shares_nothing")
	status := sen.typeIn(lines[2])
	sen.has(status, "Nothing flows to MLI: no active entry is releasable to MLI")
	_, doctor, _ := sen.run(t.Context(), "", "doctor", "--config", filepath.Join(sen.dir, "vigie.yaml"))
	sen.has(doctor, "to MLI: no active entry is releasable", "--add-releasable-to MLI")

	sen.typeIn(strings.Replace(regexp.MustCompile(`vigie entry edit-many.*`).FindString(status), "TEXT", "'the agreement'", 1))
	awaitObstacles(t, sen.cli, "shares_nothing")
	awaitObstacles(t, mali.cli, "no_entry")
	mali.has(mali.typeIn(firstDay[len(firstDay)-1]), "Mamadou SPECIMEN")
	mali.until([]string{"Partners' entries raise leads: 1 always"}, "status")
	mali.has(mali.typeIn(lines[2]), "No own entry is displaced")

	sen.typeIn(strings.Replace(add(mali, maliPrint), "identity,documents,templates,reports", "nothing --replace", 1))
	awaitObstacles(t, sen.cli, "no_policy", "shares_nothing")
	awaitObstacles(t, mali.cli, "no_entry", "shares_nothing")
}

// TestE2EWhyNothingFlows goes through the obstacles that a pairing by the guide does not meet.
func TestE2EWhyNothingFlows(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	sen := startNodes(t, clustertest.Options{Nodes: 1})
	mali := startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	v, maliV, dir := newCLI(t, sen), newCLI(t, mali), t.TempDir()
	senCard, maliCard, key := filepath.Join(dir, "sen.card"), filepath.Join(dir, "mali.card"), filepath.Join(dir, "sen.key")
	setUp := []string{"partner", "init", senCard, "--name", "DPAF", "--key", key}
	v.has(v.ok("partner", "status"), "No partner")
	v.fails(exitUsage, "give --address", setUp...)
	v.fails(exitUsage, "holds a country key", "partner", "init", key, "--name", "DPAF", "--key", key, "--courier")
	v.fails(exitFailure, "set up already", append(setUp, "--courier")...)
	senPrint := fingerprintRE.FindString(v.ok("partner", "card", senCard))

	maliV.ok("country", "key", filepath.Join(dir, "mali.key"))
	addMali := func(address string, flags ...string) {
		maliV.ok("country", "setup", "--name", "DPAF", "--address", address, "--country-key", filepath.Join(dir, "mali.key.pub"))
		fingerprint := fingerprintRE.FindString(maliV.ok("partner", "card", maliCard))
		v.ok(append([]string{"partner", "add", maliCard, "--fingerprint", fingerprint}, flags...)...)
	}
	v.fails(exitUsage, "--share: use identity", "partner", "add", maliCard, "--fingerprint", "F", "--share", "names")
	addMali(freeAddr(t))
	awaitObstacles(t, v, "no_address", "no_policy", "no_entry", "unreachable")
	maliV.fails(exitFailure, "another key", append(setUp, "--courier")...)
	maliV.ok("partner", "add", senCard, "--fingerprint", senPrint)
	awaitObstacles(t, maliV, "not_certified", "never_fetched", "no_policy", "no_entry", "no_file")

	v.ok("country", "setup", "--name", "DPAF", "--address", freeAddr(t))
	addMali(mali.Addr(0), "--replace", "--share", "reports")
	awaitObstacles(t, v, "no_listener", "no_report", "wrong_key")

	addMali(partnerAddr(t, mali, 0), "--replace")
	entry := strings.Replace(exampleEntry(t), `"specimen": true`, `"specimen": true, "releasable_to": ["MLI"], "caveats": ["informant"]`, 1)
	v.ok("entry", "add", writeFile(t, filepath.Join(dir, "entry.json"), []byte(entry)))
	for code, policy := range map[string]string{
		"unknown_caveat":       "grants: [{partner: MLI, groups: [identity]}]",
		"category_not_granted": "grants: [{partner: MLI, groups: [identity], categories: [facilitator]}]",
		"nothing_left":         "grants: [{partner: MLI, groups: [identity]}]\ncaveats: [{caveat: informant, withhold: [identity]}]",
	} {
		setPolicy(t, sen, policy)
		awaitObstacles(t, v, "no_listener", code, "partner_not_certified")
	}
}
