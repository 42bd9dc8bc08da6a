//go:build e2e

package e2e

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EOrderFollowsTheNewestList cuts a post off as soon as it has a warrant again, which is before its home has written the record.
func TestE2EOrderFollowsTheNewestList(t *testing.T) {
	t.Parallel()
	w := newLifeWorld(t)
	w.moveToEdgePost(clustertest.Options{})
	for _, owner := range []*clustertest.Cluster{w.home, w.partner} {
		for _, ending := range []string{"suspended", "expired"} {
			s := w.beginStopStory(ending)
			s.owner = owner
			s.enrol(s.wanted)
			id := s.stopMan("confirmed", "").Id
			s.expectOrder(id, "confirm")
			s.interruptBy(s.wanted, ending)
			s.await("the home does not store the ending", func() bool {
				return s.isStored("centre", &modelCase{id: id, alert: s.wanted}, &client.Adjudication{Status: "inconclusive", Attention: "release"})
			})
			s.expectOrder(id, "release")
			s.resume(s.wanted)
			s.setLink(false)
			s.events = []string{ending, "resumed", "cut"} // From here on nobody may read a release.
			s.expectOrder(id, "confirm")
			s.decide(&modelCase{id: id}, "confirmed")
			s.expectOrder(id, "act")
			s.setLink(true)
			s.record(id, "arrested")
			s.expectOrder(id, "act")
			s.end(s.wanted, "lifted")
			s.expectOrder(id, "release")
		}
	}
}

// awaitLead waits until a stop has a lead on an entry, and returns its record.
func (s *stopStory) awaitLead(login, id string, on *modelAlert) (record string) {
	s.t.Helper()
	s.await("the stop gets no lead on the new warrant", func() bool {
		for _, l := range s.read(login, id).Stop.Leads {
			if l.EntryId == on.id && l.Status == client.VerdictPossible {
				record = l.Id
			}
		}
		return record != ""
	})
	return record
}

// readOwnersStops returns the travellers who wait or are held on an entry, as its owner knows them.
func (s *stopStory) readOwnersStops(owner *clustertest.Cluster, a *modelAlert) []client.Stop {
	var stops client.StopList
	s.expect(call(s.t, owner, 0, "GET", "/v1/stops?entry_id="+a.id, nil), &stops)
	return stops.Items
}

// listStranger lists somebody whom nothing ties to the story's man.
func (s *stopStory) listStranger() *modelAlert {
	other := &modelAlert{action: "arrest"}
	other.name, other.birth = s.drawIdentity()
	s.enrol(other)
	return other
}

// confirmTwice makes a hit of a lead that the node has found.
func (s *stopStory) confirmTwice(id string) {
	s.decide(&modelCase{id: id}, "confirmed")
	s.await("the home lacks the lead", func() bool { return !s.read("supervisor", id).Unsent })
	verdict := object{"verdict": "confirmed", "grounds": []string{"interview"}}
	s.expect(s.send("centre", "POST", "/v1/adjudications/"+id+"/verdicts", verdict), nil)
}

func (s *stopStory) playWarrantBeforeHandover() {
	s.owner = s.partner
	s.enrol(s.wanted)
	id := s.holdMan("arrested")
	checked := s.read("supervisor", id).SearchedAt
	s.await("the clock stands still", func() bool { return time.Since(checked) > time.Second })
	s.end(s.wanted, "executed")
	s.expectOrder(id, "hand_over")
	s.owner = s.home
	own := &modelAlert{action: "arrest", name: s.wanted.name, birth: s.wanted.birth}
	s.enrol(own)
	// Nobody has read the stop since.
	s.await("the owner hears of no stop", func() bool { return len(s.readOwnersStops(s.home, own)) == 1 })
	if said := newCLI(s.t, s.home).ok("entry", "case", own.id, "--json"); !strings.Contains(said, `"waiting"`) {
		s.fail("before anybody has compared, the owner reads %s", said)
	}
	lead := s.awaitLead("supervisor", id, own)
	if a := s.expectOrder(id, "decide"); a.Stop.RecordId != lead || a.Instruction.Order != client.OrderOtherLead {
		s.fail("the first record orders %s, and the stop's is %s", a.Instruction.Order, a.Stop.RecordId)
	}
	s.confirmTwice(lead)
	s.expectOrder(id, "act")
	page := string(s.send("supervisor", "GET", "/v1/adjudications/"+lead+"/handover?recipient=Parquet&language=en", nil).body)
	if !strings.Contains(page, "Date: <b>"+checked.UTC().Format("02/01/2006 15:04:05")) || !strings.Contains(page, "automatic search") {
		s.fail("the check was at %s, and the page says %s", checked, page)
	}
	s.record(lead, "handed_over")
	s.expectOrder(id, "none")
}

