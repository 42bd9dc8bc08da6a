//go:build e2e

package e2e

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"time"

	"vigie/matcher/face/dlib"
	"vigie/watchlist/command"
)

// This file is the work that TestRecordRelease has a release do. A release does the steps that its feature level has.

// listedPerson is a made-up person on a country's list.
type listedPerson struct {
	owner                     *storedNode
	id, name, birth, passport string
	// story says what happens to him.
	story string
	// photo is the id of his photo, if he has one.
	photo   string
	records []string
}

func (p *listedPerson) probe() object {
	return object{
		"names": []object{{"full": p.name}}, "birth": object{"date": p.birth}, "purpose": "border_check", "reason": "lane 3",
		"documents": []object{{"number": p.passport, "issuer": "UTO"}},
	}
}

// drawPerson returns a person who resembles no other.
func (r *recorder) drawPerson(owner *storedNode, story string) *listedPerson {
	rng := rand.New(rand.NewPCG(uint64(len(r.persons)), 1))
	word := func() (letters string) {
		for range 4 {
			letters += string("bdfgklmprstvz"[rng.IntN(13)]) + string("aeiou"[rng.IntN(5)])
		}
		return letters
	}
	p := &listedPerson{owner: owner, story: story, name: "X" + word() + " " + strings.ToUpper(word())}
	p.passport = fmt.Sprintf("P%08d", rng.IntN(1e8))
	p.birth = fmt.Sprintf("%d-0%d-1%d", 1950+len(r.persons), 2+rng.IntN(8), 3+rng.IntN(7))
	r.persons = append(r.persons, p)
	return p
}

func (r *recorder) describeEntry(p *listedPerson, action string) object {
	now, partner := time.Now(), "MLI"
	if p.owner == r.mali {
		partner = "SEN"
	}
	return object{
		"category": "smuggler", "action": action,
		"names": []object{{"kind": "primary", "full": p.name}}, "births": []object{{"date": p.birth}},
		"documents":   []object{{"type": "passport", "number": p.passport, "issuer": "UTO", "status": "valid"}},
		"legal_basis": "warrant", "offence": "smuggling", "case_reference": "RP " + p.passport, "specimen": true,
		"issued": now, "review_by": now.AddDate(0, 6, 0), "expires_at": now.AddDate(1, 0, 0), "releasable_to": []string{partner},
	}
}

func (r *recorder) list(owner *storedNode, story, action string, details ...object) *listedPerson {
	p := r.drawPerson(owner, story)
	r.enrol(p, action, details...)
	return p
}

func (r *recorder) enrol(p *listedPerson, action string, details ...object) {
	entry := r.describeEntry(p, action)
	for _, more := range details {
		maps.Copy(entry, more)
	}
	p.id = p.owner.send(p.owner.admin, "POST", "/v1/entries", entry)["id"].(string)
}

// listAgain gives a person a second entry.
func (r *recorder) listAgain(p *listedPerson, details object) *listedPerson {
	again := &listedPerson{owner: p.owner, story: p.story, name: p.name, birth: p.birth, passport: p.passport}
	r.persons = append(r.persons, again)
	r.enrol(again, "arrest", details)
	return again
}

func (r *recorder) edit(p *listedPerson, patch object) {
	path := "/v1/entries/" + p.id
	revision := fmt.Sprintf(`"%v"`, p.owner.send(p.owner.admin, "GET", path, nil)["revision"])
	p.owner.send(p.owner.admin, "PATCH", path, patch, "If-Match", revision, "Content-Type", "application/merge-patch+json")
}

func (r *recorder) end(p *listedPerson, kind string) {
	body := object{"reason": "the court has written"}
	if r.level >= command.LifecycleLevel {
		body["kind"] = kind
	}
	p.owner.send(p.owner.admin, "POST", "/v1/entries/"+p.id+"/withdraw", body)
}

// recordedStop is a traveller at a desk.
type recordedStop struct {
	*recorder
	*listedPerson
	at           *storedNode
	record, path string
}

// findLogin returns the login of the officer or supervisor at the stop's desk.
func (s *recordedStop) findLogin(role string) string {
	return strings.TrimSuffix(s.at.admin, "admin") + role
}

