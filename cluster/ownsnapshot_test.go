package cluster

import (
	"testing"

	"github.com/hashicorp/raft"
)

// TestDeposedLeaderWithShortLog: a leader drops all of its log, as after an erasure, is cut off, and
// writes an entry that nobody else gets. The next leader's take its place all the same.
func TestDeposedLeaderWithShortLog(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	var old *testNode
	var others []*testNode
	c.eventually("no leader is left with a log that begins with an entry of its own alone", func() bool {
		if old != nil { // somebody wrote meanwhile, or it stepped down too soon
			c.net.heal(old.addr)
		}
		c.sameState()
		old, others = c.split()
		r := old.node.rep.raft
		short := r.ReloadableConfig()
		short.TrailingLogs = 0
		must(t, r.ReloadConfig(short))
		if r.Snapshot().Error() != nil {
			return false
		}
		c.net.isolate(old.addr)
		if r.Barrier(patience).Error() == nil {
			return false
		}
		first, err := old.node.rep.logs.FirstIndex()
		return err == nil && first > max(others[0].node.rep.raft.LastIndex(), old.node.rep.raft.AppliedIndex())
	})
	others[0].mustPut(1)
	c.net.heal(old.addr)
	old.waitEntry(1)
	c.sameState()
}

func TestFollowing(t *testing.T) {
	t.Parallel()
	end := &raft.Log{Index: 100, Term: 5}
	type want struct{ prev, first, commit uint64 }
	for name, c := range map[string]struct {
		prev, prevTerm uint64
		terms          []uint64
		want           want
	}{
		"at its end":                  {100, 5, []uint64{7, 7}, want{0, 101, 102}},
		"at its end, without entries": {100, 5, nil, want{0, 0, 100}},
		"across its end":              {98, 5, []uint64{5, 5, 7}, want{0, 101, 101}},
		"within it":                   {90, 4, []uint64{4, 5}, want{0, 0, 0}},
		"of another term at its end":  {100, 4, []uint64{4}, want{100, 101, 200}},
		"of another term across":      {99, 4, []uint64{4, 4}, want{99, 100, 200}},
		"beyond it":                   {101, 5, []uint64{7}, want{101, 102, 200}},
	} {
		req := &raft.AppendEntriesRequest{Term: 7, PrevLogEntry: c.prev, PrevLogTerm: c.prevTerm, LeaderCommitIndex: 200}
		for i, term := range c.terms {
			req.Entries = append(req.Entries, &raft.Log{Index: c.prev + 1 + uint64(i), Term: term})
		}
		r := following(req, end)
		got := want{prev: r.PrevLogEntry, commit: r.LeaderCommitIndex}
		if len(r.Entries) > 0 {
			got.first = r.Entries[0].Index
		}
		if got != c.want {
			t.Errorf("%s: %+v, want %+v", name, got, c.want)
		}
	}
}
