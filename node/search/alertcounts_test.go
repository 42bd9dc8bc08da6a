package search

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/index/listing"
	"vigie/watchlist"
)

const countedAt = 1000

// judgedList is a list whose entries hold their forecast: the condition as facts, and "displaced" as assessments.
type judgedList struct {
	entries map[watchlist.EntryID]*watchlist.Entry
	rows    listing.Index
	err     error
	// position is what the counter takes for the list's state, and counts is how many counts have begun.
	position, counts atomic.Uint64
}

func (l *judgedList) add(n int, when watchlist.AlertCondition, change func(*watchlist.Entry)) {
	if l.entries == nil {
		l.entries = map[watchlist.EntryID]*watchlist.Entry{}
	}
	for range n {
		e := &watchlist.Entry{
			ID: watchlist.EntryID(fmt.Sprintf("%06d", len(l.entries))), Origin: watchlist.Origin{Country: "SEN"},
			Status: watchlist.StatusActive, ExpiresAt: countedAt + 1, UpdatedAt: 10, Facts: string(when),
		}
		if change != nil {
			change(e)
		}
		l.put(e)
	}
}

func (l *judgedList) put(e *watchlist.Entry) {
	l.entries[e.ID] = e
	_ = l.rows.Apply([]watchlist.Change{{ID: e.ID, Entry: e}}, l.position.Add(1))
}

func (l *judgedList) readEntries(ids []watchlist.EntryID) (page []*watchlist.Entry, _ error) {
	for _, id := range ids {
		page = append(page, l.entries[id])
	}
	return page, l.err
}

func (l *judgedList) beginForecasts() func(*watchlist.Entry) watchlist.AlertForecast {
	l.counts.Add(1)
	return func(e *watchlist.Entry) watchlist.AlertForecast {
		return watchlist.AlertForecast{When: watchlist.AlertCondition(e.Facts), Displaced: e.Assessments == "displaced"}
	}
}

func (l *judgedList) counter() *AlertCounter {
	return &AlertCounter{
		forecaster:   listForecaster{rows: &l.rows, readEntries: l.readEntries, begin: l.beginForecasts},
		countEntries: func() int { return len(l.entries) }, country: "SEN", position: l.position.Load,
		now: func() int64 { return countedAt }, log: slog.New(slog.DiscardHandler), turn: make(chan struct{}, 1),
	}
}

var ownGroup = AlertGroup{Owner: watchlist.Origin{Country: "SEN"}}

func mixedList() *judgedList {
	l := &judgedList{}
	l.add(2*countPage, watchlist.AlertsAlways, nil)
	l.add(3, watchlist.AlertsAfterQuestion, func(e *watchlist.Entry) { e.Assessments = "displaced" })
	l.add(2, watchlist.AlertsWithDocument, func(e *watchlist.Entry) { e.UpdatedAt = 20 })
	l.add(4, watchlist.AlertsNever, func(e *watchlist.Entry) { e.Origin.Country = "MLI" })
	l.add(5, watchlist.AlertsNever, func(e *watchlist.Entry) { e.Source.Format = "un" })
	l.add(6, watchlist.AlertsNever, func(e *watchlist.Entry) { e.Action, e.Assessments = watchlist.ActionDiscreetCheck, "displaced" })
	l.add(1, watchlist.AlertsNever, func(e *watchlist.Entry) { e.Status = watchlist.StatusDraft })
	l.add(1, watchlist.AlertsNever, func(e *watchlist.Entry) { e.ExpiresAt = countedAt - 1 })
	return l
}

func TestCountGroupsTheActiveEntries(t *testing.T) {
	census, err := mixedList().counter().Count(t.Context(), 10)
	own := ownGroup.Owner
	want := map[AlertGroup]AlertTally{
		{Owner: own, Unchanged: true}: {Always: 2 * countPage, AfterQuestion: 3, Displaced: 3, LastChange: 10},
		{Owner: own}:                  {WithDocument: 2, LastChange: 20},
		{Owner: watchlist.Origin{Country: "MLI"}, Unchanged: true}: {Never: 4, LastChange: 10},
		{Owner: own, Public: true, Unchanged: true}:                {Never: 5, LastChange: 10},
		{Owner: own, Discreet: true, Unchanged: true}:              {Never: 6, Displaced: 6, LastChange: 10},
	}
	if err != nil || census.At != countedAt || !maps.Equal(census.Groups, want) {
		t.Errorf("%+v, %v", census, err)
	}
}

func TestAlertMetricsHideDiscreetEntries(t *testing.T) {
	reg := prometheus.NewRegistry()
	mixedList().counter().RegisterMetrics(reg)
	families, err := reg.Gather()
	must(t, err)
	got := map[string]float64{}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			key := family.GetName()
			for _, label := range m.GetLabel() {
				key += " " + label.GetValue()
			}
			if value := m.GetGauge().GetValue(); value != 0 {
				got[key] = value
			}
		}
	}
	want := map[string]float64{
		"vigie_entries_alerting own after_question": 3, "vigie_entries_alerting own with_document": 2,
		"vigie_entries_alerting partners never": 4, "vigie_entries_alerting public_lists never": 5,
		"vigie_entries_displaced": 3, "vigie_entries_counted_timestamp_seconds": countedAt / 1000,
	}
	if !maps.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestShortListIsCountedOncePerChange(t *testing.T) {
	l := &judgedList{}
	a := l.counter()
	for n := 1; n <= 2; n++ {
		l.add(1, watchlist.AlertsNever, nil)
		a.Latest()
		if got := a.Latest().Groups[ownGroup].Never; got != n || l.counts.Load() != uint64(n) {
			t.Errorf("after %d changes: %d entries, %d counts", n, got, l.counts.Load())
		}
	}
}

func TestLongListIsCountedInTheBackground(t *testing.T) {
	l := &judgedList{}
	l.add(shortList+1, watchlist.AlertsAlways, nil)
	a := l.counter()
	if census := a.Latest(); census.At != 0 {
		t.Errorf("the caller waited for the count: %+v", census)
	}
	a.turn <- struct{}{} // The count holds the turn until it is done.
	<-a.turn
	a.restUntil = time.Now().Add(time.Hour)
	l.add(1, watchlist.AlertsAlways, nil)
	if got := a.Latest().Groups[ownGroup].Always; got != shortList+1 || len(a.turn) > 0 || l.counts.Load() != 1 {
		t.Errorf("during the rest: %d entries, %d counts", got, l.counts.Load())
	}
	if census, err := a.Count(t.Context(), 0); err != nil || census.Groups[ownGroup].Always != shortList+2 {
		t.Errorf("a count on request: %+v, %v", census, err)
	}
}

func TestFailedCountKeepsTheLast(t *testing.T) {
	l := &judgedList{}
	l.add(1, watchlist.AlertsNever, nil)
	a := l.counter()
	a.Latest()
	l.add(1, watchlist.AlertsNever, nil)
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := a.Count(ended, 0); !errors.Is(err, context.Canceled) {
		t.Errorf("a caller who has gone: %v", err)
	}
	l.err = errors.New("the disk fails")
	if _, err := a.Count(t.Context(), 0); !errors.Is(err, l.err) {
		t.Errorf("a list that can't be read: %v", err)
	}
	if got := a.Latest().Groups[ownGroup].Never; got != 1 {
		t.Errorf("%d entries, want the last count's 1", got)
	}
}
