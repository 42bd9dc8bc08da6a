//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
)

// listPerson begins a story. The persons take turns at being a partner's, on a monthly list, and entered by hand.
func (w *lifeWorld) listPerson(n int) *lifeStory {
	s := &lifeStory{lifeWorld: w, owner: w.home, passport: fmt.Sprintf("K%08d", w.rng.IntN(1e8)), plate: fmt.Sprintf("DK-%d-AB", 1000+n)}
	a := &modelAlert{action: "arrest", listsPassport: w.rng.IntN(2) == 0}
	a.name, a.birth = w.drawIdentity()
	s.alerts = []*modelAlert{a}
	switch n % 3 {
	case 0:
		s.owner = w.partner
		s.events = []string{"a partner's entry"}
	case 1:
		s.list = fmt.Sprint("list ", n)
		s.importEdition(a, "recherché")
		s.await("the list does not arrive", func() bool { return len(s.search(a).Candidates) > 0 })
		a.id = s.search(a).Candidates[0].EntryId
		return s
	case 2:
		a.action = []string{"arrest", "discreet_check", "arrest", "refuse", "arrest", "locate"}[n/3%6]
		s.events = []string{a.action}
	}
	s.enrol(a)
	if w.rng.IntN(2) == 0 && a.action != "discreet_check" {
		duplicate := &modelAlert{action: a.action, name: a.name, birth: a.birth}
		s.alerts = append(s.alerts, duplicate)
		s.enrol(duplicate)
	}
	return s
}

func (s *lifeStory) isFinished() bool {
	return !slices.ContainsFunc(s.alerts, func(a *modelAlert) bool { return !a.erased })
}

// finish ends and erases what is left, and then lets the list repeat the person.
func (s *lifeStory) finish() {
	for _, a := range s.alerts {
		if !a.withdrawn && !a.erased {
			s.withdraw(a)
			s.check()
		}
		if !a.erased {
			s.erase(a)
		}
		if s.list != "" && a.withdrawn {
			s.importEdition(a, "recherché")
			s.checkSearch(a)
		}
	}
	for _, c := range s.cases {
		s.checkCase(c)
	}
}

// playEvent draws one of the events that can happen now.
func (s *lifeStory) playEvent() {
	var events []func()
	offer := func(weight int, can bool, play func()) {
		for i := 0; can && i < weight; i++ {
			events = append(events, play)
		}
	}
	offer(1, s.rng.IntN(8) == 0, s.restart)
	offer(10, s.edge != nil && !s.isCut && s.alerts[0].ending == "", s.playOutage)
	hasHit := slices.ContainsFunc(s.cases, (*modelCase).isHit)
	isListed := slices.ContainsFunc(s.alerts, func(a *modelAlert) bool { return a.listsPassport })
	for i, a := range s.alerts {
		inForce, other := a.ending == "", s.alerts[len(s.alerts)-1-i]
		offer(8, inForce && len(s.listLiveCases(a)) < 2 && len(s.cases) < 6, func() { s.stopTraveller(a) })
		if s.isCut {
			continue
		}
		offer(2, inForce && s.list == "", func() { s.correctIdentity(a) })
		offer(2, inForce && !isListed && len(s.cases) > 0, func() { s.addPassport(a) })
		offer(3, !a.withdrawn && !a.erased && hasHit, func() { s.withdraw(a) })
		offer(1, inForce && hasHit, func() { s.interrupt(a) })
		offer(3, s.edge != nil && inForce && len(s.cases) > 0, func() { s.interrupt(a) })
		offer(6, !inForce && !a.withdrawn && !a.erased, func() { s.resume(a) })
		offer(12, s.edge != nil && i == 0 && !inForce && !a.withdrawn && !a.erased, func() { s.resume(a); s.playOutage() })
		offer(3, (a.withdrawn || a.ending == "expired") && !a.erased, func() { s.erase(a) })
		offer(1, s.list != "" && (inForce || a.withdrawn), func() { s.importEdition(a, "recherché") })
		offer(6, inForce && other != a && other.ending == "" && other.name == a.name && len(s.cases) > 0, func() { s.mergeInto(a, other) })
	}
	for _, c := range s.cases {
		offer(12, c.isOpen() && len(s.listConfirmations(c)) < 2, func() { s.confirm(c) })
		offer(1, c.alert.isGroundless() && c.isOver() && !c.isHit() && !c.dismissed && !c.hasLeft(), func() { s.confirm(c) })
		offer(2, c.isOpen(), func() { s.dismiss(c) })
		offer(5, c.dismissed && !c.cleared && c.alert.ending == "" && s.edge == nil, func() { s.clearTraveller(c) })
		offer(1, !c.hasLeft(), func() { s.takeMeasure(c) })
		offer(6, c.isHit() && !c.isOver(), func() { s.takeMeasure(c) })
		offer(2, c.record.Instruction.Order == client.OrderRelease, func() { s.release(c) })
	}
	if len(events) > 0 {
		events[s.rng.IntN(len(events))]()
	}
}

