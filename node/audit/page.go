package audit

import (
	"bytes"
	"fmt"

	"github.com/transparency-dev/merkle/compact"
	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"

	"vigie/internal/wrap"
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
	return b, wrap.Error(err, "encoding an audit event")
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
	return h, wrap.Error(err, "hashing audit events")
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
