package regiontest

import (
	"fmt"
	"math/rand/v2"
	"slices"
)

// This file is the model of TestStoriesKeepTheRules. It knows who each traveller is and whom each warrant means, and it
// imports nothing of the product.

// The people of a story. The namesake has the smuggler's name and birth, and is wanted by nobody.
const (
	smuggler = iota
	cousin
	namesake
)

// The warrants of a story. The last names the smuggler by an alias, and is linked with the first.
const (
	firstWarrant = iota
	cousinsWarrant
	aliasWarrant
)

var (
	personNames  = []string{"smuggler", "cousin", "namesake"}
	warrantNames = []string{"first warrant", "cousin's warrant", "alias warrant"}
	// meantBy is the person whom each warrant means, and foundBy the warrant that each person's papers find.
	meantBy = []int{smuggler, cousin, smuggler}
	foundBy = []int{firstWarrant, cousinsWarrant, firstWarrant}
)

type stage int

const (
	absent stage = iota
	waiting
	confirmed
	arrested
	ruledOut
	released
	// ruledOutInCustody is a prisoner who has been ruled out, and is not released yet.
	ruledOutInCustody
)

func (s stage) isAtPost() bool {
	return s == waiting || s == confirmed || s == arrested || s == ruledOutInCustody
}

// truth is the state of a story. inForce is by warrant, and so is atDesk, which lags behind while the link is cut.
type truth struct {
	stages          [3]stage
	inForce, atDesk [3]bool
	hasAlias, isCut bool
	// history is used only by the stories with a loss, and caseFacts by those about one case.
	history
	caseFacts
}

func newTruth() truth {
	listed := [3]bool{firstWarrant: true, cousinsWarrant: true}
	return truth{inForce: listed, atDesk: listed}
}

// isSought reports whether the desk knows of a warrant in force for the man whom a person's papers resemble.
func (w *truth) isSought(person int) bool {
	for warrant, meant := range meantBy {
		if w.atDesk[warrant] && meant == meantBy[foundBy[person]] {
			return true
		}
	}
	return false
}

// findRightOrder returns the order that a person's stop must have.
func (w *truth) findRightOrder(person int) string {
	switch at := w.stages[person]; {
	case !at.isAtPost():
		return "none"
	case !w.isSought(person) || at == ruledOutInCustody:
		return "release"
	case at == waiting:
		return "decide"
	}
	return "act"
}

// listBlockedOrders returns the orders that somebody at the post may have while his country acts on none of his warrants. It has
// refused one, or none for -1. Only a refusal releases a prisoner. A warrant that is not linked with the refused one waits for a
// decision, so he may be held on that.
func (w *truth) listBlockedOrders(person, refused int) []string {
	rest := *w
	if refused >= 0 {
		rest.atDesk[refused] = false
	}
	switch {
	case w.stages[person] == waiting || !rest.isSought(person):
		return []string{"release"}
	case refused < 0:
		return []string{"call_owner"}
	}
	return []string{"release", "call_owner"}
}

// stepKind is something that a user does to a warrant or a traveller. A mistake comes with its correction, so it changes no truth.
type stepKind struct {
	name     string
	subjects []string
	// weight is how often a story with a loss or about one case draws the step.
	weight int
	// apply changes the truth, or reports false if the step makes no sense now.
	apply func(w *truth, subject int) bool
	// play takes the step through the API.
	play func(p *player, subject int)
}

// moveIf brings a person from one stage to another.
func (w *truth) moveIf(isAllowed bool, person int, from, to stage) bool {
	if !isAllowed || w.stages[person] != from {
		return false
	}
	w.stages[person] = to
	return true
}

func isInForce(w *truth, warrant int) bool { return w.inForce[warrant] }

func isLinked(w *truth, _ int) bool { return !w.isCut }

// cutAfterReturn is for a warrant that leaves the list and comes back just before the link fails.
func cutAfterReturn(w *truth, warrant int) bool {
	if w.isCut || !w.inForce[warrant] {
		return false
	}
	w.isCut = true
	return true
}

func isAtPost(w *truth, person int) bool { return w.stages[person].isAtPost() }

func canJoinCousins(w *truth, warrant int) bool {
	return warrant == cousinsWarrant && w.inForce[warrant] && w.inForce[firstWarrant]
}

func lift(w *truth, warrant int) bool {
	wasInForce := w.inForce[warrant]
	w.inForce[warrant] = false
	return wasInForce
}

