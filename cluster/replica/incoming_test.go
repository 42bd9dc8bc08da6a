package replica

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
)

var must = testkit.Must

// TestSnapshotAhead: raft takes a snapshot that was written before it asked, as it is, and
// only for the state that it is of; one that it does not take leaves nothing.
func TestSnapshotAhead(t *testing.T) {
	rc := Config{Dir: datadir.Layout(t.TempDir())}
	store, err := openSnapshots(rc, hclog.NewNullLogger())
	must(t, err)
	_, trans := raft.NewInmemTransport("")
	conf := raft.Configuration{Servers: []raft.Server{{ID: "a", Address: "a"}}}
	content := bytes.Repeat([]byte("state"), 100_000)
	write := func(index uint64) *IncomingSnapshot {
		t.Helper()
		a, err := store.BeginIncoming(index, 2, conf, 1, trans)
		must(t, err)
		if _, err := a.Write(content); err != nil {
			t.Fatal(err)
		}
		must(t, a.Close())
		return a
	}
	create := func(index uint64, data io.Reader) (raft.SnapshotSink, int64) {
		t.Helper()
		sink, err := store.Create(1, index, 2, conf, 1, trans)
		must(t, err)
		n, err := io.Copy(sink, data)
		must(t, err)
		return sink, n
	}

	store.Offer(write(9))
	if list, err := store.List(); err != nil || len(list) != 0 {
		t.Errorf("raft sees %d snapshots before it was handed one, %v", len(list), err)
	}
	if sink, n := create(8, nothing{}); n != 0 || sink.Cancel() != nil {
		t.Errorf("another state got %d bytes of it", n)
	}
	sink, n := create(9, nothing{})
	if err := sink.Close(); err != nil || n != int64(len(content)) {
		t.Fatalf("%d bytes, %v", n, err)
	}
	must(t, store.Withdraw())
	for _, how := range []string{"taken", "checked by raft"} {
		meta, rc, err := store.Open(sink.ID())
		if err != nil {
			t.Fatalf("%s: %v", how, err)
		}
		got, err := io.ReadAll(rc)
		if err := errors.Join(err, rc.Close()); err != nil || !bytes.Equal(got, content) || meta.Index != 9 || meta.Size != n {
			t.Errorf("%s: %d bytes, %+v, %v", how, len(got), meta, err)
		}
	}

	store.Offer(write(10))
	must(t, store.Withdraw())
	if sink, n := create(10, nothing{}); n != 0 || sink.Cancel() != nil {
		t.Errorf("a snapshot that was withdrawn gave %d bytes", n)
	}
	if left, err := os.ReadDir(filepath.Join(rc.Dir.Raft(), "snapshots")); err != nil || len(left) != 1 {
		t.Errorf("%d folders are left, want the one that raft took: %v", len(left), err)
	}
}

// nothing is what raft reads of a state that this node fetched by itself.
type nothing struct{}

func (nothing) Read([]byte) (int, error) { return 0, io.EOF }

// TestConfigurationIsOfAnIndex: a member that got its state with a configuration of index 0 would
// never stand for election, and neither would the cluster once all had.
func TestConfigurationIsOfAnIndex(t *testing.T) {
	for from, want := range map[uint64]uint64{0: 40, 7: 7} {
		trans := &Transport{rpcs: make(chan raft.RPC, 1)}
		req := &raft.InstallSnapshotRequest{SnapshotVersion: raft.SnapshotVersionMax, LastLogIndex: 40, ConfigurationIndex: from}
		trans.handleInstall(raft.RPC{Command: req}, req)
		if <-trans.rpcs; req.ConfigurationIndex != want {
			t.Errorf("raft gets a configuration of index %d, want %d", req.ConfigurationIndex, want)
		}
		store, err := openSnapshots(Config{Dir: datadir.Layout(t.TempDir())}, hclog.NewNullLogger())
		must(t, err)
		_, inmem := raft.NewInmemTransport("")
		sink, err := store.create(raft.SnapshotVersionMax, 40, 2, raft.Configuration{}, from, inmem)
		if err == nil {
			err = sink.Close()
		}
		must(t, err)
		list, err := store.List()
		if err != nil || len(list) != 1 || list[0].ConfigurationIndex != want {
			t.Fatalf("%v, %v", list, err)
		}
		meta, r, err := store.Open(list[0].ID)
		if err != nil || meta.ConfigurationIndex != want {
			t.Fatalf("%v, %v", meta, err)
		}
		must(t, r.Close())
	}
}
