package regiontest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
)

// desk is where the travellers of a story stand. link leads to the owner of the warrants, and is nil at the home.
type desk struct {
	link                                   *Link
	keeper, officer, supervisor, colleague *Account
	region                                 *Region
	isAbroad                               bool
	operations                             *operationCounter
	cases                                  *caseDesks
	lossDesk
}

// player takes the steps of one story through the API. It panics with a fault when Vigie breaks a rule.
type player struct {
	*desk
	t      *testing.T
	truth  truth
	random *rand.Rand
	began  time.Time
	// isSkipping makes the officer skip a lead before he refers it.
	isSkipping bool
	// identities and entries are by warrant, and records by person.
	identities       [3]identity
	entries, records [3]string
	// referrals holds the request by which each person was referred.
	referrals [3]object
	// isListed tells of every entry of the story whether it is active at its owner's.
	isListed map[string]bool
	// mislinked holds the warrant of each entry that was linked with another man's for a while.
	mislinked map[string]int
	// copies holds the saved states that the story goes back to, and leaver is the login of the account that it disables.
	copies [2]savedCopy
	leaver string
	// before is the truth before the present step, and ahead holds the steps that are still to come.
	before truth
	ahead  []step
	casePlayer
}

type fault string

type identity struct{ name, birth, caseNumber string }

// drawIdentity makes up somebody who resembles nobody of another story.
func drawIdentity(random *rand.Rand) identity {
	drawWord := func() (word string) {
		for range 5 {
			word += string([]byte{"bdfgklmnprstvz"[random.IntN(14)], "aeiou"[random.IntN(5)]})
		}
		return word
	}
	born := time.Date(1950, 1, 1+random.IntN(18_000), 0, 0, 0, 0, time.UTC)
	return identity{drawWord() + " " + strings.ToUpper(drawWord()), born.Format(time.DateOnly), fmt.Sprintf("case %d", random.IntN(1e8))}
}

type object = map[string]any

// send makes a request that must succeed.
func send[T any](p *player, who *Account, method, path string, body any) *T {
	answer, err := try[T](p, who, method, path, body)
	if err != nil {
		panic(fault(fmt.Sprintf("%s %s: %v", method, path, err)))
	}
	return answer
}

// sendOnceReady posts a request until it succeeds, because a node has first to notice the state of a link or to walk its list.
func sendOnceReady[T any](p *player, who *Account, path string, body any) (answer *T) {
	await(func() string {
		var err error
		if answer, err = try[T](p, who, "POST", path, body); err != nil {
			return err.Error()
		}
		return ""
	})
	return answer
}

func try[T any](p *player, who *Account, method, path string, body any) (*T, error) {
	var encoded bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&encoded).Encode(body); err != nil {
			return nil, err
		}
	}
	req, err := http.NewRequestWithContext(p.t.Context(), method, who.API.Server+"v1/"+path, &encoded)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch && path != "settings" {
		req.Header.Set("Content-Type", "application/merge-patch+json")
	}
	if parts := strings.Split(path, "/"); method != "GET" && len(parts) > 1 && isRecordID(parts[1]) {
		if parts[0] == "entries" || parts[0] == "documents" {
			req.Header.Set("If-Match", fmt.Sprintf(`"%v"`, (*send[object](p, who, "GET", parts[0]+"/"+parts[1], nil))["revision"]))
		}
	}
	p.operations.note(req)
	for _, edit := range who.API.RequestEditors {
		if err := edit(req.Context(), req); err != nil {
			return nil, err
		}
	}
	return client.Answer[T](who.API.Client.Do(req))
}

func isRecordID(id string) bool {
	return strings.HasPrefix(id, "SEN-") || strings.HasPrefix(id, "MLI-")
}

// await waits until findFault finds none.
func await(findFault func() string) {
	for begin := time.Now(); ; time.Sleep(10*time.Millisecond + time.Since(begin)/4) {
		found := findFault()
		if found == "" {
			return
		}
		if time.Since(begin) > *settleTimeout {
			panic(fault(found))
		}
	}
}

