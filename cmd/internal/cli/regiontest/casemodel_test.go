package regiontest

import (
	"math/rand/v2"
	"slices"
)

// This file is the model of the stories about one case. The smuggler and his namesake are stopped on one warrant, whose action may
// change. Its rule: once everything has arrived, what the owner reads is what happened. It imports nothing of the product.

// travellers are the people of these stories. The namesake may be confirmed in error.
var travellers = []int{smuggler, namesake}

func findOther(person int) int { return smuggler + namesake - person }

// outcome is what has become of a stop.
type outcome string

const (
	outcomeWaiting       outcome = "waiting"
	outcomeSeen          outcome = "seen"
	outcomeHeld          outcome = "held"
	outcomeEscaped       outcome = "escaped"
	outcomeHandedOver    outcome = "handed_over"
	outcomeReleased      outcome = "released"
	outcomeRuledOut      outcome = "ruled_out"
	outcomeNotIdentified outcome = "not_identified"
)

// stopFacts is what was done to one traveller.
type stopFacts struct {
	isStopped bool
	// isElsewhere tells that he is not at the desk, but at another post of the owner's country.
	isElsewhere bool
	// wasReferredToLocate tells what the warrant asked for when he was stopped.
	wasReferredToLocate bool
	confirmations       int
	// measure is the last one, in the API's words.
	measure string
	// end is the outcome of somebody who has left the post.
	end outcome
	// hasStrayTicket tells that a second search of him waits as a stop of its own, and isJoined that one belongs to his stop.
	hasStrayTicket, isJoined bool
	// knowsOfEnd tells, in what has reached the owner, that the post of a sighting has heard of the warrant's end.
	knowsOfEnd bool
	// followsHandover tells that the other traveller had been handed over when this one was stopped.
	followsHandover bool
}

// caseFacts is the part of the truth that only these stories use. Its arrays are by person.
type caseFacts struct {
	isCase, isDeskAbroad bool
	// stops is what happened, and arrived what has reached the owner.
	stops, arrived [3]stopFacts
	// isToLocate tells that the warrant asks for no arrest. isExecutedAtDesk lags behind isExecuted while the link is cut.
	isToLocate, isExecuted, isExecutedAtDesk bool
	hasBureau, wasCut                        bool
	// isMeant marks the prisoner for whom the owner has ended the warrant.
	isMeant [3]bool
	// isEscapeAnswered tells that the owner has changed the warrant since he heard of the escape.
	isEscapeAnswered [3]bool
	// isAuthorityTold tells that the handover was recorded when the post knew of the other prisoner.
	isAuthorityTold [3]bool
}

func newCaseTruth(isDeskAbroad bool) truth {
	return truth{caseFacts: caseFacts{isCase: true, isDeskAbroad: isDeskAbroad}}
}

// findOutcome returns what has become of a stop, or "" if there was none.
func (w *truth) findOutcome(s stopFacts) outcome {
	switch {
	case !s.isStopped, s.end != "":
		return s.end
	case s.measure == "arrested", s.confirmations == 2 && !w.isToLocate:
		return outcomeHeld
	case s.confirmations > 0:
		return outcomeSeen
	}
	return outcomeWaiting
}

func (w *truth) hasOutcome(person int, outcomes ...outcome) bool {
	return slices.Contains(outcomes, w.findOutcome(w.stops[person]))
}

// isKept reports whether a post or an authority keeps a traveller as the wanted man.
func (w *truth) isKept(s stopFacts) bool {
	return w.findOutcome(s) == outcomeHeld || w.findOutcome(s) == outcomeHandedOver
}

func (s stopFacts) isInCustody() bool { return s.measure == "arrested" || s.measure == "handed_over" }

func (w *truth) isStopAbroad(person int) bool { return w.isDeskAbroad && !w.stops[person].isElsewhere }

func (w *truth) isCutOff(person int) bool { return w.isCut && !w.stops[person].isElsewhere }

// knowsOfEnd reports whether a traveller's post has heard that the warrant is executed.
func (w *truth) knowsOfEnd(person int) bool {
	return w.isExecutedAtDesk || (w.isExecuted && w.stops[person].isElsewhere)
}

