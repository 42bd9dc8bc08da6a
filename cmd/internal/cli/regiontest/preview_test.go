package regiontest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/clitest"
	"vigie/internal/testkit"
)

// checkCost previews a change and makes it. Both must give the same cost, which reads as want.
func (p *player) checkCost(planned object, method, path string, body any, want string) {
	p.t.Helper()
	preview := send[client.Cost](p, p.keeper, "POST", "previews", planned)
	made := send[struct{ Cost client.Cost }](p, p.keeper, method, path, body).Cost
	if got := summariseCost(preview); got != want || summariseCost(&made) != want {
		p.t.Fatalf("%s: previewed %q, answered %q, want %q", path, got, summariseCost(&made), want)
	}
}

func summariseCost(c *client.Cost) string {
	var words []string
	for _, e := range c.Effects {
		words = append(words, fmt.Sprint(e.Kind, e.Recipient, "=", e.Count))
	}
	for _, stop := range c.Stops {
		words = append(words, string(stop.Measure))
	}
	if c.Irreversible {
		words = append(words, "irreversible")
	}
	if c.Incomplete {
		words = append(words, "incomplete")
	}
	return strings.Join(slices.Compact(words), " ")
}

// arrestListed lists a man on two warrants, and arrests him at the player's desk.
func (p *player) arrestListed() (entry, record string) {
	entry, probe := p.listLookalike("")
	record, _ = p.confirmLookalike(entry, probe)
	send[object](p, p.supervisor, "POST", "adjudications/"+record+"/follow-ups", object{"measure": "arrested"})
	clitest.Await(p.t, "the owner knows of the arrest", func() bool { return strings.Contains(p.keeper.OK("entry", "stops"), "arrested") })
	return entry, record
}

func (p *player) awaitCopies(want int64) {
	p.t.Helper()
	clitest.Await(p.t, fmt.Sprint("the partner has ", want), func() bool {
		return send[client.Partner](p, p.region.Partner.Operator, "GET", "partners/SEN", nil).Receiving.Entries == want
	})
}

func TestAPreviewSaysWhatThePartnerLoses(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "partner")
	p.listLookalike("")
	for _, step := range []struct {
		partner, cost string
		copies        int64
	}{{"MWI", "unsharedMLI=2", 0}, {"MLI", "", 2}} {
		policy := send[client.SharingPolicy](p, p.keeper, "GET", "sharing-policy", nil)
		policy.Grants[0].Partner = step.partner
		p.checkCost(object{"policy": policy}, "PUT", "sharing-policy", policy, step.cost)
		p.awaitCopies(step.copies)
	}
	reason := object{"reason": "it was the wrong file"}
	change := object{"filter": object{}, "clear_releasable_to": true, "reason": "the wrong row"}
	p.checkCost(object{"change_entries": change}, "POST", "imports/many/changes", change, "unsharedMLI=2")
	p.awaitCopies(0)
	p.checkCost(object{"undo_import": "many"}, "POST", "imports/many/undo", reason, "")
	p.awaitCopies(2)

	p.identities[firstWarrant] = drawIdentity(p.random)
	send[object](p, p.keeper, "POST", "imports/new/entries", object{"lines": []object{{"line": 2, "entry": p.describeWarrant(firstWarrant)}}})
	p.awaitCopies(3)
	p.checkCost(object{"undo_import": "new"}, "POST", "imports/new/undo", reason, "unlisted=1")
	p.awaitCopies(2)
	send[object](p, p.keeper, "POST", "documents/imports/new", object{"lines": []object{{"line": 2, "report": p.drawReport()}}})
	p.checkCost(object{"undo_reports": "new"}, "POST", "documents/imports/new/undo", reason, "unlisted=1")

	p.arrestListed()
	for _, args := range []string{"partner remove MLI --yes --dry-run", "partner remove MLI --dry-run"} {
		if out := p.keeper.OK(strings.Fields(args)...); !strings.Contains(out, "HELD") || !strings.Contains(out, "MLI will no longer find: 4") {
			t.Errorf("%s:\n%s", args, out)
		}
	}
	if cost := send[client.Cost](p, p.keeper, "POST", "previews", object{"change_entries": change}); len(cost.Stops) == 0 {
		t.Errorf("the partner's prisoner is not named: %+v", cost)
	}
	p.checkCost(object{"open_epoch": true}, "POST", "country/epoch", object{"epoch": 1, "reason": "after a fire"}, "haltedMLI=1 irreversible")
}

func TestEveryActOnManyEntriesNamesThePrisoner(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for _, route := range []string{"post", "partner"} {
		t.Run(route, func(t *testing.T) { newPlayer(t, route).checkPrisonerIsNamed() })
	}
}

func (p *player) checkPrisonerIsNamed() {
	entry, record := p.arrestListed()
	gone := object{"reason": "the case is closed", "entries": []object{{"entry_id": entry, "kind": "lifted"}}}
	if cost := send[client.ImportReport](p, p.keeper, "POST", "imports/gone/withdrawals", gone).Cost; cost == nil ||
		len(cost.Stops) != 1 || cost.Stops[0].EntryName == "" {
		p.t.Fatalf("the withdrawals name %+v", cost)
	}
	why := []string{"--reason", "by order"}
	p.keeper.Fails(cli.ExitUsage, "HELD", append(why, "entry", "relist", "--batch", "gone")...)
	p.keeper.Fails(cli.ExitUsage, "HELD", append(why, "import", "undo", "gone", "--entry", entry)...)
	p.keeper.OK(append(why, "entry", "relist", "--batch", "gone", "--yes")...)
	send[object](p, p.keeper, "PATCH", "entries/"+entry, object{"status": "suspended"})
	p.keeper.Fails(cli.ExitUsage, "HELD", append(why, "entry", "withdraw", "--status", "suspended", "--kind", "lifted")...)

	p.officer.Fails(cli.ExitFailure, "vigie hit answer", "hit", "decide", record, "--verdict", "confirmed", "--ground", "interview")
}

