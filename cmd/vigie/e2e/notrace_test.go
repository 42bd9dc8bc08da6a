//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
)

// TestE2EPartnerLearnsNothingOfAStop plays each round twice, without and with a stop, and compares what the owner has got in it.
func TestE2EPartnerLearnsNothingOfAStop(t *testing.T) {
	t.Parallel()
	models, portraits := needFaces(t)
	for _, way := range []string{"link", "courier"} {
		t.Run(way, func(t *testing.T) {
			options := describeCountry("SEN")
			options.Faces, options.ModelsDir = true, models
			w := &routeWorld{t: t, owner: startNodes(t, options)}
			w.keeper = newAccount(t, w.owner, "list.keeper", "administrator", 0)
			mali, _ := w.addMali(way == "courier")
			c := w.beginCase(t, mali)

			// A post that lacks the refusal yet still stops him.
			post := w.beginCase(t, w.addPost("post", "diboli", mali))
			refused := c.list(nil)
			post.search(refused)
			post.route.setLink(t, false)
			c.decideOn("refuse", refused.id)
			c.checkNoTrace(func() {
				hit := post.makeHit(post.search(refused))
				post.second.ok("hit", "follow-up", hit, "--measure", "arrested")
				post.route.setLink(t, true)
				post.expectOrder(hit, "release")
				post.second.ok("hit", "follow-up", hit, "--measure", "released")
				post.expectOrder(hit, "none")
			})
			c.admin.has(c.admin.ok("partner", "decide", "accept", refused.id, "--dry-run"), "will go to SEN", "cannot be undone")
			if way == "courier" {
				// The refusal overtakes a report that no courier has carried yet.
				late := c.list(nil)
				hit := c.makeHit(c.search(late))
				c.decideOn("refuse", late.id)
				c.keeper.lacks(c.observeOwner(func() {}), hit, late.id)
			}

			post.route.setLink(t, false) // It would fetch the photo for its own copy.
			c.admin.ok("partner", "terms", "SEN", "--bureau", bureauPhone)
			p := wanted{enrolPortrait(t, w.owner, referredName, filepath.Join(portraits, "profile-picture-1.jpg")), referredName}
			c.change(p, object{"releasable_to": []string{"MLI"}, "action": "arrest"})
			c.deliver("the entry and its photo", func() bool {
				return c.readCopy(p).Id != "" && (way == "courier" || strings.Contains(strings.Join(c.readOwnersAudit(), " "), "photo"))
			})
			var hit string
			unapproved := c.checkNoTrace(func() {
				namesake := c.stop(p)
				c.decide(namesake, "not_same_person")
				c.clearPassport(namesake)
				hit = c.makeHit(c.search(p))
				c.second.ok("hit", "follow-up", hit, "--measure", "arrested")
				c.second.get("/v1/entries/" + p.id + "/faces/" + c.readCopy(p).Faces[0].Id + "/photo")
				c.printHandover(hit, "en")
				c.readCourtFile(hit)
			})
			if c.observeOwner(func() { c.decideOn("send", hit) }) == unapproved {
				t.Error("the comparison does not notice an approved report")
			}
			if way == "link" {
				c.checkRefusedPhotoIsFetched(p, filepath.Join(portraits, "profile-picture-2.jpg"))
			}
		})
	}
}

// checkRefusedPhotoIsFetched refuses an entry and gives it a new photo. A photo that is never fetched would tell the owner of the refusal.
func (c *routeCase) checkRefusedPhotoIsFetched(p wanted, file string) {
	countFetches := func() int { return strings.Count(strings.Join(c.readOwnersAudit(), " "), "photo") }
	c.decideOn("refuse", p.id)
	c.awaitNoLead(p)
	before := countFetches()
	face := mustJSON(c.t, client.FaceInput{Photo: client.PhotoInput{Image: readFile(c.t, file)}})
	if r := call(c.t, c.world.owner, 0, "POST", "/v1/entries/"+p.id+"/faces", face); r.status != http.StatusCreated {
		c.t.Fatalf("add a photo: %d %s", r.status, r.body)
	}
	c.deliver("the new photo of the refused entry", func() bool { return countFetches() > before })
}

func (c *routeCase) checkNoTrace(stop func()) string {
	c.t.Helper()
	c.observeOwner(func() {}) // Earlier news crosses here.
	without, with := c.observeOwner(func() {}), c.observeOwner(stop)
	if with != without {
		c.t.Errorf("without a stop, the owner gets\n%s\nand with one\n%s", without, with)
	}
	return with
}

// observeOwner returns what the owner receives and logs while act runs. A new entry of the partner ends the round: the feed is in order,
// so nothing of the round comes after it.
func (c *routeCase) observeOwner(act func()) string {
	readFeed := func() client.PartnerList {
		var p client.Partner
		must(c.t, json.Unmarshal(c.keeper.get("/v1/partners/MLI"), &p))
		return p.Receiving
	}
	readLog := func() (messages []string) {
		for line := range strings.Lines(string(readFile(c.t, c.world.owner.LogFile(0)))) {
			if strings.Contains(line, "MLI") && !strings.Contains(line, "/v1/") {
				messages = append(messages, line)
			}
		}
		return messages
	}
	before, events, lines := readFeed(), len(c.readOwnersAudit()), len(readLog())
	act()
	(&listOwner{t: c.t, c: c.route.centre, partner: "SEN"}).enrol(drawName(c.world.persons.Add(1)))
	c.deliver("the end of the round", func() bool { return readFeed().Entries > before.Entries })
	after := readFeed()
	return fmt.Sprintf("feed: %d steps, %d bytes\naudit: %q\nlog: %q\n%s%s%s", after.Size-before.Size, after.Bytes-before.Bytes,
		c.readOwnersAudit()[events:], readLog()[lines:], c.keeper.ok("hit", "reports"), c.keeper.ok("hit", "clearances"),
		c.keeper.get("/v1/stops"))
}

// readOwnersAudit returns the operations in the owner's audit log, without those of the keeper, who looks on.
func (c *routeCase) readOwnersAudit() (operations []string) {
	for query := ""; ; {
		var page client.AuditPage
		must(c.t, json.Unmarshal(c.keeper.get("/v1/audit?limit=500"+query), &page))
		for _, e := range page.Items {
			if e.PrincipalName != "list.keeper" {
				operations = append(operations, fmt.Sprint(e.Operation, e.Changes, e.Subject))
			}
		}
		if len(page.Items) < 500 {
			return operations
		}
		query = "&cursor=" + page.Next
	}
}
