//go:build e2e

package e2e

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
)

// upgradeCase is one traveller whose stop begins before a machine is upgraded, and ends after it. It uses only requests that both
// versions take.
type upgradeCase struct {
	*stopStory
	story upgradeStory
	// second is the man's second warrant, if he has one. id and secondID are the records on the two.
	second       *modelAlert
	id, secondID string
	// digests are those of the decision and the traveller, on the page that was printed at the first arrest.
	digests []string
}

type upgradeStory struct {
	name string
	// isForeign tells that the other country owns the warrant.
	isForeign bool
	// goesToCourt asks for a check of the court file.
	goesToCourt   bool
	before, after func(*upgradeCase)
}

var foreignPrisoner = upgradeStory{
	name: "a prisoner of the other country", isForeign: true,
	before: func(c *upgradeCase) {
		c.arrest()
		c.awaitReport("arrested")
	},
	after: func(c *upgradeCase) {
		c.executeAndHandOver()
		c.awaitReport("handed_over")
	},
}

var linkedStories = []upgradeStory{
	foreignPrisoner,
	{name: "a prisoner is handed over", goesToCourt: true, before: (*upgradeCase).arrest, after: (*upgradeCase).executeAndHandOver},
	{name: "a prisoner's alert is lifted", before: (*upgradeCase).arrest, after: func(c *upgradeCase) {
		c.awaitOrder(c.id, "act")
		c.end(c.wanted, "lifted")
		c.release()
	}},
	{name: "a release is ordered, and not yet recorded", after: (*upgradeCase).release, before: func(c *upgradeCase) {
		c.arrest()
		c.end(c.wanted, "mistaken")
		c.awaitOrder(c.id, "release")
	}},
	{name: "an innocent waits", before: func(c *upgradeCase) { c.refer("possible") }, after: func(c *upgradeCase) {
		c.awaitOrder(c.id, "decide")
		c.awaitTraveller()
		c.giveVerdict("centre", c.id, "not_same_person")
		c.awaitOrder(c.id, "none")
	}},
	{name: "a wanted man waits", before: func(c *upgradeCase) { c.refer("confirmed") }, after: (*upgradeCase).confirmAndHandOver},
	{name: "a man waits on a merged entry", goesToCourt: true, after: (*upgradeCase).confirmAndHandOver, before: func(c *upgradeCase) {
		c.refer("confirmed")
		c.mergeWarrant()
	}},
	{
		name: "an innocent is cleared",
		before: func(c *upgradeCase) {
			c.dismissInnocent()
			clearance := object{"documents": []string{c.passport}, "until": time.Now().AddDate(0, 6, 0), "reason": "stopped twice"}
			c.expect(c.send("centre", "POST", "/v1/adjudications/"+c.id+"/clearance", clearance), nil)
			c.await("the clearance does not arrive", func() bool { return c.search(c.wanted).Outcome == "none" })
		},
		after: func(c *upgradeCase) {
			if outcome := c.search(c.wanted).Outcome; outcome != "none" {
				c.fail("a cleared traveller gets %s", outcome)
			}
		},
	},
	{name: "an investigation stays hidden", before: (*upgradeCase).investigate, after: (*upgradeCase).checkHiddenFromOfficer},
	{
		name: "one of a prisoner's two warrants is lifted",
		before: func(c *upgradeCase) {
			c.second = c.listOther()
			receipt := c.refer("confirmed")
			c.secondID = c.report("officer", receipt, c.second, "confirmed").Id
			c.confirmAndArrest(c.id)
		},
		after: func(c *upgradeCase) {
			c.end(c.wanted, "lifted")
			c.awaitOrder(c.id, "other_lead")
			c.confirmAndArrest(c.secondID)
			c.handOver(c.secondID)
		},
	},
}

// outageStories begin at a post that is cut off, so that their verdicts and measures are unsent during the upgrade.
var outageStories = []upgradeStory{
	{name: "an unsent arrest", before: (*upgradeCase).arrest, after: (*upgradeCase).executeAndHandOver},
	{name: "an unsent confirmation", before: func(c *upgradeCase) { c.refer("confirmed") }, after: (*upgradeCase).confirmAndHandOver},
	{name: "an unsent dismissal", before: (*upgradeCase).dismissInnocent, after: func(c *upgradeCase) { c.awaitOrder(c.id, "none") }},
	{name: "an unsent arrest on an alert that is lifted meanwhile", after: (*upgradeCase).release, before: func(c *upgradeCase) {
		c.arrest()
		c.end(c.wanted, "lifted")
	}},
}

