package regiontest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/internal/testkit"
)

// caseCheck plays what the stories of casemodel_test.go leave out: faces, papers, clearances, documents and roles.
type caseCheck struct {
	*player
	// clerk and auditor work in the desk's country, and listKeeper for the owner.
	clerk, auditor, listKeeper *Account
}

// listedMan is an entry with a face, and the probe that finds it.
type listedMan struct {
	entry, name string
	probe       object
	passport    []object
}

func TestAPersonHasOneCase(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for _, route := range []string{"voter", "post", "partner"} {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			p := newPlayer(t, route)
			office := p.region.Home
			if p.isAbroad {
				office = p.region.Partner
			}
			c := &caseCheck{
				player: p, clerk: p.region.AddAccount(office, "court.clerk", "administrator"),
				auditor:    p.region.AddAccount(office, "eye", "auditor"),
				listKeeper: p.region.AddAccount(p.region.Home, "only.lists", "keeper"),
			}
			plays := map[string]func(){
				"two men held as one": c.holdTwoAsOne, "a stranger's photo": c.setPhotoAside, "a wrong listed photo": c.replaceListedPhoto,
				"a lowered alert": c.lowerAfterArrest, "a twin's passport": c.showClearedPassport, "no show": c.missPassenger,
				"a stolen passport": c.showStolenPassport,
			}
			if p.isAbroad {
				maps.Copy(plays, map[string]func(){"a lifted refusal": c.liftRefusal, "an erasure": c.eraseAfterHit})
			}
			for _, name := range slices.Sorted(maps.Keys(plays)) {
				t.Run(name, func(t *testing.T) {
					defer func() {
						if found := recover(); found != nil {
							t.Error(found)
						}
					}()
					plays[name]()
				})
			}
		})
	}
}

// awaitWords waits until a text has all words. A word that begins with ! must be missing.
func awaitWords(read func() any, words ...string) {
	await(func() string {
		text := fmt.Sprint(read())
		for _, word := range words {
			if missing, isBanned := strings.CutPrefix(word, "!"); strings.Contains(text, missing) == isBanned {
				return fmt.Sprintf("want %q in:\n%s", word, text)
			}
		}
		return ""
	})
}

func (c *caseCheck) awaitCase(entry string, words ...string) {
	awaitWords(func() any { return c.listKeeper.OK("entry", "case", entry) }, words...)
}

func (c *caseCheck) awaitPapers(record string, words ...string) {
	awaitWords(func() any { return c.printHandover(record) }, words...)
	awaitWords(func() any { return c.printFirstPage(c.clerk, record) }, words...)
}

func (c *caseCheck) readRecordAs(who *Account, record string) *client.Adjudication {
	return send[client.Adjudication](c.player, who, "GET", "adjudications/"+record, nil)
}

func (c *caseCheck) listMan() listedMan {
	who, face := drawIdentity(c.random), c.drawFace()
	c.identities[firstWarrant] = who
	entry := c.describeWarrant(firstWarrant)
	passport := []object{{"type": "passport", "issuer": "SEN", "number": c.drawReport()["number"]}}
	entry["faces"], entry["documents"] = []object{face}, passport
	c.noteEntry(firstWarrant, send[client.EntryWritten](c.player, c.keeper, "POST", "entries", entry))
	c.awaitList()
	return listedMan{c.entries[firstWarrant], who.name, object{
		"names": []object{{"full": who.name}}, "birth": object{"date": who.birth}, "templates": []any{face["template"]},
		"purpose": "border_check", "reason": "crossing",
	}, passport}
}

func (m listedMan) with(fields object) listedMan {
	m.probe = maps.Clone(m.probe)
	maps.Copy(m.probe, fields)
	return m
}

// withOtherFace gives a traveller the listed passport too, since he would raise no lead by his name alone.
func (c *caseCheck) withOtherFace(m listedMan) listedMan {
	return m.with(object{"templates": []any{c.drawFace()["template"]}, "documents": m.passport})
}

// search returns a lead on the man. The second line searches, because an officer may send no template.
func (c *caseCheck) search(m listedMan) (lead *client.Lead) {
	await(func() string {
		if lead = send[client.Lead](c.player, c.colleague, "POST", "match", m.probe); len(lead.Candidates) == 0 {
			return "no lead: " + string(lead.Outcome)
		}
		return ""
	})
	return lead
}

