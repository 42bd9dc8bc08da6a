package lifecycle

import (
	"fmt"

	"vigie/watchlist"
)

// events is what a bystander has seen happen. It knows nothing of records and their states.
type events struct {
	isLinked bool
	// alerts are as their owner has left them, and alertsAtPost as the edge post last heard of them.
	alerts, alertsAtPost [2]alertEvents
	travellers           [2]travellerEvents
}

type alertEvents struct {
	// end is the kind of the ending, "suspended", or "" while the alert is in force.
	end         watchlist.EndKind
	corrections int
	// soleArrest tells of each traveller that he was under arrest when the alert was closed as executed, and the other not on it.
	soleArrest [2]bool
}

type travellerEvents struct {
	measure   watchlist.Measure
	recipient string
	// before is how things stood before the last measure, and errors counts the measures that were taken back.
	before        *travellerEvents
	errors        int
	searchedTwice bool
	// hadOutage tells that his post has decided without a link, and wasQuestioned that a person has doubted a decision on him.
	hadOutage, wasQuestioned bool
	leads                    [2]leadEvents
}

type leadEvents struct {
	wasShown, isRuledOut, wasRuledOut, hadCustody, isInCustody, wasHandedOver bool
	// confirmed holds, by role, one more than the number of corrections that the alert had when that person confirmed.
	confirmed [2]int
}

const suspended watchlist.EndKind = "suspended"

// An event changes a world, or reports false if it can't happen there.
type event struct {
	name   string
	happen func(*world) bool
}

func (w *world) findKnownAlerts(traveller int) *[2]alertEvents {
	if traveller == 1 && w.isCutOff {
		return &w.events.alertsAtPost
	}
	return &w.events.alerts
}

func listEvents() (all []event) {
	for alert, name := range []string{"A", "B"} {
		for _, end := range []watchlist.EndKind{watchlist.EndExecuted, watchlist.EndLifted, watchlist.EndMistaken, suspended} {
			all = append(all, event{name + " " + string(end), func(w *world) bool { return w.endAlert(alert, end) }})
		}
		all = append(all,
			event{name + " in force", func(w *world) bool { return w.endAlert(alert, "") }},
			event{name + " corrected", func(w *world) bool { return w.correctAlert(alert) }})
		for traveller := range 2 {
			all = append(all, listLeadEvents(fmt.Sprint(traveller+1, name), traveller, alert)...)
		}
	}
	for traveller := range 2 {
		all = append(all, event{fmt.Sprint(traveller+1, " referred"), func(w *world) bool { return w.search(traveller) }})
	}
	return append(all, event{"link", (*world).switchLink}, event{"A expires at the post", (*world).expireAtPost})
}

func listLeadEvents(name string, traveller, alert int) (all []event) {
	add := func(what string, happen func(*world, *travellerEvents, *leadEvents) bool) {
		all = append(all, event{name + " " + what, func(w *world) bool {
			t := &w.events.travellers[traveller]
			return happen(w, t, &t.leads[alert])
		}})
	}
	for role := range roles {
		add(string(roles[role]), func(w *world, _ *travellerEvents, l *leadEvents) bool {
			l.confirmed[role] = w.findKnownAlerts(traveller)[alert].corrections + 1
			return w.giveVerdict(traveller, alert, role, watchlist.VerdictConfirmed)
		})
	}
	add("ruled out", func(w *world, t *travellerEvents, l *leadEvents) bool {
		wasNew := !l.isRuledOut
		t.wasQuestioned, l.isRuledOut, l.wasRuledOut = true, true, true
		l.confirmed, l.isInCustody = [2]int{}, false
		return wasNew && w.giveVerdict(traveller, alert, 1, watchlist.VerdictNotSamePerson)
	})
	add("reopened", func(w *world, t *travellerEvents, l *leadEvents) bool {
		t.wasQuestioned, l.isRuledOut, l.confirmed = true, false, [2]int{}
		if t.measure == watchlist.MeasureReleased {
			t.measure, t.before = "", nil
		}
		t.noteReturn()
		return w.giveVerdict(traveller, alert, 1, watchlist.VerdictPossible)
	})
	for what, m := range listMeasureEvents {
		add(what, func(w *world, t *travellerEvents, l *leadEvents) bool {
			t.before = &travellerEvents{measure: t.measure, leads: t.leads}
			t.measure, t.recipient = m.Measure, m.Recipient
			if m.Measure == watchlist.MeasureReleased {
				t.leads[0].isInCustody, t.leads[1].isInCustody = false, false
			} else {
				l.hadCustody, l.isInCustody, l.wasHandedOver = true, true, m.Measure == watchlist.MeasureHandedOver
			}
			t.wasQuestioned = t.wasQuestioned || m.OrderedBy != ""
			return w.takeMeasure(traveller, alert, m)
		})
	}
	add("in error", func(w *world, t *travellerEvents, _ *leadEvents) bool {
		wasFree := t.measure == watchlist.MeasureReleased
		if !t.forgetMeasure() {
			return false
		}
		if wasFree && IsCustody(t.measure) { // He was under arrest all along.
			for i := range 2 {
				seen := &w.events.alerts[i]
				seen.soleArrest[traveller] = seen.soleArrest[traveller] || !w.events.travellers[1-traveller].leads[i].isInCustody
			}
		}
		return w.retractMeasure(traveller, alert)
	})
	return all
}

