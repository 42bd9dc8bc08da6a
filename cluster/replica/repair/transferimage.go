package repair

import (
	"context"
	"fmt"
	"sync"

	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
)

// image is one state of a registry, cut into chunks. It holds a view of the registry,
// and of the records the first at most.
type image struct {
	packer *snapshot.Packer
	state  registry.State
	// cut is closed when all chunks are named, or err says why not. Until then the view is
	// the cutter's, then it is for one goroutine at a time.
	cut  chan struct{}
	err  error
	view *registry.View

	mu    sync.Mutex
	spans []registry.Span
	names []byte
	// more is closed, and another made, when some chunks more are named.
	more chan struct{}
	// over: nobody wants the state any more.
	over bool
	// ready are the first chunks as they are sent, until each was asked for once; room is
	// for how many bytes more.
	ready map[int][]byte
	room  int
}

// someNames is how many more chunks are named before those who wait for names hear of it.
const someNames = 32

// newImage takes the present state, for cutUp.
func newImage(reg *registry.Store, p *snapshot.Packer, keep int) (*image, error) {
	v, err := reg.View()
	if err != nil {
		return nil, err
	}
	return &image{view: v, state: v.State(), packer: p, cut: make(chan struct{}), more: make(chan struct{}), ready: map[int][]byte{}, room: keep}, nil
}

// cutUp reads the whole state once, and keeps up to so many bytes of chunks in memory as
// newImage was told, for whoever fetches them right away.
func (im *image) cutUp() error {
	defer close(im.cut)
	c := cutter{raw: make([]byte, 0, maxChunk)}
	spans, err := im.view.Spans(func(r registry.Record) (bool, error) {
		if planted.Omits(r, &im.state) {
			return false, nil
		}
		return c.add(r, im.note)
	})
	if err == nil && len(c.raw) > 0 {
		err = im.note(c.raw)
	}
	if err != nil {
		im.err = fmt.Errorf("cut the state: %w", err)
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	im.spans = spans
	return im.err
}

// note takes down the name of the next chunk.
func (im *image) note(raw []byte) error {
	name := nameOf(raw)
	var packed []byte
	if im.room >= len(raw) {
		packed = im.packer.Pack(raw)
		im.room -= len(packed)
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	if im.over {
		return ErrGone
	}
	n := len(im.names) / nameLen
	if packed != nil {
		im.ready[n] = packed
	}
	im.names = append(im.names, name[:]...)
	if n%someNames == someNames-1 {
		close(im.more)
		im.more = make(chan struct{})
	}
	return nil
}

// list gives the names of the chunks from number from on, once there are some, and whether
// more will come.
func (im *image) list(ctx context.Context, from int) (names []byte, open bool, err error) {
	for {
		im.mu.Lock()
		names, more := im.names, im.more
		im.mu.Unlock()
		select {
		case <-im.cut:
			im.mu.Lock()
			defer im.mu.Unlock()
			if from < 0 || from*nameLen > len(im.names) {
				return nil, false, ErrGone
			}
			return im.names[from*nameLen:], false, im.err
		default:
		}
		if from >= 0 && len(names) > from*nameLen {
			return names[from*nameLen:], true, nil
		}
		select {
		case <-more:
		case <-im.cut:
		case <-ctx.Done():
			return nil, false, fmt.Errorf("the state is still being read: %w", ctx.Err())
		}
	}
}

// cutter gathers records and says where a chunk begins.
type cutter struct {
	raw []byte
	// full: the last record ends its chunk.
	full bool
}

// add takes a record and reports whether it begins a chunk; done then gets the one
// before.
func (c *cutter) add(r registry.Record, done func(raw []byte) error) (begins bool, err error) {
	before := len(c.raw)
	c.raw = snapshot.AppendRecord(c.raw, r)
	if begins = before > 0 && (c.full || len(c.raw) > maxChunk); begins {
		err = done(c.raw[:before])
		c.raw = append(c.raw[:0], c.raw[before:]...)
	}
	c.full = len(c.raw) >= minChunk && marked(r.Key)
	return begins, err
}

// marked tells one key in endsOneIn by its FNV-1a hash.
func marked(key []byte) bool {
	h := uint32(2166136261)
	for _, c := range key {
		h = (h ^ uint32(c)) * 16777619
	}
	return h>>16%endsOneIn == 0
}

// chunk gives the records of chunk n, compressed.
func (im *image) chunk(n int) ([]byte, error) {
	im.mu.Lock()
	packed, ok := im.ready[n]
	delete(im.ready, n)
	im.mu.Unlock()
	if ok {
		return packed, nil
	}
	raw, err := im.read(n)
	if err != nil {
		return nil, err
	}
	return im.packer.Pack(raw), nil
}

func (im *image) read(n int) ([]byte, error) {
	<-im.cut
	im.mu.Lock()
	defer im.mu.Unlock()
	if im.view == nil || n < 0 || n >= len(im.spans) {
		return nil, ErrGone
	}
	raw := make([]byte, 0, maxChunk)
	for r, err := range im.view.Span(im.spans[n]) {
		if err != nil {
			return nil, err
		}
		if !planted.Omits(r, nil) {
			raw = snapshot.AppendRecord(raw, r)
		}
	}
	return raw, nil
}

// close lets the view go.
func (im *image) close() error {
	im.mu.Lock()
	im.over = true
	im.mu.Unlock()
	<-im.cut
	im.mu.Lock()
	defer im.mu.Unlock()
	if im.view == nil {
		return nil
	}
	v := im.view
	im.view, im.ready = nil, nil
	return v.Close()
}