// note adds an event to the story. about is its alert or case.
func (s *lifeStory) note(event string, about any) {
	s.seen[event]++
	switch x := about.(type) {
	case *modelAlert:
		event += fmt.Sprint(" of alert ", slices.Index(s.alerts, x))
	case *modelCase:
		event += fmt.Sprint(" in case ", slices.Index(s.cases, x))
	}
	s.events = append(s.events, event)
}

func (s *lifeStory) draw(choices ...string) string { return choices[s.rng.IntN(len(choices))] }

func (s *lifeStory) restart() {
	s.note("restart", nil)
	s.desk.Kill9(0)
	must(s.t, s.desk.Restart(s.t.Context(), 0))
}

func (s *lifeStory) describeIdentity(a *modelAlert) object {
	out := object{"names": []object{{"kind": "primary", "full": a.name}}, "births": []object{{"date": a.birth}}}
	if a.listsPassport {
		out["documents"] = []object{{"type": "passport", "number": s.passport}}
	}
	return out
}

func (s *lifeStory) describeEntry(a *modelAlert) object {
	in, nextYear := s.describeIdentity(a), time.Now().AddDate(1, 0, 0)
	in["category"], in["action"], in["objects"] = "smuggler", a.action, []object{{"kind": "vehicle", "value": s.plate}}
	in["legal_basis"], in["offence"], in["case_reference"] = "warrant", "smuggling", "1/2026"
	in["issued"], in["review_by"], in["expires_at"] = time.Now().AddDate(0, -1, 0), nextYear, nextYear
	if s.owner == s.partner {
		in["releasable_to"] = []string{"SEN"}
	}
	return in
}

func (s *lifeStory) enrol(a *modelAlert) {
	in := s.describeEntry(a)
	var written client.EntryWritten
	s.expect(call(s.t, s.owner, 0, "POST", "/v1/entries", mustJSON(s.t, in)), &written)
	a.id = written.Id
	s.awaitCopy(a)
}

// awaitCopy waits until the desk has an entry as its owner has it. While the link is cut, the entry gets only as far as the home.
func (s *lifeStory) awaitCopy(a *modelAlert) {
	at := s.desk
	if s.isCut {
		at = s.home
	}
	if s.owner == at {
		return
	}
	revision := call(s.t, s.owner, 0, "GET", "/v1/entries/"+a.id, nil).header.Get("ETag")
	s.await("the owner's change does not arrive", func() bool {
		r := call(s.t, at, 0, "GET", "/v1/entries/"+a.id, nil)
		if a.ending != "" {
			return r.status == http.StatusNotFound
		}
		return r.header.Get("ETag") == revision
	})
}

func (s *lifeStory) patch(a *modelAlert, patch object) {
	path := "/v1/entries/" + a.id
	revision := call(s.t, s.owner, 0, "GET", path, nil).header.Get("ETag")
	s.expect(call(s.t, s.owner, 0, "PATCH", path, mustJSON(s.t, patch),
		"If-Match", revision, "Content-Type", "application/merge-patch+json"), nil)
	s.awaitCopy(a)
}

