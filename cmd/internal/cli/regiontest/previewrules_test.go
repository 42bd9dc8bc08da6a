package regiontest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"vigie/api/client"
	"vigie/cmd/internal/cli/clitest"
	"vigie/internal/testkit"
)

// The three rules of a preview.
const (
	costsNothing = "a change of nothing costs nothing"
	countsRight  = "the counts are what then happens"
	isRefused    = "what would be refused is refused"
)

// trial is one request for an operation, and the preview of it.
type trial struct {
	rule    string
	planned object
	// request is the method and the path.
	request string
	body    any
	// want is the cost by summariseEffects, so that no trial passes because nothing happens.
	want string
	// isAbroad has Mali make the change, instead of Senegal.
	isAbroad bool
}

// untried gives the reason for each rule that an operation has no trial of.
var untried = map[string]string{
	"removePartner, " + costsNothing:      "It always removes one.",
	"removeEdgePost, " + costsNothing:     "It always removes one.",
	"removeMember, " + costsNothing:       "It always removes one.",
	"replaceCountryKeys, " + costsNothing: "It always replaces them.",
	"openEpoch, " + costsNothing:          "It always opens one.",
	"resumeFeed, " + costsNothing:         "It needs a restore, as in TestE2ELostPolicy.",
	"resumeFeed, " + countsRight:          "It needs a restore, as in TestE2ELostPolicy.",
	"removeMember, " + countsRight:        "It needs several voters, as in the end-to-end tests of removals.",
	"confirmClock, " + countsRight:        "It needs a clock in doubt, as in the end-to-end tests of the calendar.",
	"clearWebhook, " + countsRight:        "It needs a receiver that refuses messages, as in the end-to-end tests of webhooks.",
	"proposeSearchRules, " + countsRight:  "TestAPreviewCountsWhatStricterRulesSilence compares it with searches.",
	"reviewSearchRules, " + countsRight:   "TestAPreviewCountsWhatStricterRulesSilence compares it with searches.",
	"changeSettings, " + countsRight:      "TestAPreviewCountsWhatStricterRulesSilence and TestAShorterRetentionSaysWhatItErases do.",
	"updateUser, " + countsRight:          "TestE2EKeysAndTheirMakers compares it with the keys that then work.",
	"replaceCountryKeys, " + isRefused:    "Only a cluster without partners and posts refuses it.",
	"openEpoch, " + isRefused:             "A preview names no epoch, and only a wrong one is refused.",
}

// previewTester runs trials on one region, and notes which rules it has tried on which operation.
type previewTester struct {
	*player
	isTried map[string]bool
}

// TestEveryPreviewKeepsTheRules tries the three rules on each operation that the contract marks as previewed.
func TestEveryPreviewKeepsTheRules(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := &previewTester{player: newPlayer(t, "partner"), isTried: map[string]bool{}}
	p.tryPolicies()
	p.tryTermsAndDecisions()
	p.tryListChanges()
	p.tryRules()
	p.tryUpkeep()
	p.tryRemovals()

	contract, err := openapi3.NewLoader().LoadFromFile("../../../../api/openapi.yaml")
	must(t, err)
	for _, item := range contract.Paths.Map() {
		for _, operation := range item.Operations() {
			for _, rule := range []string{costsNothing, countsRight, isRefused} {
				name := operation.OperationID + ", " + rule
				if operation.Extensions["x-change"] == "previewed" && p.isTried[name] == (untried[name] != "") {
					t.Errorf("%s: give either a trial or a reason", name)
				}
			}
		}
	}
}

func (p *previewTester) findSides(isAbroad bool) sides {
	if isAbroad {
		return sides{"MLI", "SEN", p.region.Partner.Operator, p.keeper}
	}
	return sides{"SEN", "MLI", p.keeper, p.region.Partner.Operator}
}

// awaitFeeds waits until each country has all of the other's feed.
func (p *previewTester) awaitFeeds() {
	for _, s := range []sides{p.findSides(false), p.findSides(true)} {
		clitest.Await(p.t, s.other+" has the whole feed", func() bool {
			sent := send[client.Partner](p.player, s.ownAccount, "GET", "partners/"+s.other, nil)
			got := send[client.Partner](p.player, s.otherAccount, "GET", "partners/"+s.own, nil)
			return !sent.Sending.Unfinished && got.Receiving.Size == sent.Sending.Size && got.Receiving.Behind == 0
		})
	}
}

