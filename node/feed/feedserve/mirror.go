package feedserve

import (
	"bytes"
	"errors"
	"fmt"
	"unique"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// keptTables is how many tables of bucket hashes are held for partners that are
// fetching the state while the feed goes on.
const keptTables = 8

// mirror is one log's trees in memory. It is for one goroutine at a time.
type mirror struct {
	log  uint64
	tree *feed.Tree
	live *feed.Live
	// touched is for each bucket one past the place of the last leaf about a record of
	// it, gone the place of the tombstone of each record that was taken away.
	touched [feed.Buckets]uint64
	gone    map[unique.Handle[string]]uint64
	tables  []table
	// withdrawn is one past the place of the last withdrawal.
	withdrawn uint64
	// leaves reads the hashes of the leaves that the tree does not hold, while a moment is
	// open.
	leaves func(first, n uint64) ([][]byte, error)
}

// What a mirror takes in memory: without any records (the tree over the buckets, and where
// each was touched), for each live record, and for each that was taken away.
const (
	mirrorBytes = 700 << 10
	liveBytes   = 56
	goneBytes   = 40
)

// bytes is what the mirror takes in memory, about.
func (m *mirror) bytes() int {
	n := mirrorBytes + m.tree.Bytes() + int(m.live.Len())*liveBytes + len(m.gone)*goneBytes
	n += watchlist.Sum(m.tables, func(t table) int { return len(t.bytes) })
	return n
}

type table struct {
	size  uint64
	bytes []byte
}

func newMirror(log uint64) *mirror {
	m := &mirror{log: log, tree: feed.NewTree(), live: feed.NewLive(), gone: map[unique.Handle[string]]uint64{}}
	m.readLeaves()
	return m
}

// readLeaves has the tree read what it does not hold.
func (m *mirror) readLeaves() {
	m.tree.Leaves = func(first, n uint64) ([][]byte, error) { return m.leaves(first, n) }
}

// hashes reads the hashes of n leaves of a feed from the first on.
func hashes(v *registry.View, f *registry.Feed, first, n uint64) ([][]byte, error) {
	out := make([][]byte, 0, n)
	for k, err := range v.FeedLeaves(f, first) {
		if err != nil {
			return nil, err
		}
		if out = append(out, k.Hash); uint64(len(out)) == n {
			break
		}
	}
	return out, nil
}

var errMirror = errors.New("the leaves of a feed do not add up to its root")

// follow takes over the leaves that came since.
func (m *mirror) follow(v *registry.View, f *registry.Feed) error {
	m.leaves = func(first, n uint64) ([][]byte, error) { return hashes(v, f, first, n) }
	if err := m.begin(v, f); err != nil {
		return err
	}
	for k, err := range v.FeedLeaves(f, m.tree.Size()) {
		if err != nil {
			return err
		}
		if err := m.add(k); err != nil {
			return err
		}
	}
	root, err := m.tree.Root()
	if err != nil {
		return err
	}
	want, err := feed.FrontierRoot(f.Size, f.Frontier)
	if err != nil {
		return err
	}
	if m.tree.Size() != f.Size || !bytes.Equal(root, want) || m.live.Len() != f.Live {
		return fmt.Errorf("feed to %s: %w", f.ID.To(), errMirror)
	}
	return nil
}

// begin takes over what is left of the leaves that are forgotten.
func (m *mirror) begin(v *registry.View, f *registry.Feed) error {
	if m.tree.Size() > 0 {
		return nil
	}
	feeds, err := registry.Feeds.List(v)
	if err != nil {
		return err
	}
	t, err := v.LogTrim(f, feeds)
	if err != nil || t.Size == 0 {
		return err
	}
	if m.tree, err = feed.NewTreeFrom(t.Size, t.Frontier); err != nil {
		return err
	}
	m.readLeaves()
	for k, err := range v.LiveLeaves(f, t.Size) {
		if err != nil {
			return err
		}
		m.live.Put(k.Leaf.Record, k.Hash)
	}
	return nil
}

// add takes over one leaf. An elided one belongs to a record about which a later leaf
// says what holds.
func (m *mirror) add(k feed.Kept) error {
	at := m.tree.Size()
	if err := m.tree.Append(k.Hash); err != nil {
		return err
	}
	if k.Leaf == nil || k.Leaf.Record == "" {
		return nil
	}
	id := k.Leaf.Record
	m.touched[feed.Bucket(id)] = at + 1
	if k.IsUrgent() {
		m.withdrawn = at + 1
	}
	if k.Live() {
		m.live.Put(id, k.Hash)
		delete(m.gone, unique.Make(id))
		return nil
	}
	m.live.Drop(id)
	m.gone[unique.Make(id)] = at
	return nil
}

// noteTable keeps the table of now for a partner that has just got the checkpoint.
func (m *mirror) noteTable() {
	size := m.tree.Size()
	if n := len(m.tables); n > 0 && m.tables[n-1].size == size {
		return
	}
	m.tables = append(m.tables, table{size, m.live.Table()})
	m.tables = m.tables[max(0, len(m.tables)-keptTables):]
}

// tableAt gives the table as of a size, nil when it is no more at hand.
func (m *mirror) tableAt(size uint64) []byte {
	if size == m.tree.Size() {
		return m.live.Table()
	}
	return watchlist.FindOrZero(m.tables, func(t table) bool { return t.size == size }).bytes
}