// importEdition imports the person's list, on which his row has a status.
func (s *lifeStory) importEdition(a *modelAlert, status string) {
	s.note("edition "+status, a)
	passport := ""
	if a.listsPassport {
		passport = s.passport
	}
	path := filepath.Join(s.t.TempDir(), "list.csv")
	command := makeImport(s.t, path, nil, "--source", s.list, "--withdraw-gone")
	command[slices.Index(command, "action=locate")] = "action=arrest"
	row := strings.Join([]string{a.name, a.birth, passport, status}, ";")
	writeFile(s.t, path, []byte("Prénoms et nom;Date de naissance;Passeport;Statut\n"+row))
	// A row whose status ends the alert is not imported, which the exit status tells.
	code, out, errs := newCLI(s.t, s.home).run(s.t.Context(), "", command...)
	if code != exitOK && code != exitHeld && !strings.Contains(out, "(withdrawn)") {
		s.fail("the import exits with %d: %s %s", code, out, errs)
	}
	if a.id != "" {
		s.awaitCopy(a)
	}
}

func (s *lifeStory) correctIdentity(a *modelAlert) {
	s.note("correction", a)
	name, birth := s.drawIdentity()
	s.correct(a, name, birth)
	s.patch(a, s.describeIdentity(a))
}

func (s *lifeStory) addPassport(a *modelAlert) {
	s.note("passport", a)
	a.listsPassport = true
	if s.list != "" {
		s.importEdition(a, "recherché")
	} else {
		s.patch(a, s.describeIdentity(a))
	}
}

func (s *lifeStory) withdraw(a *modelAlert) {
	kind := s.draw("executed", "executed", "lifted", "mistaken", "expired", "unstated")
	if live := s.listLiveCases(a); s.seen["hand_over"] == 0 && len(live) > 0 && live[0].measure == "arrested" {
		kind = "executed"
	}
	if a.ending != "" && s.owner != s.desk {
		kind = "unstated" // The copy is gone, so nothing shows when a kind has arrived.
	}
	status := map[string]string{"executed": "arrêté", "lifted": "acquitté"}[kind]
	byEdition := s.list != "" && a.ending == "" && status != "" && s.rng.IntN(3) > 0
	s.note("withdrawal "+kind, a)
	s.checkStops(a)
	a.ending = kind
	a.withdrawn = true
	if byEdition {
		s.importEdition(a, status)
		return
	}
	in := object{"reason": "by order of the court", "kind": kind}
	if kind == "unstated" {
		delete(in, "kind")
	}
	s.expect(call(s.t, s.owner, 0, "POST", "/v1/entries/"+a.id+"/withdraw", mustJSON(s.t, in)), nil)
	s.awaitCopy(a)
}

// checkStops checks that whoever ends an own entry sees the travellers who must stay on it, and none whose case is over.
func (s *lifeStory) checkStops(a *modelAlert) {
	if s.owner != s.home || s.isCut {
		return
	}
	var answer struct{ Items json.RawMessage }
	s.expect(call(s.t, s.home, 0, "GET", "/v1/stops?entry_id="+a.id, nil), &answer)
	stops := string(answer.Items)
	isListed := func(c *modelCase) bool { return strings.Contains(stops, c.id) }
	for _, c := range s.cases {
		// After a merge a traveller has two records on the entry, and one of them stands for him.
		isMissing := s.mustStay(c) && !slices.ContainsFunc(s.listAlike(c), isListed)
		if c.alert == a && (isMissing || c.isOver() && isListed(c)) {
			s.fail("must stay: %t, but the owner sees %s", s.mustStay(c), stops)
		}
	}
}

// interrupt suspends an entry, or lets it expire.
func (s *lifeStory) interrupt(a *modelAlert) { s.interruptBy(a, s.draw("suspended", "expired")) }

