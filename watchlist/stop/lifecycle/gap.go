package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// A cluster that is restored or recovered has lost what people decided in a gap of time. Each record that they may have touched says
// so. Until a copy vouches for its last step, a traveller who waits or is held is compared again. These rules hold from feature
// level 14 on.

// MayHaveLostSteps reports whether people may have acted on a record after a time, as far as the record can tell.
func MayHaveLostSteps(a *watchlist.Adjudication, from int64) bool {
	isRecent := from < a.ChangedAt+watchlist.WatchHit
	return isRecent || a.Status == watchlist.VerdictConfirmed || a.HadCustody()
}

// IsSuspended reports whether a record's confirmations are void only because no copy vouches for them.
func IsSuspended(a *watchlist.Adjudication) bool { return a.Gap.Suspended.Steps != 0 }

// RestsOnPost reports whether the home has a record's last step only by the word of an edge post that is not confirmed.
func RestsOnPost(a *watchlist.Adjudication) bool {
	return a.Gap.State == watchlist.GapReturned && !a.Local.IsCopy
}

// SuspendUnconfirmed voids the confirmations of a traveller who waits or is held, on each record for which no copy vouches.
func (s Stop) SuspendUnconfirmed(now int64) {
	if !s.Has(func(a *watchlist.Adjudication) bool { return IsAtPost(a) && IsWatched(a, now) }) {
		return
	}
	for _, l := range s {
		a := l.Record
		if a.Gap.State != watchlist.GapUnconfirmed || isDismissed(a) || findGround(a) == Ended {
			continue
		}
		suspended := watchlist.SuspendedHit{DecidedAt: a.DecidedAt, VoidedAt: a.VoidedAt, EndUnclear: a.EndUnclear}
		for i := a.Round; i < len(a.Steps); i++ {
			if v := a.Steps[i]; v.Verdict == watchlist.VerdictConfirmed && !v.Late && !v.Void {
				suspended.Steps |= 1 << i
			}
		}
		if suspended.Steps != 0 {
			a.Gap.Suspended = suspended
			voidConfirmations(a, now)
		}
	}
	s.Refresh(now)
}

// Resume undoes SuspendUnconfirmed, so that something from before the restore is added to the record as it was then.
func Resume(a *watchlist.Adjudication) {
	was := a.Gap.Suspended
	if was.Steps == 0 {
		return
	}
	a.Steps = slices.Clone(a.Steps)
	for i := range a.Steps {
		if was.Steps&(1<<i) != 0 {
			a.Steps[i].Void = false
		}
	}
	a.Gap.Suspended = watchlist.SuspendedHit{}
	a.VoidedAt, a.EndUnclear = was.VoidedAt, was.EndUnclear
	if was.DecidedAt != 0 {
		a.Status, a.DecidedAt = watchlist.VerdictConfirmed, was.DecidedAt
	}
	a.Awaits = a.DecidedAt == 0
}

// PrepareGap readies a stop for a verdict or a measure that was given at a time. isLive tells that it is given now, at the home.
// What is from the lost time meets the record as it was. Anything later is a person's decision in knowledge of the gap.
func (s Stop) PrepareGap(at int64, isLive bool) {
	for _, l := range s {
		a := l.Record
		isUnconfirmed := a.Gap.State == watchlist.GapUnconfirmed
		switch {
		case isUnconfirmed && !isLive && at < a.Gap.Until:
			Resume(a)
		case isUnconfirmed, RestsOnPost(a) && isLive:
			a.Gap.State = watchlist.GapDecided
		}
	}
}

// TakeCopy adds to a record what an edge post's copy of it knows. a has the gap, and may be new. It reports whether a has gained anything.
// A copy never takes a verdict or a measure away.
func TakeCopy(a *watchlist.Adjudication, held watchlist.Adjudication, post string, now int64) (hasGained bool) {
	isFresh := a.Gap.State == watchlist.GapDecided
	if !isFresh {
		Resume(a)
	}
	// A copy from after an earlier restore, for which nobody had vouched, cannot vouch either.
	mayVouch := held.Gap.State != watchlist.GapUnconfirmed
	if !mayVouch {
		Resume(&held)
	}
	hasGained = knowsMore(&held, a) || (!isFresh && countVoid(&held) > countVoid(a))
	isBehind := knowsMore(a, &held)
	switch {
	case hasGained && isBehind:
		mergeCopy(a, &held, now)
	case hasGained:
		adoptCopy(a, held)
	case isBehind || isFresh:
		return false
	}
	if mayVouch {
		a.Gap.State, a.Gap.Post = watchlist.GapReturned, post
	}
	return hasGained
}

// knowsMore reports whether a record has a verdict or a measure that another version of it lacks.
func knowsMore(a, other *watchlist.Adjudication) bool {
	return len(listFurtherVerdicts(a, other))+len(listFurtherMeasures(a, other))+len(listFurtherReviews(a, other)) > 0
}

func listFurtherVerdicts(a, other *watchlist.Adjudication) []watchlist.VerdictStep {
	return slices.DeleteFunc(slices.Clone(a.Steps), func(v watchlist.VerdictStep) bool {
		return v.ID == impliedReferral || other.Knows(v.ID)
	})
}

