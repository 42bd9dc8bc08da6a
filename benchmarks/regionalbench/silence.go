package regionalbench

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// Silence is what happens when the link comes back after a long time, seen on every node
// of the partner. Times count from the moment that the link works.
type Silence struct {
	Entries   int `json:"entries_before"`
	Changes   int `json:"changes"`
	Withdrawn int `json:"of_which_withdrawals"`
	Kbit      int `json:"link_kbit_per_second"`
	Cuts      int `json:"link_cut"`
	// Revoked is when the withdrawn entries were gone, Converged when all was there and
	// agreed with the signed state, in seconds. Bytes are what passed the link meanwhile.
	Revoked   float64 `json:"withdrawals_gone_seconds"`
	Converged float64 `json:"converged_seconds"`
	Bytes     int64   `json:"link_bytes"`
}

const (
	// outage is how long one cut of the link lasts.
	outage = 2 * time.Second
	// marker is the name of an entry that is withdrawn in the silence.
	marker = "Ousmane Zretired"
)

// silence lets a list grow while the link is cut, and mends the link.
func (b *bench) silence(ctx context.Context) error {
	s := Silence{Entries: b.Entries, Changes: b.Changes, Withdrawn: b.Withdrawn, Kbit: b.Kbit, Cuts: b.Cuts}
	if err := b.write(ctx, "retired", b.Withdrawn); err != nil {
		return err
	}
	if err := b.write(ctx, "before", b.Entries-b.Withdrawn); err != nil {
		return err
	}
	if err := b.holds(ctx, b.Entries, time.Now()); err != nil {
		return err
	}
	b.Progress(fmt.Sprintf("the link to %s is cut; %d changes", b.mali.code, b.Changes))
	if err := b.way.cut(true); err != nil {
		return err
	}
	lost := time.After(b.Lost)
	if err := b.write(ctx, "meanwhile", b.Changes-b.Withdrawn); err != nil {
		return err
	}
	if err := b.sen.ask(ctx, 0, http.MethodPost, "/v1/imports/retired/undo", map[string]any{"reason": "the benchmark withdraws them"}, nil); err != nil {
		return err
	}
	written := time.Now()
	if err := eval.Await(ctx, lost); err != nil {
		return err
	}
	before, err := b.way.bytes()
	if err != nil {
		return err
	}
	if err := b.way.slow(b.Kbit); err != nil {
		return err
	}
	if err := b.way.cut(false); err != nil {
		return err
	}
	begin := time.Now()
	if err := b.revoked(ctx); err != nil {
		return err
	}
	s.Revoked = time.Since(begin).Seconds()
	b.Progress(fmt.Sprintf("withdrawals after %.1f s", s.Revoked))
	cutting, stop := context.WithCancel(ctx)
	var wg sync.WaitGroup
	wg.Go(func() { err = b.cutAgain(cutting) })
	herr := b.holds(ctx, b.Entries+b.Changes-2*b.Withdrawn, written)
	s.Converged = time.Since(begin).Seconds()
	stop()
	wg.Wait()
	if herr != nil || err != nil {
		return fmt.Errorf("after the link came back: %w", cmp.Or(herr, err))
	}
	after, err := b.way.bytes()
	s.Bytes = after - before
	b.report.Silence = s
	return err
}

// cutAgain cuts the link so many times, spread over the time that the changes take.
func (b *bench) cutAgain(ctx context.Context) error {
	// 500 bytes a change, and a reserve.
	pause := time.Duration(float64(b.Changes) * 500 * 8 / float64(b.Kbit*1000) * 0.9 / float64(max(b.Cuts, 1)) * 1e9)
	for range b.Cuts {
		if eval.Sleep(ctx, pause) != nil {
			return fmt.Errorf("all had arrived before the link was cut %d times", b.Cuts)
		}
		if err := b.way.cut(true); err != nil {
			return err
		}
		time.Sleep(outage)
		if err := b.way.cut(false); err != nil {
			return err
		}
	}
	return nil
}

// revoked waits until no node of Mali finds the marker.
func (b *bench) revoked(ctx context.Context) error {
	probe := map[string]any{"purpose": "test", "reason": "benchmark", "names": []map[string]any{{"full": marker}}}
	for i := range b.mali.c.Len() {
		for {
			found, err := b.mali.finds(ctx, i, probe)
			if err != nil {
				return err
			}
			if !found[b.marker] {
				break
			}
			time.Sleep(look)
		}
	}
	return nil
}

// holds waits until every node of Mali has that many entries of Senegal, and knows that
// they are what Senegal signed after a moment.
func (b *bench) holds(ctx context.Context, entries int, signed time.Time) error {
	for i := range b.mali.c.Len() {
		for begin := time.Now(); ; time.Sleep(200 * time.Millisecond) {
			var st struct {
				Partners []struct {
					Entries, Behind int
					Verified        time.Time `json:"verified_at"`
					Quarantine      string
				}
			}
			if err := b.mali.ask(ctx, i, http.MethodGet, "/v1/cluster", nil, &st); err != nil {
				return err
			}
			if len(st.Partners) == 1 && st.Partners[0].Entries == entries && st.Partners[0].Behind == 0 && !st.Partners[0].Verified.Before(signed.Add(-time.Second)) {
				break
			}
			if time.Since(begin) > 20*time.Minute {
				return fmt.Errorf("%s does not get %d entries: %+v", b.mali.c.Name(i), entries, st.Partners)
			}
		}
	}
	return nil
}

// write imports made-up entries with a name and a template each, as one batch.
func (b *bench) write(ctx context.Context, batch string, n int) error {
	names := eval.Names(uint64(len(batch)), n)
	draw, err := eval.NewTemplates(b.cal, uint64(len(batch)))
	if err != nil {
		return fmt.Errorf("draw templates: %w", err)
	}
	if batch == "retired" {
		names[0] = marker
	}
	ids, err := benchmarks.Import(ctx, b.sen.c, batch, n, func(i int) map[string]any { return b.entry(rest, names[i], draw.Draw()) })
	if err == nil && batch == "retired" {
		b.marker = ids[0]
	}
	return err
}
