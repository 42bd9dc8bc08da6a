package repair

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
	"time"

	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
	"vigie/watchlist"
)

const (
	// maxImages bounds the states that a source keeps at once. Each holds back what the
	// registry has freed since.
	maxImages = 3
	// idleImage is how long a state is kept that nobody asks for.
	idleImage = 2 * time.Minute
	// keepAhead is how many bytes of a state wait in memory for whoever asked for it: some
	// 120,000 entries with a template.
	keepAhead = 128 << 20
)

// SourceOptions set up a Source.
type SourceOptions struct {
	Registry *registry.Store
	// Configuration gives raft's newest committed configuration, encoded.
	Configuration func() ([]byte, error)
	// Tail is for how many raft indexes a state is kept: with fewer entries in the log
	// behind it, a node that got it could not go on from there.
	Tail uint64
	// Fast: the links are fast, so the processors' time counts for more than bytes.
	Fast bool
}

// Source hands the node's state out. It is safe for concurrent use.
type Source struct {
	opt    SourceOptions
	packer *snapshot.Packer

	building chan struct{} // has an item while a state is read: one at a time
	mu       sync.Mutex
	images   map[string]*kept
	closed   bool
}

type kept struct {
	*image
	id   string
	conf []byte
	// open: its first chunks are at hand before all are named.
	open bool
	used time.Time
	// takers were given the manifest and have not said that they are done.
	takers int
}

// more gives the manifest with the names from chunk number from on, once there are some.
func (k *kept) more(ctx context.Context, from int) (m Manifest, err error) {
	names, open, err := k.list(ctx, from)
	if err != nil {
		return m, err
	}
	return Manifest{Image: k.id, State: k.state, Configuration: k.conf, ConfigurationIndex: k.state.Index, Names: names, Open: open}, nil
}

// whole gives the manifest once all chunks are named.
func (k *kept) whole(ctx context.Context) (Manifest, error) {
	select {
	case <-k.cut:
		return k.more(ctx, 0)
	case <-ctx.Done():
		return Manifest{}, fmt.Errorf("the state is still being read: %w", ctx.Err())
	}
}

// NewSource makes a source. Close it before the registry.
func NewSource(opt SourceOptions) (*Source, error) {
	p, err := snapshot.NewPacker(opt.Fast)
	if err != nil {
		return nil, err
	}
	return &Source{opt: opt, packer: p, building: make(chan struct{}, 1), images: map[string]*kept{}}, nil
}

// Manifest gives that of the present state, and keeps the state for a while. The error
// wraps watchlist.ErrOverloaded when too many are asked for at once.
func (s *Source) Manifest(ctx context.Context) (Manifest, error) {
	k, err := s.take(ctx)
	if err != nil {
		return Manifest{}, err
	}
	return k.whole(ctx)
}

// Begin is Manifest for whoever asks for More. On fast links the manifest is open at first:
// the chunks that it names can be fetched while the others are being read.
func (s *Source) Begin(ctx context.Context) (Manifest, error) {
	k, err := s.take(ctx)
	if err != nil {
		return Manifest{}, err
	}
	if !k.open || planted.Alive(planted.ShortSnapshot) { // whose sums are known at the end
		return k.whole(ctx)
	}
	return k.more(ctx, 0)
}

// More gives the manifest of an image with its names from chunk number from on, once there
// are some.
func (s *Source) More(ctx context.Context, image string, from int) (Manifest, error) {
	k := s.find(image)
	if k == nil {
		return Manifest{}, ErrGone
	}
	return k.more(ctx, from)
}

// take gives the present state, which may still be being read.
func (s *Source) take(ctx context.Context) (*kept, error) {
	select {
	case s.building <- struct{}{}:
	case <-ctx.Done():
		return nil, fmt.Errorf("another state is still being read: %w", ctx.Err())
	}
	k, fresh, err := s.newest()
	if err != nil || !fresh {
		<-s.building
		return k, err
	}
	go func() {
		defer func() { <-s.building }()
		if k.cutUp() != nil { // which those who wait are told
			s.forget(k)
		}
	}()
	return k, nil
}

