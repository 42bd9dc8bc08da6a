//go:build e2e

package e2e

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

const customsSeeNothing = "grants: []\ncaveats: []\nservices:\n  - service: Douanes\n    groups: []\n"

func clearAndDecide(record string) []string {
	until := time.Now().AddDate(0, 3, 0).Format(time.DateOnly)
	return []string{
		"hit", "clear", record, "--decide", "--ground", "interview",
		"--document", clearedPassport, "--until", until, "--reason", "a mere namesake",
	}
}

// TestE2EStopIsForItsService: customs may not see the police's entries, and work at the same post.
func TestE2EStopIsForItsService(t *testing.T) {
	t.Parallel()
	d, _, admin := newRosso(t)
	customs := newDesk(t, d.c, newAccount(t, d.c, "customs.desk", "officer", 0, "--service", "Douanes"),
		newAccount(t, d.c, "customs.chief", "administrator", 0, "--service", "Douanes"))
	entry := d.enrols(referredName, watchlist.ActionArrest)
	lead := d.match(d.officer, referredName)
	hit, cleared := d.makeHit(lead), d.referName()
	d.second.ok("hit", "follow-up", hit, "--measure", "arrested")
	d.second.ok(clearAndDecide(cleared)...)
	own := customs.referName()
	customs.officer.has(customs.officer.ok("hit", "shift"), hit)
	setPolicy(t, d.c, customsSeeNothing)

	file := writeFile(t, filepath.Join(t.TempDir(), "lead.json"), []byte(lead))
	checkShutOut := func() {
		for _, args := range [][]string{
			{"show", hit},
			{"traveller", hit},
			{"correct", hit, "--father", "Ansoumana"},
			{"decide", hit, "--verdict", "possible"},
			{"report", "--lead", file, "--verdict", "possible"},
			{"follow-up", hit, "--measure", "released"},
			{"handover", hit, "--to", file + ".html", "--recipient", "Parquet"},
			{"export", hit, "--to", file + ".zip", "--recipient", "Parquet", "--reason", "requisition 112/2026"},
			{"clear", cleared, "--withdraw", "--reason", "we know better"},
		} {
			customs.second.fails(exitFailure, "404", append([]string{"hit"}, args...)...)
		}
		for _, list := range []string{customs.second.ok("hit", "list", "--all", "--json"), customs.officer.ok("hit", "shift", "--json")} {
			if strings.Contains(list, hit) || !strings.Contains(list, own) {
				t.Errorf("customs must see their own stop alone:\n%s", list)
			}
		}
		d.second.has(d.second.ok("hit", "list", "--all", "--json"), hit, own)
	}
	checkShutOut()
	customs.awaitTraveller(own)
	customs.second.fails(exitFailure, "nothing was decided", clearAndDecide(own)...)
	admin.ok("entry", "withdraw", entry, "--kind", "mistaken", "--reason", "listed by mistake")
	admin.ok("entry", "erase", entry, "--reason", "listed by mistake")
	checkShutOut()
}

// finishAsOfficer lets the supervisor search and confirm, and the officer do all the rest.
func (d *desk) finishAsOfficer(name string) (hit string) {
	searched := d.second.ok("match", "name", name, "--purpose", "investigation", "--reason", "case 12", "--json")
	inquiry := d.report(d.second, searched, "confirmed")
	hit = d.report(d.second, d.match(d.second, name), "confirmed").Id
	if out := d.officer.ok("hit", "shift", "--json"); !strings.Contains(out, hit) || strings.Contains(out, inquiry.Id) {
		d.t.Fatalf("the officer must see the stop, and no investigation:\n%s", out)
	}
	d.officer.fails(exitFailure, "not_confirmed", "hit", "follow-up", hit, "--measure", "arrested")
	d.officer.ok("hit", "answer", hit, "--verdict", "confirmed", "--ground", "face_compared")
	d.officer.has(d.officer.ok("hit", "shift", "--json"), `"can_print": true`, `"arrested"`)
	d.officer.ok("hit", "follow-up", hit, "--measure", "arrested")
	d.officer.fails(exitFailure, "only when it is ordered", "hit", "follow-up", hit, "--measure", "released")
	d.officer.has(newDesk(d.t, d.c, nil, d.officer).printHandover(hit, "en"), name, "first.line")
	return hit
}

