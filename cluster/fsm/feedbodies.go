package fsm

import (
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// feedBodies changes the version of the bodies that a feed is published in. The walk that
// follows gives a new leaf, at the same revision, to each entry whose bodies differ.
func (s *step) feedBodies(c command.FeedBodies) (command.Result, error) {
	f := s.findFeed(c.Feed)
	if f == nil {
		return refused(command.NotFound)
	}
	newest, known := feed.BodiesV3, "1, 2 or 3"
	if s.hasLifecycle() {
		newest, known = feed.BodiesV4, "1, 2, 3 or 4"
	}
	if s.hasWarrants() {
		newest, known = feed.BodiesV5, "1 to 5"
	}
	if s.hasRoutes() {
		newest, known = feed.BodiesV6, "1 to 6"
	}
	if s.hasReversals() {
		newest, known = feed.BodiesV7, "1 to 7"
	}
	if s.hasCases() {
		newest, known = feed.BodiesV8, "1 to 8"
	}
	if s.hasFacts() {
		newest, known = feed.BodiesV9, "1 to 9"
	}
	if c.Version < feed.BodiesV1 || c.Version > newest {
		return invalid("/version", "unknown_value", "the version of the bodies is "+known)
	}
	if c.Version == f.BodyVersion() {
		return command.Result{Code: command.OK}, nil
	}
	f.BodiesFell = s.hasWarrants() && f.BodiesAt != 0 && c.Version < f.BodyVersion()
	if c.IsNew && f.ID.Post() != "" && f.Epoch == 1 && f.UnconfirmedAt == 0 {
		return command.Result{Code: command.OK, More: true}, s.restartFeed(f, c.Version)
	}
	s.splitLog(f)
	f.Bodies, f.BodiesAt, f.changed = c.Version, s.now, true
	if f.publisher != nil { // otherwise the whole list is published once the epoch has its keys
		f.publisher = f.publisher.WithBodies(c.Version)
		f.walkAgain()
	}
	return command.Result{Code: command.OK, More: f.Walk != ""}, nil
}
