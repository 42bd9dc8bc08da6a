package repair

import (
	"errors"
	"log/slog"
	"net"
	"os"
	"testing"

	"github.com/hashicorp/raft"

	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

var (
	must  = testkit.Must
	noLog = slog.New(slog.DiscardHandler)
)

func openQuarantine(t *testing.T, dir datadir.Layout) *Quarantine {
	t.Helper()
	monitor, err := disk.Watch(string(dir), disk.Limits{}, noLog)
	must(t, err)
	t.Cleanup(monitor.Close)
	return OpenQuarantine(dir, monitor, noLog, func() {})
}

func TestRegistryIsQuarantinedOnce(t *testing.T) {
	dir := datadir.Layout(t.TempDir())
	q := openQuarantine(t, dir)
	for i, step := range []struct {
		cause error
		moves bool
	}{{os.ErrPermission, false}, {registry.ErrCorrupt, true}, {registry.ErrCorrupt, false}} {
		must(t, os.WriteFile(dir.Registry(), nil, 0o600))
		err := q.HandleRegistryError(step.cause)
		_, gone := os.Stat(dir.Registry())
		if !errors.Is(err, step.cause) || errors.Is(err, ErrSetAside) != step.moves || os.IsNotExist(gone) != step.moves {
			t.Errorf("step %d: %v; the registry: %v", i, err, gone)
		}
	}
}

// oneCaller is a raft port that one peer connects to.
type oneCaller struct {
	raft.StreamLayer
	called bool
}

func (c *oneCaller) Accept() (net.Conn, error) {
	if c.called {
		return nil, net.ErrClosed
	}
	c.called = true
	conn, _ := net.Pipe()
	return conn, nil
}

func TestQuarantinedLogKeepsTheNodeOutOfRaft(t *testing.T) {
	dir := datadir.Layout(t.TempDir())
	must(t, os.Mkdir(dir.Raft(), 0o700))
	q := openQuarantine(t, dir)
	for _, role := range []watchlist.NodeRole{watchlist.NodeNonvoter, watchlist.NodeVoter} {
		err := q.HandleRaftError(t.Context(), &replica.Replica{}, []watchlist.Member{{Role: role}}, disk.ErrCorrupt)
		if errors.Is(err, ErrSetAside) != (role == watchlist.NodeVoter) {
			t.Fatalf("the other member is a %s: %v", role, err)
		}
	}
	q = openQuarantine(t, dir)
	if _, err := q.Guard(&oneCaller{}).Accept(); err == nil || q.disk.State() != disk.Corrupt {
		t.Errorf("at the next start: accepting gives %v, the disk is %s", err, q.disk.State())
	}
	q.releaseLog()
	if _, err := q.Guard(&oneCaller{}).Accept(); err != nil || q.disk.State() == disk.Corrupt || dir.Quarantined(dir.Raft()) {
		t.Errorf("after the repair: accepting gives %v, the disk is %s", err, q.disk.State())
	}
}
