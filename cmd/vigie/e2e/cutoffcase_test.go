//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

var digestRE = regexp.MustCompile(`(?:[0-9a-f]{4} ){9}[0-9a-f]{4}`)

// restartAlone starts a node, and does not wait for it to find a leader.
func restartAlone(t *testing.T, c *clustertest.Cluster, i int) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := c.Restart(ctx, i); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	until(t, patience, "the node does not answer", func() bool {
		r, err := request(t.Context(), c, i, "GET", "/health/ready", nil)
		return err == nil && r.status == http.StatusOK
	})
}

// finishCaseAlone takes a lead to its handover page without a link, across a power cut and a change of shift.
func (d *desk) finishCaseAlone(lead string, nextShift *cli) (hit, page string) {
	taken, _ := d.refer(lead)
	hit = taken.Id
	d.second.has(d.second.ok("hit", "list"), hit, referredName, "not sent yet")
	d.decide(hit, "confirmed")
	d.second.fails(exitFailure, "same_person", "hit", "decide", hit, "--verdict", "confirmed", "--ground", "interview")
	d.c.Kill9(0)
	restartAlone(d.t, d.c, 0)
	nextShift.has(nextShift.ok("hit", "answer", hit, "--verdict", "confirmed", "--ground", "face_compared"), "Confirmed", "phone or radio")
	d.second.ok("hit", "correct", hit, "--father", "Ansoumana")
	d.second.ok("hit", "follow-up", hit, "--measure", "arrested")
	page = d.printHandover(hit, "en")
	d.second.has(page, plantedName, referredName, "Ansoumana", "next.shift", "phone or radio", "age of the list")
	return hit, page
}

// checkCourtFile checks that the cluster has the case once, and that its file bears the digests of the page that the post printed.
func checkCourtFile(t *testing.T, admin *cli, ca, hit, page string) {
	admin.until([]string{hit, "arrested"}, "hit", "list", "--all")
	admin.until([]string{plantedName, "Ansoumana"}, "hit", "traveller", hit)
	if a := newDesk(t, nil, nil, admin).readRecord(hit); len(a.Steps) != 3 || len(a.FollowUps) != 1 {
		t.Errorf("verdicts %+v, measures %+v", a.Steps, a.FollowUps)
	}
	file := filepath.Join(t.TempDir(), "dossier.zip")
	admin.ok("hit", "export", hit, "--to", file, "--recipient", "Parquet", "--reason", "requisition 112/2026")
	digests := digestRE.FindAllString(page, -1)
	admin.has(admin.ok("audit", "verify", file, "--ca", ca), digests[0], digests[1])
}

// TestE2ECutOffVoterFinishesACase: meanwhile the majority lifts the alert, and confirms a traveller whom the post lets go.
func TestE2ECutOffVoterFinishesACase(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3, Set: map[string]string{"node.post": "Rosso"}})
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	nextShift, admin := newAccount(t, c, "next.shift", "officer", 0), newAccount(t, c, "list.keeper", "administrator", 1)
	entry, watched := d.enrols(referredName, watchlist.ActionArrest), d.enrols("Quirinella Wxowatch", watchlist.ActionDiscreetCheck)
	d.enrols("Pantaleone Wxoother", watchlist.ActionArrest)
	disputed, _ := d.refer(d.match(d.officer, "Pantaleone Wxoother"))
	must(t, c.Stop(1))
	must(t, c.Stop(2))
	until(t, patience, "the node does not notice", func() bool { return !d.readRecord(disputed.Id).EntryNow.Stamp.Connected })

	d.match(d.officer, "Quirinella Wxowatch")
	d.second.has(d.second.ok("hit", "list", "--post", "ROSSO"), watched, "DISCREET")
	if out := d.second.ok("hit", "list", "--post", "Diama") + nextShift.ok("hit", "shift", "--json"); strings.Contains(out, watched) {
		t.Errorf("a discreet alert shows at another post, or to an officer:\n%s", out)
	}
	d.decide(disputed.Id, "not_same_person")
	hit, page := d.finishCaseAlone(d.match(d.officer, referredName), nextShift)

	must(t, c.Stop(0))
	restartAlone(t, c, 1)
	must(t, c.Restart(t.Context(), 2))
	_, err := c.Leader(t.Context())
	must(t, err)
	admin.ok("entry", "withdraw", entry, "--kind", "lifted", "--reason", "the warrant was lifted")
	admin.ok("hit", "decide", disputed.Id, "--verdict", "confirmed", "--ground", "face_compared")
	must(t, c.Restart(t.Context(), 0))

	checkCourtFile(t, admin, c.Admin.CAFile, hit, page)
	for _, side := range []*cli{admin, d.second} {
		side.until([]string{releaseWords, "ended before"}, "hit", "show", hit)
		side.until([]string{"opposite ways", "not_same_person", "confirmed", "COMPARE AGAIN"}, "hit", "show", disputed.Id)
	}
	nextShift.has(nextShift.ok("hit", "await", hit), releaseWords)
}

