//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// TestE2ELifeCycleModel draws sequences of events for one wanted person after another, and holds the running program against the
// model after each event.
func TestE2ELifeCycleModel(t *testing.T) {
	t.Parallel()
	newLifeWorld(t).playStories(24, "wait", "act", "hand_over", "call_owner", "release", "other_lead", "none")
}

func newLifeRandom(t *testing.T) *rand.Rand { return rand.New(rand.NewPCG(chooseSeed(t), 0)) }

func chooseSeed(t *testing.T) uint64 {
	seed, err := strconv.ParseUint(os.Getenv("RAPID_SEED"), 10, 64)
	if err != nil {
		seed = 2026
	} else if seed == 0 {
		seed = rand.Uint64()
	}
	t.Logf("RAPID_SEED=%d repeats this run", seed)
	return seed
}

// playStories plays so many stories, and four times as many long ones without -short. They must reach the given orders and events.
func (w *lifeWorld) playStories(persons int, mustReach ...string) {
	steps := 30
	if testkit.RunsSize(testkit.Large) {
		persons, steps = 4*persons, 2*steps
	}
	for n := range persons {
		if n%storiesPerShift == storiesPerShift-1 && w.edge == nil {
			w.relieveOfficer(n)
		}
		s := w.listPerson(n)
		for step := 0; step < steps && !s.isFinished(); step++ {
			s.playEvent()
			s.check()
		}
		s.finish()
	}
	w.t.Logf("seen: %v", w.seen)
	for _, what := range mustReach {
		if w.seen[what] == 0 {
			w.t.Errorf("no sequence has led to %s", what)
		}
	}
}

// lifeWorld is Senegal, which stops travellers, and its partner Mali.
type lifeWorld struct {
	t             *testing.T
	rng           *rand.Rand
	home, partner *clustertest.Cluster
	// desk is where officer and supervisor work: the home, or the post of edge, whose link may be cut.
	desk  *clustertest.Cluster
	edge  *outpost
	isCut bool
	// tokens holds the sessions, by login. seen counts events and orders.
	tokens map[string]string
	seen   map[string]int
}

type object = map[string]any

func newLifeWorld(t *testing.T) *lifeWorld {
	set := map[string]string{"listen.partners": freeAddr(t), "watch.stop_at": "0"}
	w := &lifeWorld{t: t, rng: newLifeRandom(t), tokens: map[string]string{}, seen: map[string]int{}}
	w.home = startNodes(t, clustertest.Options{Nodes: 1, Country: "SEN", Set: set})
	w.partner = startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: map[string]string{"listen.partners": freeAddr(t)}})
	homeCard, homePrint := countrySetup(t, w.home)
	partnerCard, partnerPrint := countrySetup(t, w.partner)
	newCLI(t, w.partner).ok("partner", "add", homeCard, "--fingerprint", homePrint)
	newCLI(t, w.home).ok("partner", "add", partnerCard, "--fingerprint", partnerPrint)
	setPolicy(t, w.partner, "grants:\n  - partner: SEN\n    groups: [identity, documents, case]\ncaveats: []\n")
	setPolicy(t, w.home, "grants: []\ncaveats: []\nservices:\n  - service: Douanes\n    groups: [core]\n")
	until(t, patience, "the partners do not agree on the newest bodies", func() bool {
		var p client.Partner
		call(t, w.partner, 0, "GET", "/v1/partners/SEN", nil).decode(t, &p)
		return p.Sending.BodyVersion >= 4
	})
	w.desk = w.home
	w.signIn(object{"login": "centre", "role": "supervisor"})
	w.signIn(object{"login": "officer", "role": "officer"})
	w.signIn(object{"login": "supervisor", "role": "supervisor"})
	w.signIn(object{"login": "customs", "role": "supervisor", "authority": "Douanes"})
	return w
}

func (w *lifeWorld) signIn(user object) {
	const password = "a long secret sentence"
	user["password"], user["must_change"] = password, false
	call(w.t, w.desk, 0, "POST", "/v1/users", mustJSON(w.t, user)).expect(w.t, http.StatusCreated)
	var session struct{ Token string }
	login := mustJSON(w.t, object{"login": user["login"], "password": password})
	call(w.t, w.desk, 0, "POST", "/v1/sessions", login, "Authorization", "").decode(w.t, &session)
	w.tokens[user["login"].(string)] = session.Token
}

const storiesPerShift = 4

// relieveOfficer gives the desk to a new account. Every check reads all the officer's referrals, which would else take most of the run.
func (w *lifeWorld) relieveOfficer(n int) {
	login := fmt.Sprintf("officer%d", n)
	w.signIn(object{"login": login, "role": "officer"})
	w.tokens["officer"] = w.tokens[login]
}

