//go:build e2e

package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"vigie/api/client"
)

var routeCases = []struct {
	name string
	play func(*routeCase)
}{
	{"warnings and contact", playWarnings},
	{"arrest to court file", playArrest},
	{"case disclosed with the ending", playLateDisclosure},
	{"each kind of ending", playEndings},
	{"merge", playMerge},
	{"merge undone", playUnmerge},
	{"wrong photo removed", playWrongPhoto},
	{"unlinked and lifted", playUnlinkAndLift},
	{"executed on another man", playWrongMan},
	{"two held as one", playTwoHeld},
	{"raised alert", playRaised},
	{"whom to call", playWithdrawal},
	{"extension", playExtension},
	{"correction", playCorrection},
	{"correction with executed", playCorrectedAndExecuted},
	{"two warrants", playTwoWarrants},
	{"clearance", playClearance},
	{"lost document", playLostDocument},
	{"minor", playMinor},
	{"discreet check", playDiscreetCheck},
	{"erasure", playErasure},
	{"escape", playEscape},
	{"error and second handover", playHandovers},
	{"on somebody's word", playWord},
	{"bail", playBail},
	{"listed again", playListedAgain},
	{"second service", playSecondService},
	{"sighting", playSighting},
	{"earlier clearance", playEarlierClearance},
	{"listed in error", playListedInError},
	{"refused erasure", playRefusedErasure},
	{"refusal and lifting it", onlyAbroad(playRefusal)},
	{"pause", onlyAbroad(playPause)},
	{"approval", onlyAbroad(playApproval)},
}

func playWarnings(c *routeCase) {
	p := c.list(object{"warnings": []string{"armed"}, "contact": "DNLT +221 77 000 00 00"})
	c.officer.has(c.match(c.officer, p.name), "armed", "DNLT +221")
	c.second.has(c.second.ok("hit", "show", c.stop(p), "--json"), "armed", "DNLT +221")

	// No news has to cross for a post to know of its own arrest.
	recordMeasure(c.second, c.makeHit(c.search(p)), "handed_over")
	c.officer.has(c.search(p), "already handed over")
	c.second.has(c.second.ok("hit", "show", c.stop(p)), "already handed over")
}

// disclose shows the case of an entry to a partner, whose policy withholds it.
func (c *routeCase) disclose(p wanted) {
	if c.route.country != "" {
		c.keeper.ok("partner", "disclose", p.id, "--partner", c.route.country, "--group", "case", "--reason", "for the prosecutor")
	}
}

func (c *routeCase) expectGrounds(record string) {
	c.t.Helper()
	c.deliver("the page lacks the legal basis", func() bool { return strings.Contains(c.printHandover(record, "en"), borderLegalBasis) })
}

func (c *routeCase) readCourtFile(record string) string {
	file := filepath.Join(c.t.TempDir(), "dossier.zip")
	c.admin.ok("hit", "export", record, "--to", file, "--recipient", "Parquet", "--reason", "requisition 1/2027")
	return c.admin.ok("audit", "verify", file) + string(readZip(c.t, file)["dossier.html"])
}

func playArrest(c *routeCase) {
	p := c.list(nil)
	unanswered, hit := c.search(p), c.arrest(p)
	task := string(c.keeper.get("/v1/stops?entry_id=" + p.id))
	c.keeper.has(task, hit, `"task":true`)
	c.keeper.has(c.match(c.keeper, p.name), `"arrest": {`)
	c.deliverWords(c.officer, []string{`"arrest": {`}, describeSearch(p)...)
	if c.route.country != "" {
		c.keeper.has(task, `"partner":"`+c.route.country+`"`)
		(&listOwner{t: c.t, c: c.world.owner}).awaitReport(hit, "arrested")
		c.second.lacks(c.printHandover(hit, "en")+c.readCourtFile(hit), borderLegalBasis, "CASE-41")
		c.keeper.fails(exitFailure, "ask it for its court file",
			"hit", "export", hit, "--to", filepath.Join(c.t.TempDir(), "x.zip"), "--recipient", "Parquet", "--reason", "requisition 1/2027")
	}
	c.disclose(p)
	c.expectGrounds(hit)
	c.end(p, "executed")
	c.expectOrder(hit, "hand_over", p.name)
	c.second.ok("hit", "follow-up", hit, "--measure", "handed_over")
	c.expectOrder(hit, "none")
	c.deliverWords(c.admin, []string{plantedName}, "hit", "traveller", hit)
	facts := []string{p.name, "1984", plantedName, borderLegalBasis, "smuggling by sea", "CASE-41"}
	page := c.printHandover(hit, "en")
	c.second.has(page, facts...)
	c.admin.has(c.readCourtFile(hit), append(facts, digestRE.FindAllString(page, -1)...)...)
	c.deliver("the ending", func() bool { return c.readCopy(p).Status != "active" })
	if now := c.report(c.officer, unanswered, "possible").EntryNow; now.EndKind != "executed" {
		c.t.Errorf("an earlier lead is told %+v", now)
	}
}

