package offline

import (
	"errors"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"vigie/cluster"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestRecoverNeedsALoss: voters that answer are the cluster, though none leads at the
// moment. A node without a vote must not take it from them.
func TestRecoverNeedsALoss(t *testing.T) {
	const lives, ahead = "the cluster is not lost", "recover there"
	for _, tc := range []struct{ self, answer, want string }{
		{"edge", "a b c", lives},
		{"edge", "a b", lives},
		{"edge", "a", ""},
		{"edge", "", ""},
		{"a", "b", lives},
		{"a", "edge", ""},
		{"a", "", ""},
		// The log goes on (+) where a leader was elected, and lost again a moment ago.
		{"a", "b+", lives},
		{"edge", "a+", ahead},
	} {
		p := &planner{
			id:     &datadir.Identity{NodeRecord: datadir.NodeRecord{Node: watchlist.NodeID(tc.self)}},
			voters: map[raft.ServerID]bool{"a": true, "b": true, "c": true},
		}
		var answers []surveyed
		for _, id := range strings.Fields(tc.answer) {
			end := cluster.LogEnd{Index: 7, Term: 2}
			id, more := strings.CutSuffix(id, "+")
			if more {
				end = cluster.LogEnd{Index: 12, Term: 3}
			}
			answers = append(answers, surveyed{member: watchlist.Member{ID: watchlist.NodeID(id)}, end: end})
		}
		err := p.judge(&RecoverPlan{Applied: 9, LogIndex: 9, LogTerm: 2}, answers)
		if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) ||
			errors.Is(err, ErrQuorumLives) != (tc.want == lives) {
			t.Errorf("%s, while %q answer: %v", tc.self, tc.answer, err)
		}
	}
}

// TestRecoverDropsWhatASnapshotReplaced: a node that stopped between receiving a
// snapshot and emptying its log must not commit the entries that it contradicts.
func TestRecoverDropsWhatASnapshotReplaced(t *testing.T) {
	t.Parallel()
	cfg := initNode(t)
	dir := datadir.Layout(cfg.DataDir)
	id, err := datadir.LoadIdentity(dir, cfg.NodeKeyFile, cfg.ClusterKeyFile)
	testkit.Must(t, err)
	p, err := openPlanner(dir, cfg, id)
	testkit.Must(t, err)
	last, err := p.Log.LastIndex()
	testkit.Must(t, err)
	testkit.Must(t, p.Log.StoreLogs([]*raft.Log{{Index: last + 1, Term: 1, Type: raft.LogNoop}}))
	testkit.Must(t, p.Stop())
	snaps, err := raft.NewFileSnapshotStoreWithLogger(dir.Raft(), 2, replica.NewLogger(noLog))
	testkit.Must(t, err)
	_, trans := raft.NewInmemTransport("")
	voters := replica.OnlyVoter(id)
	voters.Servers = append(voters.Servers, raft.Server{ID: "b", Address: "b"}, raft.Server{ID: "c", Address: "c"})
	sink, err := snaps.Create(1, last, 99, voters, 1, trans)
	testkit.Must(t, err)
	testkit.Must(t, sink.Close())
	if plan, _, err := Recover(t.Context(), RecoverConfig{Config: *cfg}); err != nil || plan.LogIndex != last || plan.LogTerm != 99 {
		t.Errorf("%+v %v, want the snapshot's end, %d of term 99", plan, err, last)
	}
}

// initSurvivor makes the stopped node of a cluster whose other voter, "lost", never answers.
func initSurvivor(t *testing.T) *cluster.Config {
	t.Helper()
	cfg := initNode(t, admitLostMember()...)
	must(t, useStopped(cfg, func(dir datadir.Layout, id *datadir.Identity) error {
		p, err := openPlanner(dir, cfg, id)
		must(t, err)
		var end RecoverPlan
		must(t, p.readLog(&end))
		voters := replica.OnlyVoter(id)
		voters.Servers = append(voters.Servers, raft.Server{ID: raft.ServerID(lostMember.ID), Address: "lost"})
		entry := &raft.Log{Index: end.LogIndex + 1, Term: end.LogTerm, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(voters)}
		must(t, p.Log.StoreLogs([]*raft.Log{entry}))
		return p.Stop()
	}))
	return cfg
}

func TestRecoveryNeedsItsWordsAndAReason(t *testing.T) {
	t.Parallel()
	cfg := initSurvivor(t)
	const words = "commit 0 changes and forget lost"
	for reason, confirm := range map[string]string{"a fire": "yes", "": words} {
		rc := RecoverConfig{Config: *cfg, Reason: reason, Confirm: confirm}
		if _, done, err := Recover(t.Context(), rc); done || !errors.Is(err, ErrNotConfirmed) {
			t.Fatalf("%q, %q: done %v, %v", reason, confirm, done, err)
		}
	}
	if _, done, err := Recover(t.Context(), RecoverConfig{Config: *cfg, Reason: "a fire", Confirm: words}); !done || err != nil {
		t.Fatalf("confirmed: done %v, %v", done, err)
	}
	must(t, datadir.CheckNoRecovery(datadir.Layout(cfg.DataDir)))
	if _, _, err := Recover(t.Context(), RecoverConfig{Config: *cfg}); !errors.Is(err, ErrQuorumLives) {
		t.Errorf("once more: %v", err)
	}
}
