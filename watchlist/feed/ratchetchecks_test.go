package feed_test

import (
	"testing"

	"vigie/watchlist/feed"
)

// Nodes call neither Freshness nor CrossCheck. Both are exported, so other programs may.

func TestFreshnessOfAFrozenFeed(t *testing.T) {
	o, x := stand(t)
	o.fill(300, 50)
	// The network gives the same old bytes for ever: nothing to refuse, and the age says so.
	h, _ := x.r.HeadCheckpoint()
	if news, err := x.checkpoint(o.sign(h), nil); err != nil || news != feed.Nothing {
		t.Fatal(news, err)
	}
	if age, late := x.r.Freshness(feed.Clock{Now: testTime + 12*24*3600*1000}); !late || age != 12*24*3600*1000-100 {
		t.Error("a frozen feed is not late", age)
	}
	// A clock that was set back makes nothing fresh.
	if _, late := x.r.Freshness(feed.Clock{Now: h.Due + 1}); !late {
		t.Error("not late")
	}
}

func TestCrossCheck(t *testing.T) {
	o, x := stand(t)
	liar := o.clone()
	o.put(person(900), toMali)
	liar.put(person(901), toMali)
	x.follow(o, 200)
	liar.fill(910, 20)
	// Another observer's cosigned checkpoint shows it.
	signer, _ := testKey(t, "GMB/cosign/1", "gambia")
	cosigned, err := feed.Cosign(liar.checkpoint(300), []string{o.vkey}, signer)
	x.must(err)
	if feed.ReasonOf(x.r.CrossCheck(cosigned, liar.proof(x.r.Size, liar.size()))) != feed.Inconsistent {
		t.Error("a split view went unnoticed")
	}
	if feed.ReasonOf(x.r.CrossCheck(o.twin().checkpoint(300), nil)) != feed.SplitView {
		t.Error("two checkpoints of one size went unnoticed")
	}
	honest := o.clone()
	honest.fill(920, 20)
	if err := x.r.CrossCheck(honest.checkpoint(500), honest.proof(x.r.Size, honest.size())); err != nil {
		t.Error("an honest checkpoint counts as a split view:", err)
	}
}
