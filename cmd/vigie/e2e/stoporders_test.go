//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// stopStory is one wanted man and the travellers who are taken for him.
type stopStory struct {
	*lifeStory
	// wanted is his first warrant.
	wanted *modelAlert
	// photo is what the officer takes of him, or nil.
	photo []byte
}

func (w *lifeWorld) beginStopStory(name string) *stopStory {
	s := &stopStory{lifeStory: &lifeStory{
		lifeWorld: w, owner: w.home, passport: fmt.Sprintf("K%08d", w.rng.IntN(1e8)), plate: "DK-1000-AB", events: []string{name},
	}, wanted: &modelAlert{action: "arrest"}}
	s.wanted.name, s.wanted.birth = w.drawIdentity()
	return s
}

// listOther lists the man's passport under another name.
func (s *stopStory) listOther() *modelAlert {
	other := &modelAlert{action: "arrest", listsPassport: true}
	other.name, other.birth = s.drawIdentity()
	s.enrol(other)
	return other
}

// stopMan has the officer search the man and give a verdict on the first warrant alone.
func (s *stopStory) stopMan(verdict string, sameAs string) (taken client.VerdictTaken) {
	s.t.Helper()
	in := object{
		"receipt": s.search(s.wanted).Receipt, "entry_id": s.wanted.id, "verdict": verdict, "grounds": []string{"interview"}, "same_as": sameAs,
	}
	s.expect(s.send("officer", "POST", "/v1/adjudications", in), &taken)
	traveller := object{"names": []string{s.wanted.name}, "birth": s.wanted.birth, "documents": []object{{"number": s.passport}}}
	if s.photo != nil {
		traveller["photos"] = []object{{"image": s.photo}}
	}
	attachment := object{"token": taken.AttachToken, "traveller": traveller}
	s.expect(s.send("officer", "PUT", "/v1/adjudications/"+taken.Id+"/attachment", attachment), nil)
	return taken
}

// holdMan makes a hit, records measures on it, and returns its record.
func (s *stopStory) holdMan(measures ...string) string {
	s.t.Helper()
	id := s.stopMan("confirmed", "").Id
	s.decide(&modelCase{id: id}, "confirmed")
	s.expectOrder(id, "act")
	for _, measure := range measures {
		s.record(id, measure)
	}
	return id
}

func (s *stopStory) record(id, measure string) {
	s.t.Helper()
	s.expect(s.send("supervisor", "POST", "/v1/adjudications/"+id+"/follow-ups", object{"measure": measure, "validity_checked": true}), nil)
	s.await("the measure is not sent", func() bool { return s.isCut || !s.read("supervisor", id).Unsent })
}

func (s *stopStory) end(a *modelAlert, kind string) {
	s.t.Helper()
	a.ending = kind
	s.expect(call(s.t, s.owner, 0, "POST", "/v1/entries/"+a.id+"/withdraw", mustJSON(s.t, object{"reason": "by order", "kind": kind})), nil)
	s.awaitCopy(a)
}

func (s *stopStory) read(login, id string) (a client.Adjudication) {
	if r := s.send(login, "GET", "/v1/adjudications/"+id, nil); r.status != http.StatusNotFound {
		s.expect(r, &a)
	}
	return a
}

// expectOrder waits until supervisor, officer and a linked home have one order for a record's stop. Unless that order follows a
// release, none of them may read one meanwhile.
func (s *stopStory) expectOrder(id string, want client.Order) (a client.Adjudication) {
	s.t.Helper()
	mayRelease := want == client.OrderRelease || strings.Contains(strings.Join(s.events, " "), "order release")
	s.events = append(s.events, "order "+string(want))
	var stops []*client.TravellerStop
	defer func() {
		if s.t.Failed() {
			s.t.Logf("supervisor, officer and home last read %s", mustJSON(s.t, stops))
		}
	}()
	s.await("the sides do not get that order", func() bool {
		a = s.read("supervisor", id)
		stops = []*client.TravellerStop{a.Stop, s.findReferral(&modelCase{id: id, receipt: "any"}).Stop}
		if !s.isCut {
			stops = append(stops, s.read("centre", id).Stop)
		}
		agree := true
		for _, stop := range stops {
			if stop != nil && stop.Instruction.Order == client.OrderRelease && !mayRelease {
				s.fail("a release is ordered")
			}
			agree = agree && stop != nil && stop.Instruction.Order == want && stop.Ticket == a.Stop.Ticket
		}
		return agree
	})
	return a
}

