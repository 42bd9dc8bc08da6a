package regiontest

import (
	"math/rand/v2"
	"slices"
)

// This file is the model of the stories in which a home goes back in time, by a restore or a recovery. It imports nothing of the
// product. It counts the decisions on each topic, and follows which node knows the latest. The rule is in judge.

// lossSetting says where the travellers stand, and which home goes back.
type lossSetting int

const (
	noLoss lossSetting = iota
	// voterLoses and postLosesHome take Senegal back, with the desk at its home or at its post.
	voterLoses
	postLosesHome
	// partnerLoses takes Mali back, and ownerLoses Senegal. The desk is in Mali.
	partnerLoses
	ownerLoses
)

// place is a node at which the rule is checked.
type place int

const (
	// atHome is the home that goes back, and atPost its edge post. abroad is Mali while Senegal goes back.
	atHome place = iota
	atPost
	abroad
)

var placeNames = []string{"at home", "at the post", "abroad"}

// The topics of decisions. The numbers before these are the stops of the three people. The namesake gets the clearance. The first
// warrant is lifted and erased. The cousin's warrant is always of another country than the desk, which refuses it.
const (
	clearanceTopic = namesake + 1 + iota
	liftingTopic
	erasureTopic
	refusalTopic
	accountTopic
	topicCount
)

// endedBy is the topic that ends the warrant which each person's papers find.
var endedBy = []int{liftingTopic, refusalTopic, liftingTopic}

// The decisions on the clearance, in their order.
const (
	clearanceGiven = 1 + iota
	clearanceRevoked
)

// The states that a home can go back to: that before the story's first step, and that of its latest step "back up".
const (
	firstState = iota
	lastState
)

var stateNames = []string{"first state", "last state"}

// knowledge holds the number of the latest decision on each topic.
type knowledge [topicCount]int

type savedState struct {
	known  knowledge
	exists bool
	// losses counts the losses before it. A voter that was given up in a later loss cannot be recovered.
	losses int
}

// history is what people have decided, who knows of it, and what the administrator still has to do.
type history struct {
	setting lossSetting
	decided knowledge
	known   [3]knowledge
	saved   [2]savedState
	losses  int
	// wasNamesakeHeld tells that some node may hold the namesake beside the smuggler.
	wasNamesakeHeld bool

	isPostUnconfirmed, areClearancesUnconfirmed, isRestUnconfirmed, isUnsigned bool
	// isClearanceRestored tells that the last loss has brought the clearance back.
	isClearanceRestored bool
	// hasGap tells by person that his stop began before a loss, and isInDoubt that no linked post can vouch for its last step.
	hasGap, isInDoubt [3]bool
	// openedBy is the number of the decision that opened each person's stop.
	openedBy [3]int
	// wasCutAtLoss holds until the link is back. The stops that the post opens until then are in doubt as well.
	wasCutAtLoss bool
}

func newLossTruth(setting lossSetting) truth {
	w := newTruth()
	w.setting = setting
	w.saved[firstState].exists = true
	return w
}

// demand is what the rule asks of one place about one topic.
type demand int

const (
	// mayLag: a cut link keeps the decision from the place, as it would without a loss.
	mayLag demand = iota
	mustHold
	mustHoldOrBeMarked
)

// judge is the rule. After a home has gone back, each decision of a person is in force, or marked wherever it would have counted.
// A mark is not enough where the decision is known: at a post that had it, and at home once that post is confirmed.
func (w *truth) judge(at place, topic int) demand {
	isForeignLifting := w.setting == partnerLoses && topic == liftingTopic
	switch {
	case w.knows(at, topic):
		return mustHold
	case at == abroad, at == atPost && !w.isPostLinked(), isForeignLifting && !w.isRestUnconfirmed:
		return mayLag
	}
	return mustHoldOrBeMarked
}

// judgeStop is judge for a person's stop, whose order also depends on his warrant.
func (w *truth) judgeStop(at place, person int) demand {
	due := w.judge(at, person)
	isBehindCut := at != w.findDesk() && w.isCut && !w.isInDoubt[person]
	switch {
	case w.stages[person] == absent, due == mayLag, isBehindCut && due != mustHold:
		return mayLag
	case w.lacksEnding(at, person) && at == abroad:
		return mayLag
	case w.lacksEnding(at, person):
		return mustHoldOrBeMarked
	}
	// Where no confirmed post vouches for the last step, a traveller who is still there may have to be compared again.
	isUnvouched := w.isInDoubt[person] || (at != w.findDesk() && w.hasGap[person] && (w.isPostUnconfirmed || w.isCut))
	if isUnvouched && w.stages[person].isAtPost() {
		return mustHoldOrBeMarked
	}
	return due
}

