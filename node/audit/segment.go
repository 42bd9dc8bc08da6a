package audit

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"

	"vigie/cluster/store/disk"
	"vigie/internal/durable"
	"vigie/watchlist"
)

// recover brings a freshly made Log to the end of what is on disk, and returns
// the head file to write on.
func (l *Log) recover() (*headFile, error) {
	s, err := l.surveyFolder()
	if err != nil {
		return nil, err
	}
	isNew := s.isEmpty && s.slot < 0 && l.start.First == 1
	if isNew {
		s.badEnd = nil
	}
	if err := l.checkTail(&s); err != nil {
		return nil, err
	}
	hf, err := openHead(l, s.slot)
	if err != nil {
		return nil, err
	}
	if isNew {
		// Before the first segment, so that no log ever lacks a head.
		err = l.fillHead(hf)
	}
	if err == nil {
		err = l.openTail(&s)
	}
	if err != nil {
		return nil, errors.Join(err, hf.f.Close())
	}
	if err := l.mendEnds(&s, hf); err != nil {
		return nil, errors.Join(err, hf.f.Close(), l.f.Close())
	}
	return hf, nil
}

// checkTail notes the gaps of the last segment, and returns the damage that keeps the log closed.
func (l *Log) checkTail(s *survey) error {
	if l.isCopy && s.isUnreadable() {
		return &CorruptError{Segment: headName, Reason: "neither the head nor the last segment can be read"}
	}
	tail, err := l.salvage(Part{s.tail.first, l.end.seq}, true)
	if err != nil || l.opt.PassesDamage {
		return err
	}
	if tail.isFileDamaged() {
		return tail.damage[0]
	}
	return cmp.Or(s.badStart, s.badEnd)
}

// mendEnds replaces a damaged start or head. Without its head nobody can tell whether the log was shortened, so a placeholder says
// that first. A copy needs none: its source sends again what the copy lacks.
func (l *Log) mendEnds(s *survey, hf *headFile) error {
	if damage := errors.Join(s.badStart, s.badEnd); damage != nil {
		l.opt.Logger.Error("a damaged file of an audit log is written anew. Check the disk", "event", "audit_unread", "error", damage)
	}
	if s.badStart != nil && l.start.First > 1 {
		if err := l.writeStart(l.start); err != nil {
			l.opt.Logger.Warn("audit log: its beginning is in its head alone", "error", err)
		}
	}
	if s.badEnd == nil {
		return nil
	}
	if !l.isCopy {
		g := Gap{First: l.end.seq + 1, Last: l.end.seq + 1, From: l.end.time, Until: max(l.end.time, l.opt.Now().UnixMilli())}
		g.Hash = sha256.Sum256(l.end.hash) // No event has this hash, so a copy that holds more does not take the gap for its own.
		if err := l.extend(g.makePlaceholders(l.end.hash)); err != nil {
			return err
		}
	}
	return l.fillHead(hf)
}

// fillHead fills both slots and makes the file itself durable.
func (l *Log) fillHead(hf *headFile) error {
	for range slots {
		if err := hf.write(l.end); err != nil {
			return err
		}
	}
	return durable.SyncDir(l.dir)
}

// openTail deletes what a power cut has left unfinished, and opens the last segment for writing. Damaged bytes stay in it.
func (l *Log) openTail(s *survey) error {
	if err := dropBefore(l.dir, l.start.First); err != nil {
		return err
	}
	l.cut = s.countTorn()
	if l.cut > 0 {
		l.opt.Logger.Warn("audit log: cut off an event that was never acknowledged", "bytes", l.cut, "last_event", l.end.seq)
	}
	if s.unfinished != nil {
		if err := os.Remove(segmentPath(l.dir, s.unfinished.first)); err != nil {
			return fmt.Errorf("removing a torn audit segment: %w", err)
		}
	}
	path := segmentPath(l.dir, s.tail.first)
	if l.off == 0 && !l.filled() {
		if err := os.RemoveAll(path); err != nil {
			return fmt.Errorf("removing a torn audit segment: %w", err)
		}
		l.firsts = l.firsts[:len(l.firsts)-1]
		return l.begin(s.tail.first)
	}
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return fmt.Errorf("opening an audit segment: %w", err)
	}
	if s.torn > 0 {
		if err := errors.Join(f.Truncate(l.off), f.Sync()); err != nil {
			return errors.Join(fmt.Errorf("cutting a torn audit event: %w", err), f.Close())
		}
	}
	l.setAside(f)
	l.f = f
	return nil
}

// encodeHeader returns the beginning of a segment's file.
func (l *Log) encodeHeader(first uint64, prev []byte) ([]byte, error) {
	plain, err := encMode.Marshal(segmentHeader{First: first, Prev: prev, Node: l.opt.Node})
	if err != nil {
		return nil, fmt.Errorf("encoding an audit segment header: %w", err)
	}
	sealed, err := l.opt.Sealer.Seal(plain, []byte(adSegment))
	if err != nil {
		return nil, fmt.Errorf("sealing an audit segment header: %w", err)
	}
	return frame([]byte(magic), sealed), nil
}

// appendSealed appends the records of events to buf.
func (l *Log) appendSealed(buf []byte, events [][]byte) ([]byte, error) {
	for _, plain := range events {
		sealed, err := l.opt.Sealer.Seal(plain, []byte(adEvent))
		if err != nil || len(sealed) > maxRecord {
			return nil, cmp.Or(err, watchlist.ErrTooLarge)
		}
		buf = frame(buf, sealed)
	}
	return buf, nil
}

// begin makes the segment that starts with event first, durable with its
// header, and makes it the tail.
func (l *Log) begin(first uint64) error {
	buf, err := l.encodeHeader(first, l.end.hash)
	if err != nil {
		return err
	}
	path := segmentPath(l.dir, first)
	f, err := l.make(path)
	if err != nil {
		return fmt.Errorf("making an audit segment: %w", disk.MarkFull(err))
	}
	_, err = f.Write(buf)
	if err == nil {
		err = f.Sync()
	}
	if err == nil {
		err = durable.SyncDir(l.dir)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("writing an audit segment: %w", disk.MarkFull(err)), f.Close(), os.Remove(path))
	}
	l.f, l.off = f, int64(len(buf))
	l.mu.Lock()
	l.firsts = append(l.firsts, first)
	l.tailOff = l.off
	l.mu.Unlock()
	return nil
}

// rotate closes the tail and begins the next segment.
func (l *Log) rotate() error {
	old := l.f
	if err := l.begin(l.end.seq + 1); err != nil {
		return err
	}
	if err := old.Close(); err != nil {
		l.opt.Logger.Warn("audit log: closing a segment failed", "error", err)
	}
	l.bare.Store(true)
	return nil
}
