package audit

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"vigie/cluster/store/disk"
	"vigie/watchlist"
)

// maxCopySpan is about the longest time that a copy's segment covers, so that the events of a quiet post expire too.
const maxCopySpan = 30 * 24 * time.Hour

// Copy is another machine's log under this node's key. It is read like any log, takes events only by Extend, and has no goroutine
// and no reserve on the disk. It is safe for concurrent use.
type Copy struct {
	*Log
	// head is guarded by writing.
	head *headFile
	size atomic.Int64
}

func newCopy(dir string, opt Options) *Copy {
	opt.SegmentSize = cmp.Or(opt.SegmentSize, defaultSegment)
	opt.Watch = func(bool) func(error) { return func(error) {} }
	opt.Ready = func() error { return ErrClosed }
	return &Copy{Log: &Log{dir: dir, opt: opt, closed: true, isCopy: true}}
}

// CreateCopy makes an empty copy that begins with the event first, after the hash prev.
func CreateCopy(dir string, opt Options, first uint64, prev []byte) (err error) {
	hasFalseGenesis := first == 1 && !bytes.Equal(prev, genesis())
	if first == 0 || len(prev) != hashLen || hasFalseGenesis {
		return errUnchained
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("make the folder of an audit copy: %w", disk.MarkFull(err))
	}
	c := newCopy(dir, opt)
	c.start = start{First: first, Prev: prev}
	if first > 1 {
		if err := c.writeStart(c.start); err != nil {
			return err
		}
	}
	if c.head, err = openHead(c.Log, -1); err != nil {
		return err
	}
	c.end = position{seq: first - 1, hash: prev}
	return errors.Join(c.fillHead(c.head), c.begin(first), c.Close())
}

// OpenCopy opens a copy, and checks it as Open does.
func OpenCopy(dir string, opt Options) (c *Copy, err error) {
	c = newCopy(dir, opt)
	if c.head, err = c.recover(); err != nil {
		return nil, err
	}
	c.measure()
	return c, nil
}

func (c *Copy) measure() {
	var size int64
	for _, p := range c.Parts() {
		if info, err := os.Stat(segmentPath(c.dir, p.First)); err == nil {
			size += info.Size()
		}
	}
	c.size.Store(size)
}

// Size returns about how many bytes the events take.
func (c *Copy) Size() int64 { return c.size.Load() }

// Extend appends events by their canonical bytes, and returns once they are on disk. It takes none unless all continue the chain.
func (c *Copy) Extend(events [][]byte) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	if c.turn.Swap(false) || c.off >= c.opt.SegmentSize {
		if err := c.turnSegment(); err != nil {
			return err
		}
	}
	before := c.off
	if err := c.extend(events); err != nil {
		return err
	}
	c.size.Add(c.off - before)
	return c.head.write(c.end)
}

func (c *Copy) turnSegment() error {
	if err := c.settle(); err != nil || !c.filled() {
		return err
	}
	return c.rotate()
}

// ReadTime returns the time of an event in Unix milliseconds, or 0 if it cannot be read.
func (c *Copy) ReadTime(seq uint64) int64 {
	events, err := c.Read(seq, 1)
	if err != nil || len(events) == 0 {
		return 0
	}
	return events[0].Time
}

// Expire deletes the oldest segments that hold only events from before a time, or dated after now by a wrong clock. Unlike Drop it
// goes by every event, so that the other machine cannot erase its past by one early date. The chain's last hash always stays.
func (c *Copy) Expire(before, now int64) (err error) {
	parts := c.Parts()
	if c.ReadTime(parts[len(parts)-1].First) < max(before, now-maxCopySpan.Milliseconds()) {
		c.writing.Lock()
		err = c.turnSegment()
		c.writing.Unlock()
	}
	c.dropping.Lock()
	defer c.dropping.Unlock()
	parts = c.Parts()
	var next start
	for _, p := range parts[:len(parts)-1] {
		hasExpired := false
		isKept, err := c.any(p.First, p.Last+1, func(e watchlist.AuditEvent) bool {
			hasExpired = hasExpired || e.Time < before
			return e.Time >= before && e.Time <= now+maxCopySpan.Milliseconds()
		})
		if err != nil {
			return err
		}
		if isKept {
			break
		}
		if hasExpired {
			next.First = p.Last + 1
		}
	}
	if next.First == 0 {
		return err
	}
	if next.Prev, err = c.ReadHash(next.First - 1); err != nil {
		return err
	}
	defer c.measure()
	return errors.Join(c.moveStart(next), c.renewHead())
}

// Reseal seals everything anew that current does not accept.
func (c *Copy) Reseal(ctx context.Context, current func(sealed []byte) bool) error {
	if err := c.renewHead(); err != nil {
		return err
	}
	return c.resealFiles(ctx, current, func(int) {})
}

func (c *Copy) renewHead() error {
	c.writing.Lock()
	defer c.writing.Unlock()
	return c.fillHead(c.head)
}

// Close closes the copy's files.
func (c *Copy) Close() error {
	c.writing.Lock()
	defer c.writing.Unlock()
	return errors.Join(c.f.Close(), c.head.f.Close())
}

// Remove closes the copy, and deletes it once no backup reads it. It moves the folder to trash first, so that no half of it stays.
func (c *Copy) Remove(trash string) error {
	err := c.Close()
	c.dropping.Lock()
	defer c.dropping.Unlock()
	return errors.Join(err, os.Rename(c.dir, trash), os.RemoveAll(trash))
}