// unreferredWarrant ends rightly only once the desk and its home are upgraded, since 1.1.0 searches nobody again.
var unreferredWarrant = upgradeStory{
	name: "a prisoner has a second warrant that nobody referred",
	before: func(c *upgradeCase) {
		c.second = c.listOther()
		c.arrest()
	},
	after: func(c *upgradeCase) {
		c.end(c.wanted, "lifted")
		c.awaitOrder(c.id, "other_lead")
		c.secondID = c.expectOrder(c.id, "decide").Stop.RecordId
		c.giveVerdict("centre", c.secondID, "confirmed")
		c.confirmAndArrest(c.secondID)
		c.handOver(c.secondID)
	},
}

// mistakenMerge merges a prisoner's entry into another before the upgrade, and takes that back afterwards.
var mistakenMerge = upgradeStory{
	name: "a prisoner's entry was merged by mistake",
	before: func(c *upgradeCase) {
		c.arrest()
		c.second = new(*c.wanted)
		c.mergeWarrant()
	},
	after: func(c *upgradeCase) {
		newCLI(c.t, c.home).ok("entry", "relist", c.second.id, "--reason", "they are two persons")
		c.awaitCopy(c.second)
		c.end(c.wanted, "lifted")
		c.wanted = c.second
		c.executeAndHandOver()
	},
}

// refusedForeignAlert is refused by the country before the upgrade.
var refusedForeignAlert = upgradeStory{
	name: "a partner's alert is refused", isForeign: true,
	before: func(c *upgradeCase) {
		newCLI(c.t, c.home).ok("partner", "decide", "refuse", c.wanted.id, "--reference", "14/2027", "--yes")
		c.await("the refused alert still raises a lead", func() bool { return c.search(c.wanted).Outcome == "none" })
	},
	after: func(c *upgradeCase) {
		if outcome := c.search(c.wanted).Outcome; outcome != "none" {
			c.fail("a refused alert gives %s", outcome)
		}
		newCLI(c.t, c.home).ok("partner", "decide", "accept", c.wanted.id, "--reference", "15/2027", "--yes")
		c.await("the accepted alert raises no lead", func() bool { return c.search(c.wanted).Outcome == "refer" })
	},
}

func (c *upgradeCase) begin() {
	c.listWanted()
	c.story.before(c)
}

func (c *upgradeCase) finish() { c.story.after(c) }

// await polls more slowly than a story does, since many cases wait at once.
func (c *upgradeCase) await(what string, ok func() bool) {
	c.t.Helper()
	c.stopStory.await(what, func() bool {
		isDone := ok()
		if !isDone {
			time.Sleep(500 * time.Millisecond)
		}
		return isDone
	})
}

// listWanted lists the wanted man for both countries, and waits until the desk has him.
func (c *upgradeCase) listWanted() {
	if c.story.isForeign {
		c.owner = c.partner
	}
	in := c.describeEntry(c.wanted)
	in["releasable_to"] = []string{"MLI", "SEN"}
	var written client.EntryWritten
	c.expect(call(c.t, c.owner, 0, "POST", "/v1/entries", mustJSON(c.t, in)), &written)
	c.wanted.id = written.Id
	c.awaitCopy(c.wanted)
}

// mergeWarrant lists the man again, and merges his first entry into the new one.
func (c *upgradeCase) mergeWarrant() {
	duplicate := *c.wanted
	c.listWanted()
	c.mergeInto(&duplicate, c.wanted)
}

func (c *upgradeCase) report(login, receipt string, a *modelAlert, verdict string) (taken client.VerdictTaken) {
	in := object{"receipt": receipt, "entry_id": a.id, "verdict": verdict, "grounds": []string{"interview"}}
	c.expect(c.send(login, "POST", "/v1/adjudications", in), &taken)
	return taken
}

// refer has the officer search the traveller, and send him to the second line with his papers.
func (c *upgradeCase) refer(verdict string) (receipt string) {
	receipt = c.search(c.wanted).Receipt
	taken := c.report("officer", receipt, c.wanted, verdict)
	c.id = taken.Id
	traveller := object{"names": []string{c.wanted.name}, "birth": c.wanted.birth, "documents": []object{{"number": c.passport}}}
	attachment := object{"token": taken.AttachToken, "traveller": traveller}
	c.expect(c.send("officer", "PUT", "/v1/adjudications/"+c.id+"/attachment", attachment), nil)
	return receipt
}

// investigate has the supervisor find and confirm the man in an investigation.
func (c *upgradeCase) investigate() {
	var lead client.Lead
	probe := object{"names": []object{{"full": c.wanted.name}}, "purpose": "investigation", "reason": "case 12"}
	c.expect(c.send("supervisor", "POST", "/v1/match", probe), &lead)
	c.id = c.report("supervisor", lead.Receipt, c.wanted, "confirmed").Id
	c.checkHiddenFromOfficer()
}

func (c *upgradeCase) checkHiddenFromOfficer() {
	r := c.send("officer", "GET", "/v1/me/referrals", nil)
	c.expect(r, nil)
	if strings.Contains(string(r.body), c.id) {
		c.fail("the officer is shown the record")
	}
}

