package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// A node that is cut off, and every edge post, takes verdicts and measures by itself and keeps them in its outbox. The node and,
// later, the cluster both add them to the record with Stop.Take, so both arrive at the same state.

// NewBasis returns what a node knows of a refreshed record before it keeps a finding.
func NewBasis(a *watchlist.Adjudication, alert Alert) *watchlist.Basis {
	mayBeInForce := (a.Ended == "" && alert.Ended == "") || a.Local.EndInDoubt
	return &watchlist.Basis{InForce: mayBeInForce, Action: findAction(a), Confirmations: len(a.Confirmations()), Disputes: a.Disputes}
}

// PrepareKeptVerdict tries a finding's verdict on a node's own view of the record, and notes the outcome in the finding.
func PrepareKeptVerdict(a watchlist.Adjudication, alert Alert, f *watchlist.Finding) watchlist.VerdictRefusal {
	v := *f.Step
	v.Kept, v.Revision = false, f.Encounter.Revision
	refresh(&a, alert, v.At)
	f.Basis = NewBasis(&a, alert)
	if IsSighting(&a) {
		return takeSighting(&a, f, v.At)
	}
	if (v.Splits || v.FreeAgain) && len(a.Steps) < watchlist.MaxVerdicts {
		return ""
	}
	if refusal := takeVerdict(&a, alert, v, v.At); refusal != "" {
		return refusal
	}
	taken := a.Steps[len(a.Steps)-1]
	f.Step.Late, f.Step.Void = taken.Late, taken.Void
	f.Basis.Decided = !taken.Late && v.Verdict != watchlist.VerdictPossible && a.Status == v.Verdict
	return ""
}

// Extract returns what a record keeps of an entry.
func Extract(e *watchlist.Entry) *watchlist.Entry { return (&Alert{Entry: e}).Extract(e) }

// Knows reports whether a record has all that a finding says.
func Knows(a *watchlist.Adjudication, f *watchlist.Finding) bool {
	switch {
	case f.Search != nil:
		return a.Stop.SearchedAt == f.Search.At
	case f.IsOtherLead:
		return len(a.Steps) > 0
	case f.Step != nil:
		return a.Knows(f.Step.ID)
	case f.Measure != nil:
		return knowsMeasure(a, f.Measure.ID)
	}
	return true
}

// takeKept adds a verdict or a measure that has taken effect at its post. What was done there stays on record, whatever has happened
// since. takeKept reports false if the record is full. It writes to no memory that a shallow copy of the record shares.
func takeKept(a *watchlist.Adjudication, alert Alert, f *watchlist.Finding, now int64) bool {
	a.Steps, a.FollowUps = slices.Clone(a.Steps), slices.Clone(a.FollowUps)
	known := a.Conflict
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
	if a.Conflict != known || f.Basis.Unauthorised {
		a.ConflictAt = now
	}
	refresh(a, alert, now)
	return true
}

func takeKeptVerdict(a *watchlist.Adjudication, alert Alert, f *watchlist.Finding, now int64) {
	v, basis := *f.Step, f.Basis
	v.Kept, v.Revision, v.At = true, f.Encounter.Revision, min(v.At, now)
	if basis.Disputes < a.Disputes {
		noteLate(a, v)
		return
	}
	if a.Reversible && alert.Ended == "" && IsNoHit(v.Verdict) {
		refresh(a, alert, now) // A correction that the post knew of may have voided the confirmations.
	}
	if basis.Decided && !v.Late && isOpposed(a, v, basis) {
		dispute(a, v, now)
		return
	}
	if isOvertaken(a, v) {
		noteLate(a, v)
		return
	}
	adoptBasis(a, alert, f, now)
	pursues := v.Verdict == watchlist.VerdictPossible || v.Verdict == watchlist.VerdictConfirmed
	hasEnded := (a.Ended != "" || alert.Ended != "") && !alert.IsEndInDoubt
	if pursues && !v.Late && basis.InForce && hasEnded {
		if v.Verdict == watchlist.VerdictConfirmed {
			a.Conflict = watchlist.ConflictEnded
		}
		forgetEnding(a) // The verdict was given without that knowledge.
		reopenReferral(a)
		alert.Ended, alert.End = "", watchlist.AlertEnd{}
	}
	// Where its alert had ended, a post has ruled the person of a hit out without reopening the record.
	if basis.Decided && !pursues && !v.Late && v.Role.SecondLine() && a.Status == watchlist.VerdictConfirmed && !hasEnded {
		voidConfirmations(a, now)
	}
	// The post has reopened a hit that never became one here.
	reopens := v.Verdict == watchlist.VerdictPossible && v.Role.SecondLine() && !v.Late && f.SameAs == ""
	if reopens && a.Awaits && basis.Confirmations > len(a.Confirmations()) {
		voidConfirmations(a, now)
	}
	// The verdict is taken as its post took it: as one that is given now.
	given, next := v, *a
	given.Kept = false
	if takeVerdict(&next, alert, given, now) != "" {
		noteLate(a, v)
		return
	}
	*a = next
	taken := &a.Steps[len(a.Steps)-1]
	taken.Kept = true
	if taken.Void && StateOf(a) == Referred {
		a.VoidedAt = now
	}
	if basis.Decided && (a.Status != v.Verdict || findAction(a) != basis.Action) && a.Ended == "" {
		a.Conflict = cmp.Or(a.Conflict, watchlist.ConflictChanged)
	}
}