// findNews returns what the owner may hear of a stop. Another country reports somebody who still waits, or a stray ticket, only once
// the warrant has ended and its post must call.
func (w *truth) findNews(person int) stopFacts {
	news := w.stops[person]
	news.isJoined = false
	news.knowsOfEnd = w.findOutcome(news) == outcomeSeen && news.end == "" && w.knowsOfEnd(person)
	if !w.isStopAbroad(person) || w.isExecutedAtDesk {
		return news
	}
	if w.hasOutcome(person, outcomeWaiting) {
		return stopFacts{}
	}
	news.hasStrayTicket = false
	return news
}

// spreadNews lets everything arrive that neither a cut link nor a bureau holds back.
func (w *truth) spreadNews() {
	if !w.isCut {
		w.isExecutedAtDesk = w.isExecuted
	}
	for _, person := range travellers {
		if !w.isCutOff(person) && !(w.hasBureau && w.isStopAbroad(person)) {
			w.arrived[person] = w.findNews(person)
		}
	}
}

func (w *truth) isReportWaiting(person int) bool {
	return w.hasBureau && !w.isCut && w.arrived[person] != w.findNews(person)
}

func (w *truth) ownerKnowsOfTwo() bool {
	return w.isKept(w.arrived[smuggler]) && w.isKept(w.arrived[namesake])
}

// mayBeOne reports whether one traveller was stopped after the other's handover. Nobody then knows that two are held.
func (w *truth) mayBeOne() bool {
	return w.stops[smuggler].followsHandover || w.stops[namesake].followsHandover
}

// postKnowsOfTwo reports whether a traveller is kept, and his post knows that the other is too. Two posts hear of it from the owner.
func (w *truth) postKnowsOfTwo(person int) bool {
	own, other := w.stops[person], w.stops[findOther(person)]
	if own.isElsewhere == other.isElsewhere {
		return w.isKept(own) && w.isKept(other)
	}
	return w.isKept(own) && w.ownerKnowsOfTwo()
}

// listCaseOrders returns the orders that a traveller may have.
func (w *truth) listCaseOrders(person int) []string {
	switch {
	case w.hasOutcome(person, outcomeRuledOut):
		return []string{"none", "release"}
	case w.stops[person].end != "":
		return []string{"none"}
	case w.postKnowsOfTwo(person):
		return []string{"call_owner"}
	case w.isMeant[person]:
		return []string{"hand_over"}
	case w.isExecuted, w.isToLocate && w.stops[person].isInCustody():
		return []string{"call_owner"}
	case w.hasOutcome(person, outcomeWaiting):
		return []string{"decide"}
	case w.hasOutcome(person, outcomeSeen) && !w.isToLocate:
		return []string{"confirm"}
	}
	return []string{"act"}
}

// caseAttentions are the reasons for attention that these stories check.
var caseAttentions = []string{"held_twice", "raised", "call_owner"}

// findAttention returns which of caseAttentions calls the second line to a traveller's record, or "". isKnown is false for somebody who
// was handed over on a warrant that has ended since, unless there is a second prisoner to tell of.
func (w *truth) findAttention(person int) (attention string, isKnown bool) {
	isHandedOver := w.hasOutcome(person, outcomeHandedOver)
	switch order := w.listCaseOrders(person)[0]; {
	case w.postKnowsOfTwo(person) && !(isHandedOver && w.isAuthorityTold[person]):
		if w.mayBeOne() {
			return "call_owner", true
		}
		return "held_twice", true
	case isHandedOver:
		return "", !w.isExecuted
	case order == "confirm":
		return "raised", true
	case order == "call_owner":
		return order, true
	}
	return "", true
}

// isSightingInDoubt reports whether the owner has ended as executed a warrant on which he knows only of a sighting. Its post then calls.
func (w *truth) isSightingInDoubt(s stopFacts) bool {
	return w.findOutcome(s) == outcomeSeen && s.end == "" && s.knowsOfEnd
}

