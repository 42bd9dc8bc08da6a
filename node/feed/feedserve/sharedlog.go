package feedserve

import (
	"context"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// lossHold is how long a post stays on its own log after it has answered for a loss. The move forgets what the post gave back.
const lossHold = time.Hour

// findMove returns the feed to whose log an edge post should move, or nil.
func findMove(f *registry.Feed, feeds []registry.Feed) *registry.Feed {
	common := registry.FindCommonLog(feeds, f.BodyVersion())
	if common == nil || common.LogID() == f.LogID() || common.Walk != "" || f.Walk != "" || f.UnconfirmedAt != 0 {
		return nil
	}
	// A reset of the clock may have left the answer in the future.
	hasJustAnswered := f.Lost != nil && max(f.Issued-f.Lost.At, f.Lost.At-f.Issued) < lossHold.Milliseconds()
	if hasJustAnswered || f.Unsettled() != "" {
		return nil
	}
	// A receiver refuses a checkpoint that lies far ahead, and the log goes on growing.
	if common.Size > f.Size+feed.DefaultLimits().Ahead/2 {
		return nil
	}
	return common
}

// shareLog moves an edge post to the log of the others, if its request for a checkpoint says that it holds all its leaves.
// A failure is only logged, since the next request says so again.
func (s *Server) shareLog(ctx context.Context, r *request, f *registry.Feed) {
	holdsAll := r.q.Get("held") != "" && r.number("epoch") == f.Epoch && r.number("from") == f.Size
	if r.post == nil || !holdsAll {
		return
	}
	feeds, err := s.listFeeds()
	if err != nil || findMove(f, feeds) == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, bodiesTimeout)
	defer cancel()
	keys, err := NewKeys(f.ID, f.Epoch+1, f.Keys.Generation+1, r.post.Recipient)
	if err == nil {
		_, err = s.apply(ctx, Actor, command.FeedRekey{Keys: keys, MoveAt: f.Size})
	}
	if err != nil {
		s.cfg.Logger.Debug("an edge post could not be moved to the common log", "post", r.post.Name, "error", err)
	}
}

// mayHaveMoved reports whether an edge post in an epoch may have moved to another log after the state that a loss has left.
func mayHaveMoved(f *registry.Feed, epoch uint64) bool {
	return f.ID.Post() != "" && f.Fork != nil && epoch > f.Fork.Epoch && epoch < f.Epoch && epoch-f.Fork.Epoch <= maxMoves
}

// mayHaveRestarted reports whether an edge post in an epoch may have made its first request after the state that a loss has left.
// That request can give its feed another log within the first epoch.
func mayHaveRestarted(f *registry.Feed, epoch uint64) bool {
	return f.ID.Post() != "" && f.Fork != nil && f.Fork.Epoch == 1 && epoch == 1 && f.BodiesAt == 0
}

// mayHaveOtherLog reports whether the places of an edge post's leaves may say nothing about the leaves that a loss has left.
func mayHaveOtherLog(f *registry.Feed, epoch uint64) bool {
	return mayHaveMoved(f, epoch) || mayHaveRestarted(f, epoch)
}

// maxMoves tells the epochs of moves, which count up, from those of restores, which are times.
const maxMoves = 8

// isSameRevision reports whether the feed shows a record at the revision of a leaf.
func (n *moment) isSameRevision(leaf feed.Leaf) (bool, error) {
	at, known, err := n.v.FeedRecord(&n.f, leaf.Record)
	if err != nil || !known || at >= n.f.Fork.Size {
		return false, err
	}
	own, err := n.v.FeedLeaf(&n.f, at)
	return own.Live() && own.Leaf.Revision == leaf.Revision, err
}