// refer has the officer search a traveller, give a verdict, and attach the papers.
func (r *recorder) refer(at *storedNode, p *listedPerson, verdict string) *recordedStop {
	s := &recordedStop{recorder: r, listedPerson: p, at: at}
	officer := s.findLogin("officer")
	receipt := at.send(officer, "POST", "/v1/match", p.probe())["receipt"]
	taken := at.send(officer, "POST", "/v1/adjudications",
		object{"receipt": receipt, "entry_id": p.id, "verdict": verdict, "grounds": []string{"document_examined"}})
	s.record = taken["id"].(string)
	s.path, p.records = "/v1/adjudications/"+s.record, append(p.records, s.record)
	if token, _ := taken["attach_token"].(string); token != "" {
		traveller := object{"names": []string{p.name}, "birth": p.birth, "documents": []object{{"number": p.passport}}}
		if p.photo != "" {
			traveller["photos"] = []object{{"image": jpegBytes(r.t, dlib.Specimen())}}
		}
		at.send(officer, "PUT", s.path+"/attachment", object{"token": token, "traveller": traveller})
	}
	return s
}

// decide gives the second line's verdict. Early posts leave that to their home.
func (s *recordedStop) decide(verdict string) *recordedStop {
	if s.at == s.post && s.level < command.LifecycleLevel {
		return s
	}
	body := object{"verdict": verdict, "grounds": []string{"interview"}, "note": "vu"}
	s.at.send(s.findLogin("supervisor"), "POST", s.path+"/verdicts", body)
	return s
}

// tryVerdict gives a verdict that some releases refuse. Their log then holds a command that must be refused for ever.
func (s *recordedStop) tryVerdict(verdict string) *recordedStop {
	s.at.try(s.findLogin("supervisor"), "POST", s.path+"/verdicts", object{"verdict": verdict, "grounds": []string{"interview"}})
	return s
}

func (s *recordedStop) measure(measure string) *recordedStop {
	if s.level >= command.ReferralsLevel && (s.at != s.post || s.level >= command.LifecycleLevel) {
		s.at.send(s.findLogin("supervisor"), "POST", s.path+"/follow-ups", object{"measure": measure})
	}
	return s
}

func (r *recorder) arrest(at *storedNode, p *listedPerson) *recordedStop {
	return r.refer(at, p, "confirmed").decide("confirmed").measure("arrested")
}

// playFirstDay stores what the snapshot holds. The photo is a drawing, and shows nobody.
func (r *recorder) playFirstDay() {
	details := object{
		"sex": "M", "nationalities": []string{"GIN"}, "facts": "Condamné\nen 2024.", "assessments": "Armé", "caveats": []string{"police"},
	}
	if r.level >= command.DetailsLevel {
		details["parents"] = object{"father": "Specimen Père"}
		details["warnings"], details["contact"] = []string{"armed"}, "DPAF 800 00 00"
	}
	if r.level >= command.ListsLevel {
		details["objects"] = []object{{"kind": "boat", "value": "Specimen II"}}
	}
	p := r.list(r.home, "prisoner", "arrest", details)
	path := "/v1/entries/" + p.id
	alias := object{"kind": "alias", "script": "Arab", "full": "محمد جالو"}
	r.edit(p, object{"names": []object{{"kind": "primary", "full": p.name}, alias}})
	r.home.send("admin", "POST", path+"/faces", object{"photo": object{"image": jpegBytes(r.t, dlib.Specimen())}})
	face := listObjects(r.home.send("admin", "GET", path, nil)["faces"])[0]
	p.photo = face["id"].(string)
	r.template = object{"model": face["model"], "values": madeUpTemplate(r.t, 1).Values}
	r.list(r.home, "known by his face", "locate", object{"faces": []object{{"template": r.template}}})

	prisoner := r.arrest(r.home, p)
	r.stored.Prisoner = prisoner.record
	if r.level >= command.EndingsLevel {
		page := r.home.try("supervisor", "GET", prisoner.path+"/handover?recipient=Parquet", nil)
		r.stored.Digests = digestRE.FindAllString(string(page.body), 2)
	}
	r.carryUntil(r.home, "/v1/entries/"+r.list(r.mali, "listed abroad", "locate", details, object{"caveats": []string{}}).id)
}