// run previews a change, checks that nothing has happened, makes the change, and compares.
func (p *previewTester) run(operation string, x trial) {
	p.t.Helper()
	name, s := operation+", "+x.rule, p.findSides(x.isAbroad)
	p.isTried[name] = true
	before := p.readWorld(s)
	preview, errPreview := try[client.Cost](p.player, s.ownAccount, "POST", "previews", x.planned)
	if happened := describeChange(s, before, p.readWorld(s)); happened != "" {
		p.t.Fatalf("%s: the preview itself has done this: %s", name, happened)
	}
	method, path, _ := strings.Cut(x.request, " ")
	made, errMade := try[struct{ Cost client.Cost }](p.player, s.ownAccount, method, path, x.body)
	if describeRefusal(errPreview) != describeRefusal(errMade) || (errMade != nil) != (x.rule == isRefused) {
		p.t.Fatalf("%s: the preview says %v, and the operation %v", name, errPreview, errMade)
	}
	if x.rule == isRefused {
		return
	}
	if got := summariseEffects(preview.Effects); got != x.want || preview.Incomplete || (x.want == "" && summariseCost(preview) != "") {
		p.t.Fatalf("%s: previewed %q, want %q", name, summariseCost(preview), x.want)
	}
	if hasBody := !strings.HasPrefix(path, "edge-posts/"); hasBody && summariseCost(&made.Cost) != summariseCost(preview) {
		p.t.Fatalf("%s: previewed %q, answered %q", name, summariseCost(preview), summariseCost(&made.Cost))
	}
	// These operations halt or end a feed.
	if !slices.Contains([]string{"openEpoch", "replaceCountryKeys", "removePartner"}, operation) {
		p.awaitFeeds()
	}
	await(func() string {
		if happened := describeChange(s, before, p.readWorld(s)); happened != x.want {
			return fmt.Sprintf("%s: previewed %q, but this has happened: %q", name, x.want, happened)
		}
		return ""
	})
}

func describeRefusal(err error) string {
	if problem, isProblem := errors.AsType[*client.Error](err); isProblem {
		return fmt.Sprint(problem.Status, problem.Code, problem.Errors)
	}
	return fmt.Sprint(err)
}

// runPolicy tries an edit of the policy in force.
func (p *previewTester) runPolicy(x trial, edit func(*client.SharingPolicy)) {
	p.t.Helper()
	policy := send[client.SharingPolicy](p.player, p.findSides(x.isAbroad).ownAccount, "GET", "sharing-policy", nil)
	edit(policy)
	x.planned, x.request, x.body = object{"policy": policy}, "PUT sharing-policy", policy
	p.run("setSharingPolicy", x)
}

func (p *previewTester) tryPolicies() {
	p.listLookalike("")
	send[object](p.player, p.keeper, "POST", "documents", p.drawReport())
	p.awaitCopies(2)
	p.awaitFeeds()
	grantTo := func(partner string) func(*client.SharingPolicy) {
		return func(policy *client.SharingPolicy) { policy.Grants[0].Partner = partner }
	}
	p.runPolicy(trial{rule: costsNothing}, func(*client.SharingPolicy) {})
	p.runPolicy(trial{rule: countsRight, want: "unsharedMLI=1"}, func(policy *client.SharingPolicy) { policy.Grants[0].Reports = false })
	p.runPolicy(trial{rule: countsRight, want: "unsharedMLI=2"}, grantTo("MWI"))
	p.runPolicy(trial{rule: costsNothing}, grantTo("MLI"))
	p.runPolicy(trial{rule: isRefused}, func(policy *client.SharingPolicy) { policy.Revision-- })
	p.runPolicy(trial{rule: isRefused}, grantTo("SEN"))
}

