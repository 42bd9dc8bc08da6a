package upstream_test

import (
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// TestFutureCheckpointBlocksNothing: an origin whose time falls back within an epoch is followed once every member knows that rule.
func TestFutureCheckpointBlocksNothing(t *testing.T) {
	l, ahead := newCountryAt(t, "SEN", command.ListsLevel-1), (48 * time.Hour).Milliseconds()
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		o.Now += ahead
		o.Put(feedtest.Person("MLI", 1), feedtest.Shown)
	})
	l.pull()
	l.holds(s, 1)
	s.Do(func(o *feedtest.Origin) {
		o.Now -= ahead
		o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", 1).ID), 2)
	})
	l.until("the rule of earlier releases", func(k registry.Received) bool { return k.Quarantine.Reason == string(feed.Replay) })
	l.do(command.LevelPut{Version: command.ListsLevel})
	if k := l.holds(s, 0); k.Quarantine.Reason != "" {
		t.Errorf("still in quarantine: %+v", k.Quarantine)
	}
}
