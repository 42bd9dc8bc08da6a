package disk

import (
	"path/filepath"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft-wal/metadb"
	bolt "go.etcd.io/bbolt"
)

// TestVoteIsPutRight: a term or vote that a flipped bit has changed would let the node vote
// twice in one term. What an older release, or a crash between two writes, has left is no damage.
func TestVoteIsPutRight(t *testing.T) {
	le := func(n byte) []byte { return []byte{n, 0, 0, 0, 0, 0, 0, 0} }
	for name, c := range map[string]struct {
		stored         map[string][]byte // written past the log
		term, voteTerm uint64
		vote           string
	}{
		"nothing":                  {nil, 9, 8, "node-b"},
		"a lower term":             {map[string][]byte{termKey: le(1)}, 9, 8, "node-b"},
		"a term that is no number": {map[string][]byte{termKey: {1}}, 9, 8, "node-b"},
		"a lower vote":             {map[string][]byte{voteTermKey: le(0)}, 9, 8, "node-b"},
		"another candidate":        {map[string][]byte{voteKey: []byte("node-c")}, 9, 8, "node-b"},
		"a later vote":             {map[string][]byte{termKey: le(11), voteTermKey: le(11), voteKey: []byte("node-c")}, 11, 11, "node-c"},
		"a vote cut short":         {map[string][]byte{termKey: le(10), voteTermKey: le(10)}, 10, 10, "node-b"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			open := func() *Log {
				t.Helper()
				l, err := OpenLog(Options{Dir: dir, Segment: 16 << 10, Logger: hclog.NewNullLogger()})
				must(t, err)
				return l
			}
			l := open()
			must(t, l.SetUint64([]byte(termKey), 7))
			must(t, l.SetUint64([]byte(voteTermKey), 7))
			must(t, l.Set([]byte(voteKey), []byte("a node with a longer name")))
			must(t, l.SetUint64([]byte(termKey), 8))
			must(t, l.SetUint64([]byte(voteTermKey), 8))
			must(t, l.Set([]byte(voteKey), []byte("node-b")))
			must(t, l.SetUint64([]byte(termKey), 9))
			must(t, l.Close())
			db, err := bolt.Open(filepath.Join(dir, metadb.FileName), 0o600, nil)
			must(t, err)
			must(t, db.Update(func(tx *bolt.Tx) error {
				for k, v := range c.stored {
					if err := tx.Bucket([]byte(metadb.StableBucket)).Put([]byte(k), v); err != nil {
						return err
					}
				}
				return nil
			}))
			must(t, db.Close())
			for range 2 { // what was put right stays so
				l := open()
				term, err := l.GetUint64([]byte(termKey))
				must(t, err)
				voteTerm, err := l.GetUint64([]byte(voteTermKey))
				must(t, err)
				vote, err := l.Get([]byte(voteKey))
				must(t, err)
				if term != c.term || voteTerm != c.voteTerm || string(vote) != c.vote {
					t.Errorf("term %d, vote in %d for %q; want %d, %d, %q", term, voteTerm, vote, c.term, c.voteTerm, c.vote)
				}
				must(t, l.Close())
			}
		})
	}
}