func (p *previewTester) tryTermsAndDecisions() {
	setTerms := func(rule, want string, terms client.PartnerTerms) {
		p.t.Helper()
		p.runPolicy(trial{rule: rule, want: want, isAbroad: true}, func(policy *client.SharingPolicy) {
			policy.Terms = &[]client.PartnerTerms{terms}
		})
	}
	decide := func(rule, want, decision, id string) {
		p.t.Helper()
		in := object{"id": id, "decision": decision, "reference": "14/2027"}
		p.run("decideOnPartnerItem", trial{rule, object{"decide": in}, "POST partner-decisions", in, want, true})
	}
	const bureau = "+223 20 00 00 00"
	first, alias := p.entries[firstWarrant], p.entries[aliasWarrant]
	setTerms(countsRight, "unlisted=2", client.PartnerTerms{Partner: "SEN", AskFirst: []client.Action{"arrest"}})
	setTerms(costsNothing, "", client.PartnerTerms{Partner: "SEN", AskFirst: []client.Action{"arrest", "refuse"}})
	decide(countsRight, "listed=1", "accept", alias)
	decide(costsNothing, "", "accept", alias)
	setTerms(countsRight, "listed=1 unaskedSEN=1", client.PartnerTerms{Partner: "SEN", AskFirst: []client.Action{"refuse"}})
	setTerms(countsRight, "unaskedSEN=1", client.PartnerTerms{Partner: "SEN", Bureau: bureau})
	setTerms(countsRight, "no_bureauSEN=1 no_partnerMWI=1", client.PartnerTerms{Partner: "MWI", Bureau: bureau})
	setTerms(costsNothing, "", client.PartnerTerms{Partner: "MWI", Bureau: bureau})
	decide(countsRight, "unlisted=2", "refuse", first)
	decide(costsNothing, "", "refuse", alias)
	decide(countsRight, "listed=2", "accept", first)
	decide(isRefused, "", "refuse", "SEN-0192f0c1-1111-7abc-8def-0123456789ab")
	decide(isRefused, "", "review", first)

	// A verdict that comes during a pause is reported when that ends.
	p.identities[firstWarrant] = drawIdentity(p.random)
	p.listWarrant(firstWarrant)
	p.referTraveller(smuggler)
	p.awaitFeeds()
	p.confirmTraveller(smuggler)
	p.awaitWatcher()
	p.awaitFeeds()
	setTerms(countsRight, "unlisted=3", client.PartnerTerms{Partner: "SEN", Paused: true})
	p.releaseTraveller(smuggler)
	p.awaitWatcher()
	setTerms(countsRight, "listed=3 reportedSEN=1", client.PartnerTerms{Partner: "SEN"})
}

func (p *previewTester) tryListChanges() {
	reason := object{"reason": "it was the wrong file"}
	changeAll := func(rule, want, batch string, change object) {
		p.t.Helper()
		change["filter"], change["reason"] = object{}, "the wrong row"
		p.run("changeEntries", trial{rule, object{"change_entries": change}, "POST imports/" + batch + "/changes", change, want, false})
	}
	undo := func(rule, want, batch string) {
		p.t.Helper()
		p.run("undoImport", trial{rule, object{"undo_import": batch}, "POST imports/" + batch + "/undo", reason, want, false})
	}
	changeAll(costsNothing, "", "same", object{"add_releasable_to": []string{"MLI"}})
	changeAll(isRefused, "", "empty", object{})
	changeAll(countsRight, "unsharedMLI=3", "many", object{"clear_releasable_to": true})
	undo(costsNothing, "", "many")
	undo(isRefused, "", "unknown")

	p.identities[firstWarrant] = drawIdentity(p.random)
	line := object{"line": 2, "entry": p.describeWarrant(firstWarrant)}
	line["entry"].(object)["action"] = "locate"
	id := send[client.ImportReport](p.player, p.keeper, "POST", "imports/new/entries", object{"lines": []object{line}}).Results[0].Id
	line["entry"].(object)["action"], line["id"], line["revision"] = "arrest", id, 1
	send[object](p.player, p.keeper, "POST", "imports/raise/entries", object{"lines": []object{line}})
	p.awaitFeeds()
	undo(countsRight, "other_action=1", "raise")
	undo(countsRight, "unlisted=1", "new")

	undoReports := func(rule, want, batch string) {
		p.t.Helper()
		p.run("undoReports", trial{rule, object{"undo_reports": batch}, "POST documents/imports/" + batch + "/undo", reason, want, false})
	}
	importReport := func(batch string, report object) {
		send[object](p.player, p.keeper, "POST", "documents/imports/"+batch, object{"lines": []object{{"line": 2, "report": report}}})
	}
	report := p.drawReport()
	importReport("first", report)
	report["reference"] = "PV 13"
	importReport("again", report)
	importReport("new", p.drawReport())
	undoReports(costsNothing, "", "again")
	undoReports(countsRight, "unlisted=1", "new")
	undoReports(isRefused, "", "unknown")

	erase := func(rule, want string, ended bool, ids ...string) {
		p.t.Helper()
		in := object{"records": append([]string{}, ids...), "ended": ended, "reason": "court order"}
		p.run("eraseRecords", trial{rule, object{"erase": in["records"], "erase_ended": ended}, "POST erasures", in, want, false})
	}
	erase(costsNothing, "", true)
	erase(isRefused, "", true, id)
	erase(countsRight, "erased=1", false, id, p.entries[aliasWarrant]) // The second is in force, and stays.
}