func noteLate(a *watchlist.Adjudication, v watchlist.VerdictStep) {
	v.Late = true
	a.Steps = append(slices.Clip(a.Steps), v)
}

// adoptBasis takes the post's word for what the entry said, where this node can't know.
func adoptBasis(a *watchlist.Adjudication, alert Alert, f *watchlist.Finding, now int64) {
	if alert.Entry == nil {
		a.Action = cmp.Or(a.Action, f.Basis.Action)
	}
	// The alert was lowered before the post's verdicts arrived. They were given for the stricter action, so each of them counts.
	if a.FollowsCase && a.DecidedAt == 0 && f.Basis.Action != "" && f.Basis.Action.NeedsTwo() && !a.Action.NeedsTwo() {
		a.Action, a.ActionNow = f.Basis.Action, findAction(a)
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
	case Contradicts(seen, a.Compared):
		voidConfirmations(a, now)
		a.ComparedSince = seen.Revision
	}
	a.Compared = Extract(seen)
}

// isOpposed reports whether somebody has said the opposite of a post's decision, without the post's knowledge.
func isOpposed(a *watchlist.Adjudication, v watchlist.VerdictStep, basis *watchlist.Basis) bool {
	if v.Verdict == watchlist.VerdictConfirmed {
		return isDismissed(a)
	}
	// A post of release 1.3.0 lets an officer's dissent decide.
	return isDissent(a, v) || !isDismissed(a) && len(a.Confirmations()) > basis.Confirmations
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
	a.ConflictAt = now
	a.Disputes++
}

// takeKeptMeasure records a measure even if the record would refuse it now, since the measure was taken.
func takeKeptMeasure(a *watchlist.Adjudication, alert Alert, m watchlist.FollowUp, now int64) {
	refresh(a, alert, now)
	m.At, m.AfterSteps = min(m.At, now), len(a.Steps)
	if isSameMeasure(watchlist.Last(a.FollowUps), m) {
		m.Overrules = watchlist.Last(a.FollowUps).Overrules
		a.FollowUps[len(a.FollowUps)-1] = m
		noteMeasure(a, m.Measure)
		return
	}
	isExpected := a.EndKind == watchlist.EndExecuted && a.Status == watchlist.VerdictConfirmed
	if CheckMeasure(a, alert, m) != "" && !isExpected {
		a.Conflict = cmp.Or(a.Conflict, explainConflict(a))
	}
	if m.OwnerAgreed {
		a.EndedAt = min(a.EndedAt, m.At)
	}
	m.Overrules = overrulesConfirmation(a, m)
	a.FollowUps = append(a.FollowUps, m)
	noteMeasure(a, m.Measure)
}

// isSameMeasure reports whether the cluster has taken a measure that its node has kept too, because the leader's answer got lost.
func isSameMeasure(taken, kept watchlist.FollowUp) bool {
	saysSame := taken.Measure == kept.Measure && taken.OwnerAgreed == kept.OwnerAgreed && taken.MeasureDetails == kept.MeasureDetails
	return taken.ID == "" && taken.By == kept.By && saysSame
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
