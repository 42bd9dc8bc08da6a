package search

import (
	"cmp"
	"context"
	"slices"

	"vigie/index/listing"
	"vigie/watchlist"
)

// countPage is how many entries a count reads at a time. A count that held one transaction to its end could block writes.
const countPage = 256

// listForecaster keeps the forecasts in the rows of the list up to date. It is for one goroutine at a time.
//
// Most entries have a name and a full date of birth, and alert on any list: they are judged once for each version. Any write can
// move the others, because it moves the thresholds and the share of every word. So they are judged at each count.
type listForecaster struct {
	rows        *listing.Index
	readEntries func([]watchlist.EntryID) ([]*watchlist.Entry, error)
	begin       func() forecastFunc
}

// visitForecasts calls visit with the row of each active entry, once that has its present forecast, and returns
// watchlist.AlertForecast.FloorOverBudget. It calls pace before each entry that it judges.
func (f *listForecaster) visitForecasts(ctx context.Context, now int64, pace func(), visit func(*listing.Row)) (floor float64, err error) {
	var open []*listing.Row
	hasPerson := false
	for _, r := range f.rows.ListRows(listing.ByID) {
		switch {
		case r.Kind.Value().Status != watchlist.StatusActive || r.Ended(now):
		case !r.Forecast.IsFixed:
			open = append(open, r)
		case !hasPerson && r.Forecast.When != "":
			// Only the forecast of a person tells the floor, so one is judged even if all are fixed.
			open, hasPerson = append(open, r), true
		default:
			visit(r)
		}
	}
	if floor, err = f.judge(ctx, open, pace); err != nil {
		return 0, err
	}
	for _, r := range open {
		visit(r)
	}
	return floor, nil
}

// judge gives some rows their forecasts, and returns the floor that these tell.
func (f *listForecaster) judge(ctx context.Context, rows []*listing.Row, pace func()) (floor float64, _ error) {
	forecast := f.begin()
	for page := range slices.Chunk(rows, countPage) {
		entries, err := f.readEntries(listing.ListIDs(page))
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return 0, err
		}
		for i, e := range entries {
			if pace(); e == nil {
				continue
			}
			found := forecast(e)
			floor = max(floor, found.FloorOverBudget)
			page[i].Forecast = listing.Forecast{
				When: found.When, IsFixed: found.IsFixed, IsDisplaced: found.Displaced,
				IsDiscreet: e.Action == watchlist.ActionDiscreetCheck,
			}
		}
	}
	return floor, nil
}
