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
)

func (s stage) isAtPost() bool { return s == waiting || s == confirmed || s == arrested }

// truth is the state of a story. inForce is by warrant, and so is atDesk, which lags behind while the link is cut.
type truth struct {
	stages          [3]stage
	inForce, atDesk [3]bool
	hasAlias, isCut bool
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
	case !w.isSought(person):
		return "release"
	case at == waiting:
		return "decide"
	}
	return "act"
}

// stepKind is something that a user does to a warrant or a traveller. A mistake comes with its correction, so it changes no truth.
type stepKind struct {
	name     string
	subjects []string
	// apply changes the truth, or reports false if the step makes no sense now.
	apply func(w *truth, subject int) bool
	// play takes the step through the API.
	play func(p *player, subject int)
	// isUnmended marks a mistake that Vigie cannot take back. Only -unmended draws it.
	isUnmended bool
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

var stepKinds = []stepKind{
	{name: "refer", subjects: personNames, play: (*player).referTraveller, apply: func(w *truth, person int) bool {
		return w.moveIf(w.atDesk[foundBy[person]], person, absent, waiting)
	}},
	{name: "confirm", subjects: personNames, play: (*player).confirmTraveller, apply: func(w *truth, person int) bool {
		return w.moveIf(person != namesake && w.isSought(person), person, waiting, confirmed)
	}},
	{name: "rule out", subjects: personNames, play: (*player).ruleOutTraveller, apply: func(w *truth, person int) bool {
		return w.moveIf(person == namesake && w.isSought(person), person, waiting, ruledOut)
	}},
	{name: "arrest", subjects: personNames, play: (*player).arrestTraveller, apply: func(w *truth, person int) bool {
		return w.moveIf(w.isSought(person), person, confirmed, arrested)
	}},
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
	{name: "lift", subjects: warrantNames, play: (*player).liftWarrant, apply: func(w *truth, warrant int) bool {
		wasInForce := w.inForce[warrant]
		w.inForce[warrant] = false
		return wasInForce
	}},
	{name: "switch", subjects: []string{"link"}, play: (*player).switchLink, apply: func(w *truth, _ int) bool {
		w.isCut = !w.isCut
		return true
	}},
	{name: "lift and relist", subjects: warrantNames, play: (*player).liftAndRelist, apply: isInForce},
	{name: "suspend and resume", subjects: warrantNames, play: (*player).suspendAndResume, apply: isInForce},
	{
		name: "join and rule out", subjects: personNames, play: (*player).joinAndRuleOut, isUnmended: true,
		apply: func(w *truth, person int) bool {
			return w.moveIf(person == namesake && w.stages[smuggler].isAtPost() && w.atDesk[firstWarrant], person, absent, ruledOut)
		},
	},
	{
		name: "dispute and confirm", subjects: personNames, play: (*player).disputeAndConfirm, isUnmended: true,
		apply: func(w *truth, person int) bool {
			return w.moveIf(person != namesake && w.isSought(person), person, waiting, confirmed)
		},
	},
	{
		name: "merge and part", subjects: warrantNames, play: (*player).mergeAndPart, isUnmended: true,
		apply: func(w *truth, warrant int) bool {
			return warrant == cousinsWarrant && w.inForce[warrant] && w.inForce[firstWarrant]
		},
	},
}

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
	return true
}

// drawStory returns up to length steps that make sense.
func drawStory(random *rand.Rand, length int, isDrawn func(*stepKind) bool) (story []step) {
	w := newTruth()
	for range 8 * length {
		kind := &stepKinds[random.IntN(len(stepKinds))]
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
func shrinkStory(story []step, fails func([]step) bool) []step {
	for i := len(story) - 1; i >= 0; i-- {
		shorter := slices.Concat(story[:i], story[i+1:])
		w := newTruth()
		makesSense := !slices.ContainsFunc(shorter, func(s step) bool { return !w.takeStep(s) })
		if makesSense && fails(shorter) {
			story = shorter
		}
	}
	return story
}
