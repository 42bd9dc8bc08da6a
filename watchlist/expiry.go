package watchlist

import "time"

// Passed reports whether the last day that a date of expiry may mean has ended at a time, in
// UTC. A document is valid through its day of expiry, or through the month or year where the
// rest is unknown. The zero date never passes.
func (d PartialDate) Passed(now time.Time) bool {
	end := time.Date(d.Year, time.Month(d.Month), d.Day+1, 0, 0, 0, 0, time.UTC)
	switch {
	case d.IsZero():
		return false
	case d.Month == 0:
		end = time.Date(d.Year+1, time.January, 1, 0, 0, 0, 0, time.UTC)
	case d.Day == 0:
		end = end.AddDate(0, 1, 0)
	}
	return !now.Before(end)
}
