package audit

import (
	"bytes"
	"os"
	"slices"
	"sync"

	"github.com/transparency-dev/merkle/rfc6962"

	"vigie/watchlist"
)

// A checkpoint's events are divided into tiles, whose roots are kept in the index. A proof then reads one tile. Since a tile's length
// is a power of two, the tree over the tiles' roots is the top of the tree over the events.
const (
	tileLen = 64
	// minTiles is the number of tiles from which their roots are worth a file.
	minTiles   = 4
	treeSuffix = ".tree"
	// leavesSuffix ends a file that holds the hash of every event of a checkpoint.
	leavesSuffix = ".leaves" + treeSuffix
	adTree       = "vigie/audit/tree/1"
)

func newMismatch(c *watchlist.AuditCheckpoint) error {
	return &CorruptError{Seq: c.First, Reason: "the log is not the one that the other nodes remember"}
}

// HashRange returns the Merkle root of the events from first to last, and the chain hash of the last. It checks their chain.
func (l *Log) HashRange(first, last uint64) (root, head []byte, err error) {
	tiles, head, err := l.hashTiles(first, last)
	if err != nil {
		return nil, nil, err
	}
	root, err = newTree(0, tiles).Root()
	return root, head, err
}

func (l *Log) hashTiles(first, last uint64) (tiles [][]byte, head []byte, err error) {
	var leaves [][]byte
	hashLeaf := l.newLeafHasher(first, last)
	err = l.scan(first, last, nil, func(at bookmark, plain []byte) error {
		if head != nil && !continuesChain(head, plain) {
			return errUnchained
		}
		head = HashEvent(plain)
		leaves = append(leaves, hashLeaf(at.seq, plain))
		if len(leaves) < tileLen && at.seq < last {
			return nil
		}
		root, err := newTree(0, leaves).Root()
		tiles, leaves = append(tiles, root), nil
		return err
	})
	return tiles, head, err
}

// KeepLeaves stores the hash of each event of a checkpoint, so that the loss of one event leaves the others provable. It is for a log
// that no other copy may be there to mend.
func (l *Log) KeepLeaves(c *watchlist.AuditCheckpoint) error {
	var leaves [][]byte
	err := l.scan(c.First, c.Last, nil, func(_ bookmark, plain []byte) error {
		leaves = append(leaves, rfc6962.DefaultHasher.HashLeaf(plain))
		return nil
	})
	if err != nil {
		return err
	}
	l.index.mu.Lock()
	defer l.index.mu.Unlock()
	return l.saveTiles(l.makeIndexPath(c.First, c.Last, leavesSuffix), leaves)
}

// newLeafHasher returns the function that hashes a checkpoint's events. For a lost event it gives the hash that KeepLeaves has stored.
func (l *Log) newLeafHasher(first, last uint64) func(seq uint64, plain []byte) []byte {
	loadLeaves := sync.OnceValues(func() ([][]byte, error) { return l.loadTiles(l.makeIndexPath(first, last, leavesSuffix)) })
	return func(seq uint64, plain []byte) []byte {
		if IsPlaceholder(plain) {
			if leaves, err := loadLeaves(); err == nil && seq-first < uint64(len(leaves)) {
				return leaves[seq-first]
			}
		}
		return rfc6962.DefaultHasher.HashLeaf(plain)
	}
}

func (l *Log) saveTiles(path string, tiles [][]byte) error {
	sealed, err := l.opt.Sealer.Seal(bytes.Join(tiles, nil), []byte(adTree))
	if err != nil {
		return err
	}
	return writeDerived(path, sealed)
}

func (l *Log) loadTiles(path string) ([][]byte, error) {
	sealed, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	plain, err := l.opt.Sealer.Open(sealed, []byte(adTree))
	return slices.Collect(slices.Chunk(plain, hashLen)), err
}

