package regiontest

import (
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cmd/internal/cli/clitest"
	"vigie/internal/testkit"
)

// listStates returns the states of the items on which Mali has decided or has to, by their ids.
func (p *player) listStates() map[string]string {
	states := map[string]string{}
	for _, item := range send[client.PartnerItemList](p, p.region.Partner.Operator, "GET", "partner-decisions", nil).Items {
		states[item.Id] = string(item.State)
	}
	return states
}

func (p *player) awaitState(id, want string) {
	p.t.Helper()
	clitest.Await(p.t, "the item is "+want, func() bool { return p.listStates()[id] == want })
}

// readReportsAtOwner mends the link, and returns the hit reports that Senegal has once it has Mali's whole feed.
func (p *player) readReportsAtOwner() []client.HitReport {
	p.link.Mend()
	(&previewTester{player: p}).awaitFeeds()
	return send[client.HitReportList](p, p.keeper, "GET", "hit-reports", nil).Items
}

// arrestUnheard arrests a man with two warrants in Mali, while no report can reach Senegal.
func (p *player) arrestUnheard() (record string) {
	entry, probe := p.listLookalike("")
	p.awaitCopies(2)
	p.link.Cut()
	record, _ = p.confirmLookalike(entry, probe)
	send[object](p, p.supervisor, "POST", "adjudications/"+record+"/follow-ups", object{"measure": "arrested"})
	p.awaitWatcher()
	return record
}

func TestARefusalCoversEveryWarrantOfItsPerson(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for name, refused := range map[string]int{"the warrant of the arrest": firstWarrant, "the other warrant": aliasWarrant} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newPlayer(t, "partner")
			record, id := p.arrestUnheard(), p.entries[refused]
			bureau := p.region.Partner.Operator
			cost := bureau.OK("partner", "decide", "refuse", id, "--reference", "14/2027", "--dry-run")
			bureau.Has(cost, "no longer be found: 2.", "HELD")
			p.decideAbroad("refuse", id)
			p.awaitOrder(record, "release")
			if told := p.readReportsAtOwner(); len(told) > 0 {
				t.Errorf("the owner is told: %+v", told)
			}

			reviewer := p.region.AddAccount(p.region.Partner, "second.judge", "administrator")
			reviewer.OK("partner", "decide", "review", id)
			p.awaitState(p.entries[firstWarrant], "refused")
			p.awaitState(p.entries[aliasWarrant], "refused")

			// Nobody has decided on a warrant that comes later.
			later := p.describeWarrant(firstWarrant)
			later["case_reference"], later["same_person_as"] = "case 9", p.entries[firstWarrant]
			laterID := send[client.EntryWritten](p, p.keeper, "POST", "entries", later).Id
			p.awaitState(laterID, "same_person")
			bureau.OK("partner", "terms", "SEN", "--ask-first", "refuse")
			p.awaitState(laterID, "same_person")

			p.decideAbroad("accept", id)
			if _, inForce, _ := p.readItems(bureau); len(inForce) != 3 {
				t.Errorf("after the refusal is lifted, %d warrants are in force", len(inForce))
			}
			clitest.Await(t, "the owner is told", func() bool { return len(p.readReportsAtOwner()) > 0 })
		})
	}
}

func TestNoReportLeavesOnAnEndedWarrantOfARefusedPerson(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "partner")
	entry, probe := p.listLookalike("")
	p.awaitCopies(2)
	record, _ := p.confirmLookalike(entry, probe)
	send[object](p, p.supervisor, "POST", "adjudications/"+record+"/follow-ups", object{"measure": "arrested"})
	p.liftWarrant(firstWarrant)
	p.awaitWatcher()
	p.decideAbroad("refuse", p.entries[aliasWarrant])
	p.awaitOrder(record, "release")
	send[object](p, p.supervisor, "POST", "adjudications/"+record+"/follow-ups", object{"measure": "released"})
	p.awaitWatcher()
	if told := p.readReportsAtOwner(); slices.ContainsFunc(told, func(r client.HitReport) bool { return r.Measure == "released" }) {
		t.Errorf("the owner is told of the release: %+v", told)
	}
}

func TestAnAcceptanceHoldsForTheIdentityThatWasAccepted(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "partner")
	bureau := p.region.Partner.Operator
	bureau.OK("partner", "terms", "SEN", "--ask-first", "arrest")
	p.identities[firstWarrant] = drawIdentity(p.random)
	p.listWarrant(firstWarrant)
	id := p.entries[firstWarrant]
	change := func(patch object, want string) {
		t.Helper()
		send[object](p, p.keeper, "PATCH", "entries/"+id, patch)
		(&previewTester{player: p}).awaitFeeds()
		_, inForce, _ := p.readItems(bureau)
		listed := bureau.OK("partner", "decisions")
		if got := p.listStates()[id]; got != want || inForce[id] != (want == "accepted") || strings.Count(listed, id) != 1 {
			t.Fatalf("after %v, the entry is %q, and in force: %t\n%s", patch, got, inForce[id], listed)
		}
	}
	rename := func() object {
		return object{"names": []object{{"kind": "primary", "full": drawIdentity(p.random).name}}}
	}
	p.awaitState(id, "action")
	p.decideAbroad("accept", id)
	change(object{"nationalities": []string{"SEN"}, "contact": "+221 33 800 00 01"}, "accepted")
	change(rename(), "action")
	p.decideAbroad("accept", id)
	change(object{"births": []object{{"date": "1931-02-17"}}}, "action")
	p.decideAbroad("accept", id)

	// While an entry is away, Mali keeps nothing of it to compare with.
	takeAway := func() {
		send[object](p, p.keeper, "PATCH", "entries/"+id, object{"releasable_to": []string{}})
		p.awaitCopies(0)
	}
	takeAway()
	change(object{"releasable_to": []string{"MLI"}}, "accepted")
	takeAway()
	back := rename()
	back["releasable_to"] = []string{"MLI"}
	change(back, "action")
}

func TestTheStatusShowsTheTermsAndACountryThatIsNoPartner(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "voter")
	policy := send[client.SharingPolicy](p, p.keeper, "GET", "sharing-policy", nil)
	policy.Terms = &[]client.PartnerTerms{
		{Partner: "MLI", AskFirst: []client.Action{"arrest"}}, {Partner: "MWI", Bureau: "+221 33 800 00 00"},
	}
	send[object](p, p.keeper, "PUT", "sharing-policy", policy)
	p.keeper.Has(p.keeper.OK("partner", "status"), "Terms for MLI: arrest waits for your decision.", "Terms for MWI", "NO PARTNER")
	const unknown = "MLI-0192f0c1-1111-7abc-8def-0123456789ab"
	p.keeper.Fails(1, "Not found", "partner", "decide", "refuse", unknown, "--reference", "1", "--dry-run")
}