func (r *recorder) reportDocument(number string) (id string) {
	return r.home.send("clerk", "POST", "/v1/documents", object{
		"type": "passport", "number": number, "issuer": "UTO", "status": "stolen", "reported": "2026-03", "reference": "PV 12",
		"keep_until": time.Now().AddDate(1, 0, 0), "releasable_to": []string{"MLI"}, "specimen": true,
	})["id"].(string)
}

// playListKeeping is the work of the office.
func (r *recorder) playListKeeping() {
	r.edit(r.list(r.home, "suspended", "locate"), object{"status": "suspended", "reason": "the court looks again"})
	erased := r.list(r.home, "erased", "refuse")
	r.refer(r.home, erased, "possible").decide("not_same_person")
	r.end(erased, "mistaken")
	found := r.reportDocument("A00654321")
	r.home.send("admin", "POST", "/v1/documents/"+found+"/withdraw", object{"reason": "it was found"})
	r.home.send("admin", "POST", "/v1/erasures", object{"records": []string{erased.id, found}, "reason": "entered in error"})

	for _, story := range []string{"imported", "import undone"} {
		line := mustJSON(r.t, r.describeEntry(r.drawPerson(r.home, story), "refuse"))
		batch := r.home.run("import", "jsonl", writeFile(r.t, filepath.Join(r.t.TempDir(), "list.jsonl"), line))["batch"].(string)
		if story == "import undone" {
			r.home.send("admin", "POST", "/v1/imports/"+batch+"/undo", object{"reason": "the wrong file"})
		}
	}

	r.addAccount(r.home, "former", "officer")
	r.home.run("user", "disable", "former")
	r.home.run("key", "revoke", r.home.run("key", "create", "old gate")["key"].(object)["id"].(string))
	r.home.send("clerk", "POST", "/v1/incidents", object{"title": "a tablet was stolen", "text": "it was locked", "known_at": time.Now()})
}

// playStops leaves a traveller in each state that a stop can have.
func (r *recorder) playStops() {
	wanted := func(story string) *listedPerson { return r.list(r.home, story, "arrest") }
	r.refer(r.home, wanted("waiting"), "possible")
	r.refer(r.home, wanted("let go"), "confirmed").decide("inconclusive")
	r.refer(r.home, wanted("reopened"), "possible").decide("not_same_person").decide("possible")
	r.refer(r.home, wanted("dismissed twice"), "not_same_person").tryVerdict("not_same_person")
	r.refer(r.home, r.list(r.home, "refused", "refuse"), "confirmed").decide("confirmed").measure("refused")

	bearer := r.drawPerson(r.home, "stolen passport")
	bearer.id = r.reportDocument(bearer.passport)
	if r.level >= command.ReferralsLevel {
		r.refer(r.home, bearer, "confirmed").tryVerdict("confirmed")
	}

	cleared := r.refer(r.home, wanted("cleared"), "possible").decide("not_same_person")
	cleared.passport = "C00000001"
	r.home.send("colleague", "POST", cleared.path+"/clearance",
		object{"documents": []string{cleared.passport}, "until": time.Now().AddDate(0, 6, 0), "reason": "stopped twice"})

	raised := r.refer(r.home, r.list(r.home, "action raised", "locate"), "possible")
	r.edit(raised.listedPerson, object{"action": "arrest"})
	raised.decide("confirmed")

	r.end(r.refer(r.home, wanted("ended while waiting"), "confirmed").listedPerson, "lifted")
	late := r.refer(r.home, wanted("confirmed after it ended"), "confirmed")
	r.end(late.listedPerson, "lifted")
	late.tryVerdict("confirmed")
	r.end(r.arrest(r.home, wanted("ended in custody")).listedPerson, "lifted")
	released := r.arrest(r.home, wanted("released"))
	r.end(released.listedPerson, "mistaken")
	released.measure("released")
	r.end(r.arrest(r.home, wanted("ended after the handover")).measure("handed_over").listedPerson, "executed")
	r.edit(r.arrest(r.home, wanted("corrected")).listedPerson, object{"births": []object{{"date": "1941-01-20"}}, "reason": "a correction"})

	if r.level >= command.LifecycleLevel {
		r.end(r.arrest(r.home, wanted("executed")).listedPerson, "executed")
		merged := r.refer(r.home, wanted("merged"), "confirmed")
		survivor := r.listAgain(merged.listedPerson, object{"distinct_from": []object{{"entry": merged.id, "reason": "not sure yet"}}})
		r.home.send("admin", "POST", "/v1/entries/"+merged.id+"/merge", object{"into": survivor.id, "reason": "one person"})
	}
	if r.level >= command.StopsLevel {
		twice := r.arrest(r.home, wanted("two warrants"))
		r.listAgain(twice.listedPerson, object{"same_person_as": twice.id, "case_reference": "RP 2"})
		r.end(twice.listedPerson, "lifted")
		relisted := r.arrest(r.home, wanted("listed again"))
		r.end(relisted.listedPerson, "lifted")
		r.home.send("admin", "POST", "/v1/entries/"+relisted.id+"/relist", object{"reason": "the wrong entry was ended"})
	}
}