// isRightOrder also lets a man go who is ruled out, if his warrant has ended. Two men who may be held as one wait for the owner, and
// casemodel_test.go says exactly when.
func (w *truth) isRightOrder(person int, order string) bool {
	right := w.findRightOrder(person)
	mayBeHeldTwice := right == "act" && w.wasNamesakeHeld && person != cousin && w.stages[smuggler] > waiting
	return order == right || (w.stages[person] == ruledOut && order == "release") || (mayBeHeldTwice && order == "call_owner")
}

// canMarkExcuse reports whether a marked record may have a wrong order. The order to act needs a post that knows no better.
func (w *truth) canMarkExcuse(at place, person int, order string) bool {
	isPostBehind := w.setting == postLosesHome && !w.knows(atPost, person)
	return order != "act" || isPostBehind || w.lacksEnding(at, person)
}

func (w *truth) knows(at place, topic int) bool { return w.known[at][topic] == w.decided[topic] }

func (w *truth) findDesk() place {
	return map[lossSetting]place{postLosesHome: atPost, ownerLoses: abroad}[w.setting]
}

// findCentre returns the home of the desk's country.
func (w *truth) findCentre() place {
	if w.setting == ownerLoses {
		return abroad
	}
	return atHome
}

func (w *truth) isPostLinked() bool {
	return w.setting != partnerLoses && (w.setting != postLosesHome || !w.isCut)
}

// listPlaces returns the places at which a topic counts.
func (w *truth) listPlaces(topic int) []place {
	isOwners := topic == erasureTopic || topic == accountTopic
	switch {
	case w.setting == partnerLoses, w.setting == voterLoses && topic < clearanceTopic:
		return []place{atHome}
	case w.setting != ownerLoses || isOwners:
		return []place{atPost, atHome}
	case topic == liftingTopic:
		return []place{abroad, atPost, atHome}
	}
	return []place{abroad}
}

func (w *truth) decide(at place, topic int) {
	w.decided[topic]++
	w.known[at][topic] = w.decided[topic]
}

// spreadDecisions passes the decisions over the links that are up.
func (w *truth) spreadDecisions() {
	home, post := &w.known[atHome], &w.known[atPost]
	for topic := range topicCount {
		if w.isPostLinked() && slices.Contains(w.listPlaces(topic), atPost) {
			post[topic] = max(post[topic], home[topic])
			if !w.isPostUnconfirmed {
				// A clearance that a post returns comes back unconfirmed, even if the others were confirmed before.
				isClearanceReturned := topic == clearanceTopic && post[topic] == clearanceGiven && home[topic] < clearanceGiven
				w.areClearancesUnconfirmed = w.areClearancesUnconfirmed || isClearanceReturned
				home[topic] = post[topic]
			}
		}
	}
	if w.isCut {
		return
	}
	w.wasCutAtLoss = false
	if w.setting == partnerLoses {
		home[liftingTopic] = w.decided[liftingTopic]
	}
	if w.setting == ownerLoses && !w.isUnsigned {
		w.known[abroad][liftingTopic] = max(w.known[abroad][liftingTopic], home[liftingTopic])
	}
}

// lacksEnding reports whether a place may still have the warrant for which a person was stopped, although the truth has ended it there.
func (w *truth) lacksEnding(at place, person int) bool {
	isBehindCut := at == w.findDesk() && w.atDesk[foundBy[person]]
	return !w.knows(at, endedBy[person]) && !isBehindCut
}

// canDecide reports whether the second line of a place sees a person's stop as it truly is.
func (w *truth) canDecide(at place, person int) bool {
	return w.knows(at, person) && !w.isInDoubt[person] && !w.lacksEnding(at, person) && (at == w.findDesk() || w.knows(at, endedBy[person]))
}

func backUp(w *truth, _ int) bool {
	next := savedState{known: w.known[atHome], exists: true, losses: w.losses}
	isNews := next != w.saved[lastState]
	w.saved[lastState] = next
	return isNews
}

