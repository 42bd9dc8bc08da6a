//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// disaster is Senegal's cluster with an edge post and the partner Mali, each behind a link of its own.
type disaster struct {
	*outpost
	mali       *clustertest.Cluster
	maliV      *cli
	maliLink   *clustertest.Link
	countryKey string
	// restoredAt is where the restored node listens for partners.
	restoredAt string
}

const grantToMali = "grants:\n  - partner: MLI\n    groups: [identity, documents]\n    reports: true\ncaveats: []\n"

func newDisaster(t *testing.T) *disaster { return newDisasterWith(t, "") }

// newDisasterWith runs the post and the partner on another program, unless binary is "".
func newDisasterWith(t *testing.T, binary string) *disaster {
	t.Helper()
	d := &disaster{outpost: newOutpost(t), maliLink: clustertest.NewLink(t)}
	d.maliLink.LeadTo(d.served)
	d.opt.Binary = binary
	listening := map[string]string{"listen.partners": "127.0.0.1:0"}
	d.mali = startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: listening, Binary: binary})
	d.maliV = newCLI(t, d.mali)
	first, _ := countrySetup(t, d.home)
	d.countryKey = filepath.Join(filepath.Dir(first), "country.key")
	d.homeV.ok("country", "setup", "--name", "DPAF", "--address", d.maliLink.Addr())
	card := filepath.Join(t.TempDir(), "card.txt")
	d.homeV.ok("partner", "card", card)
	var own struct{ Fingerprint string }
	must(t, json.Unmarshal([]byte(d.homeV.ok("country", "show", "--json")), &own))
	maliCard, maliPrint := countrySetup(t, d.mali)
	d.homeV.ok("partner", "add", maliCard, "--fingerprint", maliPrint)
	d.maliV.ok("partner", "add", card, "--fingerprint", own.Fingerprint)
	d.join()
	return d
}

// addEntry adds an entry with a releasable_to in JSON, and returns its path in the API.
func (d *disaster) addEntry(name, countries string) string {
	d.t.Helper()
	entry := strings.NewReplacer(`"specimen": true`, `"specimen": true, "releasable_to": `+countries, "DIALLO", name, "O00012345", "L"+name)
	var w client.EntryWritten
	call(d.t, d.home, 0, "POST", "/v1/entries", []byte(entry.Replace(exampleEntry(d.t))), "Idempotency-Key", "lost-"+name).decode(d.t, &w)
	return "/v1/entries/" + w.Id
}

func (d *disaster) patchEntry(path, patch string) {
	d.t.Helper()
	r := call(d.t, d.home, 0, "PATCH", path, []byte(patch), "If-Match", `"1"`, "Content-Type", "application/merge-patch+json")
	r.expect(d.t, http.StatusOK)
}

// waitHeld waits until a cluster holds the records at these paths.
func (d *disaster) waitHeld(c *clustertest.Cluster, paths ...string) {
	d.t.Helper()
	for _, path := range paths {
		until(d.t, patience, path+" is held", func() bool { return call(d.t, c, 0, "GET", path, nil).status == http.StatusOK })
	}
}

