//go:build e2e

package e2e

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// referredName is the listed person of these tests, and plantedName what the officer types of the traveller.
const referredName, plantedName = "Zerbinetta Wxohalt", "Referredwitness"

// desk is an officer who refers travellers, and somebody of the second line at another node.
type desk struct {
	*hitWorld
	// photo is a file that begins as a JPEG does. No node decodes an attached photo.
	photo string
}

func newDesk(t *testing.T, c *clustertest.Cluster, officer, second *cli) *desk {
	image := make([]byte, 600_000) // Random bytes can't be compressed, and these outweigh a backup.
	_, _ = rand.Read(image)
	copy(image, "\xff\xd8\xff")
	return &desk{&hitWorld{t: t, c: c, officer: officer, second: second}, writeFile(t, filepath.Join(t.TempDir(), "live.jpg"), image)}
}

// refer passes the first candidate or document of a lead on, and returns the record and what the officer was told of the
// attachment.
func (d *desk) refer(lead string, flags ...string) (taken client.VerdictTaken, note string) {
	d.t.Helper()
	args := []string{"hit", "report", "--lead", "-", "--verdict", "possible", "--photo", d.photo, "--name", plantedName, "--json"}
	code, out, note := d.officer.run(d.t.Context(), lead, append(args, flags...)...)
	if code != exitOK || json.Unmarshal([]byte(out), &taken) != nil {
		d.t.Fatalf("refer: exit %d %s%s", code, out, note)
	}
	return taken, note
}

// referName searches the listed name and refers the traveller, whose attachment must be taken.
func (d *desk) referName() string {
	d.t.Helper()
	taken, note := d.refer(d.match(d.officer, referredName))
	d.officer.has(note, "is attached")
	return taken.Id
}

// awaitTraveller waits until the second line sees the traveller of a record, and compares the photo.
func (d *desk) awaitTraveller(record string) {
	d.t.Helper()
	dir := d.t.TempDir()
	until(d.t, patience, "the second line does not see the traveller", func() bool {
		_, out, _ := d.second.run(d.t.Context(), "", "hit", "traveller", record, "--photos", dir)
		return strings.Contains(out, plantedName)
	})
	if !bytes.Equal(readFile(d.t, filepath.Join(dir, record+"-1-traveller.jpg")), readFile(d.t, d.photo)) {
		d.t.Error("the second line sees another photo")
	}
}

// countAttachments counts the files of attachments on all nodes.
func countAttachments(t *testing.T, c *clustertest.Cluster) (n int) {
	for i := range c.Len() {
		files, err := filepath.Glob(filepath.Join(c.Dir(i), "data", "referrals", "*.*.*"))
		must(t, err)
		n += len(files)
	}
	return n
}

func awaitAttachments(t *testing.T, c *clustertest.Cluster, want int) {
	t.Helper()
	until(t, patience, "the nodes hold another number of attachments", func() bool { return countAttachments(t, c) == want })
}

// awaitInBackground starts 'vigie hit await', and returns a function that waits for what it prints.
func (d *desk) awaitInBackground(record string) func() string {
	told := make(chan string, 1)
	go func() {
		_, out, errs := d.officer.run(d.t.Context(), "", "hit", "await", record)
		told <- out + errs
	}()
	return func() string { return <-told }
}