func (s *stopStory) playChangedWarrants() {
	s.enrol(s.wanted)
	id := s.holdMan("arrested")
	for _, change := range []object{
		{"names": []object{{"kind": "primary", "full": s.wanted.name}}, "births": []object{{"date": s.wanted.birth}}},
		{"documents": []object{{"type": "passport", "number": s.passport}}},
	} {
		other := s.listStranger()
		s.expectOrder(id, "act")
		s.patch(other, change)
		s.decide(&modelCase{id: s.awaitLead("supervisor", id, other)}, "not_same_person")
		s.expectOrder(id, "act")
		if change["documents"] == nil { // He was ruled out for a name, and now the entry has his passport too.
			s.patch(other, object{"contact": "+221 33 000 00 00"})
			s.expectOrder(id, "act")
			s.patch(other, object{"documents": []object{{"type": "passport", "number": s.passport}}})
			s.decide(&modelCase{id: s.awaitLead("supervisor", id, other)}, "not_same_person")
		}
		s.end(other, "mistaken")
	}
	s.await("the stop lacks a lead that was ruled out", func() bool {
		a := s.read("supervisor", id)
		return !a.Unsent && len(a.Stop.Leads) == 4
	})
	s.owner = s.partner
	raised := &modelAlert{action: "locate", name: s.wanted.name, birth: s.wanted.birth}
	s.enrol(raised)
	s.expectOrder(id, "act")
	s.patch(raised, object{"action": "arrest"})
	s.confirmTwice(s.awaitLead("supervisor", id, raised))
	s.await("the partner hears of no prisoner", func() bool {
		stops := s.readOwnersStops(s.partner, raised)
		return len(stops) == 1 && stops[0].Held
	})
}

func (s *stopStory) playWarrantAfterHandover() {
	s.enrol(s.wanted)
	id := s.holdMan("arrested", "handed_over")
	expectNoStop := func(order client.Order) {
		later := s.listOther()
		if a := s.expectOrder(id, order); len(a.Stop.Leads) != 1 || len(s.readOwnersStops(s.home, later)) > 0 {
			s.fail("a man whom the post no longer has gets the leads %+v", a.Stop.Leads)
		}
		s.end(later, "mistaken")
	}
	expectNoStop("none")
	s.end(s.wanted, "lifted")
	s.expectOrder(id, "release")
	expectNoStop("release")

	var again client.EntryWritten
	s.expect(call(s.t, s.home, 0, "POST", "/v1/entries/"+s.wanted.id+"/relist", mustJSON(s.t, object{"reason": "the wrong row"})), &again)
	s.await("the release stays ordered on a warrant that is listed again", func() bool {
		return s.read("supervisor", id).Stop.Instruction.Order != client.OrderRelease
	})
}

func (w *lifeWorld) playCustodyStories() {
	w.beginStopStory("listed before the handover").playWarrantBeforeHandover()
	w.beginStopStory("changed during custody").playChangedWarrants()
	w.beginStopStory("listed after the handover").playWarrantAfterHandover()
}

func TestE2EPrisonerIsComparedWithNewWarrants(t *testing.T) {
	t.Parallel()
	newLifeWorld(t).playCustodyStories()
}

// A man who was handed over is searched for the last time while a partner's older warrant for him is still on its way.
func TestE2EPrisonerIsComparedWithAWarrantThatArrivesLate(t *testing.T) {
	t.Parallel()
	for name, isChanged := range map[string]bool{"as it was listed": false, "changed after the search": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			playLateWarrant(t, isChanged)
		})
	}
}