func (s *lifeStory) interruptBy(a *modelAlert, ending string) {
	a.ending = ending
	s.note(a.ending, a)
	if a.ending == "suspended" {
		s.patch(a, object{"status": "suspended"})
		return
	}
	now := time.Now()
	s.patch(a, object{"review_by": now, "expires_at": now})
}

func (s *lifeStory) resume(a *modelAlert) {
	s.note("resumption", a)
	a.ending = ""
	for _, c := range s.cases {
		if c.alert != a {
			continue
		}
		// While the entry was away, people may have confirmed an outdated extract.
		maps.DeleteFunc(c.confirmed, func(_ string, seen modelConfirmation) bool { return seen.name != a.name })
		if s.owner == s.partner {
			c.cleared = false // Nobody can tell how a copy has changed while it was away.
		}
	}
	nextYear := time.Now().AddDate(1, 0, 0)
	assessment := fmt.Sprint("the warrant is still in force, by order ", len(s.events)) // Each extension needs a new one.
	s.patch(a, object{"status": "active", "review_by": nextYear, "expires_at": nextYear, "extension_assessment": assessment})
}

func (s *lifeStory) erase(a *modelAlert) {
	s.note("erasure", a)
	a.erased = true
	newCLI(s.t, s.owner).ok("entry", "erase", a.id, "--reason", "its time is over")
}

func (s *lifeStory) mergeInto(duplicate, into *modelAlert) {
	s.note("merge", duplicate)
	s.merge(duplicate, into)
	in := mustJSON(s.t, object{"into": into.id, "reason": "entered twice"})
	s.expect(call(s.t, s.owner, 0, "POST", "/v1/entries/"+duplicate.id+"/merge", in), nil)
	s.awaitCopy(duplicate)
	s.awaitCopy(into)
}

// stopTraveller searches somebody with an alert's identity, and refers every candidate.
func (s *lifeStory) stopTraveller(a *modelAlert) {
	s.note("stop", a)
	if a.action == "discreet_check" {
		s.searchPlate(a)
		return
	}
	lead := s.search(a)
	for _, shown := range s.alerts {
		if !slices.ContainsFunc(lead.Candidates, func(x client.Candidate) bool { return x.EntryId == shown.id }) {
			continue
		}
		var taken client.VerdictTaken
		s.expect(s.send("officer", "POST", "/v1/adjudications",
			object{"receipt": lead.Receipt, "entry_id": shown.id, "verdict": "possible"}), &taken)
		traveller := object{"names": []string{plantedName}, "documents": []object{{"number": s.passport}}}
		s.expect(s.send("officer", "PUT", "/v1/adjudications/"+taken.Id+"/attachment",
			object{"token": taken.AttachToken, "traveller": traveller}), nil)
		s.cases = append(s.cases, &modelCase{
			id: taken.Id, receipt: lead.Receipt, query: lead.QueryId, alert: shown, shown: *shown,
			confirmed: map[string]modelConfirmation{},
		})
	}
}

// searchPlate raises a discreet alert, which the second line takes up.
func (s *lifeStory) searchPlate(a *modelAlert) {
	var lead client.Lead
	s.expect(s.send("officer", "POST", "/v1/match", object{
		"objects": []object{{"kind": "vehicle", "value": s.plate}}, "purpose": "border_check", "reason": "lane 3",
	}), &lead)
	c := &modelCase{query: lead.QueryId, alert: a, shown: *a, confirmed: map[string]modelConfirmation{}}
	s.await("the discreet alert does not arrive", func() bool {
		var list client.AdjudicationList
		s.expect(s.send("supervisor", "GET", "/v1/adjudications?entry_id="+a.id, nil), &list)
		for _, record := range list.Items {
			if record.QueryId == c.query {
				c.id = record.Id
			}
		}
		return c.id != ""
	})
	s.cases = append(s.cases, c)
	s.decide(c, "possible")
}

func (s *lifeStory) decide(c *modelCase, verdict string) {
	s.expect(s.send("supervisor", "POST", "/v1/adjudications/"+c.id+"/verdicts",
		object{"verdict": verdict, "grounds": []string{"interview"}}), nil)
}

