package feed_test

import (
	"bytes"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"testing"

	"vigie/watchlist/feed"
)

// returnedVector is what opens returned.bin, a file that goes the other way: Mali's list for
// Senegal, and behind it what Mali says of Senegal's feed.
type returnedVector struct {
	Feed                                     string
	CountryKeys                              []string
	Threshold                                int
	ContentKey, RecipientPrivate, WrappedKey string
}

// returnedFile makes returned.bin with the keys that were drawn once. files has what Mali
// verified, and what it holds.
func returnedFile(t *testing.T, v returnedVector, files map[string][]byte) ([]byte, returnedVector) {
	t.Helper()
	mali := newOrigin(t, "MLI/partner/SEN/fedcba9876543210")
	if v.WrappedKey == "" {
		private, public, err := feed.NewRecipientKey()
		must(t, err)
		wrapped, err := feed.WrapKey(public, mali.id, 1, 1, mali.content)
		must(t, err)
		v.RecipientPrivate, v.WrappedKey = hex.EncodeToString(private), hex.EncodeToString(wrapped)
	}
	v.Feed, v.CountryKeys, v.Threshold, v.ContentKey = string(mali.id), mali.roots.Keys, mali.roots.Threshold, hex.EncodeToString(mali.content)
	wrapped := unhex(t, v.WrappedKey)
	key, err := feed.PublishKey(mali.id, 1, wrapped, 0, testTime)
	must(t, err)
	mali.add(key.Leaf, key.Hash, key.Item)
	r, err := feed.DecodeRatchet(files["ratchet.cbor"])
	must(t, err)
	verified, err := feed.WitnessRequest{Epoch: r.Epoch, Size: r.Size, Cosigned: files["cosigned.txt"], Certificate: mali.certificate(1)}.Encode()
	must(t, err)
	h, err := feed.DecodeHandIn(files["handin.cbor"])
	must(t, err)
	held, err := mali.codec.SealHandIn(h, mali.id, 1, 1, mali.content)
	must(t, err)
	return container(t, map[string][]byte{
		"certificate.txt": mali.certificate(1), "checkpoint.txt": mali.checkpoint(1), "revocations.bin": mali.revocations(0), "frame.bin": first(mali.frame(0)),
	}, wrapped, filePart{feed.PartVerified, verified}, filePart{feed.PartHeld, held}), v
}

// TestReturnedVector reads returned.bin as Senegal does, which has Mali's keys and its own.
func TestReturnedVector(t *testing.T) {
	v := readVectors(t)
	b, err := os.ReadFile(vectorDir + "returned.bin")
	must(t, err)
	file := map[feed.PartType][]byte{}
	cr, err := feed.NewContainerReader(bytes.NewReader(b))
	for err == nil {
		var typ feed.PartType
		var part []byte
		if typ, part, err = cr.Next(); err == nil {
			file[typ] = part
		}
	}
	if !errors.Is(err, io.EOF) {
		t.Fatal(err)
	}
	country := feed.Country{Threshold: v.Returned.Threshold, Keys: v.Returned.CountryKeys}
	id, private, wrapped := feed.ID(v.Returned.Feed), unhex(t, v.Returned.RecipientPrivate), file[feed.PartKey][4:]
	x := &receiver{t: t, live: feed.NewLive(), rev: map[string]uint64{}, clock: feed.Clock{Now: testTime, Trusted: true}, lim: feed.DefaultLimits()}
	x.r, err = feed.Pair(id, country)
	x.must(err)
	x.codec, err = feed.NewCodec()
	x.must(err)
	key, err := feed.UnwrapKey(private, id, 1, 1, wrapped)
	x.must(err)
	x.keys = feed.ContentKeys{1: key}
	x.must(x.certificate(file[feed.PartCertificate]))
	_, err = x.checkpoint(file[feed.PartCheckpoint], nil)
	x.must(err)
	x.must(x.frame(file[feed.PartFrame], nil))
	x.must(x.r.CheckState(x.live.Root()))

	q, err := feed.DecodeWitnessRequest(file[feed.PartVerified])
	x.must(err)
	c, err := feed.Cosigned(q.Cosigned, []string{v.FeedKey}, q.Certificate, id.Origin(), country)
	if err != nil || string(c.Feed) != v.Feed || c.Size != q.Size || hex.EncodeToString(c.Root) != v.Root {
		t.Errorf("signed under what was verified: %+v, %v", c, err)
	}
	h, err := x.codec.OpenHandIn(file[feed.PartHeld], id, wrapped, private)
	x.must(err)
	_, got, err := h.Open(feed.ID(v.Feed), []string{v.FeedKey}, 1, 2)
	if err != nil || !h.Last || len(got) != 1 || len(got[0]) != 1 || got[0][0].Entry == nil || got[0][0].Entry.ID != vectorPerson().ID {
		t.Errorf("given back: %+v, %v", got, err)
	}
	if _, err := x.codec.OpenHandIn(file[feed.PartHeld], feed.ID(v.Feed), wrapped, private); feed.ReasonOf(err) == "" {
		t.Errorf("opened as a part of another feed: %v", err)
	}
}
