//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/note"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist/feed"
)

// takeSnapshot copies the stopped home's folder. putBack leaves the home stopped, with that copy and without links.
func (d *disaster) takeSnapshot() (putBack func()) {
	data, snapshot := filepath.Join(d.home.Dir(0), "data"), filepath.Join(d.home.Dir(0), "snapshot")
	must(d.t, d.home.Stop(0))
	must(d.t, exec.Command("cp", "-a", data, snapshot).Run())
	must(d.t, d.home.Restart(d.t.Context(), 0))
	d.leadLinks(partnerAddr(d.t, d.home, 0))
	return func() {
		d.leadLinks("")
		must(d.t, d.home.Stop(0))
		must(d.t, os.RemoveAll(data))
		must(d.t, os.Rename(snapshot, data))
	}
}

func (d *disaster) leadLinks(address string) {
	d.link.LeadTo(address)
	d.maliLink.LeadTo(address)
}

func (d *disaster) holds(c *clustertest.Cluster, path string) bool {
	return call(d.t, c, 0, "GET", path, nil).status == http.StatusOK
}

func (d *disaster) waitGone(c *clustertest.Cluster, path string) {
	d.t.Helper()
	until(d.t, patience, path+" is gone", func() bool { return !d.holds(c, path) })
}

func TestE2ESnapshotPutBack(t *testing.T) {
	t.Parallel()
	several := []string{"FAYEXI", "BAXO", "SOWXE", "GUEYEXA"}
	for name, c := range map[string]struct {
		writes []string
		shift  time.Duration
	}{"untouched": {}, "written first": {several, 0}, "clock behind": {several, -time.Hour}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			checkSnapshotPutBack(newDisaster(t), c.writes, c.shift)
		})
	}
}

// checkSnapshotPutBack loses a new entry and a withdrawal. writes are the persons who are listed before the home learns of that.
func checkSnapshotPutBack(d *disaster, writes []string, clockShift time.Duration) {
	t := d.t
	setPolicy(t, d.home, grantToMali)
	withdrawn, later := d.addEntry("SARRXA", `["MLI"]`), d.addEntry("KEBBEXO", `["MLI"]`)
	recipients := []*clustertest.Cluster{d.post, d.mali}
	for _, c := range recipients {
		d.waitHeld(c, withdrawn, later)
	}
	gate, chief := newKeyHolder(t, d.home, "--role", "officer"), newKeyHolder(t, d.home, "--role", "supervisor")
	putBack := d.takeSnapshot()
	d.homeV.ok("entry", "withdraw", filepath.Base(withdrawn), "--reason", "acquitted")
	wanted := []string{d.addEntry("NDIAYEXU", `["MLI"]`)}
	for _, c := range recipients {
		d.waitHeld(c, wanted...)
	}
	putBack()

	o := newOperator(t, d.home, 0)
	o.words["NAME"], o.words["KEYFILE"] = "kidira", d.countryKey
	if clockShift == 0 {
		o.follow("Snapshot put back", 1)
	} else {
		restartShifted(t, d.home, 0, clockShift)
	}
	for _, name := range writes {
		wanted = append(wanted, d.addEntry(name, `["MLI"]`))
	}
	d.leadLinks(partnerAddr(t, d.home, 0))
	until(t, patience, "the administrator's key goes on", func() bool { return !d.holds(d.home, "/v1/me") })
	d.homeV.fails(exitFailure, "user reset-password", "status")
	gate.ok(append([]string{"match", "name", "SARRXA"}, forTest...)...)
	chief.ok("hit", "list")
	chief.fails(exitFailure, "access_unconfirmed", "entry", "list")
	o.words["LOGIN"] = "admin"
	o.input = regexp.MustCompile(`one-time password +(\S+)`).FindStringSubmatch(o.follow("Lost password", 1))[1] + "\na new long sentence\n"
	o.follow("Lost password", 2)
	o.until([]string{"GONE BACK IN TIME"}, "status")
	until(t, patience, "both answer", func() bool { return !strings.Contains(o.ok("country", "returned"), "has not answered") })
	o.has(o.follow("Snapshot put back", 3), filepath.Base(wanted[0]), filepath.Base(withdrawn), "suspended", "offline key signs")
	o.has(o.ok("audit", "list", "--json", "--newest"), "put back to a snapshot")
	o.follow("Confirm access", 1)
	chief.ok("entry", "list")
	o.follow("Sign with the offline key", 1, 2, 3)
	if strings.Contains(o.ok("status"), "until you decide") {
		t.Fatalf("Mali is held back:\n%s", o.ok("country", "returned"))
	}
	fresh := d.addEntry("DIOPXU", `["MLI"]`)
	o.ok("entry", "withdraw", filepath.Base(later), "--reason", "found")
	d.waitMaliFollows(o.cli)
	for _, c := range recipients {
		d.waitGone(c, later)
		d.waitHeld(c, wanted...)
		if d.holds(c, withdrawn) {
			t.Error("the withdrawn person is wanted again")
		}
	}
	o.has(o.follow("Confirm access", 1, 2, 3, 4), "NO NEW ENTRIES")
	d.waitHeld(d.post, fresh)
	if status := o.ok("status"); strings.Contains(status, "RECOVERY") {
		t.Errorf("tasks are left:\n%s", status)
	}
}

