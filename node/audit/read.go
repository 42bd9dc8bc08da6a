package audit

import (
	"bytes"
	"errors"
	"os"
	"sort"

	"vigie/internal/wait"
	"vigie/watchlist"
)

// MaxRead is the most events that one Read returns.
const MaxRead = 10_000

// Read returns at most limit durable events from number from on, in order; 0
// means 1, and events that were dropped are passed over. limit is bounded by MaxRead. An
// empty result means that there are no later events. A lost event comes as a placeholder: see IsLost.
func (l *Log) Read(from uint64, limit int) ([]watchlist.AuditEvent, error) {
	from = max(from, l.First())
	count := l.Count()
	if from > count || limit <= 0 {
		return nil, nil
	}
	last := min(count, from+uint64(min(limit, MaxRead))-1)
	out := make([]watchlist.AuditEvent, 0, last-from+1)
	err := l.scan(from, last, nil, func(at bookmark, plain []byte) error {
		ev, err := decodeEvent(at.seq, plain)
		out = append(out, ev)
		return err
	})
	if err != nil {
		return nil, err
	}
	return out, nil
}

// ReadCanonical returns the canonical bytes of the events from first to last. It stops after the event that reaches maxBytes.
func (l *Log) ReadCanonical(first, last uint64, maxBytes int) (events [][]byte, err error) {
	err = l.scan(first, last, nil, func(_ bookmark, plain []byte) error {
		events = append(events, plain)
		if maxBytes -= len(plain); maxBytes <= 0 {
			return errEnough
		}
		return nil
	})
	err = wait.Ignore(err, errEnough)
	return events, err
}

// First is the number of the oldest event that was not dropped.
func (l *Log) First() uint64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.start.First
}

// ReadHash returns the chain hash of an event, which may be the one before First.
func (l *Log) ReadHash(seq uint64) (hash []byte, err error) {
	l.mu.RLock()
	known := []position{l.start.before(), l.durable}
	l.mu.RUnlock()
	for _, p := range known {
		if p.seq == seq {
			return p.hash, nil
		}
	}
	err = l.scan(seq, seq, nil, func(_ bookmark, plain []byte) error {
		hash = HashEvent(plain)
		return nil
	})
	return hash, err
}

// Holds reports whether the log's chain has this hash at an event, as far as a gap lets it tell.
func (l *Log) Holds(seq uint64, hash []byte) bool {
	own, err := l.ReadHash(seq)
	return err == nil && len(hash) == hashLen && HashesAgree(own, hash)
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

// bookmark is where an event's record begins in its segment. The offset 0 stands for the segment's first event.
type bookmark struct {
	seq    uint64
	offset int64
}

// visitor gets an event's canonical bytes, which it may keep. Any error but errEnough is reported as damage at that event.
type visitor func(at bookmark, plain []byte) error

var (
	errEnough    = errors.New("enough events")
	errUnchained = errors.New("the event does not continue the chain")
)

func decodeEvent(seq uint64, plain []byte) (ev watchlist.AuditEvent, _ error) {
	if err := decMode.Unmarshal(plain, &ev); err != nil {
		return ev, errors.New("the event is unreadable")
	}
	if ev.Seq != seq {
		return ev, errors.New("events were dropped, repeated or reordered")
	}
	return ev, nil
}

// findPart returns the segment of an event.
func (l *Log) findPart(seq uint64) (Part, error) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	i := sort.Search(len(l.firsts), func(i int) bool { return l.firsts[i] > seq }) - 1
	switch {
	case i < 0 || seq > l.durable.seq:
		return Part{}, &CorruptError{Segment: segmentName(1), Seq: seq, Reason: "the segment is missing"}
	case i+1 < len(l.firsts):
		return Part{l.firsts[i], l.firsts[i+1] - 1}, nil
	}
	return Part{l.firsts[i], l.durable.seq}, nil
}

// scan visits the events from first to last for which isWanted holds, or all if it is nil. Lost events come as placeholders.
func (l *Log) scan(first, last uint64, isWanted func(seq uint64) bool, visit visitor) error {
	isVisited := func(seq uint64) bool { return seq >= first && (isWanted == nil || isWanted(seq)) }
	for next := first; next <= last; {
		p, err := l.findPart(next)
		if err != nil {
			return err
		}
		var from bookmark
		if runs := l.index.listRuns(p.First, next); len(runs) > 0 {
			from = runs[len(runs)-1].findBookmark(next)
		}
		if err := l.scanPart(p, from, min(last, p.Last), isVisited, visit); err != nil {
			return err
		}
		next = p.Last + 1
	}
	return nil
}

func (l *Log) scanPart(p Part, from bookmark, last uint64, isWanted func(uint64) bool, visit visitor) error {
	visitHere := func(at bookmark, plain []byte) error {
		err := visit(at, plain)
		if err == nil || errors.Is(err, errEnough) {
			return err
		}
		return &CorruptError{Segment: segmentName(p.First), Offset: at.offset, Seq: at.seq, Reason: err.Error()}
	}
	next, err := l.scanSound(p.First, from, last, isWanted, visitHere)
	if err != nil || next > last {
		return err
	}
	c, err := l.salvage(p, false)
	for seq := next; seq <= last && err == nil; seq++ {
		if isWanted(seq) {
			err = visitHere(bookmark{seq: seq}, bytes.Clone(c.events[seq-p.First]))
		}
	}
	return err
}

// scanSound is the fast way through a segment. It returns the event at which it has met anything but a sound event, or the one after
// last. An error is that of visit.
func (l *Log) scanSound(segment uint64, from bookmark, last uint64, isWanted func(uint64) bool, visit visitor) (next uint64, _ error) {
	l.reading.RLock()
	defer l.reading.RUnlock()
	f, err := os.Open(segmentPath(l.dir, segment))
	if err != nil {
		return segment, nil
	}
	defer f.Close()
	s := newScanner(f, from.offset)
	if from.offset == 0 {
		from.seq = segment
		if _, err := s.header(); err != nil {
			return segment, nil
		}
	}
	for next = from.seq; next <= last; next++ {
		at := bookmark{next, s.off}
		if !isWanted(next) {
			if s.skip() != nil {
				break
			}
			continue
		}
		plain, err := l.openNext(s)
		if err != nil || !hasSeq(plain, next) || IsPlaceholder(plain) {
			break
		}
		if err := visit(at, plain); err != nil {
			return next, err
		}
	}
	return next, nil
}

func (l *Log) openNext(s *scanner) ([]byte, error) {
	sealed, err := s.next()
	if err != nil {
		return nil, err
	}
	return l.opt.Sealer.Open(sealed, []byte(adEvent))
}