func listFurtherMeasures(a, other *watchlist.Adjudication) []watchlist.FollowUp {
	return slices.DeleteFunc(slices.Clone(a.FollowUps), func(m watchlist.FollowUp) bool {
		isReviewed := slices.ContainsFunc(other.Reviews, func(r watchlist.ReviewedMeasure) bool { return r.Measure.Is(m) })
		return isReviewed || slices.ContainsFunc(other.FollowUps, m.Is)
	})
}

func listFurtherReviews(a, other *watchlist.Adjudication) []watchlist.ReviewedMeasure {
	return slices.DeleteFunc(slices.Clone(a.Reviews), func(r watchlist.ReviewedMeasure) bool {
		return slices.ContainsFunc(other.Reviews, func(x watchlist.ReviewedMeasure) bool { return x.Reviewer.Is(r.Reviewer) })
	})
}

func countVoid(a *watchlist.Adjudication) (count int) {
	return watchlist.Count(a.Steps, func(v watchlist.VerdictStep) bool { return v.Void })
}

// adoptCopy replaces a record by a copy that has all its verdicts and measures. What the home knows itself of the search stays.
func adoptCopy(a *watchlist.Adjudication, held watchlist.Adjudication) {
	for i, v := range held.Steps {
		// The home's own version of a verdict says who gave it, and on what ground.
		if at := slices.IndexFunc(a.Steps, func(x watchlist.VerdictStep) bool { return x.ID == v.ID }); at >= 0 {
			own := a.Steps[at]
			own.Void, own.Late = v.Void, v.Late
			held.Steps[i] = own
		}
	}
	held.Encounter, held.Service, held.Gap = a.Encounter, a.Service, a.Gap
	held.FollowsCase = held.FollowsCase || a.FollowsCase
	held.Marks = a.Marks
	held.Index, held.Place = a.Index, a.Place
	held.OpenedAt = min(held.OpenedAt, a.OpenedAt)
	held.Compared = cmp.Or(held.Compared, a.Compared)
	held.CorrectedAt, held.AttachedSteps = a.CorrectedAt, 0
	*a = held
}

// mergeCopy joins two versions of a record on which people have acted without knowing of each other. If only one has let the traveller
// go, neither decision counts.
func mergeCopy(a, held *watchlist.Adjudication, now int64) {
	verdicts, reviews := listFurtherVerdicts(held, a), listFurtherReviews(held, a)
	verdicts = verdicts[:min(len(verdicts), watchlist.MaxVerdicts-len(a.Steps))]
	measures := slices.Concat(a.FollowUps, listFurtherMeasures(held, a))
	slices.SortStableFunc(measures, func(x, y watchlist.FollowUp) int { return dateMeasure(x).compare(dateMeasure(y)) })
	a.FollowUps = measures[max(0, len(measures)-watchlist.MaxFollowUps):]
	isOpposed := isDismissed(a) != isDismissed(held)
	for i, v := range verdicts {
		if isOpposed && i == len(verdicts)-1 {
			a.Steps = slices.Clone(a.Steps)
			dispute(a, v, now)
		} else {
			noteLate(a, v)
		}
	}
	for _, r := range reviews[:min(len(reviews), max(0, maxReviews-len(a.Reviews)))] {
		a.Reviews = append(slices.Clip(a.Reviews), r)
		if r.IsError() {
			a.FollowUps = slices.DeleteFunc(a.FollowUps, r.Measure.Is)
		}
	}
	if !isOpposed {
		a.Conflict, a.ConflictAt = cmp.Or(a.Conflict, watchlist.ConflictMissing), now
	}
	Stop{{Record: a}}.locateTraveller()
}

// IsSoundCopy reports whether what an edge post calls a record has the form of one.
func IsSoundCopy(a *watchlist.Adjudication) bool {
	isDecided := a.Status == watchlist.VerdictConfirmed || a.Status == watchlist.VerdictNotSamePerson
	isOpen := a.Status == watchlist.VerdictPossible || a.Status == watchlist.VerdictInconclusive
	hasStatus := isOpen || (isDecided && len(a.Steps) > 0)
	hasRound := a.Round >= 0 && a.Round < max(len(a.Steps), 1)
	fits := len(a.Steps) <= watchlist.MaxVerdicts && len(a.FollowUps) <= watchlist.MaxFollowUps && len(a.Reviews) <= maxReviews
	if !hasStatus || !hasRound || !fits || (a.MergedInto != "" && !a.MergedInto.Valid()) {
		return false
	}
	findings := []watchlist.Finding{{Encounter: a.Encounter}}
	for i := range a.Steps {
		findings = append(findings, watchlist.Finding{Encounter: a.Encounter, Step: &a.Steps[i]})
	}
	isUnsound := func(m watchlist.FollowUp) bool { return !m.Measure.Valid() || len(m.ValidateDetails()) > 0 }
	return !slices.ContainsFunc(a.FollowUps, isUnsound) &&
		!slices.ContainsFunc(findings, func(f watchlist.Finding) bool { return len(f.Validate()) > 0 })
}
