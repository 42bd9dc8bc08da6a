package search

import (
	"cmp"
	"context"
	"slices"

	"vigie/index/listing"
	"vigie/watchlist"
)

const (
	// A forecast depends on the whole list, but a small change of a long list moves hardly any. So a count judges again
	// judgedPerChange other entries for each one that has changed, and at least shortList. They take turns.
	judgedPerChange = 100
	// If more than one in movedShare of those has moved, as after a change of the rules, all are judged again.
	movedShare = 500
	// countPage is how many entries a count reads at a time. A count that held one transaction to its end could block writes.
	countPage = 256
)

// listForecaster keeps the forecasts in the rows of the list up to date. It is for one goroutine at a time.
type listForecaster struct {
	rows        *listing.Index
	readEntries func([]watchlist.EntryID) ([]*watchlist.Entry, error)
	begin       func() forecastFunc

	// lastSize is the number of active entries at the last update, and updates counts the updates.
	lastSize, updates int
	// floorOverBudget is that of the last forecast.
	floorOverBudget float64
}

// updateForecasts returns the rows of the active entries, each with a forecast. It calls pace before each entry that it judges.
func (f *listForecaster) updateForecasts(ctx context.Context, now int64, pace func()) ([]*listing.Row, error) {
	all := f.rows.ListRows(listing.ByID)
	active := make([]*listing.Row, 0, len(all))
	var fresh []*listing.Row
	for _, r := range all {
		if r.Kind.Value().Status != watchlist.StatusActive || r.Ended(now) {
			continue
		}
		if active = append(active, r); !r.Forecast.IsKnown {
			fresh = append(fresh, r)
		}
	}
	ended := max(0, f.lastSize-(len(active)-len(fresh)))
	step := max(1, len(active)/max(shortList, judgedPerChange*max(len(fresh), ended)))
	var sample []*listing.Row
	for i := f.updates % step; i < len(active); i += step {
		if active[i].Forecast.IsKnown {
			sample = append(sample, active[i])
		}
	}
	forecast := f.begin()
	moved, err := f.judge(ctx, forecast, sample, pace)
	if step > 1 && moved*movedShare > len(sample) {
		fresh = active
	}
	if err == nil {
		_, err = f.judge(ctx, forecast, fresh, pace)
	}
	if err != nil {
		// The sample may have shown a change that the next count would no longer see.
		for _, r := range slices.Concat(sample, fresh) {
			r.Forecast.IsKnown = false
		}
		return nil, err
	}
	f.lastSize, f.updates = len(active), f.updates+1
	return active, nil
}

// judge gives some rows their forecasts, and counts those whose forecast is another than before.
func (f *listForecaster) judge(ctx context.Context, forecast forecastFunc, rows []*listing.Row, pace func()) (moved int, _ error) {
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
			f.floorOverBudget = found.FloorOverBudget
			now := listing.Forecast{
				IsKnown: true, When: found.When, IsDisplaced: found.Displaced, IsDiscreet: e.Action == watchlist.ActionDiscreetCheck,
			}
			if now != page[i].Forecast {
				moved++
			}
			page[i].Forecast = now
		}
	}
	return moved, nil
}
