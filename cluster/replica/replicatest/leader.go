package replicatest

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Leader is the only voter of a cluster. Its member record is named "n0".
type Leader struct {
	*replica.Replica
	Dir      datadir.Layout
	ID       *datadir.Identity
	proposer *replica.Proposer
}

// Configure returns the configuration of a replica that elects itself at once.
func Configure(dir datadir.Layout, id *datadir.Identity, log *slog.Logger) replica.Config {
	const timeout = 10 * time.Millisecond
	conf := raft.DefaultConfig()
	conf.LocalID = raft.ServerID(id.Node)
	conf.HeartbeatTimeout, conf.ElectionTimeout, conf.LeaderLeaseTimeout = timeout, timeout, timeout
	conf.Logger = replica.NewLogger(log)
	return replica.Config{Dir: dir, Identity: id, Raft: conf, Logger: log, SegmentSize: 256 << 10}
}

// Start returns a Leader that runs until the test ends.
func Start(t testing.TB) *Leader {
	t.Helper()
	id, err := datadir.NewIdentity("n0", watchlist.Origin{Country: "SEN", Authority: "DPAF"}, time.Now())
	testkit.Must(t, err)
	l := &Leader{Dir: datadir.Layout(t.TempDir()), ID: id}
	l.Replica, err = replica.Open(Configure(l.Dir, id, slog.New(slog.DiscardHandler)))
	testkit.Must(t, err)
	t.Cleanup(func() { testkit.Must(t, l.Stop()) })
	_, trans := raft.NewInmemTransport(transport.RaftAddress(id.Node))
	testkit.Must(t, l.Start(trans, new(replica.OnlyVoter(id))))
	testkit.Must(t, l.AwaitLeader(t.Context()))
	l.proposer = replica.NewProposer(l.Replica, id.ClusterKey, func(int64) (int64, error) { return time.Now().UnixMilli(), nil })
	l.MustApply(t, id.Setup)
	l.MustApply(t, command.MemberPut{Member: watchlist.Member{ID: id.Node, Name: id.Name, Role: id.Role, SPKI: pki.SPKI(id.Cert)}})
	l.MustApply(t, command.LevelPut{Version: command.Level})
	return l
}

// Propose commits a command and returns its result.
func (l *Leader) Propose(ctx context.Context, env command.Envelope) (command.Result, error) {
	return l.proposer.Apply(ctx, env, nil)
}

// Linearizable returns once everything in the log is applied.
func (l *Leader) Linearizable(ctx context.Context) error { return l.Await(ctx, l.Raft.Barrier(0)) }

// MustApply commits a command, and ends the test if the command is refused.
func (l *Leader) MustApply(t testing.TB, body command.Body) {
	t.Helper()
	res, err := l.Propose(t.Context(), command.New(replica.NodeActor, body))
	if err != nil || res.Code != command.OK {
		t.Fatalf("%T: %s, %v, %v", body, res.Code, res.Fields, err)
	}
}