func (c *upgradeCase) giveVerdict(login, id, verdict string) {
	c.expect(c.send(login, "POST", "/v1/adjudications/"+id+"/verdicts", object{"verdict": verdict, "grounds": []string{"interview"}}), nil)
}

func (c *upgradeCase) dismissInnocent() {
	c.refer("possible")
	c.giveVerdict("supervisor", c.id, "not_same_person")
	c.awaitOrder(c.id, "none")
}

func (c *upgradeCase) arrest() {
	c.refer("confirmed")
	c.confirmAndArrest(c.id)
}

func (c *upgradeCase) confirmAndArrest(id string) {
	c.awaitOrder(id, "confirm")
	c.giveVerdict("supervisor", id, "confirmed")
	c.record(id, "arrested")
	c.awaitOrder(id, "act")
	if id == c.id {
		c.digests = digestRE.FindAllString(c.printHandover(id), 2)
	}
}

func (c *upgradeCase) printHandover(id string) string {
	r := c.send("supervisor", "GET", "/v1/adjudications/"+id+"/handover?recipient=Parquet", nil)
	c.expect(r, nil)
	return string(r.body)
}

func (c *upgradeCase) confirmAndHandOver() {
	c.confirmAndArrest(c.id)
	c.executeAndHandOver()
}

func (c *upgradeCase) executeAndHandOver() {
	c.awaitOrder(c.id, "act")
	c.awaitTraveller()
	c.end(c.wanted, "executed")
	c.awaitOrder(c.id, "hand_over")
	c.handOver(c.id)
}

func (c *upgradeCase) handOver(id string) {
	c.printHandover(id)
	c.record(id, "handed_over")
	c.awaitOrder(id, "none")
}

func (c *upgradeCase) release() {
	c.awaitOrder(c.id, "release")
	c.record(c.id, "released")
	c.awaitOrder(c.id, "none")
}

// askVoter makes a request as the centre's supervisor.
func (c *upgradeCase) askVoter(i int, path string) reply {
	return call(c.t, c.home, i, "GET", path, nil, "Authorization", "Bearer "+c.tokens["centre"])
}

// awaitTraveller waits until the desk and each voter show the papers that the officer sent.
func (c *upgradeCase) awaitTraveller() {
	path := "/v1/adjudications/" + c.id + "/attachment"
	hasPapers := func(r reply) bool { return strings.Contains(string(r.body), c.passport) }
	c.await("the desk lacks the traveller", func() bool { return hasPapers(c.send("supervisor", "GET", path, nil)) })
	for i := range c.home.Len() {
		c.await(c.home.Name(i)+" lacks the traveller", func() bool { return hasPapers(c.askVoter(i, path)) })
	}
}

// awaitReport waits until the owner of a foreign warrant knows of a measure.
func (c *upgradeCase) awaitReport(measure client.Measure) {
	c.await("the owner is not told: "+string(measure), func() bool {
		var reports client.HitReportList
		c.expect(call(c.t, c.owner, 0, "GET", "/v1/hit-reports", nil), &reports)
		return slices.ContainsFunc(reports.Items, func(r client.HitReport) bool { return r.Id == c.id && r.Measure == measure })
	})
}

// recordView is what all sides must agree on.
type recordView struct {
	order              client.Order
	verdicts, measures int
}

// readViews returns a record as the desk's supervisor sees it, and then as each voter does unless the desk is cut off.
func (c *upgradeCase) readViews(id string) (views []recordView) {
	path := "/v1/adjudications/" + id
	replies := []reply{c.send("supervisor", "GET", path, nil)}
	for i := 0; i < c.home.Len() && !c.isCut; i++ {
		replies = append(replies, c.askVoter(i, path))
	}
	for _, r := range replies {
		a := client.Adjudication{Instruction: &client.Instruction{}}
		if r.status != http.StatusNotFound {
			c.expect(r, &a)
		}
		views = append(views, recordView{a.Instruction.Order, len(a.Steps), len(a.FollowUps)})
	}
	return views
}

// awaitOrder waits until all sides, the officer too, have one record with one order. Until the story orders a release, none of them
// may read one.
func (c *upgradeCase) awaitOrder(id string, want client.Order) {
	c.t.Helper()
	c.events = append(c.events, "order "+string(want))
	mayRelease := slices.Contains(c.events, "order release")
	var views []recordView
	defer func() {
		if c.t.Failed() {
			c.t.Logf("the desk and the voters have %+v", views)
		}
	}()
	c.await("the sides do not agree on "+id, func() bool {
		views = c.readViews(id)
		if !mayRelease && slices.ContainsFunc(views, func(v recordView) bool { return v.order == client.OrderRelease }) {
			c.fail("a release is ordered")
		}
		isAgreed := !slices.ContainsFunc(views, func(v recordView) bool { return v != views[0] })
		return isAgreed && views[0].order == want && c.findReferral(&modelCase{id: id, receipt: "any"}).Instruction.Order == want
	})
}
