package evidence

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"vigie/node/audit"
	"vigie/watchlist"
)

const (
	// maxAdvance is how many events of hits are sent ahead at a time, the newest, besides their searches.
	maxAdvance = 500
	// originalNote is added to the changes of an event that is sent ahead, with its number in the log.
	originalNote = "sent_ahead_of=%d"
)

// advance is a chain in memory that repeats the events of hits. A log can only be verified in order, so this is how they overtake a
// backlog. The receiver deletes it once the log itself has brought the same events.
type advance struct {
	events [][]byte
	// added holds the events' numbers in the log, which was searched up to the event seen.
	added map[uint64]bool
	seen  uint64
}

// First implements chain.
func (*advance) First() uint64 { return 1 }

// Count implements chain.
func (a *advance) Count() uint64 { return uint64(len(a.events)) }

// ReadHash implements chain.
func (a *advance) ReadHash(seq uint64) ([]byte, error) {
	if seq == 0 {
		return make([]byte, sha256.Size), nil
	}
	return audit.HashEvent(a.events[seq-1]), nil
}

// ReadCanonical implements chain.
func (a *advance) ReadCanonical(first, last uint64, maxBytes int) ([][]byte, error) {
	end := first - 1
	for ; end < last && maxBytes > 0; end++ {
		maxBytes -= len(a.events[end])
	}
	return a.events[first-1 : end], nil
}

// addHits adds the events of hits from the event unsent on, with their searches.
func (a *advance) addHits(ctx context.Context, log *audit.Log, unsent uint64) error {
	count := log.Count()
	var seqs []uint64
	var queries []audit.Term
	for e, err := range log.Find(ctx, max(unsent, a.seen+1), count, audit.ByHit()) {
		if err != nil {
			continue // The backlog brings what is known of a gap.
		}
		if len(seqs) == maxAdvance {
			break
		}
		seqs, queries = append(seqs, e.Seq), append(queries, audit.ByQuery(e.Query))
	}
	a.seen = count
	if len(seqs) == 0 {
		return nil
	}
	for e, err := range log.Find(ctx, unsent, count, slices.Compact(queries)...) {
		if err == nil && e.Kind == watchlist.AuditSearch {
			seqs = append(seqs, e.Seq)
		}
	}
	slices.Sort(seqs)
	for _, seq := range seqs {
		if a.added[seq] {
			continue
		}
		prev, _ := a.ReadHash(a.Count())
		e, err := repeatEvent(log, seq, a.Count()+1, prev)
		if err != nil {
			return err
		}
		a.events, a.added[seq] = append(a.events, e), true
	}
	return nil
}

// repeatEvent returns the canonical bytes of a log's event at a place in an advance.
func repeatEvent(log *audit.Log, original, seq uint64, prev []byte) ([]byte, error) {
	events, err := log.Read(original, 1)
	if err != nil || len(events) == 0 {
		return nil, cmp.Or(err, watchlist.ErrNotFound)
	}
	e := events[0]
	e.Changes = append(e.Changes, fmt.Sprintf(originalNote, e.Seq))
	e.Seq, e.Prev = seq, prev
	return audit.Canonical(e)
}

// findOriginal reports whether a machine's copies hold an event that was sent ahead, and otherwise whether they have passed it.
func (s *Trails) findOriginal(source watchlist.NodeID, e *watchlist.AuditEvent) (isHeld, isPassed bool) {
	var original uint64
	if len(e.Changes) > 0 {
		_, _ = fmt.Sscanf(e.Changes[len(e.Changes)-1], originalNote, &original) // Without the note no event matches.
	}
	want, _ := audit.Canonical(*e)
	for _, c := range s.listOf(source, false) {
		if got, err := repeatEvent(c.Log, original, e.Seq, e.Prev); err == nil && bytes.Equal(got, want) {
			return true, false
		}
		isOfSameLog := c.First() <= original && (c.began <= e.Time || !c.BeginsWithRestore())
		if isOfSameLog && original <= c.Count() && c.ReadTime(c.Count()) >= e.Time {
			isPassed = true
		}
	}
	return false, isPassed
}

func (s *Trails) holdsOriginals(source watchlist.NodeID, first uint64, events [][]byte) bool {
	for i, plain := range events {
		e, err := (&audit.Proved{Event: plain, Seq: first + uint64(i)}).Open()
		if isHeld, _ := s.findOriginal(source, &e); err != nil || !isHeld {
			return false
		}
	}
	return true
}

// settleAdvances deletes the advances whose events have all arrived. One that its log contradicts stays, and is an incident.
func (s *Trails) settleAdvances(ctx context.Context) (failed error) {
	for _, c := range s.List() {
		if c.IsAdvance() && !s.contradicted[c] {
			failed = errors.Join(failed, s.settleAdvance(ctx, c))
		}
	}
	return failed
}

func (s *Trails) settleAdvance(ctx context.Context, c *TrailCopy) error {
	state := s.findSource(c.Source)
	state.receiving.Lock()
	defer state.receiving.Unlock()
	for e, err := range c.Find(ctx, 1, c.Count()) {
		if err != nil {
			return err
		}
		if isHeld, isPassed := s.findOriginal(c.Source, e); isPassed {
			err := s.openIncident(ctx, c, "Its audit log lacks an event of a hit that it had sent ahead")
			s.contradicted[c] = err == nil
			return err
		} else if !isHeld {
			return nil
		}
	}
	return s.remove(c)
}