// awaitList waits until the desk has the owner's list, unless the link is cut.
func (p *player) awaitList() {
	if p.truth.isCut {
		return
	}
	for id, isListed := range p.isListed {
		await(func() string {
			entry, err := try[client.Entry](p, p.supervisor, "GET", "entries/"+id, nil)
			if isActive := err == nil && entry.Status == "active"; isActive != isListed {
				return fmt.Sprintf("the desk lacks a change of the list: %v", err)
			}
			if isListed && entry.Revision != p.readEntry(id).Revision {
				return "the desk lacks a revision"
			}
			return ""
		})
	}
}

func (p *player) readEntry(id string) *client.Entry {
	return send[client.Entry](p, p.keeper, "GET", "entries/"+id, nil)
}

func (p *player) readPapers(record string) *client.Attachment {
	return send[client.Attachment](p, p.supervisor, "GET", "adjudications/"+record+"/attachment", nil)
}

// readLeading returns the record that gives a person's order.
func (p *player) readLeading(person int) *client.Adjudication {
	return send[client.Adjudication](p, p.supervisor, "GET", "adjudications/"+p.readRecord(person).Stop.RecordId, nil)
}

// awaitOrder waits until the stop of a record has an order.
func (p *player) awaitOrder(record string, want ...client.Order) {
	await(func() string {
		got := send[client.Adjudication](p, p.supervisor, "GET", "adjudications/"+record, nil).Stop.Instruction.Order
		if !slices.Contains(want, got) {
			return fmt.Sprintf("the order is %s, not %s", got, want)
		}
		return ""
	})
}

// findTaskFault checks that the keeper has a task for an arrest exactly if the man whom a warrant in force means is a prisoner.
func (p *player) findTaskFault(person int) string {
	hasTask, isWanted := false, false
	for warrant, meant := range meantBy {
		if meant == person && p.truth.inForce[warrant] {
			stops := send[client.StopList](p, p.keeper, "GET", "stops?entry_id="+p.entries[warrant], nil)
			hasTask = hasTask || slices.ContainsFunc(stops.Items, func(s client.Stop) bool { return s.Task })
			isWanted = true
		}
	}
	if isWanted && !p.truth.isCut && hasTask != (p.truth.stages[person] == arrested) {
		return fmt.Sprintf("that the keeper has a task for the arrest of the %s is %t", personNames[person], hasTask)
	}
	return ""
}

func (p *player) readRecord(person int) *client.Adjudication {
	return send[client.Adjudication](p, p.supervisor, "GET", "adjudications/"+p.records[person], nil)
}

// findFault compares what the desk says of a person with the truth.
func (p *player) findFault(person int) string {
	at, name := p.truth.stages[person], personNames[person]
	if at == absent {
		return ""
	}
	record := p.readRecord(person)
	if p.ruleOutMislinked(person, record) {
		return "the " + name + " has a lead on another man's warrant"
	}
	stop, want := record.Stop, p.truth.findRightOrder(person)
	papers := p.readPapers(record.Id)
	// Somebody who is ruled out may also have a lead on a lifted warrant. Its order lets him go as well.
	isLetGo := at == ruledOut && stop.Instruction.Order == "release"
	switch {
	case string(stop.Instruction.Order) != want && !isLetGo:
		return fmt.Sprintf("the order for the %s is %s, not %s%s", name, stop.Instruction.Order, want, p.describeLeads(record))
	case at == arrested && stop.Measure != "arrested":
		return "the arrest of the " + name + " is gone"
	case at.isAtPost() && papers.State != "present":
		return fmt.Sprintf("the %s is at the post, and his papers are %s", name, papers.State)
	case at != arrested && stop.Measure == "arrested":
		return "the " + name + " has another man's arrest"
	case at.isAtPost() && (papers.Traveller.BirthPlace != name || len(papers.Traveller.Photos) > 0):
		return "the " + name + " has another man's papers"
	case at == ruledOut && papers.State == "present":
		return "the " + name + " was ruled out, and his papers are kept"
	case record.EntryName != "" && record.EntryName != p.identities[foundBy[person]].name:
		return "the record of the " + name + " bears another man's name"
	}
	return ""
}

