package lifecycle

import (
	"cmp"
	"fmt"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/frozen"
)

// advise returns the words of a state's order, with its cause in front.
func advise(state State, a *watchlist.Adjudication, alert Alert) watchlist.Advice {
	cause := findCause(a)
	switch {
	case DidNotCome(a):
		return didNotComeAdvice
	case state == Voided && a.Conflict == watchlist.ConflictDecided:
		return disputedAdvice
	case state == Voided && IsSuspended(a):
		return suspendedAdvice
	case state == Voided && a.Document:
		return voidedDocumentAdvice
	case state == Voided:
		return voidedAdvice
	case state == Executed:
		return joinAdvice(cause, handOverAdvice)
	case state == Unsettled:
		return adviseToCall(a)
	case state == Ended:
		return joinAdvice(cause, watchlist.ReleaseAdvice(""))
	case isUnverifiedDocument(a):
		return joinAdvice(cause, unverifiedAdvice)
	case state == HandedOver, state == Dismissed && isHandedOver(a):
		return joinAdvice(cause, handedOverAdvice)
	case state == Superseded, state == Dismissed && a.OtherLead && !a.Document:
		return joinAdvice(cause, otherLeadAdvice)
	case state == Closed && a.HasEscaped():
		return joinAdvice(cause, escapedAdvice)
	case state == Closed:
		return joinAdvice(cause, closedAdvice)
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
		return discreetAdvice
	case a.Encounter.Discreet && alert.Entry != nil && alert.Entry.Minor(a.Encounter.At):
		return fetchChildAdvice
	case a.Encounter.Discreet:
		return withheldAdvice
	case a.Encounter.IsUnsettled():
		return skippedQuestionAdvice
	}
	return skippedAdvice
}

// isUnverifiedDocument reports whether a traveller was handed over with a reported document on which nobody has decided.
func isUnverifiedDocument(a *watchlist.Adjudication) bool {
	return a.Document && isUndecided(a) && StateOf(a) == HandedOver
}

// findCause says why a record no longer supports its action. It is zero while the record does.
func findCause(a *watchlist.Adjudication) watchlist.Advice {
	if isDismissed(a) {
		return unconfirmedAdvice
	}
	if a.Local.IsBlockLifted {
		return DescribeLiftedBlock(a)
	}
	return cmp.Or(blockWords[a.Block], kindWords[a.EndKind], a.Ended.Notice())
}

// adviseToCall says why the post must call the owner, and what it does meanwhile.
func adviseToCall(a *watchlist.Adjudication) watchlist.Advice {
	advice := cmp.Or(findCause(a), actionChangedAdvice)
	if a.EndKind == watchlist.EndExecuted {
		advice = joinAdvice(advice, otherArrestAdvice)
	}
	if a.Status == watchlist.VerdictPossible && a.VoidedAt != 0 && a.Conflict != watchlist.ConflictDecided && !IsSuspended(a) {
		advice = joinAdvice(advice, identityChangedAdvice)
	}
	if a.Local.EndInDoubt {
		advice = joinAdvice(advice, mayGoOnAdvice)
	}
	call := callOwnerAdvice
	if a.Block != "" {
		call = callHomeAdvice
	} else if IsForeign(a) {
		call = callAbroadAdvice
	}
	if a.Status == watchlist.VerdictPossible {
		return joinAdvice(advice, call, compareOnAdvice)
	}
	return joinAdvice(advice, call)
}

// findNotice returns what the reader must know beside the order.
func findNotice(order Order, a *watchlist.Adjudication, alert Alert) (notice watchlist.Advice) {
	if order == OrderRelease && a.Stop.LacksPapers {
		return searchByHandAdvice
	}
	if a.Awaits && hasDissent(a) {
		return dissentAdvice
	}
	if a.OtherLead && IsJoined(a) && isDismissed(a) {
		return joinedAdvice
	}
	if a.OverruledBy != "" {
		return overruledAdvice
	}
	if a.Local.HasNewLead && a.Status == watchlist.VerdictConfirmed {
		return newLeadAdvice
	}
	if StateOf(a) != HandedOver {
		return notice
	}
	if isInCustody(a) && (a.NoticeAt != 0 || alert.Contradicts(a.Compared)) {
		notice = correctedSinceAdvice
	}
	switch {
	case !mustTellAuthority(a):
		return notice
	case findGround(a) == Ended:
		return joinAdvice(notice, otherGroundAdvice)
	case a.Status == watchlist.VerdictPossible:
		return joinAdvice(notice, uncomparedAdvice)
	}
	return joinAdvice(notice, tellAuthorityAdvice)
}

// adviseOnDoubt returns the advice for an alert of which the node can't say whether it holds. ok is false if there is no doubt.
func adviseOnDoubt(alert Alert) (advice watchlist.Advice, ok bool) {
	if alert.Unknown {
		return unknownEntryAdvice, true
	}
	return watchlist.MayHaveExpiredAdvice(), alert.MayHaveExpired
}

// AdviseOnArrest tells the reader of a lead that the listed person was arrested before. He may be free again, so the lead stands
// while the alert is in force.
func AdviseOnArrest(arrest watchlist.Arrest, isInForce bool) watchlist.Advice {
	day := time.UnixMilli(arrest.At).UTC().Format("02/01/2006")
	when := fmt.Sprintf("%s (%s)", day, frozen.TrimSpace(arrest.Post+" "+string(arrest.Record.Origin())))
	fact := watchlist.Advice{
		French:     "Personne déjà interpellée le " + when + ".",
		English:    "This person was already arrested on " + when + ".",
		Portuguese: "Pessoa já detida em " + when + ".",
	}
	if !isInForce {
		return fact
	}
	return joinAdvice(fact, stillHoldsAdvice)
}

func joinAdvice(parts ...watchlist.Advice) (out watchlist.Advice) {
	join := func(a, b string) string { return frozen.TrimSpace(a + " " + frozen.TrimSpace(b)) }
	for _, p := range parts {
		if p == (watchlist.Advice{}) {
			continue
		}
		out.French = join(out.French, p.French)
		out.English = join(out.English, p.English)
		out.Portuguese = join(out.Portuguese, p.Portuguese)
	}
	return out
}
