//go:build e2e

package e2e

import "slices"

// This file is a model of an alert's life, written from the manual. It shares no code with the product.

// modelAlert is an entry as its owner knows it.
type modelAlert struct {
	id, action  string
	name, birth string
	// identity counts the corrections of name and birth.
	identity      int
	listsPassport bool
	// ending is a kind, "unstated" or "suspended", or "" while the alert is in force.
	ending            string
	withdrawn, erased bool
}

// modelCase is one traveller's referral on one alert.
type modelCase struct {
	id, receipt string
	alert       *modelAlert
	// shown is the alert as the officer's lead showed it. Cases with one query are about one traveller.
	shown modelAlert
	query string
	// confirmed holds what each person saw whose confirmation counts.
	confirmed map[string]modelAlert
	measure   string
	dismissed bool
	// dismissedOn is the identity that was ruled out, and cleared tells that the traveller has a clearance for it.
	dismissedOn int
	cleared     bool
	// lapsed tells that the alert has ended in a way that frees the traveller, which no later change undoes.
	lapsed bool
	// blind tells that a cut-off post confirmed it, and that the alert had ended when the home heard of that.
	blind bool
}

func (a *modelAlert) stopsTravellers() bool { return a.action == "arrest" || a.action == "refuse" }

func (c *modelCase) isHit() bool {
	if c.alert.stopsTravellers() {
		return len(c.confirmed) == 2
	}
	return len(c.confirmed) == 1
}

func (c *modelCase) inCustody() bool { return c.measure == "arrested" || c.measure == "handed_over" }

func (c *modelCase) hasLeft() bool { return c.measure == "released" || c.measure == "refused" }

func (c *modelCase) isHeld() bool {
	return c.inCustody() || (c.isHit() && c.alert.stopsTravellers() && !c.hasLeft())
}

func (c *modelCase) isOver() bool { return c.dismissed || c.lapsed || c.hasLeft() }

func (c *modelCase) isOpen() bool { return !c.isOver() && !c.isHit() && c.alert.ending == "" }

// mayArrest is one side of the promise: an arrest needs a live alert and valid confirmations.
func (c *modelCase) mayArrest() bool {
	return c.alert.action == "arrest" && c.alert.ending == "" && c.isHit() && !c.lapsed
}

// mustStay is the other side: nobody may order this traveller's release.
func (c *modelCase) mustStay() bool {
	return !c.isOver() && c.alert.action != "discreet_check" && (c.isHeld() || c.isOpen())
}

// lifeModel holds the alerts on one wanted person, and the cases that they have raised.
type lifeModel struct {
	alerts []*modelAlert
	cases  []*modelCase
}

func (m *lifeModel) travellerMustStay(c *modelCase) bool {
	return slices.ContainsFunc(m.cases, func(other *modelCase) bool { return other.query == c.query && other.mustStay() })
}

func (m *lifeModel) listLiveCases(a *modelAlert) []*modelCase {
	return slices.DeleteFunc(slices.Clone(m.cases), func(c *modelCase) bool { return c.alert != a || c.isOver() })
}

func (m *lifeModel) end(a *modelAlert, ending string) {
	a.ending = ending
	for _, c := range m.listLiveCases(a) {
		c.lapsed = ending == "lifted" || ending == "mistaken" || !c.isHeld()
	}
}

func (m *lifeModel) correct(a *modelAlert, name, birth string) {
	a.name, a.birth = name, birth
	a.identity++
	for _, c := range m.listLiveCases(a) {
		clear(c.confirmed)
	}
}

func (m *lifeModel) merge(duplicate, into *modelAlert) {
	duplicate.ending, duplicate.withdrawn = "merged", true
	into.listsPassport = into.listsPassport || duplicate.listsPassport
	for _, c := range m.listLiveCases(duplicate) {
		c.alert = into
	}
}

// expectOrder returns the order for a case. "wait" stands for every order that asks for a verdict.
func (m *lifeModel) expectOrder(c *modelCase) string {
	isExecuted := c.alert.ending == "executed" && c.alert.action == "arrest" && c.isHit() && !c.blind
	switch {
	case c.hasLeft(), c.dismissed && !c.inCustody():
		return "none"
	case c.isOver() && m.travellerMustStay(c):
		return "other_lead"
	case c.isOver():
		return "release"
	case c.isOpen():
		return "wait"
	case c.alert.ending != "" && !isExecuted:
		return "call_owner"
	case c.measure == "handed_over":
		return "none"
	case isExecuted:
		return "hand_over"
	}
	return "act"
}

// allows reports whether a measure other than the release may be recorded without the owner's word.
func (c *modelCase) allows(measure string) bool {
	switch {
	case c.isOver() || !c.isHit():
		return false
	case measure == "refused":
		return c.alert.action == "refuse" && c.alert.ending == ""
	case measure == "handed_over":
		return c.alert.action == "arrest" && (c.alert.ending == "" || (c.alert.ending == "executed" && !c.blind))
	}
	return c.mayArrest()
}

// isCleared reports whether the bearer of the person's passport passes an alert.
func (m *lifeModel) isCleared(a *modelAlert) bool {
	clears := func(c *modelCase) bool { return c.alert == a && c.cleared && c.dismissedOn == a.identity }
	return !a.listsPassport && slices.ContainsFunc(m.cases, clears)
}