// ruleOutMislinked compares a prisoner again with another man's warrant, which joined his stop while it was linked with his by mistake.
// It reports whether there was one.
func (p *player) ruleOutMislinked(person int, record *client.Adjudication) bool {
	i := slices.IndexFunc(record.Stop.Leads, func(l client.StopLead) bool {
		warrant, wasLinked := p.mislinked[l.EntryId]
		return wasLinked && meantBy[warrant] != meantBy[foundBy[person]] && l.Status == client.VerdictPossible
	})
	if i >= 0 {
		// The verdict is refused until the cluster has stored that the link is gone. The caller asks again.
		verdict := object{"verdict": "not_same_person", "grounds": []string{"fingerprints"}}
		_, _ = try[object](p, p.supervisor, "POST", "adjudications/"+record.Stop.Leads[i].Id+"/verdicts", verdict)
	}
	return i >= 0
}

// describeLeads tells how each lead of a stop came to stand as it does, since a race may not come again.
func (p *player) describeLeads(record *client.Adjudication) (text string) {
	for _, l := range record.Stop.Leads {
		a := *send[object](p, p.supervisor, "GET", "adjudications/"+l.Id, nil)
		text += fmt.Sprintf("\n%s on warrant %d, revision %v, is %v:", l.Id, slices.Index(p.entries[:], l.EntryId), a["revision"], a["status"])
		text += fmt.Sprint(a["steps"])
	}
	return text
}

func (p *player) switchLink(int) {
	if p.truth.isCut {
		p.link.Cut()
	} else {
		p.link.Mend()
	}
}

func (p *player) listWarrant(warrant int) {
	entry := p.describeWarrant(warrant)
	if warrant == aliasWarrant {
		entry["same_person_as"] = p.entries[firstWarrant]
	}
	p.noteEntry(warrant, send[client.EntryWritten](p, p.keeper, "POST", "entries", entry))
}

func (p *player) describeWarrant(warrant int) object {
	who, now := p.identities[warrant], p.began
	entry := object{
		"category": "smuggler", "action": "arrest", "legal_basis": "warrant", "offence": "smuggling", "releasable_to": []string{"MLI"},
		"case_reference": p.identities[firstWarrant].caseNumber,
		"names":          []object{{"kind": "primary", "full": who.name}},
		"births":         []object{{"date": who.birth}},
		"issued":         now.AddDate(0, 0, -1), "review_by": now.AddDate(0, 6, 0), "expires_at": now.AddDate(1, 0, 0),
	}
	if warrant == aliasWarrant {
		entry["case_reference"] = who.caseNumber
	}
	return entry
}

func (p *player) changeContact(warrant int) {
	entry := p.describeWarrant(warrant)
	entry["contact"] = fmt.Sprint("+221 33 ", p.random.IntN(1e7))
	send[object](p, p.keeper, "PUT", "entries/"+p.entries[warrant], entry)
}

func (p *player) discloseCase(warrant int) {
	disclosure := object{"groups": []string{"case"}, "reason": "asked for by the prosecutor"}
	sendOnceReady[object](p, p.keeper, "partners/MLI/entries/"+p.entries[warrant]+"/disclosure", disclosure)
}

func (p *player) noteEntry(warrant int, written *client.EntryWritten) {
	p.entries[warrant] = written.Id
	p.isListed[written.Id] = true
}

// takeOffList ends or suspends a warrant, and lets the desk see that.
func (p *player) takeOffList(warrant int, method, operation string, body object) {
	send[object](p, p.keeper, method, "entries/"+p.entries[warrant]+operation, body)
	p.isListed[p.entries[warrant]] = false
	p.awaitList()
}

func (p *player) liftWarrant(warrant int) {
	p.takeOffList(warrant, "POST", "/withdraw", object{"kind": "lifted", "reason": "by order of the court"})
}

