package search

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"sync"
	"time"

	"vigie/index/face"
	"vigie/matcher/eval"
	"vigie/watchlist"
)

// The rates of the run with inserts, and how many slices of each kind it has: on a shared
// machine the p99 of two slices in turn differ by a factor of two without any inserts.
const (
	queryRate  = 200
	insertRate = 5000
	loadSlices = 16
)

// soughtAtOnce is how many new entries are searched for right after each is applied.
const soughtAtOnce = 100

// LoadRun is the latency of queries, alone and while entries come in, slice by
// slice in turns; queries arrive at a fixed rate whether or not earlier ones are
// answered, and their time counts from when they were due.
type LoadRun struct {
	Space     string       `json:"space"`
	N         int          `json:"n"`
	Tau       float64      `json:"tau"`
	QueryRate int          `json:"queries_per_second"`
	Inserts   int          `json:"inserts_per_second"`
	Seconds   float64      `json:"slice_seconds"`
	Slices    int          `json:"slices"`
	Alone     eval.Latency `json:"alone"`
	Under     eval.Latency `json:"under_inserts"`
	// Ratios are the p99 under inserts over that alone of each two slices in turn,
	// RatioP99 that of all their queries: the machine's own pauses fall on single slices.
	Ratios   []float64 `json:"slice_ratios_p99"`
	RatioP99 float64   `json:"ratio_p99"`
	// Apply is the time of Apply with one entry: it is visible when Apply
	// returns. Applied is how many there were, PerSecond the rate reached.
	Apply     eval.Latency `json:"apply"`
	Applied   int          `json:"applied"`
	PerSecond float64      `json:"applied_per_second"`
	// Unseen counts the new entries that a search begun right after did not find.
	Unseen int `json:"unseen"`
}

// newcomer is an entry of a person beyond the drawn ones.
func newcomer(d *data, number int, template []float32) *watchlist.Entry {
	return &watchlist.Entry{
		ID: entryID(1<<40 + number), Status: watchlist.StatusActive,
		Faces: []watchlist.Face{{ID: "1", Model: d.space.Model(), Template: watchlist.EncodeTemplate(template)}},
	}
}

// underLoad measures queries at the product's threshold alone and while entries
// come in, by turns, in the calibrated space: inserting projects the template.
func (b *bench) underLoad(ctx context.Context, d *data, g *face.Gallery) error {
	_, score := b.cal.OperatingPoint(targetFPIR, d.n)
	r := &LoadRun{
		Space: d.label, N: d.n, Tau: distanceAt(score), QueryRate: queryRate, Inserts: insertRate,
		Seconds: b.LoadSeconds, Slices: loadSlices,
	}
	perSlice := int(b.LoadSeconds * insertRate)
	fresh, err := draw(d.space, "newcomers", b.fitted, 99, (loadSlices*perSlice+soughtAtOnce+1)/2*2, 1)
	if err != nil {
		return err
	}
	defer runtime.KeepAlive(fresh)
	l := &load{d: d, g: g, score: score, seconds: b.LoadSeconds}
	var alone, under, apply []time.Duration
	var inserting time.Duration
	for s := range loadSlices {
		took, err := l.ask(ctx)
		if err != nil {
			return err
		}
		alone = append(alone, took...)
		quiet := eval.Summarise(took)
		entries := make([]*watchlist.Entry, perSlice)
		for i := range entries {
			entries[i] = newcomer(d, s*perSlice+i, fresh.template(s*perSlice+i))
		}
		var wg sync.WaitGroup
		var fail error
		start := time.Now()
		wg.Go(func() {
			var times []time.Duration
			times, fail = l.insert(ctx, entries)
			apply = append(apply, times...)
			inserting += time.Since(start)
		})
		took, err = l.ask(ctx)
		wg.Wait()
		if err := cmp.Or(err, fail); err != nil {
			return err
		}
		under = append(under, took...)
		r.Ratios = append(r.Ratios, eval.Summarise(took).P99/quiet.P99)
	}
	r.Applied, r.PerSecond = len(apply), float64(len(apply))/inserting.Seconds()
	r.Alone, r.Under, r.Apply = eval.Summarise(alone), eval.Summarise(under), eval.Summarise(apply)
	r.RatioP99 = r.Under.P99 / r.Alone.P99
	b.report.Load = r
	r.Unseen, err = l.countUnseen(ctx, fresh)
	return err
}

// load drives one gallery at fixed rates.
type load struct {
	d       *data
	g       *face.Gallery
	score   float64
	seconds float64
}

// ask sends queries at the fixed rate, hits and misses by turns, and gives the
// time of each from when it was due to its answer.
func (l *load) ask(ctx context.Context) ([]time.Duration, error) {
	n := int(l.seconds * queryRate)
	took, fails := make([]time.Duration, n), make([]error, n)
	var wg sync.WaitGroup
	err := pace(n, queryRate, func(i int, due time.Time) {
		qs := l.d.queries[kinds[i%2]].templates
		q := watchlist.FaceQuery{Template: qs[i/2%len(qs)], Model: l.d.space.Model(), K: 10, MinScore: l.score}
		wg.Go(func() {
			_, _, fails[i] = l.g.Search(ctx, q, nil)
			took[i] = time.Since(due)
		})
	})
	wg.Wait()
	if err := cmp.Or(append(fails, err)...); err != nil {
		return nil, fmt.Errorf("search at a fixed rate: %w", err)
	}
	return took, nil
}

// insert applies entries at the fixed rate, each on its own, and gives the time
// of each call.
func (l *load) insert(ctx context.Context, entries []*watchlist.Entry) ([]time.Duration, error) {
	took := make([]time.Duration, len(entries))
	var fail error
	err := pace(len(entries), insertRate, func(i int, _ time.Time) {
		if fail != nil || ctx.Err() != nil {
			return
		}
		start := time.Now()
		fail = l.g.Apply([]watchlist.Change{{ID: entries[i].ID, Entry: entries[i]}}, l.g.Applied()+1)
		took[i] = time.Since(start)
	})
	if fail = cmp.Or(fail, err); fail != nil {
		return nil, fmt.Errorf("apply at a fixed rate: %w", fail)
	}
	return took, ctx.Err()
}

// countUnseen applies the last templates of fresh one by one, and searches for each at once.
func (l *load) countUnseen(ctx context.Context, fresh *data) (unseen int, _ error) {
	for i := fresh.n - soughtAtOnce; i < fresh.n; i++ {
		e := newcomer(l.d, i, fresh.template(i))
		if err := l.g.Apply([]watchlist.Change{{ID: e.ID, Entry: e}}, l.g.Applied()+1); err != nil {
			return 0, fmt.Errorf("apply: %w", err)
		}
		q := watchlist.FaceQuery{Template: fresh.template(i), Model: l.d.space.Model(), K: 1, MinScore: -1}
		found, _, err := l.g.Search(ctx, q, nil)
		if err != nil {
			return 0, fmt.Errorf("search: %w", err)
		}
		if len(found) != 1 || found[0].Entry != e.ID || found[0].Score != 1 {
			unseen++
		}
	}
	return unseen, nil
}

// pace calls do n times, at a rate a second; a call that comes late is made at once,
// so that the rate holds.
func pace(n, rate int, do func(i int, due time.Time)) error {
	a, err := newAlarm()
	if err != nil {
		return err
	}
	defer a.close()
	start := time.Now()
	for i := range n {
		due := start.Add(time.Duration(i) * time.Second / time.Duration(rate))
		if wait := time.Until(due); wait > 0 {
			if err := a.wait(wait); err != nil {
				return err
			}
		}
		do(i, due)
	}
	return nil
}
