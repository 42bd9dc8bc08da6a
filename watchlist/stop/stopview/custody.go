package stopview

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Measure is one thing that was recorded of the traveller.
type Measure struct {
	watchlist.FollowUp
	// Record is one of the records that have it.
	Record watchlist.AdjudicationID `json:"record"`
	// Reviewer is the follow-up that has reviewed it, or nil.
	Reviewer     *watchlist.FollowUp `json:"reviewer,omitempty"`
	AwaitsReview bool                `json:"awaits_review,omitempty"`
}

// IsError reports whether the measure was recorded in error.
func (m Measure) IsError() bool { return m.Reviewer != nil && m.Reviewer.Review.Error != "" }

// Code returns the measure, or "escaped".
func (m Measure) Code() string {
	if m.Escaped {
		return "escaped"
	}
	return string(m.Measure)
}

// Custody lists the measures of a whole stop, oldest first, with those that were recorded in error.
type Custody []Measure

// FindRecipient returns the authority that took the person over last, or "" if none did or none was named.
func (c Custody) FindRecipient() string {
	for _, m := range slices.Backward(c) {
		if !m.IsError() && (m.Recipient != "" || !lifecycle.IsCustody(m.Measure)) {
			return m.Recipient
		}
	}
	return ""
}

// FindArrest returns the first arrest that stands, or nil. A handover can be recorded without one.
func (c Custody) FindArrest() *Measure {
	return watchlist.FindPointer(c, func(m *Measure) bool { return m.Measure == watchlist.MeasureArrested && !m.IsError() })
}

// mergeMeasures lists each measure once, on however many records it is.
func mergeMeasures(leads []Lead) (c Custody) {
	add := func(a *watchlist.Adjudication, f watchlist.FollowUp) *Measure {
		i := slices.IndexFunc(c, func(m Measure) bool { return m.Is(f) })
		if i < 0 {
			i = len(c)
			c = append(c, Measure{FollowUp: f, Record: a.ID, AwaitsReview: a.AwaitsReview(f)})
		}
		return &c[i]
	}
	for i := range leads {
		a := &leads[i].Record
		for _, f := range a.FollowUps {
			add(a, f)
		}
		for _, r := range a.Reviews {
			if m := add(a, r.Measure); !m.IsError() {
				m.Reviewer = &r.Reviewer
			}
		}
	}
	slices.SortStableFunc(c, func(a, b Measure) int { return cmp.Compare(a.At, b.At) })
	return c
}