// send makes a request as a person. The centre is a supervisor at home.
func (w *lifeWorld) send(login, method, path string, body any) reply {
	var encoded []byte
	if body != nil {
		encoded = mustJSON(w.t, body)
	}
	at := w.desk
	if login == "centre" {
		at = w.home
	}
	return call(w.t, at, 0, method, path, encoded, "Authorization", "Bearer "+w.tokens[login])
}

func (w *lifeWorld) drawIdentity() (name, birth string) {
	word := func() (out string) {
		for range 4 {
			out += string("bdfgklmprstvz"[w.rng.IntN(13)]) + string("aeiou"[w.rng.IntN(5)])
		}
		return out
	}
	return "X" + word() + " " + strings.ToUpper(word()), fmt.Sprintf("%d-0%d-1%d", 1960+w.rng.IntN(40), 2+w.rng.IntN(8), 3+w.rng.IntN(7))
}

// lifeStory is the sequence of events around one wanted person.
type lifeStory struct {
	*lifeWorld
	lifeModel
	owner           *clustertest.Cluster
	passport, plate string
	// list names the monthly list that the person is on, or is "".
	list   string
	events []string
}

func (s *lifeStory) fail(format string, args ...any) {
	s.t.Helper()
	s.t.Fatalf("%s\nafter: %s", fmt.Sprintf(format, args...), strings.Join(s.events, ", "))
}

// expect fails unless a request has succeeded, and decodes its answer into out, which may be nil.
func (s *lifeStory) expect(r reply, out any) {
	s.t.Helper()
	if r.status >= 300 {
		s.fail("%d %s", r.status, r.body)
	}
	if out != nil {
		must(s.t, json.Unmarshal(r.body, out))
	}
}

// await is until with the story in its message.
func (s *lifeStory) await(what string, ok func() bool) {
	s.t.Helper()
	until(s.t, patience, what+"\nafter: "+strings.Join(s.events, ", "), ok)
}

// check holds the program against the model.
func (s *lifeStory) check() {
	for _, c := range s.cases {
		s.checkCase(c)
	}
	for _, a := range s.alerts {
		s.checkSearch(a)
	}
}

// checkCase waits until both lines get the same order, which keeps nobody who may go and arrests whom it must. Neither may
// get a harmful one meanwhile.
func (s *lifeStory) checkCase(c *modelCase) {
	var want string
	defer func() {
		s.seen[want]++
		if s.t.Failed() {
			for _, login := range []string{"supervisor", "centre"} {
				s.t.Logf("the %s reads %s", login, s.send(login, "GET", "/v1/adjudications/"+c.id, nil).body)
			}
		}
	}()
	s.await(fmt.Sprintf("case %d does not get one right order", slices.Index(s.cases, c)), func() bool {
		var record client.Adjudication
		s.expect(s.send("supervisor", "GET", "/v1/adjudications/"+c.id, nil), &record)
		c.record, want = record, s.checkOrder(c, record.Instruction, record.EntryName)
		agrees := want != "check_validity" && (!s.travellerMayGo(c) || want == "release" || want == "none")
		if s.mayArrest(c) && s.mustStay(c) && c.measure != "handed_over" {
			agrees = want == "act" || (want == "call_owner" && s.mayBeHeldTwice(c))
		}
		if r := s.findReferral(c); r != nil {
			agrees = s.checkOrder(c, r.Instruction, r.EntryName) == want && agrees
		}
		return agrees && s.isStored("supervisor", c, &record) && s.homeAgrees(c, &record)
	})
	c.wasLetGo = c.wasLetGo || c.record.Status == client.VerdictInconclusive
	if c.isHit() && !c.hasLeft() && c.receipt != "" {
		s.checkHandover(c)
	}
}

// findReferral returns what the officer knows of a case, or nil for a discreet alert.
func (s *lifeStory) findReferral(c *modelCase) *client.Referral {
	var list client.ReferralList
	s.expect(s.send("officer", "GET", "/v1/me/referrals", nil), &list)
	i := slices.IndexFunc(list.Items, func(r client.Referral) bool { return r.Id == c.id })
	if (i >= 0) != (c.receipt != "") {
		s.fail("the officer knows of the case: %t, on the action %s", i >= 0, c.alert.action)
	}
	if i < 0 {
		return nil
	}
	return &list.Items[i]
}

