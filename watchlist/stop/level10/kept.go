package level10

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// TakeKept adds a verdict or a measure that has taken effect at its post. What was done there stays on record, whatever has happened
// since. TakeKept reports false if the record is full. It writes to no memory that a shallow copy of the record shares.
func TakeKept(a *watchlist.Adjudication, alert lifecycle.Alert, f *watchlist.Finding, now int64) bool {
	a.Steps, a.FollowUps = slices.Clone(a.Steps), slices.Clone(a.FollowUps)
	switch {
	case f.Step != nil && len(a.Steps) < watchlist.MaxVerdicts:
		takeKeptVerdict(a, alert, f, now)
	case f.Measure != nil && len(a.FollowUps) < watchlist.MaxFollowUps:
		takeKeptMeasure(a, alert, *f.Measure, now)
	default:
		return false
	}
	if f.Basis.Unauthorised {
		a.Conflict = watchlist.ConflictAccount
	}
	Refresh(a, alert, now)
	return true
}

func takeKeptVerdict(a *watchlist.Adjudication, alert lifecycle.Alert, f *watchlist.Finding, now int64) {
	v, basis := *f.Step, f.Basis
	v.Kept, v.Revision, v.At = true, f.Encounter.Revision, min(v.At, now)
	if basis.Disputes < a.Disputes {
		noteLate(a, v)
		return
	}
	if basis.Decided && !v.Late && isOpposed(a, v, basis) {
		dispute(a, v, now)
		return
	}
	if a.Overtaken(v.At) {
		noteLate(a, v)
		return
	}
	adoptBasis(a, alert, f, now)
	pursues := v.Verdict == watchlist.VerdictPossible || v.Verdict == watchlist.VerdictConfirmed
	if pursues && !v.Late && basis.InForce && (a.Ended != "" || alert.Ended != "") {
		if v.Verdict == watchlist.VerdictConfirmed {
			a.Conflict = watchlist.ConflictEnded
		}
		undoEnding(a)
		alert.Ended, alert.End = "", watchlist.AlertEnd{}
	}
	// The verdict is taken as its post took it: as one that is given now.
	given, next := v, *a
	given.Kept = false
	if TakeVerdict(&next, alert, given, now) != "" {
		noteLate(a, v)
		return
	}
	*a = next
	taken := &a.Steps[len(a.Steps)-1]
	taken.Kept = true
	if taken.Void && StateOf(a) == lifecycle.Referred {
		a.VoidedAt = now
	}
	if basis.Decided && (a.Status != v.Verdict || findAction(a) != basis.Action) && a.Ended == "" {
		a.Conflict = cmp.Or(a.Conflict, watchlist.ConflictChanged)
	}
}

func noteLate(a *watchlist.Adjudication, v watchlist.VerdictStep) {
	v.Late = true
	a.Steps = append(a.Steps, v)
}

// adoptBasis takes the post's word for what the entry said, where this node can't know.
func adoptBasis(a *watchlist.Adjudication, alert lifecycle.Alert, f *watchlist.Finding, now int64) {
	if alert.Entry == nil {
		a.Action = cmp.Or(a.Action, f.Basis.Action)
	}
	seen := f.Basis.Compared
	if seen == nil || seen.ID != a.EntryID() || alert.FindRevision(f.Encounter.Revision) != nil {
		return
	}
	confirms := f.Step.Verdict == watchlist.VerdictConfirmed && !f.Step.Late && a.Status != watchlist.VerdictConfirmed
	switch {
	case a.Compared == nil:
		a.ComparedSince = seen.Revision
	case !confirms || isDismissed(a) || seen.Revision <= a.Compared.Revision:
		return
	case lifecycle.Contradicts(seen, a.Compared):
		voidConfirmations(a, now)
		a.ComparedSince = seen.Revision
	}
	a.Compared = lifecycle.Extract(seen)
}

// isOpposed reports whether somebody has said the opposite of a post's decision, without the post's knowledge.
func isOpposed(a *watchlist.Adjudication, v watchlist.VerdictStep, basis *watchlist.Basis) bool {
	if v.Verdict == watchlist.VerdictConfirmed {
		return isDismissed(a)
	}
	return !isDismissed(a) && len(a.Confirmations()) > basis.Confirmations
}

// dispute opens a record again on which two opposite decisions have met. Either may be the wrong one, so neither counts.
func dispute(a *watchlist.Adjudication, v watchlist.VerdictStep, now int64) {
	a.Steps = append(a.Steps, v)
	for i := a.Round; i < len(a.Steps); i++ {
		if step := &a.Steps[i]; step.Verdict != watchlist.VerdictPossible && !step.Late {
			step.Void = true
		}
	}
	voidConfirmations(a, now)
	forgetEnding(a)
	a.Conflict = watchlist.ConflictDecided
	a.Disputes++
}

// undoEnding puts a record back as it was before its alert ended, for a finding that was made without that knowledge.
func undoEnding(a *watchlist.Adjudication) {
	if a.Ended != "" && a.Status == watchlist.VerdictInconclusive {
		a.Status, a.DecidedAt = watchlist.VerdictPossible, 0
		a.Awaits = len(a.Confirmations()) > 0
	}
	forgetEnding(a)
}

// takeKeptMeasure records a measure even if the record would refuse it now, since the measure was taken.
func takeKeptMeasure(a *watchlist.Adjudication, alert lifecycle.Alert, m watchlist.FollowUp, now int64) {
	Refresh(a, alert, now)
	m.At, m.AfterSteps = min(m.At, now), len(a.Steps)
	// A node that got no answer from the leader keeps a measure that the cluster may have taken all the same.
	if last := findLastFollowUp(a); last.ID == "" && last.Measure == m.Measure && last.By == m.By && last.OwnerAgreed == m.OwnerAgreed {
		a.FollowUps[len(a.FollowUps)-1] = m
		return
	}
	if !AllowsMeasure(a, alert, m) && StateOf(a) != lifecycle.Executed {
		a.Conflict = cmp.Or(a.Conflict, explainConflict(a))
	}
	if m.OwnerAgreed {
		a.EndedAt = min(a.EndedAt, m.At)
	}
	a.FollowUps = append(a.FollowUps, m)
	switch {
	case lifecycle.IsCustody(m.Measure) && a.Ended != "" && a.Status == watchlist.VerdictInconclusive:
		undoEnding(a) // The referral was closed in the belief that nobody is held.
	case m.Measure == watchlist.MeasureReleased && a.Ended != "" && a.Status == watchlist.VerdictPossible:
		closeReferral(a, now)
	}
}

func explainConflict(a *watchlist.Adjudication) watchlist.Conflict {
	switch {
	case isDismissed(a):
		return watchlist.ConflictDecided
	case a.Ended != "":
		return watchlist.ConflictEnded
	}
	return watchlist.ConflictChanged
}