func TestE2EOfficerFinishesACase(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3, Set: map[string]string{"node.post": "Rosso"}})
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	stranger := newAccount(t, c, "far.away", "officer", 0, "--post", "Diama")
	entry := d.enrols(referredName, watchlist.ActionArrest)
	d.enrols("Pantaleone Wxoother", watchlist.ActionArrest)
	awaitLevel(t, c)
	hit := d.finishAsOfficer(referredName)
	stranger.fails(exitFailure, "404", "hit", "follow-up", hit, "--measure", "handed_over")
	stranger.fails(exitFailure, "404", "hit", "handover", hit, "--to", filepath.Join(t.TempDir(), "page.html"), "--recipient", "Parquet")
	newCLI(t, c).ok("entry", "withdraw", entry, "--kind", "lifted", "--reason", "the warrant was lifted")
	d.awaitOrderOnBothLines(hit, "release", referredName)
	d.officer.ok("hit", "follow-up", hit, "--measure", "released")

	c.Kill9(1)
	c.Kill9(2)
	until(t, patience, "the node does not notice", func() bool { return !d.readRecord(hit).EntryNow.Stamp.Connected })
	d.finishAsOfficer("Pantaleone Wxoother")
}

// TestE2ESmallEdgePost: its supervisor clears, its officer finishes a case without a link, and the home corrects a traveller.
func TestE2ESmallEdgePost(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	newDesk(t, o.home, nil, nil).enrols(referredName, watchlist.ActionArrest)
	o.join()
	d := newDesk(t, o.post, newAccount(t, o.post, "first.line", "officer", 0), newAccount(t, o.post, "second.line", "supervisor", 0))
	customs := newDesk(t, o.post, newAccount(t, o.post, "customs.desk", "officer", 0, "--service", "Douanes"),
		newAccount(t, o.home, "customs.chief", "supervisor", 0, "--service", "Douanes"))
	relief, centre := newAccount(t, o.post, "relief", "supervisor", 0), newAccount(t, o.home, "centre.chief", "supervisor", 0)
	o.appointSupervisor("second.line")
	o.until("the list", func() bool { return strings.Contains(d.match(d.officer, referredName), referredName) })

	cleared, waiting, ofCustoms := d.referName(), d.referName(), customs.referName()
	relief.fails(exitFailure, "before the link fails", clearAndDecide(cleared)...)
	d.second.ok(clearAndDecide(cleared)...)
	centre.has(centre.ok("hit", "clearances"), cleared, "kidira/second.line")
	d.second.until([]string{cleared}, "hit", "clearances")
	d.second.ok("hit", "clear", cleared, "--withdraw", "--reason", "at the traveller's wish")
	o.until("the revocation", func() bool { return !strings.Contains(d.second.ok("hit", "clearances"), cleared) })

	centre.until([]string{waiting}, "hit", "list")
	centre.until([]string{plantedName}, "hit", "traveller", waiting)
	centre.ok("hit", "correct", waiting, "--father", "Ansoumana")
	d.second.until([]string{"Ansoumana", "centre.chief"}, "hit", "traveller", waiting)
	setPolicy(t, o.home, customsSeeNothing)
	customs.awaitTraveller(ofCustoms)
	customs.second.fails(exitFailure, "404", "hit", "show", waiting)
	o.appointSupervisor("relief")
	o.until("the second appointment", func() bool { return o.readHome().Supervisors == 2 })

	restore := o.dropLink()
	d.second.fails(exitFailure, "nothing was decided", clearAndDecide(waiting)...)
	d.decide(waiting, "confirmed")
	relief.ok("hit", "decide", waiting, "--verdict", "confirmed", "--ground", "interview")
	d.second.has(d.printHandover(waiting, "en"), "Ansoumana")
	hit := d.finishAsOfficer(referredName)
	restore()
	centre.until([]string{hit, "arrested"}, "hit", "list", "--all")
	if a := newDesk(t, nil, nil, centre).readRecord(hit); a.Conflict != "" || a.Status != client.VerdictConfirmed {
		t.Errorf("the home has the officer's arrest as %s, with the conflict %q", a.Status, a.Conflict)
	}
}
