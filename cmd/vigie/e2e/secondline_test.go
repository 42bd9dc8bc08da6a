//go:build e2e

package e2e

import (
	"archive/zip"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

const releaseWords = "release the traveller"

func (d *desk) decide(record, verdict string) string {
	d.t.Helper()
	return d.second.ok("hit", "decide", record, "--verdict", verdict, "--ground", "interview")
}

func (d *desk) readRecord(id string) (a client.Adjudication) {
	d.t.Helper()
	must(d.t, json.Unmarshal([]byte(d.second.ok("hit", "show", id, "--json")), &a))
	return a
}

// makeHit refers a lead, has the second line confirm, and has the officer confirm without the lead.
func (d *desk) makeHit(lead string) string {
	d.t.Helper()
	taken, _ := d.refer(lead)
	d.awaitTraveller(taken.Id)
	d.decide(taken.Id, "confirmed")
	d.officer.ok("hit", "await", taken.Id)
	d.officer.ok("hit", "answer", taken.Id, "--verdict", "confirmed", "--ground", "face_compared")
	until(d.t, patience, "no hit is made", func() bool { return d.readRecord(taken.Id).Status == client.VerdictConfirmed })
	return taken.Id
}

// checkReleased waits until the officer is told to release, and then confirms twice in vain.
func (d *desk) checkReleased(lead, record string, why client.EntryNowEnded) {
	d.t.Helper()
	d.officer.has(d.officer.ok("hit", "await", record), releaseWords)
	d.second.until([]string{record, "RELEASE"}, "hit", "list", "--attention")
	d.second.has(d.decide(record, "confirmed"), releaseWords)
	d.officer.has(d.report(d.officer, lead, "confirmed").Advice.En, releaseWords)
	if a := d.readRecord(record); a.Status != client.VerdictInconclusive || a.EntryNow.Ended != why {
		d.t.Errorf("the record is %s, and its entry %s; want %s", a.Status, a.EntryNow.Ended, why)
	}
}

func (d *desk) patchEntry(id, patch string) {
	d.t.Helper()
	var e client.Entry
	call(d.t, d.c, 0, "GET", "/v1/entries/"+id, nil).decode(d.t, &e)
	r := call(d.t, d.c, 0, "PATCH", "/v1/entries/"+id, []byte(patch),
		"If-Match", fmt.Sprintf(`"%d"`, e.Revision), "Content-Type", "application/merge-patch+json")
	r.expect(d.t, http.StatusOK)
}

func newRosso(t *testing.T) (d *desk, colleague, admin *cli) {
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"node.post": "Rosso"}})
	d = newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	return d, newAccount(t, c, "next.shift", "officer", 0), newAccount(t, c, "list.keeper", "administrator", 0)
}

// TestJourneyEndedEntry: however an entry ends, the queue, the post and the webhook hear of it, and no hit is made.
func TestJourneyEndedEntry(t *testing.T) {
	t.Parallel()
	d, colleague, admin := newRosso(t)
	var released sync.Map
	room := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var m struct {
			Type string
			Data struct{ ID string }
		}
		if json.NewDecoder(r.Body).Decode(&m) == nil && m.Type == "adjudication.release" {
			released.Store(m.Data.ID, true)
		}
	}))
	defer room.Close()
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: room.Certificate().Raw})
	admin.ok("hit", "webhook", "set", "room", room.URL, "--certificates", writeFile(t, filepath.Join(t.TempDir(), "room.pem"), certificate))
	awaitWebhook := func(record string) {
		until(t, patience, "the webhook hears no release", func() bool { _, ok := released.Load(record); return ok })
	}
	withdraw := func(id string) {
		admin.ok("entry", "withdraw", id, "--kind", "lifted", "--reason", "the warrant was lifted")
	}

	for why, end := range map[client.EntryNowEnded]func(string){
		"withdrawn": withdraw,
		"suspended": func(id string) { d.patchEntry(id, `{"status":"suspended"}`) },
		"expired": func(id string) {
			d.patchEntry(id, fmt.Sprintf(`{"review_by":%q,"expires_at":%[1]q}`, time.Now().Add(2*time.Second).Format(time.RFC3339)))
		},
	} {
		name := "Zerbinetta Wxo" + string(why)
		entry := d.enrols(name, watchlist.ActionArrest)
		lead := d.match(d.officer, name)
		taken, _ := d.refer(lead)
		end(entry)
		awaitWebhook(taken.Id)
		d.checkReleased(lead, taken.Id, why)
		d.second.has(d.second.ok("hit", "traveller", taken.Id, "--json"), plantedName)
		d.second.ok("hit", "follow-up", taken.Id, "--measure", "released")
		var papers client.Attachment
		must(t, json.Unmarshal([]byte(d.second.ok("hit", "traveller", taken.Id, "--json")), &papers))
		if left := time.Until(papers.KeepUntil); left <= 0 || left > 10*time.Minute {
			t.Errorf("the papers stay for %s after the release", left)
		}
	}

	entry := d.enrols(referredName, watchlist.ActionArrest)
	unanswered, hit := d.match(d.officer, referredName), d.makeHit(d.match(d.officer, referredName))
	d.second.ok("hit", "follow-up", hit, "--measure", "arrested")
	d.patchEntry(entry, `{"warnings":["armed"],"caveats":["has a dog"],"facts":"plantedfacts"}`)
	d.second.has(d.second.ok("hit", "show", hit), "CHANGED", "armed", "plantedfacts")
	d.officer.has(d.officer.ok("hit", "await", hit), "has a dog")
	if out := d.officer.ok("hit", "shift", "--json"); !strings.Contains(out, "armed") || strings.Contains(out, "facts") {
		t.Errorf("the officer must learn of the warning, and nothing of the case:\n%s", out)
	}
	colleague.has(colleague.ok("hit", "shift"), hit)
	withdraw(entry)
	awaitWebhook(hit)
	colleague.until([]string{releaseWords}, "hit", "await", hit)
	d.second.fails(exitFailure, releaseWords, "hit", "follow-up", hit, "--measure", "handed_over")
	d.second.ok("hit", "follow-up", hit, "--measure", "released")
	if a := d.readRecord(hit); a.Status != client.VerdictConfirmed || a.Attention != "" {
		t.Errorf("after the release: %s, %s", a.Status, a.Attention)
	}
	admin.ok("entry", "erase", entry, "--reason", "end of the test")
	d.checkReleased(unanswered, d.report(d.officer, unanswered, "possible").Id, "erased")
}

