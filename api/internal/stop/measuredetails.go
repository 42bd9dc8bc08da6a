package stop

import (
	"cmp"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

const refusedReviewDetail = "An officer marks only his own measures as errors, and a measure that awaits a review needs another " +
	"person of the second line. Read the record again, or ask the second line."

// readMeasure converts the request for a measure on a refreshed record, and notes its details in the audit event.
func (h *Handler) readMeasure(c *request.Call, a *watchlist.Adjudication, in *client.FollowUpInput) (watchlist.FollowUp, error) {
	f := watchlist.FollowUp{Measure: watchlist.Measure(in.Measure), By: c.Caller.ID}
	f.Recipient, f.Escaped, f.OrderedBy = in.Recipient, in.Escaped, in.OrderedBy
	if in.InError != "" || in.Reviewed {
		earlier, ok := findEarlierMeasure(a, in)
		if !ok {
			return f, request.FailField("invalid", "/measure", "not_found", "the record has no such measure: read it again")
		}
		f.Review = watchlist.MeasureReview{ID: earlier.ID, At: earlier.At, Error: in.InError}
	} else if in.RecordedAt != nil {
		return f, request.FailField("invalid", "/recorded_at", "not_allowed", "it names an earlier measure: add in_error or reviewed")
	}
	if faults := f.ValidateDetails(); len(faults) > 0 {
		return f, faults
	}
	noteDetails(c, f)
	return f, nil
}

// findEarlierMeasure returns the measure that a review names. It may be marked as an error already.
func findEarlierMeasure(a *watchlist.Adjudication, in *client.FollowUpInput) (measure watchlist.FollowUp, ok bool) {
	reviewed := wire.Map(a.Reviews, func(r watchlist.ReviewedMeasure) watchlist.FollowUp { return r.Measure })
	for _, f := range slices.Backward(slices.Concat(reviewed, a.FollowUps)) {
		isOfKind := f.Measure == watchlist.Measure(in.Measure) && (f.Escaped || !in.Escaped)
		if isOfKind && (in.RecordedAt == nil || in.RecordedAt.UnixMilli() == f.At) {
			return f, true
		}
	}
	return measure, false
}

// isReviewedAlready reports whether a follow-up only repeats a review.
func isReviewedAlready(a *watchlist.Adjudication, f watchlist.FollowUp) bool {
	measure := watchlist.FollowUp{Measure: f.Measure, ID: f.Review.ID, At: f.Review.At}
	return f.IsReview() && slices.ContainsFunc(a.Reviews, func(r watchlist.ReviewedMeasure) bool {
		return r.Measure.Is(measure) && r.IsError() == (f.Review.Error != "")
	})
}

func noteDetails(c *request.Call, f watchlist.FollowUp) {
	c.Event.Recipient, c.Event.Reason = f.Recipient, cmp.Or(f.Review.Error, f.OrderedBy)
	if f.Escaped {
		c.Event.Changes = []string{"measure=escaped"}
	}
	switch {
	case f.Review.Error != "":
		c.Event.Changes = append(c.Event.Changes, "in_error")
	case f.IsReview():
		c.Event.Changes = append(c.Event.Changes, "reviewed")
	case f.OrderedBy != "":
		c.Event.Changes = append(c.Event.Changes, "on_word")
	}
}
