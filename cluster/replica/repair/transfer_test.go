package repair

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// most is what a cut may cost, bytes.
const most = 256 << 10

// TestSameChunksEverywhere: nodes that reached a state by different ways, with other
// keys, cut it into the same chunks.
func TestSameChunksEverywhere(t *testing.T) {
	a, b := newHolder(t), newHolder(t)
	all := upTo(1500)
	a.write(7, all...)
	slices.Reverse(all)
	b.write(7, all...)
	ma, erra := a.src.Manifest(t.Context())
	mb, errb := b.src.Manifest(t.Context())
	must(t, errors.Join(erra, errb))
	if ma.Chunks() < 10 || !bytes.Equal(ma.Names, mb.Names) || ma.State != mb.State {
		t.Errorf("%d and %d chunks, %v and %v", ma.Chunks(), mb.Chunks(), ma.State, mb.State)
	}
	for i := range ma.Chunks() {
		if c, err := a.src.Chunk(ma.Image, i); err != nil || len(c) > maxChunk+1024 {
			t.Errorf("chunk %d: %d bytes, %v", i, len(c), err)
		}
	}
}

// TestSmallChangesMoveFewChunks: an entry changed in the middle, and new ones at the
// end, leave the other chunks as they are.
func TestSmallChangesMoveFewChunks(t *testing.T) {
	h, j := newHolder(t), newJoiner(t)
	h.write(7, upTo(3000)...)
	l := newLink(h)
	j.mustFetch(t, l, h)
	all := l.chunks
	h.write(8, 1500, 3000, 3001)
	j.mustFetch(t, l, h)
	// One of the entry, the last of the entries, those of their undos, and of the
	// idempotency keys wherever these fall.
	if more := l.chunks - all; more == 0 || more > 10 {
		t.Errorf("%d chunks again of %d", more, all)
	}
}

// TestCuts: after a cut at any chunk, in the middle of it or not, everything that came
// before is kept, over restarts and by another source.
func TestCuts(t *testing.T) {
	h, other := newHolder(t), newHolder(t)
	h.write(7, upTo(1200)...)
	other.write(7, upTo(1200)...)
	whole := newLink(h)
	newJoiner(t).mustFetch(t, whole, h)
	for _, how := range []string{"cut", "restart", "source gone"} {
		l, j := newLink(h, other), newJoiner(t)
		cuts := 0
		ctx, cancel := context.WithCancel(t.Context())
		l.fault = func(n int, peer watchlist.NodeID, b []byte) ([]byte, error) {
			if how == "source gone" && n >= 3 && peer == "n0" {
				cuts = 1
				return nil, errCut
			}
			if how != "source gone" && n/3 > cuts {
				cuts++
				if how == "restart" {
					cancel()
				}
				return b[:len(b)*cuts/8%len(b)], errCut
			}
			return b, nil
		}
		for {
			if _, err := j.fetch(t, ctx, l, 1); err == nil {
				break
			} else if ctx.Err() == nil {
				t.Fatalf("%s: %v", how, err)
			}
			ctx, cancel = context.WithCancel(t.Context())
		}
		cancel()
		j.mustFetch(t, l, h)
		if cuts == 0 || l.sent > whole.sent+cuts*most || l.chunks > whole.chunks+2*cuts {
			t.Errorf("%s: %d chunks and %d bytes with %d cuts, %d and %d without", how, l.chunks, l.sent, cuts, whole.chunks, whole.sent)
		}
	}
}

// TestFullDisk: a node whose disk was full gets its state once there is room, from the same
// source, and no chunk twice that it has kept.
func TestFullDisk(t *testing.T) {
	h, j := newHolder(t), newJoiner(t)
	h.write(7, upTo(6000)...)
	whole := newLink(h)
	newJoiner(t).mustFetch(t, whole, h)
	state := filepath.Join(j.dir, stateFile)
	must(t, errors.Join(os.MkdirAll(j.dir, 0o700), os.Symlink("/dev/full", state)))
	l := newLink(h)
	l.fault = func(n int, _ watchlist.NodeID, b []byte) ([]byte, error) {
		if n == whole.chunks-1 {
			return b, os.Remove(state)
		}
		return b, nil
	}
	j.mustFetch(t, l, h)
	if l.chunks > 2*whole.chunks {
		t.Errorf("%d chunks, %d without a full disk", l.chunks, whole.chunks)
	}
}

