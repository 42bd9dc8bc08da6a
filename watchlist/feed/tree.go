package feed

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"github.com/transparency-dev/merkle/compact"
	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"

	"vigie/watchlist"
)

// ranges makes compact ranges with the hash of RFC 6962.
func ranges() *compact.RangeFactory {
	return &compact.RangeFactory{Hash: rfc6962.DefaultHasher.HashChildren}
}

// EmptyRoot is the root of a tree without leaves.
func EmptyRoot() []byte { return rfc6962.DefaultHasher.EmptyRoot() }

// frameLevel is the level of the nodes that are over a frame each.
const frameLevel = 8

// Tree is a producer's tree in memory. It serves as Nodes. It is for one goroutine.
type Tree struct {
	// Leaves, if set before the first Append, reads the hashes of n leaves from the first on.
	// The tree then holds nothing below a frame and takes a quarter of a byte a leaf, else 64
	// bytes.
	Leaves func(first, n uint64) ([][]byte, error)

	levels [][]byte
	rng    *compact.Range
	// from is how many leaves are known by their frontier alone.
	from uint64
}

// NewTree gives an empty tree.
func NewTree() *Tree { return &Tree{rng: ranges().NewEmptyRange(0)} }

// NewTreeFrom gives a tree of which the first size leaves are forgotten but for their
// frontier. It proves what there is from that size on.
func NewTreeFrom(size uint64, frontier [][]byte) (*Tree, error) {
	r, err := ranges().NewRange(0, size, bytesList(frontier))
	if err != nil {
		return nil, reject(Malformed, "frontier")
	}
	t := &Tree{rng: r, from: size}
	for i, id := range compact.RangeNodes(0, size, nil) {
		t.put(id, frontier[i])
	}
	return t, nil
}

func (t *Tree) put(id compact.NodeID, hash []byte) {
	for uint(len(t.levels)) <= id.Level {
		t.levels = append(t.levels, nil)
	}
	t.levels[id.Level] = append(t.levels[id.Level], hash...)
}

// first is the index of the first node at a level that there is: that of the frontier, or
// else the next one that becomes whole.
func (t *Tree) first(level uint) uint64 {
	n := t.from >> level
	return n - n&1
}

// Append adds a leaf by its hash.
func (t *Tree) Append(leafHash []byte) error {
	if len(leafHash) != sha256.Size {
		return errors.New("tree: no SHA-256")
	}
	put := func(id compact.NodeID, hash []byte) {
		if t.Leaves == nil || id.Level >= frameLevel {
			t.put(id, hash)
		}
	}
	// The range tells of inner nodes and of the leaf itself.
	return t.rng.Append(leafHash, put)
}

// Size is the number of leaves.
func (t *Tree) Size() uint64 { return t.rng.End() }

// Root is the root of all leaves.
func (t *Tree) Root() ([]byte, error) { return rootOfRange(t.rng) }

// Bytes is what the tree takes in memory, about.
func (t *Tree) Bytes() (n int) {
	return watchlist.Sum(t.levels, func(l []byte) int { return cap(l) })
}

// Node gives the hash of the perfect subtree at a level (0: leaves) and index.
func (t *Tree) Node(level uint, index uint64) ([]byte, error) {
	if t.Leaves != nil && level < frameLevel && index<<level >= t.from && (index+1)<<level <= t.Size() {
		return t.below(index<<level, 1<<level)
	}
	at := index - t.first(level)
	if level >= uint(len(t.levels)) || index < t.first(level) || (at+1)*sha256.Size > uint64(len(t.levels[level])) {
		return nil, fmt.Errorf("tree: no node %d at level %d", index, level)
	}
	return t.levels[level][at*sha256.Size : (at+1)*sha256.Size], nil
}

