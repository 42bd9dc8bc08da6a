package audit

import (
	"bytes"
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
)

// content is a segment as its readers get it: each event once and in order, with placeholders for those that are lost.
type content struct {
	Part
	// prev is the chain hash before the segment.
	prev   []byte
	events [][]byte
	// damage names the gaps, and what else is wrong with the file.
	damage []*CorruptError
}

func (c *content) listGaps() (gaps []Gap) {
	for _, d := range c.damage {
		if d.Gap != nil {
			gaps = append(gaps, *d.Gap)
		}
	}
	return gaps
}

// isFileDamaged reports whether the file differs from what was written.
func (c *content) isFileDamaged() bool {
	return slices.ContainsFunc(c.damage, func(d *CorruptError) bool { return d.Gap == nil || !d.Gap.IsRecorded })
}

// findEnd returns the chain hash of the last event.
func (c *content) findEnd() []byte {
	if len(c.events) == 0 {
		return c.prev
	}
	return HashEvent(c.events[len(c.events)-1])
}

// readContent is the one place that decides what a segment has lost.
func (l *Log) readContent(p Part) (*content, error) {
	l.reading.RLock()
	defer l.reading.RUnlock()
	file, err := readSegment(l.dir, p.First, l.opt.Sealer)
	if err != nil {
		return nil, err
	}
	if p.First < l.First() {
		return nil, errors.New("the audit segment was dropped while it was read")
	}
	c := &content{Part: p, prev: file.findStart()}
	before := record{place: place{Seq: p.First - 1}}
	var recorded []record
	for _, r := range file.records {
		switch {
		case r.Seq > p.Last:
		case IsPlaceholder(r.plain):
			recorded = append(recorded, r)
		default:
			l.addGap(c, before, r.place, recorded)
			if !continuesChain(c.findEnd(), r.plain) {
				c.damage = append(c.damage, makeBreak(p.First, before.end, r.Seq))
			}
			c.events = append(c.events, r.plain)
			before, recorded = r, nil
		}
	}
	if before.Seq < p.Last {
		l.addGap(c, before, l.findPlaceAfter(p, file), recorded)
	}
	parts := l.Parts()
	if isClosed := slices.Contains(parts[:len(parts)-1], p); isClosed && (file.good < file.size || file.lastSeq() > p.Last) {
		file.noteFlaw("the segment holds bytes after its last event")
	}
	if file.flaw != nil && !c.isFileDamaged() {
		c.damage = append(c.damage, file.flaw)
	}
	return c, nil
}

func makeBreak(segment uint64, offset int64, seq uint64) *CorruptError {
	return &CorruptError{Segment: segmentName(segment), Offset: offset, Seq: seq, Reason: errUnchained.Error()}
}

// addGap adds the events between two sound ones, if there are any. recorded holds the placeholders that the file has for them.
func (l *Log) addGap(c *content, before record, after place, recorded []record) {
	g := Gap{First: before.Seq + 1, Last: after.Seq - 1, From: before.Time, Until: after.Time}
	if g.First > g.Last {
		return
	}
	copy(g.Hash[:], after.Prev)
	g.IsRecorded = uint64(len(recorded)) == after.Seq-g.First
	if len(recorded) > 0 && recorded[len(recorded)-1].Seq == g.Last {
		last := recorded[len(recorded)-1]
		g.Until = min(g.Until, last.Time)
		if bytes.Equal(after.Prev, unknownHash) {
			copy(g.Hash[:], HashEvent(last.plain))
		}
	}
	if g.First == c.First {
		g.From = l.findTimeBefore(c.Part)
	}
	g.From, g.Until = min(g.From, g.Until), max(g.From, g.Until) // A clock may have been set back.
	c.events = append(c.events, g.makePlaceholders(c.findEnd())...)
	c.damage = append(c.damage, g.makeError(c.First, before.end))
}

// findTimeBefore returns the time of the last sound event in the segment before one, or 0.
func (l *Log) findTimeBefore(p Part) int64 {
	earlier, err := l.findPart(p.First - 1)
	if err != nil {
		return 0
	}
	file, err := readSegment(l.dir, earlier.First, l.opt.Sealer)
	if err != nil {
		return 0
	}
	for _, r := range slices.Backward(file.records) {
		if !IsPlaceholder(r.plain) {
			return r.Time
		}
	}
	return 0
}

// findPlaceAfter returns what is known of the event after a segment. Its time is an upper bound.
func (l *Log) findPlaceAfter(p Part, own *segmentFile) place {
	after := place{Seq: p.Last + 1, Prev: unknownHash}
	if count, hash := l.Head(); count == p.Last {
		after.Prev = hash
	}
	if l.opt.Now != nil {
		after.Time = l.opt.Now().UnixMilli()
	} else if info, err := os.Stat(filepath.Join(l.dir, headName)); err == nil {
		after.Time = info.ModTime().UnixMilli()
	}
	if i := slices.IndexFunc(own.records, func(r record) bool { return r.Seq == after.Seq }); i >= 0 {
		return own.records[i].place // The segment has grown meanwhile.
	}
	next, err := readSegment(l.dir, after.Seq, l.opt.Sealer)
	if err != nil || next.good == 0 {
		return after
	}
	after.Prev = next.findStart()
	if len(next.records) > 0 {
		after.Time = next.records[0].Time
	}
	return after
}

// salvage returns the content of a segment that may be damaged, and notes its gaps. The caller must not change the result.
// The last such segment stays in memory, unless isFresh asks to read it again.
func (l *Log) salvage(p Part, isFresh bool) (*content, error) {
	l.salvaging.Lock()
	defer l.salvaging.Unlock()
	if l.salvaged != nil && l.salvaged.Part == p && !isFresh {
		return l.salvaged, nil
	}
	c, err := l.readContent(p)
	if err != nil {
		return nil, err
	}
	l.salvaged = nil
	if len(c.damage) > 0 {
		l.salvaged = c
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.gaps = slices.DeleteFunc(l.gaps, func(g Gap) bool { return g.First >= p.First && g.First <= p.Last })
	l.gaps = append(l.gaps, c.listGaps()...)
	slices.SortFunc(l.gaps, func(a, b Gap) int { return cmp.Compare(a.First, b.First) })
	if c.isFileDamaged() && p.First == l.firsts[len(l.firsts)-1] {
		l.turn.Store(true) // Further events go to a sound file.
	}
	return c, nil
}
