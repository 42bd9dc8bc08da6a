package audit

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"slices"
	"time"

	"vigie/cluster/store/disk"
	"vigie/internal/durable"
	"vigie/internal/wait"
)

const (
	// damagedSuffix ends the name under which a damaged segment is kept beside its replacement, until its events expire.
	damagedSuffix = ".damaged"
	// scrubRest is how many times as long as it has read a scrub rests.
	scrubRest = 4
)

// Scrub reads all segments back, the newest first, so that Gaps lists what they have lost. A damaged file that has lost no event is
// written anew.
func (l *Log) Scrub(ctx context.Context) (failed error) {
	for _, p := range slices.Backward(l.Parts()) {
		began := time.Now()
		failed = errors.Join(failed, l.scrubPart(p))
		if err := wait.Sleep(ctx, scrubRest*time.Since(began)); err != nil {
			return err
		}
	}
	return failed
}

func (l *Log) scrubPart(p Part) error {
	isAny := func(uint64) bool { return true }
	next, _ := l.scanSound(p.First, bookmark{}, p.Last, isAny, func(bookmark, []byte) error { return nil })
	hasKnownGap := slices.ContainsFunc(l.Gaps(), func(g Gap) bool { return g.First >= p.First && g.First <= p.Last })
	if next > p.Last && !hasKnownGap {
		return nil
	}
	c, err := l.salvage(p, true)
	if err != nil || !c.isFileDamaged() || len(c.listGaps()) > 0 {
		return err
	}
	return l.rewriteSegment(p.First, func(*content) bool { return true })
}

// ReadBackward returns the canonical bytes of sound events between first and last for another copy's Mend, the newest first. It stops
// at a gap, and after the event that reaches maxBytes.
func (l *Log) ReadBackward(first, last uint64, maxBytes int) (events [][]byte, _ error) {
	const minEventLen = 128
	first = max(first, l.First(), last-min(last, uint64(maxBytes/minEventLen)))
	all, err := l.ReadCanonical(first, last, math.MaxInt)
	if err != nil {
		return nil, err
	}
	for _, e := range slices.Backward(all) {
		if maxBytes <= 0 || IsPlaceholder(e) {
			break
		}
		events = append(events, e)
		maxBytes -= len(e)
	}
	return events, nil
}

// Mend puts lost events back, and returns how many. events are those of ReadBackward, from the last event of a gap on. Each counts
// only if it has the hash that the event after it names, so their sender need not be trusted.
func (l *Log) Mend(last uint64, events [][]byte) (mended int, _ error) {
	isWanted := func(g Gap) bool { return g.Last == last && bytes.Equal(g.Hash[:], HashEvent(events[0])) }
	if len(events) == 0 || !slices.ContainsFunc(l.Gaps(), isWanted) {
		return 0, nil
	}
	p, err := l.findPart(last)
	if err != nil {
		return 0, err
	}
	err = l.rewriteSegment(p.First, func(c *content) bool {
		mended = c.putBack(last, events)
		return mended > 0
	})
	if err != nil {
		return 0, err
	}
	if earlier, err := l.findPart(p.First - 1); err == nil && last+1-uint64(mended) == p.First {
		return mended, l.scrubPart(earlier) // The gap may go on there, and its hash is known now.
	}
	return mended, nil
}

func (c *content) putBack(last uint64, events [][]byte) (count int) {
	at := int(last - c.First)
	want := HashEvent(c.events[at])
	for _, e := range events {
		if at < 0 || !IsPlaceholder(c.events[at]) || IsPlaceholder(e) || !bytes.Equal(HashEvent(e), want) {
			break
		}
		if _, err := decodeEvent(c.First+uint64(at), e); err != nil {
			break
		}
		c.events[at], want = e, FindPrev(e)
		at--
		count++
	}
	if at < 0 {
		c.prev = want
	}
	return count
}

// rewriteSegment replaces a segment's file by its content under the present key, if change says so. A damaged file is kept.
func (l *Log) rewriteSegment(first uint64, change func(*content) bool) error {
	l.dropping.Lock()
	defer l.dropping.Unlock()
	p, err := l.replaceFile(first, change)
	if err != nil || p.First == 0 {
		return err
	}
	_, err = l.salvage(p, true)
	l.index.mu.Lock()
	defer l.index.mu.Unlock()
	l.loadIndex()
	l.removeRuns(p.First, p.Last)
	return err
}

// replaceFile returns the segment that it has replaced, or the zero value.
func (l *Log) replaceFile(first uint64, change func(*content) bool) (Part, error) {
	l.writing.Lock()
	parts := l.Parts()
	i := slices.IndexFunc(parts, func(p Part) bool { return p.First == first })
	isTail := i == len(parts)-1
	if isTail {
		defer l.writing.Unlock()
	} else {
		l.writing.Unlock()
	}
	if i < 0 {
		return Part{}, nil // The segment was dropped for its age.
	}
	c, err := l.readContent(parts[i])
	if err != nil || !change(c) {
		return Part{}, err
	}
	data, err := l.encodeHeader(first, c.prev)
	if err != nil {
		return Part{}, err
	}
	if data, err = l.appendSealed(data, c.events); err != nil {
		return Part{}, err
	}
	path := segmentPath(l.dir, first)
	if c.isFileDamaged() {
		if err := keepDamaged(path); err != nil {
			return Part{}, err
		}
	}
	f, err := replaceOpen(path, data)
	if err != nil {
		return Part{}, fmt.Errorf("writing an audit segment anew: %w", disk.MarkFull(err))
	}
	if isTail {
		f = l.swapTail(f, int64(len(data)))
	}
	return c.Part, errors.Join(f.Close(), durable.SyncDir(l.dir))
}

// swapTail has the writer go on in a file that has replaced the last segment, and returns the file that is no longer needed.
func (l *Log) swapTail(f *os.File, size int64) *os.File {
	l.mu.Lock()
	l.tailOff = size
	l.mu.Unlock()
	old := l.f
	if old == nil {
		return f // Nobody writes this log.
	}
	l.f, l.off, l.unsettled = f, size, false
	l.setAside(f)
	return old
}

// replaceOpen replaces a file, and returns it still open, so that a writer is never left with the replaced one.
func replaceOpen(path string, data []byte) (*os.File, error) {
	f, err := os.OpenFile(path+".new", os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	_, err = f.Write(data)
	if err == nil {
		err = f.Sync()
	}
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close(), os.Remove(f.Name()))
	}
	return f, nil
}

// keepDamaged copies a segment to a name of its own, since the same segment may be damaged again.
func keepDamaged(path string) error {
	data, err := readSectors(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = durable.WriteFile(fmt.Sprintf("%s.%.4x%s", path, sha256.Sum256(data), damagedSuffix), data, 0o600)
	}
	if err != nil {
		return fmt.Errorf("keeping a damaged audit segment: %w", disk.MarkFull(err))
	}
	return nil
}
