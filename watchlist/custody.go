package watchlist

import "slices"

// maxMeasureText is the most characters of a recipient, of whoever gave an order, and of the reason of an error.
const maxMeasureText = 200

// MeasureDetails says more of a measure, from feature level 12 on. Whoever ignores it still knows whether the person is held.
type MeasureDetails struct {
	// Recipient is the authority that has taken the person over.
	Recipient string `json:"recipient,omitempty" cbor:"1,keyasint,omitempty"`
	// Escaped turns a release into an escape.
	Escaped bool `json:"escaped,omitempty" cbor:"2,keyasint,omitempty"`
	// OrderedBy says on whose word a post acted while it was cut off. That is no confirmation.
	OrderedBy string `json:"ordered_by,omitempty" cbor:"3,keyasint,omitempty"`
	// Review is set if nothing new was done, and the follow-up reviews an earlier measure.
	Review MeasureReview `json:"review,omitzero" cbor:"4,keyasint,omitzero"`
	// Call is set if the post had to have the alert confirmed before the measure. It needs feature level 15.
	Call Call `json:"call,omitempty" cbor:"5,keyasint,omitempty"`
}

// Call says whether a post has noted the owner's confirmation of an alert that its list could not vouch for.
type Call string

// The values of a call.
const (
	CallMade        Call = "made"
	CallNotRecorded Call = "not_recorded"
)

// MeasureReview names a measure by its ID and At. With Error, which is the reason, that measure was recorded in error.
type MeasureReview struct {
	ID    string `json:"id,omitempty" cbor:"1,keyasint,omitempty"`
	At    int64  `json:"at" cbor:"2,keyasint"`
	Error string `json:"error,omitempty" cbor:"3,keyasint,omitempty"`
}

// ReviewedMeasure is a measure with the follow-up that has reviewed it.
type ReviewedMeasure struct {
	Measure  FollowUp `json:"measure" cbor:"1,keyasint"`
	Reviewer FollowUp `json:"reviewer" cbor:"2,keyasint"`
}

// IsError reports whether the measure was recorded in error.
func (r ReviewedMeasure) IsError() bool { return r.Reviewer.Review.Error != "" }

// IsReview reports whether the follow-up reviews an earlier measure.
func (d MeasureDetails) IsReview() bool { return d.Review != MeasureReview{} }

// HasDetails reports whether the follow-up needs feature level 12.
func (d MeasureDetails) HasDetails() bool { return d != MeasureDetails{} }

// Is reports whether two follow-ups are copies of one. The cluster may have corrected the time of one from an outbox.
func (f FollowUp) Is(other FollowUp) bool {
	return f.Measure == other.Measure && f.ID == other.ID && (f.ID != "" || f.At == other.At)
}

// ValidateDetails lists what is wrong with the details of a measure, with pointers into the API's request.
func (f FollowUp) ValidateDetails() ValidationError {
	k := &checker{}
	k.text("/recipient", f.Recipient, maxMeasureText, f.Recipient != "")
	k.text("/ordered_by", f.OrderedBy, maxMeasureText, f.OrderedBy != "")
	k.text("/in_error", f.Review.Error, maxMeasureText, f.Review.Error != "")
	k.text("/id", f.Review.ID, MaxShort, false)
	if f.Call != "" {
		oneOf(k, "/call", f.Call, CallMade, CallNotRecorded)
	}
	if f.Recipient != "" && f.Measure != MeasureHandedOver {
		k.add("/recipient", "not_allowed", "only a handover has a recipient: give the measure handed_over")
	}
	if f.Escaped && (f.Measure != MeasureReleased || f.OrderedBy != "") {
		k.add("/escaped", "not_allowed", "an escape goes with the measure released, and without ordered_by")
	}
	if f.IsReview() && (f.Recipient != "" || f.OrderedBy != "") {
		k.add("/measure", "not_allowed", "a review changes no detail: mark the measure as an error, and then record it anew")
	}
	return k.errs
}

// HasEscaped reports whether the last thing that was recorded is an escape.
func (a *Adjudication) HasEscaped() bool {
	isBack := a.Stop.ID != "" && a.Stop.Measure != MeasureReleased
	return len(a.FollowUps) > 0 && a.FollowUps[len(a.FollowUps)-1].Escaped && !isBack
}

// AwaitsReview reports whether a supervisor has still to look at a measure of the record that no order of Vigie supported.
func (a *Adjudication) AwaitsReview(f FollowUp) bool {
	isUnordered := f.OrderedBy != "" || f.Overrules || (f.Escaped && f.ByFirstLine)
	return isUnordered && !slices.ContainsFunc(a.Reviews, func(r ReviewedMeasure) bool { return r.Measure.Is(f) })
}

// NeedsReview reports whether any measure of the record awaits a review.
func (a *Adjudication) NeedsReview() bool { return slices.ContainsFunc(a.FollowUps, a.AwaitsReview) }
