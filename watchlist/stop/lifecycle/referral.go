package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// MakeReferral returns what the first line may know of a refreshed record. ok is false if it may know nothing.
func MakeReferral(a *watchlist.Adjudication) (r watchlist.Referral, ok bool) {
	inForce := *a
	forgetEnding(&inForce)
	r, ok = inForce.Referral()
	if !ok {
		return r, false
	}
	if a.MergedInto != "" {
		r.Entry, r.State.MergedFrom = a.MergedInto, a.Encounter.Entry
	}
	if e := a.Compared; e != nil {
		r.State.Compared = &watchlist.Entry{
			ID: e.ID, Origin: e.Origin, Status: e.Status, Category: e.Category, Caveats: e.Caveats,
			Names: e.Names[:min(len(e.Names), 1)], Contact: e.Contact, Warnings: e.Warnings,
		}
	}
	r.State.OtherLead, r.State.Conflict, r.State.Unsent = a.OtherLead, a.Conflict, a.Local.Unsent
	r.State.Namesake, r.State.Concealed = a.Encounter.IsUnsettled(), a.IsConcealed()
	r.State.Ticket = a.Ticket()
	noteState(&r, a)
	return r, true
}

// noteState writes a record's state into its referral.
func noteState(r *watchlist.Referral, a *watchlist.Adjudication) {
	state := StateOf(a)
	r.State.Name, r.State.EndKind, r.State.Action = string(state), a.EndKind, findAction(a)
	switch state {
	case Executed, Unsettled, HandedOver:
		r.Details.Ended, r.Details.Confirmable = a.Ended, false
	default:
		r.End(a.Ended)
	}
}

// InstructReferral returns the first line's instruction. It first notes in the referral an ending that only this node knows of,
// such as that of a provisional entry. record is nil if it has just been deleted.
func InstructReferral(r *watchlist.Referral, record *watchlist.Adjudication, alert Alert, now int64) Instruction {
	a := rebuildRecord(r)
	if record != nil {
		*a = *record
	}
	if a.Ended == "" && alert.Ended != "" {
		if alert.Entry != nil {
			a.ActionNow = alert.Entry.Action
		}
		if !isDismissed(a) {
			noteEnding(a, alert, now)
			updateUndecided(a, now)
			a.Stop.Searched = true // No search follows an ending that only this reader sees.
		}
		noteState(r, a)
	} else if a.ActionNow == "" && alert.Entry != nil {
		a.ActionNow = alert.Entry.Action
	}
	return instructFor(State(r.State.Name), a, alert)
}

// rebuildRecord returns a record that has the facts of a referral.
func rebuildRecord(r *watchlist.Referral) *watchlist.Adjudication {
	a := &watchlist.Adjudication{
		Status: r.Status, Awaits: r.Awaits, Document: r.Document, Ended: r.Details.Ended, EndKind: r.State.EndKind,
		ActionNow: r.State.Action, OtherLead: r.State.OtherLead, Conflict: r.State.Conflict,
		Steps: []watchlist.VerdictStep{{Verdict: r.Status, Late: r.Details.Ended != ""}},
	}
	if r.Status != watchlist.VerdictPossible {
		a.DecidedAt = r.ChangedAt
	}
	if r.Single {
		a.Action = watchlist.ActionLocate // This stands for every action that one person can confirm.
	}
	if r.Measure != "" {
		a.FollowUps = []watchlist.FollowUp{{Measure: r.Measure, At: r.ChangedAt}}
	}
	return a
}

// WasPassedOn reports whether a traveller was sent to the second line. Such a record concerns every officer of its post.
func WasPassedOn(a *watchlist.Adjudication) bool {
	return slices.ContainsFunc(a.Steps, func(s watchlist.VerdictStep) bool {
		return s.Void || s.Verdict == watchlist.VerdictPossible || s.Verdict == watchlist.VerdictConfirmed
	})
}

// AwaitsAccount reports whether a record waits for a confirmation that an account can give.
func AwaitsAccount(a *watchlist.Adjudication, account string) bool {
	hasConfirmed := slices.ContainsFunc(a.Confirmations(), func(s watchlist.VerdictStep) bool { return s.By == account })
	isAsked := (a.Status == watchlist.VerdictPossible && findOpenState(a) != Referred) || (isRaised(a) && a.Ended == "")
	return isAsked && !hasConfirmed && !NeedsSecondLine(a)
}

// NeedsSecondLine reports whether a record is about an unsettled namesake or a cleared document with the listed face, and no
// confirmation by the second line stands. An officer can then neither confirm nor dismiss it.
func NeedsSecondLine(a *watchlist.Adjudication) bool {
	isOfSecondLine := func(s watchlist.VerdictStep) bool { return s.Role.SecondLine() }
	isBeyondOfficer := a.Encounter.IsUnsettled() || a.Encounter.Cleared != nil
	return isBeyondOfficer && !slices.ContainsFunc(a.Confirmations(), isOfSecondLine)
}
