package feed

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"testing"

	"vigie/watchlist/feed"
)

// TestSplitFeed: each piece of a long file can be read without the others.
func TestSplitFeed(t *testing.T) {
	long := make([]byte, maxRequestBytes/4)
	var file bytes.Buffer
	w, err := feed.NewContainerWriter(&file)
	must(t, err)
	types := []feed.PartType{feed.PartCertificate, feed.PartKey, feed.PartCheckpoint, feed.PartTable}
	types = append(types, slices.Repeat([]feed.PartType{feed.PartBucket}, 5)...)
	types = append(types, feed.PartVerified)
	types = append(types, slices.Repeat([]feed.PartType{feed.PartHeld}, 5)...)
	for _, p := range types {
		b := []byte{byte(p)}
		if p == feed.PartBucket || p == feed.PartHeld {
			b = long
		}
		must(t, w.Add(p, b))
	}
	must(t, w.Close())

	needs := map[feed.PartType]feed.PartType{feed.PartBucket: feed.PartTable, feed.PartHeld: feed.PartKey}
	var got []feed.PartType
	pieces := 0
	must(t, splitFeed(&file, func(piece []byte) error {
		pieces++
		r, err := feed.NewContainerReader(bytes.NewReader(piece))
		must(t, err)
		has := map[feed.PartType]bool{}
		for {
			p, b, err := r.Next()
			if errors.Is(err, io.EOF) {
				return nil
			}
			must(t, err)
			if has[p] = true; needs[p] != 0 && !has[needs[p]] {
				t.Errorf("piece %d has a part %d without part %d", pieces, p, needs[p])
			}
			if len(b) == 1 && slices.Contains(got, p) {
				continue // once more, for this piece
			}
			got = append(got, p)
		}
	}))
	if !slices.Equal(got, types) || pieces != 4 {
		t.Errorf("%d pieces have the parts %v, want %v", pieces, got, types)
	}
}
