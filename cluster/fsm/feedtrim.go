package fsm

import (
	"math/bits"

	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// feedTrim notes where a feed stands, and a quarter of a year later forgets what came before,
// if the recipient has it by then: proofs need but the frontier. FeedTick deletes it.
func (s *step) feedTrim(c *command.FeedTrim) (command.Result, error) {
	out := s.findFeed(c.Feed)
	if out == nil {
		return refused(command.NotFound)
	}
	f := &out.Feed
	t, err := s.tx.FeedTrim(f)
	if err != nil {
		return command.Result{}, err
	}
	if !t.Due(f, s.now, c.Size) {
		return command.Result{Code: command.Exists}, nil
	}
	if t.Next > t.Size {
		t.Size, t.Frontier, t.Swept = t.Next, t.NextFrontier, 0
	}
	// Whole frames alone: the frontier then has nothing below one.
	t.Next = f.Size / feed.FrameLeaves * feed.FrameLeaves
	t.NextFrontier, t.At = f.Frontier[:bits.OnesCount64(t.Next)], s.now
	return command.Result{Code: command.OK}, s.tx.PutFeedTrim(t)
}

// sweep deletes a part of what a feed has forgotten, and tells whether there is more.
func (s *step) sweep(f *outFeed, room *int) (more bool, err error) {
	t, err := s.tx.FeedTrim(&f.Feed)
	if err != nil || t.Swept == t.Size {
		return false, err
	}
	if *room == 0 {
		return true, nil
	}
	// Only what every post of a log has forgotten is deleted, once, and nothing that another log rests on.
	all, err := s.tx.LogTrim(&f.Feed, s.listRecords())
	if err != nil {
		return false, err
	}
	if all.Size <= f.Log.Swept || len(f.Log.Layers) > 1 {
		t.Swept = t.Size
		return false, s.tx.PutFeedTrim(t)
	}
	looked, next, err := s.tx.SweepFeed(&f.Feed, t.Swept, all.Size, *room)
	if err != nil {
		return false, err
	}
	*room -= looked
	t.Swept = next
	if next == all.Size && len(f.Log.Layers) > 0 {
		t.Swept, f.Log.Swept = t.Size, next
		s.updateSharers(f)
	}
	return t.Swept < t.Size, s.tx.PutFeedTrim(t)
}
