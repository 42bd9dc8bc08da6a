//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist/feed"
)

// TestE2EPartnerRestore: a cluster that was restored from a backup has its partners, asks
// for a signature of the next epoch, and is then believed again by a partner that knows
// what came after the backup.
func TestE2EPartnerRestore(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	v, dir := newCLI(t, c), t.TempDir()
	card, _ := countrySetup(t, c)
	own, err := feed.ParseCard(string(readFile(t, card)))
	must(t, err)
	mali, maliCard, read := newAsPartner(t, "MLI")
	v.ok("partner", "add", maliCard, "--fingerprint", read)
	setPolicy(t, c, "grants:\n  - partner: MLI\n    groups: [identity]\ncaveats: []\n")
	entry := releasable(t)
	partnerSettled(t, v, "MLI", 0)

	key, file := filepath.Join(dir, "key.txt"), filepath.Join(dir, "b.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(v.ok("backup", "key", "--out", key, "--json")), &made))
	must(t, c.Stop(0))
	v.ok("backup", "--config", filepath.Join(c.Dir(0), "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	must(t, c.Restart(t.Context(), 0))
	// What follows is not in the backup, but the partner has it.
	call(t, c, 0, "POST", "/v1/entries", entry, "Idempotency-Key", "after-backup").expect(t, http.StatusCreated)
	partnerSettled(t, v, "MLI", 1)
	mali.follow(partnerAddr(t, c, 0), own)
	must(t, c.Stop(0))

	addr := freeAddr(t)
	n := serveRestored(t, v, file, key, addr)
	n.has(n.ok("partner", "list"), "MLI", read)
	n.has(n.ok("country", "show"), "not good for epoch 1")
	signatureDue(t, n, "1")
	certifyCountry(t, n, filepath.Join(filepath.Dir(card), "country.key"), filepath.Join(dir, "again.txt"))
	n.has(n.ok("country", "returned"), "MLI has not answered") // This partner gives nothing back.
	n.runPreviewed("could not count the whole cost", "country", "resume", "MLI", "--reason", "it cannot answer")
	if news := mali.renewed(addr); news != feed.Cut {
		t.Errorf("the restored country is %q to a partner that holds more", news)
	}
	partnerSettled(t, n, "MLI", 0)
	signatureDue(t, n, "0")
}

// signatureDue checks the metric that the alert goes by.
func signatureDue(t *testing.T, v *cli, want string) {
	t.Helper()
	if !strings.Contains(string(v.get("/metrics")), "vigie_partner_signature_due "+want+"\n") {
		t.Errorf("the metric is not %s", want)
	}
}

// releasable is an entry that may go to Mali.
func releasable(t *testing.T) []byte {
	t.Helper()
	var in client.EntryInput
	must(t, json.Unmarshal([]byte(exampleEntry(t)), &in))
	in.ReleasableTo = []client.Country{"MLI"}
	return mustJSON(t, in)
}

// serveRestored restores a backup and serves it until the test ends.
func serveRestored(t *testing.T, v *cli, file, key, partners string) *cli {
	t.Helper()
	dir := t.TempDir()
	conf, link := filepath.Join(dir, "vigie.yaml"), filepath.Join(dir, "context.json")
	v.ok("restore", file, "--identity", key, "--config", conf, "--data-dir", filepath.Join(dir, "data"), "--name", "phoenix", "--api", freeAddr(t), "--cluster", freeAddr(t),
		"--set", "faces.engine=off", "--set", "listen.partners="+partners, "--context", link, "--reason", "the test burnt down",
		"--keep-access")
	ctx, stop := context.WithCancel(t.Context())
	served := make(chan int, 1)
	go func() {
		code, _, _ := v.run(ctx, "", "serve", "--config", conf)
		served <- code
	}()
	t.Cleanup(func() {
		stop()
		if code := <-served; code != exitOK {
			t.Errorf("serve ended with %d", code)
		}
	})
	n := &cli{t: t, env: map[string]string{"VIGIE_CONTEXT": link, "HOME": dir}}
	for deadline := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		code, text, errs := n.run(t.Context(), "", "country", "show")
		if code == exitOK {
			return n
		}
		if time.Now().After(deadline) {
			t.Fatalf("the restored node does not answer: %s %s", text, errs)
		}
	}
}
