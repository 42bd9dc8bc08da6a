package region

import (
	"context"
	"errors"

	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// Couriers imports the files that couriers bring. A courier's file holds the partner's list and the partner's
// acknowledgement of this country's list.
type Couriers struct {
	*upstream.Service
	Server *feedserve.Server
}

// ImportFeed takes over a file of a partner's feed, or a part of one. It fails with a *watchlist.FeedError for what does not hold, and with
// watchlist.ErrNotFound for a country that is no partner.
func (a Couriers) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error {
	if err := a.Service.ImportFeed(ctx, origin, actor, file); err != nil {
		return err
	}
	err := a.Server.Courier(ctx, origin, file)
	var r *feed.Rejection
	if errors.As(err, &r) {
		return &watchlist.FeedError{Reason: string(r.Reason), Detail: r.Detail}
	}
	return feedserve.Explain(err)
}
