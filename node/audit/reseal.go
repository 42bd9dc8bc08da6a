package audit

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"vigie/internal/wait"

	"vigie/watchlist"
)

// headTries bounds the wait until both slots of the head were written again.
const headTries = 100

// Reseal appends an event that says why, and seals everything before it anew that current
// does not accept. Events, numbers and hashes stay what they are. Reads and appends go on;
// told is called after each segment.
func (l *Log) Reseal(ctx context.Context, why watchlist.AuditEvent, current func(sealed []byte) bool, told func(n int)) error {
	l.turn.Store(true) // the event begins a new segment, under the new key
	if _, err := l.Append(ctx, why); err != nil {
		return err
	}
	if err := l.resealFiles(ctx, current, told); err != nil {
		return err
	}
	return l.resealHead(ctx, current)
}

// resealFiles seals all but the head anew.
func (l *Log) resealFiles(ctx context.Context, current func(sealed []byte) bool, told func(n int)) error {
	l.mu.RLock()
	firsts := append([]uint64(nil), l.firsts...)
	l.mu.RUnlock()
	for _, first := range firsts {
		if err := l.resealSegment(first, current); err != nil {
			return fmt.Errorf("sealing audit segment %d anew: %w", first, err)
		}
		told(1)
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	if err := l.resealStart(current); err != nil {
		return err
	}
	err := l.resealIndex()
	l.reading.Lock() // the caller destroys the old key next, and a reader of a replaced file still needs it
	defer l.reading.Unlock()
	return err
}

// resealSegment rewrites a whole segment, unless its header, the oldest part, is current.
func (l *Log) resealSegment(first uint64, current func([]byte) bool) error {
	if f, err := os.Open(segmentPath(l.dir, first)); err == nil {
		defer f.Close()
		if header, err := newScanner(f, 0).header(); err == nil && current(header) {
			return nil
		}
	}
	return l.rewriteSegment(first, func(*content) bool { return true })
}

func (l *Log) resealStart(current func([]byte) bool) error {
	l.dropping.Lock()
	defer l.dropping.Unlock()
	b, err := os.ReadFile(filepath.Join(l.dir, startName))
	if errors.Is(err, os.ErrNotExist) || err == nil && len(b) > frameLen && current(b[frameLen:]) {
		return nil
	} else if err != nil {
		return fmt.Errorf("reading where the audit log begins: %w", err)
	}
	l.mu.RLock()
	begins := l.start
	l.mu.RUnlock()
	return l.writeStart(begins)
}

// resealHead has both slots of the head written again; they are written in turn.
func (l *Log) resealHead(ctx context.Context, current func([]byte) bool) error {
	for range headTries {
		b, err := os.ReadFile(filepath.Join(l.dir, headName))
		if err != nil {
			return fmt.Errorf("reading the audit head: %w", err)
		}
		if len(b) == headSize && current(b[frameLen:]) && current(b[slotLen+frameLen:]) {
			return nil
		}
		l.gate.RLock() // the writer closes the channel when the log is closed
		if l.closed {
			l.gate.RUnlock()
			return ErrClosed
		}
		wait.Wake(l.headWake)
		l.gate.RUnlock()
		if wait.Sleep(ctx, headEvery) != nil {
			return ctx.Err()
		}
	}
	return errors.New("the audit head was not written again")
}
