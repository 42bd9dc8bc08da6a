package cluster_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
)

// TestEvidenceTellsWhatItLacks: the search is in a file on a hit however often the entry was
// read since, without the others that it found, and a log that was set aside or changed is
// named.
func TestEvidenceTellsWhatItLacks(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader()
	q := evidence.EvidenceQuery{Query: "q1", Record: "SEN-r1", Entry: "SEN-1", From: 1}
	add := func(n *testNode, ev watchlist.AuditEvent) {
		ev.Outcome = "ok"
		if _, err := n.node.Audit.Append(ctxFor(t), ev); err != nil {
			t.Error(err)
		}
	}
	search := watchlist.AuditEvent{
		Kind: watchlist.AuditSearch, Operation: "match", Query: "q1", Entries: []watchlist.EntryID{"SEN-1", "SEN-shown"}, Suppressed: []watchlist.EntryID{"SEN-suppressed"},
		Findings: []watchlist.Finding{{Encounter: watchlist.Encounter{Entry: "SEN-discreet"}}},
	}
	verdict := watchlist.AuditEvent{Kind: watchlist.AuditWrite, Query: "q1", Subject: "adjudication:SEN-r1", Entries: []watchlist.EntryID{"SEN-1"}}
	other := watchlist.AuditEvent{Kind: watchlist.AuditWrite, Query: "q1", Subject: "adjudication:SEN-r2", Entries: []watchlist.EntryID{"SEN-shown"}}
	traveller := watchlist.AuditEvent{Kind: watchlist.AuditWrite, Query: "q2", Subject: "adjudication:SEN-r3", Entries: []watchlist.EntryID{"SEN-1"}}
	for _, ev := range []watchlist.AuditEvent{search, verdict, other, traveller} {
		add(n, ev)
	}
	var wg sync.WaitGroup
	for range evidence.MaxUses + 5 {
		wg.Go(func() {
			add(n, watchlist.AuditEvent{Kind: watchlist.AuditRead, Operation: "getEntry", Entries: []watchlist.EntryID{"SEN-1"}})
		})
	}
	wg.Wait()
	ask := func() evidence.NodeEvidence {
		t.Helper()
		var out []evidence.NodeEvidence
		c.eventually("the log is not counted up to now", func() (done bool) { // within its own patience
			var err error
			if out, err = c.leader().node.Evidence.Evidence(ctxFor(t), q); err != nil || len(out) != 1 {
				t.Fatalf("%+v %v", out, err)
			}
			return out[0].Until == 0
		})
		return out[0]
	}
	got := ask()
	if len(got.Events) != evidence.MaxUses+2 || !got.Cut || got.Anew || got.Damaged || got.Until != 0 {
		t.Fatalf("%d events, %+v", len(got.Events), got.Checkpoints)
	}
	first, err := got.Events[0].Open()
	if err != nil || first.Kind != watchlist.AuditSearch || len(first.Entries) != 1 {
		t.Errorf("%+v %v", first, err)
	}
	for _, e := range got.Events {
		for _, who := range []string{"SEN-shown", "SEN-suppressed", "SEN-discreet", "SEN-r2", "SEN-r3"} {
			if strings.Contains(string(e.Event), who) {
				t.Errorf("event %d tells of %s", e.Seq, who)
			}
		}
	}
	dir := datadir.Layout(n.dir).Audit()
	n.stop()
	must(t, os.Rename(dir, filepath.Join(t.TempDir(), "aside")))
	n.start()
	c.leader()
	add(n, verdict)
	if got := ask(); !got.Anew || len(got.Events) != 1 {
		t.Errorf("begun anew: %t, %d events", got.Anew, len(got.Events))
	}
}

// TestStatisticsWriteNothing: searches are counted up to now without a record that stays for
// years, and once, also after a checkpoint has come.
func TestStatisticsWriteNothing(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader().node
	searches := func() (sum uint64) {
		t.Helper()
		var tallies []watchlist.Tally
		c.eventually("the searches are not counted up to now", func() bool {
			var counted []evidence.Counted
			var err error
			if tallies, counted, err = n.Evidence.Searches(ctxFor(t)); err != nil || len(counted) != 1 {
				t.Fatalf("%+v %v", counted, err)
			}
			return counted[0].Now
		})
		for _, x := range tallies {
			sum += x.Searches
		}
		return sum
	}
	for want := range uint64(6) {
		if got := searches(); got != want {
			t.Errorf("%d searches, want %d", got, want)
		}
		if want == 3 {
			if _, err := n.Evidence.Checkpoint(ctxFor(t), true); err != nil {
				t.Fatal(err)
			}
		}
		if all, err := registry.Checkpoints.ListOf(n.Cluster.Replica.Registry,
			n.Cluster.ID()); err != nil || (len(all) > 0) != (want >= 3) || len(all) > 1 {
			t.Errorf("after %d: %d checkpoints, %v", want, len(all), err)
		}
		if _, err := n.Audit.Append(ctxFor(t), watchlist.AuditEvent{Kind: watchlist.AuditSearch, Operation: "match", Outcome: "ok"}); err != nil {
			t.Fatal(err)
		}
	}
}

// TestEvidenceOfAWrongClock: a search is found although the clock of its node was a month ahead
// then and has been set right since.
func TestEvidenceOfAWrongClock(t *testing.T) {
	t.Parallel()
	var nodes atomic.Int32
	ahead := make([]atomic.Int64, 3)
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		mine := &ahead[nodes.Add(1)-1]
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(mine.Load())) }
	})
	follower := c.followers()[0]
	wrong := &ahead[slices.Index(c.nodes, follower)]
	wrong.Store(int64(30 * day))
	q := evidence.EvidenceQuery{Query: "q1", Record: "SEN-r1", Entry: "SEN-1", From: follower.node.Cluster.Now().UnixMilli()}
	for _, ev := range []watchlist.AuditEvent{
		{Kind: watchlist.AuditSearch, Operation: "match", Query: "q1", Entries: []watchlist.EntryID{"SEN-1"}},
		{Kind: watchlist.AuditRead, Operation: "getEntry", Entries: []watchlist.EntryID{"SEN-9"}},
	} {
		ev.Outcome = "ok"
		if _, err := follower.node.Audit.Append(ctxFor(t), ev); err != nil {
			t.Fatal(err)
		}
		c.eventually("the search is not found", func() bool {
			out, err := c.leader().node.Evidence.Evidence(ctxFor(t), q)
			return err == nil && slices.ContainsFunc(out, func(e evidence.NodeEvidence) bool {
				return e.Node == follower.node.Cluster.ID() && len(e.Events) == 1 && e.Until == 0
			})
		})
		wrong.Store(0)
	}
}
