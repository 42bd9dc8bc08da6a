package cluster

import (
	"log/slog"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
)

func TestProfileFor(t *testing.T) {
	for ms, want := range map[int]Profile{0: ProfileLAN, 30: ProfileLAN, 31: ProfileRegional, 100: ProfileRegional, 101: ProfileSatellite, 600: ProfileSatellite} {
		if got := ProfileFor(time.Duration(ms) * time.Millisecond); got != want {
			t.Errorf("%d ms: %s, want %s", ms, got, want)
		}
	}
	if !ProfileLAN.Quicker(ProfileRegional) || ProfileRegional.Quicker(ProfileRegional) || ProfileSatellite.Quicker(ProfileLAN) {
		t.Error("the order of the profiles is wrong")
	}
}

// TestProfilesFitTheirLinks: a full batch of the largest entries must pass in
// one RPC's time at the bandwidth that DESIGN.md promises, as must a snapshot's
// step; otherwise a follower that lags never catches up.
func TestProfilesFitTheirLinks(t *testing.T) {
	const entry, step = 64 << 10, 256 << 10
	for profile, bits := range map[Profile]int{ProfileLAN: 4_000_000, ProfileRegional: 500_000, ProfileSatellite: 64_000} {
		tm, err := profile.timing()
		testkit.Must(t, err)
		carries := int(tm.rpc.Seconds() * float64(bits) / 8)
		if need := tm.batch * entry; need > carries {
			t.Errorf("%s: a batch has %d bytes, the link carries %d in %s", profile, need, carries, tm.rpc)
		}
		if step > carries {
			t.Errorf("%s: the link carries %d bytes of a snapshot in %s, less than %d", profile, carries, tm.rpc, step)
		}
		cfg := Config{SnapshotThreshold: 1, TrailingLogs: 1, SnapshotInterval: tm.poll}
		conf := cfg.replicaConfig("", &datadir.Identity{}, tm, slog.New(slog.DiscardHandler)).Raft
		conf.LocalID = "n"
		if conf.MaxAppendEntries != tm.batch {
			t.Errorf("%s: raft sends %d entries at once, want %d", profile, conf.MaxAppendEntries, tm.batch)
		}
		if err := raft.ValidateConfig(conf); err != nil {
			t.Errorf("%s: %v", profile, err)
		}
	}
}