// TestFullDiskSparesTheLink: while a disk is full, the same chunks are not fetched over and over.
func TestFullDiskSparesTheLink(t *testing.T) {
	h, other, j := newHolder(t), newHolder(t), newJoiner(t)
	h.write(7, upTo(1200)...)
	other.write(7, upTo(1200)...)
	j.patience = time.Hour
	must(t, errors.Join(os.MkdirAll(j.dir, 0o700), os.Symlink("/dev/full", filepath.Join(j.dir, chunksFile))))
	l := newLink(h, other)
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if _, err := j.fetch(t, ctx, l, 1); err == nil {
		t.Fatal("a state came without room for it")
	}
	if l.chunks > 2*atOnce {
		t.Errorf("%d chunks were fetched within a second", l.chunks)
	}
}

// TestSourceChanges: the source is written to while it hands its state out, and lets the
// old one go.
func TestSourceChanges(t *testing.T) {
	h, j := newHolder(t), newJoiner(t)
	h.write(7, upTo(1500)...)
	l := newLink(h)
	index := uint64(7)
	l.fault = func(n int, _ watchlist.NodeID, b []byte) ([]byte, error) {
		if n == 5 && index == 7 {
			index = 1000 // far past the tail
			h.write(index, 3, 1501)
			h.src.Sweep()
		}
		return b, nil
	}
	if st := j.mustFetch(t, l, h); st.State.Index != 1000 || l.manifests != 2 {
		t.Errorf("index %d after %d manifests", st.State.Index, l.manifests)
	}
}

// TestLies: a source that sends other bytes than it named, or a state that does not add
// up, is left for another; what was right is kept.
func TestLies(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for _, fast := range []bool{false, true} {
		t.Run(fmt.Sprintf("fast=%v", fast), func(t *testing.T) { lies(t, fast) })
	}
}

func lies(t *testing.T, fast bool) {
	liar, honest := newHolder(t), newHolder(t)
	liar.write(7, upTo(800)...)
	honest.write(7, upTo(800)...)
	flip := func(at int) func(int, watchlist.NodeID, []byte) ([]byte, error) {
		return func(n int, peer watchlist.NodeID, b []byte) ([]byte, error) {
			if peer == "n0" && n >= 3 {
				b = bytes.Clone(b)
				b[at%len(b)] ^= 1
			}
			return b, nil
		}
	}
	for name, c := range map[string]struct {
		fault    func(int, watchlist.NodeID, []byte) ([]byte, error)
		manifest func(*Manifest)
	}{
		"a flipped bit at the start": {fault: flip(0)},
		"a flipped bit":              {fault: flip(20011)},
		"nothing":                    {fault: func(_ int, peer watchlist.NodeID, b []byte) ([]byte, error) { return b[:len(b)*int(peer[1]-'0')], nil }},
		"a chunk missing":            {manifest: func(m *Manifest) { m.Names = m.Names[nameLen:] }},
		"a chunk twice":              {manifest: func(m *Manifest) { m.Names = append(bytes.Clone(m.Names), m.Names[:nameLen]...) }},
		"another hash":               {manifest: func(m *Manifest) { m.State.Hash[0]++ }},
		"another count":              {manifest: func(m *Manifest) { m.State.Entries++ }},
		"no chunks":                  {manifest: func(m *Manifest) { m.Names = nil }},
		"half a name":                {manifest: func(m *Manifest) { m.Names = m.Names[:nameLen+1] }},
		"no index":                   {manifest: func(m *Manifest) { m.State.Index = 0 }},
		"members of later":           {manifest: func(m *Manifest) { m.ConfigurationIndex = 99 }},
	} {
		l, j := newLink(liar, honest), newJoiner(t)
		j.fast = fast
		l.fault = c.fault
		served := map[watchlist.NodeID]int{}
		l.onManifest = func(peer watchlist.NodeID, m *Manifest) error {
			if served[peer]++; peer == "n0" && c.manifest != nil {
				c.manifest(m)
			}
			return nil
		}
		j.mustFetch(t, l, honest)
		if served["n0"] == 0 || served["n0"] > 2 || served["n1"] != 1 {
			t.Errorf("%s: the sources were asked %v", name, served)
		}
	}
}