// confirm has somebody confirm who has not yet. The officer may still have the first lead on the screen.
func (s *lifeStory) confirm(c *modelCase) {
	who, seen := s.draw("officer", "supervisor"), *c.alert
	if _, done := s.listConfirmations(c)["supervisor"]; done {
		who = "officer"
	} else if _, done := s.listConfirmations(c)["officer"]; done || c.receipt == "" {
		who = "supervisor"
	}
	if c.alert.ending != "" && (s.owner != s.desk || c.alert.erased) {
		seen.name = c.record.EntryName // The entry has left the desk, which shows the record's extract.
	}
	presentName := seen.name
	s.note("confirmation by the "+who, c)
	if who == "supervisor" {
		s.decide(c, "confirmed")
	} else {
		r := s.findReferral(c)
		in := object{"receipt": r.Receipt, "entry_id": r.EntryId, "verdict": "confirmed", "grounds": []string{"interview"}}
		if r.Receipt == "" || s.rng.IntN(3) == 0 {
			s.note("on the first lead", nil)
			in["receipt"], in["entry_id"], seen = c.receipt, c.shown.id, c.shown
		}
		s.expect(s.send("officer", "POST", "/v1/adjudications", in), nil)
	}
	if c.isOpen() && seen.name == presentName {
		c.confirmed[who] = modelConfirmation{modelAlert: seen, event: len(s.events)}
	}
}

func (s *lifeStory) dismiss(c *modelCase) {
	s.note("dismissal", c)
	s.decide(c, "not_same_person")
	c.dismissed, c.dismissedOn = true, c.alert.identity
}

// clearTraveller tries to clear the bearer of the wanted person's passport.
func (s *lifeStory) clearTraveller(c *modelCase) {
	who := "supervisor"
	if s.owner == s.home && s.rng.IntN(3) == 0 {
		who = "customs"
	}
	s.note("clearance by the "+who, c)
	r := s.send(who, "POST", "/v1/adjudications/"+c.id+"/clearance", object{
		"documents": []string{s.passport}, "until": time.Now().AddDate(0, 6, 0), "reason": "stopped twice in a week",
		"misused_identity": c.alert.listsPassport && s.rng.IntN(2) == 0,
	})
	c.cleared = r.status == http.StatusOK
	isAllowed := who == "supervisor" && !c.alert.listsPassport && c.dismissedOn == c.alert.identity
	// A partner's entry has no history here, so any change of it may call for a new look.
	if (c.cleared && !isAllowed) || (!c.cleared && isAllowed && s.owner == s.home) {
		s.fail("the clearance is allowed: %t, and gets %d %s", isAllowed, r.status, r.body)
	}
	if listed := call(s.t, s.home, 0, "GET", "/v1/clearances", nil); strings.Contains(string(listed.body), c.id) != c.cleared {
		s.fail("cleared: %t, but the list is %s", c.cleared, listed.body)
	}
}

func (s *lifeStory) takeMeasure(c *modelCase) {
	measure := s.draw("arrested", "arrested", "handed_over", "refused")
	if c.measure == "handed_over" {
		measure = c.measure
	}
	s.note(measure, c)
	r := s.send("supervisor", "POST", "/v1/adjudications/"+c.id+"/follow-ups", object{"measure": measure})
	next := c.record.Instruction
	switch {
	case slices.Contains(next.Measures, client.Measure(measure)) && !next.NeedsOwner:
		s.expect(r, nil)
		s.noteMeasure(c, measure)
	case r.status != http.StatusConflict:
		s.fail("the measure %s on the action %s gets %d, after %s", measure, c.alert.action, r.status, mustJSON(s.t, next))
	}
}

func (s *lifeStory) release(c *modelCase) {
	s.note("released", c)
	s.expect(s.send("supervisor", "POST", "/v1/adjudications/"+c.id+"/follow-ups", object{"measure": "released"}), nil)
	s.noteMeasure(c, "released")
}