func playLateDisclosure(c *routeCase) {
	before, after := c.write(nil), c.list(nil)
	first, second := c.arrest(before), c.arrest(after)
	c.apart(func() {
		c.disclose(before)
		c.end(before, "executed")
		c.end(after, "executed")
	})
	c.expectGrounds(first)
	c.expectOrder(second, "hand_over")
	if c.route.country != "" {
		c.second.lacks(c.printHandover(second, "en"), borderLegalBasis)
	}
	c.disclose(after)
	c.expectGrounds(second)
}

func playEndings(c *routeCase) {
	p, other := c.write(nil), c.list(nil)
	hit := c.arrest(p)
	for _, x := range [][2]string{{"executed", "hand_over"}, {"mistaken", "release"}, {"expired", "call_owner"}, {"lifted", "release"}} {
		c.end(p, x[0])
		c.expectOrder(hit, client.Order(x[1]), p.name)
	}
	c.keeper.has(c.keeper.ok("entry", "history", p.id), "executed", "mistaken")
	c.officer.lacks(c.match(c.officer, p.name), p.id)
	hit = c.arrest(other)
	c.change(other, object{"status": "suspended"})
	c.expectOrder(hit, "call_owner")
	c.change(other, object{"status": "active"})
	c.expectOrder(hit, "act")
	c.end(other, "")
	c.expectOrder(hit, "call_owner", other.name)
}

func playMerge(c *routeCase) {
	duplicate, into := c.write(nil), c.list(nil)
	hit := c.arrest(duplicate)
	c.ask("/v1/entries/"+duplicate.id+"/merge", object{"into": into.id, "reason": "one and the same person"})
	c.deliverWords(c.second, []string{into.id}, "hit", "show", hit, "--json")
	c.expectOrder(hit, "act", into.id)
	c.deliverWords(c.keeper, []string{`"arrest": {`}, describeSearch(into)...)
}

func playWrongMan(c *routeCase) {
	p := c.list(nil)
	waiting := c.stop(p)
	c.end(p, "executed")
	c.expectOrder(waiting, "call_owner")
	c.deliverWords(c.keeper, []string{"WAITING", "TO DO: call " + c.route.country, "(ticket "}, "entry", "stops", p.id)
	c.decide(waiting, "not_same_person")
	c.deliverWords(c.keeper, []string{"entry relist " + p.id}, "entry", "stops", p.id)
}

// playTwoHeld has the owner's own desk arrest a second man. The owner then ends the alert, and means neither for sure.
func playTwoHeld(c *routeCase) {
	p := c.list(nil)
	atOwners := c.world.beginCase(c.t, c.world.voter)
	first, second := c.arrest(p), atOwners.makeHit(atOwners.search(p))
	c.expectOrder(first, "call_owner", "Two travellers held as one", "Another traveller")
	atOwners.expectOrder(second, "call_owner", "Another traveller")
	c.keeper.has(c.keeper.ok("entry", "case", p.id), "URGENT", first, second)
	c.end(p, "executed")
	atOwners.decide(second, "not_same_person")
	c.expectOrder(first, "call_owner", "another arrest")
}

func playRaised(c *routeCase) {
	p := c.list(object{"action": "locate"})
	record := c.report(c.officer, c.search(p), "confirmed").Id
	c.deliverWords(c.keeper, []string{"Nobody is known", "Seen on"}, "entry", "stops", p.id)
	c.change(p, object{"action": "arrest"})
	c.expectOrder(record, "confirm", "now asks for an arrest")
	c.second.until([]string{record, "RAISED"}, "hit", "list", "--attention")
	c.keeper.lacks(c.keeper.ok("entry", "stops", p.id), "HELD")
	c.decide(record, "confirmed")
	c.expectOrder(record, "act")
	c.deliverWords(c.keeper, []string{"HELD"}, "entry", "stops", p.id)
}

func playWithdrawal(c *routeCase) {
	p := c.list(nil)
	// A task of Today says "Call diama.", and the commands on an entry "CALL diama (". The calls about tickets are in lower case.
	waiting, call := c.stop(p), regexp.MustCompile(fmt.Sprintf(`Call %s\.|CALL %[1]s \(`, c.route.recipient))
	c.apart(func() {
		said := c.keeper.tell("entry", "withdraw", p.id, "--kind", "mistaken", "--reason", "listed by mistake")
		if c.route.recipient == "" {
			return
		}
		for _, text := range []string{said, c.keeper.ok("today"), c.keeper.ok("entry", "holders", p.id)} {
			if !call.MatchString(text) || !strings.Contains(text, routePhone) {
				c.t.Errorf("nobody is to be called:\n%s", text)
			}
		}
	})
	c.expectOrder(waiting, "release")
	c.deliver("the call stays", func() bool {
		return !call.MatchString(c.keeper.ok("today") + c.keeper.ok("entry", "holders", p.id))
	})
}

