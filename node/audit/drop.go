package audit

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"vigie/cluster/store/disk"
	"vigie/internal/durable"
	"vigie/watchlist"
)

// startName is the file that says where a log begins once old segments were dropped. It
// keeps the chain's hash there, so that the rest is proved as the whole was.
const (
	startName = "start"
	adStart   = "vigie/audit/start/1"
)

// start is the content of that file.
type start struct {
	// First is the first event that is kept, Prev the hash before it.
	First uint64 `cbor:"1,keyasint"`
	Prev  []byte `cbor:"2,keyasint"`
}

// before is the position that the first event follows.
func (s start) before() position { return position{seq: s.First - 1, hash: s.Prev} }

// readStart gives event 1 when nothing was ever dropped.
func readStart(dir string, o Opener) (start, error) {
	b, err := readSectors(filepath.Join(dir, startName))
	if errors.Is(err, fs.ErrNotExist) {
		return start{First: 1, Prev: genesis()}, nil
	}
	if err != nil {
		return start{}, fmt.Errorf("reading where the audit log begins: %w", err)
	}
	bad := &CorruptError{Segment: startName, Reason: "the seal of the log's beginning is broken"}
	if len(b) < frameLen || int(binary.LittleEndian.Uint32(b)) != len(b)-frameLen || crc32.Checksum(b[frameLen:], castTab) != binary.LittleEndian.Uint32(b[4:]) {
		return start{}, bad
	}
	plain, err := o.Open(b[frameLen:], []byte(adStart))
	if err != nil {
		return start{}, bad
	}
	var s start
	if err := decMode.Unmarshal(plain, &s); err != nil || s.First < 2 || len(s.Prev) != hashLen {
		return start{}, bad
	}
	return s, nil
}

// writeStart replaces the file, durably.
func (l *Log) writeStart(s start) error {
	plain, err := encMode.Marshal(s)
	if err != nil {
		return fmt.Errorf("encoding where the audit log begins: %w", err)
	}
	sealed, err := l.opt.Sealer.Seal(plain, []byte(adStart))
	if err != nil {
		return fmt.Errorf("sealing where the audit log begins: %w", err)
	}
	path := filepath.Join(l.dir, startName)
	f, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return fmt.Errorf("writing where the audit log begins: %w", disk.MarkFull(err))
	}
	_, err = f.Write(frame(nil, sealed))
	if err := durable.Commit(f, path, err); err != nil {
		return fmt.Errorf("writing where the audit log begins: %w", disk.MarkFull(err))
	}
	return durable.SyncDir(l.dir)
}

// Drop deletes the whole segments all of whose events are older than a time, in Unix
// milliseconds, up to the first that holds an event which is still owed to somebody. It
// returns the number of the first event that is kept. The segment that is written always
// stays. One goroutine may call it at a time.
func (l *Log) Drop(before int64, owed func(watchlist.AuditEvent) bool) (first uint64, err error) {
	l.dropping.Lock()
	defer l.dropping.Unlock()
	l.mu.RLock()
	firsts, now := slices.Clone(l.firsts), l.start
	l.mu.RUnlock()
	next := now
	begins, err := l.beginsOf(firsts, before)
	if err != nil {
		return now.First, err
	}
	for i, begin := range begins {
		if found, err := l.any(firsts[i], firsts[i+1], owed); err != nil {
			return now.First, err
		} else if found {
			break
		}
		next = start{First: begin.Seq, Prev: begin.Prev}
	}
	if next.First == now.First {
		return now.First, nil
	}
	err = l.moveStart(next)
	return l.First(), err
}

// moveStart deletes the segments before a new start, with their index.
func (l *Log) moveStart(next start) error {
	// First the file: a segment that is missing without it is damage.
	if err := l.writeStart(next); err != nil {
		return err
	}
	l.mu.Lock()
	l.start = next
	l.firsts = kept(l.firsts, next)
	l.mu.Unlock()
	return errors.Join(dropBefore(l.dir, next.First), l.dropIndex(next.First))
}

// beginsOf gives the first events of the segments behind the first one, as far as all before
// them is older than a time. What comes before an old event is older, also what a wrong clock
// has dated far ahead.
func (l *Log) beginsOf(firsts []uint64, before int64) (out []watchlist.AuditEvent, err error) {
	old := 0
	for _, first := range firsts[min(1, len(firsts)):] {
		list, err := l.Read(first, 1)
		if err != nil {
			return nil, err
		}
		if len(list) == 0 {
			break
		}
		if out = append(out, list[0]); list[0].Time < before {
			old = len(out)
		}
	}
	return out[:old], nil
}

// any reports whether f holds for one of the events from one number to before another.
func (l *Log) any(from, to uint64, f func(watchlist.AuditEvent) bool) (bool, error) {
	for from < to {
		list, err := l.Read(from, int(min(to-from, MaxRead)))
		if err != nil || slices.ContainsFunc(list, f) {
			return err == nil, err
		}
		from += uint64(len(list))
	}
	return false, nil
}

// dropBefore deletes the segments before the one that begins with an event: those of a
// Drop, also of one that was cut short.
func dropBefore(dir string, first uint64) error {
	files, err := ListFiles(dir)
	if err != nil {
		return err
	}
	for _, f := range files {
		if f.Name >= segmentName(first) { // The damaged files of a segment begin with its name.
			break
		}
		if err := os.Remove(filepath.Join(dir, f.Name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("deleting an old audit segment: %w", err)
		}
	}
	return durable.SyncDir(dir)
}

// kept leaves out the segments that were dropped, should some still be there.
func kept(firsts []uint64, s start) []uint64 {
	for len(firsts) > 0 && firsts[0] < s.First {
		firsts = firsts[1:]
	}
	return firsts
}

// since fills a report's account of what was dropped.
func (r *Report) since(s start) {
	r.First = s.First
	if s.First > 1 {
		r.Before = hex.EncodeToString(s.Prev)
	}
}
