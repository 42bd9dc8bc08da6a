package search

import (
	"context"
	"fmt"
	"image"
	"iter"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// fakeEngine reads a "photo" as the letters of the persons on it. Each letter has a template of its own, and the second
// encoder's values are all the letter's number.
type fakeEngine struct {
	model string
	busy  bool
	calls int
}

func makeFirstPart(person byte) []float32 {
	t := make([]float32, watchlist.FirstValues)
	t[person] = 1
	return t
}

func (e *fakeEngine) Model() string { return e.model }

func (e *fakeEngine) Enrol(_ context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	e.calls++
	time.Sleep(100 * time.Millisecond)
	person := p.Bytes[0]
	switch {
	case e.busy:
		return watchlist.FaceSample{}, nil, &watchlist.FaceError{Code: watchlist.FaceEngineOverload}
	case person == '-':
		return watchlist.FaceSample{}, nil, &watchlist.FaceError{Code: watchlist.FaceNone}
	case p.Face != nil:
		person = p.Bytes[p.Face.Left]
	case len(p.Bytes) > 1:
		return watchlist.FaceSample{}, nil, &watchlist.FaceError{Code: watchlist.FaceMultiple, Boxes: []watchlist.Box{{Left: 0}, {Left: 1}}}
	}
	template := append(makeFirstPart(person), slices.Repeat([]float32{float32(person)}, 512)...)
	return watchlist.FaceSample{Model: e.model, Template: template}, p.Bytes, nil
}

// fakeCluster is a list with the state machine's compare-and-set. A photo's id is its content.
type fakeCluster struct {
	mu       sync.Mutex
	entries  map[watchlist.EntryID]*watchlist.Entry
	index    uint64
	reader   uint16
	off, cut bool
	lost     watchlist.BlobID
	written  int
	audited  []watchlist.EntryID
}

func newFakeCluster() *fakeCluster {
	return &fakeCluster{entries: map[watchlist.EntryID]*watchlist.Entry{}, reader: command.Level}
}

func (c *fakeCluster) change(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
}

// enrol lists a person with the first encoder's template, and a photo that may show anybody.
func (c *fakeCluster) enrol(country watchlist.Country, person byte, photo watchlist.BlobID) *watchlist.Entry {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.index++
	e := &watchlist.Entry{
		ID: watchlist.NewEntryID(country, fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", c.index)), ExpiresAt: 1 << 60,
		Faces: []watchlist.Face{{ID: "f", Model: "dlib", Photo: photo, Template: watchlist.EncodeTemplate(makeFirstPart(person))}},
	}
	c.entries[e.ID] = e
	return e
}

func (c *fakeCluster) Entry(id watchlist.EntryID) (e *watchlist.Entry, err error) {
	c.change(func() { e = c.entries[id].Clone() })
	return e, nil
}

func (c *fakeCluster) Outlines(
	after watchlist.EntryID, limit int,
) (page []*watchlist.Entry, next watchlist.EntryID, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range slices.Sorted(maps.Keys(c.entries)) {
		if len(page) == limit {
			return page, page[limit-1].ID, nil
		} else if id > after {
			page = append(page, c.entries[id].Clone())
		}
	}
	return page, "", nil
}

func (c *fakeCluster) Position() (index, term uint64, stateHash string) {
	c.change(func() { index = c.index })
	return index, 0, ""
}

func (c *fakeCluster) ChangedSince(since uint64) (iter.Seq2[watchlist.Change, error], bool) {
	index, _, _ := c.Position()
	return func(yield func(watchlist.Change, error) bool) { _ = index > since && yield(watchlist.Change{}, nil) }, true
}

func (c *fakeCluster) Level() (reader uint16, err error) {
	c.change(func() { reader = c.reader })
	return reader, nil
}

func (c *fakeCluster) FaceSearch() (f watchlist.FaceSearch, err error) {
	c.change(func() { f.Off = c.off })
	return f, nil
}

func (c *fakeCluster) Linearizable(context.Context) (err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.cut {
		return watchlist.ErrNoLeader
	}
	return nil
}

func (c *fakeCluster) WaitIndex(context.Context, uint64) error { return nil }

func (c *fakeCluster) Propose(_ context.Context, env command.Envelope) (command.Result, error) {
	if _, err := env.Encode(); err != nil {
		return command.Result{}, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.index++
	body, out := env.Body.(command.Reencode), command.Result{Code: command.OK, Index: c.index}
	for _, item := range body.Items {
		code := command.Conflict
		if f, in := &c.entries[item.Entry].Faces[0], item.Faces[0]; f.Model == in.IfModel {
			f.Model, f.Template, code = body.Model, append(f.FirstPart(), in.Values...), command.OK
			c.written++
		}
		out.Items = append(out.Items, command.Result{Code: code})
	}
	return out, nil
}

// start runs a worker until stop is called or the test ends.
func (c *fakeCluster) start(t *testing.T, engine *fakeEngine, onRequest bool) (w *Reencoder, stop func()) {
	photo := func(_ context.Context, id watchlist.BlobID) (b []byte, err error) {
		c.mu.Lock()
		defer c.mu.Unlock()
		if id == c.lost {
			return nil, watchlist.ErrNotFound
		}
		return []byte(id), nil
	}
	w = NewReencoder(ReencodeConfig{
		List: c, Cluster: c, Country: "SEN", Now: time.Now, Log: slog.New(slog.DiscardHandler), OnRequest: onRequest,
		Examiner: &Examiner{Engine: engine, Photo: photo, Traffic: new(Traffic)},
		Audit: func(_ context.Context, event watchlist.AuditEvent) (uint64, error) {
			c.change(func() { c.audited = append(c.audited, event.Entries...) })
			return 0, nil
		},
	})
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { w.Run(ctx) })
	stop = func() { cancel(); running.Wait() }
	t.Cleanup(stop)
	return w, stop
}

// wantStatus lets five minutes of the bubble's time pass.
func wantStatus(t *testing.T, w *Reencoder, want watchlist.Reencoding) {
	t.Helper()
	time.Sleep(5 * time.Minute)
	synctest.Wait()
	if got := w.Status(); got != want {
		t.Fatalf("status %+v, want %+v", got, want)
	}
}

func TestEveryFaceIsReencodedOrCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newFakeCluster()
		c.lost = "m"
		alone, second := c.enrol("SEN", 'a', "a"), c.enrol("SEN", 'b', "xb")
		c.enrol("SEN", 'c', "")
		c.enrol("SEN", 'm', "m")
		c.enrol("SEN", 'd', "-")
		c.enrol("SEN", 'e', "x") // The one face that is found is a bystander's.
		c.enrol("SEN", 'f', "xy")
		c.enrol("MLI", 'g', "g")
		c.enrol("SEN", 'h', "h").Status = watchlist.StatusWithdrawn
		engine := &fakeEngine{model: "dlib+a"}
		w, _ := c.start(t, engine, false)
		want := watchlist.Reencoding{State: watchlist.ReencodingDone, Done: 2, NoPhoto: 1, Missing: 1, Failed: 3}
		wantStatus(t, w, want)
		for person, e := range map[float32]*watchlist.Entry{'a': alone, 'b': second} {
			if got, err := watchlist.DecodeTemplate(e.Faces[0].Template); err != nil || got[len(got)-1] != person {
				t.Errorf("%c has another person's values: %v", rune(person), err)
			}
		}
		if slices.Sort(c.audited); !slices.Equal(c.audited, []watchlist.EntryID{alone.ID, second.ID}) || c.written != 2 {
			t.Errorf("%d written, audited %v", c.written, c.audited)
		}

		// A node without the encoder enrols a photo, and the missing one turns up. What failed is not tried again.
		calls := engine.calls
		c.enrol("SEN", 'i', "i")
		c.change(func() { c.lost = "" })
		time.Sleep(retryMissing)
		want.Done, want.Missing = 4, 0
		if wantStatus(t, w, want); engine.calls != calls+2 {
			t.Errorf("%d more photos were encoded", engine.calls-calls)
		}
	})
}

func TestRestartGoesOnWhereItStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const n = 2 * surveyPage
		c := newFakeCluster()
		for range n {
			c.enrol("SEN", 'a', "a")
		}
		w, stop := c.start(t, &fakeEngine{model: "dlib+a"}, false)
		time.Sleep(30 * time.Second)
		stop()
		if st := w.Status(); st.State != watchlist.ReencodingWorking || st.Done == 0 || st.Pending == 0 || st.Total() != n {
			t.Fatalf("on the way: %+v", st)
		}
		left, engine := n-c.written, &fakeEngine{model: "dlib+a"}
		w, _ = c.start(t, engine, false)
		if wantStatus(t, w, watchlist.Reencoding{State: watchlist.ReencodingDone, Done: n}); engine.calls != left {
			t.Errorf("%d photos were encoded, %d were left", engine.calls, left)
		}
	})
}

// TestEncodersDoNotFight: each photo is written once, and once more for each request.
func TestEncodersDoNotFight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const n = 100
		c := newFakeCluster()
		for range n {
			c.enrol("SEN", 'a', "a")
		}
		a, _ := c.start(t, &fakeEngine{model: "dlib+a"}, false)
		b, _ := c.start(t, &fakeEngine{model: "dlib+b"}, false)
		time.Sleep(5 * time.Minute)
		ofA := a.Status().Done
		if wantStatus(t, b, watchlist.Reencoding{State: watchlist.ReencodingDone, Done: n - ofA, OtherEncoder: ofA}); c.written != n {
			t.Errorf("%d writes", c.written)
		}
		b.Request()
		wantStatus(t, a, watchlist.Reencoding{State: watchlist.ReencodingDone, OtherEncoder: n})
		before := c.written
		a.Request()
		time.Sleep(5 * time.Second)
		b.Request()
		time.Sleep(time.Hour)
		if a.Status().State != watchlist.ReencodingDone || b.Status().State != watchlist.ReencodingDone || c.written > before+2*n {
			t.Errorf("%+v and %+v after %d more writes", a.Status(), b.Status(), c.written-before)
		}
	})
}

