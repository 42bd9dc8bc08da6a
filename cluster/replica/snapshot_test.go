package replica

import (
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

// slowSnapshots is a snapshot store whose every write takes writeTime.
type slowSnapshots struct {
	raft.SnapshotStore
	writes atomic.Int64
}

const writeTime = 10 * time.Millisecond

func (s *slowSnapshots) Create(
	version raft.SnapshotVersion, index, term uint64, conf raft.Configuration, confIndex uint64, trans raft.Transport,
) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, term, conf, confIndex, trans)
	return slowSink{sink, &s.writes}, err
}

type slowSink struct {
	raft.SnapshotSink
	writes *atomic.Int64
}

func (s slowSink) Write(b []byte) (int, error) {
	s.writes.Add(1)
	time.Sleep(writeTime)
	return s.SnapshotSink.Write(b)
}

// TestAwaitedSnapshotDoesNotRest: in virtual time, a snapshot that somebody waits for takes exactly as long as its
// writes. Raft's own snapshots rest between writes, also after an awaited one.
func TestAwaitedSnapshotDoesNotRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		origin := watchlist.Origin{Country: "SEN", Authority: "DPAF"}
		id, err := datadir.NewIdentity("n", origin, time.Now())
		must(t, err)
		r, err := Open(Config{Dir: datadir.Layout(t.TempDir()), Identity: id, Logger: slog.New(slog.DiscardHandler)})
		must(t, err)
		defer func() { must(t, r.Stop()) }()
		must(t, r.Registry.Update(1, 1, func(tx *registry.Tx) (err error) {
			for i := range 200 { // enough for several writes
				e := watchlist.Entry{ID: watchlist.NewEntryID("SEN", fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", i)), Origin: origin}
				e.Offence = strings.Repeat(rand.Text(), 500)
				err = errors.Join(err, tx.PutEntry(&e))
			}
			return err
		}))

		conf, store := raft.DefaultConfig(), raft.NewInmemStore()
		conf.LocalID, conf.Logger = raft.ServerID(id.Node), hclog.NewNullLogger()
		snaps := &slowSnapshots{SnapshotStore: raft.NewInmemSnapshotStore()}
		_, trans := raft.NewInmemTransport(transport.RaftAddress(id.Node))
		must(t, raft.BootstrapCluster(conf, store, store, snaps, trans, OnlyVoter(id)))
		r.Raft, err = raft.NewRaft(conf, r.FSM, store, store, snaps, trans)
		must(t, err)
		must(t, r.AwaitLeader(t.Context()))
		must(t, r.Raft.Barrier(0).Error())

		rested := func(snapshot func() error) time.Duration {
			begin := time.Now()
			must(t, snapshot())
			return time.Since(begin) - time.Duration(snaps.writes.Swap(0))*writeTime
		}
		if d := rested(func() error { return r.TakeSnapshot(t.Context()) }); d != 0 {
			t.Errorf("an awaited snapshot rested for %s", d)
		}
		if d := rested(func() error { return r.Raft.Snapshot().Error() }); d < 2*writeTime {
			t.Errorf("a background snapshot rested for only %s", d)
		}
	})
}
