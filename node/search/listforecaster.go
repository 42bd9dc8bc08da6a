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

// updateForecasts returns the rows of the active entries, each with its present forecast, and watchlist.AlertForecast.FloorOverBudget.
// It calls pace before each entry that it judges.
func (f *listForecaster) updateForecasts(ctx context.Context, now int64, pace func()) (active []*listing.Row, floor float64, _ error) {
	all := f.rows.ListRows(listing.ByID)
	active = make([]*listing.Row, 0, len(all))
	var open []*listing.Row
	hasPerson := false
	for _, r := range all {
		if r.Kind.Value().Status != watchlist.StatusActive || r.Ended(now) {
			continue
		}
		active = append(active, r)
		// Only the forecast of a person tells the floor, so one is judged even if all are fixed.
		if !r.Forecast.IsFixed || !hasPerson && r.Forecast.When != "" {
			open = append(open, r)
			hasPerson = hasPerson || r.Forecast.IsFixed
		}
	}
	floor, err := f.judge(ctx, open, pace)
	return active, floor, err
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
				When: found.When, IsFixed: found.IsFixed, IsDisplaced: found.Displaced, IsDiscreet: e.Action == watchlist.ActionDiscreetCheck,
			}
		}
	}
	return floor, nil
}