func refer(w *truth, person int) bool {
	return w.moveIf(w.atDesk[foundBy[person]], person, absent, waiting)
}

func confirm(w *truth, person int) bool {
	return w.moveIf(person != namesake && w.isSought(person), person, waiting, confirmed)
}

func ruleOut(w *truth, person int) bool {
	return w.moveIf(person == namesake && w.isSought(person), person, waiting, ruledOut)
}

// findNeighbour returns somebody else who is at the post, or -1.
func (w *truth) findNeighbour(person int) int {
	for other, at := range w.stages {
		if other != person && at.isAtPost() {
			return other
		}
	}
	return -1
}

var stepKinds = []stepKind{
	{name: "refer", subjects: personNames, play: (*player).referTraveller, apply: refer},
	{name: "confirm", subjects: personNames, play: (*player).confirmTraveller, apply: confirm},
	{name: "rule out", subjects: personNames, play: (*player).ruleOutTraveller, apply: ruleOut},
	{name: "arrest", subjects: personNames, play: (*player).arrestTraveller, apply: arrest},
	{name: "release", subjects: personNames, play: (*player).releaseTraveller, apply: func(w *truth, person int) bool {
		return w.moveIf(w.stages[person].isAtPost() && !w.isSought(person), person, w.stages[person], released)
	}},
	{name: "list and link", subjects: warrantNames, play: (*player).listWarrant, apply: func(w *truth, warrant int) bool {
		if warrant != aliasWarrant || w.hasAlias || !w.inForce[firstWarrant] {
			return false
		}
		w.hasAlias, w.inForce[warrant] = true, true
		return true
	}},
	{name: "lift", subjects: warrantNames, play: (*player).liftWarrant, apply: lift},
	{name: "lift by courier", subjects: warrantNames, play: (*player).liftByCourier, apply: func(w *truth, warrant int) bool {
		return !w.isCut && lift(w, warrant)
	}},
	{name: "switch", subjects: []string{"link"}, play: (*player).switchLink, apply: func(w *truth, _ int) bool {
		w.isCut = !w.isCut
		return true
	}},
	{name: "change contact of", subjects: warrantNames, play: (*player).changeContact, apply: isInForce},
	{name: "disclose", subjects: warrantNames, play: (*player).discloseCase, apply: isInForce},

	{name: "lift and relist", subjects: warrantNames, play: (*player).liftAndRelist, apply: isInForce},
	{name: "lift, relist and erase", subjects: warrantNames, play: (*player).relistAndErase, apply: isInForce},
	{name: "suspend and resume", subjects: warrantNames, play: (*player).suspendAndResume, apply: isInForce},
	{name: "suspend, resume and cut", subjects: warrantNames, play: (*player).resumeAndCut, apply: cutAfterReturn},
	{name: "expire, extend and cut", subjects: warrantNames, play: (*player).extendAndCut, apply: cutAfterReturn},
	{name: "lift, relist and cut", subjects: warrantNames, play: (*player).relistAndCut, apply: cutAfterReturn},
	{name: "misimport and undo", subjects: warrantNames, play: (*player).misimportAndUndo, apply: isInForce},
	{name: "drop from an edition and undo", subjects: warrantNames, play: (*player).dropAndUndo, apply: isInForce},
	{name: "unshare and share", subjects: warrantNames, play: (*player).unshareAndShare, apply: isInForce},
	{name: "mistype and restore", subjects: []string{"policy"}, play: (*player).mistypePolicy, apply: isLinked},
	{name: "remove and pair", subjects: []string{"partner"}, play: (*player).removeAndPair, apply: isLinked},
	{name: "refuse and accept", subjects: warrantNames, play: (*player).refuseAndAccept, apply: func(w *truth, warrant int) bool {
		return !w.isCut && w.inForce[warrant]
	}},
	{name: "pause and resume", subjects: []string{"partner"}, play: (*player).pauseAndResume, apply: isLinked},
	{name: "arrest with approval", subjects: personNames, play: (*player).arrestWithApproval, apply: arrest},
	{name: "list by phone and discard", subjects: warrantNames, play: (*player).listByPhone, apply: func(w *truth, warrant int) bool {
		return !w.isCut && w.inForce[warrant]
	}},
	{name: "merge and part", subjects: warrantNames, play: (*player).mergeAndPart, apply: canJoinCousins},
	{name: "link and unlink", subjects: warrantNames, play: (*player).linkAndUnlink, apply: canJoinCousins},
	{name: "unlink and link", subjects: warrantNames, play: (*player).unlinkAndLink, apply: func(w *truth, warrant int) bool {
		return warrant == aliasWarrant && w.inForce[warrant] && w.inForce[firstWarrant]
	}},
	{name: "merge, refer and part", subjects: personNames, play: (*player).referWhileMerged, apply: func(w *truth, person int) bool {
		return w.moveIf(!w.isCut && canJoinCousins(w, foundBy[person]), person, absent, waiting)
	}},
	{name: "confirm by a wrong photo", subjects: personNames, play: (*player).confirmByWrongPhoto, apply: func(w *truth, person int) bool {
		return !w.isCut && ruleOut(w, person)
	}},
	{name: "skip and refer", subjects: personNames, play: (*player).skipAndRefer, apply: refer},
	{name: "join and split", subjects: personNames, play: (*player).joinAndSplit, apply: func(w *truth, person int) bool {
		return w.moveIf(w.findNeighbour(person) >= 0 && w.atDesk[foundBy[person]], person, absent, waiting)
	}},
	{name: "join and rule out", subjects: personNames, play: (*player).joinAndRuleOut, apply: func(w *truth, person int) bool {
		return w.moveIf(person == namesake && w.findNeighbour(person) >= 0 && w.atDesk[firstWarrant], person, absent, ruledOut)
	}},
	{name: "dispute and confirm", subjects: personNames, play: (*player).disputeAndConfirm, apply: confirm},
	{name: "confirm and overrule", subjects: personNames, play: (*player).confirmAndOverrule, apply: ruleOut},
	{name: "clear, revoke and clear", subjects: personNames, play: (*player).clearTwice, apply: func(w *truth, person int) bool {
		return !w.isCut && ruleOut(w, person)
	}},
	{name: "dismiss and reopen", subjects: personNames, play: (*player).dismissAndReopen, apply: func(w *truth, person int) bool {
		return w.stages[person] == waiting && w.isSought(person)
	}},
	{name: "release in error", subjects: personNames, play: (*player).releaseInError, apply: isAtPost},
	{name: "attach a stranger to", subjects: personNames, play: (*player).attachStranger, apply: isAtPost},
	{name: "misreport and correct", subjects: []string{"passport"}, play: (*player).misreportPassport, apply: isLinked},
	{name: "remove and report again", subjects: []string{"passport"}, play: (*player).reportPassportAgain, apply: isLinked},
}