// TestE2EReferral: the traveller of a referral is seen by the second line at another node, lies on one disk alone, and
// goes with the decision or the entry, unless it is a hit. The officer learns the decision, and nothing of a discreet alert.
func TestE2EReferral(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2})
	admin := newCLI(t, c)
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 1))
	entry, watched := d.enrols(referredName, watchlist.ActionLocate), d.enrols("Quirinella Wxowatch", watchlist.ActionDiscreetCheck)
	awaitLevel(t, c)

	ruledOut := d.referName()
	told := d.awaitInBackground(ruledOut)
	d.awaitTraveller(ruledOut)
	d.second.has(d.second.ok("hit", "list"), referredName, "first.line")
	d.officer.has(d.officer.ok("hit", "traveller", ruledOut), plantedName)
	d.second.has(d.second.ok("hit", "list", "--at-post"), ruledOut)
	d.second.fails(exitFailure, "decide first", "hit", "follow-up", ruledOut, "--measure", "arrested")
	awaitAttachments(t, c, 1)
	d.second.ok("hit", "decide", ruledOut, "--verdict", "not_same_person", "--ground", "face_compared")
	d.officer.has(told(), "not_same_person", "Not this person")
	d.second.has(d.second.ok("hit", "traveller", ruledOut), "none is kept")
	d.officer.fails(exitFailure, "403", "hit", "traveller", ruledOut)
	awaitAttachments(t, c, 0)

	hit := d.referName()
	d.awaitTraveller(hit)
	d.second.ok("hit", "decide", hit, "--verdict", "confirmed", "--ground", "fingerprints")
	d.second.fails(exitFailure, "measure_not_allowed", "hit", "follow-up", hit, "--measure", "handed_over")
	d.second.ok("hit", "follow-up", hit, "--measure", "released")
	if out := d.second.ok("hit", "list", "--status", "confirmed", "--entry", watched); strings.Contains(out, hit) {
		t.Errorf("another entry's hits:\n%s", out)
	}
	d.second.has(d.second.ok("hit", "list", "--status", "confirmed", "--entry", entry), hit, "released")

	d.match(d.officer, "Quirinella Wxowatch")
	alert := d.waits(0, watched, 0)
	d.officer.until([]string{"3 searches at this node, 2 with a lead", "confirmed, released", referredName}, "hit", "shift")
	if out := d.officer.ok("hit", "shift", "--json"); strings.Contains(out, alert.Id) || strings.Contains(out, watched) {
		t.Errorf("the officer learns of a discreet alert:\n%s", out)
	}

	awaitAttachments(t, c, 2)
	d.referDocument(admin)
	waiting := d.referWhileCutOff(hit)
	awaitAttachments(t, c, 3)
	d.checkNoOtherCopy()
	admin.ok("entry", "withdraw", entry, "--reason", "end of the test")
	admin.ok("entry", "erase", entry, "--reason", "end of the test")
	d.awaitTraveller(waiting)
	d.second.ok("hit", "follow-up", waiting, "--measure", "released")
	d.awaitTraveller(waiting)
	for i := range c.Len() {
		restartShifted(t, c, i, 11*time.Minute)
	}
	awaitAttachments(t, c, 2)
	d.awaitTraveller(hit)
}

// awaitLevel waits until every node knows that all run this release, as attachments need.
func awaitLevel(t *testing.T, c *clustertest.Cluster) {
	t.Helper()
	for i := range c.Len() {
		until(t, patience, "the feature level is not raised", func() bool { return clusterStatus(t, c, i).Reader >= 8 })
	}
}

// searchStolen reports a document as stolen, and returns the officer's lead on it.
func (d *desk) searchStolen(admin *cli) (lead string) {
	admin.ok("document", "add", "S61937204", "--issuer", "UTO", "--status", "stolen", "--reported", "2026-03-01", "--reference", "SPECIMEN")
	until(d.t, patience, "the document is not reported", func() bool {
		lead = d.officer.ok("match", "document", "S61937204", "--issuer", "UTO", "--purpose", "test", "--reason", "end-to-end", "--json")
		return strings.Contains(lead, "receipt")
	})
	return lead
}

// referDocument: a stolen passport without a candidate goes through to a decision.
func (d *desk) referDocument(admin *cli) {
	lead := d.searchStolen(admin)
	taken, _ := d.refer(lead)
	d.awaitTraveller(taken.Id)
	d.second.has(d.second.ok("hit", "list"), "document S61937204 UTO stolen")
	d.second.has(d.second.ok("hit", "decide", taken.Id, "--verdict", "not_same_person", "--ground", "document_examined", "--lang", "fr"),
		"pas le document")
	d.officer.has(d.officer.ok("hit", "await", taken.Id, "--lang", "fr"), "pas le document")
	d.second.fails(exitFailure, "reported document", "hit", "clear", taken.Id, "--withdraw", "--reason", "there is nobody to forget")
}

