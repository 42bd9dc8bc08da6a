package regionalbench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
	"vigie/models"
	"vigie/watchlist"
)

// Options say what to measure. Binary is required.
type Options struct {
	// Binary is the vigie program.
	Binary string
	// Nodes is how many each country has.
	Nodes int
	// Samples are the entries that are added and withdrawn while all is connected, one each
	// Every.
	Samples int
	Every   time.Duration
	// Entries are there before the long silence. Changes happen in it, of which Withdrawn
	// are withdrawals.
	Entries, Changes, Withdrawn int
	// Lost is how long the link is gone at least: after a minute, connections that wait
	// for news are given up, as in 30 days.
	Lost time.Duration
	// Kbit is the rate of the link after it, and Cuts how often it is cut then.
	Kbit, Cuts int
	// Loopback uses relays also where network namespaces are to be had.
	Loopback bool
	// Progress is told each step in one line.
	Progress func(string)
}

// Report is the content of regional.json.
type Report struct {
	Machine eval.Machine `json:"machine"`
	Goals   []eval.Goal  `json:"goals"`
	// Ground says what lay between the countries.
	Ground    string    `json:"ground"`
	Nodes     int       `json:"nodes_per_country"`
	Connected Connected `json:"connected"`
	Silence   Silence   `json:"silence"`
	Searches  []Search  `json:"searches"`
	LoadAfter string    `json:"load_average_after"`
	Seconds   float64   `json:"seconds"`
}

// The partners and what they may see. Entries of connected are of the one category that
// both are granted something of.
const (
	shared = watchlist.CategoryDocumentFraud
	rest   = watchlist.CategorySmuggler
)

// What is planted in entries, by field group, in words that nothing else holds.
const (
	plantedName     = "Zplantedname"
	plantedDocument = "ZPLANTED7731"
	plantedFacts    = "zplantedfacts"
	plantedCase     = "ZPLANTEDCASE"
)

type bench struct {
	Options
	report         *Report
	cal            *models.Calibration
	sen, mali, gmb *country
	// way is the link between Senegal and Mali.
	way  link
	taps map[*country]*tap
	// marker is the id of an entry that is withdrawn in the silence.
	marker string
	// made counts the entries with a document of their own.
	made atomic.Int64

	adding sync.Mutex // held while an entry of add is written
	added  []string   // the entries of add that are not withdrawn, guarded by adding
}

// Run measures everything and leaves nothing behind.
func Run(ctx context.Context, opt Options) (r *Report, err error) {
	cal, err := models.DefaultCalibration()
	if err != nil {
		return nil, fmt.Errorf("read the calibration: %w", err)
	}
	begin := time.Now()
	b := &bench{Options: opt, cal: cal, taps: map[*country]*tap{}, report: &Report{Machine: eval.ThisMachine(begin), Nodes: opt.Nodes}}
	var g ground = &loopback{}
	if !opt.Loopback {
		if g, err = newGround(); err != nil {
			opt.Progress(strings.ReplaceAll(err.Error(), "\n", "; "))
			g = &loopback{}
		}
	}
	defer func() { err = errors.Join(err, g.close()) }()
	b.report.Ground = g.String()
	defer func() { err = errors.Join(err, b.close()) }()
	for _, step := range []struct {
		name string
		run  func(context.Context) error
	}{
		{"three countries", func(ctx context.Context) error { return b.found(ctx, g) }},
		{"connected", b.connected},
		{"silence", b.silence},
		{"search", b.search},
	} {
		opt.Progress(step.name)
		if err := step.run(ctx); err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
	}
	b.report.Goals = goals(b.report)
	b.report.LoadAfter = eval.ThisMachine(time.Now()).LoadAvg
	b.report.Seconds = time.Since(begin).Seconds()
	return b.report, nil
}

func (b *bench) close() error {
	var errs []error
	for _, t := range b.taps {
		errs = append(errs, t.close())
	}
	for _, x := range []*country{b.sen, b.mali, b.gmb} {
		if x != nil {
			errs = append(errs, x.close())
		}
	}
	return errors.Join(errs...)
}

// found starts the countries and pairs Senegal with both others.
func (b *bench) found(ctx context.Context, g ground) error {
	var wg sync.WaitGroup
	errs := make([]error, 3)
	for i, x := range []struct {
		to   **country
		code watchlist.Country
	}{{&b.sen, "SEN"}, {&b.mali, "MLI"}, {&b.gmb, "GMB"}} {
		p, err := g.place(i + 1)
		if err != nil {
			return err
		}
		wg.Go(func() { *x.to, errs[i] = found(ctx, b.Binary, x.code, b.Nodes, p) })
	}
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		return err
	}
	policy := map[string]any{"revision": 0, "caveats": []any{}, "grants": []map[string]any{
		{"partner": "MLI", "groups": []string{"identity", "templates"}},
		{"partner": "GMB", "groups": []string{"documents"}, "categories": []watchlist.Category{shared}},
	}}
	if err := b.sen.ask(ctx, 0, http.MethodPut, "/v1/sharing-policy", policy, nil); err != nil {
		return err
	}
	for i, x := range []*country{b.mali, b.gmb} {
		own, err := x.border()
		if err != nil {
			return err
		}
		t, addresses, err := newTap(b.sen, own)
		if err != nil {
			return err
		}
		b.taps[x] = t
		way, addresses, err := g.link(i+2, 1, addresses)
		if err != nil {
			return err
		}
		if x == b.mali {
			b.way = way
		}
		if err := x.follow(ctx, b.sen, addresses); err != nil {
			return fmt.Errorf("pair SEN with %s: %w", x.code, err)
		}
	}
	return nil
}

// entry is a made-up entry as the API takes it, with something planted in each group.
func (b *bench) entry(category watchlist.Category, name string, template []float32) map[string]any {
	number := plantedDocument
	if category == rest { // there are many, and no two people have one document
		number = fmt.Sprintf("%s%07d", number, b.made.Add(1))
	}
	e := benchmarks.MakeEntry(name, template, b.cal.Model())
	e["category"], e["releasable_to"] = category, []string{"MLI", "GMB"}
	e["facts"], e["case_reference"] = plantedFacts, plantedCase
	e["documents"] = []map[string]any{{"type": "passport", "number": number, "issuer": "SEN"}}
	return e
}

// search looks for what was withheld in everything that crossed the two borders.
func (b *bench) search(context.Context) error {
	for _, x := range []struct {
		to       *country
		withheld []string
		granted  string
	}{
		{b.mali, []string{plantedDocument, plantedFacts, plantedCase}, plantedName},
		{b.gmb, []string{plantedName, plantedFacts, plantedCase, b.cal.Model()}, plantedDocument},
	} {
		own, err := x.to.border()
		if err != nil {
			return err
		}
		s, err := b.taps[x.to].search(x.to.code, own.Recipient, x.withheld, x.granted)
		if err != nil {
			return fmt.Errorf("what went to %s: %w", x.to.code, err)
		}
		b.report.Searches = append(b.report.Searches, s)
	}
	return nil
}
