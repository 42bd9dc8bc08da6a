package securitybench

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"sort"
	"sync/atomic"
	"time"

	"vigie/cluster/store/seal"
	"vigie/matcher/eval"
	"vigie/node/audit"
	"vigie/watchlist"
)

// Audit is what the log of searches costs.
type Audit struct {
	Writers int `json:"writers"`
	// Beyond is what a search waits for its event beyond the syncs: encoding, sealing, hashing, queueing, waking up. An
	// event waits for the sync that it shares and, before that, for what is left of the one under way, since a log grows in one place.
	Beyond eval.Latency `json:"beyond_the_sync"`
	// Events were verified, several times; PerSecond has each pass.
	Events    uint64    `json:"verified_events"`
	PerSecond []float64 `json:"verified_per_second"`
}

// oneSync is a write of the log with its sync, and the last event in it. Times count from
// the beginning of the measurement.
type oneSync struct {
	begin, end time.Duration
	last       uint64
}

// wait is how long a search waited for its event.
type wait struct {
	begin, end time.Duration
	seq        uint64
}

// syncs notes each sync of a log. Only the log's writer touches it until the log is closed.
type syncs struct {
	log   *audit.Log
	since time.Time
	list  []oneSync
}

// watch is audit.Options.Watch.
func (s *syncs) watch(bool) func(error) {
	s.close()
	s.list = append(s.list, oneSync{begin: time.Since(s.since)})
	return func(error) { s.list[len(s.list)-1].end = time.Since(s.since) }
}

// close notes the last event of the sync before: by now the log has confirmed it.
func (s *syncs) close() {
	if n := len(s.list); n > 0 {
		s.list[n-1].last = s.log.Count()
	}
}

// beyond is the part of a wait that is neither the sync which the event shared, nor what was
// left of the one before it.
func (s *syncs) beyond(w wait) time.Duration {
	i := sort.Search(len(s.list), func(i int) bool { return s.list[i].last >= w.seq })
	rest := w.end - w.begin - (s.list[i].end - s.list[i].begin)
	if i > 0 {
		rest -= max(0, s.list[i-1].end-max(s.list[i-1].begin, w.begin))
	}
	return rest
}

// search is the event of a search that showed one entry.
func search() watchlist.AuditEvent {
	return watchlist.AuditEvent{
		Kind: watchlist.AuditSearch, Operation: "match", Principal: "0192f0c1-4444-7abc-8def-0123456789ab", Role: watchlist.RoleOfficer,
		Post: "Rosso", Purpose: "border_check", Reason: "first line", Outcome: "ok", Query: "0192f0c1-5555-7abc-8def-0123456789ab",
		Entries:  []watchlist.EntryID{"SEN-0192f0c1-3333-7abc-8def-0123456789ab"},
		Evidence: []watchlist.EvidenceKind{watchlist.EvidenceFace, watchlist.EvidenceName}, Index: 123456, Threshold: 0.001,
	}
}

// audit writes a log, and reads it back.
func (b *bench) audit(ctx context.Context, dir string) error {
	key, err := seal.NewKey()
	if err != nil {
		return fmt.Errorf("draw a key: %w", err)
	}
	r := &b.report.Audit
	r.Writers = b.Writers
	large := filepath.Join(dir, "large")
	if r.Beyond, err = b.write(ctx, large, key); err != nil {
		return err
	}
	for range 3 {
		begin := time.Now()
		rep, err := audit.Verify(large, key)
		if err != nil {
			return fmt.Errorf("verify a sound log: %w", err)
		}
		r.Events, r.PerSecond = rep.Events, append(r.PerSecond, float64(rep.Events)/time.Since(begin).Seconds())
	}
	return nil
}

// write appends events, and gives how long they waited beyond the syncs.
func (b *bench) write(ctx context.Context, dir string, key *seal.Key) (beyond eval.Latency, _ error) {
	disk := &syncs{since: time.Now()}
	l, err := audit.Open(dir, audit.Options{Sealer: key, Node: "bench", Logger: slog.New(slog.DiscardHandler), Watch: disk.watch})
	if err != nil {
		return beyond, fmt.Errorf("open a log: %w", err)
	}
	disk.log = l
	waits := make([][]wait, b.Writers)
	end := time.Now().Add(b.Within)
	var next atomic.Int64
	errs := eval.RunEach(b.Writers, func(w int) (err error) {
		for next.Add(1) <= int64(b.Events) && time.Now().Before(end) && err == nil {
			one := wait{begin: time.Since(disk.since)}
			one.seq, err = l.Append(ctx, search())
			one.end = time.Since(disk.since)
			waits[w] = append(waits[w], one)
		}
		return err
	})
	if err := errors.Join(append(errs, l.Close())...); err != nil {
		return beyond, fmt.Errorf("write a log: %w", err)
	}
	disk.close()
	var rest []time.Duration
	for _, w := range slices.Concat(waits...) {
		rest = append(rest, disk.beyond(w))
	}
	return eval.Summarise(rest), nil
}