// referWhileCutOff: a referral at a post that is cut off, and then loses its power, keeps its traveller. While the post is
// away, the second line still sees an earlier hit.
func (d *desk) referWhileCutOff(earlier string) (kept string) {
	t, c := d.t, d.c
	must(t, c.Stop(1))
	until(t, patience, "the post does not notice", func() bool {
		st, err := c.Status(t.Context(), 0)
		return err == nil && !st.Stamp.Connected
	})
	kept = d.referName()
	d.officer.has(d.officer.ok("hit", "shift"), "The link is down")
	c.Kill9(0)
	started := make(chan error, 1) // Neither node is ready before the other is.
	go func() { started <- c.Restart(t.Context(), 1) }()
	d.awaitTraveller(earlier)
	must(t, c.Restart(t.Context(), 0))
	must(t, <-started)
	d.awaitTraveller(kept)
	d.awaitTraveller(earlier)
	return kept
}

// checkNoOtherCopy searches the nodes' disks for the traveller in the clear. A backup must have room for the photo
// of the hit, and none for that of the open referral.
func (d *desk) checkNoOtherCopy() {
	t, photo := d.t, readFile(d.t, d.photo)
	for i := range d.c.Len() {
		traces, err := clustertest.Find(d.c.Dir(i), map[string][]byte{"name": []byte(plantedName), "photo": photo[100:164]})
		if err != nil || len(traces.Found) > 0 {
			t.Errorf("node %d: %v, %v", i, traces.Found, err)
		}
	}
	admin, dir := newCLI(t, d.c), t.TempDir()
	var key struct{ Recipient string }
	must(t, json.Unmarshal([]byte(admin.ok("backup", "key", "--out", filepath.Join(dir, "key.txt"), "--json")), &key))
	must(t, d.c.Stop(0))
	config, backup := filepath.Join(d.c.Dir(0), "vigie.yaml"), filepath.Join(dir, "post.vigie")
	admin.ok("backup", "--config", config, "--to", backup, "--recipient", key.Recipient)
	if size := len(readFile(t, backup)); size/len(photo) != 1 {
		t.Errorf("the backup has %d bytes, but must hold exactly one photo of %d", size, len(photo))
	}
	if out := admin.ok("fsck", "--config", config); strings.Contains(out, "referrals") {
		t.Errorf("the check of the disk does not know the folder:\n%s", out)
	}
	must(t, d.c.Restart(t.Context(), 0))
}

// TestE2EReferralAtEdgePost: a post keeps the traveller while its link is down, then hands them to its home and keeps
// nothing. Its officer learns the decision.
func TestE2EReferralAtEdgePost(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.enrols(referredName, watchlist.ActionArrest)
	o.join()
	o.until("the list", func() bool { return o.finds(referredName) })
	awaitLevel(t, o.post)
	d := newDesk(t, o.post, newAccount(t, o.post, "first.line", "officer", 0), newAccount(t, o.home, "second.line", "supervisor", 0))

	o.link.Close()
	o.untilSays(o.postV, "NO LINK", "status")
	taken, note := d.refer(o.matchPapers(d.officer, referredName))
	d.officer.has(note, "is attached")
	record := taken.Id
	d.officer.has(d.officer.ok("hit", "shift"), "The link is down")
	awaitAttachments(t, o.post, 1)
	o.link = clustertest.NewLinkAt(t, o.link.Addr())
	o.link.LeadTo(o.served)
	d.awaitTraveller(record)
	awaitAttachments(t, o.post, 1) // The link may fail again before the decision.

	told := d.awaitInBackground(record)
	d.second.ok("hit", "decide", record, "--verdict", "inconclusive", "--ground", "interview")
	d.officer.has(told(), "inconclusive")
	awaitAttachments(t, o.home, 0)
	awaitAttachments(t, o.post, 0)
}
