package list

import (
	"errors"
	"iter"
	"log/slog"
	"testing"
	"time"

	"vigie/watchlist"
)

// TestDeadlinesAreCounted: own entries that end or are to be reviewed soon are counted, once
// for each state of the list, and a list that can't be read keeps the last count.
func TestDeadlinesAreCounted(t *testing.T) {
	const day = 24 * 60 * 60 * 1000
	now := int64(1_000 * day)
	entry := func(id watchlist.EntryID, ends, review int64) *watchlist.Entry {
		return &watchlist.Entry{ID: id, Status: watchlist.StatusActive, ExpiresAt: now + ends*day, ReviewBy: now + review*day}
	}
	list := []*watchlist.Entry{entry("SEN-1", 10, -1), entry("SEN-2", 100, 5), entry("SEN-3", 900, 100), entry("MLI-1", 1, 1)}
	position, counts, broken := uint64(1), 0, error(nil)
	d := &DeadlineCounter{
		country: "SEN", now: func() int64 { return now }, log: slog.New(slog.DiscardHandler), position: func() uint64 { return position },
	}
	d.outlines = func() iter.Seq2[*watchlist.Entry, error] {
		counts++
		return func(yield func(*watchlist.Entry, error) bool) {
			for _, e := range list {
				if !yield(e, nil) {
					return
				}
			}
			if broken != nil {
				yield(nil, broken)
			}
		}
	}
	// settled asks until the count of the present position is done.
	settled := func(want int) {
		t.Helper()
		for end := time.Now().Add(time.Minute); ; time.Sleep(time.Millisecond) {
			d.Get()
			d.mu.Lock()
			done := d.running == nil && d.at == position
			d.mu.Unlock()
			if done {
				break
			}
			if time.Now().After(end) {
				t.Fatal("nothing is counted")
			}
		}
		got := d.Get()
		if got.Ending != want || got.Soon != 1 || got.Overdue != 1 || got.Reviews != 2 || got.ReviewsSoon != 1 || counts != int(position) {
			t.Errorf("%+v after %d counts", got, counts)
		}
	}
	settled(2)
	position, list = 2, append(list, entry("SEN-4", 100, 900))
	settled(3)
	position, broken = 3, errors.New("unreadable")
	settled(3)
}
