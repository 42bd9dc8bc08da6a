package stop

import (
	"errors"
	"log/slog"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
)

const (
	localSearchedAt = 1_800_000_000_000
	localEntryID    = watchlist.EntryID("SEN-0192f0c1-3333-7abc-8def-0123456789ab")
)

func newKey(t *testing.T) *seal.Key {
	key, err := seal.NewKey()
	must(t, err)
	return key
}

// testNode is a view over an empty registry. A test sets its home, its link and its provisional entries.
type testNode struct {
	*LocalRecords
	t           *testing.T
	home        *watchlist.Home
	isConnected bool
	provisional []watchlist.ProvisionalEntry
}

func newTestNode(t *testing.T) *testNode {
	dir, key, log := t.TempDir(), newKey(t), slog.New(slog.DiscardHandler)
	store, err := registry.Open(filepath.Join(dir, "registry.db"), key)
	must(t, err)
	t.Cleanup(func() { must(t, store.Close()) })
	n := &testNode{t: t}
	n.LocalRecords = NewLocalRecords(LocalConfig{
		Log: log, Country: "SEN", Registry: store, Copies: OpenRecordCopies(filepath.Join(dir, "records", "copies"), key, log),
		PlacesFile:  filepath.Join(dir, "last-place"),
		Provisional: func() []watchlist.ProvisionalEntry { return n.provisional },
		Home:        func() *watchlist.Home { return n.home },
		Stamp:       func() watchlist.ListStamp { return watchlist.ListStamp{Connected: n.isConnected} },
		Now:         func() time.Time { return time.UnixMilli(localSearchedAt) },
	})
	return n
}

func (n *testNode) listAfter(place watchlist.AdjudicationPlace) []watchlist.Adjudication {
	records, err := n.Adjudications(watchlist.AdjudicationQuery{From: place, Limit: 10})
	must(n.t, err)
	return records
}

// makeReferral returns an officer's referral of the lead of a search.
func makeReferral(query watchlist.QueryID, step string) watchlist.Finding {
	return watchlist.Finding{
		Encounter: watchlist.Encounter{Query: query, Entry: localEntryID, Revision: 1, At: localSearchedAt, By: "awa"},
		Step:      &watchlist.VerdictStep{ID: step, Verdict: watchlist.VerdictPossible, By: "awa", At: localSearchedAt},
	}
}

func TestMemberShowsItsOutboxWhileCutOff(t *testing.T) {
	n, id := newTestNode(t), watchlist.NewAdjudicationID("SEN", "q1", localEntryID)
	referrals := []watchlist.Finding{makeReferral("q1", "s1")}
	n.Backlog.Add(referrals)
	if a, err := n.Adjudication(id); err != nil || len(a.Steps) != 1 || !a.Local.Unsent {
		t.Errorf("while cut off: %+v, %v", a, err)
	}
	n.Backlog.Remove(referrals)
	if _, err := n.Adjudication(id); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("after the cluster has refused the referral: %v", err)
	}
	n.isConnected = true
	n.Backlog.Add(referrals)
	if _, err := n.Adjudication(id); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("a connected member must wait for the replicated record: %v", err)
	}
}

func TestOnlyAChangedRecordGetsANewPlace(t *testing.T) {
	n := newTestNode(t)
	var seen watchlist.AdjudicationPlace
	for _, f := range []watchlist.Finding{makeReferral("q1", "s1"), makeReferral("q2", "s2"), makeReferral("q1", "s3")} {
		n.Backlog.Add([]watchlist.Finding{f})
		news := n.listAfter(seen)
		if len(news) != 1 || news[0].Encounter.Query != f.Encounter.Query {
			t.Fatalf("after step %s: %+v", f.Step.ID, news)
		}
		seen = placeOf(&news[0])
	}
}

func TestClientResumesAfterARestartWithinTheSecond(t *testing.T) {
	n := newTestNode(t)
	heard := []watchlist.Finding{makeReferral("q1", "s1"), makeReferral("q1", "s2")}
	var seen watchlist.AdjudicationPlace
	for _, f := range heard {
		n.Backlog.Add([]watchlist.Finding{f})
		seen = placeOf(&n.listAfter(seen)[0])
	}
	n.LocalRecords = NewLocalRecords(n.LocalConfig)
	n.Backlog.Add(append(heard, makeReferral("missed", "s3")))
	isMissed := func(a watchlist.Adjudication) bool { return a.Encounter.Query == "missed" }
	if news := n.listAfter(seen); !slices.ContainsFunc(news, isMissed) {
		t.Errorf("the client never hears of the referral that was made while it was away: %+v", news)
	}
}

func TestWhoDecidesAlone(t *testing.T) {
	for name, c := range map[string]struct {
		home           *watchlist.Home
		isServed, want bool
	}{
		"member":              {want: true},
		"post":                {home: &watchlist.Home{}, isServed: true, want: true},
		"post without copies": {home: &watchlist.Home{}},
		"removed post":        {home: &watchlist.Home{Removed: true}, isServed: true},
	} {
		n := newTestNode(t)
		n.home = c.home
		if c.isServed {
			must(t, n.Copies.update(func(f *copiesFile) { f.addPage(&feedserve.RecordsPage{Epoch: 1}, "kidira") }))
		}
		if n.DecidesAlone() != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}