func playLateWarrant(t *testing.T, isChanged bool) {
	s := newLifeWorld(t).beginStopStory("listed before the last search, and received after it")
	s.enrol(s.wanted)
	id := s.holdMan("arrested", "handed_over")

	must(t, s.home.Stop(0))
	s.owner = s.partner
	var late client.EntryWritten
	s.expect(call(t, s.partner, 0, "POST", "/v1/entries", mustJSON(t, s.describeEntry(s.wanted))), &late)
	partnerSettled(t, newCLI(t, s.partner), "SEN", 1)
	must(t, s.partner.Stop(0))
	must(t, s.home.Restart(t.Context(), 0))
	s.owner = s.home
	s.end(s.wanted, "lifted")
	s.expectOrder(id, "release")

	must(t, s.home.Stop(0))
	must(t, s.partner.Restart(t.Context(), 0))
	if isChanged {
		s.expect(call(t, s.partner, 0, "PATCH", "/v1/entries/"+late.Id, []byte(`{"contact":"another contact"}`),
			"If-Match", `"1"`, "Content-Type", "application/merge-patch+json"), nil)
		partnerSettled(t, newCLI(t, s.partner), "SEN", 1)
	}
	must(t, s.home.Restart(t.Context(), 0))
	s.awaitLead("supervisor", id, &modelAlert{id: late.Id})
	// The post no longer has him, so its part is to decide the lead with those who took him over.
	if a := s.expectOrder(id, "none"); !strings.Contains(a.Stop.Instruction.Notice.En, "decide it with the authority") {
		s.fail("the notice is %q", a.Stop.Instruction.Notice.En)
	}
}

func TestE2EPrisonerIsComparedAtEdgePost(t *testing.T) {
	t.Parallel()
	w := newLifeWorld(t)
	w.moveToEdgePost(clustertest.Options{})
	w.playCustodyStories()

	s := w.beginStopStory("listed on both sides of a cut link")
	s.enrol(s.wanted)
	id := s.holdMan("arrested")
	s.await("the home lacks the papers", func() bool {
		return strings.Contains(string(s.send("centre", "GET", "/v1/adjudications/"+id+"/attachment", nil).body), s.passport)
	})
	s.setLink(false)
	atHome := s.listOther()
	s.await("the owner hears of no stop", func() bool { return len(s.readOwnersStops(s.home, atHome)) == 1 })
	var byPhone client.ProvisionalEntry
	s.expect(s.send("supervisor", "POST", "/v1/provisional", s.describeEntry(s.wanted)), &byPhone)
	s.awaitLead("supervisor", id, &modelAlert{id: byPhone.Entry.Id})
	s.setLink(true)
	// Each side knew a lead that the other lacked. Even so, one verdict settles the warrant that both have found.
	for _, on := range []*modelAlert{atHome, {id: byPhone.Entry.Id}} {
		s.decide(&modelCase{id: s.awaitLead("supervisor", id, on)}, "not_same_person")
	}
	s.expectOrder(id, "act")
}

func TestE2EPrisonerIsComparedWithANewPhoto(t *testing.T) {
	t.Parallel()
	models, portraits := needFaces(t)
	home := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	w := &lifeWorld{t: t, rng: newLifeRandom(t), home: home, desk: home, tokens: map[string]string{}}
	for login, role := range map[string]string{"centre": "supervisor", "supervisor": "supervisor", "officer": "officer"} {
		w.signIn(object{"login": login, "role": role})
	}
	readPortrait := func(name string) []byte { return readFile(t, filepath.Join(portraits, name)) }
	s := w.beginStopStory("a photo is added during custody")
	s.photo = readPortrait("profile-picture-1.jpg")
	s.enrol(s.wanted)
	id := s.holdMan("arrested")
	addPhoto := func(photo []byte) *modelAlert {
		other := s.listStranger()
		revision := call(t, home, 0, "GET", "/v1/entries/"+other.id, nil).header.Get("ETag")
		s.expect(call(t, home, 0, "POST", "/v1/entries/"+other.id+"/faces", mustJSON(t, makeFaces(photo)[0]), "If-Match", revision), nil)
		return other
	}
	addPhoto(readPortrait("profile-picture-2.jpg"))
	s.awaitLead("supervisor", id, addPhoto(s.photo))
	if leads := s.read("supervisor", id).Stop.Leads; len(leads) != 2 {
		s.fail("another man's face gives a lead: %+v", leads)
	}
}
