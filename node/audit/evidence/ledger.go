package evidence

import (
	"errors"
	"slices"
	"sort"
	"sync"

	"vigie/cluster/registry"
	"vigie/node/audit"
	"vigie/watchlist"
)

// heldLog is an audit log that this node can read.
type heldLog struct {
	*audit.Log
	// id is the node under which the log's checkpoints are replicated.
	id watchlist.NodeID
	// copy is nil unless the log is another machine's, and post is "" unless that is an edge post.
	copy *TrailCopy
	post string
}

// logState is what the service remembers of one log.
type logState struct {
	checkpointing sync.Mutex
	hours         hourCounter
	// prepared is the last checkpoint whose proofs are prepared. Only keepIndexes uses it.
	prepared uint64

	mu     sync.Mutex
	ledger ledger
}

func (s *Service) findState(id watchlist.NodeID) *logState {
	state, _ := s.states.LoadOrStore(id, &logState{})
	return state.(*logState)
}

// ledger outlines a log's checkpoints since it was last begun anew, so that a search need not decode them all.
type ledger struct {
	// number is that of the first checkpoint, and first is its first event.
	number, first uint64
	ends          []checkpointEnd
	// replaced holds the ends of the earlier checkpoints, which are of another log.
	replaced []checkpointEnd
}

// checkpointEnd is the number and the time of a checkpoint's last event.
type checkpointEnd struct {
	seq  uint64
	time int64
}

func (g *ledger) add(c watchlist.AuditCheckpoint) {
	if len(g.ends) == 0 || g.lastEnd().seq >= c.First {
		*g = ledger{number: c.Number, first: c.First, replaced: slices.Concat(g.replaced, g.ends)}
	}
	g.ends = append(g.ends, checkpointEnd{c.Last, c.Until})
}

func (g *ledger) nextNumber() uint64 { return g.number + uint64(len(g.ends)) }

func (g *ledger) lastEnd() checkpointEnd {
	return watchlist.Last(g.ends)
}

// findNumber returns the checkpoint that covers an event.
func (g *ledger) findNumber(seq uint64) uint64 {
	return g.number + uint64(sort.Search(len(g.ends), func(i int) bool { return g.ends[i].seq >= seq }))
}

// findRange returns the events of the checkpoints that may reach into a period. until is 0 for no end. Times can fall when a wrong
// clock is corrected, so only checkpoints at the two ends are left out.
func (g *ledger) findRange(from, until int64) (first, last uint64) {
	first = max(g.first, 1)
	for _, end := range g.ends {
		if end.time >= from {
			break
		}
		first = end.seq + 1
	}
	last = g.lastEnd().seq
	for i := len(g.ends) - 1; until > 0 && i > 0 && g.ends[i-1].time >= until && g.ends[i-1].time <= g.ends[i].time; i-- {
		last = g.ends[i-1].seq
	}
	return first, last
}

// readLedger returns a log's ledger as the registry has it now.
func (s *Service) readLedger(id watchlist.NodeID) (ledger, error) {
	state, reg := s.findState(id), s.Cluster.Registry()
	state.mu.Lock()
	defer state.mu.Unlock()
	g := &state.ledger
	last, err := reg.LastCheckpoint(id)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return ledger{}, err
	}
	if len(g.ends) == 0 || last.Number+1 < g.nextNumber() {
		all, err := registry.Checkpoints.ListOf(reg, id)
		*g = ledger{}
		for _, c := range all {
			g.add(c)
		}
		return *g, err
	}
	for g.nextNumber() <= last.Number {
		c, err := registry.Checkpoints.Get(reg, registry.CheckpointKey(id, g.nextNumber()))
		if err != nil {
			*g = ledger{}
			return ledger{}, err
		}
		g.add(c)
	}
	return *g, nil
}