func TestE2EOnePersonsHitOrdersNoLaterArrest(t *testing.T) {
	t.Parallel()
	d, _, _ := newRosso(t)
	entry := d.enrols(referredName, watchlist.ActionLocate)
	hit := d.referName()
	d.decide(hit, "confirmed")
	d.patchEntry(entry, `{"action":"arrest"}`)
	if out := d.officer.ok("hit", "await", hit); !strings.Contains(out, "before any measure") || !strings.Contains(out, "CHANGED") {
		t.Error(out)
	}
}

func TestE2EEndedEntryAtEdgePost(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.enrols(referredName, watchlist.ActionArrest)
	o.join()
	o.until("the list", func() bool { return o.finds(referredName) })
	d := newDesk(t, o.post, newAccount(t, o.post, "first.line", "officer", 0), newAccount(t, o.home, "second.line", "supervisor", 0))
	colleague := newAccount(t, o.post, "next.shift", "officer", 0)
	hit, lead := d.makeHit(o.matchPapers(d.officer, referredName)), o.matchPapers(d.officer, referredName)
	open, _ := d.refer(lead)
	until(t, patience, "a second scan finds no record", func() bool {
		return strings.Contains(o.matchPapers(colleague, referredName), open.Id)
	})
	d.second.until([]string{open.Id}, "hit", "list")
	d.decide(open.Id, "confirmed")
	d.officer.ok("hit", "await", open.Id)

	o.link.Close()
	o.untilSays(o.postV, "NO LINK", "status")
	o.homeV.ok("entry", "withdraw", o.entries[referredName], "--kind", "lifted", "--reason", "the warrant was lifted")
	got := d.report(d.officer, lead, "confirmed")
	if !strings.Contains(got.Instruction.Notice.En, "phone or radio") || got.EntryNow.Stamp.Connected || got.EntryNow.Stamp.AgeMs == 0 {
		t.Errorf("a post that is cut off must say so: %s, %+v", got.Status, got.EntryNow)
	}
	o.link = clustertest.NewLinkAt(t, o.link.Addr())
	o.link.LeadTo(o.served)
	o.until("the withdrawal and the verdict", func() bool { return !o.finds(referredName) && len(d.readRecord(open.Id).Steps) == 3 })
	d.officer.until([]string{releaseWords, "ended before"}, "hit", "await", open.Id)
	d.second.until([]string{open.Id, "CONFLICT, RELEASE"}, "hit", "list", "--attention")
	colleague.until([]string{releaseWords}, "hit", "await", hit)
}

func TestE2EEndedEntryOfAPartner(t *testing.T) {
	t.Parallel()
	n := newNeighbours(t)
	setPolicy(t, n.sen, "grants:\n  - partner: MLI\n    groups: [identity]\ncaveats: []\n")
	owner := newDesk(t, n.sen, nil, nil)
	entry := owner.enrols(referredName, watchlist.ActionArrest)
	owner.patchEntry(entry, `{"releasable_to":["MLI"]}`)
	n.until(t, "the entry", referredName, entry, true)
	d := newDesk(t, n.mali, newAccount(t, n.mali, "first.line", "officer", 0), newAccount(t, n.mali, "second.line", "supervisor", 1))
	hit, lead := d.makeHit(d.match(d.officer, referredName)), d.match(d.officer, referredName)
	d.second.has(d.printHandover(hit, "en"), referredName, "(SEN)", "not shared")
	open, _ := d.refer(lead)
	n.senV.ok("entry", "withdraw", entry, "--kind", "lifted", "--reason", "the warrant was lifted")
	d.checkReleased(lead, open.Id, "removed")
	d.second.until([]string{hit}, "hit", "list", "--attention")
	d.second.has(d.printHandover(hit, "en"), releaseWords)
}

