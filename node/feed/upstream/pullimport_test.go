package upstream_test

import (
	"strings"
	"testing"

	"vigie/node/feed/upstream"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// TestImport: a partner without a link is followed by files alone, first the state,
// then changes. A file that was made for another receiver says what to ask for.
func TestImport(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	var file []byte
	write := func(from uint64, state bool) {
		s.Do(func(o *feedtest.Origin) { o.Now += 1000; file = o.File(from, state) })
	}
	take := func(want feed.Reason, hint string) {
		t.Helper()
		err := upstream.Import(t.Context(), l, "MLI", "u1", file)
		if feed.ReasonOf(err) != want || err != nil && (want == "" || !strings.Contains(err.Error(), hint)) {
			t.Fatalf("%v, want %q, %q", err, want, hint)
		}
	}
	s.Do(func(o *feedtest.Origin) {
		for n := range 400 {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	write(0, true)
	take("", "")
	l.holds(s, 400)
	take("", "") // the same file again

	s.Do(func(o *feedtest.Origin) {
		o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", 7).ID), 2)
		for n := 400; n < 1000; n++ {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	old := file
	write(300, false)
	take(feed.Inconsistent, "from leaf 400")
	write(400, false)
	take("", "")
	l.holds(s, 999)
	file = old
	take(feed.Replay, "older")

	write(400, false)
	file[len(file)/2] ^= 1
	if err := upstream.Import(t.Context(), l, "MLI", "u1", file); feed.ReasonOf(err) == "" {
		t.Errorf("a changed file: %v", err)
	}
	if k := l.kept(); k.Entries != 999 {
		t.Errorf("%d entries", k.Entries)
	}
}
