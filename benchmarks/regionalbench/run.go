package regionalbench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"sync"
	"time"

	"vigie/benchmarks"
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
	// Progress is told each step in one line.
	Progress func(string)
}

// Report is the content of regional.json.
type Report struct {
	Nodes     int       `json:"nodes_per_country"`
	Connected Connected `json:"connected"`
	Silence   Silence   `json:"silence"`
}

// The partners and what they may see. Entries of connected are of the one category that
// both are granted something of.
const (
	shared = watchlist.CategoryDocumentFraud
	rest   = watchlist.CategorySmuggler
)

// Mali is granted names, and the Gambia documents. These are searched for there.
const (
	watchedName     = "Zwatchedname Specimen"
	watchedDocument = "ZWATCHED7731"
)

type bench struct {
	Options
	report         *Report
	cal            *models.Calibration
	sen, mali, gmb *country
	// way is the link between Senegal and Mali.
	way *cable
	// marker is the id of an entry that is withdrawn in the silence.
	marker string
	// made counts the entries with a document of their own.
	made int

	adding sync.Mutex // held while an entry of add is written
	added  []string   // the entries of add that are not withdrawn, guarded by adding
}

// Run measures everything and leaves nothing behind.
func Run(ctx context.Context, opt Options) (r *Report, err error) {
	cal, err := models.DefaultCalibration()
	if err != nil {
		return nil, fmt.Errorf("read the calibration: %w", err)
	}
	b := &bench{Options: opt, cal: cal, report: &Report{Nodes: opt.Nodes}}
	g := &namespaces{prefix: "vigie" + strconv.Itoa(os.Getpid()) + "-"}
	defer func() { err = errors.Join(err, g.close()) }()
	defer func() { err = errors.Join(err, b.close()) }()
	for _, step := range []struct {
		name string
		run  func(context.Context) error
	}{
		{"three countries", func(ctx context.Context) error { return b.found(ctx, g) }},
		{"connected", b.connected},
		{"silence", b.silence},
	} {
		opt.Progress(step.name)
		if err := step.run(ctx); err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
	}
	return b.report, nil
}

func (b *bench) close() error {
	var errs []error
	for _, x := range []*country{b.sen, b.mali, b.gmb} {
		if x != nil {
			errs = append(errs, x.close())
		}
	}
	return errors.Join(errs...)
}

// found starts the countries and pairs Senegal with both others.
func (b *bench) found(ctx context.Context, g *namespaces) error {
	countries, codes := []**country{&b.sen, &b.mali, &b.gmb}, []watchlist.Country{"SEN", "MLI", "GMB"}
	for i, code := range codes {
		p, err := g.place(i + 1)
		if err != nil {
			return err
		}
		if *countries[i], err = found(ctx, b.Binary, code, b.Nodes, p); err != nil {
			return err
		}
	}
	policy := map[string]any{"revision": 0, "caveats": []any{}, "grants": []map[string]any{
		{"partner": "MLI", "groups": []string{"identity", "templates"}},
		{"partner": "GMB", "groups": []string{"documents"}, "categories": []watchlist.Category{shared}},
	}}
	if err := b.sen.ask(ctx, 0, http.MethodPut, "/v1/sharing-policy", policy, nil); err != nil {
		return err
	}
	addresses, err := b.sen.serves()
	if err != nil {
		return err
	}
	for i, x := range []*country{b.mali, b.gmb} {
		way, err := g.link(i+2, 1)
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

// entry is a made-up entry as the API takes it.
func (b *bench) entry(category watchlist.Category, name string, template []float32) map[string]any {
	number := watchedDocument
	if category == rest { // there are many, and no two people have one document
		b.made++
		number = fmt.Sprintf("%s%07d", number, b.made)
	}
	e := benchmarks.MakeEntry(name, template, b.cal.Model())
	e["category"], e["releasable_to"] = category, []string{"MLI", "GMB"}
	e["facts"] = "specimen"
	e["documents"] = []map[string]any{{"type": "passport", "number": number, "issuer": "SEN"}}
	return e
}
