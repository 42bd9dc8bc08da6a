package upstream_test

import (
	"testing"

	"vigie/node/feed/upstream"
	"vigie/watchlist/feed/feedtest"
)

// TestAttackFreeze: whoever delivers the same signed state for ever makes no list fresh. A node
// judges a list's age by VerifiedAt and Due, and only a newer checkpoint moves them.
func TestAttackFreeze(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	var file []byte
	s.Do(func(o *feedtest.Origin) {
		o.Put(feedtest.Person("MLI", 1), feedtest.Shown)
		file = o.File(0, true)
	})
	must(t, upstream.Import(t.Context(), l, "MLI", "u1", file))
	before := l.holds(s, 1)

	must(t, upstream.Import(t.Context(), l, "MLI", "u1", file))
	if after := l.kept(); after.VerifiedAt != before.VerifiedAt || after.Due != before.Due {
		t.Errorf("verified at %d and due at %d, before %d and %d", after.VerifiedAt, after.Due, before.VerifiedAt, before.Due)
	}

	s.Do(func(o *feedtest.Origin) { o.Now += 1000; file = o.File(0, true) })
	must(t, upstream.Import(t.Context(), l, "MLI", "u1", file))
	if after := l.holds(s, 1); after.Due != before.Due+1000 {
		t.Errorf("a checkpoint that is a second newer is due at %d, the first at %d", after.Due, before.Due)
	}
}
