package regiontest

import (
	"fmt"
	"slices"

	"vigie/api/client"
)

// This file has the steps in which Mali decides on Senegal's list. They change nothing at Senegal's own desks.

func (p *player) decideAbroad(decision, id string) {
	sendOnceReady[object](p, p.region.Partner.Operator, "partner-decisions", object{"id": id, "decision": decision, "reference": "14/2027"})
}

// checkBlockedOrders checks everybody at the post while one warrant is refused, or the list is paused for -1.
func (p *player) checkBlockedOrders(refused int) {
	p.awaitWatcher()
	for person, at := range p.truth.stages {
		if !at.isAtPost() {
			continue
		}
		want := []string{p.truth.findRightOrder(person)}
		if p.isAbroad && (refused < 0 || meantBy[refused] == meantBy[foundBy[person]]) {
			want = p.truth.listBlockedOrders(person, refused)
		}
		await(func() string {
			if got := p.readRecord(person).Stop.Instruction.Order; !slices.Contains(want, string(got)) {
				return fmt.Sprintf("the order for the %s is %s, not %s", personNames[person], got, want)
			}
			return ""
		})
	}
}

func (p *player) refuseAndAccept(warrant int) {
	p.awaitWatcher()
	p.decideAbroad("refuse", p.entries[warrant])
	p.checkBlockedOrders(warrant)
	p.decideAbroad("accept", p.entries[warrant])
}

func (p *player) pauseAndResume(int) {
	p.region.Partner.Operator.OK("partner", "terms", "SEN", "--pause")
	defer p.region.Partner.Operator.OK("partner", "terms", "SEN", "--pause=false")
	p.checkBlockedOrders(-1)
}

func (p *player) arrestWithApproval(person int) {
	bureau := p.region.Partner.Operator
	bureau.OK("partner", "terms", "SEN", "--bureau", "+223 20 00 00 00")
	p.arrestTraveller(person)
	p.awaitWatcher()
	bureau.OK("partner", "terms", "SEN", "--bureau", "")
	stops := send[client.StopList](p, p.keeper, "GET", "stops?entry_id="+p.readLeading(person).EntryId, nil)
	if p.isAbroad && slices.ContainsFunc(stops.Items, func(s client.Stop) bool { return s.Measure == "arrested" }) {
		panic(fault("the owner knows of an arrest that nobody has approved"))
	}
	for _, item := range send[client.PartnerItemList](p, bureau, "GET", "partner-decisions", nil).Items {
		if item.State == "unsent" {
			p.decideAbroad("send", item.Id)
		}
	}
}
