package feed_test

import (
	"os"
	"testing"

	"vigie/watchlist/feed"
)

// witnessFiles are the vectors of what recipients give back: the checkpoint with a second
// signature, what the origin shows to all, and a bucket that is handed in after a loss.
func witnessFiles(t *testing.T, o *origin, r feed.Ratchet) map[string][]byte {
	t.Helper()
	ok := func(b []byte, err error) []byte {
		t.Helper()
		must(t, err)
		return b
	}
	cosigner, _ := testKey(t, "MLI/feed/1", "online MLI")
	head := ok(feed.HeadHash(o.id, 1, r.Size, r.Root))
	w := feed.Witness{
		Leaf: feed.HeadsLeaf{Time: testTime, Heads: [][]byte{head}}, Size: r.Size, Root: r.Root, Proof: [][]byte{}, Inclusion: [][]byte{}, FeedProof: [][]byte{}, Others: [][]byte{},
	}
	w.Note = ok(feed.Heads{Origin: "SEN", Epoch: 1, Size: 1, Root: ok(w.Leaf.Hash()), Issued: testTime}.Sign(o.online))
	bucket := feed.Bucket(string(vectorPerson().ID))
	held := feed.HeldBucket{Number: bucket, Proof: o.live.Proof(bucket)}
	for _, it := range o.items {
		if it.Leaf != nil && it.Leaf.Record == string(vectorPerson().ID) {
			held.Records = append(held.Records, feed.HeldRecord{ID: it.Leaf.Record, Item: it})
		}
	}
	return map[string][]byte{
		"cosigned.txt": ok(feed.Cosign(o.checkpoint(1), []string{o.vkey}, cosigner)), "witness.cbor": ok(w.Encode()),
		"handin.cbor": ok(feed.HandIn{Checkpoint: o.checkpoint(1), Buckets: []feed.HeldBucket{held}, Last: true}.Encode()),
	}
}

// TestWitnessVectors checks these files as the two sides do.
func TestWitnessVectors(t *testing.T) {
	read := func(name string) []byte {
		t.Helper()
		b, err := os.ReadFile(vectorDir + name)
		must(t, err)
		return b
	}
	v := readVectors(t)
	r, err := feed.DecodeRatchet(read("ratchet.cbor"))
	must(t, err)
	w, err := feed.DecodeWitness(read("witness.cbor"))
	must(t, err)
	if h, err := w.Check(r, feed.Heads{}); err != nil || h.Size != 1 {
		t.Errorf("witness: %v", err)
	}
	h, err := feed.DecodeHandIn(read("handin.cbor"))
	must(t, err)
	if _, got, err := h.Open(r.Feed, []string{v.FeedKey}, 1, 2); err != nil || len(got[0]) != 1 || got[0][0].Entry == nil {
		t.Errorf("what is handed in: %v", err)
	}
	_, theirs := testKey(t, "MLI/feed/1", "online MLI")
	offline, public := testKey(t, "MLI/country/1", "country MLI")
	country := feed.Country{Threshold: 1, Keys: []string{public}}
	cert, err := feed.Certificate{Origin: "MLI", Serial: 1, Country: country, Keys: []feed.FeedKey{{Key: theirs, From: 1, To: 1, Until: testTime}}}.Sign(offline)
	must(t, err)
	if c, err := feed.Cosigned(read("cosigned.txt"), []string{v.FeedKey}, cert, "MLI", country); err != nil || c.Size != r.Size {
		t.Errorf("cosigned: %v", err)
	}
	if _, err := feed.Cosigned(read("checkpoint.txt"), []string{v.FeedKey}, cert, "MLI", country); feed.ReasonOf(err) != feed.BadSignature {
		t.Errorf("without the second signature: %v", err)
	}
}