// TestE2ESnapshotNeedsProof: neither a claim, nor a checkpoint under another key, nor a true one that is not lost, begins a recovery.
func TestE2ESnapshotNeedsProof(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	v, address := newCLI(t, c), partnerAddr(t, c, 0)
	card, _ := countrySetup(t, c)
	own, err := feed.ParseCard(string(readFile(t, card)))
	must(t, err)
	mali, maliCard, fingerprint := newAsPartner(t, "MLI")
	v.ok("partner", "add", maliCard, "--fingerprint", fingerprint)
	partnerSettled(t, v, "MLI", 0)
	mali.follow(address, own)
	_, genuine := mali.get(address, "checkpoint?bodies=8")
	head, _ := mali.ratchet.HeadCheckpoint()
	head.Size = 99
	signer, err := note.NewSigner(mali.border.Signers[0].Secret)
	must(t, err)
	forged, err := head.Sign(signer)
	must(t, err)

	for want, checkpoint := range map[int][]byte{http.StatusBadRequest: forged, http.StatusServiceUnavailable: genuine} {
		claim, err := mali.web.Get("https://" + address + "/feed/1/checkpoint?bodies=8&epoch=1&from=99&held=1")
		must(t, err)
		must(t, claim.Body.Close())
		body, err := feed.HandIn{Checkpoint: checkpoint, Buckets: []feed.HeldBucket{}, Last: true}.Encode()
		must(t, err)
		proof, err := mali.web.Post("https://"+address+"/feed/1/held", "", bytes.NewReader(body))
		must(t, err)
		must(t, proof.Body.Close())
		if claim.StatusCode != http.StatusConflict || proof.StatusCode != want {
			t.Errorf("the claim gets %d and its proof %d, want 409 and %d", claim.StatusCode, proof.StatusCode, want)
		}
	}
	if partnerSettled(t, v, "MLI", 0).Sending.Epoch != 1 {
		t.Error("a claim has opened an epoch")
	}
	v.fails(exitFailure, "nothing to confirm", "cluster", "confirm", "--reason", "no restore")
}

// TestE2EPostInQuarantineIsNamed: a home whose keys are being replaced takes no proof, so its post goes on refusing the list.
func TestE2EPostInQuarantineIsNamed(t *testing.T) {
	t.Parallel()
	d := newDisaster(t)
	d.homeV.ok("country", "replace-keys", "--reason", "a disk went missing")
	d.waitHeld(d.post, d.addEntry("KEBBEXO", `[]`))
	putBack := d.takeSnapshot()
	d.waitHeld(d.post, d.addEntry("SARRXA", `[]`))
	putBack()
	must(t, d.home.Restart(t.Context(), 0))
	d.addEntry("FAYEXI", `[]`)
	d.addEntry("BAXO", `[]`)
	d.leadLinks(partnerAddr(t, d.home, 0))
	const named = "Post kidira has this cluster's list IN QUARANTINE"
	d.homeV.until([]string{named}, "status")
	d.homeV.has(d.homeV.ok("cluster", "post", "list"), "IN QUARANTINE")
	_, out, _ := d.homeV.run(t.Context(), "", "doctor", "--config", filepath.Join(d.home.Dir(0), "vigie.yaml"))
	d.homeV.has(out, named)
}