// PrepareProofs makes Prove quick for a checkpoint.
func (l *Log) PrepareProofs(c *watchlist.AuditCheckpoint) error {
	if c.Last-c.First < (minTiles-1)*tileLen {
		return nil
	}
	_, err := os.Stat(l.makeIndexPath(c.First, c.Last, treeSuffix))
	if err != nil {
		_, err = l.openTree(c)
	}
	return err
}

// openTree returns the tree over a checkpoint's tiles.
func (l *Log) openTree(c *watchlist.AuditCheckpoint) (*Page, error) {
	path := l.makeIndexPath(c.First, c.Last, treeSuffix)
	if tiles, err := l.loadTiles(path); err == nil {
		if tree := newTree(0, tiles); tree.hasRoot(c.Root) {
			return tree, nil
		}
	}
	tiles, _, err := l.hashTiles(c.First, c.Last)
	if err != nil {
		return nil, err
	}
	tree := newTree(0, tiles)
	if !tree.hasRoot(c.Root) {
		return nil, newMismatch(c)
	}
	if len(tiles) >= minTiles {
		l.index.mu.Lock()
		defer l.index.mu.Unlock()
		_ = l.saveTiles(path, tiles) // A full disk must not keep evidence back.
	}
	return tree, nil
}

// tile holds the canonical bytes of a tile's events, and the tree over them.
type tile struct {
	*Page
	events [][]byte
}

func (l *Log) readTile(c *watchlist.AuditCheckpoint, first uint64) (t tile, err error) {
	var leaves [][]byte
	hashLeaf := l.newLeafHasher(c.First, c.Last)
	err = l.scan(first, min(first+tileLen-1, c.Last), nil, func(at bookmark, plain []byte) error {
		t.events = append(t.events, plain)
		leaves = append(leaves, hashLeaf(at.seq, plain))
		return nil
	})
	t.Page = newTree(first, leaves)
	return t, err
}

// Prove returns events of a checkpoint with their proofs. seqs must rise, and trim is as for Extract. It fails with a *CorruptError
// if one of the events is not the one that the checkpoint covers, and returns those that it can prove all the same.
func (l *Log) Prove(c *watchlist.AuditCheckpoint, seqs []uint64, trim func(*watchlist.AuditEvent) bool) ([]Proved, error) {
	top, err := l.openTree(c)
	if err != nil {
		return nil, err
	}
	out := make([]Proved, len(seqs))
	var t tile
	var mismatch error
	for i, seq := range slices.Backward(seqs) {
		nth := (seq - c.First) / tileLen
		if first := c.First + nth*tileLen; t.Page == nil || t.First != first {
			if t, err = l.readTile(c, first); err != nil {
				return nil, err
			}
		}
		lower, errLower := t.Proof(seq)
		upper, errUpper := top.Proof(nth)
		out[i] = Proved{Event: t.events[seq-t.First], Seq: seq, Checkpoint: c.Number, Proof: append(lower, upper...)}
		if errLower != nil || errUpper != nil || out[i].Check(c) != nil {
			out[i], mismatch = Proved{}, newMismatch(c)
			continue
		}
		precedesExcerpt := i+1 < len(out) && out[i+1].Seq == seq+1 && out[i+1].Leaf != nil
		if err := out[i].trimEvent(trim, precedesExcerpt); err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(out, func(p Proved) bool { return p.Seq == 0 }), mismatch
}

// trimEvent makes an excerpt of the event if trim says so. An excerpt lacks the chain hash, which nobody can guess: without it, the
// leaf does not tell whether a guess of what was left out is right. That hash follows from the event before, which is therefore not
// shown whole either.
func (p *Proved) trimEvent(trim func(*watchlist.AuditEvent) bool, precedesExcerpt bool) error {
	e, err := p.Open()
	if err != nil {
		return err
	}
	if !trim(&e) && !precedesExcerpt {
		return nil
	}
	e.Prev = nil
	p.Leaf = rfc6962.DefaultHasher.HashLeaf(p.Event)
	p.Event, err = Canonical(e)
	return err
}