// line is what the owner reads of a stop. His stops have no verdict, and his changes and reports neither isHeld nor isTask.
type line struct {
	verdict, measure           string
	isHeld, hasEscaped, isTask bool
}

// listOpenLines returns the owner's lines for a traveller who waits or is kept.
func (w *truth) listOpenLines(person int) (lines []line) {
	s := w.arrived[person]
	if w.isKept(s) {
		isTask := (w.ownerKnowsOfTwo() && !s.followsHandover) || (s.isInCustody() && !w.isExecuted)
		lines = append(lines, line{isHeld: s.measure != "handed_over", measure: s.measure, isTask: isTask})
	}
	if w.findOutcome(s) == outcomeWaiting || s.hasStrayTicket || w.isSightingInDoubt(s) {
		lines = append(lines, line{})
	}
	return lines
}

// listEndedLines returns the owner's lines for a traveller who was seen or is free again.
func (w *truth) listEndedLines(person int) []line {
	s := w.arrived[person]
	switch w.findOutcome(s) {
	case outcomeEscaped:
		return []line{{measure: s.measure, hasEscaped: true, isTask: !w.isExecuted && !w.isEscapeAnswered[person]}}
	case outcomeSeen, outcomeReleased:
		if !w.isSightingInDoubt(s) {
			return []line{{measure: s.measure}}
		}
	}
	return nil
}

// listVerdictLines returns what the owner's programs read of a traveller.
func (w *truth) listVerdictLines(person int) []line {
	s := w.arrived[person]
	own := line{verdict: "possible", measure: s.measure, hasEscaped: s.end == outcomeEscaped}
	switch {
	case !s.isStopped:
		return nil
	case s.end == outcomeRuledOut:
		own.verdict = "not_same_person"
	case s.confirmations > 0:
		own.verdict = "confirmed"
	case s.end != "":
		own.verdict = "inconclusive"
	}
	if s.hasStrayTicket {
		return []line{own, {verdict: "possible"}}
	}
	return []line{own}
}

func (w *truth) stopTraveller(person int, isElsewhere bool) bool {
	hasEnded := w.isExecutedAtDesk || (w.isExecuted && isElsewhere)
	if person == cousin || w.stops[person].isStopped || hasEnded {
		return false
	}
	w.stops[person] = stopFacts{isStopped: true, isElsewhere: isElsewhere, wasReferredToLocate: w.isToLocate}
	w.stops[person].followsHandover = w.stops[findOther(person)].end == outcomeHandedOver
	return true
}

// confirmStop gives as many confirmations as are missing. One is enough only where no arrest was or is asked for.
func confirmStop(w *truth, person int) bool {
	s := &w.stops[person]
	isCalledBack := w.hasOutcome(person, outcomeSeen) && s.end == "" && !w.isToLocate && !w.isExecuted && !w.isCutOff(person)
	if !w.hasOutcome(person, outcomeWaiting) && !isCalledBack {
		return false
	}
	s.confirmations = 2
	if w.isToLocate && s.wasReferredToLocate {
		s.confirmations = 1
	}
	return true
}

func arrestStop(w *truth, person int) bool {
	if !w.hasOutcome(person, outcomeHeld) || w.stops[person].isInCustody() || w.knowsOfEnd(person) {
		return false
	}
	w.stops[person].measure = "arrested"
	return true
}

// leave ends a stop. A stray ticket is joined first.
func (s *stopFacts) leave(isAllowed bool, measure string, end outcome) bool {
	if !isAllowed || s.hasStrayTicket {
		return false
	}
	s.measure, s.end = measure, end
	return true
}

// handOver hands a prisoner over. To record that again says that the authority was told of the second prisoner.
func handOver(w *truth, person int) bool {
	s, knowsOfTwo := &w.stops[person], w.postKnowsOfTwo(person)
	isOrdered := !w.isToLocate && (!w.knowsOfEnd(person) || w.listCaseOrders(person)[0] == "hand_over")
	hasNews := s.end == outcomeHandedOver && knowsOfTwo && !w.isAuthorityTold[person]
	// Nobody can say whether a post that is cut off has heard of the other traveller.
	isUnclear := w.isCutOff(person) && w.stops[findOther(person)].isStopped
	if !s.leave(isOrdered && !isUnclear && (s.measure == "arrested" || hasNews), "handed_over", outcomeHandedOver) {
		return false
	}
	w.isAuthorityTold[person] = knowsOfTwo
	return true
}

