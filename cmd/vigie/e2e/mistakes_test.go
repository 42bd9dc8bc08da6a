//go:build e2e

package e2e

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
)

func makeFlatFace(value float64) object {
	values := slices.Repeat([]float64{value}, 128)
	return object{"template": object{"model": "dlib-resnet-v1/hog5-150-0.25/jt1-ref4-probe2", "values": values}}
}

func playWrongPhoto(c *routeCase) {
	p := c.list(object{"faces": []object{makeFlatFace(0.1), makeFlatFace(-0.1)}})
	lead := c.search(p)
	c.change(p, object{"contact": routePhone})
	c.deliver("the contact", func() bool { return c.readCopy(p).Revision == 2 })
	record := c.makeHit(lead)
	c.expectOrder(record, "act")
	var e client.Entry
	call(c.t, c.world.owner, 0, "GET", "/v1/entries/"+p.id, nil).decode(c.t, &e)
	if said := c.keeper.tell("entry", "face-rm", p.id, e.Faces[0].Id); c.route.isApart || c.route.carry != nil {
		c.keeper.has(said, "CALL", c.route.recipient)
	}
	c.expectOrder(record, "compare_again")
	c.decide(record, "not_same_person")
	c.expectOrder(record, "none")
}

func playUnmerge(c *routeCase) {
	cousin, p := c.write(object{"births": []object{{"date": "1961"}}}), c.list(nil)
	record := c.arrest(p)
	c.keeper.has(c.keeper.ok("entry", "merge", p.id, "--into", cousin.id, "--reason", "taken for one man"), "/births", "two people")
	c.deliverWords(c.second, []string{cousin.name}, "hit", "show", record)
	c.keeper.has(c.keeper.ok("entry", "relist", p.id, "--reason", "they are cousins"), p.id, "the merge is undone")
	c.deliverWords(c.second, []string{p.name}, "hit", "show", record)
	c.expectOrder(record, "act")
	c.deliverWords(c.keeper, []string{"HELD (arrested)"}, "entry", "stops", p.id)
	c.deliverWords(c.keeper, []string{"Nobody is known"}, "entry", "stops", cousin.id)
	c.keeper.lacks(c.keeper.ok("entry", "show", cousin.id), p.name)
	c.keeper.lacks(c.printHandover(record, "en"), cousin.name)
}

// playUnlinkAndLift lets the desk miss the revision that removes a wrong link. No confirmation may stay on the other man's warrant.
func playUnlinkAndLift(c *routeCase) {
	stranger := c.write(object{"case_reference": "CASE-42"})
	p := c.list(object{"same_person_as": stranger.id})
	taken, _ := c.refer(c.search(p), "--entry", p.id)
	c.decide(taken.Id, "confirmed")
	c.expectOrder(taken.Id, "confirm")
	c.apart(func() {
		c.change(p, object{"same_person_as": "none"})
		c.end(p, "lifted")
	})
	c.expectOrder(taken.Id, "compare_again")
}

// joinNamesake refers somebody as the traveller of a record, and returns his own record.
func (c *routeCase) joinNamesake(p wanted, record string) string {
	taken, _ := c.refer(c.search(p), "--same-as", record)
	return taken.Id
}

func TestE2EWaysBackOnTheCommandLine(t *testing.T) {
	t.Parallel()
	w, voter := openOwner(t)
	c := w.beginCase(t, w.addPost("linked post", "rosso", voter))
	p := c.list(nil)
	prisoner := c.arrest(p)
	listKeeper := newAccount(t, w.owner, "only.lists", "keeper", 0)
	listKeeper.has(listKeeper.ok("today"), "TO DO", p.id)

	namesake := c.joinNamesake(p, prisoner)
	c.decide(namesake, "possible")
	c.second.has(c.decide(namesake, "not_same_person"), "must split the stop")
	c.second.fails(exitFailure, "the later search", "hit", "decide", prisoner, "--split")
	c.second.ok("hit", "decide", namesake, "--split")
	c.expectOrder(namesake, "none")
	c.expectOrder(prisoner, "act")
	c.admin.until([]string{`"erased"`}, "hit", "traveller", namesake, "--json")
	c.second.ok("hit", "decide", namesake, "--same-as", prisoner)
	c.expectOrder(namesake, "act")
	c.second.ok("hit", "decide", namesake, "--split")
	c.expectOrder(namesake, "decide")

	c.admin.until([]string{`"present"`}, "hit", "traveller", prisoner, "--json")
	c.admin.ok("hit", "correct", prisoner, "--birth-place", "Strangerville")
	c.second.until([]string{"Strangerville"}, "hit", "traveller", prisoner)
	c.admin.ok("hit", "correct", prisoner, "--in-error", "correction")
	c.deliver("the mark", func() bool { return !strings.Contains(c.printHandover(prisoner, "en"), "Strangerville") })
	c.second.has(c.printHandover(prisoner, "en"), "attached in error")
	c.expectOrder(prisoner, "act")
	c.second.ok("hit", "correct", prisoner, "--in-error", "original")
	c.admin.lacks(c.admin.until([]string{"original_in_error"}, "hit", "traveller", prisoner, "--json"), plantedName)
	c.expectOrder(prisoner, "compare_again")
	c.second.ok("hit", "correct", prisoner, "--in-error", "correction")
	c.admin.until([]string{plantedName}, "hit", "traveller", prisoner, "--json")

	incident := regexp.MustCompile(`I-\d+-\d+`).FindString(c.admin.ok("incident", "open", "a lost tablet", "--text", "signed out"))
	c.admin.ok("incident", "add", incident, "notified", "letter 12")
	c.admin.ok("incident", "add", incident, "notified", "the wrong incident", "--in-error")
	c.admin.has(c.admin.ok("status"), incident)
	c.admin.fails(exitFailure, "does not take this step", "incident", "add", incident, "closed", "too soon")

	c.admin.ok("cluster", "post", "remove", "rosso", "--yes")
	c.deliver("the removal", func() bool {
		return call(t, c.route.at, 0, "GET", "/health/ready", nil).status == http.StatusServiceUnavailable
	})
	code, out, errs := c.officer.run(t.Context(), "", describeSearch(p)...)
	if c.officer.has(out+errs, "post_removed"); code == exitOK {
		t.Error("a removed post has searched")
	}
}