func restore(w *truth, state int) bool {
	if !w.saved[state].exists {
		return false
	}
	w.known[atHome] = w.saved[state].known
	w.losses++
	w.isPostUnconfirmed = w.setting != partnerLoses
	w.areClearancesUnconfirmed = w.decided[clearanceTopic] > 0 && w.setting != ownerLoses
	w.isClearanceRestored = w.known[atHome][clearanceTopic] == clearanceGiven
	w.isRestUnconfirmed, w.isUnsigned = true, true
	w.wasCutAtLoss = w.setting == postLosesHome && w.isCut
	for person, at := range w.stages {
		if at != absent && w.setting != ownerLoses {
			w.hasGap[person] = true
			w.isInDoubt[person] = w.isInDoubt[person] || w.setting != postLosesHome || w.isCut
		}
	}
	return true
}

func recoverVoter(w *truth, state int) bool {
	return w.saved[state].losses == w.losses && restore(w, state)
}

// atDesk and atCentre make a change of a person's stage a decision of the desk, or of the second line at its country's home.
func atDesk(apply func(*truth, int) bool) func(*truth, int) bool {
	return func(w *truth, person int) bool { return w.decideStop(w.findDesk(), person, apply) }
}

func atCentre(apply func(*truth, int) bool) func(*truth, int) bool {
	return func(w *truth, person int) bool { return w.decideStop(w.findCentre(), person, apply) }
}

func (w *truth) decideStop(at place, person int, apply func(*truth, int) bool) bool {
	// While a link is cut, the home decides only where it has the same list as the desk.
	hasOtherList := at != w.findDesk() && w.atDesk != w.inForce
	isNew := w.stages[person] == absent
	if hasOtherList || !w.canDecide(at, person) || !apply(w, person) {
		return false
	}
	w.decide(at, person)
	if isNew {
		w.openedBy[person] = w.decided[person]
		w.hasGap[person], w.isInDoubt[person] = w.wasCutAtLoss, w.wasCutAtLoss
	}
	return true
}

func arrest(w *truth, person int) bool {
	return w.moveIf(w.isSought(person), person, confirmed, arrested)
}

// confirmAndArrest also befalls the namesake, by mistake.
func confirmAndArrest(w *truth, person int) bool {
	isArrested := w.moveIf(w.isSought(person), person, waiting, arrested)
	w.wasNamesakeHeld = w.wasNamesakeHeld || (isArrested && person == namesake)
	return isArrested
}

func ruleOutPrisoner(w *truth, person int) bool {
	return w.moveIf(person == namesake && w.isSought(person), person, arrested, ruledOutInCustody)
}

func release(w *truth, person int) bool {
	return w.moveIf(w.findRightOrder(person) == "release", person, w.stages[person], released)
}

// compareAgain lets the desk take again the decisions on a stop that is in doubt.
func compareAgain(w *truth, person int) bool {
	desk := w.findDesk()
	if !w.isInDoubt[person] || w.wasCutAtLoss || !w.knows(desk, endedBy[person]) {
		return false
	}
	isRecordLost, isStopKnown := w.known[desk][person] < w.openedBy[person], w.knows(desk, person)
	switch at := w.stages[person]; {
	case isRecordLost && (!w.isSought(person) || at == released || at == ruledOutInCustody):
		w.stages[person] = absent
	case !isStopKnown && at.isAtPost() && w.findRightOrder(person) == "release":
		w.stages[person] = released
	}
	w.isInDoubt[person] = false
	// Where the desk had nothing to change, the home learns nothing new.
	if !isStopKnown || w.setting != postLosesHome {
		w.decide(desk, person)
	}
	if isRecordLost {
		w.openedBy[person] = w.decided[person]
	}
	return true
}

func giveClearance(w *truth, _ int) bool {
	centre := w.findCentre()
	isRuledOut := w.stages[namesake] == ruledOut && w.canDecide(centre, namesake)
	if !isRuledOut || w.decided[clearanceTopic] > 0 || !w.inForce[firstWarrant] || w.isRestUnconfirmed {
		return false
	}
	w.decide(centre, clearanceTopic)
	return true
}

func revokeClearance(w *truth, _ int) bool {
	centre := w.findCentre()
	if w.decided[clearanceTopic] != clearanceGiven || !w.knows(centre, clearanceTopic) || !w.inForce[firstWarrant] {
		return false
	}
	w.decide(centre, clearanceTopic)
	return true
}

