package lifecycle

import (
	"cmp"
	"fmt"

	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/frozen"
)

// advise returns the words of a state's order, with its cause in front.
func advise(state State, a *watchlist.Adjudication, alert Alert) watchlist.Advice {
	cause := findCause(a)
	switch {
	case IsSighting(a):
		return texts.Get("stop.object_seen")
	case IsFreed(a):
		return texts.Join(cause, DescribeFreedom(a.Stop.Freed))
	case DidNotCome(a):
		return texts.Get("stop.did_not_come")
	case state == Voided && a.Conflict == watchlist.ConflictDecided:
		return texts.Get("stop.disputed")
	case state == Voided && IsSuspended(a):
		return texts.Get("gap.suspended")
	case state == Voided && a.Document:
		return texts.Get("stop.voided_document")
	case state == Voided:
		return texts.Get("stop.voided")
	case state == Executed:
		return texts.Join(cause, texts.Get("stop.hand_over"))
	case state == Unsettled:
		return adviseToCall(a)
	case state == Ended:
		return texts.Join(cause, watchlist.ReleaseAdvice(""))
	case isUnverifiedDocument(a):
		return texts.Join(cause, texts.Get("stop.unverified"))
	case state == HandedOver, state == Dismissed && isHandedOver(a):
		return texts.Join(cause, texts.Get("stop.handed_over"))
	case state == Superseded, state == Dismissed && a.OtherLead && !a.Document:
		return texts.Join(cause, texts.Get("stop.other_lead"))
	case state == Closed && a.HasEscaped():
		return texts.Join(cause, texts.Get("stop.escaped"))
	case state == Closed:
		return texts.Join(cause, texts.Get("stop.closed"))
	case state == Unreferred, state == Referred && findAction(a) == watchlist.ActionDiscreetCheck:
		return adviseOnUnstopped(a, alert)
	case a.Document:
		return watchlist.DocumentNextStep(a.Status, a.Awaits)
	}
	return watchlist.NextStep(a.Status, a.Awaits, a.Single())
}

// adviseOnUnstopped words a lead for which no officer has stopped anybody.
func adviseOnUnstopped(a *watchlist.Adjudication, alert Alert) watchlist.Advice {
	switch {
	case findAction(a) == watchlist.ActionDiscreetCheck:
		return texts.Get("stop.discreet")
	case a.Encounter.Discreet && alert.Entry != nil && alert.Entry.Minor(a.Encounter.At):
		return texts.Get("stop.fetch_child")
	case a.Encounter.Discreet:
		return texts.Get("stop.withheld")
	case a.Encounter.IsUnsettled():
		return texts.Get("stop.skipped_question")
	}
	return texts.Get("stop.skipped")
}

// isUnverifiedDocument reports whether a traveller was handed over with a reported document on which nobody has decided.
func isUnverifiedDocument(a *watchlist.Adjudication) bool {
	return a.Document && isUndecided(a) && StateOf(a) == HandedOver
}

// findCause says why a record no longer supports its action. It is zero while the record does.
func findCause(a *watchlist.Adjudication) watchlist.Advice {
	if isDismissed(a) {
		return texts.Get("stop.unconfirmed")
	}
	if a.Local.IsBlockLifted {
		return DescribeLiftedBlock(a)
	}
	return cmp.Or(texts.Find("block", a.Block), texts.Find("end_kind", a.EndKind), a.Ended.Notice())
}

// adviseToCall says why the post must call the owner, and what it does meanwhile.
func adviseToCall(a *watchlist.Adjudication) watchlist.Advice {
	advice := cmp.Or(findCause(a), texts.Get("stop.action_changed"))
	if a.EndKind == watchlist.EndExecuted {
		advice = texts.Join(advice, texts.Get("stop.other_arrest"))
	}
	if a.Status == watchlist.VerdictPossible && a.VoidedAt != 0 && a.Conflict != watchlist.ConflictDecided && !IsSuspended(a) {
		advice = texts.Join(advice, texts.Get("stop.identity_changed"))
	}
	if a.Local.EndInDoubt {
		advice = texts.Join(advice, texts.Get("stop.may_go_on"))
	}
	call := texts.Get("stop.call_owner")
	if a.Block != "" {
		call = texts.Get("stop.call_home")
	} else if IsForeign(a) {
		call = texts.Get("stop.call_abroad")
	}
	if a.Status == watchlist.VerdictPossible {
		return texts.Join(advice, call, texts.Get("stop.compare_on"))
	}
	return texts.Join(advice, call)
}

// findNotice returns what the reader must know beside the order.
func findNotice(order Order, a *watchlist.Adjudication, alert Alert) (notice watchlist.Advice) {
	if order == OrderRelease && a.Stop.LacksPapers {
		return texts.Get("stop.search_by_hand")
	}
	if a.Awaits && hasDissent(a) {
		return texts.Get("stop.dissent")
	}
	if a.OtherLead && IsJoined(a) && isDismissed(a) {
		return texts.Get("stop.joined")
	}
	if a.OverruledBy != "" {
		return texts.Get("stop.overruled")
	}
	if a.Local.HasNewLead && a.Status == watchlist.VerdictConfirmed {
		return texts.Get("stop.new_lead")
	}
	if StateOf(a) != HandedOver {
		return notice
	}
	if isInCustody(a) && (a.NoticeAt != 0 || alert.Contradicts(a.Compared)) {
		notice = texts.Get("stop.corrected_since")
	}
	switch {
	case !mustTellAuthority(a):
		return notice
	case mustTellOfOther(a) && !IsHeldTwice(a):
		return texts.Join(notice, texts.Get("stop.ask_authority"))
	case findGround(a) == Ended:
		return texts.Join(notice, texts.Get("stop.other_ground"))
	case a.Status == watchlist.VerdictPossible:
		return texts.Join(notice, texts.Get("stop.uncompared"))
	}
	return texts.Join(notice, texts.Get("stop.tell_authority"))
}

// adviseOnDoubt returns the advice for an alert of which the node can't say whether it holds. ok is false if there is no doubt.
func adviseOnDoubt(alert Alert) (advice watchlist.Advice, ok bool) {
	if alert.Unknown {
		return texts.Get("stop.unknown_entry"), true
	}
	return watchlist.MayHaveExpiredAdvice(), alert.MayHaveExpired
}

// AdviseOnArrest tells the reader of a lead that the listed person was arrested before. He may be free again, so the lead stands
// while the alert is in force.
func AdviseOnArrest(arrest watchlist.Arrest, isInForce bool) watchlist.Advice {
	when := fmt.Sprintf("%s (%s)", FormatMoment(arrest.At), frozen.TrimSpace(arrest.Post+" "+string(arrest.Record.Origin())))
	fact := texts.Get("stop.already_arrested", when)
	if arrest.Measure == watchlist.MeasureHandedOver {
		fact = texts.Get("stop.already_handed_over", when)
	}
	if !isInForce {
		return fact
	}
	return texts.Join(fact, texts.Get("stop.still_holds"))
}
