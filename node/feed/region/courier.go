package region

import (
	"context"
	"errors"

	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// ImportFeed takes over a courier's file, or a part of one. The file holds the partner's list and the partner's acknowledgement of this
// country's list. It fails with a *watchlist.FeedError for what does not hold, and with watchlist.ErrNotFound for a country that is no
// partner. It returns the buckets that differed from the file's table, or nil if there is no table.
func (a Partners) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) (feed.BucketSet, error) {
	wanted, err := a.Upstream.ImportFeed(ctx, origin, actor, file)
	if err != nil {
		return nil, err
	}
	err = a.Server.Courier(ctx, origin, file)
	if r, ok := errors.AsType[*feed.Rejection](err); ok {
		return nil, &watchlist.FeedError{Reason: string(r.Reason), Detail: r.Detail}
	}
	return wanted, feedserve.Explain(err)
}
