package upstream

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
)

const (
	pathContacts = "/v1/post-contacts"
	// contactsTimeout bounds how long a member delays the renewal of the feeds.
	contactsTimeout = 3 * time.Second
	// maxContactsReply has room for the longest contact of every post.
	maxContactsReply = watchlist.MaxEdgePosts << 10
)

// PostWatch is what the program around a node knows of edge posts.
type PostWatch struct {
	// Describe returns the state of this machine, which an edge post tells its home.
	Describe func() watchlist.PostState
	// ListContacts returns the contacts with edge posts that only this node knows.
	ListContacts func() ([]watchlist.PostContact, error)
}

// WatchPosts connects w. It may be called while the service runs.
func (s *Service) WatchPosts(w PostWatch) { s.watch.Store(&w) }

func (s *Service) describePost() (state watchlist.PostState, isKnown bool) {
	if w := s.watch.Load(); w != nil {
		return w.Describe(), true
	}
	return state, false
}

func (s *Service) listOwnContacts(context.Context, struct{}) ([]watchlist.PostContact, error) {
	if w := s.watch.Load(); w != nil {
		return w.ListContacts()
	}
	return nil, nil
}

// GatherContacts returns the latest unrecorded contact of each edge post with any member that answers.
func (s *Service) GatherContacts(ctx context.Context) []watchlist.PostContact {
	ctx, cancel := context.WithTimeout(ctx, contactsTimeout)
	defer cancel()
	var mu sync.Mutex
	latest := map[string]watchlist.PostContact{}
	add := func(contacts []watchlist.PostContact, err error) {
		if err != nil {
			s.Log.Debug("a member's contacts with edge posts were not read", "error", err)
			return
		}
		mu.Lock()
		defer mu.Unlock()
		for _, c := range contacts {
			if c.At > latest[c.Feed].At {
				latest[c.Feed] = c
			}
		}
	}
	var asking sync.WaitGroup
	for _, m := range s.Cluster.Directory.Others() {
		if !s.Cluster.FindPeer(m.ID).IsReachable {
			continue
		}
		asking.Go(func() {
			var contacts []watchlist.PostContact
			err := transport.PostLimit(ctx, s.Cluster.Net.Client(), m.ID, pathContacts, struct{}{}, &contacts, maxContactsReply)
			add(contacts, err)
		})
	}
	add(s.listOwnContacts(ctx, struct{}{}))
	asking.Wait()
	return slices.Collect(maps.Values(latest))
}