// newest gives the present state, and whether it must be cut up. It is for one goroutine at a
// time.
func (s *Source) newest() (k *kept, fresh bool, err error) {
	now, _, _ := s.opt.Registry.Position()
	if now == 0 {
		return nil, false, fmt.Errorf("this node holds no state yet: %w", ErrGone)
	}
	if k := s.present(now); k != nil {
		return k, false, nil
	}
	if !s.room() {
		return nil, false, fmt.Errorf("the state goes to %d nodes already: %w", maxImages, watchlist.ErrOverloaded)
	}
	keep := s.ahead()
	im, err := newImage(s.opt.Registry, s.packer, keep)
	if err != nil {
		return nil, false, err
	}
	// After the state: who gets it learns of later members from the log, and of earlier ones
	// from nobody else.
	conf, err := s.opt.Configuration()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		err = errors.Join(err, ErrGone)
	}
	if err != nil {
		close(im.cut)
		return nil, false, errors.Join(err, im.close())
	}
	k = &kept{image: im, id: rand.Text(), conf: conf, open: keep > 0, used: time.Now(), takers: 1}
	s.images[k.id] = k
	return k, true, nil
}

// ahead is how much of a state is kept in memory: nothing for slow links, where reading it
// again is nothing beside sending it, nor for a second state at a time.
func (s *Source) ahead() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.opt.Fast || len(s.images) > 0 {
		return 0
	}
	return keepAhead
}

// present gives a state that is kept already, nil for none.
func (s *Source) present(index uint64) *kept {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, k := range s.images {
		if k.state.Index == index {
			k.used = time.Now()
			k.takers++
			return k
		}
	}
	return nil
}

// find gives an image that somebody asks for, nil when it is gone.
func (s *Source) find(image string) *kept {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.images[image]
	if k != nil {
		k.used = time.Now()
	}
	return k
}

// forget lets an image go that is of no use.
func (s *Source) forget(k *kept) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.images[k.id] == k {
		s.drop(k.id)
	}
}

// room sweeps, and reports whether one more state may be kept. The one that was idle
// for longest gives way if nobody asked for it lately.
func (s *Source) room() bool {
	s.Sweep()
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.images) < maxImages {
		return true
	}
	oldest := ""
	for id, k := range s.images {
		if oldest == "" || k.used.Before(s.images[oldest].used) {
			oldest = id
		}
	}
	if time.Since(s.images[oldest].used) < idleImage/2 {
		return false
	}
	s.drop(oldest)
	return true
}

// Chunk gives the records of a chunk, compressed. The error wraps ErrGone when the state
// is not kept any more.
func (s *Source) Chunk(image string, n int) ([]byte, error) {
	k := s.find(image)
	if k == nil {
		return nil, ErrGone
	}
	b, err := k.chunk(n)
	if errors.Is(err, registry.ErrCorrupt) {
		// Its values were sealed anew since: another state can be read.
		s.forget(k)
		err = fmt.Errorf("%w: %w", ErrGone, err)
	}
	return b, err
}

// Done lets a state go once all who were given its manifest have said so. As long as one is
// kept, the registry reuses no page, and each write costs more than the one before.
func (s *Source) Done(image string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if k := s.images[image]; k != nil {
		if k.takers--; k.takers <= 0 {
			s.drop(image)
		}
	}
}

// Sweep lets states go that nobody asks for, or that lie too far back. Call it now and
// then.
func (s *Source) Sweep() {
	now, _, _ := s.opt.Registry.Position()
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, k := range s.images {
		if time.Since(k.used) > idleImage || now > k.state.Index+s.opt.Tail {
			s.drop(id)
		}
	}
}

// drop lets a state go; the caller holds mu. A view that can't be closed is of a
// registry that is closed.
func (s *Source) drop(id string) {
	_ = s.images[id].close()
	delete(s.images, id)
}

// Close lets all states go.
func (s *Source) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	for id := range s.images {
		s.drop(id)
	}
}
