package feedserve

import (
	"context"
	"time"

	"vigie/cluster/feed"
	"vigie/cluster/received"
	"vigie/watchlist/command"
)

const (
	// bodiesTimeout bounds the wait for the cluster: a node that is cut off goes on serving.
	bodiesTimeout = 2 * time.Second
	// bodiesHold is how long a feed stays at a lower version of the bodies once it fell back. Each
	// change publishes entries again, which a recipient must not be able to ask for without end.
	bodiesHold = time.Hour
)

// recordBodyVersion has the feed follow the version of the bodies that a request for a
// checkpoint names; an older release names none. The version also falls, since a recipient may
// go back to its older release. After a failure, the next request names it again.
func (s *Server) recordBodyVersion(ctx context.Context, r *request) error {
	reader, err := s.cfg.Registry.Reader()
	if err != nil || reader < command.DetailsReader {
		return nil // no entry has a field of version 2 yet
	}
	newest := received.BodyVersion(reader)
	want := uint8(min(max(r.number("bodies"), uint64(feed.BodiesV1)), uint64(newest)))
	f, err := s.head(r.to)
	mayHaveFallen := f.BodiesFell || reader < command.StopsReader
	switch {
	case err != nil || r.bad || s.cfg.Propose == nil || want == f.BodyVersion():
		return nil
	case r.q.Get("held") != "" && lacks(&f, r.number("epoch"), r.number("from")):
		return nil // what the recipient hands in first is read by the version that the feed had
	case want > f.BodyVersion() && mayHaveFallen && f.Issued-f.BodiesAt < bodiesHold.Milliseconds():
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, bodiesTimeout)
	defer cancel()
	isNew := r.post != nil && r.number("epoch") == 0 && reader >= command.StopsReader
	if _, err := s.apply(ctx, Actor, command.FeedBodies{Feed: string(f.ID), Version: want, IsNew: isNew}); err != nil {
		s.cfg.Logger.Debug("the version of the bodies that a recipient reads could not be recorded", "error", err)
		if isNew {
			return errUnfinished // The command may still replace the leaves that the post would get now.
		}
	}
	return nil
}
