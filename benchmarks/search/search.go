package search

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"time"

	"vigie/matcher/eval"
	"vigie/models"
	"vigie/models/calibrate"
)

// Options say what to measure and with what.
type Options struct {
	// Groups are the labelled templates of real photos, made by the recommended models. Without them only dlib's
	// space is measured, on galleries that are drawn from the calibration's cohort.
	Groups []calibrate.Group
	// Peers is the program of benchmarks/peers; "" leaves it out.
	Peers string
	// Passes and Queries are of each row.
	Passes, Queries int
	// Medium and Large are the sizes of the drawn galleries.
	Medium, Large int
	// Only runs just the steps whose name contains it; "" runs all.
	Only string
	// Progress is told each step in one line.
	Progress func(string)
}

// Report is the content of search.json.
type Report struct {
	Rows []Row `json:"rows"`
	// Answers counts those of all galleries and passes, and Differences those of them that are not the brute force's, bit for bit.
	Answers     int      `json:"answers"`
	Differences int      `json:"differences"`
	Memory      []Memory `json:"memory"`
	// Notes say what was left out, and why.
	Notes []string `json:"notes"`
}

// bench is one run.
type bench struct {
	Options
	cal    *models.Calibration
	peers  *peers
	report *Report
	// fitted is drawn from for dlib's space. composite is nil without templates of the recommended models.
	fitted    *eval.Population
	composite *composite
}

// searchDlib returns the step that compares on n drawn templates of dlib alone.
func (b *bench) searchDlib(n int) func(context.Context) error {
	return func(ctx context.Context) error {
		d, err := draw(b.cal, "dlib", b.fitted, 13, n, b.Queries)
		if err != nil {
			return err
		}
		defer runtime.KeepAlive(d)
		return b.compare(ctx, "dlib "+count(n), b.cal, bruteForce(d))
	}
}

// Run measures everything. It needs about 8 kB of memory per template of the large gallery.
func Run(ctx context.Context, opt Options) (r *Report, err error) {
	start := time.Now()
	b := &bench{Options: opt, report: &Report{}}
	if b.cal, err = models.DefaultCalibration(); err != nil {
		return nil, fmt.Errorf("read the calibration: %w", err)
	}
	if opt.Peers == "" {
		b.note("FAISS and OpenBLAS were left out: no peers program was given")
	} else {
		if b.peers, err = startPeers(opt.Peers); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, b.peers.close()) }()
	}
	for _, step := range []struct {
		name string
		run  func(context.Context) error
	}{
		{"populations", b.populations},
		{"recommended, real", b.searchReal},
		{"recommended, medium", b.searchDrawn(opt.Medium)},
		{"recommended, large", b.searchDrawn(opt.Large)},
		{"dlib, medium", b.searchDlib(opt.Medium)},
		{"dlib, large", b.searchDlib(opt.Large)},
	} {
		if !strings.Contains(step.name, opt.Only) && step.name != "populations" {
			continue
		}
		b.Progress(fmt.Sprintf("%4.0f s  %s", time.Since(start).Seconds(), step.name))
		if err := step.run(ctx); err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
		if err := ctx.Err(); err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
		runtime.GC()
	}
	return b.report, nil
}

func (b *bench) note(text string) {
	b.report.Notes = append(b.report.Notes, text)
	b.Progress("*** " + text)
}
