package regiontest

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"vigie/watchlist"
)

// peopleOnly lists the operations that no API key may call, whatever its role.
var peopleOnly = strings.Fields(`addFollowUp getHandover getAttachment correctTraveller decideAdjudication clearTraveller withdrawClearance
	acknowledgeHitReport proposeSearchRules reviewSearchRules proposeFamilyChange reviewFamilyChange decideAlertOverride
	openIncident addIncidentStep openSubjectRequest addSubjectRequestStep endSession changeMyPassword confirmPresence
	noteFreed noteSighting lockScreen setWebhook rotateWebhookSecret clearWebhook removeWebhook`)

// condition is a request that the caller's role permits, and that the handler must refuse all the same.
type condition struct {
	why       string
	who       *caller
	operation string
	// change holds what differs from the operation's sample.
	change  sample
	refusal string
}

// TestConditionsOnRealNodes covers the checks that handlers make beyond the contract's permission.
func TestConditionsOnRealNodes(t *testing.T) {
	r := startRegion(t)
	var conditions []condition
	for _, id := range peopleOnly {
		conditions = append(conditions, condition{"a key is no person", r.home.key, id, sample{}, "people_only"})
	}
	conditions = append(conditions, r.listRoleConditions()...)
	conditions = append(conditions, r.listOfficerConditions()...)
	conditions = append(conditions, r.listPostConditions()...)
	for _, c := range conditions {
		c.check(t)
	}
	r.checkComparisonIsForSecondLine()
	// These come last, because they change the sharing policy.
	r.restrictCustoms()
	for _, c := range r.listServiceConditions() {
		c.check(t)
	}
	for _, c := range r.listJointStopConditions() {
		c.check(t)
	}
	r.checkTraces()
}

func (c condition) check(t *testing.T) {
	from := samples[c.operation]
	from.target = cmp.Or(c.change.target, from.target)
	from.query = cmp.Or(c.change.query, from.query)
	from.body = cmp.Or(c.change.body, from.body)
	a := c.who.send(c.who.draftRequest(findOperation(t, c.operation), from))
	if a.outcome != c.refusal {
		t.Errorf("%s by %s: %s, so want %s, got %s", c.operation, c.who, c.why, c.refusal, a)
	}
	if a.outcome == "people_only" && !strings.Contains(a.read("detail"), "sign in") {
		t.Errorf("%s refuses a key without the remedy: %s", c.operation, a)
	}
}

func (r *region) listRoleConditions() []condition {
	staff := r.home.staff
	confirmation := sample{body: `{"receipt":"$receipt","entry_id":"$leadEntry","verdict":"confirmed","grounds":["interview"]}`}
	template := sample{body: `{"templates":[$template],` + purpose + `}`}
	return []condition{
		{"a key only refers", r.home.key, "giveVerdict", confirmation, "people_only"},
		{"a keeper removes no partner", staff[keeper], "listStops", sample{query: "partner=MLI"}, "forbidden"},
		{"a keeper removes no post", staff[keeper], "previewChange", sample{body: `{"remove_post":"$post"}`}, "forbidden"},
		{"the changes are for writers", staff[supervisor], "listEntries", sample{query: "since=now"}, "forbidden"},
		{"an auditor gets no exact figures", staff[auditor], "getStatistics", sample{query: "exact=true"}, "forbidden"},
		{"an officer sends no template", staff[officer], "match", template, "forbidden"},
	}
}

func (r *region) listOfficerConditions() []condition {
	local, stranger := r.home.staff[officer], r.home.addPerson(officer, `"post":"Karang"`)
	stranger.sees = listedIdentity
	const elsewhere, discreet = "the traveller is at another post", "the alert is discreet"
	return []condition{
		{elsewhere, stranger, "addFollowUp", sample{}, "not_found"},
		{elsewhere, stranger, "getHandover", sample{}, "not_found"},
		{elsewhere, stranger, "getAttachment", sample{}, "not_found"},
		{"another officer has referred him", stranger, "attachTraveller", sample{}, "invalid"},
		{"another officer has searched", stranger, "skipLead", sample{}, "invalid"},
		{discreet, local, "addFollowUp", sample{target: "discreet"}, "not_found"},
		{discreet, local, "getHandover", sample{target: "discreet"}, "not_found"},
		{discreet, local, "getAttachment", sample{target: "discreet"}, "not_found"},
		{"the traveller has left", local, "getAttachment", sample{target: "cleared"}, "forbidden"},
		{"nobody has confirmed the hit", local, "getHandover", sample{target: "waiting"}, "not_confirmed"},
		{"no release is ordered", local, "addFollowUp", sample{target: "newPrisoner", body: `{"measure":"released"}`}, "forbidden"},
	}
}