// playPartner has each country arrest for the other.
func (r *recorder) playPartner() {
	ours, theirs := r.list(r.home, "held abroad", "arrest"), r.list(r.mali, "held for the partner", "arrest")
	lifted, executed := r.list(r.mali, "partner's, ended in custody", "arrest"), r.list(r.mali, "partner's, ended while waiting", "arrest")
	r.carryUntil(r.home, "/v1/entries/"+executed.id)
	r.carryUntil(r.mali, "/v1/entries/"+ours.id)
	r.arrest(r.home, theirs)
	r.arrest(r.home, lifted)
	r.refer(r.home, executed, "confirmed")
	r.end(lifted, "lifted")
	r.end(executed, "executed")
	abroad := r.arrest(r.mali, ours)
	r.carryUntil(r.home, "/v1/hit-reports", abroad.record)
	r.end(ours, "executed")
	abroad.tryVerdict("possible").tryVerdict("not_same_person")
	if r.level >= command.ReversalsLevel {
		refused := r.list(r.mali, "refused alert", "arrest")
		r.carryUntil(r.home, "/v1/entries/"+refused.id)
		r.home.run("partner", "decide", "refuse", refused.id, "--reference", "14/2027", "--yes")
	}
}

// playLinkedPost returns three wanted persons whom the post knows, and has not met.
func (r *recorder) playLinkedPost() (wanted []*listedPerson) {
	for _, story := range []string{"unsent arrest", "unsent referral", "unsent dismissal", "held at the post"} {
		wanted = append(wanted, r.list(r.home, story, "arrest"))
	}
	r.post.awaitShown("/v1/entries/" + wanted[3].id)
	prisoner := r.arrest(r.post, wanted[3])
	if r.level >= command.LifecycleLevel {
		r.home.awaitShown(prisoner.path, `"measure":"arrested"`)
	} else {
		r.home.awaitShown(prisoner.path)
	}
	if r.level >= command.ReferralsLevel {
		r.home.as("supervisor").awaitShown(prisoner.path+"/attachment", prisoner.passport)
	}
	return wanted[:3]
}

// playCutOffPost leaves verdicts, an arrest and a provisional entry unsent.
func (r *recorder) playCutOffPost(wanted []*listedPerson) {
	prisoner, waiting := r.arrest(r.post, wanted[0]), r.refer(r.post, wanted[1], "possible")
	dismissed := r.refer(r.post, wanted[2], "not_same_person")
	r.stored.Unsent = map[string][]string{
		prisoner.path: {`"verdict":"confirmed"`}, waiting.path: {`"verdict":"possible"`}, dismissed.path: {`"verdict":"not_same_person"`},
	}
	if r.level >= command.ReferralsLevel {
		r.stored.Unsent[waiting.path+"/attachment"] = []string{waiting.passport}
	}
	if r.level >= command.LifecycleLevel {
		r.stored.Unsent[prisoner.path] = []string{`"status":"confirmed"`, `"measure":"arrested"`}
	}
	p := r.drawPerson(r.post, "provisional")
	r.post.send("post.supervisor", "POST", "/v1/provisional", r.describeEntry(p, "locate"))
}
