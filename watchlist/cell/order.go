package cell

import (
	"time"

	"vigie/watchlist"
)

// OrderEvidence counts, for each order, the dates of a column that can be read in it. Dates that mean the same in every
// order are not counted.
type OrderEvidence struct {
	fits map[Order]int
	// alone counts the dates that can be read in one order only.
	alone map[Order]int
}

// Add counts the dates in one cell, which may hold a birth with its place or several dates.
func (e *OrderEvidence) Add(text string, today time.Time) {
	if len(text) == len(time.DateOnly) && text[4] == '-' {
		return
	}
	text, _ = cutPlace(text)
	for _, part := range splitDates(text) {
		readings, err := Dates{Today: today}.findReadings(part)
		if _, same := readings[UnknownOrder]; err != nil || same {
			continue
		}
		if e.fits == nil {
			e.fits, e.alone = map[Order]int{}, map[Order]int{}
		}
		for order := range readings {
			e.fits[order]++
			if len(readings) == 1 {
				e.alone[order]++
			}
		}
	}
}

// Matters reports whether any date of the column depends on the order.
func (e *OrderEvidence) Matters() bool { return len(e.fits) > 0 }

// Candidates returns the orders that the dates allow, of DayFirst, MonthFirst and YearFirst. A single order is settled.
// There are none when the column mixes orders, and all three when it says nothing.
func (e *OrderEvidence) Candidates() []Order {
	orders := []Order{DayFirst, MonthFirst, YearFirst}
	most := 0
	for _, n := range e.fits {
		most = max(most, n)
	}
	if day, month := e.alone[DayFirst], e.alone[MonthFirst]; min(day, month)*typingErrors > max(day, month) {
		return nil
	}
	return watchlist.Filter(orders, func(order Order) bool { return e.fits[order] == most })
}

// typingErrors says when dates in the other order count as typing errors: up to one in so many.
const typingErrors = 5
