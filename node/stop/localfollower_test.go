package stop

import (
	"bytes"
	"context"
	"math"
	"os"
	"testing"

	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// testPost is an edge post whose home has two records, and sends one on each page.
type testPost struct {
	*testNode
	mark    feedserve.RecordsMark
	fetches int
}

// newTestPost returns a post that has caught up.
func newTestPost(t *testing.T) *testPost {
	p := &testPost{testNode: newTestNode(t), mark: feedserve.RecordsMark{Epoch: 1, Index: 2}}
	p.home = &watchlist.Home{Post: "kidira"}
	p.Follower = &Follower{LocalConfig: p.LocalConfig, Announced: func() feedserve.RecordsMark { return p.mark }, Fetch: p.fetch}
	p.follow()
	return p
}

func (p *testPost) fetch(_ context.Context, q feedserve.RecordsQuery) (feedserve.RecordsPage, error) {
	p.fetches++
	records := []watchlist.Adjudication{
		{ID: "SEN-first", ChangedAt: localSearchedAt, Encounter: watchlist.Encounter{By: "kidira/awa"}},
		{ID: "SEN-second", ChangedAt: localSearchedAt + 1, Encounter: watchlist.Encounter{By: "rosso/awa"}},
	}
	at := q.After.Index
	if q.Epoch != p.mark.Epoch {
		at = 0
	}
	next := watchlist.AdjudicationPlace{Index: at + 1, Place: math.MaxUint32}
	return feedserve.RecordsPage{Epoch: p.mark.Epoch, Next: next, More: at == 0, Records: records[at : at+1]}, nil
}

func (p *testPost) follow() { must(p.t, p.Follower.followMark(p.t.Context())) }

func TestPostFetchesEveryPageAndThenNothing(t *testing.T) {
	p := newTestPost(t)
	p.follow()
	copies := p.Copies.snapshot().Records
	if p.fetches != 2 || len(copies) != 2 {
		t.Fatalf("%d requests for %d copies", p.fetches, len(copies))
	}
	if copies[0].Encounter.By != "awa" || copies[1].Encounter.By != "rosso/awa" {
		t.Errorf("only the post's own accounts lose their prefix: %+v", copies)
	}
}

func TestUpgradedHomeIsAskedForEverythingAgain(t *testing.T) {
	p := newTestPost(t)
	p.mark.Level = command.StopsLevel
	p.follow()
	p.follow()
	if copies := p.Copies.snapshot().Records; p.fetches != 4 || len(copies) != 2 {
		t.Errorf("%d requests for %d copies", p.fetches, len(copies))
	}
}

func TestUpgradedPostAsksForEverythingAgain(t *testing.T) {
	p := newTestPost(t)
	err := p.Copies.update(func(file *copiesFile) { file.OwnLevel = 0 })
	for range 3 {
		p.follow()
	}
	if err != nil || p.fetches != 4 {
		t.Errorf("%d requests, %v", p.fetches, err)
	}
}

func TestRestoredHomeGetsAttachmentsAgain(t *testing.T) {
	p := newTestPost(t)
	must(t, p.Copies.NoteSent("SEN-first", "v1"))
	before := p.Copies.SentVersion("SEN-first")
	p.mark.Epoch++
	p.follow()
	if after := p.Copies.SentVersion("SEN-first"); before != "v1" || after != "" {
		t.Errorf("the home has %q before its restore and %q after it", before, after)
	}
}

func TestRemovedPostForgetsItsCopies(t *testing.T) {
	p := newTestPost(t)
	p.home.Removed = true
	p.follow()
	if stored := OpenRecordCopies(p.Copies.path, p.Copies.sealer, p.Log).snapshot(); stored.Served || len(stored.Records) > 0 {
		t.Errorf("%+v", stored)
	}
}

func TestCopiesAreSealedAndOutliveARestart(t *testing.T) {
	p := newTestPost(t)
	file, err := os.ReadFile(p.Copies.path)
	must(t, err)
	if bytes.Contains(file, []byte("SEN-first")) {
		t.Error("the file is not sealed")
	}
	if stored := OpenRecordCopies(p.Copies.path, p.Copies.sealer, p.Log).snapshot(); !stored.Served || len(stored.Records) != 2 {
		t.Errorf("after a restart: %+v", stored)
	}
	if OpenRecordCopies(p.Copies.path, newKey(t), p.Log).AreServed() {
		t.Error("a post would decide cases although it can't read its copies")
	}
}

func TestOldCopiesArePruned(t *testing.T) {
	p := newTestPost(t)
	must(t, p.Copies.NoteSent("SEN-first", "v1"))
	must(t, p.Copies.update(func(f *copiesFile) { f.prune(localSearchedAt + watchlist.WatchHit) }))
	if left := p.Copies.snapshot(); len(left.Records) != 1 || left.Records[0].ID != "SEN-second" || len(left.Sent) > 0 {
		t.Errorf("%+v", left)
	}
}
