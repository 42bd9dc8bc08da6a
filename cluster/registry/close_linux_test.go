package registry_test

import (
	"path/filepath"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestClosedStoreHoldsNoFile closes a store right after the reads that start work in the background.
func TestClosedStoreHoldsNoFile(t *testing.T) {
	dir, key := t.TempDir(), newKey(t)
	for range 200 {
		s := open(t, filepath.Join(dir, "registry.db"), key)
		for _, err := range s.EachAhead() {
			t.Fatal("an empty store has an entry, or fails: ", err)
		}
		if _, err := s.Adjudications(watchlist.AdjudicationQuery{Ticket: "123-456", Limit: 1}); err != nil {
			t.Fatal(err)
		}
		must(t, s.Close())
		if held := testkit.ListHeld(dir); len(held) > 0 {
			t.Fatalf("a closed store holds %q", held)
		}
	}
}
