package feed_test

import (
	"bytes"
	"testing"

	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// headsLog is an origin's log of heads.
type headsLog struct {
	t    *testing.T
	tree *feed.Tree
	leaf feed.HeadsLeaf
	size uint64
	root []byte
}

// add notes where a feed stands, beside another partner's.
func (l *headsLog) add(o *feedtest.Origin) {
	l.t.Helper()
	var err error
	if l.root, err = feed.Root(o.Tree, o.Tree.Size()); err != nil {
		l.t.Fatal(err)
	}
	head, err := feed.HeadHash(o.ID, 1, o.Tree.Size(), l.root)
	must(l.t, err)
	l.leaf, l.size = feed.HeadsLeaf{Time: o.Now, Heads: [][]byte{feedtest.Secret("another partner"), head}}, o.Tree.Size()
	h, err := l.leaf.Hash()
	if err == nil {
		err = l.tree.Append(h)
	}
	must(l.t, err)
}

// witness is what the origin answers a partner that has the first size leaves of the feed
// and knows the first from of the log.
func (l *headsLog) witness(o *feedtest.Origin, from, size uint64) feed.Witness {
	l.t.Helper()
	n := l.tree.Size()
	root, err := feed.Root(l.tree, n)
	w := feed.Witness{Leaf: l.leaf, Size: l.size, Root: l.root}
	if err == nil {
		w.Note, err = feed.Heads{Origin: o.ID.Origin(), Epoch: 1, Size: n, Root: root, Issued: o.Now}.Sign(o.Online())
	}
	if err == nil {
		w.Proof, err = feed.Consistency(l.tree, from, n)
	}
	if err == nil {
		w.Inclusion, err = feed.Inclusion(l.tree, n-1, n)
	}
	if err == nil {
		w.FeedProof, err = feed.Consistency(o.Tree, min(size, l.size), max(size, l.size))
	}
	must(l.t, err)
	return w
}

// TestAttackWitness: a partner finds out when its origin shows it another history than it
// shows to all, or takes back what it had shown to all.
func TestAttackWitness(t *testing.T) {
	_, public := feedtest.Recipient(t)
	o := feedtest.New(t, testFeed, public)
	l := &headsLog{t: t, tree: feed.NewTree()}
	r, err := feed.Pair(o.ID, o.Country)
	if err == nil {
		r, err = r.AcceptCertificate(o.Certificate(1))
	}
	must(t, err)
	var heads []feed.Heads
	for n := range 5 {
		o.Put(feedtest.Person("SEN", n), feedtest.Shown)
		l.add(o)
		r.Size, r.Epoch = o.Tree.Size(), 1
		if r.Root, err = feed.Root(o.Tree, r.Size); err != nil {
			t.Fatal(err)
		}
		last := feed.Heads{}
		if n > 0 {
			last = heads[n-1]
		}
		h, err := l.witness(o, last.Size, r.Size).Check(r, last)
		if err != nil {
			t.Fatalf("an honest origin: %v", err)
		}
		heads = append(heads, h)
	}
	last := heads[4]
	other := feedtest.New(t, testFeed, public)
	for n := range 5 {
		other.Put(feedtest.Person("SEN", 10+n), feedtest.Shown)
	}
	lie := &headsLog{t: t, tree: feed.NewTree()}
	for range 5 {
		lie.add(other)
	}
	left := l.witness(o, 5, 5)
	left.Leaf.Heads = left.Leaf.Heads[:1]
	for name, x := range map[string]struct {
		w    feed.Witness
		last feed.Heads
		want feed.Reason
	}{
		"another log of the same size":  {lie.witness(other, 5, 5), last, feed.SplitView},
		"another history of the feed":   {lie.witness(other, 0, 5), feed.Heads{}, feed.SplitView},
		"a shorter log":                 {l.witness(o, 5, 5), feed.Heads{Epoch: 1, Size: 9, Root: last.Root}, feed.Rollback},
		"a leaf that is not in the log": {left, last, feed.Inconsistent},
		"a log that does not continue":  {l.witness(o, 3, 5), feed.Heads{Epoch: 1, Size: 3, Root: bytes.Repeat([]byte{1}, 32)}, feed.Inconsistent},
		"an earlier epoch":              {l.witness(o, 5, 5), feed.Heads{Epoch: 2, Size: 1}, feed.OldEpoch},
	} {
		if _, err := x.w.Check(r, x.last); feed.ReasonOf(err) != x.want {
			t.Errorf("%s: %v", name, err)
		}
	}
}