// refer stops a traveller, and attaches the name that he has shown.
func (c *caseCheck) refer(m listedMan, shownName string) *client.VerdictTaken {
	verdict := object{"receipt": c.search(m).Receipt, "entry_id": m.entry, "verdict": "possible"}
	taken := send[client.VerdictTaken](c.player, c.colleague, "POST", "adjudications", verdict)
	attachment := object{"token": taken.AttachToken, "traveller": object{"names": []string{shownName}}}
	send[struct{}](c.player, c.colleague, "PUT", "adjudications/"+taken.Id+"/attachment", attachment)
	return taken
}

func (c *caseCheck) confirmByTwo(record string) {
	c.giveVerdict(c.colleague, record, "confirmed")
	c.giveVerdict(c.supervisor, record, "confirmed")
}

func (c *caseCheck) arrest(record string) {
	c.confirmByTwo(record)
	c.supervisor.OK("hit", "follow-up", record, "--measure", "arrested")
}

func (c *caseCheck) holdTwoAsOne() {
	m := c.listMan()
	namesake, wanted := c.refer(c.withOtherFace(m), "Innocent NAMESAKE"), c.refer(m, "False PAPERS")
	c.arrest(namesake.Id)
	c.arrest(wanted.Id)
	for own, other := range map[*client.VerdictTaken]*client.VerdictTaken{namesake: wanted, wanted: namesake} {
		c.awaitOrder(own.Id, "call_owner")
		c.awaitPapers(own.Id, "décharge, selon la machine —\nUn autre voyageur, № "+other.Stop.Ticket, "!déjà été interpellé")
	}
	c.awaitPapers(namesake.Id, "Visage différent", "Le visage de cet autre voyageur est très proche")
	c.awaitCase(m.entry, "URGENT: Two travellers", namesake.Stop.Ticket, wanted.Stop.Ticket, "Face differs")
	awaitWords(func() any { return c.listKeeper.OK("today") }, "URGENT", namesake.Stop.Ticket, wanted.Stop.Ticket)
	if !c.isAbroad {
		c.awaitCase(m.entry, "Identity shown: False PAPERS")
	}
	awaitWords(func() any { return c.auditor.OK("entry", "case", m.entry) }, wanted.Stop.Ticket, "!"+m.name, "!False PAPERS")
	awaitWords(func() any { return c.auditor.OK("hit", "list", "--against-face") }, namesake.Id, "Face differs", "!"+wanted.Id)

	c.giveVerdict(c.supervisor, namesake.Id, "possible")
	c.giveVerdict(c.supervisor, namesake.Id, "not_same_person")
	c.awaitOrder(wanted.Id, "act")
	c.awaitPapers(wanted.Id, "!Un autre voyageur")
	c.awaitCase(m.entry, "Another person was ruled out", "!URGENT", "!Innocent NAMESAKE")
}

func (c *caseCheck) setPhotoAside() {
	m := c.listMan()
	record := c.refer(c.withOtherFace(m), m.name).Id
	c.correctPapers(record, object{"traveller": object{}, "in_error": "original"})
	c.correctPapers(record, object{"traveller": object{"names": []string{m.name}}})
	c.arrest(record)
	c.awaitPapers(record, "Non comparé : visage", "!Visage différent", "!aucune explication")
	c.awaitCase(m.entry, "Held", "!Face differs")
}

func (c *caseCheck) replaceListedPhoto() {
	m := c.listMan()
	record := c.refer(m, m.name).Id
	readEvidence := func() any { return c.readRecordAs(c.supervisor, record).View.Evidence }
	awaitWords(readEvidence, "Face very close")
	faces := "entries/" + m.entry + "/faces"
	wrong := c.readEntry(m.entry).Faces[0].Id
	send[object](c.player, c.keeper, "POST", faces, c.drawFace())
	send[object](c.player, c.keeper, "DELETE", faces+"/"+wrong, nil)
	awaitWords(readEvidence, "Not compared: face", "!Face very close")
	c.arrest(record)
	c.awaitPapers(record, "Non comparé : visage", "!Visage très proche")
}

func (c *caseCheck) lowerAfterArrest() {
	m := c.listMan()
	record := c.refer(m, m.name).Id
	c.arrest(record)
	c.awaitCase(m.entry, "Held")
	c.patchWarrant(firstWarrant, object{"action": "locate"})
	c.awaitPapers(record, "interpeller", "a changé depuis le contrôle : localiser, depuis le", "!demandée : localiser", "!<b>localiser")
	c.awaitCase(m.entry, "The alert then asked for: arrest")
}

