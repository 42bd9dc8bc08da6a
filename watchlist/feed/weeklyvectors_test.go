package feed_test

import (
	"bytes"
	"errors"
	"os"
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/feed"
)

var vectorGrounds = feed.Grounds{LegalBasis: "Specimen Act 12", Offence: "specimen", CaseReference: "SPECIMEN"}

// writeWeeklyParts makes weekly.bin.
func writeWeeklyParts(t *testing.T, o *origin, leaves []feed.Published, d feed.Disclosure) []byte {
	x := &receiver{t: t}
	bytesOf := func(b []byte, err error) []byte {
		x.must(err)
		return b
	}
	frontier, err := feed.Frontier(o.tree, 3)
	x.must(err)
	hashes := feed.LeafHashes{From: 3, Frontier: frontier}
	for _, leaf := range leaves[3:] {
		hashes.Hashes = append(hashes.Hashes, leaf.Hash)
	}
	ended := o.gone[0]
	ended.End, ended.Grounds = watchlist.AlertEnd{Kind: watchlist.EndExecuted, Corrected: 2}, vectorGrounds
	set := feed.RevocationSet{Feed: o.id, Epoch: 1, Size: o.size(), Records: []feed.Revocation{ended}}
	var out bytes.Buffer
	w, err := feed.NewContainerWriter(&out)
	x.must(err)
	x.must(w.Add(feed.PartConsistency, hashes.Encode()))
	x.must(w.Add(feed.PartConsistency, bytesOf(feed.SignReader(o.id, feed.BodiesV6, o.online))))
	x.must(w.Add(feed.PartConsistency, bytesOf(set.Sign(o.codec, 1, o.content, o.online))))
	x.must(w.Add(feed.PartConsistency, nil))
	for _, p := range []filePart{
		{feed.PartDisclosures, bytesOf(feed.Disclosures{UpTo: 9, List: []feed.Disclosure{d}}.Encode())},
		{feed.PartPhoto, []byte(d.Leaf.Record + "\nspecimen")},
	} {
		x.must(w.Add(p.t, bytesOf(o.codec.SealEnclosure(p.t, p.b, o.id, 1, 1, o.content))))
	}
	x.must(w.Close())
	return out.Bytes()
}

func TestWeeklyVector(t *testing.T) {
	v, x := readVectors(t), &receiver{t: t}
	file, errFile := os.ReadFile(vectorDir + "weekly.bin")
	kept, errKept := os.ReadFile(vectorDir + "ratchet.cbor")
	r, errRatchet := feed.DecodeRatchet(kept)
	codec, errCodec := feed.NewCodec()
	parts, errParts := feed.NewContainerReader(bytes.NewReader(file))
	x.must(errors.Join(errFile, errKept, errRatchet, errCodec, errParts))
	keys := feed.ContentKeys{1: unhex(t, v.ContentKey)}
	next := func() []byte {
		_, b, err := parts.Next()
		x.must(err)
		return b
	}

	encoded := next()
	hashes, _ := feed.ParseLeafHashes(encoded)
	if proof, _ := hashes.Prove(3); !slices.Equal(hexes(proof), v.ConsistencyFrom3) {
		t.Errorf("the proof is %x", proof)
	}
	for size := range uint64(10) {
		if _, ok := hashes.Prove(size); ok != (size >= 3 && size <= 7) {
			t.Errorf("a proof from %d: %t", size, ok)
		}
		short, _ := feed.ParseLeafHashes(hashes.SkipTo(size).Encode())
		if isCovered := size >= 3 && size <= 7; isCovered != (short.From == size) {
			t.Errorf("after a skip to %d the hashes begin at %d", size, short.From)
		}
		for from := size; from <= 7; from++ {
			want, _ := hashes.Prove(from)
			if proof, _ := short.Prove(from); !slices.Equal(hexes(proof), hexes(want)) {
				t.Errorf("after a skip to %d the proof from %d is %x", size, from, proof)
			}
		}
	}
	for length := range encoded {
		cut, _ := feed.ParseLeafHashes(encoded[:length])
		if proof, _ := cut.Prove(3); slices.Equal(hexes(proof), v.ConsistencyFrom3) {
			t.Errorf("%d bytes give the proof", length)
		}
	}

	reader := next()
	_, isForgeryTaken := r.OpenReader(bytes.Replace(reader, []byte("bodies 6"), []byte("bodies 7"), 1))
	if version, ok := r.OpenReader(reader); !ok || version != feed.BodiesV6 || isForgeryTaken {
		t.Errorf("version %d, %t, forgery taken: %t", version, ok, isForgeryTaken)
	}
	set, err := r.AcceptRevocations(codec, next(), keys)
	if err != nil || set.Records[0].End.Corrected != 2 || set.Records[0].Grounds != vectorGrounds {
		t.Errorf("%+v, %v", set, err)
	}
	next()
	plain, err := codec.OpenEnclosure(feed.PartDisclosures, next(), r.Feed, keys)
	x.must(err)
	page, err := feed.ParseDisclosures(plain)
	x.must(err)
	x.must(page.List[0].Verify(unhex(t, v.Leaves[4].Hash)))
	if photo, err := codec.OpenEnclosure(feed.PartPhoto, next(), r.Feed, keys); string(photo) != v.Leaves[4].Record+"\nspecimen" {
		t.Errorf("%q, %v", photo, err)
	}
}