func (p *player) relistWarrant(warrant int) {
	path := "entries/" + p.entries[warrant] + "/relist"
	p.noteEntry(warrant, send[client.EntryWritten](p, p.keeper, "POST", path, object{"reason": "it was the wrong row"}))
}

func (p *player) referTraveller(person int) { p.referWith(person, object{}) }

// referWith searches a person's papers and refers him, with the further fields of verdict.
func (p *player) referWith(person int, verdict object) {
	papers := p.identities[foundBy[person]]
	probe := object{
		"names": []object{{"full": papers.name}}, "birth": object{"date": papers.birth}, "purpose": "border_check", "reason": "crossing",
	}
	await(func() string {
		lead := send[client.Lead](p, p.officer, "POST", "match", probe)
		if len(lead.Candidates) == 0 {
			return "the " + personNames[person] + " raises no lead"
		}
		verdict["receipt"], verdict["entry_id"] = lead.Receipt, lead.Candidates[0].EntryId
		return ""
	})
	if p.isSkipping {
		send[struct{}](p, p.officer, "POST", "skipped-leads", object{"receipt": verdict["receipt"], "entry_ids": []any{verdict["entry_id"]}})
	}
	verdict["verdict"] = "possible"
	taken := send[client.VerdictTaken](p, p.officer, "POST", "adjudications", verdict)
	p.records[person], p.referrals[person] = taken.Id, verdict
	if taken.AttachToken != "" {
		attachment := object{"token": taken.AttachToken, "traveller": p.describePapers(person)}
		send[struct{}](p, p.officer, "PUT", "adjudications/"+taken.Id+"/attachment", attachment)
	}
}

// describePapers returns a person's papers. The place of birth tells the namesakes apart.
func (p *player) describePapers(person int) object {
	papers := p.identities[foundBy[person]]
	return object{"names": []string{papers.name}, "birth": papers.birth, "birth_place": personNames[person]}
}

// answerLead gives the officer's verdict on the revision that his search showed. It reports false if another lead counts by now.
func (p *player) answerLead(person int, verdict string) bool {
	referral := p.referrals[person]
	if p.readLeading(person).EntryId != referral["entry_id"] {
		return false
	}
	answer := object{"receipt": referral["receipt"], "entry_id": referral["entry_id"], "verdict": verdict, "grounds": []string{"interview"}}
	send[object](p, p.officer, "POST", "adjudications", answer)
	return true
}

func (p *player) giveVerdict(who *Account, record, verdict string) {
	send[object](p, who, "POST", "adjudications/"+record+"/verdicts", object{"verdict": verdict, "grounds": []string{"fingerprints"}})
}

func (p *player) confirmTraveller(person int) {
	record := p.readRecord(person).Stop.RecordId
	if !p.answerLead(person, "confirmed") {
		p.giveVerdict(p.colleague, record, "confirmed")
	}
	p.giveVerdict(p.supervisor, record, "confirmed")
}

func (p *player) ruleOutTraveller(person int) {
	p.giveVerdict(p.supervisor, p.readRecord(person).Stop.RecordId, "not_same_person")
}

func (p *player) recordMeasure(person int, measure string) {
	send[object](p, p.supervisor, "POST", "adjudications/"+p.readRecord(person).Stop.RecordId+"/follow-ups", object{"measure": measure})
}

func (p *player) arrestTraveller(person int) { p.recordMeasure(person, "arrested") }

func (p *player) releaseTraveller(person int) { p.recordMeasure(person, "released") }

// awaitWatcher gives a mistake the time to be stored in the records. No check depends on whether it was.
func (p *player) awaitWatcher() { time.Sleep(600 * time.Millisecond) }

// clearUp sends everybody away and lifts the warrants, so that a long run does not fill the post.
func (p *player) clearUp() {
	for person, at := range p.truth.stages {
		if at.isAtPost() {
			p.releaseTraveller(person)
		}
	}
	for warrant, id := range p.entries {
		if p.truth.inForce[warrant] {
			send[object](p, p.keeper, "POST", "entries/"+id+"/withdraw", object{"kind": "lifted", "reason": "the story is over"})
		}
	}
}
