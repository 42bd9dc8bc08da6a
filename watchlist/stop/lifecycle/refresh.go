package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// refresh brings one record up to date with its alert. It writes to no memory that a shallow copy of the record shares.
func refresh(a *watchlist.Adjudication, alert Alert, now int64) {
	if !isDismissed(a) {
		followAlert(a, alert, now)
	}
}

// Summary holds all of a record whose change a post must hear of. It need not hear of a new extract.
type Summary struct {
	state           State
	status          watchlist.Verdict
	steps, measures int
	reviews, splits int
	othersHeld      int
	marks           int
	isFreed         bool
	results         watchlist.ComparisonResults
	isOverruled     bool
	awaits          bool
	awaitsSearch    bool
	isVoided        bool
	hasNotice       bool
	ended           watchlist.Ending
	kind            watchlist.EndKind
	block           watchlist.Block
	action          watchlist.Action
	entry           watchlist.EntryID
	stop            watchlist.QueryID
	conflict        watchlist.Conflict
	local           watchlist.LocalState
}

// Summarise returns the summary of a record.
func Summarise(a *watchlist.Adjudication) Summary {
	return Summary{
		state: StateOf(a), status: a.Status, steps: len(a.Steps), measures: len(a.FollowUps), reviews: len(a.Reviews), awaits: a.Awaits,
		awaitsSearch: AwaitsSearch(a), isVoided: a.VoidedAt != 0, hasNotice: a.NoticeAt > watchlist.Last(a.FollowUps).At, ended: a.Ended,
		kind: a.EndKind, action: a.ActionNow, entry: a.EntryID(), stop: a.StopID(), conflict: a.Conflict, local: a.Local,
		splits: a.Splits, isOverruled: a.OverruledBy != "", block: a.Block, othersHeld: len(a.OthersHeld), results: FindResults(a),
		marks: len(a.Marks), isFreed: IsFreed(a),
	}
}

func followAlert(a *watchlist.Adjudication, alert Alert, now int64) {
	isUnmerged := a.MergedInto != "" && alert.ID == a.Encounter.Entry && alert.isUnmergedFor(a)
	if isFinal(a, now) && !isUnmerged {
		return
	}
	if !alert.Unknown && !isBehindHome(a, alert) {
		if a.Ended != "" { // The alert may give a ground again, and must then be checked against what was compared.
			noteEnding(a, alert, now)
			updateUndecided(a, now)
		}
		followEntry(a, alert, now)
		noteEnding(a, alert, now)
	}
	updateUndecided(a, now)
}

func followEntry(a *watchlist.Adjudication, alert Alert, now int64) {
	if alert.ID != "" && alert.ID != a.EntryID() {
		a.MergedInto = alert.ID
		if a.Reversible && alert.ID == a.Encounter.Entry {
			a.MergedInto = ""
		}
	}
	if a.Reversible {
		followLink(a, alert)
	}
	if a.Reversible && alert.Report != nil {
		followReport(a, alert.Report, now)
	}
	if alert.Entry == nil {
		// Only an alert for an arrest ends with one. A courier may have brought its raising and its end together.
		if a.FollowsCase && alert.End.Arrest != "" && a.Single() {
			followAction(a, watchlist.ActionArrest, nil, now)
		}
		return
	}
	followAction(a, alert.Entry.Action, alert.History, now)
	if a.FollowsCase {
		followPhotos(a, alert)
	}
	if now < KeepComparedUntil(a) {
		KeepCompared(a, alert)
	}
	hasNews := a.VoidedAt == 0 || len(a.Confirmations()) > 0
	// An alert that gives no ground any more needs no new comparison.
	givesGround := a.Ended == "" || findGround(a) != Ended
	if hasNews && givesGround && IsWatched(a, now) && alert.Contradicts(a.Compared) {
		doubtIdentity(a, now)
	}
}

// doubtIdentity asks for a new comparison. A hit whose person was handed over stays as it is, and gets a notice.
func doubtIdentity(a *watchlist.Adjudication, now int64) {
	if isHandedOver(a) && a.Status == watchlist.VerdictConfirmed {
		a.NoticeAt = cmp.Or(a.NoticeAt, now)
		return
	}
	voidConfirmations(a, now)
}