// TestE2EEdgePostFinishesACase: only an appointed supervisor decides, and the partner that owns the entry hears of the arrest.
func TestE2EEdgePostFinishesACase(t *testing.T) {
	t.Parallel()
	w := newLifeWorld(t)
	o := &outpost{t: t, home: w.home, homeV: newCLI(t, w.home), served: partnerAddr(t, w.home, 0), link: clustertest.NewLink(t)}
	o.link.LeadTo(o.served)
	o.join()
	owner := newDesk(t, w.partner, nil, nil)
	entry := owner.enrols(referredName, watchlist.ActionArrest)
	owner.patchEntry(entry, `{"releasable_to":["SEN"]}`)
	o.entries = map[string]string{referredName: entry}
	o.until("the list", func() bool { return o.finds(referredName) })
	d := newDesk(t, o.post, newAccount(t, o.post, "first.line", "officer", 0), newAccount(t, o.post, "second.line", "supervisor", 0))
	o.appointSupervisor("second.line")
	o.link.Close()
	o.untilSays(o.postV, "NO LINK", "status")

	hit, page := d.finishCaseAlone(d.match(d.officer, referredName), newAccount(t, o.post, "next.shift", "officer", 0))
	selfMade := newAccount(t, o.post, "self.made", "supervisor", 0)
	selfMade.fails(exitFailure, "not_appointed", "hit", "follow-up", hit, "--measure", "released")
	lead := d.match(d.officer, referredName)
	d.report(d.officer, lead, "confirmed")
	if got := d.report(selfMade, lead, "confirmed"); got.Status != client.VerdictPossible {
		t.Errorf("two accounts that the home has not appointed make the status %s", got.Status)
	}
	newCLI(t, w.partner).ok("entry", "withdraw", entry, "--kind", "executed", "--reason", "arrested at another border")
	until(t, patience, "the withdrawal does not arrive", func() bool {
		return call(t, w.home, 0, "GET", "/v1/entries/"+entry, nil).status == http.StatusNotFound
	})
	o.link = clustertest.NewLinkAt(t, o.link.Addr())
	o.link.LeadTo(o.served)

	admin := newAccount(t, w.home, "list.keeper", "administrator", 0)
	checkCourtFile(t, admin, w.home.Admin.CAFile, hit, page)
	admin.until([]string{"CALL THE OWNER", referredName, "kidira/second.line"}, "hit", "show", hit)
	d.second.until([]string{"CALL THE OWNER", referredName}, "hit", "show", hit)
	newCLI(t, w.partner).until([]string{hit, "confirmed, arrested"}, "hit", "reports")
}

// TestE2ECutOffVoterWeighsBothAlerts: two travellers are each referred on two alerts, and alerts expire while the node is cut off.
func TestE2ECutOffVoterWeighsBothAlerts(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	listTwice := func(name string) (lead, first, second string) {
		first, second = d.enrols(name, watchlist.ActionArrest), d.enrols(name+"e", watchlist.ActionArrest)
		return d.match(d.officer, name), first, second
	}
	refer := func(lead, entry string) string {
		var taken client.VerdictTaken
		code, out, errs := d.officer.run(t.Context(), lead, "hit", "report", "--lead", "-", "--entry", entry, "--verdict", "possible", "--json")
		if code != exitOK || json.Unmarshal([]byte(out), &taken) != nil {
			t.Fatalf("refer: exit %d %s%s", code, out, errs)
		}
		return taken.Id
	}
	freeLead, first, second := listTwice("Pantaleone Wxoother")
	free := refer(freeLead, first)
	refer(freeLead, second)
	wantedLead, ending, lasting := listTwice("Quirinella Wxowatch")
	wanted := refer(wantedLead, ending)

	end := time.Now().Add(5 * time.Second)
	for _, entry := range []string{first, second, ending} {
		d.patchEntry(entry, string(mustJSON(t, object{"review_by": end, "expires_at": end})))
	}
	c.Kill9(1)
	c.Kill9(2)
	// On a slow machine the alerts may expire while there is a leader, and their end is then certain.
	mayBeCertain := time.Now().After(end)
	until(t, patience, "the node does not notice", func() bool { return !d.readRecord(wanted).EntryNow.Stamp.Connected })
	refer(wantedLead, lasting)
	until(t, patience, "the alerts do not expire", func() bool { return d.readRecord(wanted).EntryNow.Ended != "" })

	var shift struct{ Referrals []client.Referral }
	must(t, json.Unmarshal([]byte(d.officer.ok("hit", "shift", "--json")), &shift))
	toOfficer := map[string]client.Order{}
	for _, r := range shift.Referrals {
		toOfficer[r.Id] = r.Instruction.Order
	}
	for id, ifCertain := range map[string]client.Order{free: client.OrderRelease, wanted: client.OrderOtherLead} {
		got := d.readRecord(id).Instruction.Order
		isRight := got == client.OrderCallOwner || mayBeCertain && got == ifCertain
		if !isRight || toOfficer[id] != got {
			t.Errorf("the second line gets %q and the officer %q, want a call to the owner", got, toOfficer[id])
		}
	}
	if got := d.readRecord(wanted).Stop.Instruction.Order; got != client.OrderDecide {
		t.Errorf("the traveller with an alert in force has the order %q", got)
	}
}

// TestE2ECutOffVoterAnnouncesExpiry: no leader marks the hit whose alert expires during an outage, and nobody has its record open.
func TestE2ECutOffVoterAnnouncesExpiry(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	ending := d.enrols("Pantaleone Wxoother", watchlist.ActionArrest)
	d.enrols("Quirinella Wxowatch", watchlist.ActionArrest)
	free, wanted := d.arrestByName("Pantaleone Wxoother"), d.arrestByName("Quirinella Wxowatch")

	// The list below is the same if a slow machine lets the alert expire before the cut.
	end := time.Now().Add(5 * time.Second)
	d.patchEntry(ending, string(mustJSON(t, object{"review_by": end, "expires_at": end})))
	c.Kill9(1)
	c.Kill9(2)
	d.second.until([]string{free, "CALL THE OWNER"}, "hit", "list", "--attention")
	if list := d.second.ok("hit", "list", "--attention"); strings.Contains(list, wanted) {
		t.Errorf("a hit whose alert is in force calls for attention:\n%s", list)
	}

	d.second.ok("hit", "follow-up", free, "--measure", "released")
	if list := d.second.ok("hit", "list", "--attention"); strings.Contains(list, free) {
		t.Errorf("the release does not end the call:\n%s", list)
	}
}
