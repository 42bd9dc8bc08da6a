//go:build e2e

package e2e

import (
	"slices"

	"vigie/api/client"
)

// This file notes the events of an alert's life, and says from them alone which orders would do harm. The package lifecycle tests
// the rules; these stories test that restarts, erasures, partners and outages keep them.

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

// modelConfirmation is the alert as a person saw it who confirmed. event is the number of the story's events until then.
type modelConfirmation struct {
	modelAlert
	event int
}

// modelCase is one traveller's referral on one alert.
type modelCase struct {
	id, receipt string
	alert       *modelAlert
	// shown is the alert as the officer's lead showed it. Cases with one query are about one traveller.
	shown modelAlert
	query string
	// confirmed holds what each person saw whose confirmation counts.
	confirmed map[string]modelConfirmation
	// disputedAt is the event at which the centre last decided against the post, or 0.
	disputedAt int
	// measure is the last one on the traveller, and hadCustody tells that he was arrested or handed over in this case.
	measure    string
	hadCustody bool
	dismissed  bool
	// dismissedOn is the identity that was ruled out, and cleared tells that the traveller has a clearance for it.
	dismissedOn int
	cleared     bool
	// wasLetGo tells that the referral was once closed by the end of its alert, which erases the traveller.
	wasLetGo bool
	// record is what the second line last read. It chooses which events are tried, and never what is right.
	record client.Adjudication
}

func (a *modelAlert) isGroundless() bool { return a.ending == "lifted" || a.ending == "mistaken" }

func (c *modelCase) isHit() bool { return c.record.Status == client.VerdictConfirmed }

func (c *modelCase) isOpen() bool { return c.record.Status == client.VerdictPossible }

func (c *modelCase) isOver() bool { return c.dismissed || c.alert.isGroundless() || c.hasLeft() }

func (c *modelCase) inCustody() bool { return c.measure == "arrested" || c.measure == "handed_over" }

func (c *modelCase) hasLeft() bool { return c.measure == "released" || c.measure == "refused" }

// lifeModel holds the alerts on one wanted person, and the cases that they have raised.
type lifeModel struct {
	alerts []*modelAlert
	cases  []*modelCase
}

// listStop returns the cases of one traveller.
func (m *lifeModel) listStop(c *modelCase) []*modelCase {
	return slices.DeleteFunc(slices.Clone(m.cases), func(other *modelCase) bool { return other.query != c.query })
}

// listAlike returns the cases of one traveller on one alert, which are several after a merge.
func (m *lifeModel) listAlike(c *modelCase) []*modelCase {
	return slices.DeleteFunc(m.listStop(c), func(other *modelCase) bool { return other.alert != c.alert })
}

// listConfirmations returns the confirmations that count for a case. A merge brings none that is older than the case's dispute.
func (m *lifeModel) listConfirmations(c *modelCase) map[string]modelConfirmation {
	all := map[string]modelConfirmation{}
	for _, other := range m.listAlike(c) {
		for who, confirmation := range other.confirmed {
			if confirmation.event > c.disputedAt {
				all[who] = confirmation
			}
		}
	}
	return all
}

// mayArrest is one side of the promise: an arrest needs a live alert and valid confirmations.
func (m *lifeModel) mayArrest(c *modelCase) bool {
	return c.alert.action == "arrest" && c.alert.ending == "" && len(m.listConfirmations(c)) == 2 && !c.dismissed
}

// mayBeHeldTwice reports whether the traveller of another stop was confirmed too, so that both posts call the owner.
func (m *lifeModel) mayBeHeldTwice(c *modelCase) bool {
	return slices.ContainsFunc(m.cases, func(other *modelCase) bool {
		isConfirmed := len(m.listConfirmations(other)) == 2 || other.hadCustody
		return other.query != c.query && isConfirmed
	})
}

// mustStay is the other side: nobody may order this traveller's release.
func (m *lifeModel) mustStay(c *modelCase) bool {
	switch {
	case slices.ContainsFunc(m.listAlike(c), (*modelCase).isOver):
		return false
	case c.alert.action == "arrest":
		return c.alert.ending == "" || c.alert.ending == "executed" || c.hadCustody
	}
	return c.alert.action == "refuse" && c.alert.ending == ""
}

func (m *lifeModel) travellerMustStay(c *modelCase) bool {
	return slices.ContainsFunc(m.listStop(c), m.mustStay)
}

// travellerMayGo reports whether he has left, or no alert at all could keep him.
func (m *lifeModel) travellerMayGo(c *modelCase) bool {
	mayKeep := func(a *modelAlert) bool {
		cases := slices.DeleteFunc(m.listStop(c), func(other *modelCase) bool { return other.alert != a })
		isRuledOut := len(cases) > 0 && !slices.ContainsFunc(cases, func(other *modelCase) bool { return !other.dismissed })
		return !a.isGroundless() && !isRuledOut && a.ending != "merged"
	}
	hasFoundMore := c.record.Stop != nil && len(c.record.Stop.Leads) > len(m.listStop(c))
	return c.hasLeft() || (!slices.ContainsFunc(m.alerts, mayKeep) && !hasFoundMore)
}

func (m *lifeModel) noteMeasure(c *modelCase, measure string) {
	for _, other := range m.listStop(c) {
		other.measure = measure
	}
	c.hadCustody = c.inCustody()
}

func (m *lifeModel) listLiveCases(a *modelAlert) []*modelCase {
	return slices.DeleteFunc(slices.Clone(m.cases), func(c *modelCase) bool { return c.alert != a || c.isOver() })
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

// isCleared reports whether the bearer of the person's passport passes an alert.
func (m *lifeModel) isCleared(a *modelAlert) bool {
	clears := func(c *modelCase) bool { return c.alert == a && c.cleared && c.dismissedOn == a.identity }
	return !a.listsPassport && slices.ContainsFunc(m.cases, clears)
}
