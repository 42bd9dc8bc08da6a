package lifecycle

import (
	"cmp"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// Order is what a post must do next.
type Order string

// The orders.
const (
	OrderDecide        Order = "decide"
	OrderConfirm       Order = "confirm"
	OrderCompareAgain  Order = "compare_again"
	OrderAct           Order = "act"
	OrderCheckValidity Order = "check_validity"
	OrderHandOver      Order = "hand_over"
	OrderCallOwner     Order = "call_owner"
	OrderRelease       Order = "release"
	OrderOtherLead     Order = "other_lead"
	OrderNone          Order = "none"
)

var orders = map[State]Order{
	Unreferred: OrderDecide,
	Referred:   OrderDecide,
	Awaiting:   OrderConfirm,
	Voided:     OrderCompareAgain,
	Dismissed:  OrderNone,
	Hit:        OrderAct,
	Executed:   OrderHandOver,
	Unsettled:  OrderCallOwner,
	Ended:      OrderRelease,
	Superseded: OrderOtherLead,
	HandedOver: OrderNone,
	Closed:     OrderNone,
}

// Instruction tells a post what to do about a record, and what the second line may record.
type Instruction struct {
	State State
	Order Order
	// Action is the action to take. It is set only with OrderAct.
	Action watchlist.Action
	// Title is the order in a few words, and Advice in full.
	Title, Advice watchlist.Advice
	// Notice says what else the reader must know: of a conflict, of a cut link, or of a right that is missing. It may be zero.
	Notice watchlist.Advice
	// HasDissent tells that an officer disputes a confirmation. Notice then says to keep the traveller.
	HasDissent bool
	// Ended and EndKind are those of the record.
	Ended   watchlist.Ending
	EndKind watchlist.EndKind
	// HasEscaped tells that the traveller has fled, so the post still needs the owner's number and the warnings.
	HasEscaped bool
	// Measures may be recorded now. With NeedsOwner, each but the release needs the owner's word.
	Measures   []watchlist.Measure
	NeedsOwner bool
	Verdicts   []watchlist.Verdict
	// CanPrint tells that there is a handover page, and CanClear that the traveller can be given a clearance.
	CanPrint, CanClear bool
	// TakesEscape tells that an escape may be recorded, and TakesWord that any measure may, with the name of whoever ordered it.
	TakesEscape, TakesWord bool
	// CanSplit tells that the record's search can be made a stop of its own.
	CanSplit bool
	// CanSayFreeAgain tells that the second line can take the traveller for the one of an earlier handover.
	CanSayFreeAgain bool
	// AsksCall tells that the owner must confirm the alert before any measure, since this node's list may lack its end.
	AsksCall bool
}

// Instruct returns the instruction for a refreshed record. A caller that has only a stored record passes the zero Alert.
func Instruct(a *watchlist.Adjudication, alert Alert) Instruction {
	next := instructFor(StateOf(a), a, alert)
	next.Measures = listMeasures(a, alert)
	next.NeedsOwner = needsOwner(a, alert)
	next.Verdicts = listVerdicts(a, alert)
	_, wasHandedOver := FindHandover(a)
	next.CanPrint = (a.Status == watchlist.VerdictConfirmed || wasHandedOver) && !a.Document
	next.CanClear = CanClear(a, alert)
	next.CanSayFreeAgain = FollowsHandover(a)
	return next
}

// instructFor returns the part of an instruction that the first line gets too.
func instructFor(state State, a *watchlist.Adjudication, alert Alert) Instruction {
	next := Instruction{State: state, Order: orders[state], Advice: advise(state, a, alert), Ended: a.Ended, EndKind: a.EndKind}
	next.HasEscaped = a.HasEscaped()
	next.HasDissent = a.Awaits && hasDissent(a)
	doubt, isInDoubt := adviseOnDoubt(alert)
	isOpen := a.Ended == "" && a.Status == watchlist.VerdictPossible && state != HandedOver
	switch {
	case RestsOnPost(a) && (state == Hit || state == Executed || state == Ended):
		next.Order, next.Advice = OrderCheckValidity, texts.Get("gap.call_post")
	case state == Ended && AwaitsSearch(a):
		next.Order, next.Advice = OrderCheckValidity, texts.Join(findCause(a), texts.Get("stop.search_again"))
	case state == Ended && isWantedAgain(a, alert):
		next.Order, next.Advice = OrderNone, texts.Get("stop.wanted_again")
	case state == Executed && a.Local.HasNewLead:
		next.Order, next.Advice = OrderOtherLead, texts.Join(findCause(a), texts.Get("stop.other_lead"))
	case state == Hit && alert.Contradicts(a.Compared): // The hit is too old to be opened again by itself.
		next.Order, next.Advice = OrderNone, texts.Get("stop.outdated")
	case state == Hit && isRaised(a):
		next.Order, next.Advice = OrderConfirm, adviseOnRaised(a)
	case state == Hit && IsHeldTwice(a):
		next.Order, next.Advice = OrderCallOwner, texts.Get("stop.held_twice")
	case state == Hit && MayBeHeldTwice(a):
		next.Order, next.Advice = OrderCallOwner, texts.Get("stop.follows_handover")
	case state == Hit && IsAtPost(a) && MayRestOnThief(a):
		next.Order, next.Advice = OrderCheckValidity, texts.Get("stop.rests_on_thief")
	case state == Hit && isInDoubt:
		next.Order, next.Advice = OrderCheckValidity, doubt
	case isOpen && isInDoubt:
		next.Advice = texts.Join(doubt, next.Advice)
	case state == Hit && a.Single() && findAction(a).NeedsTwo():
		// One person's word orders no arrest, even if the entry has come to ask for one.
	case state == Hit:
		next.Action = findAction(a)
	}
	next.Title = texts.Find("order", next.Order)
	switch {
	case isUnverifiedDocument(a):
		next.Title = texts.Get("stop.unverified_title")
	case next.Order == OrderCallOwner && IsHeldTwice(a):
		next.Title = texts.Get("stop.held_twice_title")
	case next.Order == OrderCallOwner && state == Hit && FollowsHandover(a):
		next.Title = texts.Get("stop.follows_handover_title")
	case next.Order == OrderConfirm && isRaised(a):
		next.Title = texts.Get("stop.raised_title")
	}
	if next.Advice == watchlist.NextStep(watchlist.VerdictPossible, false, false) && !mayBeDangerous(a, alert) {
		next.Advice = texts.Get("stop.no_suspect") // It must never stand beside a warning of arms or violence.
	}
	next.Notice = texts.Join(texts.Find("conflict", a.Conflict), findNotice(next.Order, a, alert), describeGapAtDesk(a))
	if next.Order == OrderCallOwner && a.Block != "" {
		next.Title = texts.Get("stop.call_home_title")
	}
	if IsForeign(a) && IsHeld(a) && IsAtPost(a) && keepsForArrest(a) {
		next.Notice = texts.Join(next.Notice, texts.Get("stop.prosecutor"))
	}
	if IsAtPost(a) && mayHaveVictims(a, alert) {
		next.Notice = texts.Join(next.Notice, texts.Get("stop.protect_companions"))
	}
	return next
}

// mayHaveVictims reports whether those who travel with a record's traveller may need protection from him.
func mayHaveVictims(a *watchlist.Adjudication, alert Alert) bool {
	e := cmp.Or(alert.Entry, a.Compared)
	return e != nil && e.Category == watchlist.CategoryTrafficker && !a.IsConcealed() && !a.Encounter.Discreet
}

// isWantedAgain reports whether an alert has come back long after it ended for a record.
func isWantedAgain(a *watchlist.Adjudication, alert Alert) bool {
	return !isDismissed(a) && alert.Entry != nil && alert.Ended == "" && !isBehindHome(a, alert)
}

// JoinWords returns advice, notice and any further words as one text, for programs that show nothing else.
func (next *Instruction) JoinWords(more ...watchlist.Advice) watchlist.Advice {
	return texts.Join(next.Advice, next.Notice, texts.Join(more...))
}

// NoteCutOff adapts an instruction to a node whose list may lack the end of the alert.
func (next *Instruction) NoteCutOff() {
	next.CanClear = false
	next.askToConfirm(texts.Get("stop.cut_off"))
}

// NoteLateList adapts an instruction to an alert of a partner whose list may lack its end.
func (next *Instruction) NoteLateList() { next.askToConfirm(texts.Get("stop.late_list")) }

func (next *Instruction) askToConfirm(why watchlist.Advice) {
	if why != (watchlist.Advice{}) && next.Ended == "" && next.Order != OrderNone && next.Order != OrderRelease {
		next.Notice, next.AsksCall = texts.Join(next.Notice, why), true
	}
}

// JudgeCall returns what a measure notes of the owner's confirmation. One on somebody's word names him instead.
func (next *Instruction) JudgeCall(f watchlist.FollowUp, hasCalled bool) watchlist.Call {
	switch {
	case !next.AsksCall || f.Measure == watchlist.MeasureReleased || f.IsReview() || f.OrderedBy != "":
		return ""
	case hasCalled:
		return watchlist.CallMade
	}
	return watchlist.CallNotRecorded
}

// OfferUnordered adds what a refreshed record takes without an order.
func (next *Instruction) OfferUnordered(a *watchlist.Adjudication, isCutOff bool) {
	next.TakesEscape = takesEscape(a)
	next.TakesWord = isCutOff && TakesWord(a)
}

// NoteNotAppointed adapts an instruction to a supervisor of an edge post whom the home does not let decide.
func (next *Instruction) NoteNotAppointed() {
	next.Verdicts, next.Measures, next.CanSayFreeAgain = nil, nil, false
	next.Notice = texts.Join(next.Notice, texts.Get("stop.not_appointed"))
}

// IsExecuted reports whether the case goes on although its alert has ended, because it ended by this very arrest.
func (next *Instruction) IsExecuted() bool {
	return next.EndKind == watchlist.EndExecuted && (next.State == Executed || next.State == HandedOver)
}

// DescribeCompared returns the entry of a record as a court must see it: the identity that was compared and the action that was
// taken, with what else the alert says now if it is still here. It returns nil if neither is known.
func DescribeCompared(a *watchlist.Adjudication, alert Alert) *watchlist.Entry {
	was := a.Compared
	if was == nil {
		return alert.Entry
	}
	if alert.Entry == nil {
		return withActionThen(new(*was), a)
	}
	e := withActionThen(alert.Extract(alert.Entry), a)
	e.Revision, e.Names, e.Births, e.Sex = was.Revision, was.Names, was.Births, was.Sex
	e.Nationalities, e.Parents, e.Documents, e.Faces = was.Nationalities, was.Parents, was.Documents, was.Faces
	if e.LegalBasis == "" { // The owner has shared the grounds of an earlier revision only.
		e.LegalBasis, e.Offence, e.CaseReference = was.LegalBasis, was.Offence, was.CaseReference
	}
	return e
}

func withActionThen(e *watchlist.Entry, a *watchlist.Adjudication) *watchlist.Entry {
	e.Action = cmp.Or(FindActionThen(a), e.Action)
	return e
}

// mayBeDangerous reports whether a warning, on this lead or on another of the stop, cannot be ruled out.
func mayBeDangerous(a *watchlist.Adjudication, alert Alert) bool {
	return alert.Entry == nil || len(alert.Entry.Warnings) > 0 || len(a.Siblings) > 0
}
