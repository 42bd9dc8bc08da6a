//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

const clearedPassport = "L898902C3"

func (d *desk) clearPassport(record string) {
	d.second.ok("hit", "clear", record, "--document", clearedPassport, "--reason", "stopped for her name alone",
		"--until", time.Now().AddDate(0, 3, 0).Format(time.DateOnly))
}

func searchClearedPassport(t *testing.T, c *clustertest.Cluster) (lead client.Lead) {
	probe := fmt.Appendf(nil, `{"names":[{"full":%q}],"documents":[{"type":"passport","number":%q}],"purpose":"test","reason":"a test"}`,
		referredName, clearedPassport)
	r := call(t, c, 0, "POST", "/v1/match", probe)
	r.expect(t, http.StatusOK)
	r.decode(t, &lead)
	return lead
}

// addFamily has two administrators put two surnames into one family.
func addFamily(first, second *cli, a, b string) {
	first.ok("names", "family", "propose", a, b, "--part", "surname", "--source", "civil register", "--justification", "one family")
	second.ok("names", "family", "review", "1", "--accept", "--revision", "0", "--reason", "seen in both registers")
}

// TestE2EPostHoldsNotes: a cut-off post knows its home's clearances, arrests and spelling families, and keeps its own families.
func TestE2EPostHoldsNotes(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	d := newDesk(t, o.home, newAccount(t, o.home, "first.line", "officer", 0), newAccount(t, o.home, "second.line", "administrator", 0))
	o.entries[referredName] = d.enrols(referredName, watchlist.ActionArrest)
	o.entries["Pantaleone Quozzi"] = d.enrols("Pantaleone Wxotta", watchlist.ActionArrest)
	record := d.referName()
	d.decide(record, "not_same_person")
	d.clearPassport(record) // The clearance is there before the post gets the entry.
	o.join()
	isCleared := func() bool { return o.finds(referredName) && len(searchClearedPassport(t, o.post).Candidates) == 0 }
	o.until("the clearance", isCleared)

	proposer := newAccount(t, o.post, "post.one", "administrator", 0)
	addFamily(proposer, newAccount(t, o.post, "post.two", "administrator", 0), "Vlurp", "Gnozz")
	if o.finds("Pantaleone Quozzi") {
		t.Fatal("the other spelling is found without its family")
	}
	d.second.ok("hit", "follow-up", d.makeHit(d.match(d.officer, "Pantaleone Wxotta")), "--measure", "arrested")
	keeper := newAccount(t, o.home, "list.keeper", "administrator", 0)
	addFamily(keeper, d.second, "Wxotta", "Quozzi")
	o.until("the family", func() bool { return o.finds("Pantaleone Quozzi") })

	restoreLink := o.dropLink()
	o.powerCycle()
	var lead client.Lead
	must(t, json.Unmarshal([]byte(d.match(o.postV, "Pantaleone Quozzi")), &lead))
	if !isCleared() || len(lead.Candidates) != 1 || lead.Candidates[0].Arrest.At.IsZero() {
		t.Errorf("without a link: cleared %t, candidates %+v", isCleared(), lead.Candidates)
	}
	d.second.ok("hit", "clear", record, "--withdraw", "--reason", "this is the wanted person")
	keeper.ok("names", "family", "withdraw", "1", "--source", "civil register", "--justification", "two families")
	d.second.ok("names", "family", "review", "2", "--accept", "--revision", "1", "--reason", "two families after all")
	restoreLink()
	o.until("the revocations", func() bool { return !isCleared() && !o.finds("Pantaleone Quozzi") })
	o.postV.has(o.postV.ok("names", "family", "list", "--added"), "Vlurp")

	d.clearPassport(record)
	o.postV.until([]string{record}, "hit", "clearances")
	o.homeV.ok("cluster", "post", "remove", "kidira")
	o.until("the removal", func() bool { return !strings.Contains(o.postV.ok("hit", "clearances"), record) })
	must(t, o.post.Stop(0))
	o.postV.ok("fsck", "--config", filepath.Join(o.post.Dir(0), "vigie.yaml"))
}

