package feedtest

import (
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// Hit publishes a report on an entry of the partner's.
func (o *Origin) Hit(h *watchlist.HitReport) {
	o.t.Helper()
	o.Index++
	p, err := feed.PublishHit(o.salts, h, o.Index, o.Now)
	o.add(p, err)
}
