package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// maxReviews is the most reviews of one record. It is part of the replicated behaviour.
const maxReviews = 2 * watchlist.MaxFollowUps

// findReviewed returns the measure that a review names, and its place among those that stand, or -1.
func findReviewed(a *watchlist.Adjudication, review watchlist.FollowUp) (measure watchlist.FollowUp, place int) {
	measure = watchlist.FollowUp{Measure: review.Measure, ID: review.Review.ID, At: review.Review.At}
	place = slices.IndexFunc(a.FollowUps, measure.Is)
	if place >= 0 {
		measure = a.FollowUps[place]
	}
	return measure, place
}

// checkReview lets an officer take back only what he has recorded, and nobody approve of his own measure.
func checkReview(a *watchlist.Adjudication, review watchlist.FollowUp) Refusal {
	measure, place := findReviewed(a, review)
	isOwn := measure.By == review.By
	isAllowed := !review.ByFirstLine && !isOwn && a.AwaitsReview(measure)
	if review.Review.Error != "" {
		isAllowed = !review.ByFirstLine || isOwn
	}
	if place < 0 || !isAllowed || len(a.Reviews) >= maxReviews {
		return NotAllowed
	}
	return ""
}

// takeKeptReview adds a review that has taken effect at its post.
func (s Stop) takeKeptReview(f *watchlist.Finding, now int64) watchlist.VerdictRefusal {
	a, review := s[0].Record, *f.Measure
	if len(a.Reviews) >= maxReviews {
		return watchlist.VerdictTooMany
	}
	if f.Basis.Unauthorised {
		a.Conflict, a.ConflictAt = watchlist.ConflictAccount, now
	}
	review.At = min(review.At, now)
	s.takeReview(review, now)
	return ""
}

// takeReview notes a review on each record that has its measure. The first record notes it in any case, so that a measure which
// arrives after its own retraction does not count.
func (s Stop) takeReview(review watchlist.FollowUp, now int64) {
	isRetracted := false
	for i, l := range s {
		a := l.Record
		measure, place := findReviewed(a, review)
		if place < 0 && i > 0 {
			continue
		}
		a.Reviews = append(slices.Clip(a.Reviews), watchlist.ReviewedMeasure{Measure: measure, Reviewer: review})
		if place >= 0 && review.Review.Error != "" {
			a.FollowUps = slices.Concat(a.FollowUps[:place], a.FollowUps[place+1:])
			isRetracted = true
		}
	}
	if isRetracted {
		s.locateTraveller()
		s.keepReopened()
		s.voidNotices(now)
	}
	s.Refresh(now)
}

// keepReopened lets the traveller wait if the measure that now comes last is a release after which a lead was opened or reopened.
func (s Stop) keepReopened() {
	var leftAt int64
	for _, l := range s {
		leftAt = max(leftAt, watchlist.Last(l.Record.FollowUps).At)
	}
	reopens := func(v watchlist.VerdictStep) bool {
		return v.Verdict == watchlist.VerdictPossible && !v.Late && v.At > leftAt
	}
	if s.Has(func(a *watchlist.Adjudication) bool { return hasLeft(a) && slices.ContainsFunc(a.Steps, reopens) }) {
		for _, l := range s {
			noteMeasure(l.Record, "")
		}
	}
}

// voidNotices asks for a new comparison where an identity was corrected after a handover that has not taken place.
func (s Stop) voidNotices(now int64) {
	for _, l := range s {
		if a := l.Record; a.NoticeAt != 0 && !isHandedOver(a) && !hasLeft(a) && !isDismissed(a) {
			a.NoticeAt = 0
			voidConfirmations(a, now)
		}
	}
}

// knowsMeasure reports whether a record has the measure or the review of an outbox.
func knowsMeasure(a *watchlist.Adjudication, id string) bool {
	stands := slices.ContainsFunc(a.FollowUps, func(f watchlist.FollowUp) bool { return f.ID == id })
	return stands || slices.ContainsFunc(a.Reviews, func(r watchlist.ReviewedMeasure) bool {
		return r.Reviewer.ID == id || (r.IsError() && r.Measure.ID == id)
	})
}