func listMeasureEvents(yield func(string, watchlist.FollowUp) bool) {
	add := func(name string, m watchlist.Measure, details watchlist.MeasureDetails) {
		yield(name, watchlist.FollowUp{Measure: m, MeasureDetails: details})
	}
	add("arrested", watchlist.MeasureArrested, watchlist.MeasureDetails{})
	add("arrested on a word", watchlist.MeasureArrested, watchlist.MeasureDetails{OrderedBy: "the centre"})
	add("handed_over", watchlist.MeasureHandedOver, watchlist.MeasureDetails{Recipient: "hospital"})
	add("handed on", watchlist.MeasureHandedOver, watchlist.MeasureDetails{Recipient: secondRecipient})
	add("released", watchlist.MeasureReleased, watchlist.MeasureDetails{})
	add("escaped", watchlist.MeasureReleased, watchlist.MeasureDetails{Escaped: true})
}

const secondRecipient = "gendarmerie"

// noteReturn notes that a lead was opened since the release before the last measure, so that this release no longer ends the stop.
func (t *travellerEvents) noteReturn() {
	if t.before != nil && t.before.measure == watchlist.MeasureReleased {
		t.before = &travellerEvents{leads: t.before.leads}
	}
}

// forgetMeasure makes the last measure unhappen, and reports whether there was one.
func (t *travellerEvents) forgetMeasure() bool {
	before := t.before
	if before == nil {
		return false
	}
	t.measure, t.recipient, t.before = before.measure, "", nil
	for i, was := range before.leads {
		l := &t.leads[i]
		l.hadCustody, l.isInCustody, l.wasHandedOver = was.hadCustody, was.isInCustody && !l.isRuledOut, was.wasHandedOver
	}
	t.errors++
	return true
}

// search refers a traveller on the alerts in force. The second time, the officer says that it is the same person.
func (w *world) search(traveller int) (hasLead bool) {
	s, t := w.findSite(traveller), &w.events.travellers[traveller]
	if t.searchedTwice || t.measure == watchlist.MeasureReleased || t.measure == watchlist.MeasureHandedOver {
		return false
	}
	t.searchedTwice = s.findRecord(traveller, -1) != nil
	for alert, e := range s.entries {
		if e.Matchable(w.now) {
			w.refer(s, traveller, alert, fmt.Sprint(t.searchedTwice), hasLead)
			t.leads[alert].wasShown, t.leads[alert].isRuledOut, hasLead = true, false, true
		}
	}
	return hasLead
}

func (s *site) editEntry(alert int) *watchlist.Entry {
	s.entries[alert] = new(*s.entries[alert])
	s.entries[alert].Revision++
	return s.entries[alert]
}

// endAlert ends an alert, corrects the kind of its ending, or puts a suspended one in force again.
func (w *world) endAlert(alert int, end watchlist.EndKind) bool {
	seen := &w.events.alerts[alert]
	wasWithdrawn := seen.end != "" && seen.end != suspended
	if seen.end == end || (wasWithdrawn && (end == "" || end == suspended)) {
		return false
	}
	seen.end = end
	for i, t := range w.events.travellers {
		other := w.events.travellers[1-i]
		isOtherKnown := other.leads[alert].isInCustody && !other.hadOutage && !other.wasQuestioned
		seen.soleArrest[i] = IsCustody(t.measure) && !isOtherKnown
	}
	switch e := w.home.editEntry(alert); end {
	case "":
		e.Status = watchlist.StatusActive
	case suspended:
		e.Status = watchlist.StatusSuspended
	default:
		e.Status, e.End.Kind = watchlist.StatusWithdrawn, end
	}
	return true
}

func (w *world) correctAlert(alert int) bool {
	seen := &w.events.alerts[alert]
	seen.corrections++
	w.home.editEntry(alert).Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 1970 + seen.corrections}}}
	return seen.end == "" || seen.end == suspended
}

// switchLink cuts the edge post off, or lets the link return and empties the outbox.
func (w *world) switchLink() bool {
	w.isCutOff = !w.isCutOff
	w.events.travellers[1].hadOutage = true
	for _, f := range w.outbox {
		w.take(&w.home, f)
	}
	w.post, w.outbox, w.events.alertsAtPost = w.home, nil, w.events.alerts
	return true
}

// expireAtPost lets the first alert expire at the cut-off post, which has not heard that it was extended.
func (w *world) expireAtPost() bool {
	if !w.isCutOff || w.events.alertsAtPost[0].end != "" {
		return false
	}
	w.events.alertsAtPost[0].end = watchlist.EndExpired
	w.post.entries[0] = new(*w.post.entries[0])
	w.post.entries[0].ExpiresAt = w.now
	return true
}
