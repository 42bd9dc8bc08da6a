package repair

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/replica"
	"vigie/cluster/replica/replicatest"
	"vigie/cluster/store/disk"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func startScrubber(t *testing.T) *Scrubber {
	t.Helper()
	l := replicatest.Start(t)
	q := openQuarantine(t, l.Dir)
	return &Scrubber{
		Log: noLog, Dir: l.Dir, Replica: l.Replica, Disk: q.disk, Quarantine: q, Propose: l.Propose, Linearizable: l.Linearizable,
	}
}

func TestDamagedSnapshotIsReplaced(t *testing.T) {
	s := startScrubber(t)
	findSnapshot := func() string {
		t.Helper()
		list, err := filepath.Glob(filepath.Join(s.Dir.Raft(), "snapshots/*/state.bin"))
		if err != nil || len(list) != 1 {
			t.Fatal(list, err)
		}
		return list[0]
	}
	must(t, s.Replica.TakeSnapshot(t.Context()))
	damaged := findSnapshot()
	must(t, os.Truncate(damaged, 100))
	_, err := s.Propose(t.Context(), command.New(replica.NodeActor, command.LevelPut{Version: 1}))
	must(t, err)
	must(t, s.scrubSnapshot(t.Context()))
	if findSnapshot() == damaged || s.Disk.State() == disk.Corrupt {
		t.Errorf("the damage stays; the disk is %s", s.Disk.State())
	}
}

// TestRebuildNeedsALeader: without a leader a node neither gives its registry up, nor answers from a rebuilt one.
func TestRebuildNeedsALeader(t *testing.T) {
	s := startScrubber(t)
	alone := *s
	alone.Linearizable = func(context.Context) error { return watchlist.ErrNoLeader }
	repairs := 0
	s.Quarantine.onRepaired = func() { repairs++ }
	isQuarantined := func() bool { return s.Dir.Quarantined(s.Dir.Registry()) }

	err := alone.askRemake(t.Context())
	must(t, s.Quarantine.Close())
	if !errors.Is(err, watchlist.ErrNoLeader) || isQuarantined() {
		t.Fatalf("asking without a leader: %v, quarantined %v", err, isQuarantined())
	}
	must(t, s.askRemake(t.Context()))
	must(t, s.Quarantine.Close())

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if err := alone.AwaitRegistry(ended); !errors.Is(err, watchlist.ErrNoLeader) || !isQuarantined() {
		t.Fatalf("starting without a leader: %v, quarantined %v", err, isQuarantined())
	}
	must(t, s.AwaitRegistry(t.Context()))
	if isQuarantined() || repairs != 1 {
		t.Errorf("starting with a leader: quarantined %v, %d repairs", isQuarantined(), repairs)
	}
}
