//go:build e2e

package e2e

import (
	"strings"

	"vigie/api/client"
)

func recordMeasure(v *cli, record, measure string, flags ...string) {
	v.t.Helper()
	v.ok(append([]string{"hit", "follow-up", record, "--measure", measure}, flags...)...)
}

func playEscape(c *routeCase) {
	p := c.list(nil)
	hit := c.arrest(p)
	c.end(p, "executed")
	c.expectOrder(hit, "hand_over")
	hasTask := func() bool { return strings.Contains(c.keeper.ok("entry", "stops", p.id), "entry relist "+p.id) }

	recordMeasure(c.second, hit, "released")
	c.deliverWords(c.keeper, []string{"was released", "entry relist " + p.id}, "entry", "stops", p.id)
	recordMeasure(c.second, hit, "released", "--in-error", "the wrong button")
	c.deliver("the task stays", func() bool { return !hasTask() })
	c.expectOrder(hit, "hand_over")

	for range 2 {
		recordMeasure(c.officer, hit, "escaped")
	}
	c.deliverWords(c.keeper, []string{"has ESCAPED", "entry relist " + p.id}, "entry", "stops", p.id)
	c.keeper.has(string(mustJSON(c.t, c.readOwnersHit(p))), `"verdict":"confirmed"`, `"measure":"released"`, `"escaped":true`)
	c.expectOrder(hit, "none", "has escaped")
	c.second.has(c.second.ok("hit", "list", "--attention"), hit)
	c.admin.has(c.readCourtFile(hit), "évadée", "the wrong button")
	c.officer.lacks(c.match(c.officer, p.name), p.name)

	c.keeper.ok("entry", "relist", p.id, "--reason", "he has escaped")
	c.deliverWords(c.officer, []string{p.name}, describeSearch(p)...)
	recordMeasure(c.second, hit, "escaped", "--reviewed")
	c.deliverWords(c.admin, []string{"reviewed by"}, "hit", "show", hit)
	if hasTask() {
		c.t.Error("the task outlasts the new entry")
	}
}

func playHandovers(c *routeCase) {
	p := c.list(nil)
	hit := c.arrest(p)
	recordMeasure(c.second, hit, "handed_over", "--recipient", "Customs")
	c.deliverWords(c.keeper, []string{"HANDED OVER"}, "entry", "stops", p.id)
	c.officer.fails(exitFailure, "only his own", "hit", "follow-up", hit, "--measure", "handed_over", "--in-error", "not mine")
	for range 2 {
		recordMeasure(c.second, hit, "handed_over", "--in-error", "the wrong record")
	}
	c.second.has(c.second.ok("hit", "list", "--at-post"), hit)
	c.deliverWords(c.keeper, []string{"HELD (arrested)"}, "entry", "stops", p.id)
	c.expectOrder(hit, "act")

	recordMeasure(c.officer, hit, "handed_over", "--recipient", "Hospital")
	recordMeasure(c.officer, hit, "handed_over", "--recipient", "Gendarmerie")
	c.deliverWords(c.admin, []string{`"held_by": "Gendarmerie"`}, "hit", "show", hit, "--json")
	for _, text := range []string{c.second.ok("hit", "show", hit), c.printHandover(hit, "en"), c.readCourtFile(hit)} {
		c.second.has(text, "Customs", "the wrong record", "Hospital", "Gendarmerie")
	}
}

// playWord has a lone officer arrest one traveller and release another, which he may do only while the post is cut off.
func playWord(c *routeCase) {
	p, other := c.write(nil), c.list(nil)
	held, free := c.stop(p), c.stop(other)
	if !c.route.isApart {
		c.officer.fails(exitFailure, "The link is up", "hit", "follow-up", held, "--measure", "arrested", "--ordered-by", "the duty officer")
		return
	}
	recordMeasure(c.officer, held, "arrested", "--ordered-by", "the duty officer")
	recordMeasure(c.officer, free, "released", "--ordered-by", "the duty officer")
	c.officer.fails(exitFailure, "second line", "hit", "follow-up", free, "--measure", "released", "--reviewed")
	c.expectOrder(held, "decide", "awaits_review", "the duty officer")
	c.deliverWords(c.admin, []string{held, free}, "hit", "list", "--attention")
	c.deliverWords(c.admin, []string{plantedName}, "hit", "traveller", free)
	c.admin.lacks(c.admin.ok("hit", "show", held), "CONFLICT")
	c.keeper.lacks(string(c.keeper.get("/v1/stops?entry_id="+p.id)), `"task":true`)
	recordMeasure(c.admin, free, "released", "--reviewed")
	c.deliver("the review", func() bool { return !strings.Contains(c.second.ok("hit", "list", "--attention"), free) })
	c.decide(held, "not_same_person")
	c.expectOrder(held, "release")
}

// readOwnersHit returns the last that a program of the owner learns of the hits on a person.
func (c *routeCase) readOwnersHit(p wanted) client.ListHit {
	s := newCaseSystem(c.t, c.world.owner)
	s.poll()
	for _, h := range s.hits {
		if h.EntryId == p.id {
			return h
		}
	}
	return client.ListHit{}
}
