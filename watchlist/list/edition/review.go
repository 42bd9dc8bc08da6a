package edition

import (
	"time"

	"vigie/watchlist"
)

// Review is what the row of a review sheet decides. Its zero values leave a choice open.
type Review struct {
	ReviewBy, ExpiresAt time.Time
	// End is the kind of ending, or "" for an entry that is kept.
	End watchlist.EndKind
}

// Apply returns an entry as the review leaves it. Without dates, the next review is in a year, and the entry lasts until then.
func (r Review) Apply(e *watchlist.Entry, now time.Time) *watchlist.Entry {
	const day = 24 * time.Hour
	e = e.Clone()
	if r.End != "" {
		e.Status, e.End = watchlist.StatusWithdrawn, watchlist.AlertEnd{Kind: r.End}
		return e
	}
	e.ReviewBy = max(now.UTC().Truncate(day).AddDate(1, 0, 0).UnixMilli(), e.ReviewBy+day.Milliseconds())
	if !r.ExpiresAt.IsZero() {
		e.ExpiresAt = r.ExpiresAt.UnixMilli()
		e.ReviewBy = min(e.ReviewBy, e.ExpiresAt)
	}
	if !r.ReviewBy.IsZero() {
		e.ReviewBy = r.ReviewBy.UnixMilli()
	}
	if r.ExpiresAt.IsZero() {
		e.ExpiresAt = max(e.ExpiresAt, e.ReviewBy)
	}
	return e
}
