package search

import (
	"context"
	"errors"
	"runtime"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/index/face"
	"vigie/index/face/kernel"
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

// LoadRun compares queries alone with those while entries come in, slice by
// slice in turns; queries arrive at a fixed rate whether or not earlier ones are
// answered, and their time counts from when they were due.
type LoadRun struct {
	// Ratios are the p99 under inserts over that alone of each two slices in turn.
	Ratios []float64 `json:"slice_ratios_p99"`
	// PerSecond is the rate of inserts that was reached.
	PerSecond float64 `json:"applied_per_second"`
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
func (b *bench) underLoad(ctx context.Context, d *data) error {
	g, err := d.build(kernel.Best(), min(2, runtime.NumCPU()))
	if err != nil {
		return err
	}
	defer g.Close()
	perSlice := int(b.LoadSeconds * insertRate)
	fresh, err := draw(d.space, "newcomers", b.fitted, 99, loadSlices*perSlice, 1)
	if err != nil {
		return err
	}
	defer runtime.KeepAlive(fresh)
	_, score := b.cal.OperatingPoint(targetFPIR, d.n)
	l, r := &load{d: d, g: g, score: score, seconds: b.LoadSeconds}, &b.report.Load
	var inserting time.Duration
	for s := range loadSlices {
		alone, err := l.ask(ctx)
		if err != nil {
			return err
		}
		entries := make([]*watchlist.Entry, perSlice)
		for i := range entries {
			entries[i] = newcomer(d, s*perSlice+i, fresh.template(s*perSlice+i))
		}
		var inserts errgroup.Group
		inserts.Go(func() error {
			start := time.Now()
			err := l.insert(entries)
			inserting += time.Since(start)
			return err
		})
		under, err := l.ask(ctx)
		if err := errors.Join(err, inserts.Wait()); err != nil {
			return err
		}
		r.Ratios = append(r.Ratios, under.P99/alone.P99)
	}
	r.PerSecond = float64(loadSlices*perSlice) / inserting.Seconds()
	return nil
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
func (l *load) ask(ctx context.Context) (eval.Latency, error) {
	took := make([]time.Duration, int(l.seconds*queryRate))
	var searches errgroup.Group
	err := pace(len(took), queryRate, func(i int, due time.Time) error {
		qs := l.d.queries[kinds[i%2]].templates
		q := watchlist.FaceQuery{Template: qs[i/2%len(qs)], Model: l.d.space.Model(), K: nearestCount, MinScore: l.score}
		searches.Go(func() error {
			_, _, err := l.g.Search(ctx, q, nil)
			took[i] = time.Since(due)
			return err
		})
		return nil
	})
	err = errors.Join(err, searches.Wait())
	return eval.Summarise(took), err
}

// insert applies entries at the fixed rate, each on its own.
func (l *load) insert(entries []*watchlist.Entry) error {
	return pace(len(entries), insertRate, func(i int, _ time.Time) error {
		return l.g.Apply([]watchlist.Change{{ID: entries[i].ID, Entry: entries[i]}}, l.g.Applied()+1)
	})
}

// pace calls do n times, at a rate a second; a call that comes late is made at once,
// so that the rate holds.
func pace(n, rate int, do func(i int, due time.Time) error) error {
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
		if err := do(i, due); err != nil {
			return err
		}
	}
	return nil
}