func (p *previewTester) tryRules() {
	propose := func(rule string, target, minors float64) {
		p.t.Helper()
		rules := object{"target_fpir": target, "minors_fpir": minors}
		in := object{"target_fpir": target, "minors_fpir": minors, "reason": "another try"}
		p.run("proposeSearchRules", trial{rule, object{"search_rules": rules}, "POST search-rules", in, "", false})
	}
	review := func(rule string) {
		p.t.Helper()
		in := object{"accept": true, "reason": "read and agreed"}
		p.run("reviewSearchRules", trial{rule, object{"accept_rules": 1}, "POST search-rules/1/review", in, "", false})
	}
	propose(isRefused, 0.001, 0.01)
	propose(costsNothing, 0.01, 0.00000001) // Minors need a second administrator.
	review(isRefused)
	p.keeper = p.region.AddAccount(p.region.Home, "other.keeper", "administrator")
	review(costsNothing)
}

func (p *previewTester) tryUpkeep() {
	confirm := func(rule string, day time.Time) {
		p.t.Helper()
		date := day.UTC().Format(time.DateOnly)
		p.run("confirmClock", trial{rule, object{"confirm_date": date}, "POST clock/confirm", object{"date": date}, "", false})
	}
	if untilMidnight := time.Until(time.Now().Truncate(24 * time.Hour).Add(24 * time.Hour)); untilMidnight < time.Minute {
		time.Sleep(untilMidnight)
	}
	confirm(costsNothing, time.Now())
	confirm(isRefused, time.Now().AddDate(0, 0, 3))

	for rule, ended := range map[string]string{costsNothing: "90d", isRefused: "90"} {
		values := object{"retention.ended": ended}
		p.run("changeSettings", trial{rule, object{"settings": values}, "PATCH settings", object{"values": values}, "", false})
	}

	clearRoom := trial{rule: isRefused, planned: object{"clear_webhook": "room"}, request: "DELETE webhooks/room/set-aside"}
	p.run("clearWebhook", clearRoom)
	send[object](p.player, p.keeper, "PUT", "webhooks/room", object{"url": "https://" + p.region.Home.PartnerAddr})
	clearRoom.rule = costsNothing
	p.run("clearWebhook", clearRoom)

	changeUser := func(rule, id string) {
		p.t.Helper()
		planned := object{"change_user": object{"id": id, "role": "administrator"}}
		p.run("updateUser", trial{rule, planned, "PATCH users/" + id, object{"role": "administrator"}, "", false})
	}
	changeUser(costsNothing, send[client.Me](p.player, p.keeper, "GET", "me", nil).Id)
	changeUser(isRefused, "0192f0c1-1111-7abc-8def-0123456789ab")

	resumption := object{"recipient": "MLI", "reason": "nothing was lost"}
	p.run("resumeFeed", trial{isRefused, object{"resume_feed": "MLI"}, "POST country/resumptions", resumption, "", false})
}

func (p *previewTester) tryRemovals() {
	const unknown = "0192f0c1-1111-7abc-8def-0123456789ab"
	p.run("removeMember", trial{isRefused, object{"remove_member": unknown}, "DELETE cluster/members/" + unknown, nil, "", false})
	removePost := func(rule, want, name string) {
		p.t.Helper()
		p.run("removeEdgePost", trial{rule, object{"remove_post": name}, "DELETE edge-posts/" + name, nil, want, false})
	}
	reportTheft := func(rule, want, name string) {
		p.t.Helper()
		p.run("reportTheft", trial{rule, object{"stolen": name}, "POST cluster/thefts", object{"machine": name}, want, false})
	}
	for _, name := range []string{"rosso", "diama"} {
		p.keeper.OK("cluster", "post", "add", name, "--address", p.region.Home.PartnerAddr)
	}
	removePost(isRefused, "", "unknown")
	removePost(countsRight, "invitations=1", "rosso")
	removePost(isRefused, "", "rosso")
	reportTheft(isRefused, "", "unknown")
	reportTheft(countsRight, "machine=1", PostName)
	reportTheft(costsNothing, "", "rosso")

	p.run("removePartner", trial{isRefused, object{"remove_partner": "GMB"}, "DELETE partners/GMB", nil, "", false})
	epoch := object{"epoch": 1, "reason": "after a fire"}
	p.run("openEpoch", trial{countsRight, object{"open_epoch": true}, "POST country/epoch", epoch, "haltedSEN=1", true})
	p.run("removePartner", trial{countsRight, object{"remove_partner": "MLI"}, "DELETE partners/MLI", nil, "unsharedMLI=3", false})
	keys := object{"reason": "a disk is lost"}
	p.run("replaceCountryKeys", trial{countsRight, object{"replace_keys": true}, "POST country/keys", keys, "invitations=1 keys=1", false})
}
