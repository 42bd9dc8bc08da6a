package repair

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
	"vigie/internal/wait"
	"vigie/watchlist"
)

const (
	// atOnce is how many chunks are under way.
	atOnce = 2
	// firstPause and longestPause lie between tries.
	firstPause   = 100 * time.Millisecond
	longestPause = 5 * time.Second
	// roomWait is Options.RoomWait by default.
	roomWait = time.Minute
	// tellAfter is after how many rounds in vain the operator hears of it, each time.
	tellAfter = 10
)

// Peers is the rest of the cluster.
type Peers interface {
	// Sources gives the other nodes, the best first.
	Sources() []watchlist.NodeID
	// Manifest and Chunk ask one of them. An image is the present state when it is not
	// named; the manifest names its chunks from number from on. Errors wrap ErrGone.
	Manifest(ctx context.Context, peer watchlist.NodeID, image string, from int) (Manifest, error)
	Chunk(ctx context.Context, peer watchlist.NodeID, image string, n int) ([]byte, error)
	// Done tells one that its state is not needed any more.
	Done(ctx context.Context, peer watchlist.NodeID, image string)
}

// FetcherOptions set up a Fetcher.
type FetcherOptions struct {
	// Dir is a folder for the transfer alone.
	Dir string
	// Node seals what is kept there, Cluster the snapshot that comes out.
	Node, Cluster registry.Sealer
	Peers         Peers
	// Registry is what this node has: chunks of it are not fetched.
	Registry *registry.Store
	// Sink opens what the snapshot of a state is written to; nil for a file in Dir.
	Sink func(m *Manifest) (Sink, error)
	// Begun, when set, is told when a state of a raft index begins to be made into a
	// registry, before its first record.
	Begun func(next *registry.Successor, index uint64)
	// Fast: the links are fast. What has come is then not kept a second time, in Dir: it
	// outlives cuts of the link, and is fetched again after a restart or from another source.
	Fast bool
	// RoomWait is the pause after the disk was full (0: a minute): each try costs the link what
	// could not be kept.
	RoomWait time.Duration
	Logger   *slog.Logger
}

// TransferProgress is how far a transfer is.
type TransferProgress struct {
	// Running tells that there is one; Chunks of Total are here, which is 0 as long as the
	// source still reads its state.
	Running       bool
	Chunks, Total int
	// Bytes were fetched since the process started, in all transfers.
	Bytes uint64
}

// Percent is from 1 to 100, 0 while nothing is being fetched.
func (p TransferProgress) Percent() int {
	switch {
	case !p.Running || p.Chunks == 0 && p.Total == 0:
		return 0
	case p.Total == 0:
		return 1
	}
	return max(1, 100*p.Chunks/p.Total)
}

// Fetcher fetches states, one after the other.
type Fetcher struct {
	opt    FetcherOptions
	packer *snapshot.Packer

	done, total atomic.Int64
	bytes       atomic.Uint64
	running     atomic.Bool
}

// NewFetcher makes a fetcher; it touches nothing yet.
func NewFetcher(opt FetcherOptions) (*Fetcher, error) {
	p, err := snapshot.NewPacker(true)
	if err != nil {
		return nil, err
	}
	return &Fetcher{opt: opt, packer: p}, nil
}

// Progress reports from memory.
func (f *Fetcher) Progress() TransferProgress {
	return TransferProgress{f.running.Load(), int(f.done.Load()), int(f.total.Load()), f.bytes.Load()}
}

// TransferState is a state that was fetched: a whole, checked snapshot.
type TransferState struct {
	Manifest
	// Snapshot is the whole snapshot, closed. Who gets it cancels it in the end, unless it
	// is kept.
	Snapshot Sink
	// Next is the same state as a registry, for a node that had none; nil if it could not
	// be made. Who gets it has it adopted or drops it.
	Next *registry.Successor
}

// Fetch gets a state of the raft index that least gives, or a later one, and goes on trying
// until ctx ends. least may change meanwhile.
func (f *Fetcher) Fetch(ctx context.Context, least func() uint64) (TransferState, error) {
	f.running.Store(true)
	defer f.running.Store(false)
	s, err := openStore(f.opt.Dir, f.opt.Node)
	if err != nil {
		return TransferState{}, err
	}
	t := &transfer{Fetcher: f, store: s, least: least, wrong: map[watchlist.NodeID]bool{}, known: map[watchlist.NodeID]*listing{}}
	defer func() { _ = s.close() }() // nothing in it must last
	if err := t.own(); err != nil {
		f.opt.Logger.Error("this node's own state can't be read; all of it is fetched", "event", "transfer_own_unread", "error", err)
	}
	defer t.release(ctx)
	pauses := wait.Doubling(firstPause, longestPause)
	for round := 1; ; round++ {
		before := f.bytes.Load()
		st, err := t.round(ctx)
		if f.bytes.Load() > before {
			pauses.Reset()
			round = 1
		}
		if err == nil || ctx.Err() != nil {
			return st, err
		}
		if noRoom(err) {
			if !t.full {
				f.opt.Logger.Warn("there is no room on the disk for the state, trying again now and then", "event", "transfer_no_room", "error", err)
			}
			t.full = true
			if err := wait.Sleep(ctx, cmp.Or(f.opt.RoomWait, roomWait)); err != nil {
				return TransferState{}, err
			}
			continue
		}
		if round%tellAfter == 0 {
			f.opt.Logger.Warn("the state can't be fetched now, trying on", "event", "transfer_waits", "error", err)
		}
		if err := wait.Sleep(ctx, pauses.NextBackOff()); err != nil {
			return TransferState{}, err
		}
	}
}

