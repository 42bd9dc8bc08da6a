//go:build e2e

package e2e

import (
	"encoding/json"
	"html"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// The tests of this file hold what Vigie states of a stop against what it can know.

func (c *routeCase) handOver(p wanted) (record string) {
	c.t.Helper()
	record = c.arrest(p)
	recordMeasure(c.second, record, "handed_over", "--recipient", "Parquet")
	c.deliverWords(c.keeper, []string{"HANDED OVER"}, "entry", "stops", p.id)
	return record
}

func (c *routeCase) readPapers(record string) (sheet, courtFile string) {
	return html.UnescapeString(c.printHandover(record, "en")), html.UnescapeString(c.readCourtFile(record))
}

func playBail(c *routeCase) {
	p := c.list(nil)
	first := c.handOver(p)
	second := c.makeHit(c.search(p))
	c.expectOrder(second, "call_owner", "Handed over before")
	c.deliverWords(c.keeper, []string{"Ask the authority"}, "entry", "case", p.id)
	c.keeper.lacks(c.keeper.ok("entry", "case", p.id)+c.second.ok("hit", "show", second), "held as one", "held as this person")

	c.second.ok("hit", "decide", second, "--same-as", first)
	c.expectOrder(second, "act")
	c.deliverWords(c.keeper, []string{"Handed over, and free again"}, "entry", "case", p.id)
	recordMeasure(c.second, second, "arrested")
	recordMeasure(c.second, second, "handed_over", "--recipient", "Parquet")

	// This time the owner hears of the bail first, so the next stop raises no question.
	c.deliverWords(c.keeper, []string{"Handed over to an authority"}, "entry", "case", p.id)
	c.keeper.ok("entry", "freed", second, "--reason", "on bail, says the prosecutor")
	c.expectOrder(c.makeHit(c.search(p)), "act")
}

func playListedAgain(c *routeCase) {
	acquitted := c.list(nil)
	record := c.handOver(acquitted)
	again := c.list(object{"names": []object{{"kind": "primary", "full": acquitted.name}}, "case_reference": "CASE-42"})
	c.end(acquitted, "lifted")
	c.deliver("the ending", func() bool { return c.readCopy(acquitted).Status != "active" })
	var lead client.Lead
	must(c.t, json.Unmarshal([]byte(c.search(wanted{again.id, acquitted.name})), &lead))
	if len(lead.OpenReferrals) > 0 {
		c.t.Errorf("the desk is offered %+v, although %s has ended with a handover", lead.OpenReferrals, record)
	}
	c.keeper.lacks(c.keeper.ok("entry", "stops", again.id)+c.keeper.ok("entry", "case", again.id), "HELD", "Held")
}

func playSecondService(c *routeCase) {
	p := c.list(nil)
	watched := c.list(object{"names": []object{{"kind": "primary", "full": p.name}}, "action": "discreet_check"})
	c.second.until([]string{watched.id}, describeSearch(p)...)
	hit := c.arrest(p)
	var sighting string
	c.deliver("the discreet record", func() bool {
		var list client.AdjudicationList
		must(c.t, json.Unmarshal(c.second.get("/v1/adjudications?entry_id="+watched.id), &list))
		for _, a := range list.Items {
			if a.QueryId == c.readRecord(hit).QueryId {
				sighting = a.Id
			}
		}
		return sighting != ""
	})
	c.decide(sighting, "confirmed")
	c.deliverWords(c.keeper, []string{"Seen"}, "entry", "case", watched.id)
	c.keeper.lacks(c.keeper.ok("entry", "case", watched.id), "left free")
	if c.route.country == "" {
		c.deliverWords(c.keeper, []string{"was arrested on", "on another entry"}, "entry", "case", watched.id)
	}
}

func playSighting(c *routeCase) {
	plate := strings.ToUpper(drawName(c.world.persons.Add(1))[:6]) + "-4471"
	p := c.list(object{"objects": []object{{"kind": "vehicle", "value": plate}}})
	search := []string{"match", "vehicle", plate, "--purpose", "border_check", "--reason", "patrol", "--json"}
	c.deliverWords(c.officer, []string{p.id}, search...)
	lead := writeFile(c.t, filepath.Join(c.t.TempDir(), "lead.json"), []byte(c.officer.ok(search...)))
	c.officer.fails(exitUsage, "hit sighting", "hit", "report", "--lead", lead, "--verdict", "possible")
	c.officer.has(c.officer.ok("hit", "sighting", "--lead", lead, "--name", plantedName), "noted for the owner")
	c.deliverWords(c.keeper, []string{"The vehicle was seen"}, "entry", "case", p.id)
	c.keeper.lacks(c.keeper.ok("entry", "stops", p.id), "HELD", "WAITS")
}

func playEarlierClearance(c *routeCase) {
	p := c.list(nil)
	namesake := c.stop(p)
	c.second.ok("hit", "decide", namesake, "--verdict", "not_same_person", "--ground", "fingerprints")
	c.expectOrder(namesake, "none")
	c.connected(func() { c.clearPassport(namesake) })
	c.deliverWords(c.second, []string{namesake}, "hit", "clearances")
	c.deliverWords(c.second, []string{"A namesake was cleared", "fingerprints"}, "hit", "show", c.stop(p))
}

func playListedInError(c *routeCase) {
	p := c.list(object{"category": "trafficker"})
	hit := c.arrest(p)
	c.second.has(c.second.ok("hit", "show", hit), "may be victims")
	c.end(p, "mistaken")
	c.expectOrder(hit, "release")
	sheet, courtFile := c.readPapers(hit)
	c.second.has(sheet, "Person listed in error")
	c.second.has(courtFile, "Personne inscrite par erreur")
	c.second.lacks(sheet+courtFile, "Wanted person", "Personne recherchée", "présumé")
}

func playRefusedErasure(c *routeCase) {
	want := 1
	if c.route.country != "" {
		want = 0 // A partner's court file has nothing of the owner's log.
	}
	p := c.list(nil)
	hit := c.arrest(p)
	_, out, _ := c.keeper.run(c.t.Context(), "", "entry", "erase", p.id, "--reason", "by order of the court")
	c.keeper.has(out, "NOT erased")
	_, courtFile := c.readPapers(hit)
	_, annex, _ := strings.Cut(courtFile, "<h2>Annexe C")
	all, refused := strings.Count(annex, "× demande d'effacement"), strings.Count(annex, "× demande d'effacement définitif : refusé")
	if all != want || refused != want {
		c.t.Errorf("the court file counts %d erasures, and %d of them as refused:\n%s", all, refused, annex)
	}
}

// TestE2EDismissalAndTheftAreOnThePapers follows one arrest at a post through the dismissal of a confirmer, and the theft of the machine.
func TestE2EDismissalAndTheftAreOnThePapers(t *testing.T) {
	t.Parallel()
	w, voter := openOwner(t)
	post := w.addPost("linked post", "rosso", voter)
	c, home, began := w.beginCase(t, post), w.beginCase(t, voter), time.Now()
	p, q := c.list(nil), home.list(nil)
	atPost := c.arrest(p)

	leaver := newAccount(t, w.owner, "night.office", "supervisor", 0)
	atHome := home.stop(q)
	leaver.ok("hit", "decide", atHome, "--verdict", "confirmed", "--ground", "interview")
	c.keeper.has(c.keeper.tell("user", "disable", "night.office"), "still counts", atHome)
	home.decide(atHome, "confirmed")
	home.expectOrder(atHome, "act", "had the right to then")
	recordMeasure(home.second, atHome, "arrested")
	sheet, courtFile := home.readPapers(atHome)
	c.keeper.has(sheet, "It has been disabled since")
	c.keeper.has(courtFile, "Il a été désactivé depuis")

	c.keeper.ok("cluster", "stolen", "rosso", "--since", began.Format(time.RFC3339Nano), "--json")
	c.keeper.until([]string{"may come from a thief"}, "entry", "case", p.id)
	c.keeper.has(c.keeper.ok("entry", "stops", p.id), "Stolen machine")
	sheet, courtFile = home.readPapers(atPost)
	c.keeper.has(sheet, "may come from a thief")
	c.keeper.has(courtFile, "vient peut-être d'un voleur")
}

// TestE2EEntryThatRanOutAwaitsADecision ends one such entry, and extends another.
func TestE2EEntryThatRanOutAwaitsADecision(t *testing.T) {
	t.Parallel()
	w, voter := openOwner(t)
	c := w.beginCase(t, voter)
	kept, ended, end := c.list(nil), c.list(nil), time.Now().Add(5*time.Second)
	for _, p := range []wanted{kept, ended} {
		c.change(p, object{"review_by": end, "expires_at": end})
	}
	c.keeper.until([]string{"ran out without a decision: 2"}, "status")
	c.keeper.has(c.keeper.ok("entry", "review"), "RAN OUT on", kept.id, ended.id)
	c.keeper.has(c.keeper.ok("today"), "ran out without a decision: 2")

	later := time.Now().AddDate(1, 0, 0)
	c.change(kept, object{"review_by": later, "expires_at": later, "extension_assessment": "he is still at large"})
	c.end(ended, "lifted")
	c.keeper.has(c.keeper.ok("entry", "review"), "No entry is due")
	c.keeper.lacks(c.keeper.ok("status"), "ran out")
}

// TestE2EDeadDiskIsNotTakenForAQuietDay loses the only copy of a waiting traveller's papers, and the log of his search.
func TestE2EDeadDiskIsNotTakenForAQuietDay(t *testing.T) {
	t.Parallel()
	nodes := startNodes(t, clustertest.Options{Nodes: 3})
	admin, second := newCLI(t, nodes), newAccount(t, nodes, "second.line", "supervisor", 0)
	d := newDesk(t, nodes, newAccount(t, nodes, "first.line", "officer", 2), second)
	d.unmarkSpecimen(d.enrols(referredName, watchlist.ActionArrest))
	taken, _ := d.refer(d.match(d.officer, referredName))
	d.awaitTraveller(taken.Id)
	until(t, patience, "the record does not note the papers", func() bool {
		return strings.Contains(string(readFile(t, nodes.LogFile(2))), "notes that its traveller is attached")
	})

	nodes.Kill9(2)
	must(t, os.RemoveAll(filepath.Join(nodes.Dir(2), "data")))
	until(t, patience, "the dead voter stays", func() bool {
		code, _, _ := admin.run(t.Context(), "", "cluster", "remove", nodes.Name(2), "--yes")
		return code == exitOK
	})
	second.until([]string{"LOST: it was attached"}, "hit", "traveller", taken.Id)
	second.until([]string{"MISSING"}, "today")
}
