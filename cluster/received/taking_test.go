package received_test

import (
	"strings"
	"testing"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// memory is a Store and a Writer.
type memory struct {
	kept    *registry.Received
	buckets map[int][]registry.ReceivedRecord
	chunks  map[int][]byte
	staged  []byte
}

func (m *memory) Received(watchlist.Country) (registry.Received, error) {
	if m.kept == nil {
		return registry.Received{}, watchlist.ErrNotFound
	}
	return *m.kept, nil
}

func (m *memory) ReceivedBucket(_ watchlist.Country, n int) ([]registry.ReceivedRecord, error) {
	return append([]registry.ReceivedRecord(nil), m.buckets[n]...), nil
}

func (m *memory) ReceivedChunk(_ watchlist.Country, n int) ([]byte, error) {
	return append([]byte(nil), m.chunks[n]...), nil
}

func (m *memory) ReceivedStaged(watchlist.Country) ([]byte, error) { return m.staged, nil }

func (m *memory) PutReceived(r registry.Received) error { m.kept = &r; return nil }

func (m *memory) PutReceivedBucket(_ watchlist.Country, n int, list []registry.ReceivedRecord) error {
	m.buckets[n] = list
	return nil
}

func (m *memory) PutReceivedChunk(_ watchlist.Country, n int, b []byte) error {
	m.chunks[n] = b
	return nil
}

func (m *memory) DropReceivedPieces(watchlist.Country) error { m.staged = nil; return nil }

const fromMali = feed.ID("MLI/partner/SEN/0123456789abcdef")

// world is a partner of five entries that were taken over, and five more.
func world(t testing.TB) (*memory, received.Pins, []command.ReceivedPart) {
	t.Helper()
	private, public := feedtest.Recipient(t)
	o := feedtest.New(t, fromMali, public)
	pins := received.Pins{Origin: "MLI", Own: "SEN", Country: o.Country, Recipient: private, Quota: 1 << 30}
	m := &memory{buckets: map[int][]registry.ReceivedRecord{}, chunks: map[int][]byte{}}
	part := func(t feed.PartType, data, proof []byte) command.ReceivedPart {
		return command.ReceivedPart{Type: uint8(t), Data: data, Proof: proof}
	}
	for n := range 5 {
		o.Put(feedtest.Person("MLI", n), feedtest.Shown)
	}
	first := []command.ReceivedPart{part(feed.PartCertificate, o.Certificate(1), nil), part(feed.PartCheckpoint, o.Checkpoint(), nil), part(feed.PartKey, o.WrappedKey(), nil)}
	frame, _ := o.Frame(0, 5)
	if _, err := take(m, pins, append(first, part(feed.PartFrame, frame, nil))); err != nil || m.kept.Entries != 5 {
		t.Fatalf("%d copies: %v", m.kept.Entries, err)
	}
	for n := 5; n < 10; n++ {
		o.Put(feedtest.Person("MLI", n), feedtest.Shown)
	}
	o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", 1).ID), 2)
	checkpoint := part(feed.PartCheckpoint, o.Checkpoint(), o.Proof(5, o.Size()))
	if _, err := take(m, pins, []command.ReceivedPart{checkpoint}); err != nil {
		t.Fatal(err)
	}
	frame, _ = o.Frame(5, o.Size())
	return m, pins, append(first, checkpoint, part(feed.PartFrame, frame, nil), part(feed.PartRevocations, o.Revocations(5), nil),
		part(feed.PartFrontier, o.Frontier(), nil), part(feed.PartTable, o.Live.Table(), nil), part(feed.PartBucket, o.Bucket(feed.Bucket(string(feedtest.Person("MLI", 7).ID))), o.Proof(1, 5)))
}

// take takes parts over and writes what they give.
func take(m *memory, pins received.Pins, parts []command.ReceivedPart) (*received.Taking, error) {
	t, err := received.Begin(m, pins, string(fromMali), feed.Clock{Now: feedtest.Time, Trusted: true})
	if err != nil {
		return nil, err
	}
	if err := t.Take(parts); err != nil {
		return nil, err
	}
	return t, t.Write(m)
}

// TestBegin: who may begin a feed, and with which id.
func TestBegin(t *testing.T) {
	m, pins, _ := world(t)
	begin := func(m *memory, pins received.Pins, id string) feed.Reason {
		_, err := received.Begin(m, pins, id, feed.Clock{Now: feedtest.Time})
		return feed.ReasonOf(err)
	}
	if r := begin(m, pins, "MLI/partner/SEN/ffffffffffffffff"); r != feed.WrongFeed {
		t.Errorf("another pairing: %q", r)
	}
	for name, id := range map[string]string{
		"of another origin": "GMB/partner/SEN/0123456789abcdef", "to another country": "MLI/partner/GMB/0123456789abcdef", "to a post": "MLI/post/SEN/0123456789abcdef", "none": "",
	} {
		if r := begin(&memory{}, pins, id); r != feed.WrongFeed {
			t.Errorf("a feed %s: %q", name, r)
		}
	}
	pins.Own = "MLI"
	if r := begin(&memory{}, pins, "MLI/partner/MLI/0123456789abcdef"); r != feed.WrongFeed {
		t.Errorf("a feed to oneself: %q", r)
	}
}

// FuzzTake: whatever a partner sends is taken over or refused for a reason, and changes
// nothing but the partner's own records.
func FuzzTake(f *testing.F) {
	m, pins, parts := world(f)
	for _, p := range parts {
		f.Add(p.Type, p.Data, p.Proof)
	}
	f.Fuzz(func(t *testing.T, kind uint8, data, proof []byte) {
		tk, err := received.Begin(m, pins, string(fromMali), feed.Clock{Now: feedtest.Time, Trusted: true})
		if err != nil {
			t.Fatal(err)
		}
		if err := tk.Take([]command.ReceivedPart{{Type: kind, Data: data, Proof: proof}}); err != nil {
			if feed.ReasonOf(err) == "" {
				t.Fatalf("no reason: %v", err)
			}
			return
		}
		for _, c := range tk.Copies() {
			if !strings.HasPrefix(c.ID, "MLI-") {
				t.Fatal("a record of another country")
			}
		}
	})
}
