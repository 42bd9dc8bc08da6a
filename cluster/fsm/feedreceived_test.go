package fsm_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

const fromMali = feed.ID("MLI/partner/SEN/0123456789abcdef")

// partnered is a node whose cluster is paired with a made-up Mali.
type partnered struct {
	one
	mali *feedtest.Origin
}

func newPartnered(t *testing.T) *partnered {
	t.Helper()
	private, public := feedtest.Recipient(t)
	p := &partnered{one: newOne(t), mali: feedtest.New(t, fromMali, public)}
	p.pairWith(p.node, p.mali, private)
	return p
}

// pairWith writes what pairing leaves in the registry.
func (p *partnered) pairWith(n *node, o *feedtest.Origin, private []byte) {
	p.journal.last++
	err := n.reg.Update(p.journal.last, 1, func(tx *registry.Tx) error {
		card := watchlist.PartnerCard{Country: o.ID.Origin(), CountryKeys: o.Country.Keys, Threshold: o.Country.Threshold}
		return errors.Join(registry.Partners.Put(tx, watchlist.Partner{Card: card}),
			registry.Border.Put(tx, watchlist.Border{Recipient: private}))
	})
	must(p.node.t, err)
}

func part(t feed.PartType, data, proof []byte) command.ReceivedPart {
	return command.ReceivedPart{Type: uint8(t), Data: data, Proof: proof}
}

// ratchet is what the node has accepted.
func (p *partnered) kept() (registry.Received, feed.Ratchet) {
	p.node.t.Helper()
	all, err := registry.ReceivedFeeds.List(p.reg)
	if err != nil || len(all) > 1 {
		p.node.t.Fatalf("%d feeds are kept: %v", len(all), err)
	}
	if len(all) == 0 {
		return registry.Received{}, feed.Ratchet{}
	}
	r, err := feed.DecodeRatchet(all[0].Ratchet)
	must(p.node.t, err)
	return all[0], r
}

func (p *partnered) parts(parts ...command.ReceivedPart) command.ReceivedParts {
	return command.ReceivedParts{Origin: "MLI", Feed: string(fromMali), Parts: parts, ClockTrusted: true}
}

// news are the parts that bring the node to the origin's present size.
func (p *partnered) news() []command.ReceivedPart {
	_, r := p.kept()
	from, at := r.Size, r.Size
	if h, ok := r.HeadCheckpoint(); ok {
		from = h.Size
	}
	out := []command.ReceivedPart{}
	if r.Serial == 0 {
		out = append(out, part(feed.PartCertificate, p.mali.Certificate(1), nil))
	}
	out = append(out, part(feed.PartCheckpoint, p.mali.Checkpoint(), p.mali.Proof(from, p.mali.Size())))
	if r.Serial == 0 {
		out = append(out, part(feed.PartKey, p.mali.WrappedKey(), nil))
	}
	for at < p.mali.Size() {
		b, end := p.mali.Frame(at, p.mali.Size())
		out, at = append(out, part(feed.PartFrame, b, p.mali.Proof(end, p.mali.Size()))), end
	}
	return out
}

