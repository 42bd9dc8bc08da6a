//go:build e2e

package e2e

import (
	"maps"
	"net/http"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2ELifeCycleModelAtEdgePost plays the model's stories at an edge post whose link comes and goes. Whenever it has a link, post and
// home must agree with the model and with each other.
func TestE2ELifeCycleModelAtEdgePost(t *testing.T) {
	t.Parallel()
	w := newLifeWorld(t)
	w.moveToEdgePost(clustertest.Options{})
	w.playStories(6, "outage", "opposite decision", "wait", "act", "call_owner", "release")
}

// appointSupervisor has the home appoint an account of the post, and waits until the post knows.
func (o *outpost) appointSupervisor(login string) {
	o.homeV.until([]string{`"` + login + `"`}, "cluster", "post", "list", "--json")
	o.homeV.ok("cluster", "post", "account", "kidira", login, "--decides")
	o.until("the appointment", func() bool { return o.readHome().Supervisors > 0 })
}

func (o *outpost) readHome() client.Home {
	var status struct{ Home client.Home }
	call(o.t, o.post, 0, "GET", "/v1/cluster", nil).decode(o.t, &status)
	return status.Home
}

// homeAgrees reports whether the home has the record as a linked post shows it.
func (s *lifeStory) homeAgrees(c *modelCase, atPost *client.Adjudication) bool {
	if s.edge == nil || s.isCut {
		return true
	}
	r := s.send("centre", "GET", "/v1/adjudications/"+c.id, nil)
	if atPost.Unsent || r.status == http.StatusNotFound {
		return false
	}
	var atHome client.Adjudication
	s.expect(r, &atHome)
	s.checkOrder(c, atHome.Instruction, atHome.EntryName)
	return atHome.Instruction.State == atPost.Instruction.State && atHome.Status == atPost.Status && atHome.Conflict == atPost.Conflict &&
		len(atHome.Steps) == len(atPost.Steps) && len(atHome.FollowUps) == len(atPost.FollowUps) && s.isStored("centre", c, &atHome)
}

// playOutage cuts the link, lets the post work alone, lets one thing happen at home, and mends the link.
func (s *lifeStory) playOutage() {
	s.note("outage", nil)
	s.setLink(false)
	s.check()
	before := map[*modelCase]modelCase{}
	for _, c := range s.cases {
		was := *c
		was.confirmed = maps.Clone(c.confirmed)
		before[c] = was
	}
	for range 3 + s.rng.IntN(6) {
		s.playEvent()
		s.check()
	}
	s.playAtHome(before)

	s.note("link back", nil)
	s.setLink(true)
	for _, a := range s.alerts {
		s.awaitCopy(a)
	}
	for _, c := range s.cases {
		s.await("the outbox is not sent", func() bool {
			var record client.Adjudication
			s.expect(s.send("supervisor", "GET", "/v1/adjudications/"+c.id, nil), &record)
			if record.Instruction.Order == client.OrderRelease && c.hadCustody && s.mustStay(c) {
				s.fail("a prisoner's release is ordered while the outbox is being sent")
			}
			return !record.Unsent
		})
	}
}

// playAtHome does something of which the post does not hear. before holds the cases as the home knows them.
func (s *lifeStory) playAtHome(before map[*modelCase]modelCase) {
	a := s.alerts[0]
	isNewHit := func(c *modelCase) bool {
		was, isKnown := before[c]
		return isKnown && was.isOpen() && !was.inCustody() && c.isHit() && !c.hasLeft() && len(s.listAlike(c)) == 1
	}
	hasGone := func(c *modelCase) bool {
		return c.dismissed != before[c].dismissed || (c.hasLeft() && c.measure != before[c].measure)
	}
	i := slices.IndexFunc(s.cases, isNewHit)
	switch choice := s.rng.IntN(4); {
	case i >= 0 && choice < 3:
		s.note("opposite decision", s.cases[i])
		in := object{"verdict": "not_same_person", "grounds": []string{"face_compared"}}
		s.expect(s.send("centre", "POST", "/v1/adjudications/"+s.cases[i].id+"/verdicts", in), nil)
		clear(s.cases[i].confirmed)
		s.cases[i].disputedAt = len(s.events)
	case choice == 0 && s.list == "" && !slices.ContainsFunc(s.cases, hasGone):
		s.correctIdentity(a)
	case choice == 1:
		s.withdraw(a)
	}
}