// enrolPortrait lists a person with a photo, and returns the entry's id.
func enrolPortrait(t *testing.T, c *clustertest.Cluster, name, file string) string {
	in := list.EntryInput(&demo.SpecimenEntries(3, time.Now())[2])
	in.Names[0] = client.Name{Kind: "primary", Script: in.Names[0].Script, Full: name}
	in.Action, in.Documents = "arrest", nil
	in.Faces = []client.FaceInput{{Photo: client.PhotoInput{Image: readFile(t, file)}}}
	r := call(t, c, 0, "POST", "/v1/entries", mustJSON(t, in), "Idempotency-Key", filepath.Base(file))
	r.expect(t, http.StatusCreated)
	var written client.EntryWritten
	r.decode(t, &written)
	return written.Id
}

// openSmallPhoto opens an entry's photo at the post, where it must be the small copy.
func (o *outpost) openSmallPhoto(entry string) reply {
	var e client.Entry
	call(o.t, o.post, 0, "GET", "/v1/entries/"+entry, nil).decode(o.t, &e)
	r := call(o.t, o.post, 0, "GET", "/v1/entries/"+entry+"/faces/"+e.Faces[0].Id+"/photo", nil)
	if r.status != http.StatusOK || len(r.body) > 15_000 {
		o.t.Fatalf("the photo without a link: %d, %d bytes", r.status, len(r.body))
	}
	return r
}

func (o *outpost) awaitPhotoCopies(want int) (files []string) {
	o.t.Helper()
	o.until(fmt.Sprint(want, " copies"), func() bool {
		files, _ = filepath.Glob(filepath.Join(o.post.Dir(0), "data", "photo-copies", "[A-Z]*"))
		return len(files) == want
	})
	return files
}

// TestE2EPostHoldsPhotos follows the small copies through an outage, a new key, damage, withdrawals, the setting and the post's removal.
func TestE2EPostHoldsPhotos(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	models, missing := testModels()
	portraits, none := demoFaces()
	if missing+none != "" {
		loudSkip(t, missing+none)
	}
	o := newOutpostOf(t, clustertest.Options{Faces: true, ModelsDir: models})
	held := enrolPortrait(t, o.home, referredName, filepath.Join(portraits, "profile-picture-1.jpg"))
	gone := enrolPortrait(t, o.home, "Osmodia Wxogone", filepath.Join(portraits, "profile-picture-2.jpg"))
	o.opt.Set = map[string]string{"faces.post_copies": "true"}
	o.join()
	o.awaitPhotoCopies(2)
	enrolPortrait(t, o.home, "Pantaleone Wxostays", filepath.Join(portraits, "profile-picture-3.jpg"))
	o.untilSays(o.postV, "without a link: 3 of 3", "status")
	d := newDesk(t, o.post, newAccount(t, o.post, "first.line", "officer", 0), newAccount(t, o.post, "second.line", "supervisor", 0))
	o.appointSupervisor("second.line")

	restoreLink := o.dropLink()
	o.postV.ok("cluster", "rotate", "node", "--reason", "a test")
	o.until("the new key", func() bool { return bytes.Contains(readFile(t, o.post.LogFile(0)), []byte("node_key_retired")) })
	o.powerCycle()
	small := o.openSmallPhoto(held)
	if bytes.Contains(readFile(t, o.awaitPhotoCopies(3)[0]), small.body[1000:1032]) {
		t.Error("the copy is not sealed")
	}
	probe := client.MatchRequest{Photos: []client.PhotoInput{{Image: small.body}}, Purpose: "test", Reason: "end-to-end test"}
	o.postV.has(string(call(t, o.post, 0, "POST", "/v1/match", mustJSON(t, probe)).body), held)
	o.postV.has(string(call(t, o.post, 0, "POST", "/v1/entries/thumbnails", []byte(`{"entries":["`+gone+`"]}`)).body), gone)
	hit := d.makeHit(o.matchPapers(d.officer, referredName))
	d.second.ok("hit", "follow-up", hit, "--measure", "arrested")

	o.homeV.ok("entry", "withdraw", held, "--kind", "executed", "--reason", "arrested at Kidira")
	o.homeV.ok("entry", "withdraw", gone, "--kind", "lifted", "--reason", "the warrant was lifted")
	restoreLink()
	o.untilSays(o.postV, "without a link: 1 of 1", "status")
	o.postV.has(o.awaitPhotoCopies(2)[0], held)
	restoreLink = o.dropLink()
	if n := strings.Count(d.printHandover(hit, "en"), "data:image/jpeg"); n != 2 {
		t.Errorf("the handover page has %d photos, not the traveller's and the listed one", n)
	}
	d.second.ok("hit", "follow-up", hit, "--measure", "released")
	last := o.awaitPhotoCopies(1)[0]
	restoreLink()
	o.checkCopyIsACache(last)
	o.homeV.ok("cluster", "post", "remove", "kidira")
	o.awaitPhotoCopies(0)
}

