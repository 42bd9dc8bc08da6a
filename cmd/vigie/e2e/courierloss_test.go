//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2ECourierLoss: Senegal and Mali have no link and exchange files. Senegal learns from
// Mali's that its list was verified there; after its only node burnt down, another one gives
// back what Senegal had signed after the backup, and Mali takes its word again.
func TestE2ECourierLoss(t *testing.T) {
	t.Parallel()
	set := map[string]string{"listen.partners": "127.0.0.1:0"}
	n := &neighbours{
		sen:  startNodes(t, clustertest.Options{Nodes: 1, Country: "SEN", Set: set}),
		mali: startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: set}),
	}
	n.senV, n.maliV = newCLI(t, n.sen), newCLI(t, n.mali)
	n.senCard, n.senPrint = countrySetup(t, n.sen)
	maliCard, maliPrint := countrySetup(t, n.mali)
	n.senV.ok("partner", "add", maliCard, "--fingerprint", maliPrint, "--courier")
	n.maliV.ok("partner", "add", n.senCard, "--fingerprint", n.senPrint, "--courier")
	setPolicy(t, n.sen, "grants:\n  - partner: MLI\n    groups: [identity, documents, case]\ncaveats: []\n")
	dir := t.TempDir()
	write := func(name string) string {
		t.Helper()
		entry := strings.NewReplacer(`"specimen": true`, `"specimen": true, "releasable_to": ["MLI"]`, "DIALLO", name, "O00012345", "L"+name).Replace(exampleEntry(t))
		r := call(t, n.sen, 0, "POST", "/v1/entries", []byte(entry), "Idempotency-Key", "courier-"+name)
		r.expect(t, http.StatusCreated)
		var w client.EntryWritten
		r.decode(t, &w)
		return w.Id
	}
	carry := func(from *cli, country string, to *cli, args ...string) {
		t.Helper()
		file := filepath.Join(dir, "by-hand.vigie")
		from.ok(append([]string{"partner", "export", country, file}, args...)...)
		to.ok("partner", "import", file)
	}
	shown := func(v *cli, country string) (p client.Partner) {
		t.Helper()
		must(t, json.Unmarshal([]byte(v.ok("partner", "show", country, "--json")), &p))
		return p
	}

	write("SARRXA")
	partnerSettled(t, n.senV, "MLI", 1)
	carry(n.senV, "MLI", n.maliV)
	key, file := filepath.Join(dir, "key.txt"), filepath.Join(dir, "b.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(n.senV.ok("backup", "key", "--out", key, "--json")), &made))
	must(t, n.sen.Stop(0))
	n.senV.ok("backup", "--config", filepath.Join(n.sen.Dir(0), "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	must(t, n.sen.Restart(t.Context(), 0))
	later := write("KEBBEXO")
	partnerSettled(t, n.senV, "MLI", 2)
	carry(n.senV, "MLI", n.maliV, "--from", strconv.FormatInt(shown(n.maliV, "SEN").Receiving.Size, 10))
	n.until(t, "the second file", "Mamadou Kebbexo", later, true)
	partnerSettled(t, n.maliV, "SEN", 0)
	carry(n.maliV, "SEN", n.senV)
	n.senV.has(n.senV.ok("partner", "show", "MLI"), "signed by both")
	must(t, n.sen.Stop(0))

	v := serveRestored(t, n.senV, file, key, freeAddr(t))
	left := strconv.FormatInt(shown(v, "MLI").Sending.Loss.Left, 10)
	v.has(v.ok("partner", "show", "MLI"), "--lost-after "+left)
	v.fails(exitFailure, "Not found", "entry", "get", later)
	certifyCountry(t, v, filepath.Join(filepath.Dir(n.senCard), "country.key"), filepath.Join(dir, "again.txt"))
	partnerSettled(t, v, "MLI", 1)
	v.fails(exitFailure, "country returned", "partner", "export", "MLI", filepath.Join(dir, "early.vigie"))
	v.has(v.ok("country", "returned"), "MLI has not answered", "--lost-after "+left)
	v.ok("country", "new-epoch", "--reason", "another epoch while the courier is away")
	certifyCountry(t, v, filepath.Join(filepath.Dir(n.senCard), "country.key"), filepath.Join(dir, "third.txt"))
	carry(n.maliV, "SEN", v, "--lost-after", "999") // A wrong number leaves the copies out.
	v.has(v.ok("country", "returned"), "could not be recovered: "+later)
	carry(n.maliV, "SEN", v, "--lost-after", left)
	v.has(v.ok("entry", "get", later), "KEBBEXO", "arrest warrant")
	v.has(v.ok("partner", "show", "MLI"), "1 items as signed")

	partnerSettled(t, v, "MLI", 2)
	carry(v, "MLI", n.maliV)
	if l := shown(n.maliV, "SEN").Receiving; l.Epoch < 2 || l.Entries != 2 || l.Quarantine != "" {
		t.Errorf("Mali after the next epoch's file: %+v", l)
	}
	n.until(t, "the entry after all", "Mamadou Kebbexo", later, true)
}
