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
	"vigie/node/audit/tamper"
	"vigie/watchlist"
)

// Audit is what the log of searches costs, and what it notices.
type Audit struct {
	Writers int `json:"writers"`
	// Append is how long a search waits for its event. Sync is one write with its sync. An
	// event waits for the one that it shares and, before that, for what is left of the one
	// under way, since a log grows in one place; Beyond is all the rest of its wait: encoding,
	// sealing, hashing, queueing, waking up.
	Append eval.Latency `json:"append"`
	Sync   eval.Latency `json:"sync"`
	Beyond eval.Latency `json:"beyond_the_sync"`
	// Alone is Beyond for single events with a pause after each.
	Alone eval.Latency `json:"beyond_the_sync_alone"`
	// Events were verified, several times; PerSecond has each pass.
	Events    uint64    `json:"verified_events"`
	PerSecond []float64 `json:"verified_per_second"`
	// Changes counts the ways in which logs were falsified, Flipped the single bytes that
	// were changed; Missed lists what Verify did not notice.
	Changes int      `json:"changes"`
	Flipped int      `json:"flipped_bytes"`
	Missed  []string `json:"missed,omitempty"`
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

// audit writes a log, reads it back, and falsifies small ones.
func (b *bench) audit(ctx context.Context, dir string) error {
	key, err := seal.NewKey()
	if err != nil {
		return fmt.Errorf("draw a key: %w", err)
	}
	r := &b.report.Audit
	r.Writers = b.Writers
	large := filepath.Join(dir, "large")
	if r.Append, r.Sync, r.Beyond, err = b.write(ctx, large, key, b.Writers, b.Events, 0); err != nil {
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
	if _, _, r.Alone, err = b.write(ctx, filepath.Join(dir, "alone"), key, 1, min(b.Events/20, 1000), 5*time.Millisecond); err != nil {
		return err
	}
	return b.falsify(filepath.Join(dir, "small"), key)
}

// write appends events, and gives how long each waited, how long each sync took, and how long
// events waited beyond the syncs.
func (b *bench) write(
	ctx context.Context, dir string, key *seal.Key, writers, events int, pause time.Duration,
) (all, sync1, beyond eval.Latency, err error) {
	disk := &syncs{since: time.Now()}
	l, err := audit.Open(dir, audit.Options{Sealer: key, Node: "bench", Logger: slog.New(slog.DiscardHandler), Watch: disk.watch})
	if err != nil {
		return all, sync1, beyond, fmt.Errorf("open a log: %w", err)
	}
	disk.log = l
	waits := make([][]wait, writers)
	end := time.Now().Add(b.Within)
	var next atomic.Int64
	errs := eval.RunEach(writers, func(w int) (err error) {
		for next.Add(1) <= int64(events) && time.Now().Before(end) && err == nil {
			one := wait{begin: time.Since(disk.since)}
			one.seq, err = l.Append(ctx, search())
			one.end = time.Since(disk.since)
			waits[w] = append(waits[w], one)
			time.Sleep(pause)
		}
		return err
	})
	if err := errors.Join(append(errs, l.Close())...); err != nil {
		return all, sync1, beyond, fmt.Errorf("write a log: %w", err)
	}
	disk.close()
	var took, rest, syncs []time.Duration
	for _, w := range slices.Concat(waits...) {
		took, rest = append(took, w.end-w.begin), append(rest, disk.beyond(w))
	}
	for _, s := range disk.list {
		syncs = append(syncs, s.end-s.begin)
	}
	return eval.Summarise(took), eval.Summarise(syncs), eval.Summarise(rest), nil
}

// falsify changes small logs in every way that package tamper knows.
func (b *bench) falsify(dir string, key *seal.Key) error {
	r := &b.report.Audit
	noticed := func(dir string) bool {
		_, err := audit.Verify(dir, key)
		var damage *audit.CorruptError
		return errors.As(err, &damage)
	}
	for i, c := range tamper.Changes() {
		at := fmt.Sprint(dir, i)
		if err := fill(at, key, 30); err != nil {
			return err
		}
		if noticed(at) {
			return errors.New("a sound log does not verify")
		}
		if err := c.Do(at); err != nil {
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		r.Changes++
		if !noticed(at) {
			r.Missed = append(r.Missed, c.Name)
		}
	}
	if err := fill(dir, key, 6); err != nil {
		return err
	}
	flipped, _, err := tamper.Flip(dir, func(place string) bool {
		ok := noticed(dir)
		if !ok {
			r.Missed = append(r.Missed, place)
		}
		return ok
	})
	r.Flipped = flipped
	return err
}

// fill makes a log of some events in small segments.
func fill(dir string, key *seal.Key, events int) error {
	l, err := audit.Open(dir, audit.Options{Sealer: key, Node: "bench", Logger: slog.New(slog.DiscardHandler), SegmentSize: 2000})
	if err != nil {
		return fmt.Errorf("open a log: %w", err)
	}
	for range events {
		if _, err := l.Append(context.Background(), search()); err != nil {
			return errors.Join(fmt.Errorf("write a log: %w", err), l.Close())
		}
	}
	return l.Close()
}
