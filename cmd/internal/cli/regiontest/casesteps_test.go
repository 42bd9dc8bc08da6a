package regiontest

import (
	"fmt"
	"slices"

	"vigie/api/client"
)

// This file plays the steps of casemodel_test.go.

// caseDesks is where the travellers of a case are stopped. Both desks have the warrant's keeper.
type caseDesks struct {
	near, elsewhere *desk
	// bureau is the home of the desk's country if that is not the owner's, and else nil.
	bureau *Site
	// owner and partner are the codes of the two countries.
	owner, partner string
}

// openCaseDesks adds a second post to the desk of a route. On the route with photos, which these stories do not use, Mali is the owner.
// That makes Senegal's edge post the post of a partner.
func (d *desk) openCaseDesks(route string) *caseDesks {
	r, own := d.region, *d
	staffAt := func(site *Site) *desk {
		other := own
		other.officer = r.AddAccount(site, "other.lane", "officer")
		other.supervisor = r.AddAccount(site, "other.office", "supervisor")
		other.colleague = r.AddAccount(site, "other.shift", "supervisor")
		return &other
	}
	switch route {
	case "voter":
		return &caseDesks{near: &own, elsewhere: staffAt(r.Post), owner: "SEN", partner: "MLI"}
	case "post":
		return &caseDesks{near: &own, elsewhere: staffAt(r.Home), owner: "SEN", partner: "MLI"}
	case "partner":
		return &caseDesks{near: &own, elsewhere: staffAt(r.Home), bureau: r.Partner, owner: "SEN", partner: "MLI"}
	}
	own.keeper, own.link = r.AddAccount(r.Partner, "list.keeper", "administrator"), &r.PostLink
	return &caseDesks{near: staffAt(r.Post), elsewhere: &own, bureau: r.Home, owner: "MLI", partner: "SEN"}
}

// casePlayer is what a player needs for the stories about one case.
type casePlayer struct {
	desks *caseDesks
	// searches holds the records of each person, and cursor is where the owner's changes stood before the story.
	searches [3][]string
	cursor   string
}

// playCaseStory plays a story, and counts the steps that have passed.
func (p *player) playCaseStory(story []step, passed *int) {
	p.desks = p.cases
	p.desk = p.desks.near
	defer p.endCaseStory()
	_, p.cursor = p.readChanges("start")
	p.listOnCase(firstWarrant)
	for _, next := range story {
		p.before = p.truth
		p.truth.takeStep(next)
		next.kind.play(p, next.subject)
		p.awaitBureau()
		await(p.listCaseFaults)
		*passed++
	}
}

// endCaseStory mends the link, closes the bureau, sends everybody away and lifts the warrant. It also runs after a fault, when some
// of that may be refused.
func (p *player) endCaseStory() {
	if p.truth.isCut {
		p.truth.isCut = false
		p.desks.near.link.Mend()
	}
	for _, person := range travellers {
		if p.before.stops[person].end != "" {
			continue
		}
		p.visit(person)
		for _, record := range p.searches[person] {
			_, _ = try[object](p, p.supervisor, "POST", "adjudications/"+record+"/follow-ups", object{"measure": "released"})
		}
	}
	if !p.truth.isExecuted {
		_, _ = try[object](p, p.keeper, "POST", "entries/"+p.entries[firstWarrant]+"/withdraw", object{"kind": "lifted", "reason": "over"})
	}
	if p.truth.hasBureau {
		p.setBureau("")
		for _, person := range travellers {
			p.decideOnReports(person, "send")
		}
	}
}

// awaitBureau waits until the home of the desk's country has its post's records. What the owner reads does not show that, since he
// may rightly hear nothing.
func (p *player) awaitBureau() {
	for _, person := range travellers {
		if !p.truth.isStopAbroad(person) || p.truth.isCut {
			continue
		}
		for _, id := range p.searches[person] {
			await(func() string {
				atDesk := send[client.Adjudication](p, p.desks.near.supervisor, "GET", "adjudications/"+id, nil)
				atBureau, err := try[client.Adjudication](p, p.desks.bureau.Operator, "GET", "adjudications/"+id, nil)
				if err != nil || atBureau.Status != atDesk.Status || atBureau.Stop.Measure != atDesk.Stop.Measure {
					return fmt.Sprintf("the post's home lacks a step of the %s: %v", personNames[person], err)
				}
				return ""
			})
		}
	}
}

// visit makes the staff of a traveller's post act.
func (p *player) visit(person int) {
	p.desk = p.desks.near
	if p.truth.stops[person].isElsewhere {
		p.desk = p.desks.elsewhere
	}
}

// awaitCaseList waits until both desks have the owner's list, unless the link is cut.
func (p *player) awaitCaseList() {
	for _, p.desk = range []*desk{p.desks.near, p.desks.elsewhere} {
		p.awaitList()
	}
}

