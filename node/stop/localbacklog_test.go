package stop

import (
	"testing"
	"testing/synctest"
	"time"

	"vigie/watchlist"
)

func TestBacklogIsLoadedByTheOutboxOrByTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		read, unread := newBacklog(&LocalConfig{}), newBacklog(&LocalConfig{})
		read.Add(nil)
		time.Sleep(maxStart)
		if !read.IsLoaded() || unread.IsLoaded() {
			t.Errorf("loaded: %t with an empty outbox, %t with an unread one", read.IsLoaded(), unread.IsLoaded())
		}
		time.Sleep(time.Second)
		if !unread.IsLoaded() {
			t.Error("a node without an outbox waits for ever")
		}
	})
}

func TestRemoveKeepsTheOtherFindingsOfARecord(t *testing.T) {
	b := newBacklog(&LocalConfig{})
	findings := []watchlist.Finding{makeReferral("q1", "s1"), makeReferral("q1", "s2")}
	b.Add(findings)
	b.Remove(findings[:1])
	if left, _ := b.list(); len(left) != 1 || left[0].Step.ID != "s2" {
		t.Errorf("left: %+v", left)
	}
}

func TestExtractOfTheComparedRevisionOutlivesItsEntry(t *testing.T) {
	for revision, want := range map[uint64]bool{1: true, 2: false} {
		n := newTestNode(t)
		n.provisional = []watchlist.ProvisionalEntry{{Entry: &watchlist.Entry{ID: localEntryID, Revision: revision}}}
		batch := []watchlist.Finding{makeReferral("q1", "s1")}
		batch[0].Basis = &watchlist.Basis{InForce: true}
		n.Backlog.Add(batch)
		n.provisional = nil
		if got := n.Backlog.AddExtracts(batch)[0].Basis.Compared; (got != nil) != want {
			t.Errorf("revision %d: extract %+v", revision, got)
		}
		if batch[0].Basis.Compared != nil {
			t.Error("the extract is written into the caller's finding")
		}
	}
}
