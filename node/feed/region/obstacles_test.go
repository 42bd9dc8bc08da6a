package region

import (
	"errors"
	"path/filepath"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// TestOverdueSteps: a partner is behind by the age of the first step that it lacks, however long the feed was quiet before.
func TestOverdueSteps(t *testing.T) {
	key, err := seal.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	reg, err := registry.Open(filepath.Join(t.TempDir(), "registry.db"), key)
	if err != nil {
		t.Fatal(err)
	}
	defer reg.Close()
	now := (48 * time.Hour).Milliseconds()
	f := registry.Feed{ID: "SEN/partner/MLI/0123456789abcdef", Country: "MLI", Size: 2}
	step := func(age time.Duration) feed.Kept {
		return feed.Kept{Leaf: &feed.Leaf{Type: feed.Policy, Time: now - age.Milliseconds()}}
	}
	if err := reg.Update(1, 1, func(tx *registry.Tx) error {
		return errors.Join(tx.PutFeed(f), tx.PutFeedLeaf(&f, 0, step(24*time.Hour)), tx.PutFeedLeaf(&f, 1, step(time.Minute)))
	}); err != nil {
		t.Fatal(err)
	}
	for confirmed, want := range []bool{true, false, false} {
		f.Issued, f.Cosigned = now, &registry.Cosigned{Size: uint64(confirmed)}
		sending := &PartnerSending{Feed: f}
		if got, err := (Partners{Registry: reg}).isOverdue(sending); got != want || err != nil {
			t.Errorf("%d steps confirmed: %v, %v", confirmed, got, err)
		}
	}
}

// TestObstaclesOfAHeldList covers the obstacles that need a hostile partner or a full quota.
func TestObstaclesOfAHeldList(t *testing.T) {
	for want, age := range map[string]watchlist.PartnerAge{"quarantine": {Quarantine: "rollback"}, "unusable": {Unusable: 3}} {
		o := &obstacles{partner: "MLI"}
		held := &watchlist.PartnerList{PartnerAge: age, VerifiedAt: 1}
		err := checkReceiving(t.Context(), o, watchlist.Border{}, &watchlist.Partner{Follow: true}, held)
		if err != nil || len(o.found) != 1 || o.found[0].Code != want || o.found[0].Remedy == "" {
			t.Errorf("%s: %+v, %v", want, o.found, err)
		}
	}
}