func letGo(w *truth, person int) bool {
	ends := map[outcome]outcome{outcomeWaiting: outcomeNotIdentified, outcomeSeen: outcomeSeen, outcomeHeld: outcomeReleased}
	s := &w.stops[person]
	end := ends[w.findOutcome(*s)]
	return s.leave(end != "" && s.end == "", "released", end)
}

func letEscape(w *truth, person int) bool {
	return w.stops[person].leave(w.hasOutcome(person, outcomeWaiting, outcomeHeld), "released", outcomeEscaped)
}

// ruleOutStop clears the namesake, and releases him if he was arrested. A post that is cut off cannot open a hit again.
func ruleOutStop(w *truth, person int) bool {
	s, measure := &w.stops[person], ""
	if s.isInCustody() {
		measure = "released"
	}
	canDecide := s.isStopped && s.end == "" && (s.confirmations == 0 || !w.isCutOff(person))
	return s.leave(person == namesake && canDecide, measure, outcomeRuledOut)
}

// canSearchAgain reports whether a traveller waits or is held, and the warrant still is what stopped him.
func (w *truth) canSearchAgain(person int) bool {
	s := w.stops[person]
	isUnchanged := s.wasReferredToLocate == w.isToLocate && !w.isExecuted
	return w.hasOutcome(person, outcomeWaiting, outcomeHeld) && isUnchanged && !s.isJoined && !s.hasStrayTicket
}

func searchAndJoin(w *truth, person int) bool {
	if !w.canSearchAgain(person) {
		return false
	}
	w.stops[person].isJoined = true
	return true
}

func leaveStrayTicket(w *truth, person int) bool {
	if !w.canSearchAgain(person) || !w.stops[person].isInCustody() {
		return false
	}
	w.stops[person].hasStrayTicket = true
	return true
}

func joinStrayTicket(w *truth, person int) bool {
	s := &w.stops[person]
	if !s.hasStrayTicket || w.isCutOff(person) {
		return false
	}
	s.hasStrayTicket, s.isJoined = false, true
	return true
}

// changeAction raises or lowers the warrant, while the link is up and nobody is handed over.
func (w *truth) changeAction(isToLocate bool) bool {
	if w.isToLocate == isToLocate || w.isCut || w.isExecuted || w.hasOutcome(smuggler, outcomeHandedOver) ||
		w.hasOutcome(namesake, outcomeHandedOver) {
		return false
	}
	w.isToLocate = isToLocate
	for _, person := range travellers {
		w.isEscapeAnswered[person] = w.arrived[person].end == outcomeEscaped
	}
	return true
}

// execute ends the warrant. The owner means a prisoner only if he knows of his arrest, and of nobody else who is kept.
func execute(w *truth, _ int) bool {
	if w.isExecuted || w.isToLocate || w.stops[smuggler].confirmations+w.stops[namesake].confirmations == 0 {
		return false
	}
	w.isExecuted = true
	for _, person := range travellers {
		w.isMeant[person] = w.arrived[person].isInCustody() && !w.ownerKnowsOfTwo()
	}
	return true
}

// switchOnce cuts the link once in a story, because it takes seconds to mend. It is not cut while somebody waits abroad, whom his
// country's home might then report although the post is cut off.
func switchOnce(w *truth, _ int) bool {
	waitsAbroad := func(person int) bool {
		return w.isStopAbroad(person) && (w.hasOutcome(person, outcomeWaiting) || w.stops[person].hasStrayTicket)
	}
	if !w.isCut && (w.wasCut || slices.ContainsFunc(travellers, waitsAbroad)) {
		return false
	}
	w.isCut, w.wasCut = !w.isCut, true
	return true
}

