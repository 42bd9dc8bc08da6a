//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/watchlist"
)

// outpost is a home cluster and an edge post of it, with a link between them that can be
// cut.
type outpost struct {
	t            *testing.T
	home, post   *clustertest.Cluster
	homeV, postV *cli
	link         *clustertest.Link
	served       string
	opt          clustertest.Options
	// entries are ids at home, by name.
	entries map[string]string
}

func newOutpost(t *testing.T) *outpost { return newOutpostOf(t, clustertest.Options{}) }

func newOutpostOf(t *testing.T, opt clustertest.Options) *outpost {
	t.Helper()
	o := &outpost{t: t, opt: opt, entries: map[string]string{}}
	opt.Nodes, opt.Set = 1, map[string]string{"listen.partners": "127.0.0.1:0"}
	o.home = startNodes(t, opt)
	o.homeV, o.served, o.link = newCLI(t, o.home), partnerAddr(t, o.home, 0), clustertest.NewLink(t)
	o.link.LeadTo(o.served)
	return o
}

// enrols adds an entry at home.
func (o *outpost) enrols(name string, action watchlist.Action) {
	o.t.Helper()
	e := demo.SpecimenEntries(3, time.Now())[2]
	e.Names, e.Action = []watchlist.Name{{Kind: watchlist.NamePrimary, Script: watchlist.ScriptLatin, Full: name}}, action
	e.Documents = []watchlist.Document{{Type: "passport", Number: "A" + strings.Repeat("7", len(name)-8), Issuer: "SEN", Status: watchlist.DocumentValid}}
	r := call(o.t, o.home, 0, "POST", "/v1/entries", mustJSON(o.t, list.EntryInput(&e)))
	r.expect(o.t, http.StatusCreated)
	var w client.EntryWritten
	r.decode(o.t, &w)
	o.entries[name] = w.Id
}

// matchPapers searches a name with the date of birth that enrols gives every entry, and returns the lead as JSON.
func (o *outpost) matchPapers(v *cli, name string) string {
	o.t.Helper()
	birth := demo.SpecimenEntries(3, time.Now())[2].Births[0].From.String()
	return v.ok("match", "name", name, "--birth", birth, "--purpose", "test", "--reason", "end-to-end test", "--json")
}

// join invites a post and makes it, as two people would at two machines.
func (o *outpost) join() {
	o.t.Helper()
	var in client.EdgePostInvitation
	must(o.t, json.Unmarshal([]byte(o.homeV.ok("cluster", "post", "add", "kidira", "--address", o.link.Addr(), "--json")), &in))
	o.opt.Nodes, o.opt.Feed = 1, in.Invitation
	o.post = startNodes(o.t, o.opt)
	o.postV = newCLI(o.t, o.post)
	// The word works once.
	v, disk := newCLI(o.t, o.post), o.t.TempDir()
	must(o.t, os.Mkdir(disk+"/lost+found", 0o700)) // a disk of its own is as good as an empty folder
	v.fails(exitFailure, "works once", "join", "--feed", in.Invitation, "--config", o.t.TempDir()+"/vigie.yaml", "--data-dir", disk)
	v.fails(exitUsage, "Copy the whole word", "join", "--feed", in.Invitation[:len(in.Invitation)-1])
}

// finds reports whether the post finds an entry by its name.
func (o *outpost) finds(name string) bool {
	o.t.Helper()
	r := call(o.t, o.post, 0, "POST", "/v1/match", mustJSON(o.t, client.MatchRequest{Names: []client.ProbeName{{Full: name}}, Purpose: "test", Reason: "end-to-end test"}))
	r.expect(o.t, http.StatusOK)
	var l client.Lead
	r.decode(o.t, &l)
	for _, c := range l.Candidates {
		if c.EntryId == o.entries[name] {
			return true
		}
	}
	return false
}

