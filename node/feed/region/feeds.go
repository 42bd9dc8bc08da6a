package region

import (
	"errors"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// ViewFeeds opens a view of the registry, and returns it with the feeds that it has. Unless that fails, the caller must close the view.
func ViewFeeds(reg *registry.Store) (*registry.View, []registry.Feed, error) {
	v, err := reg.View()
	if err != nil {
		return nil, nil, err
	}
	feeds, err := registry.Feeds.List(v)
	if err != nil {
		return nil, nil, errors.Join(err, v.Close())
	}
	return v, feeds, nil
}

// findFeed returns the feed with an id, or nil if there is none or it has ended.
func findFeed(feeds []registry.Feed, id string) *registry.Feed {
	return watchlist.FindPointer(feeds, func(f *registry.Feed) bool { return string(f.ID) == id && !f.Ended })
}
