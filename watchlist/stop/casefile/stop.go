package casefile

import (
	"cmp"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Outcome says what has become of a traveller who came up as the wanted person.
type Outcome string

// The outcomes. Those from Seen to Released need a confirmation, or a measure on another lead of the same traveller.
const (
	Waiting    Outcome = "waiting"
	Seen       Outcome = "seen"
	TurnedBack Outcome = "turned_back"
	Held       Outcome = "held"
	HandedOver Outcome = "handed_over"
	Released   Outcome = "released"
	Escaped    Outcome = "escaped"
	RuledOut   Outcome = "ruled_out"
	// NotIdentified means that nobody could tell, or that the traveller left before anybody had decided.
	NotIdentified Outcome = "not_identified"
	DidNotCome    Outcome = "did_not_come"
	// Freed means that he was handed over, and that somebody has said since that he is free.
	Freed Outcome = "freed"
	// HandedOverBefore means that he was handed over on another ground. No authority is known to have him on this warrant.
	HandedOverBefore Outcome = "handed_over_before"
	// ObjectSeen means that the person's boat, vehicle or phone was at a post. Nobody was compared.
	ObjectSeen Outcome = "object_seen"
)

// Stop is one traveller at one post, as seen from one warrant. It holds nothing of who he is.
type Stop struct {
	// ID is that of the record or of the partner's report. Its origin is the country of the stop. Twins are the further ones on the same
	// warrant, of a traveller who was searched twice.
	ID    watchlist.AdjudicationID
	Twins []watchlist.AdjudicationID
	Alert lifecycle.Alert
	// Record is nil for a stop abroad, and for an arrest of which this node has only a note.
	Record       *watchlist.Adjudication
	IsOnDocument bool
	Post, Ticket string
	// Since is when the traveller was stopped, and At the time of the last verdict or measure.
	Since, At int64

	Outcome Outcome
	Verdict watchlist.Verdict
	Grounds []watchlist.Ground
	Measure watchlist.Measure
	// Action is the one on which the post has acted, or "" if that is not known.
	Action  watchlist.Action
	Results watchlist.ComparisonResults

	// Object is what was seen, if the outcome is ObjectSeen.
	Object watchlist.ObjectKind
	// HandedOverAt is a time by which he had been handed over, or 0. Recipient is to whom, if that is known here.
	HandedOverAt int64
	Recipient    string
	// Freed and Marks are those of the stop. A partner reports only a theft.
	Freed watchlist.Freedom
	Marks []watchlist.Mark

	// IsKept tells that a post has the traveller on this warrant, or has handed him over on it. CallsOwner tells that the post waits for
	// the owner's word.
	IsKept, CallsOwner bool
	// IsArrest tells that he was taken into custody as the wanted person, and is not known to be free.
	IsArrest bool
	// IsHeldTwice tells that another traveller was held as that person at the same time, and that neither is known to be free.
	IsHeldTwice bool
	// IsFollowed tells that somebody has been confirmed as the person since this handover.
	IsFollowed bool

	hold *watchlist.Hold
	// knownAt is when this cluster last had news of the stop.
	knownAt int64
}

// IsAbroad reports whether a partner has reported the stop, or has made its arrest.
func (s *Stop) IsAbroad() bool { return s.Record == nil && s.ID.Origin() != s.Alert.ID.Origin() }

// IsOpen reports whether the owner must count with the traveller: he is kept on the warrant, or in custody as its person.
func (s *Stop) IsOpen() bool { return s.IsKept || s.IsArrest || s.CallsOwner }

// IsHeld reports whether a post has the traveller, by its last word. Nobody here knows that of an authority.
func (s *Stop) IsHeld() bool { return s.Measure == watchlist.MeasureArrested || s.Outcome == Held }

// CanBeFreed reports whether the owner can say that the traveller is free again.
func (s *Stop) CanBeFreed() bool {
	return s.Outcome == HandedOver && s.Verdict == watchlist.VerdictConfirmed && !s.IsOnDocument
}

// IsOver reports whether an open stop needs nothing more from anybody, because its warrant has ended.
func (s *Stop) IsOver() bool {
	isDone := !s.IsKept || (s.Alert.Ended != "" && s.Measure == watchlist.MeasureHandedOver)
	return isDone && !s.CallsOwner && !s.IsHeldTwice && !s.IsFollowed
}

// HasEnded reports whether the wanted person was at a post and has left it. So has his object, or somebody who fled undecided.
func (s *Stop) HasEnded() bool {
	hasLeft := s.Outcome != Waiting && s.Outcome != Held && !(s.Outcome == Seen && s.CallsOwner)
	return s.Outcome == Escaped || s.Outcome == ObjectSeen || (s.Verdict == watchlist.VerdictConfirmed && hasLeft)
}

// IsRecent reports whether this cluster has had news of the stop within a number of milliseconds.
func (s *Stop) IsRecent(within, now int64) bool { return now < s.knownAt+within }

// IsSameTraveller reports whether two stops, on any warrants, are one.
func (s *Stop) IsSameTraveller(other *Stop) bool {
	if s.Record != nil && other.Record != nil {
		return s.Record.StopID() == other.Record.StopID()
	}
	return watchlist.Hold{Record: s.ID, Ticket: s.Ticket}.IsSameStop(watchlist.Hold{Record: other.ID, Ticket: other.Ticket})
}

// findings is what decides an outcome, wherever the stop was made.
type findings struct {
	verdict watchlist.Verdict
	measure watchlist.Measure
	// wasHeld tells that a confirmed traveller was kept at some time, and isHeld that he still is.
	wasHeld, isHeld        bool
	hasEscaped, didNotCome bool
	// isUncompared tells that a node has found the warrant for a prisoner of another, and that nobody has confirmed it yet.
	isUncompared bool
	// isOnOtherGround tells that a traveller who was handed over was never in custody on this warrant.
	isOnOtherGround   bool
	isFreed, isObject bool
}

func (f findings) judge() Outcome {
	isConfirmed := f.verdict == watchlist.VerdictConfirmed
	switch {
	case f.isObject:
		return ObjectSeen
	case f.didNotCome:
		return DidNotCome
	case f.verdict == watchlist.VerdictNotSamePerson:
		return RuledOut
	case f.hasEscaped:
		return Escaped
	case f.verdict == watchlist.VerdictInconclusive:
		return NotIdentified
	case f.isFreed:
		return Freed
	case f.measure == watchlist.MeasureHandedOver && f.isOnOtherGround:
		return HandedOverBefore
	case f.isUncompared:
		return Waiting
	case f.measure == watchlist.MeasureHandedOver:
		return HandedOver
	case f.measure == watchlist.MeasureArrested, f.measure == "" && isConfirmed && f.isHeld:
		return Held
	case !isConfirmed:
		return Waiting
	case f.measure == watchlist.MeasureRefused:
		return TurnedBack
	case f.wasHeld:
		return Released
	}
	return Seen
}

// DescribeRecord returns the stop of a refreshed record.
func DescribeRecord(a *watchlist.Adjudication, alert lifecycle.Alert, now int64) *Stop {
	s := &Stop{
		ID: a.ID, Alert: alert, Record: a, Post: a.Encounter.Post, Ticket: a.Ticket(), Since: a.ReferredAt(), At: findLastAct(a),
		Verdict: a.Status, Grounds: lifecycle.ListGrounds(a), Measure: lifecycle.FindOwnersMeasure(a, lifecycle.FindMeasure(a)),
		Action: lifecycle.FindActionThen(a), Results: lifecycle.FindResults(a), knownAt: a.ChangedAt, IsOnDocument: a.Document,
		Object: a.Encounter.Object, HandedOverAt: lifecycle.FindHandoverTime(a), Freed: a.Stop.Freed, Marks: a.Marks,
	}
	for _, m := range a.FollowUps {
		s.Recipient = cmp.Or(m.Recipient, s.Recipient)
	}
	isWatched := lifecycle.IsWatched(a, now)
	s.CallsOwner = isWatched && lifecycle.CallsOwner(a)
	s.IsKept = lifecycle.KeepsTraveller(a) && now < a.ChangedAt+watchlist.WatchHit && (!alert.Unknown || s.CallsOwner)
	if arrest, isArrest := lifecycle.FindArrest(a); isArrest {
		s.IsArrest, s.At = true, arrest.At
		s.IsKept = s.IsKept || alert.Ended == ""
	}
	if hold, ok := lifecycle.FindHold(a); ok && (s.IsKept || !isWatched) {
		s.hold = &hold
	}
	s.Outcome = findings{
		verdict: a.Status, measure: s.Measure, hasEscaped: a.HasEscaped(), didNotCome: lifecycle.DidNotCome(a),
		isUncompared: lifecycle.IsFoundByNode(a) && a.Status == watchlist.VerdictPossible && !a.HadCustody(),
		isHeld:       lifecycle.IsHeld(a) && (isWatched || lifecycle.KeepsTraveller(a)),
		wasHeld:      a.HadCustody() || (!a.Document && s.Action.NeedsTwo() && (s.Measure != "" || a.Ended != "")),
		isFreed:      lifecycle.IsFreed(a), isObject: lifecycle.IsSighting(a),
		isOnOtherGround: !a.HadCustody() && !a.Document,
	}.judge()
	s.endAtHandover()
	return s
}

// endAtHandover drops what would say that an authority has the traveller, where nothing supports that.
func (s *Stop) endAtHandover() {
	if s.Outcome == Freed || s.Outcome == HandedOverBefore {
		s.IsKept, s.IsArrest = false, false
	}
	if s.Outcome == HandedOverBefore {
		s.HandedOverAt = 0 // The record has only the time of its own confirmation.
	}
}

func findLastAct(a *watchlist.Adjudication) int64 {
	at := a.Encounter.At
	for _, v := range a.Steps {
		at = max(at, v.At)
	}
	for _, m := range a.FollowUps {
		at = max(at, m.At)
	}
	return at
}

// DescribeReport returns the stop of a partner's report. arrests are those on its alert.
func DescribeReport(r *watchlist.HitReport, alert lifecycle.Alert, arrests []watchlist.Arrest, now int64) *Stop {
	s := &Stop{
		ID: r.ID, Alert: alert, Post: r.Post, Ticket: r.Stop.Ticket, Since: cmp.Or(r.Stop.Since, r.At), At: r.At,
		Verdict: r.Verdict, Measure: r.Measure, Action: lifecycle.FindReportedAction(r, alert), Results: r.Stop.Results,
		knownAt: r.CreatedAt, IsOnDocument: r.Stop.OnDocument,
		Object: r.Stop.Object, HandedOverAt: lifecycle.FindReportedHandoverTime(r), Freed: lifecycle.FindReportedFreedom(r),
	}
	if r.Stop.Theft.Kind != "" {
		s.Marks = []watchlist.Mark{r.Stop.Theft}
	}
	keeps := s.Action.NeedsTwo() && !r.Stop.OnDocument
	isRecent := now < r.CreatedAt+watchlist.WatchHit
	isFreed := alert.End.Kind == watchlist.EndLifted || alert.End.Kind == watchlist.EndMistaken
	s.Outcome = findings{
		verdict: r.Verdict, measure: r.Measure, hasEscaped: r.Stop.Escaped, didNotCome: r.Stop.DidNotCome,
		isHeld: keeps, wasHeld: keeps || r.Stop.HadCustody, isFreed: s.Freed.At != 0, isObject: r.Stop.Object != "",
		isOnOtherGround: r.Stop.Ticket != "" && !r.Stop.HadCustody && !r.Stop.OnDocument,
	}.judge()

	inCustody := lifecycle.IsCustody(r.Measure)
	isThere := inCustody || s.Outcome == Waiting || s.Outcome == Held
	s.CallsOwner = isRecent && (isThere || r.Stop.CallsOwner) && lifecycle.ReportCallsOwner(r, alert, arrests)
	s.IsArrest = inCustody && r.Verdict == watchlist.VerdictConfirmed && !r.Stop.OnDocument
	s.IsKept = (isRecent && (inCustody || (isThere && keeps && !isFreed))) || (s.IsArrest && alert.Ended == "")
	if hold, ok := lifecycle.FindReportedHold(r, alert); ok && !isFreed {
		s.hold = &hold
	}
	s.endAtHandover()
	return s
}

// describeArrest returns the stop of an arrest whose record or report is not at hand.
func describeArrest(x watchlist.Arrest, alert lifecycle.Alert) *Stop {
	return &Stop{
		ID: x.Record, Alert: alert, Post: x.Post, Since: x.At, At: x.At, Verdict: watchlist.VerdictConfirmed, Measure: x.Measure,
		Outcome:  findings{verdict: watchlist.VerdictConfirmed, measure: x.Measure}.judge(),
		IsArrest: true, IsKept: alert.Ended == "",
	}
}
