package feedserve

import (
	"context"
	"net/http"
	"strings"
	"time"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

const (
	// bodiesTimeout bounds the wait for the cluster: a node that is cut off goes on serving.
	bodiesTimeout = 2 * time.Second
	// bodiesHold is how long a feed stays at a lower version of the bodies once it fell back. Each
	// change publishes entries again, which a recipient must not be able to ask for without end.
	bodiesHold = time.Hour
)

// upgradeNotice is the refusal of a recipient older than 1.5.0. Such a program takes any ordinary refusal for a working link, and logs
// none of its text. So the notice goes as the target of a redirect. Since it is no URL, the program quotes it in its log, counts the
// link as down, and keeps its unsent work.
const upgradeNotice = ": upgrade all nodes here to Vigie 1.5.0 or later; the other side serves no older version"

// IsOutdated reports whether the recipient of a feed has not shown that it runs 1.5.0 or later. c is its last request to this node.
func (c Contact) IsOutdated(f *registry.Feed) bool {
	return !c.readsCurrentBodies && f.BodyVersion() < feed.BodiesV8
}

// ListOutdatedPartners returns the partner countries for which IsOutdated holds. If the feeds can't be read, it returns none.
func (s *Server) ListOutdatedPartners() (countries []string) {
	feeds, _ := s.listFeeds()
	for _, f := range feeds {
		if seen, _ := s.Seen(f.ID.To()); f.ID.Post() == "" && !f.Ended && f.Former == nil && seen.IsOutdated(&f) {
			countries = append(countries, f.ID.To())
		}
	}
	return countries
}

// refuseOutdated turns away a recipient older than 1.5.0, and reports whether it did. Only a request for news names a version, so what
// comes before the first one passes. A removed post must still learn that it is.
func (s *Server) refuseOutdated(w http.ResponseWriter, req *http.Request, g guest) bool {
	switch part := strings.TrimPrefix(req.URL.Path, "/feed/1/"); {
	case part == "certificate", part == "code", part == "join", g.post != nil && g.post.RemovedAt > 0:
		return false
	case part == "checkpoint":
		r := &request{guest: g, q: req.URL.Query()}
		if s.noteVersion(r) || r.bad {
			return false
		}
		_ = s.recordBodyVersion(req.Context(), r) // The next request names the version again.
		if g.post != nil {
			s.noteContact(req.Context(), r) // So the home shows the post's version, and how much work waits there.
		}
	default:
		seen, _ := s.Seen(g.to)
		if f, err := s.head(g.to); err != nil || !seen.IsOutdated(&f) {
			return false
		}
	}
	w.Header().Set("Location", upgradeNotice)
	http.Error(w, "upgrade_required", http.StatusSeeOther)
	return true
}

// noteVersion notes and reports whether a request for news comes from 1.5.0 or later.
func (s *Server) noteVersion(r *request) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.seen[r.to]
	c.readsCurrentBodies = r.number("bodies") >= uint64(feed.BodiesV8)
	s.seen[r.to] = c
	return c.readsCurrentBodies
}

// recordBodyVersion tells all nodes which version of the bodies a recipient reads, as its request for news says. After a
// failure, the next request says so again.
func (s *Server) recordBodyVersion(ctx context.Context, r *request) error {
	level, _ := registry.Level.Get(s.cfg.Registry) // If it can't be read, nor can the feed.
	newest := max(received.BodyVersion(level), feed.BodiesV8)
	want := uint8(min(max(r.number("bodies"), uint64(feed.BodiesV1)), uint64(newest)))
	f, err := s.head(r.to)
	switch {
	case err != nil || r.bad || s.cfg.Propose == nil || want == f.BodyVersion():
		return nil
	case max(want, f.BodyVersion()) < feed.BodiesV8:
		return nil // The recipient is not served either way.
	case r.q.Get("held") != "" && lacks(&f, r.number("epoch"), r.number("from")):
		return nil // what the recipient hands in first is read by the version that the feed had
	case want > f.BodyVersion() && f.BodiesFell && f.Issued-f.BodiesAt < bodiesHold.Milliseconds():
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, bodiesTimeout)
	defer cancel()
	isNew := r.post != nil && r.number("epoch") == 0
	if _, err := s.apply(ctx, Actor, command.FeedBodies{Feed: string(f.ID), Version: want, IsNew: isNew}); err != nil {
		s.cfg.Logger.Debug("the version of the bodies that a recipient reads could not be recorded", "error", err)
		if isNew {
			return errUnfinished // The command may still replace the leaves that the post would get now.
		}
	}
	return nil
}