func TestWorkWaitsAndSaysWhy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newFakeCluster()
		c.enrol("SEN", 'a', "a")
		c.reader, c.off, c.cut = command.OldestLevel-1, true, true
		engine := &fakeEngine{model: "dlib+a", busy: true}
		w, _ := c.start(t, engine, true)
		for _, step := range []struct {
			state watchlist.ReencodingState
			end   func()
		}{
			{watchlist.ReencodingOnRequest, w.Request},
			{watchlist.ReencodingBlocked, func() { c.cut = false }},
			{watchlist.ReencodingUpgrading, func() { c.reader = command.OldestLevel }},
			{watchlist.ReencodingSwitchedOff, func() { c.off = false }},
		} {
			if wantStatus(t, w, watchlist.Reencoding{State: step.state, Pending: 1}); engine.calls > 0 {
				t.Fatalf("a photo was encoded while %s", step.state)
			}
			c.change(step.end)
		}
		// A busy engine is not the photo's fault.
		wantStatus(t, w, watchlist.Reencoding{State: watchlist.ReencodingBlocked, Pending: 1})
		c.change(func() { engine.busy = false })
		wantStatus(t, w, watchlist.Reencoding{State: watchlist.ReencodingDone, Done: 1})
	})
}

// TestLargestBatchFits: a batch that is one face short, and then an entry with all faces.
func TestLargestBatchFits(t *testing.T) {
	name := strings.Repeat("m", watchlist.MaxShort)
	face := command.ReencodeFace{ID: name[:36], Photo: watchlist.BlobID(name[:64]), IfModel: name, Values: make([]byte, 4*512)}
	item := command.ReencodeEntry{Entry: watchlist.EntryID(name[:40]), Faces: []command.ReencodeFace{face}}
	items := slices.Repeat([]command.ReencodeEntry{item}, batchFaces-1+watchlist.MaxFaces)
	env := command.New(actor, command.Reencode{Model: name, Items: items})
	if _, err := env.Encode(); err != nil {
		t.Error(err)
	}
}

func TestSearchesGoFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		photo := func(context.Context, watchlist.BlobID) ([]byte, error) { return []byte("a"), nil }
		x := Examiner{Engine: &fakeEngine{}, Photo: photo, Traffic: new(Traffic)}
		for search, want := range map[time.Duration]time.Duration{time.Second: time.Second, time.Minute: maxYield} {
			began := time.Now()
			time.AfterFunc(search, x.Traffic.Enter())
			if _, err := x.Examine(t.Context(), watchlist.Face{}); err != nil || time.Since(began).Truncate(time.Second) != want {
				t.Errorf("beside a search of %s the photo took %s: %v", search, time.Since(began), err)
			}
			time.Sleep(search)
		}
	})
}

func TestIsTurned(t *testing.T) {
	m := image.NewGray(image.Rect(0, 0, 90, 120))
	for i := range m.Pix {
		m.Pix[i] = byte(i%90 + i/90)
	}
	upright := encodeJPEG(t, m)
	for quarters := range 4 {
		if got := isTurned(turnJPEG(t, upright, quarters), upright); got != (quarters > 0) {
			t.Errorf("after %d quarter turns: %t", quarters, got)
		}
	}
	if isTurned([]byte("no JPEG"), upright) {
		t.Error("what can't be read is turned")
	}
}
