package cluster_test

import (
	"errors"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/cluster/replica"
	"vigie/cluster/store/blob"
	"vigie/internal/testkit"
	"vigie/node"
	"vigie/node/config"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestErasedRecordsLeaveTheDisks: what ended is erased by itself, and some writes later
// neither log nor snapshots of any node hold it, also of one with a dead clock battery, and all of
// them start again.
func TestErasedRecordsLeaveTheDisks(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	const behind = 40
	c := newClusterWithOptions(t, 3, func(cfg *cluster.Config) {
		if filepath.Base(cfg.DataDir) == "2" {
			cfg.Now = func() time.Time { return time.Now().Add(-56 * 365 * day) }
		}
		cfg.TrailingLogs, cfg.SegmentSize = behind, 64<<10
	}, node.Options{Retention: keepNothing, EraseEvery: 50 * time.Millisecond}, nil)
	lead := c.leader()
	lead.mustPut(1)
	lead.mustPut(2)
	e := testEntry(1)
	e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "lifted"
	if res, err := lead.do("tester", command.EntryPut{Op: command.OpWithdraw, Entry: e, IfRevision: 1}); err != nil || res.Code != command.OK {
		t.Fatal(res, err)
	}
	var erased []watchlist.Erasure
	c.eventually("the withdrawn entry is still there", func() bool {
		var err error
		erased, _, err = lead.node.Cluster.Registry().Erasures("", 10)
		return err == nil && len(erased) == 1
	})
	if erased[0].Record != string(e.ID) || erased[0].By != replica.NodeActor {
		t.Errorf("%+v", erased[0])
	}
	if h := lead.node.Retention.Watermark(); h >= erased[0].Index {
		t.Errorf("horizon %d, while the log's file holds %d", h, erased[0].Index)
	}
	for i := range 8 * behind { // more than a file of the log
		lead.mustPut(100 + i)
	}
	for _, n := range c.nodes {
		c.eventually("a disk still holds what was erased", func() bool { return n.node.Retention.Watermark() >= erased[0].Index })
	}
	c.eventually("the others don't say that it left them", func() bool {
		for _, m := range lead.node.Cluster.Status().Members {
			if m.Horizon < erased[0].Index {
				return false
			}
		}
		return true
	})
	c.stopAll()
	for _, n := range c.nodes {
		n.start()
	}
	for _, n := range c.nodes {
		n.waitEntry(2)
		if _, err := n.node.Cluster.Registry().Entry(e.ID); !errors.Is(err, watchlist.ErrNotFound) {
			t.Errorf("after a restart: %v", err)
		}
	}
}

// TestRemovedPostForgets: an edge post that its home has removed rids its disk of the list,
// although nobody tells it any more how old that is.
func TestRemovedPostForgets(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newClusterWithOptions(t, 1, nil, node.Options{EraseEvery: 50 * time.Millisecond}, nil)
	n := c.leader().node
	origin := n.Cluster.Identity.Setup.Origin.Country
	put := command.HomePut{Home: watchlist.Home{Feed: string(origin) + "/post/kidira/0123456789abcdef", Post: "kidira", Addresses: []string{"127.0.0.1:1"}}}
	var removed uint64
	for _, put.Home.Removed = range []bool{false, true} {
		res, err := n.Cluster.Propose(ctxFor(t), command.New("tester", put))
		if err != nil || res.Code != command.OK {
			t.Fatal(res, err)
		}
		removed = res.Index
	}
	c.eventually("the disk still holds what the post had", func() bool { return n.Retention.Watermark() >= removed })
	c.stopAll()
	c.nodes[0].start()
	put.Home.Addresses = []string{"127.0.0.1:2"}
	if res, err := c.leader().node.Cluster.Propose(ctxFor(t), command.New("tester", put)); err != nil || res.Code != command.OK || res.Index <= removed {
		t.Errorf("after a restart with an empty log: %+v %v", res, err)
	}
}

// TestGonePhotosAreNotAskedFor: a photo that was replaced before this node had it is on no
// other either.
func TestGonePhotosAreNotAskedFor(t *testing.T) {
	t.Parallel()
	c := newClusterWithOptions(t, 1, nil, node.Options{EraseEvery: 50 * time.Millisecond}, nil)
	n := c.leader().node
	n.Cluster.Blobs.Want(blob.Name([]byte("replaced")))
	c.eventually("it is still asked for", func() bool { return n.Cluster.Blobs.Wanted() == 0 })
}

// TestManyEndedWaitForAPerson: a wrong clock or date must not empty the list overnight.
func TestManyEndedWaitForAPerson(t *testing.T) {
	t.Parallel()
	c := newClusterWithOptions(t, 1, nil, node.Options{}, nil)
	n := c.leader().node
	batch := command.EntryBatch{Batch: "b"}
	for i := range upkeep.AlwaysErased + 1 {
		e := testEntry(i)
		e.ExpiresAt, e.Faces = 3, nil
		batch.Items = append(batch.Items, command.EntryPut{Op: command.OpCreate, Entry: e})
		if len(batch.Items) == 100 || i == upkeep.AlwaysErased {
			if res, err := n.Cluster.Propose(ctxFor(t), command.New("tester", batch)); err != nil || res.Code != command.OK {
				t.Fatal(res, err)
			}
			batch.Items = nil
		}
	}
	if count, err := n.Retention.EraseEnded(ctxFor(t), time.Nanosecond, "tester", "retention", false); count != 0 ||
		!errors.Is(err, upkeep.ErrManyEnded) {
		t.Errorf("%d erased, %v", count, err)
	}
	if count, err := n.Retention.EraseEnded(ctxFor(t), time.Nanosecond, "tester", "looked at", true); count != upkeep.AlwaysErased+1 ||
		err != nil || n.Cluster.Registry().Count() != 0 {
		t.Errorf("%d erased, %d left, %v", count, n.Cluster.Registry().Count(), err)
	}
}

// TestLogIsShortenedForAMoment: whoever drops traces of erased records, and of earlier cluster keys,
// at the same time leaves followers as many log entries as before.
func TestLogIsShortenedForAMoment(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader()
	for i := range 10 {
		n.mustPut(i)
	}
	usual := n.node.Cluster.Replica.Raft.ReloadableConfig()
	var wg sync.WaitGroup
	for range 4 {
		wg.Go(func() {
			for range 10 {
				if err := n.node.Retention.CompactLog(ctxFor(t), n.node.Cluster.Replica.Raft.LastIndex()); err != nil {
					t.Error(err)
				}
			}
		})
	}
	wg.Wait()
	if now := n.node.Cluster.Replica.Raft.ReloadableConfig(); now != usual {
		t.Errorf("%+v, before %+v", now, usual)
	}
}

// TestWrongPrisonersEntryWaitsForItsOwner: the owner needs the entry to list the wanted person again.
func TestWrongPrisonersEntryWaitsForItsOwner(t *testing.T) {
	t.Parallel()
	n := newClusterWithOptions(t, 1, nil, node.Options{}, nil).leader().node
	do := func(b command.Body) {
		t.Helper()
		if res, err := n.Cluster.Propose(ctxFor(t), command.New("s1", b)); err != nil || res.Code != command.OK {
			t.Fatalf("%T: %+v, %v", b, res, err)
		}
	}
	e := testEntry(1)
	e.Action = watchlist.ActionArrest
	do(command.UserPut{Create: true, User: watchlist.User{ID: "s1", Login: "s1", Role: watchlist.RoleSupervisor, PasswordHash: "$argon2id$x"}})
	do(command.EntryPut{Op: command.OpCreate, Entry: e})
	for _, v := range []watchlist.Verdict{watchlist.VerdictConfirmed, watchlist.VerdictNotSamePerson} {
		do(command.Adjudicate{Findings: []watchlist.Finding{{
			Encounter: watchlist.Encounter{Query: "q1", Entry: e.ID, Revision: 1, Band: watchlist.BandStrong, Node: n.Cluster.ID(), By: "s1", At: 1},
			Step:      &watchlist.VerdictStep{ID: string(v), Verdict: v, Grounds: []watchlist.Ground{watchlist.GroundFace}, By: "s1"},
		}}})
	}
	for corrections, kind := range []watchlist.EndKind{watchlist.EndExecuted, watchlist.EndLifted} {
		e.Status, e.WithdrawnReason, e.End.Kind = watchlist.StatusWithdrawn, "closed", kind
		do(command.EntryPut{Op: command.OpWithdraw, Entry: e, IfRevision: uint64(1 + corrections)})
		if count, err := n.Retention.EraseEnded(
			ctxFor(t), time.Nanosecond, "tester", "retention", true,
		); (count == 1) != (kind == watchlist.EndLifted) || err != nil {
			t.Errorf("%s: %d erased, %v", kind, count, err)
		}
	}
}

func TestAnEntryOutlivesItsOpenStop(t *testing.T) {
	t.Parallel()
	n := newClusterWithOptions(t, 1, nil, node.Options{}, nil).leader().node
	actor := "s1"
	do := func(b command.Body) {
		t.Helper()
		if res, err := n.Cluster.Propose(ctxFor(t), command.New(actor, b)); err != nil || res.Code != command.OK {
			t.Fatalf("%T: %+v, %v", b, res, err)
		}
	}
	held, other := testEntry(1), testEntry(2)
	held.Action = watchlist.ActionArrest
	do(command.EntryPut{Op: command.OpCreate, Entry: held})
	do(command.EntryPut{Op: command.OpCreate, Entry: other})
	for _, login := range []string{"s1", "s2"} {
		user := watchlist.User{ID: watchlist.UserID(login), Login: login, Role: watchlist.RoleSupervisor, PasswordHash: "$argon2id$x"}
		do(command.UserPut{Create: true, User: user})
		actor = login
		step := watchlist.VerdictStep{ID: login, Verdict: watchlist.VerdictConfirmed, By: login}
		step.Grounds = []watchlist.Ground{watchlist.GroundFace}
		met := watchlist.Encounter{
			Query: "q1", Entry: held.ID, Revision: 1, Band: watchlist.BandStrong, Node: n.Cluster.ID(), By: "s1", At: 1,
		}
		do(command.Adjudicate{Findings: []watchlist.Finding{{Encounter: met, Step: &step}}})
	}
	for _, e := range []watchlist.Entry{held, other} {
		e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "closed"
		do(command.EntryPut{Op: command.OpWithdraw, Entry: e, IfRevision: 1})
	}
	if due, _, err := n.Retention.ListDue(time.Nanosecond); len(due.Entries) != 1 || due.Entries[0] != other.ID || err != nil {
		t.Errorf("due: %v, %v", due.Entries, err)
	}
}

func keepNothing() config.Retention { return config.Retention{Ended: 1, Traces: 1} }