// noRoom reports whether it was this node's disk that ended a try.
func noRoom(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) || errors.Is(err, watchlist.ErrDiskFull)
}

// Clear removes what a transfer has left.
func (f *Fetcher) Clear() error {
	if err := os.RemoveAll(f.opt.Dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("remove a transfer: %w", err)
	}
	return nil
}

// transfer is one Fetch.
type transfer struct {
	*Fetcher
	store *store
	least func() uint64
	// mine is this node's own state, nil for none, and numbers its chunks.
	mine    *image
	numbers map[Name]int
	// build is the state that is being put together, nil for none.
	build *builder
	// known are the manifests that sources gave, wrong the sources that lied.
	known map[watchlist.NodeID]*listing
	wrong map[watchlist.NodeID]bool
	// full: the operator was told that there is no room.
	full bool
}

// own cuts this node's own state.
func (t *transfer) own() error {
	if t.opt.Registry == nil {
		return nil
	}
	if at, _, _ := t.opt.Registry.Position(); at == 0 {
		return nil
	}
	var err error
	if t.mine, err = newImage(t.opt.Registry, t.packer, 0); err != nil {
		return err
	}
	if err := t.mine.cutUp(); err != nil {
		return err
	}
	t.numbers = make(map[Name]int, len(t.mine.spans))
	m := Manifest{Names: t.mine.names}
	for i := range m.Chunks() {
		t.numbers[m.name(i)] = i
	}
	return nil
}

// release frees all that the transfer holds, here and at its sources.
func (t *transfer) release(ctx context.Context) {
	t.discard()
	if t.mine != nil {
		_ = t.mine.close() // a view that can't be closed is of a closed registry
	}
	for _, peer := range slices.Sorted(maps.Keys(t.known)) {
		t.releaseSource(ctx, peer)
	}
}

// releaseSource forgets a source's manifest, and tells the source so. While it keeps that state, its registry grows with every write.
func (t *transfer) releaseSource(ctx context.Context, peer watchlist.NodeID) {
	if m, isKnown := t.known[peer]; isKnown {
		delete(t.known, peer)
		t.opt.Peers.Done(ctx, peer, m.Image)
	}
}

// discard gives up what was built.
func (t *transfer) discard() {
	if t.build != nil {
		t.build.drop()
		t.build = nil
		t.store.forget()
	}
}

// round asks every source once, the next going on where the last one stopped.
func (t *transfer) round(ctx context.Context) (TransferState, error) {
	sources := t.opt.Peers.Sources()
	if len(t.wrong) >= len(sources) {
		clear(t.wrong) // none is left: begin anew
	}
	errs := []error{errors.New("no node to ask")}
	for _, peer := range sources {
		if t.wrong[peer] {
			continue
		}
		st, err := t.from(ctx, peer)
		switch {
		case err == nil || ctx.Err() != nil || noRoom(err):
			return st, err
		case errors.Is(err, ErrWrong):
			t.wrong[peer] = true
			t.releaseSource(ctx, peer)
			t.opt.Logger.Error("a node hands out a wrong state", "event", "transfer_wrong", "source", string(peer), "error", err)
		}
		errs = append(errs, fmt.Errorf("node %s: %w", peer, err))
	}
	return TransferState{}, errors.Join(errs[min(1, len(errs)-1):]...)
}

// from fetches the state that one source has, for as long as something comes.
func (t *transfer) from(ctx context.Context, peer watchlist.NodeID) (TransferState, error) {
	for {
		before := t.bytes.Load()
		st, err := t.try(ctx, peer)
		if err == nil || ctx.Err() != nil || errors.Is(err, ErrWrong) || noRoom(err) {
			return st, err
		}
		if errors.Is(err, ErrGone) {
			t.releaseSource(ctx, peer)
		}
		if t.bytes.Load() == before {
			return st, err
		}
		t.opt.Logger.Debug("a transfer was cut and goes on", "source", string(peer), "error", err)
		if err := wait.Sleep(ctx, firstPause); err != nil {
			return TransferState{}, err
		}
	}
}

