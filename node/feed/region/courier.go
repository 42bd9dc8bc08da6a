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
// partner.
func (a Partners) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error {
	if err := a.Upstream.ImportFeed(ctx, origin, actor, file); err != nil {
		return err
	}
	err := a.Server.Courier(ctx, origin, file)
	var r *feed.Rejection
	if errors.As(err, &r) {
		return &watchlist.FeedError{Reason: string(r.Reason), Detail: r.Detail}
	}
	return feedserve.Explain(err)
}