// isFinal reports whether the record keeps its ending whatever becomes of the entry, because its traveller has left or must have.
func isFinal(a *watchlist.Adjudication, now int64) bool {
	if a.Ended == "" || a.Status == watchlist.VerdictPossible || a.Local.EndInDoubt {
		return false
	}
	if a.Compared == nil && a.EndKind == "" && a.Stop.ID == "" {
		return true // The record ended before feature level 10, when every ending meant release.
	}
	ground := findGround(a)
	return (ground == Ended || ground == Closed) && !IsWatched(a, now)
}

// KeepCompared gives a record with verdicts its first extract of the entry. A confirmation from before feature level 10 names no
// revision, so its time stands for it.
func KeepCompared(a *watchlist.Adjudication, alert Alert) {
	if a.Compared != nil || len(a.Steps) == 0 {
		return
	}
	version := alert.FindRevision(cmp.Or(a.Steps[a.Round].Revision, a.Encounter.Revision))
	if confirmations := a.Confirmations(); len(confirmations) > 0 {
		version = alert.FindVersionAt(confirmations[0].At)
	}
	a.Compared = alert.Extract(cmp.Or(version, alert.Entry))
	a.ComparedSince = a.Compared.Revision
}

// voidConfirmations opens the record for a new comparison. The verdicts stay on record.
func voidConfirmations(a *watchlist.Adjudication, now int64) {
	a.Steps = slices.Clone(a.Steps)
	for i := a.Round; i < len(a.Steps); i++ {
		if step := &a.Steps[i]; step.Verdict == watchlist.VerdictConfirmed && !step.Late {
			step.Void = true
		}
	}
	a.Status, a.DecidedAt, a.Awaits = watchlist.VerdictPossible, 0, false
	a.VoidedAt = now
	a.OverruledBy = ""
	if a.Gap.State == watchlist.GapDecided {
		a.Gap.Suspended = watchlist.SuspendedHit{} // The gap is no longer why the record is void.
	}
}

// noteEnding notes that the alert has ended, that its owner has corrected the kind, or that it is in force again.
func noteEnding(a *watchlist.Adjudication, alert Alert, now int64) {
	if alert.Ended == "" {
		forgetEnding(a)
		return
	}
	resumeDoubt(a, alert)
	noteBlock(a, alert)
	// Any other ending that the cluster has stored is not in doubt.
	a.Local.EndInDoubt = alert.IsEndInDoubt && (a.Ended == "" || a.Local.EndInDoubt)
	isNewKind := alert.End.Kind != "" && alert.End.Kind != a.EndKind
	if a.Ended == "" || isNewKind {
		a.Ended, a.EndKind = alert.Ended, alert.End.Kind
		a.EndedAt = cmp.Or(a.EndedAt, now)
	}
	if a.EndKind != watchlist.EndExecuted {
		return
	}
	if isNewKind && alert.correctsUnseen(a.Compared) && IsWatched(a, now) {
		doubtIdentity(a, now)
	}
	a.EndUnclear = isArrestUnclear(a, alert)
}

// updateUndecided closes an undecided record on which nothing is left to decide, and opens it again when there is.
func updateUndecided(a *watchlist.Adjudication, now int64) {
	if !isUndecided(a) {
		return
	}
	isOpen := a.Ended == ""
	if len(a.Steps) > 0 {
		isOpen = !isGone(a) && (isOpen || isEndOpen(a))
	}
	if isOpen {
		reopenReferral(a)
	} else if a.Status == watchlist.VerdictPossible {
		a.Status, a.DecidedAt, a.Awaits = watchlist.VerdictInconclusive, now, false
	}
}

func forgetEnding(a *watchlist.Adjudication) {
	a.Ended, a.EndKind, a.EndedAt = "", "", 0
	a.Block = ""
	a.Local.EndInDoubt = false
}

// reopenReferral opens a record again that was closed without a decision. Its confirmations count on.
func reopenReferral(a *watchlist.Adjudication) {
	if a.Status == watchlist.VerdictInconclusive && !isDismissed(a) {
		a.Status, a.DecidedAt = watchlist.VerdictPossible, 0
		a.Awaits = len(a.Confirmations()) > 0
	}
}

// KeepComparedUntil returns when a record must drop its extract of the entry. A hit or an arrest keeps it for the court. Any other
// record keeps it only while a post may need the name.
func KeepComparedUntil(a *watchlist.Adjudication) int64 {
	switch {
	case a.Status == watchlist.VerdictPossible, a.Status == watchlist.VerdictConfirmed, a.HadCustody():
		return a.KeepUntil()
	case StateOf(a) == Dismissed:
		return 0
	}
	return a.DecidedAt + releaseHitFor
}