// until waits for something at the post, at most a minute.
func (o *outpost) until(what string, ok func() bool) {
	o.t.Helper()
	begin := time.Now()
	for !ok() {
		if time.Since(begin) > patience {
			o.t.Fatalf("%s: not in time; the post says\n%s\nits home\n%s", what, o.postV.ok("status"), o.homeV.ok("cluster", "post", "list"))
		}
		time.Sleep(20 * time.Millisecond)
	}
	o.t.Logf("%s after %v", what, time.Since(begin).Round(time.Millisecond))
}

func (o *outpost) untilSays(v *cli, word string, args ...string) {
	o.t.Helper()
	o.until(word, func() bool { return strings.Contains(v.ok(args...), word) })
}

// TestE2EEdgePost: a post that follows its home's signed feed finds whom the home looks
// for, by name and document; it goes on over a cut link and a restart, learns of a
// withdrawal when the link is back, sends verdicts home, and loses its list with its place.
func TestE2EEdgePost(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	const wanted, watched, gone = "Zerbinetta Wxohalt", "Quirinella Wxowatch", "Osmodia Wxogone"
	o.enrols(wanted, watchlist.ActionArrest)
	o.enrols(watched, watchlist.ActionDiscreetCheck)
	o.enrols(gone, watchlist.ActionLocate)
	face := madeUpTemplate(t, 1)
	o.entries["face"] = enrolTemplate(t, o.home, 0, "edge-face", face).Id
	o.join()
	o.until("the list", func() bool { return o.finds(wanted) && o.finds(watched) && o.finds(gone) })
	o.untilSays(o.postV, "linked to the home cluster", "status")
	o.postV.until([]string{"Home's list: 4 entries", "connected"}, "status")
	if _, found := matchFaces(t, o.post, 0, face, 0); len(found) != 1 || found[0].entry != o.entries["face"] {
		t.Errorf("found by face: %+v", found)
	}
	o.untilSays(o.homeV, "joined", "cluster", "post", "list")
	if out := o.postV.ok("match", "document", "A"+strings.Repeat("7", len(wanted)-8), "--purpose", "test", "--reason", "end-to-end"); !strings.Contains(out, o.entries[wanted]) {
		t.Errorf("not found by document:\n%s", out)
	}
	o.postV.fails(exitFailure, "change it there", "entry", "withdraw", o.entries[gone], "--reason", "found here")

	officer := newAccount(t, o.post, "post.awa", "officer", 0)
	second := newAccount(t, o.home, "home.binta", "supervisor", 0)
	there, here := &hitWorld{t: t, c: o.post}, &hitWorld{t: t, c: o.home}
	given := there.report(officer, o.matchPapers(officer, wanted), "confirmed")
	if !given.Kept || !strings.Contains(given.Advice.Fr, "centre") {
		t.Errorf("a verdict at a post: %+v", given)
	}
	if a := here.waits(0, o.entries[wanted], 1); a.Id != given.Id || !a.Awaits || !strings.HasPrefix(a.Steps[0].By, "kidira/") || a.Post != "kidira" {
		t.Errorf("home was told %+v", a)
	}
	second.has(second.ok("hit", "decide", given.Id, "--verdict", "confirmed", "--ground", "fingerprints", "--lang", "fr"), "Confirmé")

	o.ordered()

	o.link.Close()
	o.untilSays(o.postV, "NO LINK", "status")
	o.provisional()
	o.homeV.ok("entry", "withdraw", o.entries[gone], "--reason", "found")
	index := func() string {
		return call(t, o.post, 0, "GET", "/v1/cluster", nil).header.Get("X-Vigie-Applied-Index")
	}
	for range 2 { // nothing is shown, the second line is to hear of it, and the index goes on
		before := index()
		o.matchPapers(officer, watched)
		o.until("the index after a discreet alert", func() bool { return index() != before })
	}
	must(t, o.post.Stop(0))
	must(t, o.post.Restart(t.Context(), 0))
	if !o.finds(wanted) || !o.finds(gone) {
		t.Error("the list did not outlive a restart without a link")
	}
	o.postV.until([]string{"CUT OFF", "NO LINK"}, "status")

	o.link = clustertest.NewLinkAt(t, o.link.Addr())
	o.link.LeadTo(o.served)
	o.until("the withdrawal", func() bool { return !o.finds(gone) })
	if a := here.waits(0, o.entries[watched], 0); !a.Discreet || a.Post != "kidira" {
		t.Errorf("home was told %+v", a)
	}
	if !o.finds(wanted) {
		t.Error("a withdrawal took another entry along")
	}

	o.homeV.ok("cluster", "post", "remove", "kidira")
	o.untilSays(o.postV, "REMOVED THIS POST", "status")
	if call(t, o.post, 0, "GET", "/v1/entries/"+o.entries[wanted], nil).status != http.StatusNotFound {
		t.Error("a post that was removed still has the list")
	}
	o.homeV.has(o.homeV.ok("cluster", "post", "list"), "removed")
}

