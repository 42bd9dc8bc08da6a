package feed

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"testing"

	"vigie/watchlist/feed"
)

// checkpointHead is as much of a checkpoint as says whose it is.
const checkpointHead = "vigie-feed/1/MLI/partner/SEN/0123456789abcdef\n0\n"

func scanTestFile(t *testing.T, content *bytes.Buffer) *courierFile {
	t.Helper()
	file, err := scanFeed(bytes.NewReader(content.Bytes()))
	must(t, err)
	return file
}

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
		} else if p == feed.PartCheckpoint {
			b = []byte(checkpointHead)
		}
		must(t, w.Add(p, b))
	}
	must(t, w.Close())

	needs := map[feed.PartType]feed.PartType{feed.PartBucket: feed.PartTable, feed.PartHeld: feed.PartKey}
	var got []feed.PartType
	pieces := 0
	must(t, splitFeed(scanTestFile(t, &file), func(int) {}, func(piece []byte) (feed.BucketSet, error) {
		pieces++
		r, err := feed.NewContainerReader(bytes.NewReader(piece))
		must(t, err)
		has := map[feed.PartType]bool{}
		for {
			p, b, err := r.Next()
			if errors.Is(err, io.EOF) {
				return nil, nil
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
	if !slices.Equal(got, types) || pieces != 5 {
		t.Errorf("%d pieces have the parts %v, want %v", pieces, got, types)
	}
}

func TestOnlyWantedBucketsAreSent(t *testing.T) {
	var file bytes.Buffer
	w, err := feed.NewContainerWriter(&file)
	must(t, err)
	must(t, w.Add(feed.PartCheckpoint, []byte(checkpointHead)))
	must(t, w.Add(feed.PartTable, []byte("table")))
	for _, bucket := range []uint64{0, 7, 8, 4095} {
		box := append([]byte("VIGIEF\x01"), make([]byte, 200)...)
		binary.BigEndian.PutUint64(box[48:], bucket)
		must(t, w.Add(feed.PartBucket, box))
	}
	must(t, w.Close())

	for _, c := range []struct {
		wanted feed.BucketSet
		want   []uint64
	}{
		{feed.NewBucketSet(nil), nil},
		{feed.NewBucketSet([]int{7, 9, 4095}), []uint64{7, 4095}},
		{nil, []uint64{0, 7, 8, 4095}},
	} {
		var sent []uint64
		must(t, splitFeed(scanTestFile(t, &file), func(int) {}, func(piece []byte) (feed.BucketSet, error) {
			r, err := feed.NewContainerReader(bytes.NewReader(piece))
			must(t, err)
			for _, b, err := r.Next(); err == nil; _, b, err = r.Next() {
				if head, isBox := feed.ReadBoxHead(b); isBox {
					sent = append(sent, head.First)
				}
			}
			return c.wanted, nil
		}))
		if !slices.Equal(sent, c.want) {
			t.Errorf("the buckets %v are sent, want %v", sent, c.want)
		}
	}
}