func TestAPreviewSaysWhatARemovalCosts(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "post")
	p.arrestListed()
	p.awaitCopies(2)
	p.checkCost(object{"remove_partner": "MLI"}, "DELETE", "partners/MLI", nil, "unsharedMLI=2 irreversible")
	p.awaitCopies(0)

	p.keeper.OK("cluster", "post", "add", "invited", "--address", p.region.Home.PartnerAddr)
	p.checkCost(object{"replace_keys": true}, "POST", "country/keys", object{"reason": "a disk is lost"}, "invitations=1 keys=1 irreversible")
	if cost := summariseCost(send[client.Cost](p, p.keeper, "POST", "previews", object{"replace_keys": true})); cost != "keys=1 irreversible" {
		t.Errorf("the invitation has not ended: %s", cost)
	}

	theft := object{"machine": PostName}
	p.checkCost(object{"stolen": PostName}, "POST", "cluster/thefts", theft, "machine=1 arrested irreversible")
	p.keeper.Fails(1, "Not found", "cluster", "post", "remove", PostName, "--dry-run")
}

func TestAPreviewCountsWhatStricterRulesSilence(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "voter")
	names := []string{"Lamine BADJI", "Ousmane SARR", "Moussa KANE", "Abdou FAYE"}
	for _, name := range names {
		p.identities[firstWarrant] = identity{name, "1984", drawIdentity(p.random).caseNumber}
		p.listWarrant(firstWarrant)
	}
	countMissed := func() (missed int) {
		for _, name := range names {
			probe := object{"names": []object{{"full": name}}, "birth": object{"date": "1984-05-17"}, "purpose": "test", "reason": "trial"}
			if send[client.Lead](p, p.officer, "POST", "match", probe).Outcome != "refer" {
				missed++
			}
		}
		return missed
	}
	before := countMissed()
	rules := object{"target_fpir": 0.000001, "minors_fpir": 0}
	preview := send[client.Cost](p, p.keeper, "POST", "previews", object{"search_rules": rules})
	rules["reason"] = "some zeros too many"
	send[object](p, p.keeper, "POST", "search-rules", rules)
	if want := fmt.Sprint("silenced=", countMissed()-before); summariseCost(preview) != want {
		t.Errorf("previewed %q, want %q", summariseCost(preview), want)
	}

	// Rules that also include minors need a second administrator, who is told the same.
	propose := func(target, minors float64) {
		send[object](p, p.keeper, "POST", "search-rules", object{"target_fpir": target, "minors_fpir": minors, "reason": "another try"})
	}
	propose(0.01, 0)
	values := object{"match.target_fpir": "0.000001"}
	ofSettings := send[client.Cost](p, p.keeper, "POST", "previews", object{"settings": values})
	send[object](p, p.keeper, "PATCH", "settings", object{"values": values})
	if want := fmt.Sprint("less_safematch.target_fpir=1 silenced=", countMissed()-before); summariseCost(ofSettings) != want {
		t.Errorf("previewed %q of the setting, want %q", summariseCost(ofSettings), want)
	}
	send[object](p, p.keeper, "PATCH", "settings", object{"values": object{"match.target_fpir": "0.01"}})
	propose(0.000001, 0.00000001)
	p.keeper = p.region.AddAccount(p.region.Home, "other.keeper", "administrator")
	review := object{"accept": true, "reason": "read and agreed"}
	p.checkCost(object{"accept_rules": 3}, "POST", "search-rules/3/review", review, summariseCost(preview))
	if got := fmt.Sprint("silenced=", countMissed()-before); got != summariseCost(preview) {
		t.Errorf("the review has %s", got)
	}
}

func TestAnAuditorLearnsWhatOutlivesAnErasure(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "post")
	entry, record := p.arrestListed()
	if out := p.keeper.OK("cluster", "stolen", PostName, "--dry-run"); !strings.Contains(out, "HELD") {
		t.Errorf("the post's prisoner is not named:\n%s", out)
	}
	auditor := p.region.AddAccount(p.region.Home, "the.auditor", "auditor")
	p.keeper.OK("export", "--format", "csv", "--to", t.TempDir()+"/list.csv", "--reason", "for the prosecutor")
	today := time.Now().UTC().AddDate(0, 0, -1).Format(time.DateOnly)
	if out := auditor.OK("audit", "search", "--entry", entry, "--since", today, "--json"); !strings.Contains(out, "exportList") {
		t.Errorf("who saw the entry omits the export:\n%s", out)
	}
	if ages := send[client.Inventory](p, auditor, "GET", "inventory", nil).ByAge; !slices.Equal(ages, []int{2}) {
		t.Errorf("entries by age: %v", ages)
	}
	p.region.PostLink.Cut()
	p.region.PartnerLink.Cut()
	p.keeper.OK("entry", "withdraw", entry, "--reason", "the warrant is lifted")
	erased := send[client.ErasureReport](p, p.keeper, "POST", "erasures", object{"records": []string{entry}, "reason": "court order"})
	if cost := summariseCost(erased.Cost); erased.Erased != 1 || cost != "erased=1 arrested irreversible" {
		t.Errorf("%d erased, at the cost of %q", erased.Erased, cost)
	}
	if out := auditor.OK("audit", "erasures"); !strings.Contains(out, PostName+", MLI") || !strings.Contains(out, record) {
		t.Errorf("the report omits a post, partner or hit:\n%s", out)
	}
}
