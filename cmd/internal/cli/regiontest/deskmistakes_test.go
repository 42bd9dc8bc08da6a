package regiontest

import (
	"fmt"
	"slices"
	"strings"

	"vigie/api/client"
)

// This file has the mistakes of officers and supervisors, each with its correction.

func (p *player) skipAndRefer(person int) {
	p.isSkipping = true
	p.referTraveller(person)
	p.isSkipping = false
}

// joinAndSplit takes a person for somebody who is at the post already.
func (p *player) joinAndSplit(person int) {
	p.referWith(person, object{"same_as": p.records[p.truth.findNeighbour(person)]})
	send[object](p, p.supervisor, "POST", "adjudications/"+p.records[person]+"/verdicts", object{"verdict": "possible", "split": true})
}

func (p *player) joinAndRuleOut(person int) {
	p.joinAndSplit(person)
	p.giveVerdict(p.supervisor, p.records[person], "not_same_person")
}

// disputeAndConfirm lets the officer contradict the supervisor, whom a colleague then bears out.
func (p *player) disputeAndConfirm(person int) {
	record := p.readLeading(person).Id
	p.giveVerdict(p.supervisor, record, "confirmed")
	hasDissented := p.answerLead(person, "not_same_person")
	p.awaitOrder(record, "confirm")
	p.awaitDissentNotice(record, hasDissented)
	p.giveVerdict(p.colleague, record, "confirmed")
	p.awaitDissentNotice(record, false)
}

// awaitDissentNotice waits until the officer's own list tells him to keep the traveller because of a dissent, or no longer does.
func (p *player) awaitDissentNotice(record string, want bool) {
	await(func() string {
		var shown client.Instruction
		for _, referral := range send[client.ReferralList](p, p.officer, "GET", "me/referrals", nil).Items {
			if referral.Id == record {
				shown = *referral.Instruction
			}
		}
		saysKeep := strings.Contains(shown.Notice.En, "disputes the confirmation. Keep the traveller")
		if shown.HasDissent != want || saysKeep != want {
			return fmt.Sprintf("has_dissent is %t with the notice %q, want %t", shown.HasDissent, shown.Notice.En, want)
		}
		return ""
	})
}

func (p *player) confirmAndOverrule(person int) {
	record := p.readLeading(person).Id
	p.giveVerdict(p.colleague, record, "confirmed")
	p.giveVerdict(p.supervisor, record, "not_same_person")
	if p.readPapers(record).State != "present" {
		panic(fault("one person's word has erased the papers"))
	}
	p.reviewDismissal(record)
}

// reviewDismissal lets the colleague find the supervisor's decision among his tasks, and agree. The supervisor himself cannot.
func (p *player) reviewDismissal(record string) {
	await(func() string {
		ticket := send[client.Adjudication](p, p.colleague, "GET", "adjudications/"+record, nil).Stop.Ticket
		tasks := send[client.AdjudicationList](p, p.colleague, "GET", "adjudications?attention=true&ticket="+ticket, nil)
		if !slices.ContainsFunc(tasks.Items, func(a client.Adjudication) bool { return a.Id == record }) {
			return "nobody is asked to review the decision"
		}
		return ""
	})
	agreement := object{"verdict": "not_same_person", "grounds": []string{"interview"}}
	if _, err := try[object](p, p.supervisor, "POST", "adjudications/"+record+"/verdicts", agreement); err == nil {
		panic(fault("the supervisor has reviewed his own decision"))
	}
	p.giveVerdict(p.colleague, record, "not_same_person")
}

func (p *player) clearTwice(person int) {
	record := p.readLeading(person).Id
	p.giveVerdict(p.supervisor, record, "not_same_person")
	path := "adjudications/" + record + "/clearance"
	clearance := object{"documents": []string{"C40817263"}, "until": p.began.AddDate(0, 1, 0), "reason": "he crosses every week"}
	sendOnceReady[object](p, p.supervisor, path, clearance)
	send[object](p, p.colleague, "POST", path+"/withdraw", object{"reason": "it was given too soon"})
	send[object](p, p.supervisor, "POST", path, clearance)
	p.reviewDismissal(record)
}

func (p *player) correctPapers(record string, correction object) {
	send[struct{}](p, p.supervisor, "PUT", "adjudications/"+record+"/attachment/correction", correction)
}

// dismissAndReopen rules out the wrong traveller, whose papers must then be entered again.
func (p *player) dismissAndReopen(person int) {
	record := p.readLeading(person).Id
	p.giveVerdict(p.supervisor, record, "not_same_person")
	p.awaitWatcher()
	p.giveVerdict(p.supervisor, record, "possible")
	p.correctPapers(record, object{"traveller": p.describePapers(person)})
}

func (p *player) releaseInError(person int) {
	record := p.readLeading(person).Id
	p.releaseTraveller(person)
	p.awaitWatcher()
	send[object](p, p.supervisor, "POST", "adjudications/"+record+"/follow-ups", object{"measure": "released", "in_error": "the wrong row"})
	custody := p.readRecord(person).View.Custody
	if !slices.ContainsFunc(custody, func(s client.CustodyStep) bool { return s.FollowUp.Measure == "released" }) {
		panic(fault("the record no longer shows the mistake"))
	}
}

func (p *player) attachStranger(person int) {
	record := p.records[person]
	p.correctPapers(record, object{"traveller": object{"photos": []object{{"image": []byte("\xff\xd8\xff a stranger")}}}})
	undo := object{"traveller": object{}, "in_error": "correction", "corrected_at": p.readPapers(record).CorrectedAt}
	p.correctPapers(record, undo)
	_, err := try[struct{}](p, p.supervisor, "PUT", "adjudications/"+record+"/attachment/correction", undo)
	if err == nil || !strings.Contains(err.Error(), "revision_conflict") {
		panic(fault(fmt.Sprint("a repeated request is not refused as out of date: ", err)))
	}
}
