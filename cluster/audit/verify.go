package audit

import (
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"runtime"

	"golang.org/x/sync/errgroup"

	"vigie/watchlist"
)

// Report is what Verify found in a sound log.
type Report struct {
	Segments int
	// Events is the number of the last event.
	Events uint64
	// First is the first event that is there: 1, or later once older ones were dropped for
	// their age. Before is then the chain hash of the last one dropped, hexadecimal.
	First  uint64
	Before string
	// Head is the chain hash of the last event, hexadecimal.
	Head string
	// HeadCount is how many events the head file vouches for: Events, or a few
	// less while a log is being written or after a power cut.
	HeadCount uint64
	// LastTime is when the last event happened, Unix milliseconds.
	LastTime int64
	// TornBytes is the length of an unfinished record at the very end, which was
	// never acknowledged.
	TornBytes int64
}

// Verify reads a whole log and checks every seal, number and hash, that the
// segments join without a gap, that the first event is number 1 or the one that Drop left
// as the first, and that no event which the head vouches for is missing. Damage is a
// *CorruptError. The log may be in use. It takes all cores.
func Verify(dir string, o Opener) (Report, error) {
	return walk(dir, o, func(firsts []uint64) reader { return readAll(dir, firsts, o) })
}

// Verify is the function of that name for this log, which may go on meanwhile. It takes one
// core and leaves the others to whoever is served.
func (l *Log) Verify() (Report, error) {
	l.reading.RLock()
	defer l.reading.RUnlock()
	return Walk(l.dir, l.opt.Sealer, nil)
}

// Walk is Verify, and calls visit with each event once it is checked. An error
// of visit ends it.
func Walk(dir string, o Opener, visit func(watchlist.AuditEvent) error) (Report, error) {
	return walk(dir, o, func(firsts []uint64) reader {
		return func(i int, at position) (scanResult, int64, error) {
			return verifySegment(dir, firsts[i], &at, o, visit)
		}
	})
}

func walk(dir string, o Opener, read func(firsts []uint64) reader) (Report, error) {
	var rep Report
	// The head first: while the log grows, it must not run ahead of what is read.
	h, slot, err := readHead(dir, o)
	if err != nil {
		return rep, err
	}
	if slot < 0 {
		return rep, &CorruptError{Segment: headName, Reason: "the head is missing"}
	}
	rep.HeadCount = h.Count
	firsts, err := segments(dir)
	if err != nil {
		return rep, err
	}
	begin, err := readStart(dir, o)
	if err != nil {
		return rep, err
	}
	rep.since(begin)
	firsts = kept(firsts, begin)
	at := begin.before()
	off := int64(0)
	next := read(firsts)
	for i, first := range firsts {
		if first != at.seq+1 {
			return rep, &CorruptError{Segment: segmentName(first), Seq: at.seq + 1, Reason: "events before this segment are missing"}
		}
		res, size, err := next(i, at)
		if err != nil {
			return rep, err
		}
		if res.torn && i+1 < len(firsts) {
			return rep, &CorruptError{Segment: segmentName(first), Offset: res.good, Seq: res.end.seq + 1, Reason: "the segment is damaged and is not the last"}
		}
		if res.torn {
			rep.TornBytes = size - res.good
		}
		if res.good > 0 {
			at, off = res.end, res.good
		}
		rep.Segments++
	}
	last := begin.First
	if len(firsts) > 0 {
		last = firsts[len(firsts)-1]
	}
	if err := checkHead(at, h, last, off); err != nil {
		return rep, err
	}
	rep.Events, rep.Head, rep.LastTime = at.seq, hex.EncodeToString(at.hash), at.time
	return rep, nil
}

// reader checks the i-th segment of a log, which must go on from a position.
type reader func(i int, at position) (scanResult, int64, error)

// readAll checks all segments on all cores, each from where its header says that it begins.
// What it returns then checks that this is where the one before ends.
func readAll(dir string, firsts []uint64, o Opener) reader {
	type part struct {
		res  scanResult
		size int64
		err  error
	}
	parts := make([]part, len(firsts))
	var readers errgroup.Group
	readers.SetLimit(runtime.GOMAXPROCS(0))
	for i, first := range firsts {
		readers.Go(func() error {
			p := &parts[i]
			p.res, p.size, p.err = verifySegment(dir, first, nil, o, nil)
			return nil
		})
	}
	_ = readers.Wait() // each part keeps its own error
	return func(i int, at position) (scanResult, int64, error) {
		p := parts[i]
		if p.err == nil && p.res.header.First != 0 && !p.res.header.follows(at) {
			return p.res, p.size, &CorruptError{Segment: segmentName(firsts[i]), Offset: int64(len(magic)), Seq: at.seq + 1, Reason: notJoined}
		}
		if p.res.end.seq == at.seq { // a segment without an event
			p.res.end.time = at.time
		}
		return p.res, p.size, p.err
	}
}

func verifySegment(dir string, first uint64, at *position, o Opener, visit func(watchlist.AuditEvent) error) (scanResult, int64, error) {
	f, err := os.Open(segmentPath(dir, first))
	if err != nil {
		return scanResult{}, 0, fmt.Errorf("opening an audit segment: %w", err)
	}
	defer f.Close()
	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		return scanResult{}, 0, fmt.Errorf("reading an audit segment: %w", err)
	}
	res, err := readSegment(f, first, size, at, o, visit)
	return res, size, err
}
