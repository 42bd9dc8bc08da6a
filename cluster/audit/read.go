package audit

import (
	"fmt"
	"os"
	"sort"

	"vigie/watchlist"
)

// MaxRead is the most events that one Read returns.
const MaxRead = 10_000

// Read returns at most limit durable events from number from on, in order; 0
// means 1, and events that were dropped are passed over. limit is bounded by MaxRead. An
// empty result means that there are no later events.
func (l *Log) Read(from uint64, limit int) ([]watchlist.AuditEvent, error) {
	limit = min(limit, MaxRead)
	l.mu.RLock()
	from = max(from, l.start.First)
	last, tail := l.durable.seq, l.tailOff
	firsts := append([]uint64(nil), l.firsts...)
	l.mu.RUnlock()
	var out []watchlist.AuditEvent
	for from <= last && len(out) < limit {
		i := sort.Search(len(firsts), func(i int) bool { return firsts[i] > from }) - 1
		if i < 0 {
			return nil, &CorruptError{Segment: segmentName(1), Seq: from, Reason: "the segment is missing"}
		}
		end := last
		size := tail
		if i+1 < len(firsts) {
			end, size = firsts[i+1]-1, -1
		}
		n := min(uint64(limit-len(out)), end-from+1)
		part, err := l.readPart(firsts[i], size, from, n)
		if err != nil {
			return nil, err
		}
		out = append(out, part...)
		from += uint64(len(part))
	}
	return out, nil
}

// Part is a file of the log, by the numbers of its events.
type Part struct{ First, Last uint64 }

// Parts lists the files in order; Last of the last one is that of the last durable event.
func (l *Log) Parts() []Part {
	l.mu.RLock()
	defer l.mu.RUnlock()
	out := make([]Part, len(l.firsts))
	for i, first := range l.firsts {
		out[i] = Part{first, l.durable.seq}
		if i > 0 {
			out[i-1].Last = first - 1
		}
	}
	return out
}

// readPart reads n events from number from on out of one segment; size -1 means
// all of the file.
func (l *Log) readPart(first uint64, size int64, from, n uint64) ([]watchlist.AuditEvent, error) {
	l.reading.RLock()
	defer l.reading.RUnlock()
	f, err := os.Open(segmentPath(l.dir, first))
	if err != nil {
		return nil, fmt.Errorf("opening an audit segment: %w", err)
	}
	defer f.Close()
	if size < 0 {
		info, err := f.Stat()
		if err != nil {
			return nil, fmt.Errorf("reading an audit segment: %w", err)
		}
		size = info.Size()
	}
	s := newScanner(f, segmentName(first), size)
	bad := func(seq uint64, why string) error {
		return &CorruptError{Segment: s.name, Offset: s.off, Seq: seq, Reason: why}
	}
	if err := s.magic(); err != nil {
		return nil, bad(first, "the segment has no header")
	}
	for range from - first + 1 { // the header, then the events before from
		if err := s.skip(); err != nil {
			return nil, bad(from, err.Error())
		}
	}
	out := make([]watchlist.AuditEvent, 0, n)
	for seq := from; seq < from+n; seq++ {
		sealed, err := s.next()
		if err != nil {
			return nil, bad(seq, err.Error())
		}
		plain, err := l.opt.Sealer.Open(sealed, []byte(adEvent))
		if err != nil {
			return nil, bad(seq, "the event's seal is broken")
		}
		var ev watchlist.AuditEvent
		if err := decMode.Unmarshal(plain, &ev); err != nil {
			return nil, bad(seq, "the event is unreadable")
		}
		if ev.Seq != seq {
			return nil, bad(seq, "events were dropped, repeated or reordered")
		}
		out = append(out, ev)
	}
	return out, nil
}
