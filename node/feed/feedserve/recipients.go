package feedserve

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// stateCache holds a list that was read from the registry until its state changes. Each write wakes every waiting recipient, and each
// would otherwise decode the records of all. The zero value is ready.
type stateCache[T any] struct {
	mu    sync.Mutex
	state string
	list  []T
}

// get returns the list, which the caller must not change.
func (c *stateCache[T]) get(reg *registry.Store, read func() ([]T, error)) ([]T, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, _, state := reg.Position() // What is read afterwards is at least as new.
	if state != "" && state == c.state {
		return c.list, nil
	}
	list, err := read()
	if err == nil {
		c.state, c.list = state, list
	}
	return list, err
}

func (s *Server) listFeeds() ([]registry.Feed, error) {
	return s.feedCache.get(s.cfg.Registry, func() ([]registry.Feed, error) { return registry.Feeds.List(s.cfg.Registry) })
}

func (s *Server) listPosts() ([]watchlist.EdgePost, error) {
	return s.postCache.get(s.cfg.Registry, s.cfg.Registry.EdgePosts)
}

// logPrefix begins the names under which the mirrors of edge posts' logs are held.
const logPrefix = "log/"

// nameMirror returns the name under which the mirror of a feed is held. Edge posts with one log have one mirror.
func nameMirror(f *registry.Feed) string {
	if f.ID.Post() == "" {
		return f.ID.To()
	}
	return fmt.Sprintf("%s%x", logPrefix, f.LogID())
}

// dropUnusedMirrors frees the mirrors of the logs that all posts have left.
func (s *Server) dropUnusedMirrors(feeds []registry.Feed) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, h := range s.feeds {
		isUsed := func(f registry.Feed) bool { return !f.Ended && f.LogID() == h.log }
		if strings.HasPrefix(name, logPrefix) && h.bytes > 0 && !slices.ContainsFunc(feeds, isUsed) {
			h.rest.Stop()
			delete(s.feeds, name)
		}
	}
}