var stopStories = []struct {
	name string
	play func(*stopStory)
}{
	{"executed before the second confirmation", func(s *stopStory) {
		id, namesake := s.stopMan("confirmed", "").Id, s.stopMan("possible", "").Id
		s.end(s.wanted, "executed")
		s.expectOrder(id, "call_owner")
		s.decide(&modelCase{id: namesake}, "not_same_person")
		s.expectOrder(namesake, "none")
		s.decide(&modelCase{id: id}, "confirmed")
		s.record(id, "handed_over")
		s.expectOrder(id, "none")
	}},
	{"a second lead that nobody referred", func(s *stopStory) {
		s.listOther()
		id := s.holdMan("arrested")
		s.end(s.wanted, "lifted")
		other := s.expectOrder(id, "decide").Stop.RecordId
		s.decide(&modelCase{id: other}, "not_same_person")
		s.expectOrder(id, "release")
	}},
	{"a partner lists his passport after the arrest", func(s *stopStory) {
		id := s.holdMan("arrested")
		s.owner = s.partner
		abroad := s.listOther()
		s.owner = s.home
		s.end(s.wanted, "lifted")
		if leads := s.expectOrder(id, "decide").Stop.Leads; len(leads) != 2 || leads[1].EntryId != abroad.id {
			s.fail("the stop has the leads %+v", leads)
		}
	}},
	{"two warrants, compared once", func(s *stopStory) {
		s.patch(s.listOther(), object{"case_reference": "2/2026", "same_person_as": s.wanted.id})
		id := s.holdMan("arrested")
		s.end(s.wanted, "lifted")
		s.record(s.expectOrder(id, "act").Stop.RecordId, "handed_over")
		s.expectOrder(id, "none")
	}},
	{"searched twice, executed, then mistaken", func(s *stopStory) {
		id := s.holdMan("arrested")
		again := s.stopMan("possible", s.search(s.wanted).OpenReferrals[0].Ticket).Id
		s.expectOrder(again, "act")
		s.end(s.wanted, "executed")
		s.expectOrder(again, "hand_over")
		s.end(s.wanted, "mistaken")
		s.expectOrder(id, "release")
	}},
	{"lifted by mistake, and listed again", func(s *stopStory) {
		id := s.holdMan("arrested")
		s.end(s.wanted, "lifted")
		s.expectOrder(id, "release")
		s.listOther()
		s.expectOrder(id, "decide")
	}},
	{"corrected after the handover, and on bail", func(s *stopStory) {
		id := s.holdMan("arrested", "handed_over")
		s.correctIdentity(s.wanted)
		if a := s.expectOrder(id, "none"); a.Status != client.VerdictConfirmed || !strings.Contains(a.Instruction.Notice.En, "Tell the auth") {
			s.fail("the hit is now %s, %+v", a.Status, a.Instruction)
		}
		onBail := s.stopMan("confirmed", "").Id
		s.decide(&modelCase{id: onBail}, "confirmed")
		s.expectOrder(onBail, "call_owner") // For all that the post knows, the authority still holds the first man.
		s.record(onBail, "arrested")
		s.end(s.wanted, "executed")
		s.expectOrder(onBail, "call_owner")
	}},
	{"the traveller is corrected, and released", func(s *stopStory) {
		id := s.holdMan("arrested")
		other := object{"traveller": object{"names": []string{plantedName}, "birth": "1950-01-02"}}
		s.expect(s.send("supervisor", "PUT", "/v1/adjudications/"+id+"/attachment/correction", other), nil)
		s.expectOrder(id, "compare_again")
		s.record(id, "released")
		if a := s.expectOrder(id, "none"); a.Stop.AtPost || a.KeepUntil.Before(time.Now().AddDate(4, 0, 0)) {
			s.fail("at the post: %t, kept until %s", a.Stop.AtPost, a.KeepUntil)
		}
	}},
}

