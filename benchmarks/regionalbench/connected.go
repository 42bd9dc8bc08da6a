package regionalbench

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"vigie/matcher/eval"
)

// Connected is how soon a change is on every node of both partners, from the moment that
// it was asked for in the origin's API.
type Connected struct {
	Additions   eval.Latency `json:"additions"`
	Withdrawals eval.Latency `json:"withdrawals"`
}

const (
	// look is how often each node is asked what it finds.
	look = 40 * time.Millisecond
	// stay is how long an entry is there before it is withdrawn.
	stay = 3 * time.Second
)

// watcher notes from when to when one node, asked again and again for the same probe,
// finds each entry.
type watcher struct {
	mu          sync.Mutex
	first, gone map[string]time.Time
	err         error
}

// watch begins to ask every node of both partners, until stop.
func (b *bench) watch(ctx context.Context) (all []*watcher, stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	for _, x := range []*country{b.mali, b.gmb} {
		probe := map[string]any{"purpose": "test", "reason": "benchmark", "limit": 50}
		if x == b.mali {
			probe["names"] = []map[string]any{{"full": watchedName}}
		} else {
			probe["documents"] = []map[string]any{{"type": "passport", "number": watchedDocument, "issuer": "SEN"}}
		}
		for i := range x.c.Len() {
			w := &watcher{first: map[string]time.Time{}, gone: map[string]time.Time{}}
			all = append(all, w)
			wg.Go(func() {
				for tick := time.Tick(look); eval.Await(ctx, tick) == nil; {
					found, err := x.finds(ctx, i, probe)
					w.note(found, err, ctx.Err() != nil)
				}
			})
		}
	}
	return all, func() { cancel(); wg.Wait() }
}

// finds gives the entries that a node finds with a probe.
func (x *country) finds(ctx context.Context, node int, probe map[string]any) (map[string]bool, error) {
	var lead struct {
		Candidates []struct {
			Entry string `json:"entry_id"`
		}
	}
	if err := x.ask(ctx, node, http.MethodPost, "/v1/match", probe, &lead); err != nil {
		return nil, err
	}
	out := map[string]bool{}
	for _, c := range lead.Candidates {
		out[c.Entry] = true
	}
	return out, nil
}

func (w *watcher) note(found map[string]bool, err error, over bool) {
	now := time.Now()
	w.mu.Lock()
	defer w.mu.Unlock()
	if err != nil {
		if !over {
			w.err = err
		}
		return
	}
	for id := range found {
		if w.first[id].IsZero() {
			w.first[id] = now
		}
		delete(w.gone, id)
	}
	for id := range w.first {
		if !found[id] && w.gone[id].IsZero() {
			w.gone[id] = now
		}
	}
}

// last is when the last of the nodes found an entry, or no longer did; ok is false while
// one is missing.
func last(all []*watcher, id string, gone bool) (at time.Time, ok bool, err error) {
	for _, w := range all {
		w.mu.Lock()
		t, werr := w.first[id], w.err
		if gone {
			t = w.gone[id]
		}
		w.mu.Unlock()
		if werr != nil || t.IsZero() {
			return at, false, werr
		}
		if t.After(at) {
			at = t
		}
	}
	return at, true, nil
}

// connected adds entries and withdraws them, one after the other.
func (b *bench) connected(ctx context.Context) error {
	all, stop := b.watch(ctx)
	defer stop()
	added, taken := make([]time.Duration, warm+b.Samples), make([]time.Duration, warm+b.Samples)
	errs := eval.RunEach(len(added), func(n int) (err error) {
		if err = eval.Sleep(ctx, time.Duration(n)*b.Every); err == nil {
			added[n], taken[n], err = b.sample(ctx, all)
		}
		return err
	})
	b.report.Connected = Connected{Additions: eval.Summarise(added[warm:]), Withdrawals: eval.Summarise(taken[warm:])}
	return cmp.Or(errs...)
}

// warm is how many samples come first and are not counted: the feeds are just beginning.
const warm = 3

// add writes an entry of a made-up person. All have the one document that the watchers
// look for, so each says that it is none of the others.
func (b *bench) add(ctx context.Context) (id string, begin time.Time, err error) {
	b.adding.Lock()
	defer b.adding.Unlock()
	e := b.entry(shared, watchedName, nil)
	var others []map[string]any
	for _, id := range b.added {
		others = append(others, map[string]any{"entry": id, "reason": "made up for the benchmark"})
	}
	if len(others) > 0 {
		e["distinct_from"] = others
	}
	var w struct{ ID string }
	begin = time.Now()
	if err := b.sen.ask(ctx, 0, http.MethodPost, "/v1/entries", e, &w); err != nil {
		return "", begin, err
	}
	b.added = append(b.added, w.ID)
	return w.ID, begin, nil
}

// withdrawn forgets an entry of add.
func (b *bench) withdrawn(id string) {
	b.adding.Lock()
	defer b.adding.Unlock()
	b.added = slices.DeleteFunc(b.added, func(x string) bool { return x == id })
}

// sample adds one entry and withdraws it.
func (b *bench) sample(ctx context.Context, all []*watcher) (in, out time.Duration, err error) {
	id, begin, err := b.add(ctx)
	if err != nil {
		return 0, 0, err
	}
	if in, err = wait(ctx, all, id, false, begin); err != nil {
		return 0, 0, err
	}
	time.Sleep(stay - min(stay, time.Since(begin)))
	begin = time.Now()
	if err := b.sen.ask(ctx, 0, http.MethodPost, "/v1/entries/"+id+"/withdraw", map[string]any{"reason": "found"}, nil); err != nil {
		return 0, 0, err
	}
	b.withdrawn(id)
	out, err = wait(ctx, all, id, true, begin)
	return in, out, err
}

// wait gives how long it took until every node had a change.
func wait(ctx context.Context, all []*watcher, id string, gone bool, begin time.Time) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, settle)
	defer cancel()
	var at time.Time
	err := eval.Poll(ctx, look, func() (ok bool, err error) {
		at, ok, err = last(all, id, gone)
		return ok, err
	})
	if err != nil {
		return 0, fmt.Errorf("not on every node (withdrawn: %v): %w", gone, err)
	}
	return at.Sub(begin), nil
}