// TestE2ERestoreAsksWhoStays restores a backup at a new address.
func TestE2ERestoreAsksWhoStays(t *testing.T) {
	t.Parallel()
	d := newDisaster(t)
	setPolicy(t, d.home, grantToMali)
	setPolicy(t, d.mali, strings.Replace(grantToMali, "MLI", "SEN", 1))
	withdrawn, duplicate := d.addEntry("SARRXA", `["MLI"]`), d.addEntry("KEBBEXO", `[]`)
	d.homeV.ok("user", "add", "dismissed", "--role", "officer")
	o := newOperator(t, d.home, 0)
	var key struct{ Recipient string }
	must(t, json.Unmarshal([]byte(o.typeLine("vigie backup key --out backup.key --json")), &key))
	o.typeLine("vigie backup --config /etc/vigie/vigie.yaml --to vigie.backup --recipient " + key.Recipient)
	atMali := &disaster{outpost: &outpost{t: t, home: d.mali}}
	held := []string{d.addEntry("NDIAYEXU", `[]`), atMali.addEntry("TRAOREXI", `["SEN"]`)}
	d.waitHeld(d.post, held...)
	d.waitHeld(d.mali, withdrawn)
	d.leadLinks("")
	d.home.Kill9(0)
	must(t, os.RemoveAll(filepath.Join(d.home.Dir(0), "data")))
	must(t, os.Remove(o.env["VIGIE_CONTEXT"]))

	o.has(o.follow("Restore a backup", 1), "Brought back", "kidira", "dismissed", "API keys")
	o.has(o.follow("Confirm access", 1), "dismissed", "Post kidira gets withdrawals but NO NEW", "MLI has not answered", "--replace")
	fresh := []string{d.addEntry("FAYEXI", `[]`), atMali.addEntry("KEITAXO", `["SEN"]`)}
	d.waitHeld(d.home, held[1], fresh[1])
	announceAddress(d, o)
	o.ok("entry", "withdraw", filepath.Base(withdrawn), "--reason", "found")
	d.waitGone(d.mali, withdrawn)
	d.waitGone(d.post, withdrawn)
	var again client.EntryWritten
	file := writeFile(t, filepath.Join(o.dir, "again.json"), []byte(strings.ReplaceAll(exampleEntry(t), "DIALLO", "KEBBEXO")))
	must(t, json.Unmarshal([]byte(o.ok("entry", "add", file, "--json")), &again))
	successor := "/v1/entries/" + again.Id
	o.ok("entry", "merge", filepath.Base(duplicate), "--into", filepath.Base(successor), "--reason", "one person")
	d.waitHeld(d.post, successor)
	d.waitGone(d.post, duplicate)
	for i := range held {
		if !d.holds(d.post, held[i]) || d.holds(d.post, fresh[i]) {
			t.Errorf("the unconfirmed post must keep %s, and must not get %s", held[i], fresh[i])
		}
	}
	d.postV.has(d.postV.ok("status"), "THIS POST GETS NO NEW ENTRIES")

	o.fails(exitFailure, "no edge post of this name", "cluster", "confirm", "--post", "rosso", "--reason", "mistyped")
	o.words["NAME"] = "kidira"
	o.follow("Confirm access", 2, 3, 4)
	d.waitHeld(d.post, fresh...)
	if said := o.ok("status") + d.postV.ok("status"); strings.Contains(said, "NO NEW ENTRIES") || strings.Contains(said, "RECOVERY") {
		t.Errorf("tasks are left:\n%s", said)
	}
}