// isStored reports whether the cluster has stored what a node shows, which is what tells the queue and the webhooks.
func (s *lifeStory) isStored(login string, c *modelCase, shown *client.Adjudication) bool {
	path := fmt.Sprintf("/v1/adjudications?entry_id=%s&status=%s&attention=%t", c.alert.id, shown.Status, shown.Attention != "")
	var stored client.AdjudicationList
	s.expect(s.send(login, "GET", path, nil), &stored)
	return slices.ContainsFunc(stored.Items, func(a client.Adjudication) bool { return a.Id == c.id })
}

// checkOrder fails on an instruction that does either harm, and returns its order in the model's terms.
func (s *lifeStory) checkOrder(c *modelCase, next *client.Instruction, name string) string {
	releases := next.Order == client.OrderRelease || strings.Contains(next.Advice.En, releaseWords)
	switch {
	case next.Action == client.ActionArrest && !s.mayArrest(c):
		s.fail("an arrest is ordered without a live alert and valid confirmations: %+v", c)
	case next.Order == client.OrderHandOver && (c.alert.ending != "executed" || !c.inCustody()):
		s.fail("a handover is ordered without an arrest: %+v", c)
	case releases && s.travellerMustStay(c):
		s.fail("a release is ordered while the traveller must stay: %+v", c)
	case (releases || next.Order == client.OrderCallOwner) && name == "":
		s.fail("the order %s names nobody", next.Order)
	}
	if slices.Contains([]client.Order{client.OrderDecide, client.OrderConfirm, client.OrderCompareAgain}, next.Order) {
		return "wait"
	}
	return string(next.Order)
}

// checkHandover checks that the page has the traveller, the alert's grounds, and no comparison that nobody made.
func (s *lifeStory) checkHandover(c *modelCase) {
	r := s.send("supervisor", "GET", "/v1/adjudications/"+c.id+"/handover?recipient=Parquet&language=en", nil)
	s.expect(r, nil)
	page := string(r.body)
	sawPassport := len(c.confirmed) == 0 || len(s.listAlike(c)) > 1 // The model forgets what was seen before a correction or a merge.
	for _, seen := range c.confirmed {
		sawPassport = sawPassport || seen.listsPassport
		if !strings.Contains(page, seen.name) {
			s.fail("the handover lacks the name that was compared")
		}
	}
	switch {
	case !strings.Contains(page, plantedName) && !c.wasLetGo, !strings.Contains(page, "warrant"):
		s.fail("the handover lacks the traveller or the legal basis")
	case strings.Count(page, s.passport) > 1 && !sawPassport:
		s.fail("the handover compares a passport that nobody saw on the entry")
	case strings.Contains(page, releaseWords) && s.travellerMustStay(c):
		s.fail("the handover orders a release")
	}
}

func (s *lifeStory) search(a *modelAlert) (lead client.Lead) {
	s.expect(s.send("officer", "POST", "/v1/match", object{
		"names": []object{{"full": a.name}}, "birth": object{"date": a.birth}, "documents": []object{{"number": s.passport}},
		"purpose": "border_check", "reason": "lane 3",
	}), &lead)
	return lead
}

// checkSearch checks that the person is found by exactly the alerts that are in force, unless a clearance applies.
func (s *lifeStory) checkSearch(a *modelAlert) {
	if a.action == "discreet_check" {
		return
	}
	lead := s.search(a)
	i := slices.IndexFunc(lead.Candidates, func(x client.Candidate) bool { return x.EntryId == a.id })
	isWanted := a.ending == "" && !s.isCleared(a)
	isArrested := slices.ContainsFunc(s.cases, func(c *modelCase) bool {
		isLateHit := c.isHit() && a.action == "arrest" // A prisoner may be confirmed on this warrant after his arrest on another.
		isHeldOnIt := c.inCustody() && (len(c.record.FollowUps) > 0 || isLateHit)
		return c.alert == a && !c.isOver() && c.record.Status != client.VerdictNotSamePerson && isHeldOnIt
	})
	isOnAnyList := slices.ContainsFunc(s.alerts, func(x *modelAlert) bool { return x.ending == "" })
	switch {
	case isWanted && (i < 0 || lead.Outcome != "refer"):
		s.fail("a listed person gets %s: %+v", lead.Outcome, a)
	case !isWanted && i >= 0, !isOnAnyList && lead.Outcome != "none":
		s.fail("somebody who is not wanted gets %s: %+v", lead.Outcome, a)
	case isWanted && s.edge == nil && isArrested == lead.Candidates[i].Arrest.At.IsZero():
		s.fail("arrested: %t, but the lead says %+v", isArrested, lead.Candidates[i].Arrest)
	}
}
