package repair

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
	"vigie/internal/wait"
)

// atHand is how many chunks may wait in memory for their turn. No more are fetched while
// there are so many: they would have to be read back.
const atHand = 64

// builder puts a state together while its chunks come, in their order: the snapshot for
// raft, and for a new node the file that its registry will go on with. It outlives cuts of
// the link.
type builder struct {
	t     *transfer
	m     *listing
	sink  Sink
	out   *bufio.Writer
	snap  *snapshot.Writer
	next  *registry.Successor // nil for none
	built int                 // chunks
	// failed: run could not write, and never will: its writer keeps the first error.
	failed bool

	mu    sync.Mutex
	fresh map[Name]chunk
	came  chan struct{} // has room for one
	// held has an item for each chunk that is fresh or on its way.
	held chan struct{}
}

// chunk is one that was checked.
type chunk struct {
	records []registry.Record
	frame   snapshot.Frame
}

// Sink takes a snapshot that is being put together.
type Sink interface {
	io.Writer
	// Close brings all that was written to the disk.
	Close() error
	// Cancel removes it, also after Close.
	Cancel() error
}

// stateInFile is a Sink for whoever has none.
type stateInFile struct{ *os.File }

// Cancel implements Sink: Clear removes the file, and the next state overwrites it.
func (f stateInFile) Cancel() error {
	_ = f.Close() // nothing in it must last
	return nil
}

// sinkFor opens what a state is written to.
func (t *transfer) sinkFor(m *Manifest) (Sink, error) {
	if t.opt.Sink != nil {
		return t.opt.Sink(m)
	}
	f, err := os.OpenFile(filepath.Join(t.opt.Dir, stateFile), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	return stateInFile{f}, err
}

// newBuilder begins a state. Without a file for the registry the state is restored from
// the snapshot, which takes longer.
func (t *transfer) newBuilder(m *listing) (*builder, error) {
	sink, err := t.sinkFor(&m.Manifest)
	if err != nil {
		return nil, fmt.Errorf("write the state: %w", err)
	}
	b := &builder{t: t, m: m, sink: sink, out: bufio.NewWriterSize(sink, 1<<20), fresh: map[Name]chunk{}, came: make(chan struct{}, 1), held: make(chan struct{}, atHand)}
	if b.snap, err = snapshot.NewWriter(b.out, t.opt.Cluster, m.State); err != nil {
		return nil, errors.Join(err, sink.Cancel())
	}
	if t.opt.Registry != nil && t.mine == nil {
		if b.next, err = t.opt.Registry.Prepare(); err != nil {
			t.opt.Logger.Warn("the registry can't be written while its records come", "error", err)
		} else if t.opt.Begun != nil {
			t.opt.Begun(b.next, m.State.Index)
		}
	}
	return b, nil
}

// await waits until one more chunk may be fetched, and reports whether ctx goes on. Call it
// before choosing the chunk: the next in turn must never wait behind later ones.
func (b *builder) await(ctx context.Context) bool {
	select {
	case b.held <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

// release takes back what await gave, for a chunk that does not come.
func (b *builder) release() { <-b.held }

// take hands a chunk over, before the store has it.
func (b *builder) take(name Name, c chunk) {
	b.mu.Lock()
	if _, twice := b.fresh[name]; twice {
		b.release()
	}
	b.fresh[name] = c
	b.mu.Unlock()
	wait.Wake(b.came)
}

// chunk gives a chunk, and false while it has not come.
func (b *builder) chunk(name Name) (chunk, bool, error) {
	b.mu.Lock()
	c, ok := b.fresh[name]
	if ok {
		delete(b.fresh, name)
		b.release()
	}
	stored := b.t.store.has(name) // in the same moment: one that comes now is fresh first
	b.mu.Unlock()
	if ok || !stored {
		return c, ok, nil
	}
	frame, ok, err := b.t.store.get(name)
	if err == nil && !ok {
		err = errMissing
	}
	if err != nil || b.next == nil {
		return chunk{frame: frame}, err == nil, err
	}
	opened, frame, err := b.t.packer.Open(frame.Packed)
	return chunk{opened.Records, frame}, err == nil, err
}

// arrived gives a chunk once it has come.
func (b *builder) arrived(ctx context.Context, name Name) (chunk, error) {
	for {
		c, ok, err := b.chunk(name)
		if ok || err != nil {
			return c, err
		}
		if !wait.Until(ctx, b.came) {
			return c, ctx.Err()
		}
	}
}

// run builds until all chunks are in, or ctx ends.
func (b *builder) run(ctx context.Context) (err error) {
	defer func() { b.failed = err != nil && !errors.Is(err, ctx.Err()) }()
	for {
		name, more, err := b.m.at(ctx, b.built)
		if err != nil || !more {
			return err
		}
		c, err := b.arrived(ctx, name)
		if err != nil {
			return err
		}
		if err := b.snap.AddFrame(c.frame); err != nil {
			return err
		}
		b.add(c)
		b.built++
	}
}

// add hands the records of a chunk to the registry's next file.
func (b *builder) add(c chunk) {
	if b.next == nil {
		return
	}
	if err := b.next.AddAll(c.records, c.frame.Sum); err != nil {
		b.forgo(err)
	}
}

// forgo goes on without a file for the registry.
func (b *builder) forgo(err error) {
	b.t.opt.Logger.Warn("the registry can't be written while its records come", "error", errors.Join(err, b.next.Drop()))
	b.next = nil
}

// finish ends the state. It fails with ErrWrong when the chunks don't add up to what the
// manifest says. The sink and the registry's next file are the caller's then.
func (b *builder) finish() (*registry.Successor, error) {
	switch err := b.snap.Close(); {
	case errors.Is(err, registry.ErrCorrupt):
		return nil, fmt.Errorf("%w: %w", ErrWrong, err)
	case err != nil:
		return nil, err
	}
	if err := b.out.Flush(); err != nil {
		return nil, fmt.Errorf("write the state: %w", err)
	}
	closed := make(chan error, 1)
	go func() { closed <- b.sink.Close() }() // both take the disk a while
	if b.next != nil {
		if err := b.next.Finish(b.m.State); err != nil {
			b.forgo(err)
		}
	}
	if err := <-closed; err != nil {
		return nil, fmt.Errorf("write the state: %w", err)
	}
	next := b.next
	b.next = nil
	return next, nil
}

// drop gives up what was built.
func (b *builder) drop() {
	if err := b.sink.Cancel(); err != nil {
		b.t.opt.Logger.Warn("what was built of a snapshot can't be removed", "error", err)
	}
	if b.next != nil {
		if err := b.next.Drop(); err != nil {
			b.t.opt.Logger.Warn("what was built of the registry can't be removed", "error", err)
		}
		b.next = nil
	}
}
