package text

import (
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/blevesearch/bleve/v2"

	"vigie/watchlist"
)

// slowList gives one entry a page, and takes a time for each.
type slowList struct {
	Source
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

// replaceByZero points a variable at a zero value until the test ends.
func replaceByZero[T any](t *testing.T, variable **T) {
	before := *variable
	*variable = new(T)
	t.Cleanup(func() { *variable = before })
}

// The clock is synctest's, so no result depends on the machine's speed.
func TestFirstTextSearchWaitsWhileTheIndexGrows(t *testing.T) {
	const timeout, slow, stalled = 10 * time.Second, 9 * time.Second, 30 * time.Second
	for name, c := range map[string]struct {
		pauses  []time.Duration
		repeats int
		want    error
	}{
		"a build of several times the timeout": {[]time.Duration{slow, slow, slow, slow, slow}, 4, nil},
		"a build that stalls":                  {[]time.Duration{slow, stalled}, 1, watchlist.ErrTextBuilding},
	} {
		t.Run(name, func(t *testing.T) {
			// Bleve's workers belong to its global configuration, and must run inside the bubble.
			replaceByZero(t, &bleve.Config)
			synctest.Test(t, func(t *testing.T) {
				bleve.Config.SetAnalysisQueueSize(1)
				defer bleve.Config.Shutdown()
				index, err := New(slog.New(slog.DiscardHandler))
				if err != nil {
					t.Fatal(err)
				}
				defer index.Close()
				index.StartOnDemand(slowList{pauses: c.pauses})
				repeats := 0
				err = index.WaitWhileGrowing(t.Context(), 0, timeout, func() { repeats++ })
				if !errors.Is(err, c.want) || repeats != c.repeats {
					t.Fatalf("%v after %d repeats, want %v after %d", err, repeats, c.want, c.repeats)
				}
				if c.want != nil {
					return
				}
				found, err := index.Search(t.Context(), watchlist.TextQuery{Text: "pirogue", K: 10})
				if err != nil || found.Total != len(c.pauses) {
					t.Errorf("found %d of %d: %v", found.Total, len(c.pauses), err)
				}
			})
		})
	}
}