// announceAddress follows the runbook at home, at the partner and at the post.
func announceAddress(d *disaster, o *operator) {
	t := d.t
	o.words["NAME"], o.words["ADDRESS"], o.words["KEYFILE"] = "DPAF", partnerAddr(t, d.home, 0), d.countryKey
	o.follow("Sign with the offline key", 1, 2, 3)
	o.follow("New address", 1)
	var own struct{ Fingerprint string }
	must(t, json.Unmarshal([]byte(o.ok("country", "show", "--json")), &own))
	partner, post := newOperator(t, d.mali, 0), newOperator(t, d.post, 0)
	partner.words["FINGERPRINT"], post.words["ADDRESS"] = own.Fingerprint, o.words["ADDRESS"]
	writeFile(t, filepath.Join(partner.dir, "card.txt"), readFile(t, filepath.Join(o.dir, "card.txt")))
	partner.follow("New address", 2)
	post.follow("New address", 3)
}

// TestE2EReturnedEntryInAnEdition: of two persons who were imported after the backup, the next edition lacks one.
func TestE2EReturnedEntryInAnEdition(t *testing.T) {
	t.Parallel()
	d, file := newDisaster(t), filepath.Join(t.TempDir(), "list.csv")
	rows := []string{"Ali XARR;1980-03-14;;;", "Awa XOL;1985-06-17;A0123456;;", "Omar XUM;1979-01-20;;;"}
	d.homeV.ok(makeImport(t, file, rows[:1], "--source", "Mbour")...)
	restore := d.backUp(d.home.Dir(0))
	d.homeV.ok(makeImport(t, file, rows, "--source", "Mbour")...)
	d.postV.until([]string{"Home's list: 3 entries"}, "status")
	d.home.Kill9(0)
	v := restore()
	d.reconnect(v, "post/kidira")
	_, out, _ := v.run(t.Context(), "", makeImport(t, file, rows[:2], "--source", "Mbour", "--withdraw-gone")...)
	v.has(out, "0 added", "1 gone", "Omar XUM", "came back after a restore")
	v.has(v.ok("entry", "list", "--status", "active"), "XUM")
}

// TestE2ETheftListsChanges reports a theft with a time that is too late, and then corrects it.
func TestE2ETheftListsChanges(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	d := &disaster{outpost: &outpost{t: t, home: c}}
	d.addEntry("SARRXA", `[]`)
	withdrawn := filepath.Base(d.addEntry("KEBBEXO", `[]`))
	chief := newAccount(t, c, "chief", "administrator", 1)
	since := time.Now()
	intruder := newAccount(t, c, "intruder", "administrator", 0)
	intruder.ok("entry", "withdraw", withdrawn, "--reason", "a friend")
	newAccount(t, c, "clerk", "officer", 1)
	tooLate := time.Now()
	added := filepath.Base(d.addEntry("FAYEXI", `[]`))

	report := func(since time.Time, flags ...string) []string {
		return append([]string{"cluster", "stolen", c.Name(0), "--since", since.Format(time.RFC3339Nano)}, flags...)
	}
	if out := chief.until([]string{added, "Make a backup now"}, report(tooLate)...); strings.Contains(out, withdrawn) {
		t.Errorf("a change before --since is listed:\n%s", out)
	}
	chief.ok("user", "add", "successor", "--role", "administrator")
	var theft client.Theft
	must(t, json.Unmarshal([]byte(chief.ok(report(since, "--json")...)), &theft))
	if got := theft.Changes; len(got) != 2 || got[0].Record != withdrawn || got[0].Op != "withdraw" || got[0].By != "intruder" {
		t.Errorf("the changes: %+v", got)
	}
	if got := strings.Join(theft.DisabledAccounts, " "); got != "intruder" {
		t.Errorf("disabled: %q", got)
	}
	chief.has(chief.ok("status"), "took off: "+withdrawn, "lists all: "+added)
}