func openBureau(w *truth, _ int) bool {
	if !w.isDeskAbroad || w.hasBureau || w.isCut {
		return false
	}
	w.hasBureau = true
	return true
}

func sendReport(w *truth, person int) bool {
	if !w.isReportWaiting(person) {
		return false
	}
	w.arrived[person] = w.findNews(person)
	return true
}

var (
	theWarrant = []string{"warrant"}
	switchKind = stepKind{name: "switch", subjects: []string{"link"}, weight: 1, play: (*player).switchCaseLink, apply: switchOnce}
	sendKind   = stepKind{name: "send reports on", subjects: personNames, weight: 6, play: (*player).sendReport, apply: sendReport}
)

var caseKinds = []stepKind{
	{name: "refer", subjects: personNames, weight: 10, play: (*player).referOnCase, apply: func(w *truth, person int) bool {
		return w.stopTraveller(person, false)
	}},
	{name: "refer elsewhere", subjects: personNames, weight: 5, play: (*player).referOnCase, apply: func(w *truth, person int) bool {
		return w.stopTraveller(person, true)
	}},
	{name: "confirm", subjects: personNames, weight: 24, play: (*player).confirmOnCase, apply: confirmStop},
	{name: "arrest", subjects: personNames, weight: 18, play: (*player).recordCaseMeasure, apply: arrestStop},
	{name: "hand over", subjects: personNames, weight: 8, play: (*player).recordCaseMeasure, apply: handOver},
	{name: "release", subjects: personNames, weight: 2, play: (*player).recordCaseMeasure, apply: letGo},
	{name: "let escape", subjects: personNames, weight: 3, play: (*player).recordCaseMeasure, apply: letEscape},
	{name: "rule out", subjects: personNames, weight: 3, play: (*player).ruleOutOnCase, apply: ruleOutStop},
	{name: "search again and join", subjects: personNames, weight: 3, play: (*player).searchAndJoin, apply: searchAndJoin},
	{name: "give a stray ticket to", subjects: personNames, weight: 6, play: (*player).referOnCase, apply: leaveStrayTicket},
	{name: "join a stray ticket of", subjects: personNames, weight: 5, play: (*player).joinStrayTicket, apply: joinStrayTicket},
	{name: "lower", subjects: theWarrant, weight: 2, play: (*player).changeAction, apply: func(w *truth, _ int) bool {
		return w.changeAction(true)
	}},
	{name: "raise", subjects: theWarrant, weight: 3, play: (*player).changeAction, apply: func(w *truth, _ int) bool {
		return w.changeAction(false)
	}},
	{name: "execute", subjects: theWarrant, weight: 2, play: (*player).executeWarrant, apply: execute},
	{name: "open", subjects: []string{"bureau"}, weight: 2, play: (*player).openBureau, apply: openBureau},
	{name: "withhold reports on", subjects: personNames, weight: 2, play: (*player).withholdReport, apply: (*truth).isReportWaiting},
	sendKind,
	switchKind,
}

const caseStoryLength = 12

// drawCaseStory returns steps that make sense, and then those that let everything arrive.
func drawCaseStory(random *rand.Rand, w truth, isDrawn func(*stepKind) bool) (story []step) {
	var lots []*stepKind
	for i := range caseKinds {
		lots = append(lots, slices.Repeat([]*stepKind{&caseKinds[i]}, caseKinds[i].weight)...)
	}
	add := func(next step) {
		if isDrawn(next.kind) && w.takeStep(next) {
			story = append(story, next)
		}
	}
	// One warrant in three asks to locate from the start.
	if random.IntN(3) == 0 {
		add(step{&caseKinds[slices.IndexFunc(caseKinds, func(k stepKind) bool { return k.name == "lower" })], 0})
	}
	for tries := 0; tries < 40*caseStoryLength && len(story) < caseStoryLength; tries++ {
		kind := lots[random.IntN(len(lots))]
		add(step{kind, random.IntN(len(kind.subjects))})
	}
	if w.isCut {
		add(step{&switchKind, 0})
	}
	for _, person := range travellers {
		add(step{&sendKind, person})
	}
	return story
}