// provisional: who looks out for somebody at a post that is cut off is told what to do then, and
// that works.
func (o *outpost) provisional() {
	o.t.Helper()
	file := filepath.Join(o.t.TempDir(), "e.json")
	must(o.t, os.WriteFile(file, []byte(exampleEntry(o.t)), 0o600))
	o.postV.has(o.postV.ok("provisional", "add", file), "added at the home cluster", "vigie provisional discard")
	var list client.ProvisionalList
	must(o.t, json.Unmarshal([]byte(o.postV.ok("provisional", "list", "--json")), &list))
	id := list.Items[0].Entry.Id
	o.postV.fails(exitFailure, "vigie provisional discard "+id, "provisional", "accept", id)
	o.homeV.ok("entry", "add", file)
	o.postV.ok("provisional", "discard", id, "--reason", "it is on the list")
}

// ordered: what is decided at home beside the list holds at the post too.
func (o *outpost) ordered() {
	o.t.Helper()
	file, version := scaled(o.t, 0.5)
	o.homeV.ok("calibration", "adopt", file, "--reason", "a test of the change")
	awaitCalibration(o.t, o.post, 0, version)
	newAdministrator(o.t, o.home, "home.awa", 0).ok("search-rules", "propose", "--target-fpir", "0.0021", "--reason", "end-to-end test")
	o.untilSays(o.postV, "0.0021", "search-rules", "show")
	for _, to := range []string{"off", "on"} {
		o.homeV.ok("cluster", "face-search", to, "--reason", "end-to-end test")
		o.until("face search "+to, func() bool {
			return strings.Contains(o.postV.ok("status"), "Face search is suspended") == (to == "off")
		})
	}
}

// TestE2EEdgePostNeighbour: whom a partner country looks for, an edge post finds too, and says
// how old the partner's list is.
func TestE2EEdgePostNeighbour(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	mali := startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	maliV := newCLI(t, mali)
	senCard, senPrint := countrySetup(t, o.home)
	maliCard, maliPrint := countrySetup(t, mali)
	o.homeV.ok("partner", "add", maliCard, "--fingerprint", maliPrint)
	maliV.ok("partner", "add", senCard, "--fingerprint", senPrint, "--courier")
	setPolicy(t, mali, "grants:\n  - partner: SEN\n    groups: [identity]\ncaveats: []\n")
	entry := strings.Replace(exampleEntry(t), `"specimen": true`, `"specimen": true, "releasable_to": ["SEN"]`, 1)
	r := call(t, mali, 0, "POST", "/v1/entries", []byte(entry), "Idempotency-Key", "edge-neighbour")
	r.expect(t, http.StatusCreated)
	var w client.EntryWritten
	r.decode(t, &w)
	o.entries["Mamadou Diallo"] = w.Id
	o.join()
	o.until("a partner's entry", func() bool { return o.finds("Mamadou Diallo") })
	o.untilSays(o.postV, "List of MLI: current", "match", "name", "Mamadou", "Diallo", "--purpose", "test", "--reason", "end-to-end")
	maliV.ok("entry", "withdraw", w.Id, "--reason", "found")
	o.until("a partner's withdrawal", func() bool { return !o.finds("Mamadou Diallo") })
}
