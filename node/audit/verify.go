package audit

import (
	"encoding/hex"
	"errors"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"

	"vigie/watchlist"
)

// Report is what Verify found in a log.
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
// *CorruptError, and the report then covers what is left; ListDamage names each place. The log may be in use. It takes all cores.
func Verify(dir string, o Opener) (Report, error) {
	return verifyFolder(dir, o, runtime.GOMAXPROCS(0), nil)
}

// Verify is the function of that name for this log, which may go on meanwhile. It takes one
// core and leaves the others to whoever is served.
func (l *Log) Verify() (Report, error) {
	l.reading.RLock()
	rep, err := Walk(l.dir, l.opt.Sealer, nil)
	l.reading.RUnlock()
	for _, damage := range ListDamage(err) {
		if p, err := l.findPart(damage.Seq); err == nil {
			_, _ = l.salvage(p, true) // This notes the gaps, as the next scrub would.
		}
	}
	return rep, err
}

// Walk is Verify, and calls visit with each sound event once it is checked. An error
// of visit ends it.
func Walk(dir string, o Opener, visit func(watchlist.AuditEvent) error) (Report, error) {
	return verifyFolder(dir, o, 1, visit)
}

// ListDamage returns the places that an error of Verify names. It returns none for a failure to read.
func ListDamage(err error) (places []*CorruptError) {
	joined, ok := err.(interface{ Unwrap() []error })
	if !ok {
		return nil
	}
	for _, one := range joined.Unwrap() {
		if damage, ok := errors.AsType[*CorruptError](one); ok {
			places = append(places, damage)
		}
	}
	return places
}

func verifyFolder(dir string, o Opener, readers int, visit func(watchlist.AuditEvent) error) (rep Report, _ error) {
	l, s, err := openForReading(dir, readOnly{o})
	if err != nil {
		return rep, err
	}
	if s.isUnreadable() {
		return rep, errors.Join(s.badEnd)
	}
	rep = Report{Events: l.end.seq, Head: hex.EncodeToString(l.end.hash), HeadCount: s.head.Count, TornBytes: s.countTorn()}
	rep.since(l.start)
	damage, hash := []error{s.badStart}, l.start.Prev
	for parts := range slices.Chunk(l.Parts(), readers) {
		contents, err := l.readSideBySide(parts)
		if err != nil {
			return rep, err
		}
		for _, c := range contents {
			if len(c.events) > 0 && !continuesChain(hash, c.events[0]) {
				damage = append(damage, makeBreak(c.First, 0, c.First))
			}
			for _, d := range c.damage {
				damage = append(damage, d)
			}
			hash = c.findEnd()
			if err := rep.addSegment(c, visit); err != nil {
				return rep, err
			}
		}
	}
	return rep, errors.Join(append(damage, s.badEnd)...)
}

func (l *Log) readSideBySide(parts []Part) ([]*content, error) {
	contents := make([]*content, len(parts))
	var readers errgroup.Group
	for i, p := range parts {
		readers.Go(func() (err error) {
			contents[i], err = l.readContent(p)
			return err
		})
	}
	return contents, readers.Wait()
}

func (r *Report) addSegment(c *content, visit func(watchlist.AuditEvent) error) error {
	r.Segments++
	for i, plain := range c.events {
		if visit == nil && i < len(c.events)-1 {
			continue
		}
		e, err := decodeEvent(c.First+uint64(i), plain)
		if err == nil && visit != nil && !IsLost(&e) {
			err = visit(e)
		}
		if err != nil {
			return err
		}
		r.LastTime = e.Time
	}
	return nil
}
