package registry

import (
	"slices"

	"vigie/watchlist"
)

// indexChange is what one transaction does to the index. A record that can't be read breaks the index and not the transaction, whose
// outcome must not depend on anything derived.
type indexChange struct {
	// before has the lines that each written record had when the transaction began.
	before         map[recordName][]line
	added, removed postings
	desks          []term
	changesAlerts  bool
	hasFailed      bool
}

type recordName struct {
	bucket bucket
	key    string
}

// noteWrite must be called before a record is stored or dropped.
func (t *Tx) noteWrite(b bucket, key []byte) {
	if t.overlay != nil {
		return // No index follows a draft.
	}
	switch b.name {
	case bucketAdjudications.name, Clearances.name, HitReports.name, Arrests.name:
		t.noteLines(recordName{b, string(key)})
	case bucketEntries.name, bucketEndNotes.name, Erasures.name:
		t.indexed.changesAlerts = true
		for r, err := range t.scanPrefix(Arrests.bucket, StopKey(watchlist.EntryID(key), "")) {
			t.indexed.hasFailed = t.indexed.hasFailed || err != nil
			t.noteLines(recordName{Arrests.bucket, string(r.Key)})
		}
	case bucketReports.name:
		t.indexed.changesAlerts = true
	}
}

func (t *Tx) noteLines(name recordName) {
	c := &t.indexed
	if c.before == nil {
		c.before, c.added, c.removed = map[recordName][]line{}, postings{}, postings{}
	}
	if _, isNoted := c.before[name]; !isNoted {
		c.before[name] = t.readLines(name)
	}
}

func (t *Tx) readLines(name recordName) (lines []line) {
	r, found, err := t.get(name.bucket, []byte(name.key))
	if found {
		lines, err = t.describe(name.bucket, r)
	}
	t.indexed.hasFailed = t.indexed.hasFailed || err != nil
	return lines
}

// extendIndex adds the transaction's new lines. It goes before the commit, so that no view has a record that the index lacks.
func (t *Tx) extendIndex() {
	c, x := &t.indexed, t.g.index
	for name, before := range c.before {
		after := t.readLines(name)
		for _, l := range slices.Concat(before, after) {
			if l.term.isOfDesk() {
				c.desks = append(c.desks, l.term)
			}
			if !slices.Contains(before, l) {
				c.added[l.term] = append(c.added[l.term], l.posting)
			} else if !slices.Contains(after, l) {
				c.removed[l.term] = append(c.removed[l.term], l.posting)
			}
		}
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.isBroken = x.isBroken || c.hasFailed
	for under, more := range c.added {
		x.lists.add(under, more)
	}
}

// pruneIndex removes the lines that the transaction has outdated, and notes what has changed. It follows the commit.
func (t *Tx) pruneIndex() {
	c, x := &t.indexed, t.g.index
	x.mu.Lock()
	defer x.mu.Unlock()
	for under, gone := range c.removed {
		x.lists.remove(under, gone)
	}
	for _, desk := range c.desks {
		x.deskChanges[desk] = t.state.Index
	}
	if c.changesAlerts || c.hasFailed {
		x.alertChange = t.state.Index
	}
}

// FindLastChange returns a number that changes whenever a record of a desk does, or any entry or reported document.
func (s *Store) FindLastChange(desk watchlist.Desk) uint64 {
	g := s.current.Load()
	if g == nil {
		return 0
	}
	x := g.index
	x.mu.RLock()
	defer x.mu.RUnlock()
	last := x.alertChange
	for _, t := range listDeskTerms(desk) {
		last = max(last, x.deskChanges[t])
	}
	return last
}
