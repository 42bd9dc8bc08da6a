package repair

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
	"vigie/cluster/store/seal"
	"vigie/watchlist"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func newKey(t testing.TB) *seal.Key {
	t.Helper()
	k, err := seal.NewKey()
	must(t, err)
	return k
}

// holder is a node that has a state and hands it out.
type holder struct {
	t   testing.TB
	reg *registry.Store
	src *Source
}

func newHolder(t testing.TB) *holder { return holderWith(t, SourceOptions{}, newKey(t)) }

// transferGate is a node's key that opens so many records more and then waits.
type transferGate struct {
	*seal.Key
	left atomic.Int64
	open chan struct{}
}

func (g *transferGate) Open(sealed, ad []byte) ([]byte, error) {
	if g.left.Add(-1) < 0 {
		<-g.open
	}
	return g.Key.Open(sealed, ad)
}

func holderWith(t testing.TB, opt SourceOptions, key registry.Sealer) *holder {
	t.Helper()
	reg, err := registry.Open(filepath.Join(t.TempDir(), "registry.db"), key)
	must(t, err)
	h := &holder{t: t, reg: reg}
	opt.Registry, opt.Tail = reg, 100
	opt.Configuration = func() ([]byte, error) { return []byte("conf"), nil }
	h.src, err = NewSource(opt)
	must(t, err)
	t.Cleanup(func() {
		h.src.Close()
		if err := reg.Close(); err != nil {
			t.Error(err)
		}
	})
	return h
}