// TestOwnStateIsReused: a node that fell behind fetches what has changed, and no more.
func TestOwnStateIsReused(t *testing.T) {
	h, behind := newHolder(t), newHolder(t)
	h.write(7, upTo(2000)...)
	behind.write(7, upTo(2000)...)
	h.write(50, 2000, 2001)
	l, j := newLink(h), newJoiner(t)
	j.reg = behind.reg
	j.mustFetch(t, l, h)
	if m, err := h.src.Manifest(t.Context()); err != nil || l.chunks == 0 || l.chunks > m.Chunks()/3 {
		t.Errorf("%d of %d chunks were fetched, %v", l.chunks, m.Chunks(), err)
	}
}

// TestNewNodesRegistry: a node without a state gets it as a registry too, whole also when
// the link is cut while that is written.
func TestNewNodesRegistry(t *testing.T) {
	for _, fast := range []bool{false, true} {
		t.Run(fmt.Sprintf("fast=%v", fast), func(t *testing.T) { newNodesRegistry(t, fast) })
	}
}

func newNodesRegistry(t *testing.T, fast bool) {
	h, j := newHolder(t), newJoiner(t)
	j.fast = fast
	h.write(7, upTo(1500)...)
	j.reg = newHolder(t).reg
	l, cut := newLink(h), false
	l.fault = func(n int, _ watchlist.NodeID, b []byte) ([]byte, error) {
		if n == 8 && !cut {
			cut = true
			return nil, errCut
		}
		return b, nil
	}
	st := j.mustFetch(t, l, h)
	if st.Next == nil || !cut {
		t.Fatal("there is no registry")
	}
	must(t, errors.Join(j.reg.Adopt(st.Next), j.reg.Verify(t.Context())))
	index, _, hash := h.reg.Position()
	if i, _, got := j.reg.Position(); i != index || got != hash {
		t.Errorf("adopted %d, %s; the source has %d, %s", i, got, index, hash)
	}
	if l.chunks > st.Chunks()+atOnce {
		t.Errorf("%d chunks with a cut, the state has %d", l.chunks, st.Chunks())
	}
	if st := j.mustFetch(t, l, h); st.Next != nil { // it has one now
		t.Error("a node with a state writes another registry")
	}
}

// TestOpenManifest: on a fast link chunks come while the source still reads its state, also
// when that link is cut, the source gone, or the state let go meanwhile.
func TestOpenManifest(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	key := &transferGate{Key: newKey(t)}
	key.left.Store(1 << 40)
	h, other := holderWith(t, SourceOptions{Fast: true}, key), newHolder(t)
	h.write(7, upTo(8000)...)
	other.write(7, upTo(8000)...)
	whole, err := h.src.Manifest(t.Context())
	must(t, err)
	h.src.Done(whole.Image)
	for _, how := range []string{"", "cut", "gone", "let go"} {
		l, j := newLink(h, other), newJoiner(t)
		j.reg, j.fast = newHolder(t).reg, true
		key.open = make(chan struct{})
		key.left.Store(6000)
		var once sync.Once
		done := false
		l.fault = func(n int, peer watchlist.NodeID, b []byte) ([]byte, error) {
			if n < 5 {
				return b, nil
			}
			once.Do(func() { close(key.open) }) // until now the state was being read
			switch {
			case how == "cut" && !done:
				done = true
				return nil, errCut
			case how == "gone" && peer == "n0":
				return nil, errCut
			case how == "let go" && !done:
				done = true
				for _, k := range h.src.images {
					h.src.forget(k)
				}
			}
			return b, nil
		}
		st := j.mustFetch(t, l, h)
		if !bytes.Equal(st.Names, whole.Names) || st.Open || how != "gone" && how != "let go" && l.more == 0 {
			t.Errorf("%q: %d of %d chunks, open %v, names asked for %d times", how, st.Chunks(), whole.Chunks(), st.Open, l.more)
		}
		if err := errors.Join(j.reg.Adopt(st.Next), j.reg.Verify(t.Context())); err != nil {
			t.Errorf("%q: %v", how, err)
		}
		key.left.Store(1 << 40)
		h.src.building <- struct{}{} // once the state is read to its end
		for _, k := range h.src.images {
			h.src.forget(k)
		}
		<-h.src.building
	}
}

