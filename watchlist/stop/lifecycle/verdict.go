package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// takeVerdict adds a verdict on the revision v.Revision of the record's entry. After a refusal the record must not be stored.
func takeVerdict(a *watchlist.Adjudication, alert Alert, v watchlist.VerdictStep, now int64) watchlist.VerdictRefusal {
	if len(a.Steps) >= watchlist.MaxVerdicts {
		return watchlist.VerdictTooMany
	}
	a.Steps = slices.Clone(a.Steps)
	if v.Kept && a.Overtaken(v.At) {
		v.Late = true
	}
	if isSharedAlready(a, v) {
		noteLate(a, v)
		return ""
	}
	if awaitsAgreement(a) && v.Verdict == a.Status && v.Role.SecondLine() {
		return takeAgreement(a, v)
	}
	dismisses := v.Verdict == watchlist.VerdictNotSamePerson || v.Verdict == watchlist.VerdictInconclusive
	reopens := v.Verdict == watchlist.VerdictPossible && v.Role.SecondLine() && !v.Kept && !v.Late
	if reopens {
		a.Stop.Freed = watchlist.Freedom{}
	}
	if reopens && alert.Ended == "" {
		forgetEnding(a)
	}
	// A traveller who is dismissed needs no release, unless he was held or seen.
	if !dismisses || alert.Ended == "" || IsHeld(a) || (a.FollowsCase && a.Single()) {
		followAlert(a, alert, now)
	}
	if a.Ended != "" && len(a.Steps) == 0 && isEndOpen(a) {
		reopenReferral(a)
	}
	if a.Ended != "" && a.Status != watchlist.VerdictPossible {
		return takeVerdictAfterEnd(a, alert, v, now)
	}
	if dismisses && IsCustody(FindMeasure(a)) && !v.Role.SecondLine() {
		v.Late = true // Only the second line frees a prisoner.
	}
	if isRaised(a) && v.Verdict == watchlist.VerdictConfirmed && !v.Late && !v.Kept {
		awaitSecondConfirmation(a)
	}
	weighDissent(a, &v)
	if reopens && a.DecidedAt != 0 {
		a.OverruledBy = ""
		a.VoidedAt = 0
	}
	if (reopens || a.DecidedAt == 0) && !a.Action.NeedsTwo() && findAction(a).NeedsTwo() {
		a.Action = findAction(a)
	}
	// A traveller whom a cut-off post has dismissed is gone, and can't be compared again.
	decides := v.Verdict == watchlist.VerdictConfirmed || (dismisses && !v.Kept && alert.Ended == "")
	if decides && !v.Late && a.DecidedAt == 0 {
		CheckComparison(a, alert, &v, now)
		// Where the entry has left the list, the record's extract stands for it.
		if alert.Entry == nil && a.Compared != nil && v.Revision < a.ComparedSince {
			voidVerdict(a, &v, now)
		}
	}
	if upholdsConfirmation(a, v) {
		noteLate(a, v)
		return ""
	}
	refusal := a.Take(v, now)
	if refusal == "" {
		noteOverruling(a, alert)
	}
	if refusal == "" && bringsBack(a) {
		a.Stop.Measure = ""
	}
	refresh(a, alert, now)
	return refusal
}

// bringsBack reports whether a record's last verdict has opened it for a traveller who had left. He is then at the post again.
func bringsBack(a *watchlist.Adjudication) bool {
	last := a.Steps[len(a.Steps)-1]
	return hasLeft(a) && len(a.Steps) == a.Round+1 && !last.Late && !isDismissed(a)
}

// takeVerdictAfterEnd notes a verdict that can make no hit any more.
func takeVerdictAfterEnd(a *watchlist.Adjudication, alert Alert, v watchlist.VerdictStep, now int64) watchlist.VerdictRefusal {
	refusal := a.TakeAfterEnd(v, now)
	if a.DecidedAt != 0 {
		a.Awaits = false
	}
	if alert.Entry != nil && len(a.Steps) == 1 {
		KeepCompared(a, alert)
	}
	return refusal
}

// CheckComparison voids a verdict on an identity that the entry no longer describes. A valid confirmation of a later revision makes
// that revision the one that was compared.
func CheckComparison(a *watchlist.Adjudication, alert Alert, v *watchlist.VerdictStep, now int64) {
	if a.Reversible && alert.Report != nil {
		checkExamination(a, alert.Report, v, now)
	}
	if alert.Entry == nil {
		return
	}
	seen := findSeenVersion(a, alert, v.Revision)
	if seen == nil || alert.Contradicts(seen) {
		voidVerdict(a, v, now)
		return
	}
	if v.Verdict != watchlist.VerdictConfirmed {
		return
	}
	startsAnew := a.Compared == nil || alert.Contradicts(a.Compared)
	if startsAnew {
		a.ComparedSince = seen.Revision
	}
	if startsAnew || !a.Awaits || seen.Revision > a.Compared.Revision {
		a.Compared = alert.Extract(seen)
	}
}

func voidVerdict(a *watchlist.Adjudication, v *watchlist.VerdictStep, now int64) {
	v.Late, v.Void = true, true
	if !a.Awaits {
		a.VoidedAt = now
	}
}

// FindShownRevision returns the revision that somebody who opens a record now compares with: the entry's, or else the extract's.
func FindShownRevision(a *watchlist.Adjudication, alert Alert) uint64 {
	if e := cmp.Or(alert.Entry, a.Compared); e != nil {
		return e.Revision
	}
	if a.Reversible && alert.Report != nil {
		return alert.Report.Revision
	}
	return a.Encounter.Revision
}

// findSeenVersion returns a version of the entry that has all that a revision said of the identity, or nil if none is known.
func findSeenVersion(a *watchlist.Adjudication, alert Alert, revision uint64) *watchlist.Entry {
	if a.MergedInto == "" && alert.Entry.Corrected.Voids(revision) {
		return nil
	}
	// After a merge, the history of the entry that stays knows nothing of the duplicate's revisions.
	isInExtract := a.Compared != nil && a.ComparedSince <= revision && revision <= a.Compared.Revision
	if isInExtract {
		return a.Compared
	}
	version := alert.findStandingVersion(revision)
	if version != nil && a.MergedInto != "" && version.ID != a.Encounter.Entry && revision <= a.Encounter.Revision {
		return nil
	}
	return version
}

// listVerdicts returns the verdicts by which the second line can change a refreshed record.
func listVerdicts(a *watchlist.Adjudication, alert Alert) (verdicts []watchlist.Verdict) {
	if IsSighting(a) {
		return nil
	}
	if a.Status == watchlist.VerdictPossible {
		return []watchlist.Verdict{watchlist.VerdictConfirmed, watchlist.VerdictNotSamePerson, watchlist.VerdictInconclusive}
	}
	if isRaised(a) && a.Ended == "" {
		verdicts = append(verdicts, watchlist.VerdictConfirmed)
	}
	if awaitsAgreement(a) {
		verdicts = append(verdicts, a.Status)
	}
	if a.Ended != "" && a.Status != watchlist.VerdictNotSamePerson {
		verdicts = append(verdicts, watchlist.VerdictNotSamePerson)
	}
	if alert.Ended == "" {
		verdicts = append(verdicts, watchlist.VerdictPossible)
	}
	return verdicts
}