func (c *caseCheck) showClearedPassport() {
	m := c.listMan().with(object{"documents": []object{{"type": "passport", "number": "C40817263", "issuer": "SEN"}}})
	twin := c.refer(m, "The TWIN").Id
	c.giveVerdict(c.supervisor, twin, "not_same_person")
	clearance := object{"documents": []string{"C40817263"}, "until": c.began.AddDate(0, 1, 0), "reason": "he crosses every week"}
	sendOnceReady[object](c.player, c.supervisor, "adjudications/"+twin+"/clearance", clearance)
	c.awaitCase(m.entry, "Cleared on", "!The TWIN")
	awaitWords(func() any { return c.listKeeper.OK("hit", "clearances") + c.auditor.OK("hit", "clearances") }, twin)

	awaitWords(func() any { return c.search(m).Candidates[0].Cleared.Advice }, "(fingerprints)", "second line")
	verdict := object{
		"receipt": c.search(m).Receipt, "entry_id": m.entry, "verdict": "not_same_person", "grounds": []string{"face_compared"},
	}
	_, err := try[object](c.player, c.officer, "POST", "adjudications", verdict)
	awaitWords(func() any { return err }, "/verdict: not_allowed")
	verdict["verdict"] = "possible"
	record := send[client.VerdictTaken](c.player, c.officer, "POST", "adjudications", verdict).Id
	awaitWords(func() any { return c.readRecordAs(c.supervisor, record).View.Warnings }, "cleared_document", "(fingerprints)")
}

func (c *caseCheck) missPassenger() {
	m := c.listMan()
	record := c.refer(m, m.name).Id
	awaitWords(func() any { return c.supervisor.OK("hit", "decide", record, "--did-not-come") }, "ne s'est pas présenté")
	awaitWords(func() any { return c.clerk.OK("entry", "case", m.entry) }, "A passenger did not come")

	// Reports travel in order, so the owner has heard all once he knows of a later hit.
	seen := c.refer(m, m.name).Id
	c.confirmByTwo(seen)
	_, err := try[object](c.player, c.supervisor, "POST", "adjudications/"+seen+"/verdicts",
		object{"verdict": "inconclusive", "did_not_come": true})
	awaitWords(func() any { return err }, "/did_not_come: not_allowed")
	c.awaitCase(m.entry, seen, "!waits for a decision", "!not identified")
	awaitWords(func() any { return c.keeper.OK("hit", "reports") }, "!"+record)
}

func (c *caseCheck) showStolenPassport() {
	report := c.drawReport()
	id := (*send[object](c.player, c.keeper, "POST", "documents", report))["id"].(string)
	c.confirmByTwo(c.referBearer(report))
	c.awaitCase(id, report["number"].(string), "The document was shown")
	awaitWords(func() any { return c.listKeeper.OK("today") }, "Seen on", id)
}

func (c *caseCheck) liftRefusal() {
	m := c.listMan()
	record := c.refer(m, m.name).Id
	c.arrest(record)
	c.clerk.OK("partner", "decide", "refuse", m.entry, "--reference", "14/2027", "--yes")
	c.awaitOrder(record, "release")
	c.supervisor.OK("hit", "follow-up", record, "--measure", "released")
	awaitWords(func() any { return c.printFirstPage(c.clerk, record) }, "est sans effet dans ce pays")
	c.clerk.OK("partner", "decide", "accept", m.entry, "--reference", "15/2027", "--yes")
	c.awaitPapers(record, "était sans effet", "a été levée le", "!est sans effet")
	awaitWords(func() any { return c.clerk.OK("hit", "show", record) }, "was lifted on", "!Tell its owner nothing")
}

func (c *caseCheck) eraseAfterHit() {
	m := c.listMan()
	record := c.refer(m, m.name).Id
	c.arrest(record)
	c.awaitCase(m.entry, "Held")
	c.takeOffList(firstWarrant, "POST", "/withdraw", object{"kind": "mistaken", "reason": "by order of the court"})
	c.eraseWarrant(firstWarrant)
	awaitWords(func() any { return c.keeper.OK("audit", "erasures") }, "partners keep its extract", record, "posts are not covered")
}
