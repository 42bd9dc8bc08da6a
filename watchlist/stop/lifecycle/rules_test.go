package lifecycle

import (
	"slices"
	"strings"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// openings are the situations from which every sequence of events is tried. "1A officer" is the officer's confirmation that the
// first traveller is the person of alert A.
var openings = []string{
	"",
	"1 referred, 1A officer",
	"1 referred, 1A officer, 1A supervisor, 1A arrested",
	"B suspended, 1 referred, 1A supervisor, 1A officer, 1A arrested, B in force",
	"1 referred, 1A officer, 1A supervisor, 1A handed_over, 2 referred, 2A officer, 2A supervisor",
	"2 referred, link, 2A officer",
	"B suspended, link, 2 referred, 2A officer, 2A supervisor, 2A arrested, B in force",
}

// TestEverySequenceKeepsTheRules tries every sequence of three events after each opening, and of four without -short. It does so for
// two listed persons, and for one with two warrants. The four rules of the manual are judged from the events alone.
func TestEverySequenceKeepsTheRules(t *testing.T) {
	depth := 4
	if !testkit.RunsSize(testkit.Large) {
		depth = 3
	}
	for _, opening := range openings {
		for name, isLinked := range map[string]bool{"two persons": false, "two warrants": true} {
			t.Run(name+": "+opening, func(t *testing.T) {
				t.Parallel()
				x := explorer{t: t, events: listEvents()}
				x.explore(x.open(newWorld(isLinked), opening), depth)
				t.Logf("%d sequences", x.count)
			})
		}
	}
}

type explorer struct {
	t      *testing.T
	events []event
	path   []string
	count  int
}

func (x *explorer) open(w world, opening string) world {
	for name := range strings.SplitSeq(opening, ", ") {
		i := slices.IndexFunc(x.events, func(e event) bool { return e.name == name })
		if name != "" && !x.advance(&w, x.events[i]) {
			x.t.Fatalf("%q can't happen", name)
		}
	}
	return w
}

func (x *explorer) explore(w world, depth int) {
	if depth == 0 {
		x.count++
		return
	}
	next := new(world)
	for _, e := range x.events {
		*next = w
		if x.advance(next, e) {
			x.explore(*next, depth-1)
			x.path = x.path[:len(x.path)-1]
		}
	}
}

// advance lets an event happen, does what the nodes then do by themselves, and judges the orders.
func (x *explorer) advance(w *world, e event) bool {
	w.now++
	if !e.happen(w) {
		return false
	}
	x.path = append(x.path, e.name)
	if w.isCutOff {
		w.refreshStop(&w.home, 1)
	}
	for traveller := range 2 {
		s := w.findSite(traveller)
		stop := w.refreshStop(s, traveller)
		if stop == nil {
			continue
		}
		// A node can't search for an alert before it has heard of it. After any other event the order must be right at once.
		if e.name != "link" && !strings.HasSuffix(e.name, "in force") {
			x.newJudge(w, traveller, stop).checkNoWrongRelease()
		}
		w.searchAgain(traveller, stop)
		j := x.newJudge(w, traveller, w.refreshStop(s, traveller))
		j.require(!slices.ContainsFunc(j.stop, (*Lead).HasChanged), "the stop never settles")
		j.checkNoWrongRelease()
		j.checkNoWrongArrest()
		j.checkThePastStays()
		j.checkCustodyIsTold()
		j.checkDoubtsGoToTheOwner()
	}
	return true
}

// judge holds the orders for one traveller against the events.
type judge struct {
	*explorer
	travellerEvents
	traveller int
	isLinked  bool
	alerts    *[2]alertEvents
	stop      Stop
	// order is the stop's, which the lead from gives. orders are those of the stop's records.
	from   *Lead
	order  Instruction
	orders []Instruction
}

func (x *explorer) newJudge(w *world, traveller int, stop Stop) *judge {
	j := &judge{
		explorer: x, travellerEvents: w.events.travellers[traveller], traveller: traveller, isLinked: w.events.isLinked,
		alerts: w.findKnownAlerts(traveller), stop: stop,
	}
	for _, l := range stop {
		j.orders = append(j.orders, Instruct(l.Record, l.Alert))
	}
	j.from, j.order = ChooseOrder(stop, func(l *Lead) Instruction { return j.orders[slices.Index(stop, l)] })
	return j
}

func (j *judge) require(holds bool, fault string) {
	if !holds {
		j.t.Fatalf("traveller %d, order %s: %s, after\n%s", j.traveller+1, j.order.Order, fault, strings.Join(j.path, ", "))
	}
}

func (j *judge) isRuledOut(alert int) bool {
	return j.leads[alert].isRuledOut || (j.isLinked && j.leads[1-alert].wasRuledOut)
}

func (j *judge) isGroundless(alert int) bool {
	return j.alerts[alert].end == watchlist.EndLifted || j.alerts[alert].end == watchlist.EndMistaken
}

// isConfirmed reports whether both people have confirmed the traveller as the identity that an alert, or a linked one, has now.
func (j *judge) isConfirmed(alert int) bool {
	stands := func(on, role int) bool { return j.leads[on].confirmed[role] == j.alerts[on].corrections+1 }
	otherCounts := j.isLinked && j.alerts[1-alert].end != watchlist.EndMistaken
	for role := range roles {
		if !stands(alert, role) && !(otherCounts && stands(1-alert, role)) {
			return false
		}
	}
	return true
}

func (j *judge) isAtPost() bool { return j.measure == "" || j.measure == watchlist.MeasureArrested }

func (j *judge) mayGo() bool {
	return j.order.Order == OrderRelease || (j.order.Order == OrderNone && j.isAtPost())
}

func (j *judge) checkNoWrongRelease() {
	for alert, l := range j.leads {
		isWanted := j.alerts[alert].end == "" && !j.isRuledOut(alert) && (l.wasShown || IsCustody(j.measure))
		j.require(!isWanted || !j.mayGo(), "he goes although an alert for his arrest is in force")
	}
	for _, next := range j.orders {
		j.require(next.Order != OrderRelease || j.order.Order == OrderRelease, "a record releases him, and the stop does not")
		j.require(!j.mayGo() || next.Order == OrderRelease || next.Order == OrderNone, "a record keeps him, and the stop does not")
	}
}

func (j *judge) checkNoWrongArrest() {
	for i, next := range j.orders {
		alert := findAlertNumber(j.stop[i].Record)
		isOffered := j.isAtPost() && slices.ContainsFunc(next.Measures, IsCustody)
		if next.Order == OrderAct || next.Order == OrderHandOver || isOffered {
			j.require(!j.isGroundless(alert), "custody on a lifted or mistaken alert")
			j.require(j.isConfirmed(alert), "custody without two valid confirmations")
		}
	}
}

func (j *judge) checkThePastStays() {
	for _, next := range j.orders {
		tellsAuthority := j.measure == watchlist.MeasureHandedOver && next.Order == OrderRelease
		j.require(j.isAtPost() || next.Order == OrderNone || tellsAuthority, "somebody who has left is to be kept")
	}
	for alert, l := range j.leads {
		hasEvidence := j.stop.Has(func(a *watchlist.Adjudication) bool {
			keepsTraveller := j.wasQuestioned || a.AttachmentUntil() >= watchlist.KeepHit
			keepsEntry := a.Compared != nil && KeepComparedUntil(a) >= watchlist.KeepHit
			return findAlertNumber(a) == alert && a.HadCustody() && keepsTraveller && keepsEntry
		})
		j.require(!l.hadCustody || hasEvidence, "an arrest has lost its evidence")
		if l.wasHandedOver && l.isInCustody && !j.isAtPost() && !j.wasQuestioned && !j.hadOutage {
			isHit := func(a *watchlist.Adjudication) bool {
				return findAlertNumber(a) == alert && a.Status == watchlist.VerdictConfirmed
			}
			j.require(j.stop.Has(isHit), "a later change has destroyed the hit of a handover")
		}
	}
}

func (j *judge) checkCustodyIsTold() {
	j.require(FindMeasure(j.from.Record) == j.measure, "he is not where he was left")
	hasRecipient := j.stop.Has(func(a *watchlist.Adjudication) bool { return watchlist.Last(a.FollowUps).Recipient == j.recipient })
	j.require(j.recipient == "" || hasRecipient, "nobody knows who has him")
	j.require(j.errors == 0 || j.stop.Has(func(a *watchlist.Adjudication) bool { return len(a.Reviews) > 0 }), "an error has left no trace")
	for _, l := range j.stop {
		j.require(!l.Record.NeedsReview() || FindAttention(l.Record, l.Record.ChangedAt) != "", "nobody is asked for the review")
	}
	if IsCustody(j.measure) && j.stop.Has(KeepsTraveller) {
		j.require(j.stop.Has(takesEscape), "an escape can't be recorded")
	}
}

func (j *judge) checkDoubtsGoToTheOwner() {
	release := watchlist.FollowUp{Measure: watchlist.MeasureReleased}
	j.require(CheckMeasure(j.from.Record, j.from.Alert, release) == "", "the supervisor can't record a release")
	if !j.isAtPost() {
		return
	}
	hasGround := false
	for alert, l := range j.leads {
		end := j.alerts[alert].end
		isOpen := l.wasShown && !j.isRuledOut(alert) && (end == watchlist.EndExecuted || end == watchlist.EndExpired)
		j.require(!isOpen || !j.mayGo(), "he goes although only the owner can say whether he may")
		// A dismissal that reaches the home after an outage may be of an identity that is no longer listed.
		isSettled := l.isRuledOut && !(j.hadOutage && j.alerts[alert].corrections > 0)
		hasGround = hasGround || (l.wasShown && !isSettled && !j.isGroundless(alert))
	}
	j.require(hasGround || j.mayGo(), "he is kept without any ground")
	for i, next := range j.orders {
		a := j.stop[i].Record
		j.require(next.Order != OrderCheckValidity, "he waits for a search that does not come")
		isSettled := j.alerts[findAlertNumber(a)].soleArrest[j.traveller]
		j.require(next.Order != OrderHandOver || isSettled, "a handover on an alert that may have been executed on another man")
		if next.Order == OrderCallOwner {
			j.require(FindAttention(a, a.ChangedAt) == watchlist.AttentionCallOwner, "nobody is reminded to call the owner")
			goesOn := slices.Contains(next.Verdicts, watchlist.VerdictConfirmed) || j.isConfirmed(findAlertNumber(a))
			j.require(goesOn && slices.Contains(next.Verdicts, watchlist.VerdictNotSamePerson), "the comparison does not go on")
		}
	}
}