// TestReceivedFeed: an entry, a report, a change and a withdrawal of a partner arrive
// as copies without what was withheld, and leave again.
func TestReceivedFeed(t *testing.T) {
	p := newPartnered(t)
	a, b := feedtest.Person("MLI", 1), feedtest.Person("MLI", 2)
	p.mali.Put(a, feedtest.Shown)
	p.mali.Put(b, feedtest.Shown)
	p.mali.Report(feedtest.Stolen("MLI", 1))
	p.want(command.OK, p.parts(p.news()...))
	k, _ := p.kept()
	if k.Live != 3 || k.Entries != 2 || k.Reports != 1 || k.VerifiedAt != p.mali.Now || k.Due <= k.VerifiedAt {
		t.Fatalf("kept: %+v", k)
	}
	e, err := p.reg.Entry(a.ID)
	if err != nil || e.Names[0].Full != a.Names[0].Full || e.Facts != "" || e.CaseReference != "" || e.Faces[0].Photo != "" || !bytes.Equal(e.Faces[0].Template, a.Faces[0].Template) {
		t.Fatalf("the copy is another: %v", err)
	}
	if len(p.index.revisions) != 2 {
		t.Errorf("the index has %d entries", len(p.index.revisions))
	}

	// Only the origin changes an entry, also here.
	own := create(1)
	own.Entry = *e.Clone()
	p.want(command.ForeignOrigin, own)

	a.Revision, a.Names[0].Full = 2, "Specimen Change"
	p.mali.Put(a, feedtest.Shown)
	p.mali.Withdraw(feed.KindEntry, string(b.ID), 2)
	p.mali.Withdraw(feed.KindReport, string(feedtest.Stolen("MLI", 1).ID), 2)
	p.mali.Now += 1000
	p.want(command.OK, p.parts(p.news()...))
	if e, err = p.reg.Entry(a.ID); err != nil || e.Names[0].Full != "Specimen Change" || p.index.revisions[a.ID] != 2 {
		t.Errorf("the change is not there: %v", err)
	}
	if _, err := p.reg.Entry(b.ID); !errors.Is(err, watchlist.ErrNotFound) || len(p.index.revisions) != 1 {
		t.Errorf("the withdrawn entry is still here: %v", err)
	}
	if k, _ := p.kept(); k.Live != 1 || k.Entries != 1 || k.Reports != 0 || k.VerifiedAt != p.mali.Now {
		t.Errorf("kept: %+v", k)
	}
	if err := p.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestReceivedEnds: a copy ends by its own end date without any contact, and stays in
// the state root until its owner takes it back.
func TestReceivedEnds(t *testing.T) {
	p := newPartnered(t)
	a := feedtest.Person("MLI", 1)
	a.ReviewBy, a.ExpiresAt = start+5000, start+5000
	p.mali.Put(a, feedtest.Shown)
	p.mali.Put(feedtest.Person("MLI", 2), feedtest.Shown)
	p.want(command.OK, p.parts(p.news()...))
	p.now = start + 4000
	p.want(command.NotFound, command.ReceivedMark{Origin: "GMB"})
	if _, err := p.reg.Entry(a.ID); err != nil {
		t.Fatal("gone too early", err)
	}
	p.now = start + 5001
	p.want(command.NotFound, command.ReceivedMark{Origin: "GMB"})
	if _, err := p.reg.Entry(a.ID); !errors.Is(err, watchlist.ErrNotFound) || len(p.index.revisions) != 1 {
		t.Fatalf("the entry outlived its end: %v", err)
	}
	p.mali.Put(feedtest.Person("MLI", 3), feedtest.Shown)
	p.mali.Now += 10_000
	p.want(command.OK, p.parts(p.news()...))
	if k, _ := p.kept(); k.Live != 3 || k.Entries != 2 || k.VerifiedAt != p.mali.Now {
		t.Errorf("kept: %+v", k)
	}
}

// TestReceivedRevocations: a copy that a revocation set names is gone before the leaves
// arrive, and no older leaf brings it back.
func TestReceivedRevocations(t *testing.T) {
	p := newPartnered(t)
	for n := range 5 {
		p.mali.Put(feedtest.Person("MLI", n), feedtest.Shown)
	}
	p.want(command.OK, p.parts(p.news()...))
	e := feedtest.Person("MLI", 2)
	e.Revision = 2
	p.mali.Put(e, feedtest.Shown) // a leaf that lies before the withdrawal
	p.mali.Withdraw(feed.KindEntry, string(e.ID), 3)
	size := p.mali.Size()
	p.want(command.OK, p.parts(part(feed.PartCheckpoint, p.mali.Checkpoint(), p.mali.Proof(5, size)), part(feed.PartRevocations, p.mali.Revocations(5), nil)))
	gone := func(when string) {
		t.Helper()
		if _, err := p.reg.Entry(e.ID); !errors.Is(err, watchlist.ErrNotFound) {
			t.Fatalf("%s: the revoked entry is here: %v", when, err)
		}
	}
	gone("revoked")
	if k, r := p.kept(); k.Live != 5 || k.Entries != 4 || r.Size != 5 {
		t.Errorf("kept: %+v", k)
	}
	p.want(command.OK, p.parts(part(feed.PartFrame, p.mali.Box(5, p.mali.Items[5:6]), p.mali.Proof(6, size))))
	gone("older leaf")
	p.want(command.OK, p.parts(part(feed.PartFrame, p.mali.Box(6, p.mali.Items[6:7]), nil)))
	gone("all leaves")
	if k, _ := p.kept(); k.Live != 4 || k.Entries != 4 || k.VerifiedAt != p.mali.Now {
		t.Errorf("kept: %+v", k)
	}
}

// TestReceivedState: a new partner's state comes by bucket, in pieces where it is too
// long for one command, and leaves go on from there.
func TestReceivedState(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPartnered(t)
	for n := range 300 {
		p.mali.Put(feedtest.Person("MLI", n), feedtest.Shown)
	}
	size := p.mali.Size()
	p.want(command.OK, p.parts(
		part(feed.PartCertificate, p.mali.Certificate(1), nil), part(feed.PartCheckpoint, p.mali.Checkpoint(), nil),
		part(feed.PartKey, p.mali.WrappedKey(), nil), part(feed.PartFrontier, p.mali.Frontier(), nil)))
	table := p.mali.Live.Table()
	var some []command.ReceivedPart
	for n := range feed.Buckets {
		if len(p.mali.Live.Records(n)) == 0 {
			continue
		}
		proof, err := feed.NewTableProver(table).Proof(n)
		must(t, err)
		if some = append(some, part(feed.PartBucket, p.mali.Bucket(n), feed.JoinHashes(proof))); len(some) < 40 {
			continue
		}
		if k, _ := p.kept(); k.VerifiedAt != 0 {
			t.Fatal("a part of a state passes for the whole")
		}
		p.want(command.OK, p.parts(some...))
		some = nil
	}
	p.want(command.OK, p.parts(some...))
	k, r := p.kept()
	if k.Entries != 300 || k.VerifiedAt != p.mali.Now || r.Unsynced || r.Size != size {
		t.Fatalf("kept: %+v", k)
	}
	for n := range 256 {
		e := feedtest.Person("MLI", n)
		e.Revision = 2
		p.mali.Put(e, feedtest.Shown)
	}
	frame, end := p.mali.Frame(size, p.mali.Size())
	p.want(command.OK, p.parts(part(feed.PartCheckpoint, p.mali.Checkpoint(), p.mali.Proof(size, p.mali.Size()))))
	if len(frame) <= command.MaxEncoded {
		t.Fatalf("the frame has %d bytes, too few to be staged", len(frame))
	}
	sum := sha256.Sum256(frame)
	staged := command.ReceivedPart{Type: uint8(feed.PartFrame), Staged: sum[:], Proof: p.mali.Proof(end, p.mali.Size())}
	p.stage(frame, len(frame)/2)
	if r := p.do(p.parts(staged)); r.Code != command.FeedRefused {
		t.Fatalf("half a frame: %s", r.Code)
	}
	p.stage(frame, len(frame))
	p.want(command.OK, p.parts(staged))
	if k, r := p.kept(); r.Size != end || k.Staged.Size != 0 {
		t.Errorf("kept: %+v", k)
	}
	if err := p.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}

// stage sends the first n bytes of a part in pieces.
func (p *partnered) stage(b []byte, n int) {
	p.node.t.Helper()
	sum := sha256.Sum256(b)
	for at := 0; at < n; at += 60_000 {
		p.want(command.OK, command.ReceivedPiece{Origin: "MLI", Sum: sum[:], Size: uint32(len(b)), Offset: uint32(at), Data: b[at:min(at+60_000, n)]})
	}
}

// TestReceivedMark: a feed in quarantine serves on, until something of it is accepted.
func TestReceivedMark(t *testing.T) {
	p := newPartnered(t)
	p.want(command.OK, create(1))
	for n := range 20 {
		p.mali.Put(feedtest.Person("MLI", n), feedtest.Shown)
	}
	p.want(command.OK, p.parts(p.news()...))
	p.want(command.OK, command.ReceivedMark{Origin: "MLI", Reason: "rollback"})
	if k, _ := p.kept(); k.Quarantine.Reason != "rollback" || p.reg.Count() != 21 {
		t.Fatalf("quarantine: %+v, %d entries", k.Quarantine, p.reg.Count())
	}
	p.want(command.NotFound, command.ReceivedPurge{Origin: "MLI"})
	p.mali.Now++
	p.want(command.OK, p.parts(p.news()...))
	if k, _ := p.kept(); k.Quarantine.Reason != "" || k.LastQuarantine.Reason != "rollback" {
		t.Errorf("quarantine: %+v, last %+v", k.Quarantine, k.LastQuarantine)
	}
}

// TestReceivedRemoval: removing a partner deletes what came from it and nothing else,
// in several steps when it is much, and says what was held.
func TestReceivedRemoval(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPartnered(t)
	p.want(command.OK, create(1))
	const many = 4200 // more than one command deletes
	for n := range many {
		p.mali.Put(feedtest.Person("MLI", n), feedtest.Shown)
	}
	p.want(command.OK, p.parts(part(feed.PartCertificate, p.mali.Certificate(1), nil), part(feed.PartCheckpoint, p.mali.Checkpoint(), nil), part(feed.PartKey, p.mali.WrappedKey(), nil)))
	for {
		_, r := p.kept()
		if r.Size == many {
			break
		}
		frame, end := p.mali.Frame(r.Size, many)
		sum := sha256.Sum256(frame)
		p.stage(frame, len(frame))
		p.want(command.OK, p.parts(command.ReceivedPart{Type: uint8(feed.PartFrame), Staged: sum[:], Proof: p.mali.Proof(end, many)}))
	}
	h := p.want(command.OK, command.PartnerDrop{Country: "MLI"}).Held
	if h == nil || h.Entries != many || h.Left == 0 || h.Size != many || !bytes.Equal(h.State, p.mali.Live.Root()) || h.VerifiedAt != p.mali.Now {
		t.Fatalf("what was held: %+v", h)
	}
	p.want(command.NotFound, p.parts())
	for r := (command.Result{More: true}); r.More; {
		r = p.want(command.OK, command.ReceivedPurge{Origin: "MLI"})
	}
	if k, _ := p.kept(); k.Feed != "" || p.reg.Count() != 1 || len(p.index.revisions) != 1 {
		t.Errorf("left over: %d entries, %d in the index", p.reg.Count(), len(p.index.revisions))
	}
	p.want(command.NotFound, command.ReceivedPurge{Origin: "MLI"})
	if err := p.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}

// hostile are parts that must change nothing, by the reason that they are refused for.
func (p *partnered) hostile() map[string]struct {
	reason feed.Reason
	parts  []command.ReceivedPart
} {
	type c = struct {
		reason feed.Reason
		parts  []command.ReceivedPart
	}
	size := p.mali.Size()
	good, end := p.mali.Frame(10, size)
	checkpoint := part(feed.PartCheckpoint, p.mali.Checkpoint(), p.mali.Proof(10, size))
	frame := func(b, proof []byte) []command.ReceivedPart {
		return []command.ReceivedPart{checkpoint, part(feed.PartFrame, b, proof)}
	}
	flipped := bytes.Clone(good)
	flipped[len(flipped)/2] ^= 1
	foreign := feedtest.New(p.node.t.(*testing.T), "GMB/partner/SEN/0123456789abcdef", nil)
	foreign.Put(feedtest.Person("GMB", 1), feedtest.Shown)
	older := p.mali.Statement()
	older.Size, older.Live = 3, 3
	wrong := p.mali.Statement()
	wrong.Root = feedtest.Secret("another history")
	swapped := append([]feed.Item{p.mali.Items[11], p.mali.Items[10]}, p.mali.Items[12:]...)
	return map[string]c{
		"bit flip":          {feed.Malformed, frame(flipped, nil)},
		"truncated":         {feed.Malformed, frame(good[:len(good)-5], nil)},
		"empty":             {feed.Malformed, frame(nil, nil)},
		"omission":          {feed.RootMismatch, frame(p.mali.Box(10, p.mali.Items[10:end-1]), nil)},
		"reordering":        {feed.Regressed, frame(p.mali.Box(10, swapped), nil)},
		"gap":               {feed.Gap, frame(p.mali.Box(12, p.mali.Items[12:]), nil)},
		"foreign feed":      {feed.WrongFeed, frame(foreign.Box(0, foreign.Items), nil)},
		"foreign signature": {feed.BadSignature, []command.ReceivedPart{part(feed.PartCheckpoint, foreign.Checkpoint(), nil)}},
		"rollback":          {feed.Rollback, []command.ReceivedPart{part(feed.PartCheckpoint, p.mali.Sign(older), nil)}},
		"another history":   {feed.Inconsistent, []command.ReceivedPart{part(feed.PartCheckpoint, p.mali.Sign(wrong), p.mali.Proof(10, size))}},
		"bucket at random":  {feed.StateMismatch, []command.ReceivedPart{part(feed.PartBucket, p.mali.Bucket(1), p.mali.Proof(1, 10))}},
		"unknown part":      {feed.Malformed, []command.ReceivedPart{{Type: 99}}},
		"good, then bad":    {feed.Malformed, append(frame(good, nil), command.ReceivedPart{Type: 99})},
		"not staged":        {feed.Gap, []command.ReceivedPart{{Type: uint8(feed.PartFrame), Staged: feedtest.Secret("x")}}},
	}
}

// TestHostileParts: whatever is refused leaves the registry as it was, but for the
// clock.
func TestHostileParts(t *testing.T) {
	p := newPartnered(t)
	for n := range 10 {
		p.mali.Put(feedtest.Person("MLI", n), feedtest.Shown)
	}
	p.want(command.OK, p.parts(p.news()...))
	for n := range 5 {
		e := feedtest.Person("MLI", n)
		e.Revision = 2
		p.mali.Put(e, feedtest.Shown)
	}
	p.now = start + 1000 // time stands still from here on, so that the hash does
	p.want(command.NotFound, command.ReceivedMark{Origin: "GMB"})
	hash := p.fsm.StateHash()
	for name, c := range p.hostile() {
		p.now = start + 1000
		r := p.do(p.parts(c.parts...))
		if r.Code != command.FeedRefused || r.Reason != string(c.reason) {
			t.Errorf("%s: %s for %q, want %q", name, r.Code, r.Reason, c.reason)
		}
		if p.fsm.StateHash() != hash {
			t.Fatalf("%s: something was written", name)
		}
	}
	other := p.parts(p.news()...)
	other.Feed = "MLI/partner/SEN/fedcba9876543210"
	p.now = start + 1000
	if r := p.do(other); r.Reason != string(feed.WrongFeed) || p.fsm.StateHash() != hash {
		t.Errorf("another pairing: %+v", r)
	}
	p.want(command.NotFound, command.ReceivedParts{Origin: "GMB", Feed: "GMB/partner/SEN/0123456789abcdef"})
	p.want(command.OK, p.parts(p.news()...))
	if k, r := p.kept(); r.Size != 15 || k.Entries != 10 {
		t.Errorf("kept after all: %+v", k)
	}
}

// TestReceivedReplicasAgree: two nodes with keys of their own that get the same parts
// cut into different transactions, one of them restarted and restored on the way, hold
// the same state, which testdata pins.
func TestReceivedReplicasAgree(t *testing.T) {
	p := newPartnered(t)
	private, _ := feedtest.Recipient(t)
	b := newNode(t, t.TempDir(), p.journal.key)
	defer func() { b.close() }()
	b.apply(p.journal.logs[0])
	last := p.journal.last
	p.journal.last--
	p.pairWith(b, p.mali, private)
	for round := range 12 {
		for n := range 5 {
			e := feedtest.Person("MLI", (round*3+n)%20)
			e.Revision = uint64(round + 1)
			if e.ReviewBy = start + 40; n == 4 {
				e.ExpiresAt = start + 40
			}
			p.mali.Put(e, feedtest.Shown)
		}
		p.mali.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", round).ID), uint64(round+1))
		p.mali.Report(feedtest.Stolen("MLI", round))
		p.mali.Now++
		p.want(command.OK, p.parts(p.news()...))
		p.do(p.parts(command.ReceivedPart{Type: 99}))
		p.want(command.OK, command.ReceivedMark{Origin: "MLI", Reason: "replay"})
		p.now += 5
	}
	logs := p.journal.logs[1:]
	for len(logs) > 0 {
		n := min(7, len(logs))
		b.apply(logs[:n]...)
		if logs = logs[n:]; len(logs)%2 == 0 {
			b.close()
			b.open()
			continue
		}
		data := b.persist()
		b.close()
		b = newNode(t, t.TempDir(), p.journal.key)
		must(t, b.fsm.Restore(reader(data)))
	}
	if p.fsm.StateHash() != b.fsm.StateHash() || p.journal.last == last {
		t.Errorf("state %s and %s", p.fsm.StateHash(), b.fsm.StateHash())
	}
	if d := cmp.Diff(p.index.revisions, b.index.revisions); d != "" || len(p.index.revisions) == 0 {
		t.Errorf("indexes differ: %s", d)
	}
	if d := cmp.Diff(p.fsm.Received(), b.fsm.Received()); d != "" {
		t.Errorf("what is stated of the lists differs: %s", d)
	}
	pin(t, "received.golden", p.fsm.StateHash())
}