func liftForGood(w *truth, warrant int) bool {
	if warrant != firstWarrant || !lift(w, warrant) {
		return false
	}
	w.decided[liftingTopic]++
	if w.setting != partnerLoses {
		w.known[atHome][liftingTopic] = w.decided[liftingTopic]
	}
	return true
}

func erase(w *truth, warrant int) bool {
	isEnded := warrant == firstWarrant && !w.inForce[warrant] && w.knows(atHome, liftingTopic)
	isNeeded := w.stages[smuggler].isAtPost() || w.stages[namesake].isAtPost()
	if !isEnded || isNeeded || w.decided[erasureTopic] > 0 || w.setting == partnerLoses {
		return false
	}
	w.decide(atHome, erasureTopic)
	return true
}

func refuse(w *truth, warrant int) bool {
	if warrant != cousinsWarrant || !lift(w, warrant) {
		return false
	}
	w.decide(w.findCentre(), refusalTopic)
	// In Mali the desk is at the centre, so a cut link does not keep the refusal from it.
	w.atDesk[warrant] = w.atDesk[warrant] && w.setting == postLosesHome
	return true
}

func disable(w *truth, _ int) bool {
	if w.decided[accountTopic] > 0 {
		return false
	}
	w.decide(atHome, accountTopic)
	return true
}

func switchLossLink(w *truth, _ int) bool {
	if w.setting == voterLoses {
		return false
	}
	w.isCut = !w.isCut
	return true
}

// finish reports whether a task was open, and closes it.
func finish(isOpen *bool) bool {
	wasOpen := *isOpen
	*isOpen = false
	return wasOpen
}

// isRevocationLost reports whether the administrator has to revoke the clearance again, because no linked node knows of that.
func (w *truth) isRevocationLost() bool {
	isReported := w.isPostLinked() && w.knows(atPost, clearanceTopic)
	return w.decided[clearanceTopic] == clearanceRevoked && !w.knows(atHome, clearanceTopic) && !isReported
}

func confirmClearances(w *truth, _ int) bool {
	if !finish(&w.areClearancesUnconfirmed) {
		return false
	}
	if w.isRevocationLost() {
		w.known[atHome][clearanceTopic] = clearanceRevoked
	}
	return true
}

// confirmRest ends the marks. As the runbook says, the administrator has confirmed the post before, and repeats what no copy knew.
// A clearance that no copy knew stays lost.
func confirmRest(w *truth, _ int) bool {
	if w.isCut || w.isPostUnconfirmed || w.areClearancesUnconfirmed || !finish(&w.isRestUnconfirmed) {
		return false
	}
	if !w.knows(w.findCentre(), clearanceTopic) {
		w.decided[clearanceTopic] = clearanceRevoked
	}
	for topic := clearanceTopic; topic < topicCount; topic++ {
		w.known[atHome][topic] = w.decided[topic]
	}
	return true
}