// playExtension lets two alerts reach their end while news can't cross. The owner has extended one of them.
func playExtension(c *routeCase) {
	for term, isInTime := 5*time.Second, false; !isInTime; term *= 2 { // A slow machine needs a longer term.
		extended, expired := c.write(nil), c.list(nil)
		wanted, free := c.stop(extended), c.stop(expired)
		end, later := time.Now().Add(term), time.Now().AddDate(0, 3, 0)
		c.change(extended, object{"review_by": end, "expires_at": end})
		c.change(expired, object{"review_by": end, "expires_at": end})
		c.deliver("the end dates", func() bool { return c.readCopy(expired).Revision != 1 })
		c.apart(func() {
			c.change(extended, object{"review_by": later, "expires_at": later, "extension_assessment": "he is still at large"})
			if isInTime = time.Now().Before(end); !isInTime || c.route.recipient == "" {
				return
			}
			c.second.until([]string{"CALL THE OWNER", "may have been extended"}, "hit", "show", wanted)
			if c.route.country != "" { // The order must outlast the deletion of the copy.
				until(c.t, patience, "the copy stays", func() bool {
					return call(c.t, c.route.centre, 0, "GET", "/v1/entries/"+extended.id, nil).status == http.StatusNotFound
				})
			}
			c.decide(wanted, "confirmed")
			c.second.has(c.second.ok("hit", "show", free), "CALL THE OWNER")
		})
		if !isInTime {
			continue
		}
		if c.route.recipient == "" {
			c.decide(wanted, "confirmed")
		}
		c.write(nil) // An idle owner would take a minute to publish the expiry.
		if c.route.isApart {
			c.deliverExpiry(expired, free)
		}
		c.expectOrder(free, "release")
		c.expectOrder(wanted, "confirm")
		c.search(extended)
	}
}

// deliverExpiry lets news cross until a post has the record that its home has closed for an expiry. A post that loses its link before
// then rightly doubts the expiry again.
func (c *routeCase) deliverExpiry(p wanted, record string) {
	c.deliver("the home does not close the record", func() bool {
		return strings.Contains(string(c.admin.get("/v1/adjudications?status=inconclusive&entry_id="+p.id)), record)
	})
	later := c.stop(c.list(nil)) // A post gets its records in the order in which they changed.
	c.deliver("the later record", func() bool { return !c.readRecord(later).Unsent })
}

func playCorrection(c *routeCase) {
	p := c.list(nil)
	hit := c.arrest(p)
	c.keeper.has(c.keeper.ok("entry", "edit", p.id, "--set", `births=[{"date":"1969"}]`), "under the former identity")
	c.deliver("the correction", func() bool { return c.readCopy(p).Revision == 2 })
	c.expectOrder(hit, "compare_again")
	c.decide(hit, "confirmed")
	c.officer.ok("hit", "answer", hit, "--verdict", "confirmed", "--ground", "face_compared")
	c.expectOrder(hit, "act")
	c.end(p, "executed")
	c.expectOrder(hit, "hand_over")
}

func playCorrectedAndExecuted(c *routeCase) {
	corrected, completed := c.write(nil), c.list(nil)
	doubtful, certain := c.arrest(corrected), c.arrest(completed)
	readPlace := func() client.ChangePlace {
		var record client.Adjudication
		call(c.t, c.route.centre, 0, "GET", "/v1/adjudications/"+doubtful, nil).decode(c.t, &record)
		return record.Place
	}
	placeOfArrest := readPlace()
	c.apart(func() {
		c.change(corrected, object{"births": []object{{"date": "1969"}}})
		c.change(completed, object{"births": []object{{"date": "1984-03-12"}}})
		c.end(corrected, "executed")
		c.end(completed, "executed")
	})
	c.expectOrder(doubtful, "call_owner", "identity has changed")
	c.expectOrder(certain, "hand_over")
	// Until the centre has stored that the confirmations are void, it takes a post's opposite verdict for a dispute.
	until(c.t, patience, "the centre has not stored the change", func() bool { return readPlace() != placeOfArrest })
	c.decide(doubtful, "not_same_person")
	c.expectOrder(doubtful, "release")
}