// write makes one transaction of entries, each with what an import remembers of it.
func (h *holder) write(index uint64, ids ...int) {
	h.t.Helper()
	err := h.reg.Update(index, 2, func(tx *registry.Tx) error {
		for _, i := range ids {
			e := entryOf(i, index)
			_, err := tx.PutIdem("key", fmt.Sprintf("%d-%d", i, index), registry.Idem{At: int64(i)})
			err = errors.Join(err, tx.PutEntry(e), tx.PutUndo(watchlist.BatchID(fmt.Sprint("b", i%3)), registry.Undo{Entry: e.ID, Revision: index}))
			if i%50 == 0 {
				err = errors.Join(err, tx.PutUser(watchlist.User{ID: watchlist.UserID(fmt.Sprint("u", i)), Login: fmt.Sprint("login", i)}))
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	must(h.t, err)
}

// entryOf is an entry with a template that does not compress.
func entryOf(i int, revision uint64) *watchlist.Entry {
	rng := rand.New(rand.NewPCG(uint64(i), revision))
	v := make([]float32, 128)
	for k := range v {
		v[k] = rng.Float32()
	}
	return &watchlist.Entry{
		ID: watchlist.EntryID(fmt.Sprintf("SEN-%06d", i)), Revision: revision,
		Names: []watchlist.Name{{Full: fmt.Sprintf("PLANTEDNAME %d", i)}}, Faces: []watchlist.Face{{ID: "f", Template: watchlist.EncodeTemplate(v)}},
	}
}

// upTo counts from 0 to n-1.
func upTo(n int) []int {
	out := make([]int, n)
	for i := range out {
		out[i] = i
	}
	return out
}

var errCut = errors.New("the link was cut")

// link is Peers over holders in this process, with faults.
type link struct {
	mu      sync.Mutex
	order   []watchlist.NodeID
	holders map[watchlist.NodeID]*holder
	// chunks and manifests count what was sent whole, more how often open ones went on, sent
	// the bytes of all chunks, those of broken ones included.
	chunks, manifests, more, sent int
	// fault may break chunk number n; what it returns beside an error was sent in vain.
	fault func(n int, peer watchlist.NodeID, b []byte) ([]byte, error)
	// onManifest may change or refuse a manifest.
	onManifest func(peer watchlist.NodeID, m *Manifest) error
}

func newLink(holders ...*holder) *link {
	l := &link{holders: map[watchlist.NodeID]*holder{}}
	for i, h := range holders {
		id := watchlist.NodeID(fmt.Sprint("n", i))
		l.order, l.holders[id] = append(l.order, id), h
	}
	return l
}

func (l *link) Sources() []watchlist.NodeID { return l.order }

func (l *link) Manifest(ctx context.Context, peer watchlist.NodeID, image string, from int) (Manifest, error) {
	if image != "" {
		l.mu.Lock()
		l.more++
		l.mu.Unlock()
		return l.holders[peer].src.More(ctx, image, from)
	}
	m, err := l.holders[peer].src.Begin(ctx)
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil && l.onManifest != nil {
		err = l.onManifest(peer, &m)
	}
	if err == nil {
		l.manifests++
	}
	return m, err
}

func (l *link) Done(_ context.Context, peer watchlist.NodeID, image string) {
	l.holders[peer].src.Done(image)
}

func (l *link) Chunk(_ context.Context, peer watchlist.NodeID, image string, n int) ([]byte, error) {
	b, err := l.holders[peer].src.Chunk(image, n)
	if err != nil {
		return nil, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.fault != nil {
		b, err = l.fault(l.chunks, peer, b)
	}
	l.sent += len(b)
	if err != nil {
		return nil, err
	}
	l.chunks++
	return b, nil
}

// joiner is the node that fetches.
type joiner struct {
	dir           string
	node, cluster *seal.Key
	reg           *registry.Store
	fast          bool
	patience      time.Duration // on a full disk
}

func newJoiner(t testing.TB) *joiner {
	return &joiner{dir: filepath.Join(t.TempDir(), "transfer"), node: newKey(t), cluster: newKey(t), patience: 10 * time.Millisecond}
}

func (j *joiner) fetch(t testing.TB, ctx context.Context, l *link, least uint64) (TransferState, error) {
	t.Helper()
	return j.fetchAt(t, ctx, l, func() uint64 { return least })
}

func (j *joiner) fetchAt(t testing.TB, ctx context.Context, l *link, least func() uint64) (TransferState, error) {
	t.Helper()
	f, err := NewFetcher(FetcherOptions{Dir: j.dir, Node: j.node, Cluster: j.cluster, Peers: l, Registry: j.reg, Fast: j.fast, RoomWait: j.patience, Logger: slog.New(slog.DiscardHandler)})
	must(t, err)
	return f.Fetch(ctx, least)
}

// mustFetch fetches and checks that what came is the state of h.
func (j *joiner) mustFetch(t testing.TB, l *link, h *holder) TransferState {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	st, err := j.fetch(t, ctx, l, 1)
	must(t, err)
	got := load(t, j.cluster, filepath.Join(j.dir, stateFile))
	index, term, hash := h.reg.Position()
	if i, tm, s := got.Position(); i != index || tm != term || s != hash {
		t.Errorf("fetched %d, %d, %s; the source has %d, %d, %s", i, tm, s, index, term, hash)
	}
	if err := got.Verify(ctx); err != nil {
		t.Error(err)
	}
	return st
}

// load restores a snapshot into a registry of its own.
func load(t testing.TB, key *seal.Key, path string) *registry.Store {
	t.Helper()
	reg, err := registry.Open(filepath.Join(t.TempDir(), "registry.db"), newKey(t))
	must(t, err)
	t.Cleanup(func() { _ = reg.Close() })
	must(t, reg.Replace(fromSnapshot(t, key, path)))
	return reg
}

func fromSnapshot(t testing.TB, key *seal.Key, path string) func(func(registry.Record) error) (registry.State, error) {
	t.Helper()
	f, err := os.Open(path)
	must(t, err)
	t.Cleanup(func() { _ = f.Close() })
	r, err := snapshot.NewReader(f, key)
	must(t, err)
	return func(add func(registry.Record) error) (registry.State, error) {
		for {
			rec, err := r.Next()
			if errors.Is(err, io.EOF) {
				return r.State(), nil
			}
			if err != nil {
				return registry.State{}, err
			}
			if err := add(rec); err != nil {
				return registry.State{}, err
			}
		}
	}
}
