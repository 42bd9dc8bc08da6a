package registry

import (
	"bytes"
	"math"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"vigie/watchlist/command"
)

func TestReceivedBucketsKeepTheirBytes(t *testing.T) {
	record := rapid.Custom(func(t *rapid.T) ReceivedRecord {
		number := rapid.OneOf(rapid.Uint64(), rapid.SampledFrom([]uint64{23, 24, 255, 256, 1<<16 - 1, 1 << 16, 1<<32 - 1, 1 << 32}))
		return ReceivedRecord{
			ID: rapid.String().Draw(t, "id"), Kind: rapid.Uint8().Draw(t, "kind"),
			Hash: rapid.SliceOfN(rapid.Byte(), 1, 40).Draw(t, "hash"),
			From: number.Draw(t, "from"), Revision: number.Draw(t, "revision"), Expires: rapid.Int64Range(0, math.MaxInt64).Draw(t, "end"),
			Bytes: rapid.Uint32().Draw(t, "bytes"), Revoked: number.Draw(t, "revoked"), Epoch: number.Draw(t, "epoch"),
			Aside: rapid.Bool().Draw(t, "aside"),
		}
	})
	rapid.Check(t, func(t *rapid.T) {
		records := rapid.SliceOfN(record, 1, 40).Draw(t, "records")
		want, err := command.Marshal(records)
		if got, _ := encodeReceivedBucket(records); err != nil || !bytes.Equal(got, want) {
			t.Fatalf("%x, want %x: %v", got, want, err)
		}
		if got, ok := decodeReceivedBucket(want); !ok || !reflect.DeepEqual(got, records) {
			t.Fatalf("read back as %+v", got)
		}
		if _, ok := decodeReceivedBucket(want[:rapid.IntRange(0, len(want)-1).Draw(t, "cut")]); ok {
			t.Fatal("a bucket that is cut short was read")
		}
	})
}
