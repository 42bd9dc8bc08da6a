package incident

import (
	"math"
	"slices"
	"sync"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// caseload knows the entries on which travellers have been stopped lately. The queue and Today show them to the second line unasked,
// however many they are. It is safe for concurrent use.
type caseload struct {
	isCurrent func(id watchlist.EntryID, now int64) bool

	mu sync.Mutex
	// current remembers for an hour, from the time since, which entries isCurrent has accepted.
	current map[watchlist.EntryID]bool
	since   int64
}

// dropCurrent takes the current cases out of an event in which the second line reads its queue. Older records still count.
func (c *caseload) dropCurrent(e *watchlist.AuditEvent) {
	if !e.Role.SecondLine() || !watchlist.ReadsQueue(e.Operation) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.current == nil || distance(c.since, e.Time) > time.Hour {
		c.current, c.since = map[watchlist.EntryID]bool{}, e.Time
	}
	e.Entries = slices.DeleteFunc(slices.Clone(e.Entries), func(id watchlist.EntryID) bool {
		c.current[id] = c.current[id] || c.isCurrent(id, e.Time)
		return c.current[id]
	})
}

// hasCurrentCase reports whether an entry has an arrest, an undecided record, or one that its post still hears of. What can't be read
// counts as no case.
func hasCurrentCase(reg *registry.Store, id watchlist.EntryID, now int64) bool {
	recent, _ := reg.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, Entry: id, ChangedSince: now - watchlist.WatchHit, Limit: 1,
	})
	if len(recent) > 0 {
		return true
	}
	arrests, _ := registry.Arrests.Select(reg, id)
	isUndecided, _ := reg.Undecided(id)
	return isUndecided || len(arrests) > 0
}
