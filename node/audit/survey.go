package audit

import (
	"errors"
	"slices"
)

// survey is what a log's folder says of its two ends.
type survey struct {
	head head
	// slot holds the newest head, and is negative if no head is sound.
	slot int64
	// tail is the last segment. unfinished is the one after it that a power cut has left without a header, or nil.
	tail, unfinished *segmentFile
	// torn counts the bytes at the end of tail that were never acknowledged.
	torn int64
	// isEmpty tells that the folder has no segment.
	isEmpty bool
	// badStart says what is wrong with the file of that name. badEnd says why events may be missing after the last one.
	badStart, badEnd error
}

// surveyFolder finds where the log begins and ends, so that it can be read. It changes no file, and damage is no error.
func (l *Log) surveyFolder() (s survey, err error) {
	// The head comes first: while the log grows, the head must not run ahead of what is read.
	if s.head, s.slot, err = readHead(l.dir, l.opt.Sealer); isDamage(err) {
		s.badEnd = err
	} else if err != nil {
		return s, err
	} else if s.slot < 0 {
		s.badEnd = &CorruptError{Segment: headName, Reason: "the head is missing"}
	}
	firsts, err := segments(l.dir)
	if err != nil {
		return s, err
	}
	s.isEmpty = len(firsts) == 0
	if l.start, err = readStart(l.dir, l.opt.Sealer); isDamage(err) {
		l.start, s.badStart = start{First: 1, Prev: genesis()}, err
	} else if err != nil {
		return s, err
	}
	if copied := s.head.Start; copied != nil && copied.First > l.start.First {
		l.start = *copied
		s.badStart = &CorruptError{Segment: startName, Reason: "the log's beginning is damaged or missing"}
	}
	l.firsts = kept(firsts, l.start)
	if !slices.Contains(l.firsts, l.start.First) {
		l.firsts = slices.Insert(l.firsts, 0, l.start.First) // Readers find a gap where the file should be.
	}
	return s, l.surveyTail(&s)
}

func (l *Log) surveyTail(s *survey) (err error) {
	last := len(l.firsts) - 1
	if s.tail, err = readSegment(l.dir, l.firsts[last], l.opt.Sealer); err != nil {
		return err
	}
	if s.tail.good == 0 && s.badEnd == nil && s.head.Count < s.tail.first && last > 0 {
		s.unfinished, l.firsts = s.tail, l.firsts[:last]
		if s.tail, err = readSegment(l.dir, l.firsts[last-1], l.opt.Sealer); err != nil {
			return err
		}
	}
	l.end = s.tail.findEnd()
	if l.end.seq < l.start.First {
		l.end = l.start.before()
	}
	switch {
	case s.badEnd != nil:
	case l.end.seq < s.head.Count:
		l.end.seq, l.end.hash = s.head.Count, s.head.Hash
	case l.end.seq == s.head.Count && !HashesAgree(l.end.hash, s.head.Hash):
		s.badEnd = &CorruptError{
			Segment: segmentName(s.tail.first), Offset: s.tail.good, Seq: l.end.seq,
			Reason: "the last event is not the one that the head names",
		}
	default:
		s.torn = s.tail.size - s.tail.good
	}
	l.off = s.tail.size - s.torn
	l.durable, l.tailOff = l.end, l.off
	return nil
}

// countTorn counts all bytes that were never acknowledged.
func (s *survey) countTorn() int64 {
	if s.unfinished == nil {
		return s.torn
	}
	return s.torn + s.unfinished.size
}

// isUnreadable reports whether neither the head nor the last segment opens, as with another key.
func (s *survey) isUnreadable() bool { return s.slot < 0 && s.tail.good == 0 }

func isDamage(err error) bool { return errors.As(err, new(*CorruptError)) }

// readOnly is the Sealer of a log that is only read.
type readOnly struct{ Opener }

// Seal implements Sealer.
func (readOnly) Seal(_, _ []byte) ([]byte, error) { return nil, ErrClosed }

// openForReading opens a log without a writer. It needs no Close.
func openForReading(dir string, key Sealer) (*Log, survey, error) {
	l := &Log{dir: dir, opt: Options{Sealer: key}, closed: true}
	l.once.Do(func() {})
	s, err := l.surveyFolder()
	return l, s, err
}