func (d *desk) printHandover(record, language string) string {
	d.t.Helper()
	file := filepath.Join(d.t.TempDir(), "handover.html")
	d.second.ok("hit", "handover", record, "--to", file, "--recipient", "Parquet", "--lang", language)
	return string(readFile(d.t, file))
}

// TestE2ENoLeadGetsLost: the second line sees what an officer skipped or dismissed alone, and a second scan finds the open record.
func TestE2ENoLeadGetsLost(t *testing.T) {
	t.Parallel()
	d, colleague, _ := newRosso(t)
	entry := d.enrols(referredName, watchlist.ActionArrest)
	d.patchEntry(entry, `{"births":[{"date":"1984-03-12"}]}`)
	search := []string{"match", "name", referredName, "--birth", "1984-03-12", "--purpose", "test", "--reason", "end-to-end test"}
	lead := func() string { return d.officer.ok(append(search, "--json")...) }

	file := writeFile(t, filepath.Join(t.TempDir(), "lead.json"), []byte(lead()))
	colleague.fails(exitFailure, "another account", "hit", "skip", "--lead", file)
	d.officer.ok("hit", "skip", "--lead", file)
	skipped, dismissed := d.waits(0, entry, 0).Id, d.report(d.officer, lead(), "not_same_person").Id
	d.second.has(d.second.ok("hit", "list", "--attention"), skipped, "SKIPPED", dismissed, "DISMISSED")
	d.decide(skipped, "inconclusive")
	d.decide(dismissed, "not_same_person")
	if out := d.second.ok("hit", "list", "--attention"); strings.Contains(out, entry) {
		t.Errorf("after the second line has looked:\n%s", out)
	}
	if strings.Contains(lead(), "open_referrals") {
		t.Error("a decided record counts as open")
	}
	open, _ := d.refer(lead())
	d.officer.has(lead(), open.Id)
	colleague.has(colleague.ok(search...), open.Id)
}

// TestE2EHandover: the page and the court's file name the traveller, and bear the same digests after a further measure.
func TestE2EHandover(t *testing.T) {
	t.Parallel()
	d, _, admin := newRosso(t)
	entry := d.enrols(referredName, watchlist.ActionArrest)
	d.patchEntry(entry, `{"warnings":["armed"],"births":[{"date":"1984-03-12"}],"legal_basis":"Loi 2005-06"}`)
	lead := d.officer.ok("match", "name", referredName, "--birth", "1984-03-12", "--purpose", "test", "--reason", "end-to-end", "--json")
	taken, _ := d.refer(lead)
	d.second.fails(exitFailure, "decide first", "hit", "handover", taken.Id, "--to", t.TempDir()+"/page", "--recipient", "Parquet")
	hit := d.makeHit(lead)
	for language, warning := range map[string]string{"fr": "Peut être armé", "en": "May be armed", "pt": "Pode estar armado"} {
		d.second.has(d.printHandover(hit, language), warning, plantedName, referredName, "12/03/1984", "Loi 2005-06", "Rosso", "first.line",
			"second.line", "data:image/jpeg")
	}
	digests := digestRE.FindAllString(d.printHandover(hit, "fr"), -1)
	if len(digests) != 2 {
		t.Fatalf("digests: %q", digests)
	}
	d.second.ok("hit", "follow-up", hit, "--measure", "handed_over")
	export := func(hit string) (file, page string) {
		file = filepath.Join(t.TempDir(), "dossier.zip")
		admin.ok("hit", "export", hit, "--unconfirmed", "--to", file, "--recipient", "Parquet", "--reason", "requisition 112/2026")
		archive, err := zip.OpenReader(file)
		must(t, err)
		defer archive.Close()
		b, err := fs.ReadFile(archive, "dossier.html")
		must(t, err)
		return file, string(b)
	}
	file, page := export(hit)
	admin.has(admin.ok("audit", "verify", file, "--ca", d.c.Admin.CAFile), digests...)
	admin.has(page, plantedName, "12/03/1984", "data:image/jpeg", "feuille de remise établie", digests[0])
	d.decide(hit, "possible")
	if _, page := export(hit); !strings.Contains(page, plantedName) {
		t.Error("the evidence of a handover is lost when the record is reopened")
	}
	waiting, _ := d.refer(d.match(d.officer, referredName))
	if _, page := export(waiting.Id); strings.Contains(page, plantedName) {
		t.Error("a traveller who is not confirmed is disclosed")
	}
}

func TestE2EDeskDoesNotSeeTheSecondLinesOwnSearch(t *testing.T) {
	t.Parallel()
	d, colleague, _ := newRosso(t)
	d.enrols(referredName, watchlist.ActionArrest)
	own, referred := d.report(d.second, d.match(d.second, referredName), "possible").Id, d.referName()
	if out := colleague.ok("hit", "shift"); strings.Contains(out, own) || !strings.Contains(out, referred) {
		t.Error(out)
	}
}