// lossKinds are the steps of a story with a loss. Each decision lasts, so that it can lie between a backup and its restore.
var lossKinds = []stepKind{
	{name: "refer", weight: 3, subjects: personNames, play: (*player).referTraveller, apply: atDesk(refer)},
	{name: "confirm", weight: 1, subjects: personNames, play: playAtDesk(secondLine.confirm), apply: atDesk(confirm)},
	{name: "confirm at home", weight: 1, subjects: personNames, play: playAtCentre(secondLine.confirm), apply: atCentre(confirm)},
	{name: "arrest", weight: 3, subjects: personNames, play: playAtDesk(secondLine.arrest), apply: atDesk(arrest)},
	{name: "arrest at home", weight: 3, subjects: personNames, play: playAtCentre(secondLine.arrest), apply: atCentre(arrest)},
	{
		name: "confirm and arrest", weight: 6, subjects: personNames, play: playAtDesk(secondLine.confirmAndArrest),
		apply: atDesk(confirmAndArrest),
	},
	{name: "rule out", weight: 4, subjects: personNames, play: playAtDesk(secondLine.ruleOut), apply: atDesk(ruleOut)},
	{name: "rule out at home", weight: 4, subjects: personNames, play: playAtCentre(secondLine.ruleOut), apply: atCentre(ruleOut)},
	{
		name: "rule out by fingerprints at home", weight: 16, subjects: personNames, play: playAtCentre(secondLine.ruleOutPrisoner),
		apply: atCentre(ruleOutPrisoner),
	},
	{name: "release", weight: 3, subjects: personNames, play: playAtDesk(secondLine.release), apply: atDesk(release)},
	{name: "release at home", weight: 3, subjects: personNames, play: playAtCentre(secondLine.release), apply: atCentre(release)},
	{name: "give", weight: 32, subjects: []string{"clearance"}, play: (*player).giveClearance, apply: giveClearance},
	{name: "revoke", weight: 16, subjects: []string{"clearance"}, play: (*player).revokeClearance, apply: revokeClearance},
	{name: "lift", weight: 1, subjects: warrantNames, play: (*player).liftForGood, apply: liftForGood},
	{name: "erase", weight: 4, subjects: warrantNames, play: (*player).eraseWarrant, apply: erase},
	{name: "refuse", weight: 1, subjects: warrantNames, play: (*player).refuseWarrant, apply: refuse},
	{name: "disable", weight: 1, subjects: []string{"account"}, play: (*player).disableAccount, apply: disable},
	{name: "switch", weight: 1, subjects: []string{"link"}, play: (*player).switchAfterLoss, apply: switchLossLink},

	{name: "back up", weight: 3, subjects: []string{"home"}, play: (*player).backUp, apply: backUp},
	{name: "restore", weight: 2, subjects: stateNames, play: (*player).restore, apply: restore},
	{name: "recover", weight: 1, subjects: stateNames, play: (*player).recoverVoter, apply: recoverVoter},

	{name: "confirm", weight: 4, subjects: []string{"post"}, play: (*player).confirmPost, apply: func(w *truth, _ int) bool {
		return finish(&w.isPostUnconfirmed)
	}},
	{name: "sign for", weight: 4, subjects: []string{"partner"}, play: (*player).signAndResume, apply: func(w *truth, _ int) bool {
		return !w.isCut && finish(&w.isUnsigned)
	}},
	{name: "confirm", weight: 4, subjects: []string{"clearances"}, play: (*player).confirmClearances, apply: confirmClearances},
	{name: "confirm", weight: 4, subjects: []string{"rest"}, play: (*player).confirmRest, apply: confirmRest},
	{name: "compare again", weight: 3, subjects: personNames, play: (*player).compareAgain, apply: compareAgain},
}

// closingKinds counts the last kinds, which put things right after a loss.
const closingKinds = 5

func isLoss(kind *stepKind) bool { return kind.name == "restore" || kind.name == "recover" }

// listClosingSteps returns what is left to do at the end of a story. The rule is checked after these steps too.
func listClosingSteps(w truth, story []step) (closing []step) {
	for _, s := range story {
		w.takeStep(s)
	}
	for i := range lossKinds {
		kind := &lossKinds[i]
		isDue := i >= len(lossKinds)-closingKinds || (kind.name == "switch" && w.isCut)
		for subject := range kind.subjects {
			if next := (step{kind, subject}); isDue && w.takeStep(next) {
				closing = append(closing, next)
			}
		}
	}
	return closing
}

// drawLossStory returns some decisions, a loss, and some further steps, of which one may be a second loss.
func drawLossStory(random *rand.Rand, w truth) (story []step) {
	lossAt := 5 + random.IntN(7)
	for length := lossAt + 1 + random.IntN(7); len(story) < length; {
		var choices []step
		for i := range lossKinds {
			kind := &lossKinds[i]
			isDue := isLoss(kind) == (len(story) == lossAt) || (len(story) > lossAt && w.losses < 2)
			for subject := range kind.subjects {
				if trial, next := w, (step{kind, subject}); isDue && trial.takeStep(next) {
					choices = append(choices, slices.Repeat([]step{next}, next.weigh(story))...)
				}
			}
		}
		if len(choices) == 0 {
			break
		}
		next := choices[random.IntN(len(choices))]
		w.takeStep(next)
		story = append(story, next)
	}
	return story
}

// weigh returns how often a step is drawn after a story. The namesake has the most decisions ahead of him, so he is referred first as a
// rule. A backup is most telling right after a decision that a later one can take back.
func (s step) weigh(story []step) int {
	isReversible := len(story) > 0 && slices.Contains([]string{"give", "confirm and arrest"}, story[len(story)-1].kind.name)
	switch {
	case s.kind.name == "refer" && s.subject == namesake, s.kind.name == "back up" && isReversible:
		return 8 * s.kind.weight
	case isLoss(s.kind) && s.subject == lastState:
		return 2 * s.kind.weight
	}
	return s.kind.weight
}