// backUp backs up a running node, and returns a function that restores and serves that backup.
func (d *disaster) backUp(dir string) (restore func() *cli) {
	d.t.Helper()
	key, file := filepath.Join(d.t.TempDir(), "key.txt"), filepath.Join(d.t.TempDir(), "b.vigie")
	var made struct{ Recipient string }
	must(d.t, json.Unmarshal([]byte(d.homeV.ok("backup", "key", "--out", key, "--json")), &made))
	d.homeV.ok("backup", "--config", filepath.Join(dir, "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	return func() *cli {
		d.restoredAt = freeAddr(d.t)
		return serveRestored(d.t, d.homeV, file, key, d.restoredAt)
	}
}

// reconnect lets a recipient reach the restored node, and waits for its answer.
func (d *disaster) reconnect(v *cli, who string) {
	d.t.Helper()
	v.has(v.ok("country", "returned"), who+" has not answered")
	map[string]*clustertest.Link{"MLI": d.maliLink, "post/kidira": d.link}[who].LeadTo(d.restoredAt)
	until(d.t, patience, who+" answers", func() bool { return !strings.Contains(v.ok("country", "returned"), who+" has not answered") })
}

// waitMaliFollows waits until Mali has the whole feed of the restored node.
func (d *disaster) waitMaliFollows(v *cli) {
	d.t.Helper()
	until(d.t, 2*patience, "Mali follows the new epoch", func() bool {
		var sent, got client.Partner
		must(d.t, json.Unmarshal([]byte(v.ok("partner", "show", "MLI", "--json")), &sent))
		must(d.t, json.Unmarshal([]byte(d.maliV.ok("partner", "show", "SEN", "--json")), &got))
		return got.Receiving.Epoch == sent.Sending.Epoch && got.Receiving.Size == sent.Sending.Size && got.Receiving.Behind == 0
	})
}

// TestE2ELostCluster loses the whole cluster after writes that only a post and a partner hold. Whichever answers first, both hold
// afterwards what they held before, and the audit export has the old log and says what is missing.
func TestE2ELostCluster(t *testing.T) {
	t.Parallel()
	for _, order := range [][]string{{"post/kidira", "MLI"}, {"MLI", "post/kidira"}} {
		t.Run(order[0][:3], func(t *testing.T) {
			t.Parallel()
			d := newDisaster(t)
			setPolicy(t, d.home, grantToMali)
			widened, narrowed := d.addEntry("SARRXA", `[]`), d.addEntry("KEBBEXO", `["MLI"]`)
			d.waitHeld(d.mali, narrowed)
			d.homeV.ok("match", "name", "Awa Nobody", "--purpose", "test", "--reason", "before the backup")
			restore := d.backUp(d.home.Dir(0))
			d.patchEntry(widened, `{"releasable_to":["MLI"]}`)
			d.patchEntry(narrowed, `{"releasable_to":[]}`)
			var report struct{ ID string }
			must(t, json.Unmarshal([]byte(d.homeV.ok("document", "add", "QX0158826", "--issuer", "SEN", "--status", "stolen", "--reported",
				"2026-03-01", "--reference", "PV 77", "--specimen", "--releasable-to", "MLI", "--json")), &report))
			private := d.addEntry("FAYEXI", `[]`)
			shared := []string{widened, "/v1/documents/" + report.ID, d.addEntry("NDIAYEXU", `["MLI"]`)}
			d.waitHeld(d.mali, shared...)
			d.waitHeld(d.post, shared...)
			d.home.Kill9(0)

			v := restore()
			certifyCountry(t, v, d.countryKey, filepath.Join(t.TempDir(), "again.txt"))
			for _, who := range order {
				d.reconnect(v, who)
			}
			d.waitMaliFollows(v)
			v.ok("cluster", "confirm", "--post", "kidira", "--reason", "still ours")
			var last client.EntryWritten
			file := writeFile(t, filepath.Join(t.TempDir(), "entry.json"), []byte(exampleEntry(t)))
			must(t, json.Unmarshal([]byte(v.ok("entry", "add", file, "--json")), &last))
			d.waitHeld(d.post, "/v1/entries/"+last.Id)
			for _, path := range append([]string{narrowed, private}, shared...) {
				d.waitHeld(d.post, path)
				held, released := call(t, d.mali, 0, "GET", path, nil).status == http.StatusOK,
					strings.Contains(string(v.get(path)), `["MLI"]`)
				if want := slices.Contains(shared, path); held != want || released != want {
					t.Errorf("%s: held by Mali %v, releasable %v, want %v", path, held, released, want)
				}
			}
			v.has(string(v.get(shared[2])), "arrest warrant") // Only the post had the case.
			v.has(v.ok("country", "returned"), "not stored by MLI", "check releasable_to")
			checkRestoredAudit(v, 1)
			checkRestoredAudit(d.backUp(v.env["HOME"])(), 2)
		})
	}
}

// checkRestoredAudit checks the list, the verification and the export of a node that has so many restores behind it.
func checkRestoredAudit(v *cli, restores int) {
	t := v.t
	t.Helper()
	for _, newest := range []string{"--newest=false", "--newest"} {
		searches := 0
		for cursor, more := "", true; more; more = cursor != "" {
			var page client.AuditPage
			text := v.ok("audit", "list", "--json", "--limit", "7", "--cursor="+cursor, newest)
			must(t, json.Unmarshal([]byte(text), &page))
			searches, cursor = searches+strings.Count(text, "before the backup"), page.Next
		}
		if searches != 1 {
			t.Errorf("%s lists the search from before the restore %d times", newest, searches)
		}
	}
	v.has(v.ok("audit", "list"), "MISSING", "between the backup and its restore")
	v.has(v.ok("audit", "verify", "--config", filepath.Join(v.env["HOME"], "vigie.yaml")), "before a restore", "MISSING")
	v.has(string(v.get("/v1/audit/verification")), `"intact":true`, "earlier_events", fmt.Sprintf(`"missing_logs":%d`, restores))

	admin, file := signInRestored(v, fmt.Sprint("court.awa", restores)), filepath.Join(t.TempDir(), "journal.zip")
	export := func() string {
		since := time.Now().UTC().AddDate(0, 0, -1).Format(time.DateOnly)
		admin.ok("audit", "export", "--to", file, "--since", since, "--recipient", "Tribunal de Dakar", "--reason", "requisition 1/2026")
		return admin.ok("audit", "verify", file)
	}
	if said := export(); strings.Contains(said, "without a gap") || strings.Count(said, "between the backup and its restore") != restores {
		t.Errorf("the export hides a gap:\n%s", said)
	}
	v.has(string(readZip(t, file)["journal.html"]), "before the backup", "entre la sauvegarde et sa restauration")
	if restores > 1 {
		must(t, os.RemoveAll(filepath.Join(v.env["HOME"], "data", "audit-before", "audit-before")))
		v.has(export(), "damaged")
		v.has(v.ok("audit", "list"), "no readable copy")
		v.has(string(v.get("/v1/audit/verification")), `"intact":false`)
	}
}

// TestE2ELostPolicy: only the sharing policy changed after the backup. Mali keeps its entry until a person has decided.
func TestE2ELostPolicy(t *testing.T) {
	t.Parallel()
	d := newDisaster(t)
	entry := d.addEntry("SARRXA", `["MLI"]`)
	d.waitHeld(d.post, entry)
	restore := d.backUp(d.home.Dir(0))
	setPolicy(t, d.home, grantToMali)
	setPolicy(t, d.home, grantToMali) // The restored cluster will not reach this version.
	d.waitMaliFollows(d.homeV)
	d.waitHeld(d.mali, entry)
	d.home.Kill9(0)

	v := restore()
	certifyCountry(t, v, d.countryKey, filepath.Join(t.TempDir(), "again.txt"))
	d.reconnect(v, "MLI")
	d.reconnect(v, "post/kidira")
	v.has(v.ok("country", "returned"), "sharing policy that is lost", filepath.Base(entry), "no longer shown to MLI")
	v.has(v.ok("partner", "show", "MLI"), "not even withdrawals")
	partnerSettled(t, v, "MLI", 0)
	v.fails(exitFailure, "country returned", "partner", "export", "MLI", filepath.Join(t.TempDir(), "early.vigie"))
	v.has(v.ok("country", "resume", "MLI", "--reason", "too early", "--dry-run"), "MLI will no longer find: ")
	d.waitHeld(d.mali, entry)

	v.ok("partner", "policy", "set", writeFile(t, filepath.Join(t.TempDir(), "policy.yaml"), []byte("revision: 0\n"+grantToMali)))
	v.fails(exitFailure, "Not found", "country", "resume", "GMB", "--reason", "no partner")
	partnerSettled(t, v, "MLI", 1)
	v.lacks(v.tell("country", "resume", "MLI", "--reason", "the policy is as before"), "no longer find")
	d.waitMaliFollows(v)
	d.waitHeld(d.mali, entry)
}

// signInRestored makes an administrator's account on a restored node, and signs in with it.
func signInRestored(v *cli, login string) *cli {
	v.t.Helper()
	var u struct {
		Password string `json:"one_time_password"`
	}
	must(v.t, json.Unmarshal([]byte(v.ok("user", "add", login, "--role", "administrator", "--json")), &u))
	link := writeFile(v.t, filepath.Join(v.env["HOME"], login+".json"), readFile(v.t, v.env["VIGIE_CONTEXT"]))
	admin := &cli{t: v.t, env: map[string]string{"VIGIE_CONTEXT": link, "HOME": v.t.TempDir()}}
	if code, out, errs := admin.run(v.t.Context(), u.Password+"\nanother long sentence\n", "login", login); code != exitOK {
		v.t.Fatalf("login: exit %d %s %s", code, out, errs)
	}
	return admin
}
