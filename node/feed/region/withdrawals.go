package region

import (
	"iter"
	"sync"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// feedReader is the part of registry.View that holds the leaves.
type feedReader interface {
	FeedRecord(f *registry.Feed, record string) (seq uint64, ok bool, err error)
	FeedLeaf(f *registry.Feed, seq uint64) (feed.Kept, error)
	FeedLeaves(f *registry.Feed, from uint64) iter.Seq2[feed.Kept, error]
}

// countConfirmed returns how many leaves of a feed a post has confirmed.
func countConfirmed(f *registry.Feed, c watchlist.PostContact) uint64 {
	return f.CountHeld(registry.FeedPosition{Epoch: c.Epoch, Size: c.Held})
}

// withdrawalScanner remembers, by feed, a run of leaves without a withdrawal, so that a large import is read only once.
type withdrawalScanner struct {
	mu    sync.Mutex
	clean map[feed.ID]leafRun
}

type leafRun struct{ log, epoch, from, to uint64 }

// findFirst returns the time of the first withdrawal that a recipient has not confirmed, or 0.
func (s *withdrawalScanner) findFirst(v feedReader, f *registry.Feed, confirmed uint64) (int64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.clean == nil {
		s.clean = map[feed.ID]leafRun{}
	}
	run := s.clean[f.ID]
	if run.log != f.LogID() || run.epoch != f.Epoch || confirmed < run.from || confirmed > run.to {
		run = leafRun{log: f.LogID(), epoch: f.Epoch, from: confirmed, to: confirmed}
	}
	defer func() { s.clean[f.ID] = run }()
	for kept, err := range v.FeedLeaves(f, run.to) {
		if err != nil {
			return 0, err
		}
		if kept.IsUrgent() {
			return kept.Leaf.Time, nil
		}
		run.to++ // Forgotten leaves are not counted, which only makes the next search begin earlier.
	}
	run.to = max(run.to, f.Size)
	return 0, nil
}

// findWithdrawalOf returns the time at which a record left the list, if a recipient has not confirmed that, or 0.
func findWithdrawalOf(record string, v feedReader, f *registry.Feed, confirmed uint64) (int64, error) {
	seq, wasShown, err := v.FeedRecord(f, record)
	if err != nil || !wasShown || seq < confirmed {
		return 0, err
	}
	kept, err := v.FeedLeaf(f, seq)
	if err != nil || !kept.IsUrgent() {
		return 0, err
	}
	return kept.Leaf.Time, nil
}