// TestLessIsWanted: a state that no member has reached is waited for only as long as it is
// wanted.
func TestLessIsWanted(t *testing.T) {
	h := newHolder(t)
	h.write(7, 1)
	asked := 0
	st, err := newJoiner(t).fetchAt(t, t.Context(), newLink(h), func() uint64 {
		if asked++; asked < 3 {
			return 8
		}
		return 7
	})
	if err != nil || st.State.Index != 7 || asked < 3 {
		t.Errorf("index %d after %d questions, %v", st.State.Index, asked, err)
	}
}

// TestDamageOnDisk: what was spoilt while the node was off is fetched again.
func TestDamageOnDisk(t *testing.T) {
	h, j := newHolder(t), newJoiner(t)
	h.write(7, upTo(800)...)
	l := newLink(h)
	j.mustFetch(t, l, h)
	all := l.chunks
	path := filepath.Join(j.dir, chunksFile)
	b, err := os.ReadFile(path)
	must(t, err)
	if bytes.Contains(b, []byte("PLANTED")) {
		t.Error("names lie in the clear")
	}
	b[len(b)/2] ^= 1
	must(t, os.WriteFile(path, b[:len(b)-100], 0o600))
	j.mustFetch(t, l, h)
	if more := l.chunks - all; more != 2 {
		t.Errorf("%d chunks again, want 2", more)
	}
}

// TestSourceLimits: a source keeps a few states at most, and none for ever.
func TestSourceLimits(t *testing.T) {
	h := newHolder(t)
	if _, err := h.src.Manifest(t.Context()); !errors.Is(err, ErrGone) {
		t.Errorf("a state of a node without one: %v", err)
	}
	for i := range uint64(maxImages) {
		h.write(5+i, 1)
		if _, err := h.src.Manifest(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	h.write(20, 1)
	if _, err := h.src.Manifest(t.Context()); !errors.Is(err, watchlist.ErrOverloaded) {
		t.Errorf("one more: %v", err)
	}
	h.write(200, 1)
	m, err := h.src.Manifest(t.Context())
	if err != nil || len(h.src.images) != 1 {
		t.Errorf("%d states are kept, %v", len(h.src.images), err)
	}
	h.src.images[m.Image].used = time.Now().Add(-2 * idleImage)
	h.src.Sweep()
	if _, err := h.src.Chunk(m.Image, 0); !errors.Is(err, ErrGone) {
		t.Errorf("an idle state: %v", err)
	}
}

// TestAnArrivedStateIsLetGo: a view that stays open keeps the registry from reusing its
// pages, and makes every write dearer.
func TestAnArrivedStateIsLetGo(t *testing.T) {
	s := &Source{images: map[string]*kept{"a": {image: &image{cut: make(chan struct{})}, takers: 2}}}
	close(s.images["a"].cut)
	s.Done("a")
	s.Done("b")
	if len(s.images) != 1 {
		t.Error("let go while another node fetches it")
	}
	if s.Done("a"); len(s.images) != 0 {
		t.Error("kept although it has arrived everywhere")
	}
}
