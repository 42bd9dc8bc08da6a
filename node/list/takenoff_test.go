package list

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/index/listing"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/list/takenoff"
)

func TestKeptDigestsEqualFreshOnes(t *testing.T) {
	nodeKey, err := seal.NewKey()
	testkit.Must(t, err)
	reg, err := registry.Open(filepath.Join(t.TempDir(), "registry.db"), nodeKey)
	testkit.Must(t, err)
	defer reg.Close()
	s := &Imports{Registry: reg, Listing: &listing.Index{}}
	random := rand.New(rand.NewPCG(1, 2))
	const id = "SEN-0192f0c1-0000-7000-8000-000000000001"
	drawEntry := func() *watchlist.Entry {
		return &watchlist.Entry{ID: id, Status: watchlist.StatusWithdrawn, CaseReference: fmt.Sprint(random.Int())}
	}
	var e *watchlist.Entry
	for step := range uint64(60) {
		if step%10 == 0 {
			e = drawEntry()
			testkit.Must(t, reg.Update(step+1, 1, func(tx *registry.Tx) error { return tx.PutEntry(e) }))
			testkit.Must(t, s.Listing.Apply([]watchlist.Change{{ID: id, Entry: e}}, step+1))
		}
		key := [][]byte{nil, []byte("key")}[random.IntN(2)]
		parts := []watchlist.MergedPart{{Entry: *drawEntry()}}[:random.IntN(3)/2]
		got, err := s.digestWithdrawn(t.Context(), s.Listing.FindRow(id), key, parts)
		testkit.Must(t, err)
		if want := takenoff.Digest(key, e, nil, parts); len(want) == 0 || !slices.Equal(got, want) {
			t.Fatalf("step %d: %v, want %v", step, got, want)
		}
	}
}
