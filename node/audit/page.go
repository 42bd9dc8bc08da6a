package audit

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/transparency-dev/merkle/compact"
	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"

	"vigie/watchlist"
)

// Page is a run of events with the tree over them (RFC 6962) whose leaves are their
// canonical bytes: its root vouches for each event without showing the others. It is
// for one goroutine.
type Page struct {
	// First is the number of the first event, Head the chain hash of the last one.
	First uint64
	Head  []byte

	tree  *compact.Range
	nodes map[compact.NodeID][]byte
}

// Canonical gives the bytes of an event that chain and tree are over.
func Canonical(ev watchlist.AuditEvent) ([]byte, error) {
	b, err := encMode.Marshal(ev)
	if err != nil {
		return nil, fmt.Errorf("encoding an audit event: %w", err)
	}
	return b, nil
}

// NewPage makes the tree over events as Read gives them, one at least. It checks that each
// is chained to the one before, and fails with a *CorruptError otherwise.
func NewPage(events []watchlist.AuditEvent) (*Page, error) {
	if len(events) == 0 {
		return nil, errors.New("a page of the audit log has one event at least")
	}
	head := events[0].Prev
	var leaves [][]byte
	for _, ev := range events {
		b, err := Canonical(ev)
		if err != nil {
			return nil, err
		}
		if !bytes.Equal(ev.Prev, head) {
			return nil, &CorruptError{Seq: ev.Seq, Reason: "the event is not chained to the one before"}
		}
		head = chain(ev.Prev, b)
		leaves = append(leaves, rfc6962.DefaultHasher.HashLeaf(b))
	}
	p := newTree(events[0].Seq, leaves)
	p.Head = head
	return p, nil
}

// newTree makes the tree over hashes that are numbered from first on.
func newTree(first uint64, hashes [][]byte) *Page {
	f := compact.RangeFactory{Hash: rfc6962.DefaultHasher.HashChildren}
	p := &Page{First: first, tree: f.NewEmptyRange(0), nodes: make(map[compact.NodeID][]byte, 2*len(hashes))}
	for _, hash := range hashes {
		_ = p.tree.Append(hash, func(id compact.NodeID, h []byte) { p.nodes[id] = h }) // Only a range that was read from elsewhere fails.
	}
	return p
}

func (p *Page) hasRoot(want []byte) bool {
	root, err := p.Root()
	return err == nil && bytes.Equal(root, want)
}

// Root is the root of the tree.
func (p *Page) Root() ([]byte, error) {
	h, err := p.tree.GetRootHash(nil)
	if err != nil {
		return nil, fmt.Errorf("hashing audit events: %w", err)
	}
	return h, nil
}

// Proof gives the hashes by which Proved.Check finds that an event is on the page.
func (p *Page) Proof(seq uint64) ([][]byte, error) {
	ids, err := proof.Inclusion(seq-p.First, p.tree.End())
	if err != nil {
		return nil, fmt.Errorf("proving an audit event: %w", err)
	}
	hashes := make([][]byte, len(ids.IDs))
	for i, id := range ids.IDs {
		hashes[i] = p.nodes[id]
	}
	return ids.Rehash(hashes, rfc6962.DefaultHasher.HashChildren)
}
