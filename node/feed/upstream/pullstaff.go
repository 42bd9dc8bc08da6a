package upstream

import (
	"context"

	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ExchangeStaff tells an edge post's home which accounts the post holds, and returns the post's staff if the query asks for them.
func (p *Puller) ExchangeStaff(ctx context.Context, h *watchlist.Home, q feedserve.StaffQuery) (command.HomeStaff, error) {
	return askHome[command.HomeStaff](ctx, p.preferLinked(*h), "staff", "this post's staff", q, p.opt)
}
