//go:build e2e

package e2e

import (
	"strings"
	"testing"
	"time"
)

const bureauPhone = "+223 20 11 11 11"

// onlyAbroad plays a case at a partner. At home it checks that a country cannot refuse its own entry.
func onlyAbroad(play func(*routeCase)) func(*routeCase) {
	return func(c *routeCase) {
		if c.route.country != "" {
			play(c)
			return
		}
		c.admin.fails(exitFailure, "withdraw your own", "partner", "decide", "refuse", c.write(nil).id, "--reference", "14/2027")
	}
}

func (c *routeCase) decideOn(decision, id string) string {
	c.t.Helper()
	return c.admin.tell("partner", "decide", decision, id, "--reference", "14/2027", "--yes")
}

func (c *routeCase) awaitNoLead(p wanted) {
	c.t.Helper()
	until(c.t, patience, "the lead stays", func() bool { return !strings.Contains(c.match(c.officer, p.name), p.id) })
}

func describePerson(name, birth string) object {
	return object{"names": []object{{"kind": "primary", "full": name}}, "births": []object{{"date": birth}}}
}

func playRefusal(c *routeCase) {
	p := c.list(nil)
	hit := c.arrest(p)
	c.admin.runPreviewed("no longer be found: 1.", "partner", "decide", "refuse", p.id, "--reference", "14/2027")
	c.expectOrder(hit, "release")
	c.change(p, object{"contact": "another desk"})
	again := c.write(describePerson(p.name, "1984"))
	namesake := c.list(describePerson(p.name, "1991"))
	c.officer.lacks(c.search(wanted{namesake.id, p.name}), p.id, again.id)
	c.admin.has(c.admin.ok("partner", "decisions"), p.id, "14/2027", again.id, "may be a refused person")
	c.end(again, "mistaken")
	c.end(namesake, "mistaken")
	c.deliver("the endings", func() bool { return c.readCopy(namesake).Id == "" })

	c.decideOn("accept", p.id)
	c.search(p)
	c.expectOrder(hit, "act")
}

func playPause(c *routeCase) {
	p := c.list(nil)
	hit := c.arrest(p)
	c.admin.ok("partner", "terms", "SEN", "--pause")
	c.expectOrder(hit, "call_owner")
	c.awaitNoLead(p)
	c.officer.until([]string{`"paused"`}, describeSearch(p)...)
	c.expectOrder(hit, "call_owner", "Call your centre")
	c.admin.ok("partner", "terms", "SEN", "--pause=false")
	c.expectOrder(hit, "act")
}

func playApproval(c *routeCase) {
	c.admin.ok("partner", "terms", "SEN", "--bureau", bureauPhone, "--ask-first", "refuse")
	defer c.admin.ok("partner", "terms", "SEN", "--bureau", "", "--ask-first", "nothing")
	waiting, p := c.write(object{"action": "refuse"}), c.list(object{"contact": "DNLT", "nationalities": []string{c.route.country}})
	lead := c.search(p)
	c.officer.has(lead, bureauPhone)
	c.officer.lacks(lead+c.match(c.officer, waiting.name), "DNLT", waiting.id)
	hit := c.makeHit(lead)
	c.admin.until([]string{"ALARM: hit reports", "until you decide: 1"}, "today")
	c.second.has(c.second.ok("hit", "show", hit), "A national of our country", "your own prosecutor")
	c.second.has(c.printHandover(hit, "en"), "A national of our country")
	c.decideOn("accept", waiting.id)
	c.search(waiting)
	c.list(nil)
	c.keeper.lacks(c.keeper.ok("hit", "reports"), hit)
	c.decideOn("withhold", hit)
	c.admin.runPreviewed("will go to SEN: 1.", "partner", "decide", "send", hit)
	c.deliverWords(c.keeper, []string{hit}, "hit", "reports")
}

// addMali pairs the owner with a new partner, and returns the command by which that has added the owner's card.
func (w *routeWorld) addMali(isCourier bool) (_ *route, addOwner []string) {
	mali := startNodes(w.t, describeCountry("MLI"))
	r := w.staff(&route{at: mali, centre: mali, country: "MLI", setLink: func(*testing.T, bool) {}})
	addOwner = initCountry(w.keeper, "--address", partnerAddr(w.t, w.owner, 0))
	addMali := append(initCountry(r.admin, "--address", partnerAddr(w.t, mali, 0)), "--share", guideShare+",photo")
	if isCourier {
		addOwner, addMali = append(addOwner, "--courier"), append(addMali, "--courier")
		r.carry = func(*testing.T) {
			carryFile(w.keeper, "MLI", r.admin)
			carryFile(r.admin, "SEN", w.keeper)
		}
	}
	w.keeper.ok(addMali...)
	r.admin.ok(append(addOwner, "--share", guideShare)...)
	return r, addOwner
}