// checkCopyIsACache damages a post's only copy, and then switches the copies off and on.
func (o *outpost) checkCopyIsACache(file string) {
	t, conf := o.t, filepath.Join(o.post.Dir(0), "vigie.yaml")
	must(t, o.post.Stop(0))
	writeFile(t, file, []byte("damaged"))
	o.postV.has(o.postV.ok("fsck", "--config", conf), "photo-copy-damaged")
	must(t, o.post.Restart(t.Context(), 0))
	o.untilSays(o.postV, "without a link: 1 of 1", "status")
	if len(readFile(t, file)) < 1000 {
		t.Error("the damaged copy was not fetched again")
	}
	on := readFile(t, conf)
	writeFile(t, conf, bytes.Replace(on, []byte("post_copies: true"), []byte("post_copies: false"), 1))
	o.powerCycle()
	o.awaitPhotoCopies(0)
	writeFile(t, conf, on)
	o.powerCycle()
	o.awaitPhotoCopies(1)
}

// TestE2EPostHoldsPartnersPhotos: the copy comes through a home without a face engine, is shown while that home hangs, and goes when
// the partner stops sharing photos.
func TestE2EPostHoldsPartnersPhotos(t *testing.T) {
	t.Parallel()
	models, missing := testModels()
	portraits, none := demoFaces()
	if missing+none != "" {
		loudSkip(t, missing+none)
	}
	o := newOutpost(t)
	partner := startNodes(t, clustertest.Options{
		Nodes: 1, Country: "MLI", Faces: true, ModelsDir: models, Set: map[string]string{"listen.partners": freeAddr(t)},
	})
	homeCard, homePrint := countrySetup(t, o.home)
	partnerCard, partnerPrint := countrySetup(t, partner)
	newCLI(t, partner).ok("partner", "add", homeCard, "--fingerprint", homePrint)
	o.homeV.ok("partner", "add", partnerCard, "--fingerprint", partnerPrint)
	setPolicy(t, partner, "grants:\n  - partner: SEN\n    groups: [identity, templates, photo]\ncaveats: []\n")
	entry := enrolPortrait(t, partner, referredName, filepath.Join(portraits, "profile-picture-1.jpg"))
	newDesk(t, partner, nil, nil).patchEntry(entry, `{"releasable_to":["SEN"]}`)
	o.join()
	o.awaitPhotoCopies(1)

	must(t, syscall.Kill(o.home.PID(0), syscall.SIGSTOP))
	o.openSmallPhoto(entry)
	must(t, syscall.Kill(o.home.PID(0), syscall.SIGCONT))
	setPolicy(t, partner, "grants:\n  - partner: SEN\n    groups: [identity, templates]\ncaveats: []\n")
	o.awaitPhotoCopies(0)
}
