package cluster_test

import (
	"testing"
	"time"

	"vigie/node/audit/evidence"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestJournalSaysWhoSawAnEntry: whoever found, read or was kept from an entry is told of, and
// nobody else's entries; all that was looked at comes along, and a removed node's log is named.
func TestJournalSaysWhoSawAnEntry(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader().node
	for _, ev := range []watchlist.AuditEvent{
		{Kind: watchlist.AuditSearch, Operation: "match", Principal: "awa", Post: "Rosso", Entries: []watchlist.EntryID{"SEN-1", "SEN-2"}, Limited: []watchlist.Limited{{Entry: "SEN-2"}}},
		{Kind: watchlist.AuditSearch, Operation: "match", Principal: "binta", Suppressed: []watchlist.EntryID{"SEN-1", "SEN-2"}},
		{Kind: watchlist.AuditSearch, Operation: "match", Principal: "awa", Findings: []watchlist.Finding{{Encounter: watchlist.Encounter{Entry: "SEN-2"}}, {Encounter: watchlist.Encounter{Entry: "SEN-1"}}}},
		{Kind: watchlist.AuditRead, Operation: "getEntry", Principal: "awa", Entries: []watchlist.EntryID{"SEN-2"}},
		{Kind: watchlist.AuditRead, Operation: "getEntry", Principal: "binta", Entries: []watchlist.EntryID{"SEN-1"}},
	} {
		ev.Outcome = "ok"
		if _, err := n.Audit.Append(ctxFor(t), ev); err != nil {
			t.Fatal(err)
		}
	}
	gone := command.Checkpoint{Checkpoint: watchlist.AuditCheckpoint{Node: "gone", First: 1, Last: 9, Head: []byte{1}, Root: []byte{1}, Until: time.Now().UnixMilli()}}
	if r, err := n.Cluster.Propose(ctxFor(t), command.New("gone", gone)); err != nil || r.Code != command.OK {
		t.Fatalf("%+v %v", r, err)
	}
	journal := func(q evidence.JournalQuery) (own evidence.NodeEvidence, told []watchlist.AuditEvent) {
		t.Helper()
		c.eventually("the log is not read up to now", func() bool { // within its own patience
			out, err := n.Evidence.Journal(ctxFor(t), q)
			if err != nil || len(out) != 2 || out[1].Node != "gone" || !out[1].Removed || !out[1].Missing {
				t.Fatalf("%+v %v", out, err)
			}
			own = out[0]
			return own.Until == 0
		})
		for i := range own.Events {
			ev, err := own.Events[i].Open()
			must(t, err)
			told = append(told, ev)
		}
		return own, told
	}
	now := time.Now()
	q := evidence.JournalQuery{From: now.Add(-time.Hour).UnixMilli(), Until: now.Add(time.Hour).UnixMilli(), Entry: "SEN-1"}
	own, told := journal(q)
	if len(told) != 4 || own.Cut || own.Read == nil || uint64(len(own.Checkpoints)) != own.Read.Last-own.Read.First+1 || own.Checkpoints[0].First != 1 {
		t.Fatalf("%d events, read %+v of %+v", len(told), own.Read, own.Checkpoints)
	}
	for _, ev := range told {
		if evidence.Concerns(&ev, "SEN-2") || len(ev.Limited) > 0 || !evidence.Concerns(&ev, "SEN-1") {
			t.Errorf("%+v", ev)
		}
	}
	for _, x := range []struct {
		q    evidence.JournalQuery
		want int
	}{
		{evidence.JournalQuery{From: q.From, Until: q.Until, Account: "awa"}, 3},
		{evidence.JournalQuery{From: q.From, Until: q.Until, Post: "Rosso"}, 1},
		{evidence.JournalQuery{From: q.From, Until: q.Until, Account: "binta", Entry: "SEN-2"}, 1}, // suppressed
		{evidence.JournalQuery{From: q.From - 1, Until: q.From}, 0},
	} {
		_, told := journal(x.q)
		if len(told) != x.want {
			t.Errorf("%+v: %d events, want %d", x.q, len(told), x.want)
		}
		for _, ev := range told {
			if x.q.Entry == "" && len(ev.Findings)+len(ev.Suppressed) > 0 {
				t.Errorf("what was kept from the first line is told: %+v", ev)
			}
		}
	}
}