func (r *region) listPostConditions() []condition {
	unappointed := r.post.addPerson(supervisor, `"post":"Rosso"`)
	const why = "the home has not appointed him"
	return []condition{
		{why, unappointed, "decideAdjudication", sample{}, "not_appointed"},
		{why, unappointed, "correctTraveller", sample{}, "not_appointed"},
		{why, unappointed, "clearTraveller", sample{}, "not_appointed"},
		{why, unappointed, "withdrawClearance", sample{}, "not_appointed"},
		{why, unappointed, "addFollowUp", sample{target: "newPrisoner", body: `{"measure":"released"}`}, "not_appointed"},
	}
}

func (r *region) checkComparisonIsForSecondLine() {
	path := "adjudications/" + r.home.stops["adjudication"] + "/attachment"
	for _, role := range []watchlist.Role{officer, supervisor} {
		isShown := r.home.staff[role].do("GET", path, "").read("comparison.0") != ""
		if isShown != (role == supervisor) {
			r.t.Errorf("that the %s sees the prisoner compared with the entry is %t", role, isShown)
		}
	}
}

// restrictCustoms lets the customs see only the core of the other services' entries.
func (r *region) restrictCustoms() {
	revision := r.home.key.do("GET", "sharing-policy", "").read("revision")
	r.home.staff[admin].do("PUT", "sharing-policy",
		fmt.Sprintf(`{"revision":%s,"grants":[],"caveats":[],"services":[{"service":"Douanes","groups":["core"]}]}`, revision))
}

func (r *region) listServiceConditions() (conditions []condition) {
	customs := r.home.addPerson(admin, `"post":"Rosso","authority":"Douanes"`)
	customs.sees = 0
	for _, op := range listOperations(r.t) {
		if strings.HasPrefix(op.path, "/v1/adjudications/{") && op.id != "attachTraveller" {
			conditions = append(conditions, condition{"another service has stopped him", customs, op.id, sample{}, "not_found"})
		}
	}
	for _, id := range []string{"listAdjudications", "listStops", "listClearances", "listHitReports", "listMyReferrals", "listEntries"} {
		conditions = append(conditions, condition{"the list leaves out what is hidden", customs, id, sample{}, succeeded})
	}
	return conditions
}

// listJointStopConditions has one traveller stopped on two warrants, of which the customs own one and may not read the other.
func (r *region) listJointStopConditions() []condition {
	customs, desk := r.home.addPerson(admin, `"post":"Rosso","authority":"Douanes"`), r.home.staff[officer]
	own, body := r.draftWarrant("arrest", "MLI")
	own.id = customs.do("POST", "entries", body).read("id")
	hidden := r.home.makeWaiting(r.takeWarrant()).record
	joining := fmt.Sprintf(`{"receipt":%q,"entry_id":%q,"verdict":"possible","same_as":%q}`, desk.search(own), own.id, hidden)
	record := desk.do("POST", "adjudications", joining).read("id")
	r.home.staff[supervisor].decide(record, "confirmed")
	r.home.staff[admin].decide(record, "confirmed")
	r.home.stops["joint"] = record
	const why = "another service's warrant keeps the traveller too"
	return []condition{
		{why, customs, "getHandover", sample{target: "joint"}, "not_shared"},
		{why, customs, "correctTraveller", sample{target: "joint"}, "not_shared"},
		{why, customs, "addFollowUp", sample{target: "joint", body: `{"measure":"released"}`}, "not_shared"},
		{why, customs, "decideAdjudication", sample{target: "joint", body: `{"verdict":"possible","split":true}`}, "not_shared"},
	}
}
