package upkeep

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// ListDue returns what EraseEnded would erase now, and the number of all of this country's entries and reports.
func (s *Retention) ListDue(period time.Duration) (due command.Erase, total int, _ error) {
	reg := s.Cluster.Registry()
	now, err := reg.Clock()
	if err != nil {
		return due, 0, fmt.Errorf("reading the cluster's clock: %w", err)
	}
	due, total, err = listEnded(reg, now-period.Milliseconds())
	if err != nil {
		return due, 0, err
	}
	isNeeded, err := findNeeded(reg, now)
	due.Entries = slices.DeleteFunc(due.Entries, func(id watchlist.EntryID) bool { return isNeeded[id] })
	due.Reports = slices.DeleteFunc(due.Reports, func(id watchlist.ReportID) bool { return isNeeded[watchlist.EntryID(id)] })
	return due, total, err
}

// findNeeded returns the items that their owner may have to list again: he has that task, or a post here or abroad still has the person.
func findNeeded(reg *registry.Store, now int64) (map[watchlist.EntryID]bool, error) {
	relistings, errRelistings := reg.Relistings(now)
	isNeeded := watchlist.NewSetBy(relistings, func(task lifecycle.RuledOut) watchlist.EntryID { return task.Entry })
	records, errRecords := reg.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: now - watchlist.WatchHit, Limit: math.MaxInt32,
		Unfinished: true,
	})
	for i := range records {
		if a := &records[i]; lifecycle.IsAtPost(a) {
			isNeeded[a.EntryID()] = true
		}
	}
	for report, err := range reg.StoppingReports() {
		if err != nil {
			return nil, err
		}
		if now >= report.CreatedAt+watchlist.WatchHit {
			break
		}
		if lifecycle.MayBeStopped(&report) && report.Measure != watchlist.MeasureHandedOver {
			isNeeded[report.Entry] = true
		}
	}
	return isNeeded, errors.Join(errRelistings, errRecords)
}
