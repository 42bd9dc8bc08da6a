package request

import (
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/blevesearch/bleve/v2"

	"vigie/cluster"
	textindex "vigie/index/text"
	"vigie/node"
	"vigie/watchlist"
)

// slowList gives one entry a page, and takes a time for each.
type slowList struct {
	textindex.Source
	pauses []time.Duration
}

func (l slowList) Count() int { return len(l.pauses) }

func (l slowList) Entries(after watchlist.EntryID, _ int, _ func(*watchlist.Entry) bool) ([]*watchlist.Entry, watchlist.EntryID, error) {
	read, _ := strconv.Atoi(string(after))
	time.Sleep(l.pauses[read])
	e := &watchlist.Entry{ID: watchlist.EntryID(fmt.Sprint(read + 1)), Facts: "pirogue"}
	if read+1 == len(l.pauses) {
		return []*watchlist.Entry{e}, "", nil
	}
	return []*watchlist.Entry{e}, e.ID, nil
}

type emptyStamper struct{ cluster.Consensus }

func (emptyStamper) Stamp() watchlist.ListStamp { return watchlist.ListStamp{} }

// replaceByZero points a variable at a zero value until the test ends.
func replaceByZero[T any](t *testing.T, variable **T) {
	before := *variable
	*variable = new(T)
	t.Cleanup(func() { *variable = before })
}

// The clock is synctest's, so no result depends on the machine's speed.
func TestFirstTextSearchWaitsWhileTheIndexGrows(t *testing.T) {
	const readTimeout, answerTimeout = time.Second, 12 * time.Second
	const slow, stalled = textPatience * readTimeout * 9 / 10, 3 * textPatience * readTimeout
	for name, c := range map[string]struct {
		pauses []time.Duration
		want   error
	}{
		"a build of several times the patience": {[]time.Duration{slow, slow, slow, slow, slow}, nil},
		"a build that stalls":                   {[]time.Duration{slow, stalled}, watchlist.ErrTextBuilding},
	} {
		t.Run(name, func(t *testing.T) {
			// Bleve's workers belong to its global configuration, and must run inside the bubble.
			replaceByZero(t, &bleve.Config)
			synctest.Test(t, func(t *testing.T) {
				bleve.Config.SetAnalysisQueueSize(1)
				defer bleve.Config.Shutdown()
				index, err := textindex.New(slog.New(slog.DiscardHandler))
				if err != nil {
					t.Fatal(err)
				}
				defer index.Close()
				index.StartOnDemand(slowList{pauses: c.pauses})
				env := &Env{Node: &node.Node{Texts: index, Consensus: emptyStamper{}}, ReadTimeout: readTimeout, AnswerTimeout: answerTimeout}
				deadline := time.Now().Add(answerTimeout)
				ctx := WithCall(t.Context(), &Call{SetWriteDeadline: func(at time.Time) error {
					deadline = at
					return nil
				}})

				if err := env.AwaitTexts(ctx); !errors.Is(err, c.want) {
					t.Fatalf("%v, want %v", err, c.want)
				}
				if time.Now().After(deadline) {
					t.Error("the answer can no longer be written")
				}
				if c.want != nil {
					return
				}
				if found, err := index.Search(ctx, watchlist.TextQuery{Text: "pirogue", K: 10}); err != nil || found.Total != len(c.pauses) {
					t.Errorf("found %d of %d: %v", found.Total, len(c.pauses), err)
				}
			})
		})
	}
}
