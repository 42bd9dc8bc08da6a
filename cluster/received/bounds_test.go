package received_test

import (
	"fmt"
	"testing"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// TestEmptiedInSteps: a partner that takes a long list back at once holds up no command
// for long: some thousand records go with each.
func TestEmptiedInSteps(t *testing.T) {
	private, public := feedtest.Recipient(t)
	o := feedtest.New(t, fromMali, public)
	pins := received.Pins{Origin: "MLI", Own: "SEN", Country: o.Country, Recipient: private, Quota: 1 << 30}
	m := &memory{buckets: map[int][]registry.ReceivedRecord{}, chunks: map[int][]byte{}}
	part := func(t feed.PartType, data []byte) command.ReceivedPart {
		return command.ReceivedPart{Type: uint8(t), Data: data}
	}
	o.Put(feedtest.Person("MLI", 1), feedtest.Shown)
	o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", 1).ID), 2)
	frame, _ := o.Frame(0, 2)
	if _, err := take(m, pins, []command.ReceivedPart{
		part(feed.PartCertificate, o.Certificate(1)), part(feed.PartCheckpoint, o.Checkpoint()), part(feed.PartKey, o.WrappedKey()), part(feed.PartFrame, frame),
	}); err != nil {
		t.Fatal(err)
	}
	const many = 10_000
	for n := range many {
		id := string(watchlist.NewEntryID("MLI", fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", n)))
		b := feed.Bucket(id)
		m.buckets[b] = append(m.buckets[b], registry.ReceivedRecord{
			ID: id, Kind: uint8(feed.KindEntry), Hash: feedtest.Secret(id), Revision: 1, Expires: feedtest.Time + 1e9, Bytes: 1,
		})
	}
	m.kept.Live, m.kept.Entries, m.kept.Bytes = many, many, many
	steps := 0
	for more := true; more; steps++ {
		tk, err := take(m, pins, []command.ReceivedPart{part(feed.PartTable, o.Live.Table())})
		if err != nil {
			t.Fatal(err)
		}
		if n := len(tk.Copies()); n > 5000 {
			t.Fatalf("%d copies in one step", n)
		}
		more = tk.More
	}
	if steps < 3 || m.kept.Entries != 0 || m.kept.Live != 0 {
		t.Errorf("%d entries after %d steps", m.kept.Entries, steps)
	}
}

// TestFullBucket: a partner can't heap its records in one bucket, which is written whole
// with each change.
func TestFullBucket(t *testing.T) {
	m, pins, parts := world(t)
	b := feed.Bucket(string(feedtest.Person("MLI", 7).ID))
	for n := range 1100 {
		m.buckets[b] = append(m.buckets[b], registry.ReceivedRecord{ID: fmt.Sprintf("MLI-0000%04d", n), Kind: uint8(feed.KindEntry), Hash: feedtest.Secret("x")})
	}
	if _, err := take(m, pins, parts[4:5]); feed.ReasonOf(err) != feed.Flood {
		t.Errorf("a full bucket takes more: %v", err)
	}
}