// try fetches until something goes wrong.
func (t *transfer) try(ctx context.Context, peer watchlist.NodeID) (TransferState, error) {
	m, ok := t.known[peer]
	if !ok {
		first, err := t.opt.Peers.Manifest(ctx, peer, "", 0)
		if err != nil {
			return TransferState{}, err
		}
		m = &listing{Manifest: first, grown: make(chan struct{})}
		t.known[peer] = m
		if err := first.check(); err != nil {
			t.releaseSource(ctx, peer)
			return TransferState{}, err
		}
		t.opt.Logger.Info("the state is being fetched", "event", "transfer", "source", string(peer), "index", m.State.Index, "entries", m.State.Entries)
	}
	if least := t.least(); m.State.Index < least {
		t.releaseSource(ctx, peer)
		return TransferState{}, fmt.Errorf("it is at raft index %d, %d is needed", m.State.Index, least)
	}
	if t.build == nil || t.build.m.Image != m.Image {
		t.discard()
		var err error
		if t.build, err = t.newBuilder(m); err != nil {
			return TransferState{}, err
		}
	}
	if err := t.collect(ctx, peer, m); err != nil {
		if t.build.failed {
			t.discard() // the chunks stay
		}
		return TransferState{}, err
	}
	next, err := t.build.finish()
	if err != nil {
		t.discard()
		return TransferState{}, err
	}
	sink := t.build.sink
	t.build = nil
	return TransferState{Manifest: m.Manifest, Snapshot: sink, Next: next}, nil
}

// collect fetches the chunks that are missing, while those that are here are put together.
func (t *transfer) collect(ctx context.Context, peer watchlist.NodeID, m *listing) error {
	t.done.Store(0)
	t.total.Store(0)
	var next atomic.Int64
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return t.build.run(ctx) })
	group.Go(func() error { return t.list(ctx, peer, m) })
	for range atOnce {
		group.Go(func() error {
			kept := make(chan error, 1) // what became of the chunk before, which is checked meanwhile
			kept <- nil
			for t.build.await(ctx) {
				i, name, err := t.missing(ctx, m, &next)
				if err != nil || i < 0 {
					t.build.release()
					return cmp.Or(<-kept, err)
				}
				packed, err := t.chunk(ctx, peer, m, i, name)
				if before := <-kept; err != nil || before != nil {
					t.build.release()
					return cmp.Or(err, before)
				}
				go func() { kept <- t.keep(name, packed) }()
			}
			return <-kept
		})
	}
	return group.Wait()
}

// list asks for names until there are no more.
func (t *transfer) list(ctx context.Context, peer watchlist.NodeID, m *listing) error {
	for m.Open {
		more, err := t.opt.Peers.Manifest(ctx, peer, m.Image, m.Chunks())
		if err != nil {
			return err
		}
		if err := m.grow(&more); err != nil {
			return err
		}
	}
	t.total.Store(int64(m.Chunks()))
	return nil
}

// missing gives the next chunk that is not here, -1 when there is none.
func (t *transfer) missing(ctx context.Context, m *listing, next *atomic.Int64) (int, Name, error) {
	for {
		i := int(next.Add(1)) - 1
		name, ok, err := m.at(ctx, i)
		if err != nil || !ok {
			return -1, name, err
		}
		if !t.store.has(name) {
			return i, name, nil
		}
		t.done.Add(1)
	}
}

// chunk gets chunk n, from this node's own state if that has it.
func (t *transfer) chunk(ctx context.Context, peer watchlist.NodeID, m *listing, n int, name Name) ([]byte, error) {
	if i, mine := t.numbers[name]; mine {
		if packed, err := t.mine.chunk(i); err == nil {
			return packed, nil
		} // its values may have been sealed anew since
	}
	packed, err := t.opt.Peers.Chunk(ctx, peer, m.Image, n)
	if err == nil {
		t.bytes.Add(uint64(len(packed)))
	}
	return packed, err
}

// keep checks a chunk and keeps it.
func (t *transfer) keep(name Name, packed []byte) error {
	opened, frame, err := t.packer.Open(packed)
	// On a fast link a wrong chunk may be found at the end, when all must add up to the state
	// hash: to hash each a second time takes longer than it saves.
	if err != nil || !t.opt.Fast && nameOf(opened.Raw) != name {
		t.build.release()
		return fmt.Errorf("a chunk: %w", ErrWrong)
	}
	t.build.take(name, chunk{opened.Records, frame})
	defer wait.Wake(t.build.came)
	t.done.Add(1)
	if t.opt.Fast {
		t.store.note(name)
		return nil
	}
	return t.store.put(name, frame)
}