func TestE2ERefusalIsReviewedAndLasts(t *testing.T) {
	t.Parallel()
	w, _ := openOwner(t)
	mali, addOwner := w.addMali(true)
	c := w.beginCase(t, mali)
	p, into, other := c.write(nil), c.write(nil), c.list(nil)
	c.admin.fails(exitFailure, "reference", "partner", "decide", "refuse", p.id)
	c.decideOn("refuse", p.id)
	c.admin.has(c.admin.ok("today"), "second administrator to review: 1")
	c.admin.fails(exitFailure, "same_person", "partner", "decide", "review", p.id, "--json")
	newAccount(t, mali.at, "second.keeper", "administrator", 0).ok("partner", "decide", "review", p.id)
	c.admin.lacks(c.admin.ok("today"), "second administrator")
	audited := newAccount(t, mali.at, "an.auditor", "auditor", 0).ok("partner", "decisions")
	c.admin.has(audited, p.id, "refuse by list.keeper", "review by second.keeper")
	c.admin.lacks(audited, p.name)

	c.ask("/v1/entries/"+p.id+"/merge", object{"into": into.id, "reason": "one and the same person"})
	report, search := c.reportDocument()
	bearer := c.makeHit(c.officer.ok(search...))
	c.decideOn("refuse", report)
	c.expectOrder(bearer, "release")

	_, searchOther := c.reportDocument()
	otherBearer, _ := c.refer(c.officer.ok(searchOther...))
	waiting := []string{c.stop(other), otherBearer.Id}
	c.admin.ok(append(addOwner, "--anew")...)
	for _, record := range waiting {
		c.second.until([]string{`"order": "call_owner"`, `"block": "awaited"`}, "hit", "show", record, "--json")
	}
	for _, record := range waiting {
		c.expectOrder(record, "decide")
	}
	c.officer.lacks(c.officer.ok(search...)+c.match(c.officer, p.name), report, p.id, into.id)

	c.admin.lacks(c.admin.ok("today"), "grew")
	for range 110 {
		c.write(nil)
	}
	c.deliverWords(c.admin, []string{"SEN: its list grew"}, "today")
	c.admin.has(restoreAfterFsck(t, mali.at).ok("partner", "decisions"), p.id, into.id, report)
}

func TestE2ERefusalLeavesAnotherOwnersAlert(t *testing.T) {
	t.Parallel()
	p := arrestAbroad(t, startNodes(t, describeMali()))
	p.desk.second.ok("hit", "correct", p.hit, "--name", referredName)
	own := (&listOwner{t: t, c: p.desk.c, partner: "SEN"}).enrol(referredName)
	p.mali.ok("partner", "decide", "refuse", p.entry, "--reference", "14/2027")
	p.desk.second.until([]string{own, `"block": "refused"`}, "hit", "show", p.hit, "--json")
	if order := readOrder(t, p.desk.c, p.hit); order != "decide" {
		t.Errorf("the prisoner's papers find another alert, and the order is %s", order)
	}
}

func TestE2EOverdue(t *testing.T) {
	t.Parallel()
	w, voter := openOwner(t)
	setPolicy(t, w.owner, "grants: []\ncustody: {wait_minutes: 2, hold_minutes: 600}")
	c := w.beginCase(t, w.addPost("post", "rosso", voter))
	waiting, held := c.stop(c.list(nil)), c.arrest(c.list(nil))
	const warning = "longer than the set time"
	c.second.lacks(c.second.ok("hit", "show", waiting)+c.admin.ok("today"), warning)
	restartShifted(t, w.owner, 0, 3*time.Minute)
	restartShifted(t, c.route.at, 0, 3*time.Minute)
	for _, v := range []*cli{c.second, c.admin} {
		v.until([]string{warning}, "hit", "show", waiting)
		v.has(v.ok("hit", "list", "--attention", "--json"), waiting, `"order": "decide"`)
		v.lacks(v.ok("hit", "show", held), warning)
	}
	c.admin.has(c.admin.ok("today"), "OVERDUE")
}
