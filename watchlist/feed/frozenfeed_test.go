package feed_test

import (
	"testing"

	"vigie/watchlist/feed"
)

func TestFrozenFeedBringsNoNews(t *testing.T) {
	o, x := stand(t)
	o.fill(300, 50)
	// The network gives the same old bytes for ever: nothing to refuse.
	h, _ := x.r.HeadCheckpoint()
	if news, err := x.checkpoint(o.sign(h), nil); err != nil || news != feed.Nothing {
		t.Fatal(news, err)
	}
}
