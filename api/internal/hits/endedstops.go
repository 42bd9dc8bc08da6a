package hits

import (
	"math"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// collectEnded returns the recent hits whose person has left the post, here and abroad. Nobody who was ruled out is among them.
func (h *Overview) collectEnded(now int64) (ended []ownerStop, _ error) {
	add := func(last watchlist.Arrest, alert lifecycle.Alert, ticket string, hasEscaped bool) {
		if last.Measure == "" || last.Measure == watchlist.MeasureArrested {
			return
		}
		stop := newOwnerStop(last, alert)
		stop.Measure, stop.Ticket, stop.Held, stop.isOver = gen.Measure(last.Measure), ticket, false, false
		stop.Free, stop.Escaped = last.Measure == watchlist.MeasureReleased, hasEscaped
		stop.Task = hasEscaped && alert.Entry != nil && alert.Ended == "" && alert.Entry.UpdatedAt < last.At
		ended = append(ended, stop)
	}
	records, err := h.Adjudications.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: now - watchlist.WatchHit, Limit: math.MaxInt32,
	})
	if err != nil {
		return nil, err
	}
	for _, a := range records {
		if !a.Document && isOwnersConcern(a.Status, a.HasEscaped()) {
			alert := h.Records.Refresh(&a)
			measure := lifecycle.FindOwnersMeasure(&a, a.LastMeasure())
			add(watchlist.Arrest{Record: a.ID, Post: a.Encounter.Post, Measure: measure, At: a.ChangedAt}, alert, a.Ticket(), a.HasEscaped())
		}
	}
	own, err := h.Access.Cluster.Origin()
	if err != nil {
		return ended, err
	}
	for r, err := range h.History.ReportsTo(own.Country) {
		if err != nil || now >= r.CreatedAt+watchlist.WatchHit {
			return ended, err
		}
		if alert := h.findAlert(r.Entry); alert.Entry != nil && isOwnersConcern(r.Verdict, r.Stop.Escaped) {
			add(watchlist.Arrest{Record: r.ID, Post: r.Post, Measure: r.Measure, At: r.CreatedAt}, alert, r.Stop.Ticket, r.Stop.Escaped)
		}
	}
	return ended, nil
}

// isOwnersConcern reports whether a traveller was confirmed, or has fled before anybody could rule him out.
func isOwnersConcern(verdict watchlist.Verdict, hasEscaped bool) bool {
	return verdict == watchlist.VerdictConfirmed || hasEscaped && verdict != watchlist.VerdictNotSamePerson
}

// maxEnded is the most ended stops that are listed without being a task, since each names an entry and counts as browsing.
const maxEnded = 20

// listEnded returns the newest ended stops of the caller's service and all its escapes, on one entry unless that is "".
func (h *Overview) listEnded(c *request.Call, v access.Visibility, entry string) ([]gen.Stop, error) {
	ended, err := h.collectEnded(h.Now().UnixMilli())
	if err != nil {
		return nil, err
	}
	slices.SortFunc(ended, func(a, b ownerStop) int { return compareStops(a.Stop, b.Stop) })
	listed := 0
	return h.selectOwn(c, ended, func(stop *ownerStop) bool {
		if entry != "" && entry != stop.EntryId || listed >= maxEnded && !stop.Task {
			return false
		}
		listed++
		stop.EntryName = access.VisibleName(v, stop.alert.Entry)
		c.RecordSubject(stop.alert.ID, false)
		return true
	})
}