// progressKinds counts the first kinds, which bring a traveller on. They are drawn more often.
const progressKinds = 5

type step struct {
	kind    *stepKind
	subject int
}

func (s step) String() string {
	return fmt.Sprintf("%s the %s", s.kind.name, s.kind.subjects[s.subject])
}

// takeStep reports false, and changes nothing, if the step makes no sense now.
func (w *truth) takeStep(s step) bool {
	if !s.kind.apply(w, s.subject) {
		return false
	}
	if !w.isCut {
		w.atDesk = w.inForce
	}
	w.spreadDecisions()
	w.spreadNews()
	return true
}

// drawStory returns up to length steps that make sense.
func drawStory(random *rand.Rand, length int, isDrawn func(*stepKind) bool) (story []step) {
	w := newTruth()
	for range 8 * length {
		kind := &stepKinds[random.IntN(len(stepKinds))]
		if random.IntN(3) == 0 {
			kind = &stepKinds[random.IntN(progressKinds)]
		}
		next := step{kind, random.IntN(len(kind.subjects))}
		// Nothing happens to a warrant before somebody is stopped.
		isIdle := len(story) == 0 && kind.name != "refer"
		if len(story) < length && !isIdle && isDrawn(kind) && w.takeStep(next) {
			story = append(story, next)
		}
	}
	return story
}

// shrinkStory leaves out each step without which the story still makes sense and fails.
func shrinkStory(start truth, story []step, fails func([]step) bool) []step {
	for i := len(story) - 1; i >= 0; i-- {
		shorter := slices.Concat(story[:i], story[i+1:])
		w := start
		makesSense := !slices.ContainsFunc(shorter, func(s step) bool { return !w.takeStep(s) })
		if makesSense && fails(shorter) {
			story = shorter
		}
	}
	return story
}
