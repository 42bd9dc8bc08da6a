package audit

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"vigie/watchlist"
)

// fullLog is an audit log on a disk that may be full.
type fullLog struct {
	full   atomic.Bool
	events []watchlist.AuditEvent
}

func (f *fullLog) Append(_ context.Context, ev watchlist.AuditEvent) (uint64, error) {
	if f.full.Load() {
		return 0, watchlist.ErrDiskFull
	}
	f.events = append(f.events, ev)
	return uint64(len(f.events)), nil
}

// TestL2SearchesAreRecordedLater: a node that was told to goes on searching without its audit
// log, and writes down later what was searched, but nothing else is done unrecorded.
func TestL2SearchesAreRecordedLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		to := &fullLog{}
		to.full.Store(true)
		u := NewBuffer(to, func() bool { return true }, "node", time.Now, slog.New(slog.DiscardHandler), NewUnrecordedGauge())
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan struct{})
		go func() { u.Run(ctx); close(done) }()
		search := watchlist.AuditEvent{Kind: watchlist.AuditSearch, Operation: "match", Principal: "awa", Outcome: "ok"}
		refused := func(what string, ev watchlist.AuditEvent) {
			t.Helper()
			if _, err := u.Append(ctx, ev); !errors.Is(err, watchlist.ErrDiskFull) {
				t.Errorf("%s: %v", what, err)
			}
		}
		synctest.Wait()
		refused("before the choice is recorded", search)
		to.full.Store(false)
		time.Sleep(2 * flushInterval)
		synctest.Wait()
		if len(to.events) != 1 || to.events[0].Operation != "unrecorded" {
			t.Fatalf("the choice: %+v", to.events)
		}
		to.full.Store(true)
		at := "searched_at=" + time.Now().UTC().Format(time.RFC3339)
		if _, err := u.Append(ctx, search); err != nil {
			t.Error(err)
		}
		refused("a read", watchlist.AuditEvent{Kind: watchlist.AuditRead, Operation: "getEntry", Outcome: "ok"})
		refused("a search for administrators", watchlist.AuditEvent{Kind: watchlist.AuditSearch, Operation: "searchEntries", Outcome: "ok"})
		time.Sleep(time.Minute)
		to.full.Store(false)
		time.Sleep(2 * flushInterval)
		synctest.Wait()
		if len(to.events) != 2 || to.events[1].Principal != "awa" || !slices.Equal(to.events[1].Changes, []string{at}) {
			t.Errorf("recorded later: %+v", to.events)
		}
		to.full.Store(true)
		u.events = slices.Repeat([]watchlist.AuditEvent{search}, maxUnrecorded)
		refused("one too many", search)
		to.full.Store(false)
		cancel()
		<-done
		if len(to.events) != 2+maxUnrecorded {
			t.Errorf("%d events after the end", len(to.events))
		}
	})
}