// below hashes the perfect subtree over n leaves from the first on.
func (t *Tree) below(first, n uint64) ([]byte, error) {
	leaves, err := t.Leaves(first, n)
	if err != nil {
		return nil, err
	}
	r := ranges().NewEmptyRange(first)
	for _, h := range leaves {
		if err := r.Append(h, nil); err != nil {
			return nil, fmt.Errorf("tree: %w", err)
		}
	}
	if uint64(len(leaves)) != n || len(r.Hashes()) != 1 {
		return nil, fmt.Errorf("tree: %d of %d leaves from %d on", len(leaves), n, first)
	}
	return r.Hashes()[0], nil
}

// Root is the root of the first size leaves of the tree that n reads.
func Root(n *Tree, size uint64) ([]byte, error) {
	f, err := Frontier(n, size)
	if err != nil {
		return nil, err
	}
	return rootOf(size, f)
}

// Frontier gives the hashes of the perfect subtrees that make up the first size
// leaves, largest first: all that is needed to append to them.
func Frontier(n *Tree, size uint64) ([][]byte, error) {
	return read(n, compact.RangeNodes(0, size, nil))
}

func read(n *Tree, ids []compact.NodeID) ([][]byte, error) {
	out := make([][]byte, 0, len(ids))
	for _, id := range ids {
		h, err := n.Node(id.Level, id.Index)
		if err != nil {
			return nil, err
		}
		out = append(out, bytes.Clone(h))
	}
	return out, nil
}

// Consistency proves that the first to leaves begin with the first from leaves.
func Consistency(n *Tree, from, to uint64) ([][]byte, error) {
	if from > to {
		return nil, errors.New("tree: the larger size comes first")
	}
	if from == 0 || from == to {
		return [][]byte{}, nil
	}
	ids, err := proof.Consistency(from, to)
	if err != nil {
		return nil, fmt.Errorf("tree: %w", err)
	}
	h, err := read(n, ids.IDs)
	if err != nil {
		return nil, err
	}
	return ids.Rehash(h, rfc6962.DefaultHasher.HashChildren)
}

// Grow gives the frontier of size leaves and one more.
func Grow(size uint64, frontier [][]byte, leafHash []byte) ([][]byte, error) {
	r, err := ranges().NewRange(0, size, bytesList(frontier))
	if err != nil || len(leafHash) != sha256.Size {
		return nil, reject(Malformed, "frontier")
	}
	if err := r.Append(leafHash, nil); err != nil {
		return nil, reject(Malformed, "leaf")
	}
	return r.Hashes(), nil
}

// bytesList copies the list, not what it lists: ranges append to theirs.
func bytesList(l [][]byte) [][]byte { return append(make([][]byte, 0, len(l)+1), l...) }

// FrontierRoot is the root of the leaves that a frontier is of.
func FrontierRoot(size uint64, frontier [][]byte) ([]byte, error) {
	return rootOf(size, bytesList(frontier))
}

// rootOf is the root of a frontier.
func rootOf(size uint64, frontier [][]byte) ([]byte, error) {
	r, err := ranges().NewRange(0, size, frontier)
	if err != nil {
		return nil, reject(Malformed, "frontier")
	}
	return rootOfRange(r)
}

func rootOfRange(r *compact.Range) ([]byte, error) {
	if r.End() == 0 {
		return EmptyRoot(), nil
	}
	root, err := r.GetRootHash(nil)
	if err != nil {
		return nil, reject(Malformed, "frontier")
	}
	return root, nil
}

// consistent checks Consistency's proof.
func consistent(from, to uint64, p [][]byte, fromRoot, toRoot []byte) bool {
	if from > to || len(p) > 130 {
		return false
	}
	if from == 0 {
		return len(p) == 0
	}
	return proof.VerifyConsistency(rfc6962.DefaultHasher, from, to, p, fromRoot, toRoot) == nil
}

// hashesValid reports whether every hash has the length of SHA-256.
func hashesValid(list [][]byte) bool {
	return !slices.ContainsFunc(list, func(h []byte) bool { return len(h) != sha256.Size })
}
