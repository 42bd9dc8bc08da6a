package regiontest

import (
	"fmt"
	"time"
)

// warrant is an entry, with the identity by which a search finds it.
type warrant struct{ id, name, birth string }

// referral is the record of a referred traveller, with the token by which the searcher attaches his papers.
type referral struct {
	warrant
	record, receipt, attachToken string
}

// began is fixed, so that a replaced entry keeps its dates.
var began = time.Now().UTC()

func formatDay(fromToday int) string {
	return began.AddDate(0, 0, fromToday).Format(time.RFC3339)
}

// draftWarrant returns a new identity, and the body that lists it.
func (r *region) draftWarrant(action, sharedWith string) (warrant, string) {
	kind := listedIdentity
	if action == "discreet_check" {
		kind = discreetIdentity
	}
	w := warrant{name: r.data.drawName(kind), birth: r.data.drawBirth()}
	return w, fmt.Sprintf(`{"category":"smuggler","action":%q,"names":[{"kind":"primary","full":%q}],"births":[{"date":%q}],
		"legal_basis":"warrant","offence":"smuggling","facts":%q,"case_reference":"PV 7","releasable_to":[%q],
		"issued":%q,"review_by":%q,"expires_at":%q}`,
		action, w.name, w.birth, r.data.drawWord(sweptCaseFacts), sharedWith, formatDay(-1), formatDay(180), formatDay(360))
}

// listWarrant lists a new person at the home.
func (r *region) listWarrant(action string) warrant {
	w, body := r.draftWarrant(action, "MLI")
	w.id = r.home.key.do("POST", "entries", body).read("id")
	return w
}

// takeWarrant returns an arrest warrant that nobody has used. They are listed in batches, so that the post and the partner are
// seldom waited for.
func (r *region) takeWarrant() warrant {
	if len(r.unused) == 0 {
		for range 25 {
			r.unused = append(r.unused, r.listWarrant("arrest"))
		}
	}
	w := r.unused[0]
	r.unused = r.unused[1:]
	return w
}

// listMergedWarrant returns the id of a new entry that was merged into another.
func (r *region) listMergedWarrant() string {
	merged, into := r.takeWarrant(), r.takeWarrant()
	r.home.key.do("POST", "entries/"+merged.id+"/merge", fmt.Sprintf(`{"into":%q,"reason":"listed twice"}`, into.id))
	return merged.id
}

// listForeignWarrant lists a new person at the partner, and waits until the home has the entry.
func (r *region) listForeignWarrant() warrant {
	w, body := r.draftWarrant("arrest", "SEN")
	w.id = r.partner.key.do("POST", "entries", body).read("id")
	r.home.awaitEntry(w.id)
	return w
}

func (s *site) awaitEntry(id string) {
	awaitDone(s.t, s.name+" has an entry", func() bool { return s.key.try("GET", "entries/"+id, "").outcome == succeeded })
}

func describeProbe(w warrant) string {
	return fmt.Sprintf(`{"names":[{"full":%q}],"birth":{"date":%q},"purpose":"border_check","reason":"crossing"}`, w.name, w.birth)
}

// search returns the receipt of a lead on a warrant.
func (c *caller) search(w warrant) (receipt string) {
	c.site.awaitEntry(w.id)
	awaitDone(c.site.t, "a search finds the entry", func() bool {
		lead := c.do("POST", "match", describeProbe(w))
		receipt = lead.read("receipt")
		return lead.read("candidates.0.entry_id") == w.id
	})
	return receipt
}

// searchObject lists a person with a vehicle, and returns the receipt of a search for it.
func (c *caller) searchObject() (receipt string) {
	r := c.site.region
	w, body := r.draftWarrant("arrest", "MLI")
	vehicle := fmt.Sprintf(`"objects":[{"kind":"vehicle","value":"DK-%d-AB"}]`, time.Now().UnixNano()%1e8)
	w.id = r.home.key.do("POST", "entries", "{"+vehicle+","+body[1:]).read("id")
	awaitDone(c.site.t, "a search finds the vehicle", func() bool {
		receipt = c.do("POST", "match", "{"+vehicle+`,"purpose":"border_check","reason":"crossing"}`).read("objects.0.receipt")
		return receipt != ""
	})
	return receipt
}

// refer searches for a warrant's identity, and refers the traveller.
func (c *caller) refer(w warrant) referral {
	receipt := c.search(w)
	taken := c.do("POST", "adjudications", fmt.Sprintf(`{"receipt":%q,"entry_id":%q,"verdict":"possible"}`, receipt, w.id))
	return referral{warrant: w, record: taken.read("id"), receipt: receipt, attachToken: taken.read("attach_token")}
}

// describePapers returns the papers of a traveller who resembles a warrant.
func (r *region) describePapers(w warrant) string {
	return fmt.Sprintf(`{"names":[%q],"birth":%q,"birth_place":%q,"documents":[{"number":%q,"issuer":"SEN"}]}`,
		w.name+" "+r.data.drawWord(travellerPapers), w.birth, r.data.drawWord(travellerPapers), r.data.drawNumber(travellerPapers))
}

// makeWaiting has the site's officer refer a traveller with his papers.
func (s *site) makeWaiting(w warrant) referral {
	stop := s.staff[officer].refer(w)
	attachment := fmt.Sprintf(`{"token":%q,"traveller":%s}`, stop.attachToken, s.describePapers(w))
	s.staff[officer].do("PUT", "adjudications/"+stop.record+"/attachment", attachment)
	return stop
}

func (c *caller) decide(record, verdict string) {
	c.do("POST", "adjudications/"+record+"/verdicts", fmt.Sprintf(`{"verdict":%q,"grounds":["fingerprints"]}`, verdict))
}

// makeHit returns the record of a traveller whom two persons have confirmed.
func (s *site) makeHit(w warrant) string {
	record := s.makeWaiting(w).record
	s.staff[supervisor].decide(record, "confirmed")
	s.staff[admin].decide(record, "confirmed")
	return record
}

func (s *site) makePrisoner(w warrant) string {
	record := s.makeHit(w)
	s.staff[supervisor].do("POST", "adjudications/"+record+"/follow-ups", `{"measure":"arrested"}`)
	return record
}

func (s *site) makeRuledOut(w warrant) string {
	record := s.makeWaiting(w).record
	s.staff[supervisor].decide(record, "not_same_person")
	return record
}

func (r *region) describeClearance() string {
	return fmt.Sprintf(`{"documents":[%q],"until":%q,"reason":"other fingerprints"}`, r.data.drawNumber(travellerPapers), formatDay(30))
}

func (s *site) makeCleared(w warrant) string {
	record := s.makeRuledOut(w)
	var taken answer
	awaitDone(s.t, "the verdict has reached the home", func() bool {
		taken = s.staff[supervisor].try("POST", "adjudications/"+record+"/clearance", s.describeClearance())
		return taken.outcome != "no_leader"
	})
	if taken.outcome != succeeded {
		s.t.Fatalf("no clearance at %s: %s", s.name, taken)
	}
	return record
}

// makeHitReport has the partner confirm a hit on a warrant of the home, and returns the id of the report that the home gets.
func (r *region) makeHitReport(w warrant) (id string) {
	r.partner.makeHit(w)
	awaitDone(r.t, "the home has the partner's report", func() bool {
		id = r.home.key.do("GET", "hit-reports?entry_id="+w.id, "").read("items.0.id")
		return id != ""
	})
	return id
}