func (w *lifeWorld) playStopStories() {
	for _, story := range stopStories {
		s := w.beginStopStory(story.name)
		s.enrol(s.wanted)
		story.play(s)
	}
}

func (w *lifeWorld) moveToEdgePost(opt clustertest.Options) {
	w.edge = &outpost{t: w.t, home: w.home, homeV: newCLI(w.t, w.home), served: partnerAddr(w.t, w.home, 0), link: clustertest.NewLink(w.t), opt: opt}
	w.edge.link.LeadTo(w.edge.served)
	w.edge.join()
	w.desk = w.edge.post
	w.signIn(object{"login": "officer", "role": "officer"})
	w.signIn(object{"login": "supervisor", "role": "supervisor"})
	w.edge.appointSupervisor("supervisor")
}

func (s *lifeStory) setLink(isUp bool) {
	s.isCut = !isUp
	if isUp {
		s.edge.link = clustertest.NewLinkAt(s.t, s.edge.link.Addr())
		s.edge.link.LeadTo(s.edge.served)
	} else {
		s.edge.link.Close()
	}
	s.await("the post does not notice", func() bool { return s.edge.readHome().Linked == isUp })
}

func TestE2EStopHasOneOrder(t *testing.T) {
	t.Parallel()
	w := newLifeWorld(t)
	w.playStopStories()
	v := newCLI(t, w.home)
	v.has(v.ok("audit", "list", "--limit", "500", "--json"), "searchBeforeRelease")

	s := w.beginStopStory("at the command line")
	s.enrol(s.wanted)
	first, lead := s.stopMan("possible", ""), filepath.Join(t.TempDir(), "lead.json")
	writeFile(t, lead, mustJSON(t, s.search(s.wanted)))
	officer := newAccount(t, w.home, "next.shift", "officer", 0)
	officer.fails(exitFailure, "nobody waits", "hit", "report", "--lead", lead, "--verdict", "possible", "--same-as", "000-00")
	var again client.VerdictTaken
	joined := officer.ok("hit", "report", "--lead", lead, "--verdict", "possible", "--same-as", first.Stop.Ticket, "--json")
	must(t, json.Unmarshal([]byte(joined), &again))
	v.has(v.ok("hit", "list", "--ticket", strings.ReplaceAll(first.Stop.Ticket, "-", "")), first.Id, again.Id, first.Stop.Ticket)
}

func TestE2EStopHasOneOrderAtEdgePost(t *testing.T) {
	t.Parallel()
	w := newLifeWorld(t)
	w.moveToEdgePost(clustertest.Options{})
	w.playStopStories()

	extended := w.beginStopStory("extended during an outage")
	extended.enrol(extended.wanted)
	waiting := extended.stopMan("confirmed", "").Id
	soon := time.Now().Add(12 * time.Second)
	extended.patch(extended.wanted, object{"review_by": soon, "expires_at": soon})
	extended.setLink(false)
	extended.resume(extended.wanted)
	extended.expectOrder(waiting, "call_owner")
	extended.decide(&modelCase{id: waiting}, "confirmed")

	s := w.beginStopStory("a provisional entry is replaced")
	var provisional client.ProvisionalEntry
	s.expect(s.send("supervisor", "POST", "/v1/provisional", s.describeEntry(s.wanted)), &provisional)
	s.wanted.id = provisional.Entry.Id
	id := s.stopMan("confirmed", "").Id
	s.enrol(s.wanted)
	s.setLink(true)
	s.awaitCopy(s.wanted)
	w.edge.postV.ok("provisional", "discard", provisional.Entry.Id, "--reason", "it is on the list now")
	w.edge.homeV.until([]string{s.read("supervisor", id).Stop.Ticket}, "entry", "stops", s.wanted.id)
	if a := s.read("supervisor", id); a.Instruction.Order != client.OrderCallOwner || s.read("centre", id).EntryName == "" {
		s.fail("the order is %s, or the home names nobody", a.Instruction.Order)
	}
	s.expectOrder(id, "decide")
	extended.expectOrder(waiting, "act")
}