func playTwoWarrants(c *routeCase) {
	first := c.write(nil)
	names := []object{{"kind": "primary", "full": first.name}}
	second := c.list(object{"names": names, "case_reference": "CASE-42", "same_person_as": first.id})
	second.name = first.name
	c.search(second)
	hit := c.arrest(first)
	c.second.has(c.printHandover(hit, "en"), first.id, second.id)
	c.end(first, "lifted")
	c.deliver("the ending", func() bool { return c.readCopy(first).Status != "active" })
	c.expectOrder(hit, "act")
	c.end(second, "lifted")
	c.expectOrder(hit, "release")
}

func playClearance(c *routeCase) {
	p := c.list(nil)
	record := c.stop(p)
	c.decide(record, "not_same_person")
	c.expectOrder(record, "none")
	probe := mustJSON(c.t, object{
		"names": []object{{"full": p.name}}, "documents": []object{{"type": "passport", "number": clearedPassport}},
		"purpose": "border_check", "reason": "crossing",
	})
	isStopped := func() bool {
		var lead client.Lead
		call(c.t, c.route.at, 0, "POST", "/v1/match", probe).decode(c.t, &lead)
		return len(lead.Candidates) > 0
	}
	isListed := func(v *cli, args ...string) bool { return strings.Contains(v.ok(args...), record) }
	for range 2 {
		c.connected(func() { c.clearPassport(record) })
		c.deliver("the clearance", func() bool { return !isStopped() && isListed(c.keeper, "hit", "clearances") })
		if c.route.country != "" {
			c.keeper.ok("hit", "acknowledge", record)
			c.deliver("the acknowledgment", func() bool { return !isListed(c.admin, "hit", "reports", "--waiting") })
		}
		c.second.has(c.second.ok("hit", "clearances"), record)
		c.keeper.ok("hit", "clear", record, "--withdraw", "--reason", "this is the wanted person")
		c.deliver("the revocation", func() bool {
			return isStopped() && !isListed(c.keeper, "hit", "clearances") && !isListed(c.second, "hit", "clearances")
		})
	}
}

// reportDocument reports a lost passport, and returns the search that finds it at the desk.
func (c *routeCase) reportDocument() (id string, search []string) {
	number := fmt.Sprintf("S%08d", c.world.persons.Add(1)*7654321%1e8)
	var report struct{ ID string }
	must(c.t, json.Unmarshal([]byte(c.keeper.ok("document", "add", number, "--issuer", "SEN", "--status", "lost", "--reported", "2026-03-01",
		"--reference", "PV 12", "--releasable-to", cmp.Or(c.route.country, "MRT"), "--json")), &report))
	search = []string{"match", "document", number, "--issuer", "SEN", "--purpose", "border_check", "--reason", "crossing", "--json"}
	c.deliverWords(c.officer, []string{report.ID, "lost"}, search...)
	return report.ID, search
}

func playLostDocument(c *routeCase) {
	report, search := c.reportDocument()
	hit := c.makeHit(c.officer.ok(search...))
	c.expectOrder(hit, "act", "seize_document")
	c.keeper.ok("document", "remove", report, "--reason", "found by its holder")
	c.deliver("the withdrawal", func() bool { return !strings.Contains(c.officer.ok(search...), report) })
	c.expectOrder(hit, "release")
}

func playMinor(c *routeCase) {
	p := c.list(object{"births": []object{{"date": time.Now().AddDate(-15, 0, 0).Format(time.DateOnly)}}})
	if c.route.isApart {
		c.officer.has(c.search(p), "minor_cut_off")
		return
	}
	c.officer.until([]string{`"outcome": "refer"`, "fetch_supervisor"}, describeSearch(p)...)
	c.checkOnlySecondLineKnows(p)
	queue := c.second.ok("hit", "list", "--entry", p.id)
	c.second.has(queue, "MINOR")
	c.second.lacks(queue, "DISCREET")
}

func playDiscreetCheck(c *routeCase) {
	c.checkOnlySecondLineKnows(c.list(object{"action": "discreet_check"}))
}

func (c *routeCase) checkOnlySecondLineKnows(p wanted) {
	c.officer.lacks(c.match(c.officer, p.name)+c.officer.ok("hit", "shift", "--json"), p.id)
	c.second.until([]string{p.id}, "hit", "list")
	c.deliverWords(c.admin, []string{p.id}, "hit", "list")
}

func playErasure(c *routeCase) {
	p := c.list(nil)
	hit := c.arrest(p)
	c.apart(func() {
		c.end(p, "mistaken")
		c.keeper.ok("entry", "erase", p.id, "--reason", "by order of the court")
	})
	c.deliver("the copy stays", func() bool { return c.readCopy(p).Id == "" })
	c.expectOrder(hit, "release", p.name)
	c.officer.lacks(c.match(c.officer, p.name), p.id)
	c.second.ok("hit", "follow-up", hit, "--measure", "released")
	c.expectOrder(hit, "none")
	c.admin.has(c.readCourtFile(hit), p.name)
}
