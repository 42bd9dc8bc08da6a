package lifecycle

import "vigie/watchlist"

// FindAttention returns why the second line must look at a record, beside a decision that it may wait for, or "".
func FindAttention(a *watchlist.Adjudication, now int64) watchlist.Attention {
	state, isWatched := StateOf(a), IsWatched(a, now)
	switch {
	case state == Unreferred && a.Skipped():
		return watchlist.AttentionSkipped
	case len(a.Steps) == 0: // Nobody is stopped on a skipped lead or a discreet alert.
	case isWatched && MayBeHeldTwice(a) && (IsAtPost(a) || mustTellOfOther(a)):
		if IsHeldTwice(a) {
			return watchlist.AttentionHeldTwice
		}
		return watchlist.AttentionCallOwner
	case state == Hit && callsBack(a) && now < a.ActionAt+releaseHitFor:
		return watchlist.AttentionRaised
	case isWatched && (state == Unsettled || AwaitsSearch(a)):
		return watchlist.AttentionCallOwner
	case isWatched && state == Executed:
		return watchlist.AttentionHandOver
	case isWatched && state == Ended:
		return watchlist.AttentionRelease
	case isWatched && state == HandedOver && mustTellAuthority(a):
		// No measure fits a ground that has fallen away, so time ends that task.
		if findGround(a) != Ended || now < a.ChangedAt+releaseHitFor {
			return watchlist.AttentionCallOwner
		}
	case hasOpenConflict(a) && now < a.ChangedAt+releaseHitFor:
		return watchlist.AttentionConflict
	case state == Dismissed && a.DismissedAlone(), a.OverruledBy != "":
		return watchlist.AttentionDismissed
	}
	if a.NeedsReview() && now < a.ChangedAt+watchlist.WatchHit {
		return watchlist.AttentionConflict
	}
	return ""
}

// mustTellAuthority reports whether a record has news for the authority that has taken the person over. Recording the handover on
// that record says that the authority was told.
func mustTellAuthority(a *watchlist.Adjudication) bool {
	last := watchlist.Last(a.FollowUps)
	switch ground := findGround(a); {
	case ground == Ended:
		return isInCustody(a)
	case !KeepsTraveller(a):
		return false
	case a.Status != watchlist.VerdictConfirmed, last.Measure != watchlist.MeasureHandedOver, a.NoticeAt > last.At, mustTellOfOther(a):
		return true
	default:
		hasOwnersWord := last.OwnerAgreed && last.At >= a.EndedAt
		isExecuted := a.EndKind == watchlist.EndExecuted && a.Conflict != watchlist.ConflictEnded
		return ground == Unsettled && !isExecuted && !hasOwnersWord
	}
}

// hasOpenConflict reports whether a post has closed a case alone, and nobody has acted on what it did not know.
func hasOpenConflict(a *watchlist.Adjudication) bool {
	last := watchlist.Last(a.FollowUps)
	hasActedSince := a.ConflictAt != 0 && last.At > a.ConflictAt
	isNews := isLastWordKept(a) || a.ConflictAt > max(last.At, a.Steps[len(a.Steps)-1].At)
	return a.Conflict != "" && a.Status != watchlist.VerdictPossible && isNews && !hasActedSince
}

// isLastWordKept reports whether a record's last verdict or measure came from an outbox.
func isLastWordKept(a *watchlist.Adjudication) bool {
	step, measure := a.Steps[len(a.Steps)-1], watchlist.Last(a.FollowUps)
	if measure.At >= step.At {
		return measure.ID != ""
	}
	return step.Kept
}

// Admits reports whether a record is one that a query asks for.
func Admits(q watchlist.AdjudicationQuery, a *watchlist.Adjudication) bool {
	if q.Unfinished && IsFinished(a) {
		return false
	}
	attentionAt := q.AttentionAt
	q.AttentionAt = 0
	return q.Admits(a) && (attentionAt == 0 || FindAttention(a, attentionAt) != "" || IsOverdue(a, q.Limits, attentionAt))
}
