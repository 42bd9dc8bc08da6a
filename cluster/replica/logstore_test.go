package replica

import (
	"errors"
	"testing"

	"github.com/hashicorp/raft"
)

func TestBehindBase(t *testing.T) {
	t.Parallel()
	l, err := newLogStore(raft.NewInmemStore())
	must(t, err)
	l.setBase(100, 5)
	type sent struct{ prev, prevTerm, entries, commit uint64 }
	for name, x := range map[string]struct {
		prev, entries, term uint64
		want                sent
	}{
		"all held":               {50, 10, 5, sent{100, 5, 0, 0}},
		"up to the snapshot":     {90, 10, 5, sent{100, 5, 0, 0}},
		"across it":              {90, 14, 5, sent{100, 5, 4, 200}},
		"across it, other terms": {90, 14, 6, sent{100, 6, 4, 200}}, // which raft refuses
		"before it, later terms": {50, 10, 6, sent{50, 6, 10, 200}},
		"behind it":              {100, 3, 5, sent{100, 5, 3, 200}},
	} {
		req := &raft.AppendEntriesRequest{Term: 6, PrevLogEntry: x.prev, PrevLogTerm: x.term, LeaderCommitIndex: 200}
		for i := range x.entries {
			req.Entries = append(req.Entries, &raft.Log{Index: x.prev + 1 + i, Term: x.term})
		}
		r := l.trimToBase(req)
		if got := (sent{r.PrevLogEntry, r.PrevLogTerm, uint64(len(r.Entries)), r.LeaderCommitIndex}); got != x.want {
			t.Errorf("%s: %+v, want %+v", name, got, x.want)
		}
	}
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
		r := rebaseOnSnapshot(req, end)
		got := want{prev: r.PrevLogEntry, commit: r.LeaderCommitIndex}
		if len(r.Entries) > 0 {
			got.first = r.Entries[0].Index
		}
		if got != c.want {
			t.Errorf("%s: %+v, want %+v", name, got, c.want)
		}
	}
}

// memoryLog is a log of entries from its first one on.
type memoryLog struct{ *raft.InmemStore }

func (memoryLog) IsMonotonic() bool { return true }

func (memoryLog) Close() error { return nil }

// TestReplacedLogIsDropped: a node that stopped between receiving a snapshot and
// emptying its log must not keep what the snapshot contradicts.
func TestReplacedLogIsDropped(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		index, term uint64
		kept        bool
	}{
		"fits":        {5, 1, true},
		"contradicts": {5, 2, false},
		"lies ahead":  {20, 2, true},
		"lies behind": {2, 1, true},
	} {
		log := memoryLog{raft.NewInmemStore()}
		for i := uint64(3); i <= 9; i++ {
			must(t, log.StoreLog(&raft.Log{Index: i, Term: 1}))
		}
		must(t, dropReplaced(log, &raft.SnapshotMeta{Index: tc.index, Term: tc.term}))
		var e raft.Log
		err := log.GetLog(4, &e)
		if kept := err == nil; kept != tc.kept || err != nil && !errors.Is(err, raft.ErrLogNotFound) {
			t.Errorf("%s: kept %v (%v), want %v", name, kept, err, tc.kept)
		}
	}
}
