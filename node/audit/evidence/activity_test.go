package evidence

import (
	"testing"

	"vigie/node/audit"
	"vigie/watchlist"
)

// memoryLog has segments of ten events, and counts the events that are read.
type memoryLog struct {
	events []watchlist.AuditEvent
	read   int
}

func (l *memoryLog) Count() uint64 { return uint64(len(l.events)) }

func (l *memoryLog) Read(from uint64, limit int) ([]watchlist.AuditEvent, error) {
	page := l.events[from-1 : min(int(from)-1+limit, len(l.events))]
	l.read += len(page)
	return page, nil
}

func (l *memoryLog) Parts() (parts []audit.Part) {
	for first := uint64(1); first <= l.Count(); first += 10 {
		parts = append(parts, audit.Part{First: first})
	}
	return parts
}

func (l *memoryLog) addSearch(hour int64, shown ...watchlist.EntryID) {
	l.events = append(l.events, watchlist.AuditEvent{
		Seq: l.Count() + 1, Time: hour * hourMillis, Kind: watchlist.AuditSearch, Operation: "match", Outcome: "ok", Entries: shown,
	})
}

func TestPollingReadsOnlyNewEvents(t *testing.T) {
	var log memoryLog
	for hour := range int64(1000) {
		log.addSearch(hour)
	}
	var counter hourCounter
	check := func(since int64, searches, leads uint64, mostRead int) {
		t.Helper()
		log.read = 0
		hours, err := counter.countSince(t.Context(), &log, since*hourMillis)
		var sum HourCount
		for _, h := range hours {
			sum.Searches, sum.Leads = sum.Searches+h.Searches, sum.Leads+h.Leads
		}
		if err != nil || sum.Searches != searches || sum.Leads != leads || log.read > mostRead {
			t.Errorf("since hour %d: %+v after reading %d events, %v", since, sum, log.read, err)
		}
	}
	check(976, 24, 0, 40)
	check(976, 24, 0, 0)
	log.addSearch(999, "SEN-1")
	check(977, 24, 1, 1)
	check(976, 25, 1, 0)  // a member whose hour has not turned yet
	check(9000, 0, 0, 40) // a member with a wrong clock
	check(977, 24, 1, 40)
}