func (p *player) listOnCase(warrant int) {
	entry := p.describeWarrant(warrant)
	entry["releasable_to"] = []string{p.desks.partner}
	p.noteEntry(warrant, send[client.EntryWritten](p, p.keeper, "POST", "entries", entry))
	p.awaitCaseList()
}

// switchCaseLink cuts or mends the link. Another man's warrant shows when the nodes have found each other.
func (p *player) switchCaseLink(int) {
	p.desk = p.desks.near
	p.switchLink(0)
	if !p.truth.isCut {
		p.identities[cousinsWarrant] = drawIdentity(p.random)
		p.listOnCase(cousinsWarrant)
		p.liftWarrant(cousinsWarrant)
	}
}

func (p *player) changeAction(int) {
	action := "arrest"
	if p.truth.isToLocate {
		action = "locate"
	}
	p.patchWarrant(firstWarrant, object{"action": action})
	p.awaitCaseList()
}

func (p *player) executeWarrant(int) {
	p.takeOffList(firstWarrant, "POST", "/withdraw", object{"kind": "executed", "reason": "he is arrested"})
	p.awaitCaseList()
}

// searchOnCase refers a traveller with the further fields of verdict. His first record stays the one that is read.
func (p *player) searchOnCase(person int, verdict object) {
	p.visit(person)
	first := p.referrals[person]
	p.referWith(person, verdict)
	p.searches[person] = append(p.searches[person], p.records[person])
	if first != nil {
		p.records[person], p.referrals[person] = p.searches[person][0], first
	}
}

func (p *player) referOnCase(person int) { p.searchOnCase(person, object{}) }

func (p *player) searchAndJoin(person int) {
	p.searchOnCase(person, object{"same_as": p.records[person]})
}

func (p *player) joinStrayTicket(person int) {
	p.visit(person)
	join := object{"verdict": "possible", "same_as": p.records[person]}
	send[object](p, p.supervisor, "POST", "adjudications/"+p.searches[person][1]+"/verdicts", join)
}

// confirmOnCase lets the officer confirm a sighting alone, and the supervisor give any second confirmation.
func (p *player) confirmOnCase(person int) {
	p.visit(person)
	if p.truth.stops[person].confirmations == 1 {
		p.answerLead(person, "confirmed")
		return
	}
	record := p.readRecord(person).Stop.RecordId
	if p.before.stops[person].confirmations == 0 {
		p.giveVerdict(p.colleague, record, "confirmed")
	}
	p.giveVerdict(p.supervisor, record, "confirmed")
}

// recordCaseMeasure records the measure that the truth has by now.
func (p *player) recordCaseMeasure(person int) {
	p.visit(person)
	s := p.truth.stops[person]
	measure := object{"measure": s.measure, "escaped": s.end == outcomeEscaped}
	send[object](p, p.supervisor, "POST", "adjudications/"+p.readRecord(person).Stop.RecordId+"/follow-ups", measure)
}

// ruleOutOnCase rules out each record of a traveller. A hit is first opened again, unless its warrant has ended.
func (p *player) ruleOutOnCase(person int) {
	p.visit(person)
	for _, id := range p.searches[person] {
		status := send[client.Adjudication](p, p.supervisor, "GET", "adjudications/"+id, nil).Status
		if status == "confirmed" && !p.truth.isExecuted {
			p.giveVerdict(p.supervisor, id, "possible")
		}
		if status != "not_same_person" {
			p.giveVerdict(p.supervisor, id, "not_same_person")
		}
	}
	if p.truth.stops[person].measure != "" {
		p.recordCaseMeasure(person)
	}
}

func (p *player) setBureau(phone string) {
	p.desks.bureau.Operator.OK("partner", "terms", p.desks.owner, "--bureau", phone)
}

func (p *player) openBureau(int) { p.setBureau("+223 20 00 00 00") }

// decideOnReports sends or withholds the reports on a traveller that are at the bureau, and returns how many there were.
func (p *player) decideOnReports(person int, decision string) (count int) {
	bureau := p.desks.bureau.Operator
	for _, item := range send[client.PartnerItemList](p, bureau, "GET", "partner-decisions", nil).Items {
		if slices.Contains(p.searches[person], item.Id) {
			send[object](p, bureau, "POST", "partner-decisions", object{"id": item.Id, "decision": decision, "reference": "14/2027"})
			count++
		}
	}
	return count
}

// sendReport approves until the owner has the news, because the last of it may still be on its way from the post to the bureau.
func (p *player) sendReport(person int) {
	await(func() string {
		p.decideOnReports(person, "send")
		return p.listCaseFaults()
	})
}

func (p *player) withholdReport(person int) {
	await(func() string {
		if p.decideOnReports(person, "withhold") == 0 {
			return fmt.Sprintf("the bureau has no report on the %s", personNames[person])
		}
		return ""
	})
}
