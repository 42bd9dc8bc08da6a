package upstream

import (
	"context"
	"fmt"

	"vigie/cluster/member/transport"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ExchangeStaff tells an edge post's home which accounts the post holds, and returns the post's staff if the query asks for them.
func (p *Puller) ExchangeStaff(ctx context.Context, h *watchlist.Home, q feedserve.StaffQuery) (answer command.HomeStaff, err error) {
	b, err := postHome(ctx, p.preferLinked(*h), "staff", q, p.opt)
	if err != nil {
		return answer, err
	}
	if err := transport.Decode(b, &answer); err != nil {
		return answer, fmt.Errorf("read this post's staff: %w", err)
	}
	return answer, nil
}
