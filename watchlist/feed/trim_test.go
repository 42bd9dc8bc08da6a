package feed_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"math/bits"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
	"vigie/watchlist/feed"
)

// TestForgottenTree: a tree whose first leaves are forgotten proves the same as the whole one,
// from there on, whether it holds the later leaves or reads them.
func TestForgottenTree(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	testkit.SkipInShortRace(t)
	const all = 2100
	hashes := make([][]byte, all)
	whole := feed.NewTree()
	for i := range hashes {
		sum := sha256.Sum256(binary.BigEndian.AppendUint32(nil, uint32(i)))
		hashes[i] = sum[:]
		must(t, whole.Append(hashes[i]))
	}
	for _, from := range []uint64{0, 256, 512, 768, 1280, 2048} {
		frontier, err := feed.Frontier(whole, from)
		if err != nil || len(frontier) != bits.OnesCount64(from) {
			t.Fatal(len(frontier), err)
		}
		for _, reads := range []bool{false, true} {
			cut, err := feed.NewTreeFrom(from, frontier)
			must(t, err)
			if reads {
				cut.Leaves = func(first, n uint64) ([][]byte, error) {
					if first < from {
						t.Errorf("leaf %d of %d that are forgotten was read", first, from)
					}
					return hashes[first : first+n], nil
				}
			}
			for _, h := range hashes[from:] {
				must(t, cut.Append(h))
			}
			for a := from; a <= all; a += 37 {
				want, err := feed.Frontier(whole, a)
				got, gerr := feed.Frontier(cut, a)
				if err != nil || gerr != nil || !cmp.Equal(want, got) {
					t.Fatalf("from %d: frontier of %d: %v", from, a, gerr)
				}
				for b := a; b <= all; b += 101 {
					want, err := feed.Consistency(whole, a, b)
					got, gerr := feed.Consistency(cut, a, b)
					if err != nil || gerr != nil || !cmp.Equal(want, got) {
						t.Fatalf("from %d: proof from %d to %d: %v", from, a, b, gerr)
					}
				}
			}
			one, err := whole.Root()
			other, oerr := cut.Root()
			if err != nil || oerr != nil || !bytes.Equal(one, other) {
				t.Errorf("from %d: another root", from)
			}
			if from > 0 {
				if _, err := feed.Consistency(cut, from-1, all); err == nil {
					t.Errorf("a proof from %d, of which nothing is left", from-1)
				}
			}
		}
	}
}
